/** A text's kind of line break, which inserted lines must match. */

/** The text's first LF or CRLF; LF if it has neither. */
export function lineBreakOf(text: string): string {
  return /\r?\n/.exec(text)?.[0] ?? '\n'
}

/** Like `lineBreakOf`, for formats in which a lone CR also ends a line. */
export function lineBreakOrCrOf(text: string): string {
  return /\r\n?|\n/.exec(text)?.[0] ?? '\n'
}

export function withLineFeeds(text: string): string {
  return text.replace(/\r\n?/g, '\n')
}

/** The position of the next LF, or else the end of the text. */
export function lineEnd(text: string, at: number): number {
  const end = text.indexOf('\n', at)
  return end < 0 ? text.length : end
}

/** An LF for each CR that stands alone. All offsets stay. */
export function withoutLoneReturns(text: string): string {
  return text.replace(/\r(?!\n)/g, '\n')
}
