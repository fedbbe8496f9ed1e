/** Merges three versions of a list as trees: each item's words, its parent, and its place among its siblings. */

import { likeness } from '../likeness.ts'
import { mergeWords } from '../merge-words.ts'
import { areAllDifferent, mapThree, pickChanged, pickChangedOrKept, type Three } from '../three.ts'
import { lowerCaseWordsIn } from '../tokens.ts'
import { findReplaced, type Id, idsOf, isReplacementSplit } from './ids.ts'
import { boxOf, type ListReading, listReadings, nameOf } from './list-readings.ts'
import { type Item, type List, type Style, type WrittenItem, writeList } from './list-text.ts'
import type { LineConflict, LineRange, MergedLines } from './merged-lines.ts'
import { findMoved, orderOf } from './order.ts'
import { byReadings } from './pairing.ts'

interface TreeItem extends Item {
  readonly parentId: Id | undefined
  readonly itemIds: readonly Id[]
}

type Version = ReadonlyMap<Id, TreeItem>
type Versions = Three<Version>

/** Null: the moves of both sides together would put an item under itself. */
export function mergeList([base, committed, ours]: Three<List>): MergedLines | null {
  const old = versionOf(base, { pairs: new Map(base.map((_, at) => [at, at])) })
  return byReadings(listReadings(base, committed), listReadings(base, ours), (one, other) =>
    mergeVersions([old, versionOf(committed, one), versionOf(ours, other)]),
  )
}

function versionOf(list: List, { pairs }: Pick<ListReading, 'pairs'>): Version {
  // New items behind a blank line are an entry of their own, which stays whole unless the other side's begins alike.
  const entries = new Map<number, number>()
  for (const { items } of list) {
    let first = -1
    for (const { at, gap } of items) {
      if (gap > 0) first = at
      else if (first >= 0) entries.set(at, first)
    }
  }
  const ids = idsOf(list.length, pairs, (at, known) => {
    const item = list[at] as Item
    const entry = known[entries.get(at) ?? -1]
    const owner = typeof entry === 'string' ? `${entry}+` : known[item.parent]
    return `${owner}\n${nameOf(item).toLowerCase()}`
  })
  return new Map(
    list.map((item) => {
      const itemIds = item.items.map(({ at }) => ids[at] as Id)
      return [ids[item.at] as Id, { ...item, parentId: ids[item.parent], itemIds }]
    }),
  )
}

const itemsOf = (versions: Versions, id: Id) => mapThree(versions, (each) => each.get(id))

/** If both sides moved the item, the committed move wins. */
function parentOf(versions: Versions, id: Id): Id | undefined {
  const [base, committed, ours] = mapThree(itemsOf(versions, id), (each) => each?.parentId)
  return pickChangedOrKept([base, ours, committed])
}

/** An edit wins over a deletion and restores the item's parents. A move to another parent is an edit. Null: a cycle. */
function selectKept(versions: Versions): ReadonlySet<Id> | null {
  const kept = new Set<Id>([0])
  const collapsedText = ({ text }: TreeItem) => text.replace(/\s+/g, ' ').trim()
  for (const id of new Set([...versions[1].keys(), ...versions[2].keys()])) {
    const [base, committed, ours] = itemsOf(versions, id)
    const left = (committed ?? ours) as TreeItem
    const isEdited =
      base === undefined ||
      collapsedText(left) !== collapsedText(base) ||
      left.parentId !== base.parentId
    if (!isEdited && (committed === undefined || ours === undefined)) continue
    const path = new Set<Id>()
    for (let each = id; !kept.has(each); each = parentOf(versions, each) as Id) {
      if (path.has(each)) return null
      path.add(each)
    }
    for (const each of path) kept.add(each)
  }
  return kept
}

function mergeVersions(versions: Versions): MergedLines | null {
  const kept = selectKept(versions)
  if (kept === null) return null
  const disputed: { sides: Three<LineRange>; items: readonly WrittenItem[] }[] = []
  let isAmbiguous = false
  const build = (id: Id, gap: number, box: string): readonly WrittenItem[] => {
    const each = itemsOf(versions, id)
    const { texts, isConflict } = mergeItemText(each)
    const sides = mapThree(each, (item) => item?.lines ?? ([0, 0] as const))
    const items: WrittenItem[] = []
    const style = mergeStyle(each)
    // The sub-items stand under the second of two versions.
    const made = texts.map((text, at) => ({
      text: boxOf({ text }) === '' ? box + text : text,
      gap: at === 0 ? gap : 0,
      isBare: pickChangedOrKept(mapThree(each, (item) => item?.isBare)) === true,
      style,
      items: at === texts.length - 1 ? items : [],
    }))
    if (isConflict) disputed.push({ sides, items: made })
    const ids = mapThree(each, (item) => item?.itemIds ?? [])
    isAmbiguous ||= mayBeRewritten(versions, ids, kept)
    const order = continuationsFirst(versions, orderOf(ids)).filter(
      (one) => kept.has(one) && parentOf(versions, one) === id,
    )
    const newBox = boxForNew(each)
    for (const [at, one] of order.entries()) {
      const isNew = !versions[0].has(one)
      items.push(...build(one, gapOf(versions, id, one, at === 0), isNew ? newBox : ''))
    }
    return made
  }
  const { lines, ranges } = writeList(build(0, 0, '')[0] as WrittenItem)
  const conflicts = disputed.map(({ sides, items }): LineConflict => {
    const [first, last] = [items[0], items.at(-1)].map((item) => ranges.get(item as WrittenItem))
    return { sides, merged: [first?.[0] ?? 0, last?.[1] ?? 0] }
  })
  return { lines, conflicts, isAmbiguous }
}

