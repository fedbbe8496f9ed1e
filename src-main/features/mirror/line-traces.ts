/** [I7] Follows the lines of one change into a save. A word proves that the change was seen only where the change has put it. */
import type { Hunk } from '../../../src-shared/merging/align.ts'
import { diffLines } from '../../../src-shared/merging/diff.ts'
import {
  countWords,
  distance,
  surplus,
  totalOf,
  type WordCounts,
  wordsOf,
} from '../../logic/matching/words.ts'

/** A line is compared with this many lines in its place. */
export const comparedLinesMax = 200
/** Two people do not write this many of the same words in one place by chance. */
export const sharedWordsMin = 8
/** Nor a shorter line of which this share is the same. */
const sharedShareMin = 4 / 5

export interface Trace {
  /** The share of the change's words that stand in their lines. */
  readonly share: number
  /** The words of changed lines that the save has in another wording, unless it has them in another line of the change. */
  readonly missed: ReadonlySet<string>
  /** The save has a changed line rather in its former wording. */
  readonly isTakenBack: boolean
}

/** A run of lines of the changed text, and what another text has there. */
interface Place extends Hunk {
  readonly lines: readonly string[]
  /** The words of those that have any. */
  readonly others: readonly WordCounts[]
  /** Their words in order, each between spaces. */
  readonly wording: string
}

export function traceChange(before: string, after: string, saved: string): Trace {
  // An editor that changes the line ends has changed no line.
  const plain = (text: string) => text.replaceAll('\r\n', '\n')
  return traceLines(plain(before), plain(after), plain(saved))
}

function traceLines(before: string, after: string, saved: string): Trace {
  const places = placesIn(after, saved)
  const isMoved = movedLines(before, saved)
  const isUntouched = untouchedLines(before, saved, lineCountOf(places, after, saved))
  const kept: string[][] = []
  const missed: string[][] = []
  let isTakenBack = false
  let count = 0
  for (const change of placesIn(after, before)) {
    let at = change.from
    for (const line of after.slice(change.from, change.to).split('\n')) {
      const place = places.find(({ from, to }) => from <= at && at < to)
      at += line.length + 1
      const words = countWords(line)
      const former = formerOf(words, change.others)
      const added = [...words.keys()].filter((word) => isAdded(word, words, former))
      const isWhole =
        former === undefined && (isMoved(line) || place?.wording.includes(wordingOf(line)))
      const fateInPlace = !place || isWhole ? 'kept' : fateOf(words, former, place.others)
      const fate = former !== undefined && isUntouched(change) ? 'taken back' : fateInPlace
      count += added.length
      if (fate === 'kept') kept.push(added)
      else if (former !== undefined) missed.push(added)
      if (added.length > 0) isTakenBack ||= fate === 'taken back'
      else if (place !== undefined) isTakenBack ||= hasFormerMarks(line, change, place)
    }
  }
  const keptWords = new Set(kept.flat())
  return {
    share: count === 0 ? 1 : kept.flat().length / count,
    missed: new Set(missed.flat().filter((word) => !keptWords.has(word))),
    isTakenBack,
  }
}

/** Whether the save has a line of `before` that is another in `after`. */
export function takesBack(before: string, after: string, saved: string): boolean {
  return before !== after && traceChange(before, after, saved).isTakenBack
}

function placesIn(text: string, other: string): readonly Place[] {
  return diffLines(text, other).map((hunk) => {
    const lines = other.slice(hunk.otherFrom, hunk.otherTo).split('\n', comparedLinesMax)
    const others = lines.map(countWords).filter(({ size }) => size > 0)
    return {
      ...hunk,
      lines: lines.map((line) => line.trim()),
      others,
      wording: wordingOf(lines.join('\n')),
    }
  })
}

function wordingOf(text: string): string {
  return ` ${wordsOf(text).join(' ')} `
}

/**
 * Among equal lines, the one that the save has changed may pass for the one of the change. So if the save differs from `before` in
 * fewer lines than from the changed text, that difference says which former lines it has left alone.
 */
function untouchedLines(before: string, saved: string, fewerThan: number): (at: Place) => boolean {
  const hunks = diffLines(before, saved)
  const isCloser = lineCountOf(hunks, before, saved) < fewerThan
  return ({ otherFrom, otherTo }) =>
    isCloser && hunks.every(({ from, to }) => to < otherFrom || from > otherTo)
}

function lineCountOf(hunks: readonly Hunk[], text: string, other: string): number {
  const parts = hunks.flatMap((hunk) => [
    text.slice(hunk.from, hunk.to),
    other.slice(hunk.otherFrom, hunk.otherTo),
  ])
  return parts.join('\n').split('\n').filter(Boolean).length
}

/** A line that the text had already may have been added once more by each side. */
function movedLines(before: string, saved: string): (line: string) => boolean {
  const linesOf = (text: string) => new Set(text.split('\n').map((line) => line.trim()))
  const old = linesOf(before)
  const now = linesOf(saved)
  return (line) => now.has(line.trim()) && !old.has(line.trim())
}

/** For a line that has only got other marks, such as a minus, or another order. */
function hasFormerMarks(line: string, change: Place, place: Place): boolean {
  const words = countWords(line)
  const isFormer = (old: string) =>
    place.lines.includes(old) && distance(countWords(old), words) === 0
  return words.size > 0 && !place.lines.includes(line.trim()) && change.lines.some(isFormer)
}

/** What the line was made from; undefined if it is new. */
function formerOf(line: WordCounts, others: readonly WordCounts[]): WordCounts | undefined {
  const closest = closestTo(line, others)
  const isRelated = closest !== undefined && surplus(closest, line) <= totalOf(closest) / 2
  return isRelated || others.length === 1 ? closest : undefined
}

function isAdded(word: string, line: WordCounts, former: WordCounts | undefined): boolean {
  return (line.get(word) ?? 0) > (former?.get(word) ?? 0)
}

/** `saved`: the lines that the save has in its place. */
function fateOf(
  line: WordCounts,
  former: WordCounts | undefined,
  saved: readonly WordCounts[],
): 'kept' | 'taken back' | 'lost' {
  const closest = closestTo(line, saved)
  if (closest === undefined) return 'lost'
  if (former === undefined) return isEditOf(line, closest, saved) ? 'kept' : 'lost'
  const apart = distance(line, closest)
  const formerApart = Math.min(...saved.map((each) => distance(former, each)))
  if (apart === formerApart) return 'lost'
  return apart < formerApart ? 'kept' : 'taken back'
}

/** A paragraph may have been split into several lines. */
function isEditOf(line: WordCounts, closest: WordCounts, saved: readonly WordCounts[]): boolean {
  const shared = [...line.keys()].filter((word) => saved.some((each) => each.has(word)))
  const share = 1 - surplus(line, closest) / totalOf(line)
  return shared.length >= sharedWordsMin || share >= sharedShareMin
}

function closestTo(line: WordCounts, others: readonly WordCounts[]): WordCounts | undefined {
  const distances = others.map((other) => distance(line, other))
  return others[distances.indexOf(Math.min(...distances))]
}
