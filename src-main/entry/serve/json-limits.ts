/** No request nests deeper than a change set inside a step inside a call. */
export const jsonDepthMax = 32
/** Arrays and objects of one request. Several change sets of the greatest length have fewer. */
export const jsonContainersMax = 500_000

/**
 * Why a JSON text is too complex to parse, or null. Parsing takes a hundred times the size of such a text in memory, so this
 * looks first. It does not validate.
 */
export function jsonLimitError(text: string): string | null {
  let depth = 0
  let containers = 0
  for (let at = 0; at < text.length; at++) {
    const letter = text[at]
    if (letter === '"') at = endOfString(text, at)
    else if (letter === ']' || letter === '}') depth--
    else if (letter === '[' || letter === '{') {
      if (++depth > jsonDepthMax) return `it is nested more than ${jsonDepthMax} levels deep`
      if (++containers > jsonContainersMax) {
        return `it has more than ${jsonContainersMax} arrays and objects`
      }
    }
  }
  return null
}

/** The position of the closing quote, or the end of the text. */
function endOfString(text: string, from: number): number {
  for (let at = text.indexOf('"', from + 1); at >= 0; at = text.indexOf('"', at + 1)) {
    let escapes = 0
    while (text[at - 1 - escapes] === '\\') escapes++
    if (escapes % 2 === 0) return at
  }
  return text.length
}
