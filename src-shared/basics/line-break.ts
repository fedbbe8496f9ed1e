/** A text's kind of line break, which inserted lines must match. */

/** The text's first LF or CRLF. If it has neither: CR if it has one, and else LF. */
export function lineBreakOf(text: string): string {
  return /\r?\n/.exec(text)?.[0] ?? lineBreakOrCrOf(text)
}

/** Old files end their lines with a carriage return alone. */
export function hasCrLineEnds(text: string): boolean {
  return !text.includes('\n') && text.includes('\r')
}

/** Like `lineBreakOf`, but a lone CR counts even if an LF follows later. */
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
