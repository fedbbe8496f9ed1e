/** Searches one note for deleted text: finds the newest version that matches a query which the current text no longer matches. */

import { type DataKind, dataKindOf } from '../../../../src-shared/basics/data-kind.ts'
import type { Slice } from '../../../../src-shared/basics/time-slices.ts'
import { withBlankDrawingData, withoutDrawingData } from '../../../../src-shared/drawings/words.ts'
import type { Span } from '../../../../src-shared/markdown/span.ts'
import {
  type DeletedQuery,
  findPhrase,
  findWords,
} from '../../../../src-shared/notes/deleted-query.ts'
import { copyString } from '../../../../src-shared/notes/evicted-text.ts'
import { isInsidePair } from '../../../../src-shared/notes/replicated/splice.ts'
import { TextMemo } from '../../../../src-shared/notes/text-memo.ts'
import type { Document } from '../../../logic/edits/document.ts'
import type { NoteHistory } from '../../../storage/history-files/note-history.ts'
import { oldestShownIn } from '../forgotten-versions.ts'
import { type PastText, pastTexts } from '../past-texts.ts'
import { wordsOfData } from './canvas-reinsertion.ts'

/** The longest match that is sure to be found, including its white space. All lengths here are in UTF-16 units. */
export const matchLengthMax = 4_096
export const excerptLengthMax = 240
const excerptBefore = 80
/** A longer text is not parsed to see whether the phrase is still there with Markdown marks inside it. */
const parsedLengthMax = 65_536

export interface VersionMatch {
  readonly rev: number
  readonly text: string
  readonly match: Span
  /** The JSON of a canvas. `text` then holds the words of its cards and edges. */
  readonly source?: string
}

/** Lets a long search yield to the event loop, and stop early. */
export interface Pace {
  readonly slice: Slice
  isCanceled(): boolean
}

/** Looks for the exact phrase first. If no version has it, looks for all its words on one line, unless the current text has such a line. */
export async function findLastMatch(
  history: NoteHistory,
  document: Document | undefined,
  query: DeletedQuery,
  { slice, isCanceled }: Pace,
): Promise<VersionMatch | null> {
  const kind = dataKindOf(history.note.fields)
  const today = searchableText(kind, document?.text ?? history.note.body)
  if (findPhrase(query, today) !== null) return null
  const areWordsGone = query.words.length > 1 && findWords(query, today) === null
  const oldest = oldestShownIn(history, document)
  let byWords: VersionMatch | null = null
  for (const past of pastTexts(history, document)) {
    if (past.rev >= oldest && history.known.has(past.rev)) {
      const found = findInVersion(past, kind, (text) => findPhrase(query, text))
      if (found !== null) return isInRenderedText(query, today) ? null : found
      if (areWordsGone) byWords ??= findInVersion(past, kind, (text) => findWords(query, text))
    }
    const waiting = slice()
    if (waiting !== null) await waiting
    if (isCanceled()) return null
  }
  return byWords
}

/** The text without the data that nobody typed, such as a drawing's scene or the JSON around a canvas's words. */
export function searchableText(kind: DataKind | null, text: string): string {
  return kind === null ? withoutDrawingData(text) : wordsOfData(kind, text)
}

/** The next newer version had no match, so in a Markdown note only the lines around the difference are searched. */
function findInVersion(
  { rev, text, undoing }: PastText,
  kind: DataKind | null,
  search: (text: string) => Span | null,
): VersionMatch | null {
  if (kind !== null) {
    const words = wordsOfData(kind, text)
    const match = search(words)
    return match && { rev, text: words, match, source: text }
  }
  const [head, tail] = [undoing?.[0], undoing?.at(-1)].map((section) =>
    typeof section === 'number' ? Math.max(0, section - matchLengthMax) : 0,
  ) as [number, number]
  const start = head === 0 ? 0 : text.lastIndexOf('\n', head) + 1
  const end = text.indexOf('\n', text.length - tail)
  const found = search(withBlankDrawingData(text).slice(start, end < 0 ? undefined : end))
  return found && { rev, text, match: { from: start + found.from, to: start + found.to } }
}

/** Making one word of a phrase bold does not delete the phrase. */
function isInRenderedText({ phrase }: DeletedQuery, text: string): boolean {
  return text.length <= parsedLengthMax && new TextMemo().contains(text, phrase)
}

/** The lines of the match, cut to `excerptLengthMax`. */
export function excerptOf({ text, match }: VersionMatch): string {
  const toCharacterStart = (at: number): number => (isInsidePair(text, at) ? at - 1 : at)
  const lineStart = text.lastIndexOf('\n', match.from) + 1
  const lineEnd = text.indexOf('\n', match.to)
  const end = lineEnd < 0 ? text.length : lineEnd
  let from = lineStart
  if (end - lineStart > excerptLengthMax && match.from - lineStart > excerptBefore) {
    from = toCharacterStart(match.from - excerptBefore)
    from += text.slice(from, match.from).indexOf(' ') + 1
  }
  const to =
    end - from <= excerptLengthMax - Number(from > lineStart)
      ? end
      : toCharacterStart(from + excerptLengthMax - 2)
  const words = text.slice(from, to).replace(/\s+/g, ' ').trim()
  return copyString(`${from > lineStart ? '…' : ''}${words}${to < end ? '…' : ''}`)
}
