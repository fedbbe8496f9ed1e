/**
 * Shows and resolves the conflicts of a canvas [H17]. A conflict is identified by its item, which is a node (a card) or an edge, and
 * not by a range of the JSON. The review shows that item's text, label, path or address.
 */

import {
  endsOf,
  type Item,
  readCanvas,
  textOf,
  writeCanvas,
} from '../../../../src-shared/canvas/canvas.ts'
import { wordsOf } from '../../../../src-shared/canvas/cards.ts'
import { removing, selectionOf, setting } from '../../../../src-shared/canvas/edits.ts'
import type {
  ConflictExcerpt,
  ReviewConflict,
  SideChoice,
} from '../../../../src-shared/ipc/history.ts'
import type { Span } from '../../../../src-shared/markdown/span.ts'
import {
  type ItemList,
  isProse,
  itemKeyOf,
  type LocatedItem,
  locateItems,
  wordKeys,
} from '../../../../src-shared/merging/data-notes/located-items.ts'
import { diff } from '../../../../src-shared/merging/diff.ts'
import { mapThree, type Three } from '../../../../src-shared/merging/three.ts'
import { splice } from '../../../../src-shared/notes/replicated/splice.ts'
import { changesOfChoices } from '../choices/chosen-text.ts'
import { groupedAlone } from '../choices/grouping.ts'
import { placesIn } from '../choices/places.ts'
import { type Conflict, remerge } from '../remerge.ts'

type Side = 'mine' | 'theirs'
type Items = ReadonlyMap<string, LocatedItem>

/** Holds the item before both edits, on each side, and after the merge. It is undefined in a version that lacks it. */
export interface CardConflict
  extends Readonly<Record<'original' | Side | 'merged', Item | undefined>> {
  readonly key: string
  readonly list: ItemList
  /** The item's property on which the sides disagree, such as `text` or `label`. */
  readonly field: string
  /** Shown for an edge that has no label. */
  readonly name: string
  /** The edges that come back with a removed node. */
  readonly edges: readonly Item[]
  /** The conflicts within the card's merged text. If there are none, a choice replaces the whole text. */
  readonly passages: readonly Conflict[]
}

/** Describes the conflict of each item in `keys`. `texts` are the original, theirs and mine, and `result` is their merge. */
export function cardConflicts(
  keys: readonly string[],
  texts: Three<string>,
  result: string,
): readonly CardConflict[] {
  const versions = mapThree(texts, locateItems)
  const inResult = locateItems(result)
  const inSides: Items = new Map([...versions[1], ...versions[2]])
  const lostEdges = [...inSides].flatMap(([key, { list, item }]) =>
    list === 'edges' && !inResult.has(key) ? item : [],
  )
  return keys.flatMap((key) => {
    const { list, item } = inSides.get(key) as LocatedItem
    const ends = list === 'edges' ? endsOf(item).map((id) => itemKeyOf('nodes', { id })) : []
    // An edge whose node only one side has is no conflict of its own: it follows the choice for that node.
    if (ends.some((end) => versions[1].has(end) !== versions[2].has(end))) return []
    const items = mapThree(versions, (each) => each.get(key)?.item)
    const [original, theirs, mine] = items
    const merged = inResult.get(key)?.item
    const field =
      wordKeys.find((each) => theirs?.[each] !== mine?.[each]) ??
      (list === 'edges' ? 'label' : 'text')
    const name = ends.map((end) => firstLineOf(inSides.get(end)?.item)).join(' → ')
    const edges = lostEdges.filter((edge) => list === 'nodes' && endsOf(edge).includes(item.id))
    const [base, first, second] = mapThree(items, (each) => textOf(each ?? {}, field))
    const passages =
      isProse(field) && base !== ''
        ? remerge(base, first, diff(base, second), textOf(merged ?? {}, field), []).conflicts
        : []
    return { key, list, field, name, edges, passages, original, theirs, mine, merged }
  })
}

function firstLineOf(node: Item | undefined): string {
  return node === undefined ? '' : wordsOf(node).trim().replace(/\n.*/s, '')
}

/** The conflicts as a review shows them. Each range is that of the item's JSON in the current `text`. */
export function cardPlaces(
  conflicts: readonly CardConflict[],
  text: string,
): readonly ReviewConflict[] {
  const items = locateItems(text)
  return conflicts.map((conflict) => {
    const { item, from = 0, to = 0 } = items.get(conflict.key) ?? {}
    const displayText = (each: Item | undefined): string =>
      each === undefined ? '' : textOf(each, conflict.field) || conflict.name
    return {
      from,
      to,
      before: '',
      after: '',
      now: displayText(item),
      mine: displayText(conflict.mine),
      theirs: displayText(conflict.theirs),
      keepingMine: displayText(itemAfterChoice(conflict, item, 'mine')),
      keepingTheirs: displayText(itemAfterChoice(conflict, item, 'theirs')),
      ...(conflict.original && { original: displayText(conflict.original) }),
    }
  })
}

