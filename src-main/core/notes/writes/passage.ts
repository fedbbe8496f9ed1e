/** Replaces a passage that is named by its text. */

import { type Outcome, ok } from '../../../../src-shared/base/outcome.ts'
import { type ApiError, failWith } from '../../requests/errors.ts'

export interface Replacement {
  readonly find: string
  readonly replace: string
}

/** An error counts up to this many occurrences. */
export const countedOccurrencesMax = 100

/** Both texts are literal, except that their line breaks become CRLF in a text that has no others. */
export function withPassageReplaced(text: string, request: Replacement): Outcome<string, ApiError> {
  const isCrlf = text.includes('\r\n') && !/(?<!\r)\n/.test(text)
  const spelled = (part: string): string => (isCrlf ? part.replace(/\r?\n/g, '\r\n') : part)
  const find = spelled(request.find)
  const starts = occurrencesOf(find, text)
  const [from] = starts
  if (from === undefined) {
    return failWith(
      'does-not-fit',
      '`find` was not found in the note. Read the note again, and copy the passage exactly, with its case, spaces and Markdown.',
    )
  }
  if (starts.length > 1) {
    const count =
      starts.length > countedOccurrencesMax ? `more than ${countedOccurrencesMax}` : starts.length
    return failWith(
      'does-not-fit',
      `\`find\` occurs ${count} times in the note, and must occur exactly once. Include more of the text around it.`,
    )
  }
  return ok(text.slice(0, from) + spelled(request.replace) + text.slice(from + find.length))
}

/** Also those that overlap: two of three equal lines name no single place. */
function occurrencesOf(find: string, text: string): readonly number[] {
  const starts: number[] = []
  let at = text.indexOf(find)
  while (at >= 0 && starts.length <= countedOccurrencesMax) {
    starts.push(at)
    at = text.indexOf(find, at + 1)
  }
  return starts
}
