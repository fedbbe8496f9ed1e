/**
 * Computes the changes between two texts when none were recorded: a file edited elsewhere, or a base older than `note.recent`. It
 * is a heuristic, so it never runs in the replicated state machine. The result always turns one text exactly into the other.
 *
 * Lines are compared first (Myers 1986, "An O(ND) difference algorithm"; unique lines are anchors if the texts differ much), then
 * words within changed lines. A range with over `effortMax` differences or over `refineLengthMax` units is replaced as a whole,
 * except for its common prefix and suffix.
 *
 * Even short equal text is kept: deleting and reinserting it would undo a concurrent deletion.
 */

import { sectionsMax } from '../notes/replicated/limits.ts'
import { type Changes, isInsidePair, normalize, type Section } from '../notes/replicated/splice.ts'
import { alignTexts, type Hunk } from './align.ts'
import { commonEnd, commonStart } from './common-ends.ts'

/** Differences that one run of the algorithm looks for; its time and memory grow with the square. */
export const effortMax = 400
/** Longer ranges are not compared word by word. UTF-16 units. */
export const refineLengthMax = 20_000
/** Each hunk needs two sections: a kept one and a replaced one. */
const hunksMax = sectionsMax / 2 - 1

/** Never splits a surrogate pair; splits a CRLF only when the texts differ inside one. */
export function diff(before: string, after: string): Changes {
  const lines = diffLines(before, after)
  if (lines.length > hunksMax) return toChanges([spanOf(lines)], before, after)
  const words = lines.flatMap((hunk) => refineHunk(before, after, hunk))
  return toChanges(words.length > hunksMax ? lines : words, before, after)
}

/** The ranges of whole lines that differ, in UTF-16 units and in order. */
export function diffLines(before: string, after: string): readonly Hunk[] {
  const range = differingRange(before, after)
  if (range === null) return []
  if (before === '' || after === '') return [range]
  return alignTokens(linesOf, before, after, wholeLines(before, after, range))
}

/** The ranges of words that differ, whatever the lines are. The caller bounds the texts' length. */
export function diffWords(before: string, after: string): readonly Hunk[] {
  const whole = { from: 0, to: before.length, otherFrom: 0, otherTo: after.length }
  return alignTokens(wordsAndSignsOf, before, after, whole)
}

/** The range between the common prefix and the common suffix; null if the texts are equal. */
function differingRange(before: string, after: string): Hunk | null {
  if (before === after) return null
  const from = commonStart(before, after)
  const tail = commonEnd(before, after, Math.min(before.length, after.length) - from)
  return { from, to: before.length - tail, otherFrom: from, otherTo: after.length - tail }
}

/** Widens the range to whole lines. The added text is equal in both texts. */
function wholeLines(before: string, after: string, range: Hunk): Hunk {
  const start = range.from === 0 ? 0 : before.lastIndexOf('\n', range.from - 1) + 1
  let { to, otherTo } = range
  while (to < before.length && !(isLineStart(before, to) && isLineStart(after, otherTo))) {
    to++
    otherTo++
  }
  return { from: start, to, otherFrom: start, otherTo }
}

export function isLineStart(text: string, at: number): boolean {
  return at === 0 || text.charCodeAt(at - 1) === 0x0a
}

/** Tokenizes and aligns the two ranges. The hunks are in UTF-16 units. */
function alignTokens(
  cut: (text: string) => readonly string[],
  before: string,
  after: string,
  range: Hunk,
): readonly Hunk[] {
  const one = cut(before.slice(range.from, range.to))
  const other = cut(after.slice(range.otherFrom, range.otherTo))
  const starts = startsOf(one, range.from)
  const otherStarts = startsOf(other, range.otherFrom)
  return alignTexts(one, other, effortMax).map((hunk) => ({
    from: starts[hunk.from] as number,
    to: starts[hunk.to] as number,
    otherFrom: otherStarts[hunk.otherFrom] as number,
    otherTo: otherStarts[hunk.otherTo] as number,
  }))
}

/** The start of each token, then the end of the last. */
function startsOf(tokens: readonly string[], from: number): readonly number[] {
  const starts = [from]
  let at = from
  for (const token of tokens) {
    at += token.length
    starts.push(at)
  }
  return starts
}

/** With their line ends. */
export function linesOf(text: string): readonly string[] {
  return text.match(/[^\n]*\n|[^\n]+$/g) ?? []
}

