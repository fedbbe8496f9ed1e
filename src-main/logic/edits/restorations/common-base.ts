/**
 * Chooses the merge base when an edit restores an old version. Text that two devices have both brought back belongs in the base;
 * otherwise the merge would see two additions, and could keep it twice [D7].
 */
import type { DataKind } from '../../../../src-shared/basics/data-kind.ts'
import { isDrawing } from '../../../../src-shared/drawings/layout.ts'
import { applyEdits } from '../../../../src-shared/markdown/edits.ts'
import { diff } from '../../../../src-shared/merging/diff.ts'
import {
  type Counterparts,
  type Piece,
  type SharedPlace,
  sharedPlaces,
} from '../../../../src-shared/merging/returning.ts'
import { mapThree } from '../../../../src-shared/merging/three.ts'
import { isWord, tokensOf, wordsIn } from '../../../../src-shared/merging/tokens.ts'
import { insertedTextOf } from '../../../../src-shared/notes/replicated/splice.ts'
import type { Texts } from '../rewrites/follow.ts'
import { concurrentWith, type Restoration, shortHash } from './records.ts'

/** The base for merging the restoration `own`, which gives the text `ours`, and the edits after it. */
export function baseAfter(
  own: Restoration,
  [base, theirs, ours]: Texts,
  restorations: readonly Restoration[],
  kind: DataKind | null,
): string {
  if (base === theirs) return base
  const others = concurrentWith(own, restorations)
  const hash = shortHash(ours)
  // An equal hash is not enough: the other restoration may have been undone, or only its record may have arrived.
  const isSame =
    others.some((other) => other.hash === hash) && distance(ours, theirs) <= distance(base, theirs)
  if (isSame) return ours
  if (kind || isDrawing(ours) || isDrawing(theirs)) return base
  return withSharedLines([base, theirs, ours], others.length > 0 ? isMostlyShared : hasNothingNew)
}

/** How many UTF-16 units a diff deletes and inserts. */
function distance(one: string, other: string): number {
  return diff(one, other)
    .filter((section) => typeof section !== 'number')
    .reduce((sum, section) => sum + section[0] + insertedTextOf(section).length, 0)
}

/** `returning` are the lines that we restored at one position, `present` those that the other side has there, `pairs` those that match. */
function isMostlyShared({ pairs, returning, present }: SharedPlace): boolean {
  return 2 * pairs.length > Math.min(returning.length, present.length)
}

function hasNothingNew({ pairs, present }: SharedPlace): boolean {
  return pairs.length === present.length
}

/** Adds the lines that both sides have added to the base. It gets no line that a side lacks, which the merge would take for a deletion. */
function withSharedLines(
  [base, theirs, ours]: Texts,
  isShared: (place: SharedPlace) => boolean,
): string {
  const lines = mapThree([base, ours, theirs], nonBlankLinesOf)
  const edits = sharedPlaces(lines)
    .filter(isShared)
    .map(({ at, pairs }) => {
      const from = lines[0][at - 1]?.to ?? 0
      const added = pairs.map((pair) => breaksBefore(ours, pair.returning) + commonLine(pair))
      const insert = at === 0 ? `${added.join('').replace(/^[\r\n]+/, '')}\n` : added.join('')
      return { from, to: from, insert }
    })
  return applyEdits(base, edits)
}

function nonBlankLinesOf(whole: string): readonly Piece[] {
  return Array.from(whole.matchAll(/[^\r\n]+/g), ({ 0: text, index: from }) => {
    return { from, to: from + text.length, text }
  }).filter(({ text }) => text.trim() !== '')
}

function breaksBefore(text: string, { from }: Piece): string {
  let start = from
  while (start > 0 && text.charAt(start - 1).trim() === '') start--
  return text.slice(start, from) || '\n'
}

/** Stands in the base for a word in which the sides differ. Both have then changed it, so the merge lists a conflict. */
const unknownWord = 'ǂǂǂ'

/**
 * The base's version of a line that both sides have. If they differ, its checkbox is cleared, so that either side's check mark
 * survives.
 */
function commonLine({ returning: { text }, present }: Counterparts): string {
  if (text === present.text) return text
  const other = new Set(wordsIn(present.text))
  return tokensOf(text.replace('[x]', '[ ]'))
    .map((token) => (isWord(token) && !other.has(token.text) ? unknownWord : token.text))
    .join('')
}
