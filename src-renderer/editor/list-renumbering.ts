/**
 * Renumbers a list when a user's edit adds, removes, moves or nests its items, in the same undo step.
 *
 * [W4] No key or command changes a digit outside the selection, except in a list that counted up by one before it, and never in a
 * number of four digits. Folded items keep their numbers.
 */
import { EditorState, type Extension, type Text, type Transaction } from '@codemirror/state'
import type { Edit } from '../../src-shared/markdown/edits.ts'
import {
  countsUp,
  isAllOnes,
  type NumberedItem,
  type NumberedList,
  numberedListsIn,
  renumbering,
} from '../../src-shared/markdown/list-numbers.ts'
import type { Span } from '../../src-shared/markdown/span.ts'
import { editsOf } from './changes.ts'
import { hiddenIn } from './hidden/hidden-text.ts'
import { lineMarks } from './line-marks.ts'

/** The user event of Enter. */
export const lineBreakEvent = 'input.line'

const itemEvents = ['delete', 'move', 'input.paste', 'input.drop', 'input.copyline', lineBreakEvent]

/** A list that goes on for more lines above or below an edit keeps its numbers, so that the key stays quick. */
export const listLinesMax = 5_000

export function renumberLists(): Extension {
  return EditorState.transactionFilter.of((transaction) => {
    const changes = mayChangeItems(transaction) ? newNumbers(transaction) : []
    return changes.length === 0 ? transaction : [transaction, { changes, sequential: true }]
  })
}

/** An edit within a line may be the correction of a number, so it counts only with a whole marker. */
function mayChangeItems(transaction: Transaction): boolean {
  const { startState, newDoc, changes } = transaction
  const is = (event: string): boolean => transaction.isUserEvent(event)
  if (is('input.type')) return !is('input.type.compose') && newDoc.lines < startState.doc.lines
  if (is('input.indent') || is('delete.dedent')) return true
  if (!itemEvents.some(is)) return false
  return editsOf(changes).some(({ from, to, insert }) =>
    /\n|\d[.)]\s/.test(insert + startState.sliceDoc(from, to)),
  )
}

/** The lines around the span, as far as a list may reach. Null: they are too many. */
function reachOf(doc: Text, { from, to }: Span): Span | null {
  // Text at the margin ends every list, unless it continues the paragraph above it.
  const isBorder = (line: number): boolean =>
    /^#{1,6} /.test(doc.line(line).text) ||
    (/^[^\s>\d*+-]/.test(doc.line(line).text) && doc.line(line - 1).text.trim() === '')
  const top = doc.lineAt(from).number
  const bottom = doc.lineAt(to).number
  let first = Math.max(1, top - 1)
  while (first > 1 && !isBorder(first)) if (top - --first > listLinesMax) return null
  // The edit may take the blank line from a border right below it.
  let last = Math.min(doc.lines, bottom + 2)
  while (last < doc.lines && !isBorder(last)) if (++last - bottom > listLinesMax) return null
  return { from: doc.line(first).from, to: doc.line(last).to }
}

/** Positions are those of `doc`. */
function listsIn(doc: Text, span: Span): readonly NumberedList[] {
  return numberedListsIn(doc.sliceString(span.from, span.to), span.from)
}

/** The numbered item of the line at `at`, with its list. Undefined in code, and in a list that is too long. */
export function numberedItemAt(state: EditorState, at: number): Origin | undefined {
  const { from, to } = state.doc.lineAt(at)
  const reach = /\d[.)]/.test(state.sliceDoc(from, to)) ? reachOf(state.doc, { from, to }) : null
  const all = reach === null ? [] : originsIn(listsIn(state.doc, reach))
  return all.findLast(({ item }) => item.lineFrom === from && item.from <= at)
}

/** An item as it was before an edit. */
interface Origin {
  readonly item: NumberedItem
  readonly list: NumberedList
}

function originsIn(lists: readonly NumberedList[]): readonly Origin[] {
  return lists.flatMap((list) => list.map((item) => ({ item, list })))
}

function newNumbers(transaction: Transaction): readonly Edit[] {
  const { startState, newDoc, changes } = transaction
  const edits = editsOf(changes)
  const span = { from: edits[0]?.from ?? 0, to: edits.at(-1)?.to ?? 0 }
  const reach = reachOf(startState.doc, span)
  const before = reach === null ? [] : listsIn(startState.doc, reach)
  if (reach === null || before.length === 0) return []
  const after = listsIn(newDoc, { from: reach.from, to: changes.mapPos(reach.to, 1) })
  const originOf = traceItems(transaction, before)
  const isMarker = ({ item }: Origin): boolean =>
    lineMarks(startState, startState.doc.lineAt(item.from)).textFrom > item.from
  const back = changes.invertedDesc
  const isFolded = ({ from }: Edit): boolean =>
    hiddenIn(startState, back.mapPos(from), back.mapPos(from), 'folded').length > 0
  const continued = new Set<NumberedList>()
  return after.flatMap((list) => {
    const traced = list.map(originOf)
    const origins = traced.filter((each) => typeof each === 'object')
    const added = list.filter((_, index) => traced[index] === 'added')
    const first = firstNumber(list, traced, continued)
    const [one] = origins
    if (one === undefined || traced.includes('text') || !isMarker(one)) return []
    const isSame = list.length === one.list.length && origins.length === list.length
    if (isSame && origins.every(({ item }, index) => item === one.list[index])) return []
    if (!werePositions(list, origins) || !mayJoin(list, added, one.list)) return []
    return renumbering(list, first).filter((each) => !isFolded(each))
  })
}

