import { type Input, TreeFragment } from '@lezer/common'
import { pairedBlockLengthMax } from './syntax/paired-blocks.ts'

/** How far behind a change the next line is looked for, in UTF-16 units. */
const nextLineLengthMax = 512

/**
 * Whether a line opens front matter, math, a comment or a callout depends on other lines, which an incremental parse does not
 * expect. This cuts such lines out of the reusable fragments, so that they are parsed again after a change near them.
 */
export function withoutOpeningLines(
  input: Input,
  fragments: readonly TreeFragment[],
): readonly TreeFragment[] {
  const hasRule = input.read(0, Math.min(3, input.length)) === '---'
  return fragments.flatMap((fragment) => {
    const to = Math.min(fragment.to, input.length)
    const from = Math.min(fragment.from, to)
    const cuts = [
      ...(hasRule && from === 0 ? [0] : []),
      ...(fragment.openStart ? calloutAfterChange(input, from, to) : []),
      ...(to < input.length || fragment.openEnd ? marksBeforeChange(input, from, to) : []),
    ].sort((a, b) => a - b)
    return cuts.length === 0 ? [fragment] : cutAt(fragment, cuts)
  })
}

/** The change may have put a line of the same quote above it. */
function calloutAfterChange(input: Input, from: number, to: number): number[] {
  const at = input.read(from, Math.min(to, from + nextLineLengthMax)).indexOf('[!')
  return at < 0 ? [] : [from + at]
}

/** The last mark may be waiting for its partner, or may be the changed partner of the one before. */
function marksBeforeChange(input: Input, start: number, to: number): number[] {
  const from = Math.max(start, to - pairedBlockLengthMax)
  const text = input.read(from, to)
  return ['$$', '%%'].flatMap((mark) => {
    if (!text.includes(mark)) return []
    const last = text.lastIndexOf(mark)
    const before = last < 2 ? -1 : text.lastIndexOf(mark, last - 2)
    return before < 0 ? [from + last] : [from + before, from + last]
  })
}

function cutAt(fragment: TreeFragment, cuts: readonly number[]): TreeFragment[] {
  const { tree, offset } = fragment
  const starts = [fragment.from, ...cuts.map((cut) => cut + 1)]
  return starts.flatMap((from, index) => {
    const to = cuts[index] ?? fragment.to
    const openStart = index > 0 || fragment.openStart
    const openEnd = index < cuts.length || fragment.openEnd
    return from < to ? [new TreeFragment(from, to, tree, offset, openStart, openEnd)] : []
  })
}
