/**
 * Follows the boxes of a text from version to version, to tell when each was checked.
 *
 * Invariant: a checked box has the time of the last version that found it unchecked and left it checked. One that arrived checked has none.
 */
import { pushTo } from '../../../src-shared/basics/collections.ts'
import { type Changes, insertedLength } from '../../../src-shared/notes/replicated/splice.ts'

export interface Box {
  /** The position of its `[`. */
  readonly from: number
  readonly isChecked: boolean
  /** The rest of its line. */
  readonly words: string
  /** ISO 8601. */
  readonly checkedAt: string | null
}

export interface BoxTrace {
  readonly boxes: readonly Box[]
  /** The checked ones that were removed. A line that is cut and pasted, or whose deletion is undone, keeps its time. */
  readonly removed: readonly Box[]
}

export const removedBoxesMax = 1_000

/** Also a box that is empty or holds two characters, as while an `x` is typed into it. */
const boxLine = /(?<=(?:[-+*]|\d[.)])[\t ]{1,9})\[([^[\]\r\n]{0,2})\](?=\s|$)([^\r\n]*)/g

export function boxesIn(text: string): Box[] {
  return Array.from(text.matchAll(boxLine), ({ index, 1: mark = '', 2: words = '' }) => ({
    from: index,
    isChecked: /^x$/i.test(mark),
    words: words.trim(),
    checkedAt: null,
  }))
}

/** `changes`, made at the time `at`, have led to `text`. */
export function traceVersion(
  trace: BoxTrace,
  changes: Changes,
  text: string,
  at: string,
): BoxTrace {
  const found = boxesIn(text)
  const before = withPositionsAfter(trace.boxes, changes)
  const former = new Map<Box, Box>()
  const taken = new Set<Box>()
  const pair = (candidates: readonly Box[], keyOf: (box: Box) => unknown): void => {
    const free = new Map<unknown, Box[]>()
    for (const box of candidates.toReversed()) if (!taken.has(box)) pushTo(free, keyOf(box), box)
    for (const box of found) {
      const match = former.has(box) ? undefined : free.get(keyOf(box))?.pop()
      if (match === undefined) continue
      former.set(box, match)
      taken.add(match)
    }
  }
  const lineOf = ({ isChecked, words }: Box): string => `${isChecked} ${words}`
  // Only its position tells repeated lines apart, and only its words find a line that has moved.
  pair(before, ({ from, words }) => `${from} ${words}`)
  pair(before, lineOf)
  pair(before, ({ words }) => words)
  pair(before, ({ from }) => from)
  pair(trace.removed, lineOf)
  const boxes = found.map((box) => {
    const was = former.get(box)
    if (!box.isChecked || was === undefined) return box
    if (was.isChecked) return { ...box, checkedAt: was.checkedAt }
    // Without a word in common, another task has taken its place.
    const old = new Set(was.words.split(' '))
    const isSame = box.words.split(' ').some((word) => word !== '' && old.has(word))
    return isSame ? { ...box, checkedAt: at } : box
  })
  const removed = [...before, ...trace.removed].filter((box) => box.checkedAt && !taken.has(box))
  return { boxes, removed: removed.slice(0, removedBoxesMax) }
}

/** A box whose bracket was replaced is at -1. */
function withPositionsAfter(boxes: readonly Box[], changes: Changes): Box[] {
  const moved: Box[] = []
  let end = 0
  let shift = 0
  for (const section of changes) {
    const isKept = typeof section === 'number'
    end += isKept ? section : section[0]
    for (let box = boxes[moved.length]; box && box.from < end; box = boxes[moved.length])
      moved.push({ ...box, from: isKept ? box.from + shift : -1 })
    if (!isKept) shift += insertedLength(section) - section[0]
  }
  return moved
}
