/**
 * Which numbers of a list may be changed: the one rule for the editor, merges and reviews [W4]. Markdown also reads dates, years and
 * amounts at the start of a line as a list, and their numbers are content.
 */
import type { Edit } from './edits.ts'
import type { Span } from './span.ts'

/** The span is that of the digits. */
export interface NumberedItem extends Span {
  readonly digits: string
  /** Where its line begins. */
  readonly lineFrom: number
  readonly column: number
  /** The rest of the line behind the marker and a task's box, trimmed. */
  readonly words: string
  readonly followsBlank: boolean
}

/** Items of one depth, with one parent. */
export type NumberedList = readonly [NumberedItem, ...NumberedItem[]]

/** A longer number is more likely a year. */
export const positionDigitsMax = 3

/** Whether the numbers are positions: each is one more than the one before. Of single items, only `1.` is taken for that. */
export function countsUp(items: readonly Pick<NumberedItem, 'digits'>[]): boolean {
  const first = items.length > 1 ? Number(items[0]?.digits) : 1
  return items.every(
    ({ digits }, index) => digits.length <= positionDigitsMax && Number(digits) === first + index,
  )
}

/** Many write `1.` before every item, and let Markdown count. Such a list is not renumbered, but its numbers say nothing. */
export function isAllOnes(items: readonly Pick<NumberedItem, 'digits'>[]): boolean {
  return items.every(({ digits }) => digits === '1')
}

/** The edits that make the list count up from `first`. Leading zeros stay. None if it has a number that may be a year. */
export function renumbering(list: NumberedList, first: number): Edit[] {
  if (list.some(({ digits }) => digits.length > positionDigitsMax)) return []
  const width = Math.max(...list.map(({ digits }) => (/^0./.test(digits) ? digits.length : 0)))
  return list.flatMap(({ from, to, digits }, index) =>
    Number(digits) === first + index
      ? []
      : { from, to, insert: String(first + index).padStart(width, '0') },
  )
}

/** A quote or an item that later lines may continue. */
interface Container {
  /** `>`, a bullet, or the sign behind a number. */
  readonly sign: string
  readonly column: number
  readonly list: NumberedItem[]
  /** A line of text without indentation has followed. */
  isInterrupted?: boolean
}

const marks = /([ \t]*)(?:>|(?:[-*+]|(\d{1,9})[.)])(?=\s|$))/gy
const box = /^\s*\[.\](?=\s|$)/
const fenceStart = /^\s*(`{3,}(?=[^`]*$)|~{3,}|\$\$(?=\s*$))/
const blockStart = /^\s*(?:#{1,6}(?:\s|$)|```|~~~|\$\$|[-*_]{3,}\s*$|\|)/
const tabStop = 4
/** An indentation of one column does not nest a line. */
const nestingColumnsMin = 2

/**
 * The numbered lists outside fenced code, in the order of their first items. They are read by indentation: the parser would miss an
 * item that has just been nested, because only `1.` may interrupt a paragraph. `offset` is added to all positions.
 */
export function numberedListsIn(text: string, offset = 0): NumberedList[] {
  const lists: NumberedItem[][] = []
  const open: Container[] = []
  let fence: string | null = null
  let followsBlank = false
  let next = offset
  for (const line of text.split('\n')) {
    const lineFrom = next
    next += line.length + 1
    if (fence !== null) {
      if (line.trimEnd().endsWith(fence)) fence = null
      continue
    }
    let depth = 0
    let end = 0
    let column = 0
    for (const { 0: all, 1: space = '', 2: digits } of line.matchAll(marks)) {
      const sign = all.slice(-1)
      column = columnAfter(space, column)
      depth = depthAt(open, depth, column)
      const last = open[depth]
      // Text that is followed by a `1.` is the label of another list.
      const isSame = last?.sign === sign && !(last.isInterrupted && digits === '1')
      const list = isSame ? last.list : []
      if (!isSame || sign !== '>') open.splice(depth, open.length, { sign, column, list })
      const from = lineFrom + end + space.length
      end += all.length
      if (digits !== undefined) {
        if (!isSame) lists.push(list)
        const words = line.slice(end).replace(box, '').trim()
        list.push({ from, to: from + digits.length, digits, lineFrom, column, words, followsBlank })
      }
      column += all.length - space.length
      depth++
    }
    const rest = line.slice(end)
    const isBlank = rest.trim() === ''
    depth = depthAt(open, depth, isBlank ? Infinity : columnAfter(/^\s*/.exec(rest)?.[0], column))
    if (isBlank || followsBlank || blockStart.test(rest)) open.length = depth
    else for (const container of open.slice(depth)) container.isInterrupted = true
    fence = fenceStart.exec(rest)?.[1] ?? null
    followsBlank = !/[^\s>]/.test(line)
  }
  return lists as unknown as NumberedList[]
}

/** Passes the open items that hold what begins at `column`. A quote is passed only by its mark. */
function depthAt(open: readonly Container[], depth: number, column: number): number {
  const holds = (each: Container | undefined): boolean =>
    each !== undefined && each.sign !== '>' && column >= each.column + nestingColumnsMin
  let inner = depth
  while (holds(open[inner])) inner++
  return inner
}

function columnAfter(space: string | undefined, start: number): number {
  let column = start
  for (const sign of space ?? '') column += sign === '\t' ? tabStop - (column % tabStop) : 1
  return column
}
