/** Each language is a table that rewrites its phrases into the few English ones that are read. What it does not know stays, and is no date. */

type Replacement = string | ((found: string, ...groups: string[]) => string)

/** They apply in this order. */
export type Rewrites = readonly (readonly [RegExp, Replacement])[]

export const weekdays = 'monday tuesday wednesday thursday friday saturday sunday'.split(' ')

export const months =
  'january february march april may june july august september october november december'.split(' ')

/** Each replacement stands between spaces, and the words are left with single ones. */
export function rewrite(words: string, rewrites: Rewrites): string {
  let result = tidy(words)
  for (const [pattern, replacement] of rewrites) {
    result = tidy(
      typeof replacement === 'string'
        ? result.replace(pattern, ` ${replacement} `)
        : result.replace(pattern, (found, ...groups) => ` ${replacement(found, ...groups)} `),
    )
  }
  return result
}

function tidy(words: string): string {
  return words.replace(/\s+/g, ' ').trim()
}

/** Matches whole words only. */
export function word(pattern: string): RegExp {
  return new RegExp(`(?<![^ ])(?:${pattern})(?![^ ])`, 'g')
}

/** `patterns` has one word for each of `names`, with spaces between them. */
export function inOrder(patterns: string, names: readonly string[]): Rewrites {
  return patterns.split(' ').map((pattern, index) => [word(pattern), names[index] ?? pattern])
}

export const oneToTwelve = Array.from({ length: 12 }, (_, index) => String(index + 1))