/**
 * Moves our new items that continue an entry above the entries that the committed side began at that place. Below them they would
 * become part of another entry, and a later merge would not know them again.
 */
function continuationsFirst(versions: Versions, order: readonly Id[]): readonly Id[] {
  const runs: (readonly Id[])[] = []
  let newEntries: Id[] = []
  for (const id of order) {
    const [base, committed, ours] = itemsOf(versions, id)
    const isOnlyCommitted = base === undefined && ours === undefined
    const isOnlyOurs = base === undefined && committed === undefined
    if (isOnlyCommitted && (newEntries.length > 0 || committed?.gap !== 0)) newEntries.push(id)
    else if (isOnlyOurs && ours?.gap === 0) runs.push([id])
    else {
      runs.push(newEntries, [id])
      newEntries = []
    }
  }
  return [...runs, newEntries].flat()
}

/** Whether a side may have rewritten one of these siblings, rather than deleted it, and the other side changed, moved or rewrote it. */
function mayBeRewritten(
  versions: Versions,
  ids: Three<readonly Id[]>,
  kept: ReadonlySet<Id>,
): boolean {
  const [base, committed, ours] = ids
  const isGone = (id: Id, side: 1 | 2) => !versions[side].has(id)
  if (!base.some((id) => isGone(id, 1) || isGone(id, 2))) return false
  if (isReplacementSplit(ids)) return true
  const replaced = [findReplaced(base, committed), findReplaced(base, ours)] as const
  const moved = new Set([...findMoved(base, committed), ...findMoved(base, ours)])
  const isReplaced = (id: Id, side: 1 | 2) =>
    isGone(id, side) && replaced[side - 1]?.has(id) === true
  const isReworded = (id: Id, side: 1 | 2) => {
    if (!isGone(id, side)) return false
    const words = lowerCaseWordsIn(nameOf(versions[0].get(id) as TreeItem))
    const isAlike = (each: Id) =>
      likeness(words, lowerCaseWordsIn(nameOf(versions[side].get(each) as TreeItem))) > 0
    return (
      isReplaced(id, side) ||
      [...versions[side].keys()].some((each) => !versions[0].has(each) && isAlike(each))
    )
  }
  return base.some((id) =>
    kept.has(id) || moved.has(id)
      ? isReworded(id, 1) || isReworded(id, 2)
      : isReplaced(id, 1) && isReplaced(id, 2),
  )
}

/** One text, or both versions. */
function mergeItemText(items: Three<TreeItem | undefined>): {
  texts: readonly string[]
  isConflict: boolean
} {
  const [base, committed, ours] = items
  const one = (text: string, isConflict = false) => ({ texts: [text], isConflict })
  if (committed === undefined || ours === undefined)
    return one((committed ?? ours ?? base)?.text ?? '')
  // An item that both added is ticked if either ticked it.
  if (base === undefined) return one(/[^[\]\s]/.test(boxOf(ours)) ? ours.text : committed.text)
  const texts = [base.text, committed.text, ours.text] as const
  if (!areAllDifferent(texts)) return one(pickChanged(texts))
  const text = mergeWords(...texts)
  if (text === null) return { texts: [committed.text, ours.text], isConflict: true }
  return one(text, text !== committed.text && text !== ours.text)
}

function mergeStyle(items: Three<TreeItem | undefined>): Style | undefined {
  const styles = mapThree(items, (item) => item?.style)
  const field = <Key extends keyof Style>(key: Key) =>
    pickChangedOrKept(mapThree(styles, (style) => style && JSON.stringify(style[key])))
  const newest = styles.findLast((style) => JSON.stringify(style?.marker) === field('marker'))
  if (newest === undefined) return undefined
  // A single item does not show how the numbers go on.
  const steps = mapThree(items, (item) =>
    (item?.items.length ?? 0) > 1 ? item?.style?.step : undefined,
  )
  const starts = mapThree(styles, (style) => style?.start ?? undefined)
  return {
    indent: pickChangedOrKept(mapThree(styles, (style) => style?.indent)) ?? '',
    marker: newest.marker,
    start: newest.start === null ? null : (pickChangedOrKept(starts) ?? newest.start),
    step: pickChangedOrKept(steps) ?? 1,
  }
}

/** If a side made tasks of all sub-items, the other side's new ones become tasks too. */
function boxForNew([base, ...sides]: Three<TreeItem | undefined>): string {
  const tasksOf = (item: TreeItem) => item.items.filter((each) => boxOf(each) !== '').length
  if (base === undefined || tasksOf(base) > 0) return ''
  const isConverted = (side?: TreeItem) =>
    side !== undefined &&
    tasksOf(side) === side.items.length &&
    side.itemIds.some((id) => base.itemIds.includes(id))
  return sides.some(isConverted) ? '[ ] ' : ''
}

/** The blank lines before an item. Those before a first sub-item belong to the parent. */
function gapOf(versions: Versions, parent: Id, id: Id, isFirst: boolean): number {
  const gapsAt = (position: (ids: readonly Id[]) => number) =>
    pickChangedOrKept(
      mapThree(versions, (version) => {
        const siblings = version.get(parent)
        return siblings?.items[position(siblings.itemIds)]?.gap
      }),
    )
  if (isFirst) return gapsAt(() => 0) ?? 0
  return gapsAt((ids) => ids.indexOf(id) || -1) ?? gapsAt(() => 1) ?? 0
}