/** The items whose middle lies in one of the spans: mapping a span through later edits may widen it by a part of a neighbor. */
export function cardExcerpts(spans: readonly Span[], text: string): readonly ConflictExcerpt[] {
  return [...locateItems(text).values()]
    .filter(({ from, to }) =>
      spans.some((span) => span.from <= (from + to) / 2 && (from + to) / 2 < span.to),
    )
    .map(({ from, to, item }) => ({ from, to, now: wordsOf(item), before: '', after: '' }))
}

/** Returns `text` with one choice applied for each conflict, or null if `text` is no readable canvas. */
export function withCardChoices(
  conflicts: readonly CardConflict[],
  text: string,
  choices: readonly SideChoice[],
): string | null {
  const before = readCanvas(text)
  if (before === null) return null
  const items = locateItems(text)
  let canvas = before
  const returningEdges = new Map<string, Item>()
  for (const [at, conflict] of conflicts.entries()) {
    const now = items.get(conflict.key)?.item
    const chosen = itemAfterChoice(conflict, now, choices[at] ?? 'both')
    if (chosen === now) continue
    const isNode = conflict.list === 'nodes'
    if (now !== undefined) {
      const selection = isNode ? selectionOf([now.id]) : selectionOf([], [now.id])
      canvas = (chosen === undefined ? removing(selection) : setting(selection, chosen))(canvas)
    } else if (chosen !== undefined) {
      if (isNode) canvas = { ...canvas, nodes: [...canvas.nodes, chosen] }
      for (const edge of isNode ? conflict.edges : [chosen]) returningEdges.set(edge.id, edge)
    }
  }
  const nodeIds = new Set(canvas.nodes.map(({ id }) => id))
  const edges = [...returningEdges.values()].filter(
    (edge) => !items.has(itemKeyOf('edges', edge)) && endsOf(edge).every((id) => nodeIds.has(id)),
  )
  if (canvas === before && edges.length === 0) return text
  return writeCanvas({ ...canvas, edges: [...canvas.edges, ...edges] })
}

/** Returns `now` itself if the choice changes nothing, and undefined if it leaves no item. */
function itemAfterChoice(
  conflict: CardConflict,
  now: Item | undefined,
  choice: SideChoice,
): Item | undefined {
  const { field, merged, mine, theirs } = conflict
  if (choice === 'both') return now
  if (typeof choice === 'object') {
    const item = now ?? mine ?? theirs
    return item === undefined || choice.text === textOf(now ?? {}, field)
      ? now
      : { ...item, [field]: choice.text }
  }
  const side = conflict[choice]
  const wordsIn = (item: Item | undefined): string | undefined =>
    item && wordsOf(item) + textOf(item, 'subpath')
  if (wordsIn(side) === wordsIn(merged)) return now
  // The chosen side deleted the card. It stays all the same if somebody has edited it since the merge.
  if (side === undefined) return wordsIn(now) === wordsIn(merged) ? undefined : now
  if (now === undefined) return side
  if (merged === undefined) return now
  if (!isProse(field)) return { ...now, [field]: side[field], subpath: side.subpath }
  return { ...now, [field]: textAfterChoice(conflict, textOf(now, field), choice) }
}

function textAfterChoice(conflict: CardConflict, now: string, side: Side): string {
  const { field, passages } = conflict
  const result = textOf(conflict.merged ?? {}, field)
  const conflicts = passages.length > 0 ? passages : [wholeText(conflict, result)]
  const current = { text: now, stepsSince: () => null, isOpen: () => true }
  const places = placesIn(groupedAlone({ result, theirs: '', conflicts }), current)
  const chosen = places.map((place) => ({
    place,
    choice: place.versions[side === 'theirs' ? 0 : 1] ?? null,
  }))
  return splice(now, changesOfChoices(now, chosen))
}

function wholeText(conflict: CardConflict, text: string): Conflict {
  const slot = { from: 0, to: text.length, text, rest: '' }
  const mine = textOf(conflict.mine ?? {}, conflict.field)
  const theirs = textOf(conflict.theirs ?? {}, conflict.field)
  const placements = { mine: { slot, result: mine }, theirs: { slot, result: theirs } }
  return {
    from: 0,
    to: text.length,
    mine,
    theirs,
    inBase: slot,
    inTheirs: slot,
    placements,
    form: 'text',
  }
}
