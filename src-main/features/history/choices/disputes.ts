/**
 * Splits a conflict of a merge into disputes, and works out what each side's version is [H10]. Taking a side's text whole would lose what
 * only the other side wrote. So where both reworded the same passages (sentences or lines), each passage is a dispute. Where they disagree
 * about structure, the whole range is one, and a side's version gets the other side's undisputed passages.
 */

import { countsOf } from '../../../../src-shared/basics/collections.ts'
import { lineBreakOf } from '../../../../src-shared/basics/line-break.ts'
import type { Span } from '../../../../src-shared/markdown/span.ts'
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

export type Side = 'mine' | 'theirs'

/** Where a version stands in the merged text, or would stand. Versions that the merge combined or overwrote share a slot. */
export interface Slot extends Excerpt {
  /** Only of a block: its undisputed passages, which stay if a version in another slot is chosen. */
  readonly rest?: string
}

/** Whether the slot holds a whole conflict about structure, and not one passage. */
export function isBlock({ rest }: Slot): boolean {
  return rest !== undefined
}

export interface Placement {
  readonly slot: Slot
  /** What stands in the slot if this version is chosen. */
  readonly result: string
}

export interface Dispute extends Readonly<Record<Side, string>> {
  /** The text before both edits. Absent if the dispute is about another app's save, which is a single edit. */
  readonly original?: string
  /** The range of `original` in the text before both edits. */
  readonly inBase: Span
  /** The range of `theirs` in the text that was committed first. */
  readonly inTheirs: Span
  readonly placements: Readonly<Record<Side, Placement>>
  /** A `value` of YAML has room for one version, and a `row` consists of cells. */
  readonly form: 'value' | 'row' | 'text'
}

/** A conflict's range in one of the texts of a merge. */
interface Part {
  readonly whole: SplitText
  readonly range: Span
}

interface SidePart extends Part {
  readonly edits: SideEdits
}

type Parts = Readonly<Record<'base' | 'merged' | Side, Part>>
type EditedParts = Parts & Readonly<Record<Side, SidePart>>

const passagesOf = ({ whole, range }: Part) => passagesIn(whole, range)
const excerptOf = ({ from, to, text }: Excerpt): Excerpt => ({ from, to, text })
const textOf = ({ whole, range }: Part): string => whole.text.slice(range.from, range.to)
const countIn = ({ whole }: Part, key: string): number => whole.counts.get(key) ?? 0

/** `searchRange` is the part of the merged text around the conflict in which a passage that a side has moved is looked for. */
export function disputesIn(given: Parts, searchRange: Span): readonly Dispute[] {
  const { base, merged } = given
  const isValue =
    passagesOf(merged).some(({ form }) => form === 'field') ||
    isInViewSpecFence(merged.whole, merged.range)
  const slot = { ...merged.range, text: textOf(merged) }
  // A value in YAML is replaced whole: lines of both sides would not be valid together.
  if (isValue) return [wholeRange(given, 'value', slot, textOf(given.mine), textOf(given.theirs))]
  const originals = passagesOf(base)
  const withEdits = (part: Part): SidePart => ({
    ...part,
    edits: editsOf(base.whole, originals, part.whole, part.range),
  })
  const parts = { ...given, mine: withEdits(given.mine), theirs: withEdits(given.theirs) }
  const reworded = rewordedPassages(parts, searchRange)
  if (reworded !== null) return reworded
  const mine = completeSide(parts, parts.mine, parts.theirs)
  const theirs = completeSide(parts, parts.theirs, parts.mine)
  const rest = commonPassages(merged, mine, theirs)
  return [wholeRange(parts, 'text', { ...slot, rest }, mine, theirs)]
}

function wholeRange(
  parts: Parts,
  form: Dispute['form'],
  slot: Slot,
  mine: string,
  theirs: string,
): Dispute {
  return {
    original: textOf(parts.base),
    mine: textOf(parts.mine),
    theirs: textOf(parts.theirs),
    inBase: parts.base.range,
    inTheirs: parts.theirs.range,
    placements: { mine: { slot, result: mine }, theirs: { slot, result: theirs } },
    form,
  }
}

/** The passages of the range that either choice keeps. */
function commonPassages(merged: Part, mine: string, theirs: string): string {
  const passages = passagesOf(merged)
  return passages.reduce((all, each, at) => {
    if (!mine.includes(each.text) || !theirs.includes(each.text)) return all
    return (
      all + (all === '' ? '' : gapBetween(merged.whole.text, passages[at - 1], each)) + each.text
    )
  }, '')
}

