/**
 * The numbers of an ascending list are positions, not content. The list is merged without them and then renumbered. So a shifted
 * number is not an edit, and two new third items become the third and the fourth.
 */
import { indentOf, isListed, type Segment } from './segments.ts'

/** Placeholder for the next number: a Unicode noncharacter, reserved for internal use. */
const next = '\ufdd0'

interface Count {
  readonly indent: number
  readonly number: number
  /** Index of the item. */
  readonly at: number
}

/** The last numbers of the lists that are open, the outermost first. */
type Counts = Count[]

/** Pops the previous number of this line's list; undefined if a list starts here. Closes all deeper lists. */
function countBefore(open: Counts, indent: number): Count | undefined {
  while ((open.at(-1)?.indent ?? 0) > indent) open.pop()
  return open.at(-1)?.indent === indent ? open.pop() : undefined
}

export function withoutNumbers(segments: readonly Segment[]): readonly Segment[] {
  const open: Counts = []
  const found = [...segments]
  segments.forEach((segment, at) => {
    const { indent, number } = numberIn(segment.text)
    const before = countBefore(open, indent)
    if (number === null || segment.form === 'sentence') return
    open.push({ indent, number: Number(number), at })
    if (isListed(segment) && number === String((before?.number ?? 0) + 1)) {
      found[at] = { ...segment, text: segment.text.replace(number, next) }
    } else if (before !== undefined && before.number === Number(number)) {
      // The list repeats one number (1. 1. 1.), so its numbers are kept.
      found[before.at] = segments[before.at] as Segment
    }
  })
  return found
}

/** Returns a function that restores the numbers. Call it for every fragment in order. `isLine`: the fragment starts a line. */
export function numbering(): (fragment: string, isLine: boolean) => string {
  const open: Counts = []
  const numberLine = (line: string) => {
    const { indent, number } = numberIn(line)
    const last = countBefore(open, indent)
    if (number === null) return line
    const count = number === next ? (last?.number ?? 0) + 1 : Number(number)
    open.push({ indent, number: count, at: -1 })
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
