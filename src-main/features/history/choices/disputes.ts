/**
 * Splits a conflict of a merge into disputes, and works out what each side's version is [H10]. Taking a side's text whole would lose what
 * only the other side wrote. So where both reworded the same passages (sentences or lines), each passage is a dispute. Where they disagree
 * about structure, the whole range is one, and a side's version gets the other side's undisputed passages.
 */

import { firstWhere } from '../../../../src-shared/basics/collections.ts'
import type { Span } from '../../../../src-shared/markdown/span.ts'
import {
  editsOf,
  hullOf,
  isInViewSpecFence,
  type Passage,
  pairByWords,
  type SideEdits,
} from './passages.ts'
import {
  completeSide,
  countIn,
  delimiterLine,
  type EditedParts,
  gapBetween,
  inPlaceOf,
  type Part,
  type Parts,
  passagesOf,
  type Side,
  type SidePart,
  textOf,
  widthOf,
} from './sides.ts'

export interface Excerpt extends Span {
  readonly text: string
}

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

const excerptOf = ({ from, to, text }: Excerpt): Excerpt => ({ from, to, text })

export function disputesIn(given: Parts): readonly Dispute[] {
  const { base, merged } = given
  const isValue =
    passagesOf(merged).some(({ form }) => form === 'field') ||
    isInViewSpecFence(merged.whole, merged.range)
  const slot = { ...merged.range, text: textOf(merged) }
  // A value in YAML is replaced whole: lines of both sides would not be valid together.
  if (isValue) return [wholeRange(given, 'value', slot, textOf(given.mine), textOf(given.theirs))]
  const originals = passagesOf(base)
  const withEdits = (part: Part): SidePart => {
    const range = withJoinedPassages(part, originals, merged)
    return { ...part, range, edits: editsOf(base.whole, originals, part.whole, range) }
  }
  const parts = { ...given, mine: withEdits(given.mine), theirs: withEdits(given.theirs) }
  const reworded = rewordedPassages(parts)
  if (reworded !== null) return reworded
  const mine = completeSide(parts, parts.mine, parts.theirs)
  const theirs = completeSide(parts, parts.theirs, parts.mine)
  const rest = commonPassages(merged, mine, theirs)
  const dispute = wholeRange(parts, 'text', { ...slot, rest }, mine, theirs)
  return [{ ...dispute, placements: sideBySide(parts) ?? dispute.placements }]
}

/** The side's range with the originals beside it that it kept, and that the merged text lacks because the other side joined them. */
function withJoinedPassages(side: Part, originals: readonly Passage[], merged: Part): Span {
  const { passages } = side.whole
  const isJoined = (each: Passage | undefined): each is Passage =>
    each !== undefined &&
    originals.some(({ key }) => key === each.key) &&
    countIn(merged, each.key) < countIn(side, each.key)
  const spans: Span[] = [side.range]
  const next = firstWhere(passages, ({ from }) => from >= side.range.to)
  const first = firstWhere(passages, ({ to }) => to > side.range.from)
  for (let at = next; isJoined(passages[at]); at++) spans.push(passages[at] as Passage)
  for (let at = first - 1; isJoined(passages[at]); at--) spans.push(passages[at] as Passage)
  return hullOf(spans)
}

/** If the merge has put both sides one after the other, and neither has undisputed passages, each has a slot of its own. */
function sideBySide(parts: EditedParts): Dispute['placements'] | null {
  const { merged, mine, theirs } = parts
  const all = passagesOf(merged)
  const isWhole = (side: SidePart, other: SidePart) =>
    completeSide(parts, side, other) === textOf(side)
  if (!isWhole(mine, theirs) || !isWhole(theirs, mine)) return null
  const placementOf = (passages: readonly Passage[], side: Part): Placement | null => {
    if (passages.length === 0) return null
    const range = hullOf(passages)
    const text = textOf({ ...merged, range })
    const slot = { ...range, text, ...(passages.length > 1 && { rest: '' }) }
    return text === textOf(side) ? { slot, result: text } : null
  }
  const count = passagesOf(theirs).length
  const first = placementOf(all.slice(0, count), theirs)
  const second = placementOf(all.slice(count), mine)
  return first && second && { theirs: first, mine: second }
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

/** Returns a dispute for each passage that both sides reworded, or null if they disagree about more than wording. */
function rewordedPassages(parts: EditedParts): readonly Dispute[] | null {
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
  const places = placesOf(versions, parts)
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
function placesOf(versions: readonly Passage[], parts: Parts): ReadonlyMap<Passage, Passage> {
  const { merged } = parts
  const mergedPassages = passagesOf(merged)
  const places = new Map<Passage, Passage>()
  const free = new Set(mergedPassages)
  for (const version of versions) {
    const isSame = ({ key }: Passage): boolean => key === version.key
    const isUnique = countIn(merged, version.key) === 1
    const place =
      mergedPassages.find((each) => isSame(each) && free.has(each)) ??
      (isUnique ? merged.whole.passages.find(isSame) : undefined)
    if (place === undefined) continue
    free.delete(place)
    places.set(version, place)
  }
  // The merge may have combined a version with words or cells of the other side.
  const combined = mergedPassages.filter(({ key }) => sideCountMax(parts, key) === 0)
  const unplaced = versions.filter((version) => !places.has(version))
  return new Map([...places, ...pairByWords(unplaced, combined)])
}
