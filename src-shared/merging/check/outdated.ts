/** Lists a segment that stands in the result although one side has replaced it, mostly because the other side moved it. */
import { countsOf } from '../../base/collections.ts'
import { align } from '../align.ts'
import { itemFor } from '../matching.ts'
import type { MergeConflict } from '../merged-text.ts'
import { type Segment, unnumberedText } from '../segments.ts'
import { otherSide, type Side } from '../three.ts'
import { outside, type Segments } from './compared.ts'
import { type Positions, withSegmentsListed } from './order.ts'

/** A stretch with more changes than this counts as rewritten. */
const changedSegmentsMax = 500

export function withOutdatedListed(
  segments: Segments,
  listed: readonly MergeConflict[],
): readonly MergeConflict[] {
  const names = new Map<string, number>()
  const idsOf = (all: readonly Segment[]) =>
    all.map((each) => itemFor(names, unnumberedText(each).trim(), 1).name)
  const base = idsOf(segments.base)
  const merged = idsOf(segments.merged)
  const before = countsOf(base)
  const spans = listed.map((each) => each.merged)
  const after = countsOf(idsOf(outside(segments.merged, spans)))
  const findReplacedBy = (side: Side): Partial<Positions>[] => {
    const own = idsOf(segments[side])
    const left = countsOf(own)
    const others = countsOf(idsOf(segments[otherSide(side)]))
    const isBack = (id: number) => {
      const added = (others.get(id) ?? 0) - (before.get(id) ?? 0)
      return added >= 0 && (after.get(id) ?? 0) > (left.get(id) ?? 0) + added
    }
    return align(base, own, changedSegmentsMax).flatMap(({ from, to, otherFrom, otherTo }) => {
      const isReplaced = own
        .slice(otherFrom, otherTo)
        .some((id) => !before.has(id) && after.has(id))
      const back = isReplaced ? base.slice(from, to).filter(isBack) : []
      const places = back.flatMap((id) => [merged.indexOf(id), merged.lastIndexOf(id)])
      return places.map((at) => ({ [side]: otherFrom, merged: at }))
    })
  }
  const faulty = [...findReplacedBy('committed'), ...findReplacedBy('ours')]
  return withSegmentsListed(segments, listed, faulty)
}
