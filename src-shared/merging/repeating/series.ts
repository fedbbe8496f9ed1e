/** Decides which lines one repeating task has after a merge, and what each says. */
import { pushTo } from '../../base/collections.ts'
import { compareCodeUnits } from '../../base/compare.ts'
import { areAllDifferent, mapThree, pickChanged, type Three } from '../three.ts'
import { mergeLineState, stateOf, withState } from './line-state.ts'
import type { Occurrence } from './occurrences.ts'

/** One line of the result. */
export interface Slot {
  /** The line of each version that becomes it. */
  readonly lines: Three<Occurrence | undefined>
  /** They differ only if both sides reworded it, which is left to the merge by lines. */
  readonly texts: Three<string>
}

type Both<T> = readonly [committed: T, ours: T]

/** One occurrence, as each side has checked it. */
interface Check {
  readonly lines: Both<Occurrence | undefined>
  readonly earliest: Occurrence
}

function mapBoth<T, U>([committed, ours]: Both<T>, change: (each: T, side: 0 | 1) => U): Both<U> {
  return [change(committed, 0), change(ours, 1)]
}

/** The open line, then the done ones from the newest to the oldest. `sides`: the successors of the open line `old`. */
export function slotsOfOpen(old: Occurrence, sides: Both<readonly Occurrence[]>): readonly Slot[] {
  const checks = checksOf(old, sides)
  const open = mapBoth(sides, (lines) => lines.find(({ isOpen }) => isOpen))
  // Done beats open: for each side, the other's check of its open line.
  const closing = mapBoth(open, (line, side) =>
    checks.find(({ lines, earliest }) => !lines[side] && earliest.day === line?.day),
  )
  const remaining = open.flatMap((line, side) => (line && !closing[side] ? line : []))
  const candidates = closing.every(Boolean) ? open.flatMap((line) => line ?? []) : remaining
  const latest = latestOf(old, candidates, checks.length > 0)
  const slots = checks.map((check, at): Slot => {
    const same = mapBoth(check.lines, (line, side) => (closing[side] === check ? open[side] : line))
    const wordings = mapBoth(same, (line, side) => line ?? open[side] ?? old)
    const texts = textsOf([old, ...wordings], check.earliest, same)
    if (latest === undefined) return { lines: [at === 0 ? old : undefined, ...same], texts }
    // Two wordings are reviewed once, in the open line.
    const isOwn = areAllDifferent(texts) && check.lines.includes(undefined)
    return {
      lines: [undefined, ...check.lines],
      texts: isOwn ? mapThree(texts, () => check.earliest.text) : texts,
    }
  })
  if (latest !== undefined) {
    const wordings = mapBoth(open, (line) => line ?? old)
    slots.push({ lines: [old, ...open], texts: textsOf([old, ...wordings], latest, remaining) })
  }
  return slots.reverse()
}

/** For a line that was done in the base already. Earlier merges may have changed its done date on both sides. */
export function slotOfDone(old: Occurrence, sides: Both<Occurrence | undefined>): Slot {
  const redated = sides.filter((line) => line?.doneDay !== old.doneDay)
  const model = earliestOf(redated) ?? old
  const wordings = mapBoth(sides, (line) => line ?? old)
  return { lines: [old, ...sides], texts: textsOf([old, ...wordings], model, sides) }
}

/** From the oldest to the newest. A task without a date, or with `when done`, can be checked twice for one day. */
function checksOf(old: Occurrence, sides: Both<readonly Occurrence[]>): readonly Check[] {
  const byAge = (a: Occurrence, b: Occurrence) =>
    Number(b.day === old.day) - Number(a.day === old.day) ||
    compareCodeUnits(a.doneDay, b.doneDay) ||
    compareCodeUnits(a.day, b.day)
  const [theirs, mine] = mapBoth(sides, (all) => all.filter(({ isOpen }) => !isOpen).sort(byAge))
  const waiting = new Map<string, Occurrence[]>()
  for (const line of mine) pushTo(waiting, line.day, line)
  const pairs = theirs.map((line): Check['lines'] => [line, waiting.get(line.day)?.shift()])
  for (const line of [...waiting.values()].flat()) pairs.push([undefined, line])
  return pairs
    .map((lines) => ({ lines, earliest: earliestOf(lines) as Occurrence }))
    .sort((a, b) => byAge(a.earliest, b.earliest))
}

/** A tick without a done date counts as the last. */
function earliestOf(lines: readonly (Occurrence | undefined)[]): Occurrence | undefined {
  const present = lines.filter((line) => line !== undefined)
  const dated = present.filter(({ doneDay }) => doneDay !== '')
  return dated.sort((a, b) => compareCodeUnits(a.doneDay, b.doneDay))[0] ?? present[0]
}

/** Without a check, a day that only one side changed wins even if it is earlier. */
function latestOf(
  old: Occurrence,
  open: readonly Occurrence[],
  isChecked: boolean,
): Occurrence | undefined {
  const moved = open.filter(({ day }) => isChecked || day !== old.day)
  return (moved.length > 0 ? moved : open).toSorted(
    (a, b) => compareCodeUnits(b.day, a.day) || compareCodeUnits(b.snoozedUntil, a.snoozedUntil),
  )[0]
}

/** Each wording with the state of `model`. One of `rivals` that has the same day adds the parts that only it has changed. */
function textsOf(
  wordings: Three<Occurrence>,
  model: Occurrence,
  rivals: readonly (Occurrence | undefined)[],
): Three<string> {
  const [old] = wordings
  const rival = rivals.find((line) => line !== model && line?.day === model.day) ?? old
  const state = mergeLineState([old.text, rival.text, model.text])
  const usual = withState(model.text, stateOf(model.text))
  const texts = mapThree(wordings, ({ text }) => {
    const written = withState(text, state)
    // The model's fields keep their order.
    return written === usual ? model.text : written
  })
  return areAllDifferent(texts) ? texts : mapThree(texts, () => pickChanged(texts))
}