// In scripts that separate words by spaces, a run of letters is one token. Every other code point is its own token.
const wordPattern = /\r\n|[\w\u00c0-\u1fff]+|[\s\S]/gu

/** Finer than `tokensOf`, which keeps a date or an address whole: a change should cover no more than it must. */
function wordsAndSignsOf(text: string): readonly string[] {
  return text.match(wordPattern) ?? []
}

function refineHunk(before: string, after: string, hunk: Hunk): readonly Hunk[] {
  const length = hunk.to - hunk.from
  const otherLength = hunk.otherTo - hunk.otherFrom
  if (length === 0 || otherLength === 0) return [hunk]
  if (Math.max(length, otherLength) <= refineLengthMax) {
    const words = alignTokens(wordsAndSignsOf, before, after, hunk)
    return words.flatMap((word) => lettersOf(before, after, word))
  }
  const narrow = narrowHunk(before, after, hunk)
  const isSame = narrow.from === hunk.from && narrow.to === hunk.to
  return isSame ? [hunk] : refineHunk(before, after, narrow)
}

/** Trims the common prefix and suffix, which other devices may be editing. Linear time; splits no surrogate pair. */
function narrowHunk(before: string, after: string, hunk: Hunk): Hunk {
  const one = before.slice(hunk.from, hunk.to)
  const other = after.slice(hunk.otherFrom, hunk.otherTo)
  const range = differingRange(one, other)
  if (range === null) return hunk
  const early = isInsidePair(one, range.from) || isInsidePair(other, range.otherFrom) ? 1 : 0
  const late = isInsidePair(one, range.to) || isInsidePair(other, range.otherTo) ? 1 : 0
  return {
    from: hunk.from + range.from - early,
    to: hunk.from + range.to + late,
    otherFrom: hunk.otherFrom + range.otherFrom - early,
    otherTo: hunk.otherFrom + range.otherTo + late,
  }
}

/**
 * If a word only gained or only lost letters, returns those letters. Otherwise the word is replaced as a whole, because letters
 * that two different words share are a coincidence.
 */
function lettersOf(before: string, after: string, hunk: Hunk): readonly Hunk[] {
  const one = before.slice(hunk.from, hunk.to)
  const other = after.slice(hunk.otherFrom, hunk.otherTo)
  if (one === '' || other === '') return [hunk]
  const gaps = one.length < other.length ? gapsIn(other, one) : gapsIn(one, other)
  if (gaps === null) return [hunk]
  return gaps.map(({ at, from, to }) => {
    const long = { from, to }
    const short = { from: at, to: at }
    const [mine, theirs] = one.length < other.length ? [short, long] : [long, short]
    return {
      from: hunk.from + mine.from,
      to: hunk.from + mine.to,
      otherFrom: hunk.otherFrom + theirs.from,
      otherTo: hunk.otherFrom + theirs.to,
    }
  })
}

interface Gap {
  /** `at` is the position in the short text; [from, to) is the range in the long text. */
  readonly at: number
  readonly from: number
  readonly to: number
}

/** The insertions that turn `short` into `long`; null if `short` is not a subsequence of `long`. */
function gapsIn(long: string, short: string): readonly Gap[] | null {
  const gaps: Gap[] = []
  let from = 0
  let to = 0
  let at = 0
  for (const character of long) {
    const end = to + character.length
    if (short.startsWith(character, at)) {
      if (from < to) gaps.push({ at, from, to })
      at += character.length
      from = end
    }
    to = end
  }
  if (from < to) gaps.push({ at, from, to })
  return at === short.length ? gaps : null
}

/** From the first difference to the end of the last. */
function spanOf(hunks: readonly Hunk[]): Hunk {
  const first = hunks[0] as Hunk
  const last = hunks.at(-1) as Hunk
  return { ...first, to: last.to, otherTo: last.otherTo }
}

function toChanges(hunks: readonly Hunk[], before: string, after: string): Changes {
  const edits = hunks.map(({ from, to, otherFrom, otherTo }) => ({
    from,
    to,
    insert: after.slice(otherFrom, otherTo),
  }))
  return changesOf(edits, before.length)
}

/** For a text of this length. `edits` are in order and do not overlap. */
export function changesOf(
  edits: readonly { readonly from: number; readonly to: number; readonly insert: string }[],
  length: number,
): Changes {
  const sections: Section[] = []
  let end = 0
  for (const { from, to, insert } of edits) {
    sections.push(from - end, [to - from, insert])
    end = to
  }
  return normalize([...sections, length - end])
}
