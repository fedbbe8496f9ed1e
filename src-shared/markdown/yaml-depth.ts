/** Deeper YAML is not parsed, because the parser recurses. */
export const depthMax = 32

/** Counts only nesting that needs no indentation: the rest is bounded by the text's length. */
export function isTooDeep(source: string): boolean {
  let depth = 0
  for (const [bracket] of source.matchAll(/[[\]{}]/g)) {
    depth = Math.max(0, depth + ('[{'.includes(bracket) ? 1 : -1))
    if (depth > depthMax) return true
  }
  return new RegExp(`(?:[-?:][ \\t]+){${depthMax}}`).test(source)
}
