/**
 * The numbers of a list that counts up by one are positions, not content. The list is merged without them and then renumbered. So a shifted
 * number is not an edit, and two new third items become the third and the fourth.
 */
import type { KnownList } from './fixed-numbers.ts'
import { indentOf, isListed, type Segment } from './segments.ts'

/** Placeholder for the next number: a Unicode noncharacter, reserved for internal use. */
const next = '\ufdd0'

interface Count {
  readonly indent: number
  readonly number: number
}

/** The last numbers of the lists that are open, the outermost first. */
type Counts = Count[]

/** Pops the previous number of this line's list; undefined if a list starts here. Closes all deeper lists. */
function countBefore(open: Counts, indent: number): Count | undefined {
  while ((open.at(-1)?.indent ?? 0) > indent) open.pop()
  return open.at(-1)?.indent === indent ? open.pop() : undefined
}

/** `lists` are those of the segments' text. A new list keeps its numbers too: it continues nothing that the other side has written. */
export function withoutNumbers(
  segments: readonly Segment[],
  lists: readonly KnownList[],
): readonly Segment[] {
  const counted = lists.filter(({ isFixed, isNew }) => !isFixed && !isNew)
  const lines = new Set(counted.flatMap(({ items }) => items.map(({ lineFrom }) => lineFrom)))
  const open: Counts = []
  return segments.map((segment) => {
    const { indent, number } = numberIn(segment.text)
    const before = countBefore(open, indent)
    if (number === null || segment.form === 'sentence') return segment
    open.push({ indent, number: Number(number) })
    const isNext = isListed(segment) && number === String((before?.number ?? 0) + 1)
    return isNext && lines.has(segment.from)
      ? { ...segment, text: segment.text.replace(number, next) }
      : segment
  })
}

/** Returns a function that restores the numbers. Call it for every fragment in order. `isLine`: the fragment starts a line. */
export function numbering(): (fragment: string, isLine: boolean) => string {
  const open: Counts = []
  const numberLine = (line: string) => {
    const { indent, number } = numberIn(line)
    const last = countBefore(open, indent)
    if (number === null) return line
    const count = number === next ? (last?.number ?? 0) + 1 : Number(number)
    open.push({ indent, number: count })
    return number === next ? line.replace(next, String(count)) : line
  }
  return (fragment, isLine) => {
    // A sentence inside a line may start with a number without being a list item.
    if (!isLine) open.length = 0
    const lines = fragment.split('\n')
    return lines
      .map((line, at) => (line.trim() === '' || (at === 0 && !isLine) ? line : numberLine(line)))
      .join('\n')
  }
}

/** An indent of one column does not nest a line. */
function numberIn(line: string): { readonly indent: number; readonly number: string | null } {
  const indent = indentOf(line)
  const number = /^\s*(\d{1,9}|\ufdd0)[.)](?:\s|$)/.exec(line)?.[1] ?? null
  return { indent: indent < 2 ? 0 : indent, number }
}
