/**
 * Works out what choosing one side of a conflict replaces in the merged text [H10]. Taking that side's text whole would lose what only
 * the other side wrote. So where both reworded the same passages (sentences or lines), only those are swapped. Where they disagree
 * about structure, the whole range is replaced with the chosen side, plus the other side's undisputed passages.
 */

import { countsOf } from '../../../../src-shared/basics/collections.ts'
import { lineBreakOf } from '../../../../src-shared/basics/line-break.ts'
import type { Span } from '../../../../src-shared/markdown/span.ts'
import { rowOf } from '../../../../src-shared/merging/structures/table-readings.ts'
import {
  editsOf,
  isInViewSpecFence,
  type Passage,
  pairByWords,
  passagesIn,
  type SideEdits,
  type SplitText,
} from './passages.ts'

export interface Excerpt extends Span {
  readonly text: string
}

/** Replaces a disputed passage of the merged text by the chosen version. */
export interface Swap {
  readonly rejected: Excerpt
  /** The chosen version with its range in the merged text, or only its text if the merge did not keep it. */
  readonly chosen: Excerpt | string
  /** For a table row: the chosen row, plus the cells that only the other side changed. */
  readonly completed?: string
}

/** A conflict's range in one of the texts of a merge. */
interface Part {
  readonly whole: SplitText
  readonly range: Span
}

type Parts = Readonly<Record<'base' | 'chosen' | 'rejected' | 'merged', Part>>

/** A conflict with the edits of the chosen side (`own`) and of the rejected side (`other`). */
interface Dispute extends Parts {
  readonly own: SideEdits
  readonly other: SideEdits
}

const passagesOf = ({ whole, range }: Part) => passagesIn(whole, range)
const excerptOf = ({ from, to, text }: Excerpt): Excerpt => ({ from, to, text })
const textOf = ({ whole, range }: Part): string => whole.text.slice(range.from, range.to)

/** `searchRange` is the part of the merged text around the conflict in which a passage that a side has moved is looked for. */
export function swapsFor(parts: Parts, searchRange: Span): readonly Swap[] {
  const { base, chosen, rejected, merged } = parts
  const originals = passagesOf(base)
  const edits = ({ whole, range }: Part) => editsOf(base.whole, originals, whole, range)
  const dispute = { ...parts, own: edits(chosen), other: edits(rejected) }
  const all = { ...merged.range, text: textOf(merged) }
  // A value in YAML is replaced whole: lines of both sides would not be valid together.
  if (
    passagesOf(merged).some(({ form }) => form === 'field') ||
    isInViewSpecFence(merged.whole, merged.range)
  ) {
    return [{ rejected: all, chosen: textOf(chosen) }]
  }
  return swapPassages(dispute, searchRange) ?? [{ rejected: all, chosen: completeSide(dispute) }]
}

