/** Find and replace for scripts and assistants. The passage must occur exactly once in the note. */

import { hasCrLineEnds, withLineFeeds } from '../../../../src-shared/basics/line-break.ts'
import { type Outcome, ok } from '../../../../src-shared/basics/outcome.ts'
import { type ApiError, failWith } from '../../requests/errors.ts'
import { describeNearPassage } from './near-passage.ts'

export interface Replacement {
  readonly find: string
  readonly replace: string
}

/** An error counts up to this many occurrences. */
export const countedOccurrencesMax = 100

const usualAdvice =
  'Read the note again, and copy the passage exactly, with its case, spaces and Markdown.'

function notFound(advice: string | null): Outcome<never, ApiError> {
  return failWith('does-not-fit', `\`find\` was not found in the note. ${advice ?? usualAdvice}`)
}

/** Both texts are literal, apart from what a reader cannot see: the kind of line break, and whether an accent is stored separately. */
export function withPassageReplaced(text: string, request: Replacement): Outcome<string, ApiError> {
  const find = normalize(request.find)
  const searched = normalize(text)
  const starts = occurrencesOf(find, searched)
  const [start] = starts
  if (start === undefined) return notFound(describeNearPassage(searched, find))
  if (starts.length > 1) {
    const count =
      starts.length > countedOccurrencesMax ? `more than ${countedOccurrencesMax}` : starts.length
    return failWith(
      'does-not-fit',
      `\`find\` occurs ${count} times in the note, and must occur exactly once. Include more of the text around it.`,
    )
  }
  const toStored = (offset: number) => (searched === text ? offset : storedOffset(text, offset))
  const from = toStored(start)
  const to = toStored(start + find.length)
  // Normalizing can reorder the marks of one letter, and `find` may end between them.
  if (normalize(text.slice(from, to)) !== find) return notFound(null)
  return ok(text.slice(0, from) + withLineBreaksOf(text, request.replace) + text.slice(to))
}

/** The line breaks of `added` become CRLF or CR if `text` has no others. */
export function withLineBreaksOf(text: string, added: string): string {
  if (hasCrLineEnds(text)) return added.replace(/\r?\n/g, '\r')
  const isCrlf = text.includes('\r\n') && !/(?<!\r)\n/.test(text)
  return isCrlf ? added.replace(/\r?\n/g, '\r\n') : added
}

function normalize(text: string): string {
  return withLineFeeds(text).normalize('NFC')
}

/** Where an offset of the normalized text is in `text`. */
function storedOffset(text: string, offset: number): number {
  let low = 0
  let high = text.length
  while (low < high) {
    const middle = Math.ceil((low + high) / 2)
    if (normalize(text.slice(0, middle)).length <= offset) low = middle
    else high = middle - 1
  }
  return low
}

/** Counts overlapping occurrences too: a search for two of three equal lines is ambiguous. */
function occurrencesOf(find: string, text: string): readonly number[] {
  const starts: number[] = []
  let at = text.indexOf(find)
  while (at >= 0 && starts.length <= countedOccurrencesMax) {
    starts.push(at)
    at = text.indexOf(find, at + 1)
  }
  return starts
}
