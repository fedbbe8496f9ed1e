/** Finds the words, numbers and dates that a side has added and the result lacks [M7], whichever rule has dropped them. */
import { countsOf, firstWhere, pushTo } from '../../basics/collections.ts'
import { mayRepeat, referenceOf } from '../../tasks/fields.ts'
import { type TaskLine, taskLineOf } from '../../tasks/line.ts'
import type { MergedText } from '../merged-text.ts'
import { hasFloatingDates } from '../repeating/line-state.ts'
import { type Segment, segmentsOf, unnumberedText } from '../segments.ts'
import { bothSides, mapThree, otherSide, type Side, type Three } from '../three.ts'
import { outside, type Segments, wordCountsOf, wordPartsIn } from './compared.ts'
import { withSegmentsListed } from './order.ts'

/** `texts` are the originals, before any rule has run. */
export function withLossesListed(
  texts: Three<string>,
  { text, conflicts }: MergedText,
): MergedText {
  const [base, committed, ours] = mapThree(texts, segmentsOf)
  const segments = { base, committed, ours, merged: segmentsOf(text) }
  const losses = lossesIn(segments).filter(({ side, holders }) => {
    const listed = conflicts.map((each) => each[side])
    return outside(holders, listed).length === holders.length
  })
  const faulty = losses.flatMap(({ side, holders }) =>
    holders.map(({ from }) => ({ [side]: firstWhere(segments[side], ({ to }) => to > from) })),
  )
  return { text, conflicts: withSegmentsListed(segments, conflicts, faulty) }
}

/** Whether a word is lost, even one that a conflict holds. */
export function losesWords(texts: Three<string>, text: string): boolean {
  return withLossesListed(texts, { text, conflicts: [] }).conflicts.length > 0
}

/** For each lost word, the side's new segments that have it and are not in the result. */
function lossesIn(segments: Segments): { side: Side; holders: readonly Segment[] }[] {
  const { base, committed, ours, merged } = segments
  const known = [base, merged].map((all) => countsOf(all.map(unnumberedText)))
  const alteredIn = (all: readonly Segment[]) => {
    const own = countsOf(all.map(unnumberedText))
    const isExtra = (text: string) =>
      known.every((each) => (each.get(text) ?? 0) < (own.get(text) ?? 0))
    return all.filter((segment) => isExtra(unnumberedText(segment)))
  }
  const altered = { committed: alteredIn(committed), ours: alteredIn(ours) }
  if (altered.committed.length + altered.ours.length === 0) return []
  const [before, after, ...counts] = wordCountsOf([base, merged, committed, ours])
  const exempt = bothSides.map((side) =>
    countsOf(exemptWords(altered[side], base, segments[otherSide(side)])),
  )
  return bothSides.flatMap((side, at) => {
    const holders = new Map<string, Segment[]>()
    for (const segment of altered[side])
      for (const word of wordPartsIn(unnumberedText(segment))) pushTo(holders, word, segment)
    return [...holders].flatMap(([word, holders]) => {
      const countIn = (each: number) =>
        (counts[each]?.get(word) ?? 0) - (exempt[each]?.get(word) ?? 0)
      const old = before?.get(word) ?? 0
      const removed = Math.max(0, old - countIn(1 - at))
      const isLost = countIn(at) > old && (after?.get(word) ?? 0) < countIn(at) - removed
      return isLost ? { side, holders } : []
    })
  })
}

/**
 * All that a merge may drop without a conflict:
 * - white space, list numbers, and positions and styles on a canvas, which are not counted as words;
 * - the done date of an occurrence that has been checked elsewhere too;
 * - the dates of an open task with `when done` or `🏁 delete`.
 *
 * The wording that a check has copied is no addition, and may be reworded.
 */
function exemptWords(
  altered: readonly Segment[],
  base: readonly Segment[],
  other: readonly Segment[],
): readonly string[] {
  const old = tasksIn(base)
  // Tasks may share their words, as the pills of the morning and of the evening do.
  const wordings = new Map<string, ReadonlySet<string>>()
  for (const { words, text } of old)
    wordings.set(words, new Set([...(wordings.get(words) ?? []), ...wordPartsIn(text)]))
  const done = [...old, ...tasksIn(other)].filter(({ status }) => status === 'done')
  const checked = new Set(done.map(({ fields }) => referenceOf(fields)))
  return tasksIn(altered).flatMap(({ status, text, words, fields }) => {
    const undated = text.replace(/\d{4}-\d\d-\d\d/g, '')
    const copied = wordPartsIn(undated).filter((word) => wordings.get(words)?.has(word))
    const day = referenceOf(fields)
    if (status === 'done')
      return day !== null && checked.has(day) ? [...copied, fields.done?.text ?? ''] : copied
    const { due, scheduled, start, alarm, snooze } = fields
    const dates = hasFloatingDates(text) ? [due, scheduled, start, alarm, snooze] : []
    const written = dates.map((field) => (field ? text.slice(field.from, field.to) : ''))
    return [...copied, ...written.flatMap(wordPartsIn)]
  })
}

function tasksIn(segments: readonly Segment[]): readonly (TaskLine & { text: string })[] {
  return segments.flatMap(({ text }) => {
    const task = mayRepeat(text) ? taskLineOf(text) : null
    return task ? { ...task, text } : []
  })
}