/** A code fence, or the row under a table's header. */
const delimiterLine = /^[\s>]*(?:```|~~~|[\s:-]*\|[\s:|]*-[\s:|-]*$)/

/** Returns a swap for each passage that both sides reworded, or null if they disagree about more than wording. */
function swapPassages(
  { own, other, chosen, rejected, merged }: Dispute,
  searchRange: Span,
): readonly Swap[] | null {
  const mergedPassages = passagesOf(merged)
  const countIn = ({ whole }: Part, key: string): number => whole.counts.get(key) ?? 0
  const sideCountMax = (key: string): number =>
    Math.max(countIn(chosen, key), countIn(rejected, key))
  const isDoubled = ({ key }: Passage) =>
    sideCountMax(key) > 0 && countIn(merged, key) > sideCountMax(key)
  if (!own.onlyRewordsOrAdds || !other.onlyRewordsOrAdds) return null
  const delimiters = mergedPassages.filter(({ text }) => delimiterLine.test(text))
  if (delimiters.length > 1 || mergedPassages.some(isDoubled)) return null
  const pairs = [...own.versions].flatMap(([original, version]) => {
    const rival = other.versions.get(original)
    return rival === undefined || rival.key === version.key ? [] : [[version, rival] as const]
  })
  const originalOf = new Map([...own.versions].map(([original, version]) => [version, original]))
  // Where each side's version stands in the merged text.
  const places = new Map<Passage, Passage>()
  const free = new Set(mergedPassages)
  for (const version of pairs.flat()) {
    const isSame = ({ key }: Passage): boolean => key === version.key
    const isUnique = countIn(merged, version.key) === 1
    const place =
      mergedPassages.find((each) => isSame(each) && free.has(each)) ??
      (isUnique ? passagesIn(merged.whole, searchRange).find(isSame) : undefined)
    if (place === undefined) continue
    free.delete(place)
    places.set(version, place)
  }
  // The merge may have combined a version with words or cells of the other side.
  const combined = mergedPassages.filter(({ key }) => sideCountMax(key) === 0)
  const unplaced = pairs.flat().filter((version) => !places.has(version))
  for (const [version, place] of pairByWords(unplaced, combined)) places.set(version, place)
  const swaps: Swap[] = []
  for (const [version, rival] of pairs) {
    const kept = places.get(version)
    const dropped = places.get(rival)
    const only = kept ?? dropped
    if (delimiterLine.test(version.text)) continue
    if (only === undefined) return null
    // One side changed the row's columns and the other its cells, which is no dispute.
    if (!(kept && dropped) && only.form === 'row' && widthOf(version) !== widthOf(rival)) continue
    const isChosenElsewhere = !kept && countIn(merged, version.key) >= countIn(chosen, version.key)
    swaps.push(
      kept && dropped
        ? {
            rejected: excerptOf(dropped),
            chosen: excerptOf(kept),
            ...completeRow(originalOf.get(version) ?? kept, kept, dropped),
          }
        : { rejected: excerptOf(only), chosen: isChosenElsewhere ? '' : inPlaceOf(only, version) },
    )
  }
  return swaps.length === 0 ? null : swaps
}

function completeRow(original: Passage, kept: Passage, dropped: Passage): Pick<Swap, 'completed'> {
  const rows = [original, kept, dropped]
  if (rows.some((row) => row.form !== 'row' || widthOf(row) !== widthOf(kept))) return {}
  const [old = [], own = [], other = []] = rows.map(({ text }) => rowOf(text).cells)
  const isOthers = (at: number): boolean =>
    own[at]?.trim() === old[at]?.trim() && other[at]?.trim() !== old[at]?.trim()
  if (!own.some((_, at) => isOthers(at))) return {}
  const cells = own.map((cell, at) => (isOthers(at) ? other[at] : cell))
  return { completed: `${/^\s*/.exec(kept.text)?.[0]}|${cells.join('|')}|` }
}

/** The text of `version` with the indentation of `place`, and with its number if that is a position. */
function inPlaceOf(place: Passage, version: Passage): string {
  const start = version.hasFixedNumber ? /^\s*/ : /^\s*(?:\d{1,9}[.)](?=\s))?/
  const own = start.exec(place.text)?.[0] ?? ''
  const other = start.exec(version.text)?.[0] ?? ''
  return /\d/.test(own) === /\d/.test(other) ? own + version.text.slice(other.length) : version.text
}

/** The chosen side's text, with what the other side added, moved here or edited without dispute. */
function completeSide({ base, own, other, chosen, rejected, merged }: Dispute): string {
  const passages = passagesOf(chosen)
  const mergedPassages = passagesOf(merged)
  const inChosen = countsOf(passages.map(({ key }) => key))
  const inRange = countsOf(mergedPassages.map(({ key }) => key))
  const isElsewhere = ({ key }: Passage): boolean =>
    !inRange.has(key) && (merged.whole.counts.get(key) ?? 0) >= (chosen.whole.counts.get(key) ?? 0)
  const widths = new Set(passages.filter(({ form }) => form === 'row').map(widthOf))
  const fits = (each: Passage): boolean =>
    !delimiterLine.test(each.text) && (each.form !== 'row' || widths.has(widthOf(each)))
  const edited = new Map<string, Passage>()
  for (const [original, version] of other.versions) {
    if (!own.versions.has(original) && fits(version)) edited.set(original.key, version)
  }
  const originals = new Set(passagesOf(base).map(({ key }) => key))
  const added = new Set(other.added.map(({ key }) => key))
  const isFromOtherSide = ({ key }: Passage): boolean =>
    added.has(key) ||
    (!originals.has(key) &&
      rejected.whole.counts.has(key) &&
      merged.whole.counts.get(key) === chosen.whole.counts.get(key))
  // The other side's passages, by the key of the chosen passage that they follow. The key is '' if they follow none.
  const additions = new Map<string, string>()
  const firstOwn = mergedPassages.findIndex(({ key }) => inChosen.has(key))
  let anchor = ''
  for (const [at, each] of mergedPassages.entries()) {
    if (inChosen.has(each.key)) anchor = each.key
    else if (isFromOtherSide(each) && fits(each)) {
      // A sentence at the start of the range moves to the end, with the white space that separated it from the chosen text.
      const after = at === 0 && each.form === 'sentence' ? Math.max(0, firstOwn) : at
      const gap = gapBetween(
        merged.whole.text,
        mergedPassages[after - 1],
        mergedPassages[after] ?? each,
      )
      additions.set(anchor, (additions.get(anchor) ?? '') + gap + each.text)
    }
  }
  let text = ''
  for (const [at, each] of passages.entries()) {
    const version = edited.get(each.key)
    const gap = text === '' ? '' : gapBetween(chosen.whole.text, passages[at - 1], each)
    if (!isElsewhere(each)) text += gap + (version ? inPlaceOf(each, version) : each.text)
    text += additions.get(each.key) ?? ''
    additions.delete(each.key)
  }
  return (text + (additions.get('') ?? '')).replace(/^(?:\r?\n)+/, '')
}

function gapBetween(text: string, last: Passage | undefined, next: Passage): string {
  if (last !== undefined) return text.slice(last.to, next.from)
  return next.form === 'sentence' ? ' ' : lineBreakOf(text)
}

function widthOf({ text }: Passage): number {
  return text.split(/(?<!\\)\|/).length
}
