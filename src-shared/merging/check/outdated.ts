/** Lists a segment that stands in the result although one side has replaced it, mostly because the other side moved it. */
import { countsOf } from '../../basics/collections.ts'
import { alignTexts } from '../align.ts'
import type { MergeConflict } from '../merged-text.ts'
import { type Segment, unnumberedText } from '../segments.ts'
import { otherSide, type Side } from '../three.ts'
import { changedSegmentsMax, outside, type Segments } from './compared.ts'
import { type Positions, withSegmentsListed } from './order.ts'

export function withOutdatedListed(
  segments: Segments,
  listed: readonly MergeConflict[],
): readonly MergeConflict[] {
  const textsOf = (all: readonly Segment[]) => all.map((each) => unnumberedText(each).trim())
  const base = textsOf(segments.base)
  const merged = textsOf(segments.merged)
  const before = countsOf(base)
  const spans = listed.map((each) => each.merged)
  const after = countsOf(textsOf(outside(segments.merged, spans)))
  const findReplacedBy = (side: Side): Partial<Positions>[] => {
    const own = textsOf(segments[side])
    const left = countsOf(own)
    const others = countsOf(textsOf(segments[otherSide(side)]))
    const isBack = (text: string) => {
      const added = (others.get(text) ?? 0) - (before.get(text) ?? 0)
      return added >= 0 && (after.get(text) ?? 0) > (left.get(text) ?? 0) + added
    }
    return alignTexts(base, own, changedSegmentsMax).flatMap(({ from, to, otherFrom, otherTo }) => {
      const isReplaced = own
        .slice(otherFrom, otherTo)
        .some((text) => !before.has(text) && after.has(text))
      const back = isReplaced ? base.slice(from, to).filter(isBack) : []
      const places = back.flatMap((text) => [merged.indexOf(text), merged.lastIndexOf(text)])
      return places.map((at) => ({ [side]: otherFrom, merged: at }))
    })
  }
  const faulty = [...findReplacedBy('committed'), ...findReplacedBy('ours')]
  return withSegmentsListed(segments, listed, faulty)
}
