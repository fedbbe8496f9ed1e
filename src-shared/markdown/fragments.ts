import { type Input, TreeFragment } from '@lezer/common'
import { pairedBlockUnitsMax } from './syntax/paired-blocks.ts'

/**
 * Whether a line opens front matter, maths or a comment depends on a later line, which an incremental parse does not expect.
 * This cuts such lines out of the reusable fragments, so that they are parsed again after a change below them.
 */
export function withoutOpeningLines(
  input: Input,
  fragments: readonly TreeFragment[],
): readonly TreeFragment[] {
  const hasRule = input.read(0, Math.min(3, input.length)) === '---'
  return fragments.flatMap((fragment) => {
    const cuts = hasRule && fragment.from === 0 ? [0] : []
    if (fragment.to < input.length || fragment.openEnd) {
      const to = Math.min(fragment.to, input.length)
      const from = Math.min(to, Math.max(fragment.from, to - pairedBlockUnitsMax))
      const text = input.read(from, to)
      for (const mark of ['$$', '%%']) {
        // Only the last mark can be waiting for its partner.
        const at = text.includes(mark) ? text.lastIndexOf(mark) : -1
        if (at >= 0) cuts.push(from + at)
      }
    }
    return cuts.length === 0
      ? [fragment]
      : cutAt(
          fragment,
          cuts.toSorted((a, b) => a - b),
        )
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
