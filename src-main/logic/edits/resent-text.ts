/**
 * A script that got a 202 has no newer revision, so its next text names the old base but includes its pending edit. Merging it would
 * add that edit twice.
 *
 * Invariant: a text replaces the screen only if it removes nothing from it, and has the words of each pending line in one line.
 * Their letters alone prove nothing: those of `pay 5` are in `pay 15`, and those of `buy milk` in `buy eggs` and `sell milk`.
 */

import { firstWhere } from '../../../src-shared/basics/collections.ts'
import { diff, diffLines, linesOf } from '../../../src-shared/merging/diff.ts'
import { wordsIn } from '../../../src-shared/merging/tokens.ts'
import type { Changes } from '../../../src-shared/notes/replicated/splice.ts'
import type { EditMethod } from '../../../src-shared/rebasing/decision.ts'
import { editsOf, mixEdits } from '../../../src-shared/rebasing/edit-pairs.ts'
import type { Texts } from './rewrites/follow.ts'

type WordMatch = (pending: string, sent: string) => boolean

/** The change from the screen to the text, if that includes the pending edits, and they only insert. Otherwise null. */
export function changesIfResent(
  [base, screen, text]: Texts,
  pendingMethod: EditMethod | undefined,
): Changes | null {
  if (!addsOnly(diff(base, screen))) return null
  const changes = diff(screen, text)
  if (!addsOnly(changes)) return null
  // A program that sends its text as it grows may have stopped within a word.
  const matches: WordMatch = (pending, sent) =>
    pendingMethod === 'text' ? sent.startsWith(pending) : sent === pending
  const edits = editsOf(changes)
  const isIncluded = diffLines(base, screen).every(({ otherFrom: from, otherTo: to }) => {
    const first = firstWhere(edits, (edit) => edit.from >= from)
    const end = firstWhere(edits, (edit) => edit.from > to)
    const within = edits
      .slice(first, end)
      .map((edit) => ({ ...edit, from: edit.from - from, to: edit.to - from }))
    const lines = screen.slice(from, to)
    return hasLines(lines, mixEdits(lines, within), matches)
  })
  return isIncluded ? changes : null
}

function hasLines(pending: string, sent: string, matches: WordMatch): boolean {
  const wordsByLine = (text: string) => linesOf(text).map(wordsIn)
  return isSubsequence(wordsByLine(pending), wordsByLine(sent), (words, sentWords) =>
    isSubsequence(words, sentWords, matches),
  )
}

function isSubsequence<T>(
  part: readonly T[],
  whole: readonly T[],
  matches: (one: T, other: T) => boolean,
): boolean {
  let found = 0
  for (const item of whole) if (found < part.length && matches(part[found] as T, item)) found++
  return found === part.length
}

function addsOnly(changes: Changes): boolean {
  return changes.every((section) => typeof section === 'number' || section[0] === 0)
}