/** `added`: the edit has written the number. `text`: the digits began no item before, or were pasted as dates or the like. */
type Traced = Origin | 'added' | 'text'

/** Returns a function that says where an item of the new text comes from. A move cuts lines, and inserts them again. */
function traceItems(
  { changes, newDoc }: Transaction,
  before: readonly NumberedList[],
): (item: NumberedItem) => Traced {
  const cut: Span[] = []
  const inserted: Span[] = []
  changes.iterChangedRanges((from, to, start, end) => {
    cut.push({ from, to })
    inserted.push({ from: start, to: end })
  })
  const isIn = (spans: readonly Span[], item: Span): boolean =>
    spans.some(({ from, to }) => from <= item.from && to >= item.to)
  const lineOf = ({ digits, words }: NumberedItem): string => `${digits} ${words}`
  const all = originsIn(before)
  const removed = Map.groupBy(
    all.filter(({ item }) => isIn(cut, item)),
    ({ item }) => lineOf(item),
  )
  const kept = new Map(
    all
      .filter(({ item }) => !isIn(cut, item))
      .map((each) => [changes.mapPos(each.item.from, 1), each]),
  )
  const pasted = inserted.flatMap((span) => listsIn(newDoc, span))
  const isUneven = (list: NumberedList) => list.some(({ digits }) => digits !== list[0].digits)
  const uneven = pasted.filter((list) => !countsUp(list) && isUneven(list))
  const dates = new Set(uneven.flat().map(({ from }) => from))
  return (item) => {
    if (isIn(inserted, item)) {
      const moved = removed.get(lineOf(item))?.shift()
      return moved ?? (dates.has(item.from) ? 'text' : 'added')
    }
    const origin = kept.get(item.from)
    return origin?.item.digits === item.digits ? origin : 'text'
  }
}

/**
 * A list starts as the old one did that it continues. Of two parts, the second keeps its number, and items that have got a list of
 * their own by nesting start at 1. Adds the old list to `continued`.
 */
function firstNumber(
  list: NumberedList,
  traced: readonly Traced[],
  continued: Set<NumberedList>,
): number {
  const stayed = traced.flatMap((origin, index) =>
    typeof origin === 'object' && origin.item.column === list[index]?.column ? [origin.list] : [],
  )
  const old = stayed.find((each) => !continued.has(each))
  if (old !== undefined) continued.add(old)
  return stayed.length === 0 ? 1 : Number((old ?? list)[0].digits)
}

/**
 * Whether all old items come from lists that counted up. The number of an empty item was written by Enter, and so proves nothing. Nor
 * does a single `1.`, which may be a date: its list is renumbered only if no number is too high for a position in it.
 */
function werePositions(list: NumberedList, origins: readonly Origin[]): boolean {
  const written = (items: NumberedList) => items.filter(({ words }) => words !== '')
  const olds = [
    ...new Set(origins.filter(({ item }) => item.words !== '').map((each) => each.list)),
  ]
  if (!olds.every(countsUp)) return false
  if (olds.some((old) => written(old).length > 1)) return true
  const startAtOne = olds.every(([{ digits }]) => Number(digits) === 1)
  return startAtOne && written(list).every(({ digits }) => Number(digits) <= list.length + 1)
}

/** Pasted items keep their numbers if blank lines set them apart from a list that has none. */
function mayJoin(list: NumberedList, added: readonly NumberedItem[], old: NumberedList): boolean {
  const [first] = added
  const last = added.at(-1)
  if (first === undefined || last === undefined) return true
  const below = list[list.indexOf(last) + 1]
  const isApart = (first === list[0] || first.followsBlank) && (below?.followsBlank ?? true)
  return !isApart || old.slice(1).some(({ followsBlank }) => followsBlank)
}

/** Where the numbers begin that say something, such as a day or a year, in the lists that reach into the span. */
export function contentNumbersIn({ doc }: EditorState, span: Span): ReadonlySet<number> {
  const lists = listsIn(doc, reachOf(doc, span) ?? span)
  const saying = lists.filter((list) => !countsUp(list) && !isAllOnes(list))
  return new Set(saying.flat().flatMap(({ from, words }) => (words === '' ? [] : from)))
}