/** A code fence, or the row under a table's header. */
const delimiterLine = /^[\s>]*(?:```|~~~|[\s:-]*\|[\s:|]*-[\s:|-]*$)/

/** Returns a dispute for each passage that both sides reworded, or null if they disagree about more than wording. */
function rewordedPassages(parts: EditedParts, searchRange: Span): readonly Dispute[] | null {
  const { merged } = parts
  const mergedPassages = passagesOf(merged)
  const isDoubled = ({ key }: Passage) =>
    sideCountMax(parts, key) > 0 && countIn(merged, key) > sideCountMax(parts, key)
  const disagree = (one: SideEdits, other: SideEdits): boolean =>
    one.isRegrouped || one.deleted.some((each) => other.versions.has(each))
  if (
    disagree(parts.mine.edits, parts.theirs.edits) ||
    disagree(parts.theirs.edits, parts.mine.edits)
  )
    return null
  const delimiters = mergedPassages.filter(({ text }) => delimiterLine.test(text))
  if (delimiters.length > 1 || mergedPassages.some(isDoubled)) return null
  const pairs = [...parts.theirs.edits.versions].flatMap(([original, theirs]) => {
    const mine = parts.mine.edits.versions.get(original)
    return mine === undefined || mine.key === theirs.key ? [] : { original, theirs, mine }
  })
  const versions = pairs.flatMap(({ theirs, mine }) => [theirs, mine])
  const places = placesOf(versions, parts, searchRange)
  const disputes: Dispute[] = []
  for (const pair of pairs.toSorted((a, b) => a.original.from - b.original.from)) {
    const { original, theirs, mine } = pair
    if (delimiterLine.test(theirs.text) || delimiterLine.test(mine.text)) continue
    const any = places.get(theirs) ?? places.get(mine)
    if (any === undefined) return null
    const isShared = !places.has(theirs) || !places.has(mine)
    // One side changed the row's columns and the other its cells, which is no dispute.
    if (isShared && any.form === 'row' && widthOf(theirs) !== widthOf(mine)) continue
    const placementOf = (side: Side): Placement => {
      const version = pair[side]
      const own = places.get(version)
      const slot = excerptOf(own ?? any)
      if (!isShared) return { slot, result: slot.text }
      const isElsewhere = !own && countIn(merged, version.key) >= countIn(parts[side], version.key)
      return { slot, result: isElsewhere ? '' : inPlaceOf(any, version) }
    }
    disputes.push({
      original: original.text,
      mine: mine.text,
      theirs: theirs.text,
      inBase: { from: original.from, to: original.to },
      inTheirs: { from: theirs.from, to: theirs.to },
      placements: { mine: placementOf('mine'), theirs: placementOf('theirs') },
      form: any.form === 'row' ? 'row' : 'text',
    })
  }
  return disputes.length === 0 ? null : disputes
}

function sideCountMax({ mine, theirs }: Parts, key: string): number {
  return Math.max(countIn(mine, key), countIn(theirs, key))
}

/** Where each of the sides' versions stands in the merged text. */
function placesOf(
  versions: readonly Passage[],
  parts: Parts,
  searchRange: Span,
): ReadonlyMap<Passage, Passage> {
  const { merged } = parts
  const mergedPassages = passagesOf(merged)
  const places = new Map<Passage, Passage>()
  const free = new Set(mergedPassages)
  for (const version of versions) {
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
  const combined = mergedPassages.filter(({ key }) => sideCountMax(parts, key) === 0)
  const unplaced = versions.filter((version) => !places.has(version))
  return new Map([...places, ...pairByWords(unplaced, combined)])
}

/** The text of `version` with the indentation of `place`, and with its number if that is a position. */
function inPlaceOf(place: Passage, version: Passage): string {
  const start = version.hasFixedNumber ? /^\s*/ : /^\s*(?:\d{1,9}[.)](?=\s))?/
  const own = start.exec(place.text)?.[0] ?? ''
  const other = start.exec(version.text)?.[0] ?? ''
  return /\d/.test(own) === /\d/.test(other) ? own + version.text.slice(other.length) : version.text
}

/** The chosen side's text, with what the other side added, moved here or edited without dispute. */
function completeSide({ base, merged }: Parts, chosen: SidePart, rejected: SidePart): string {
  const own = chosen.edits
  const other = rejected.edits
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
  const inRejected = new Set(passagesOf(rejected).map(({ key }) => key))
  // A side wrote it outside the conflict, and the merge put it here.
  const isStray = (key: string): boolean =>
    !originals.has(key) &&
    !inRejected.has(key) &&
    countIn(merged, key) <= Math.max(countIn(chosen, key), countIn(rejected, key))
  const isFromOtherSide = ({ key }: Passage): boolean =>
    added.has(key) ||
    isStray(key) ||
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
