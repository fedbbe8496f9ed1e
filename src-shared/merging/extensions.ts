/** Decides whether one side's version of some words only goes further than the other's, as when a device is a few keys behind. */

import {
  begins,
  endsSentence,
  isWord,
  mergeExtension,
  type Token,
  textOf,
  wordCounts,
} from './tokens.ts'

/**
 * The longer version, if it begins with the other or has the other as its last sentences. Null also if it adds words beside
 * words of `before` that the other side removed, because taking it would undo that deletion.
 */
export function longerIfExtended(
  before: readonly Token[],
  committed: readonly Token[],
  ours: readonly Token[],
): readonly Token[] | null {
  if (undoesDeletion(before, committed, ours) || undoesDeletion(before, ours, committed))
    return null
  if (begins(ours, committed) || endsWithSentences(committed, ours)) return committed
  if (endsWithSentences(ours, committed)) return ours
  return mergeExtension(committed, ours) ?? mergeExtension(ours, committed)
}

/** Markup around a deleted word, or new words inside a deleted passage, are an edit of it, which wins over the deletion. */
function undoesDeletion(
  before: readonly Token[],
  longer: readonly Token[],
  shorter: readonly Token[],
): boolean {
  const old = wordCounts(before)
  const left = wordCounts(shorter)
  const all = [...wordCounts(longer)]
  const addsWords = all.some(([word, count]) => count > (old.get(word) ?? 0))
  const keepsRemoved = all.some(
    ([word, count]) => Math.min(count, old.get(word) ?? 0) > (left.get(word) ?? 0),
  )
  return addsWords && keepsRemoved && !isEditedInside(before, longer)
}

/** Whether the version begins and ends with the words that `before` begins and ends with. */
function isEditedInside(before: readonly Token[], version: readonly Token[]): boolean {
  const old = before.filter(isWord)
  const words = version.filter(isWord)
  return old.length > 1 && [0, -1].every((at) => old.at(at)?.text === words.at(at)?.text)
}

function endsWithSentences(all: readonly Token[], last: readonly Token[]): boolean {
  const from = all.length - last.length
  if (from <= 0 || !begins(last, all.slice(from))) return false
  // An insertion before a sentence's full stop begins with that sign.
  return [from, from + 1].some((to) => endsSentence(textOf(all.slice(0, to))))
}
