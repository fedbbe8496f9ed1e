/** Decides which lines one repeating task has after a merge, and what each says. */
import { compareCodeUnits } from '../../basics/compare.ts'
import { areAllDifferent, mapThree, pickChanged, type Three } from '../three.ts'
import {
  hasFloatingDates,
  haveSameDates,
  type LineState,
  mergeLineState,
  stateOf,
  withState,
} from './line-state.ts'
import type { Occurrence } from './occurrences.ts'

/** One line of the result. */
export interface Slot {
  /** The line of each version that becomes it. */
  readonly lines: Three<Occurrence | undefined>
  /** They differ only if both sides reworded it or disagree about a date, which is left to the merge by lines. */
  readonly texts: Three<string>
}

type Both<T> = readonly [committed: T, ours: T]

/** One occurrence, as each side has checked it. */
interface Check {
  readonly lines: Both<Occurrence | undefined>
  readonly earliest: Occurrence
}

/** The base of an occurrence that both sides have added: it cannot tell which of them has moved a date. */
const unknownDates: LineState = { due: '', scheduled: '', start: '', alarm: '' }

function mapBoth<T, U>([committed, ours]: Both<T>, change: (each: T, side: 0 | 1) => U): Both<U> {
  return [change(committed, 0), change(ours, 1)]
}

/**
 * The open line, then the done ones from the newest to the oldest.
 * @param sides The successors of the open line `old`.
 * @param reopened The open lines that have come back because a check was taken back.
 */
export function slotsOfOpen(
  old: Occurrence,
  sides: Both<readonly Occurrence[]>,
  reopened: readonly Occurrence[],
): readonly Slot[] {
  const checks = checksOf(old, sides)
  const open = mapBoth(sides, (lines) => lines.find(({ isOpen }) => isOpen))
  // Done beats open: the first check that a side lacks, if that is of its open line.
  const closing = mapBoth(open, (line, side) => {
    const next = checks.find(({ lines }) => !lines[side])
    return next?.earliest.day === line?.day ? next : undefined
  })
  const remaining = mapBoth(open, (line, side) => (closing[side] ? undefined : line))
  const areBothClosed = closing.every(Boolean)
  const latest = latestOf(areBothClosed ? open : remaining)
  const slots = checks.map((check, at): Slot => {
    const same = mapBoth(check.lines, (line, side) => (closing[side] === check ? open[side] : line))
    const { earliest } = check
    // A task's first date does not reach the checks that were made without one.
    const similar = mapBoth(open, (line) => (!line?.day === !earliest.day ? line : undefined))
    const wordings = mapBoth(same, (line, side) => line ?? similar[side] ?? old)
    const states = statesOfDone(old, same, earliest)
    const texts = textsOf([old, ...wordings], earliest, states)
    if (latest === undefined) return { lines: [at === 0 ? old : undefined, ...same], texts }
    // Two wordings are reviewed once, in the open line.
    const isOwn = areAllDifferent(texts) && check.lines.includes(undefined)
    return {
      lines: [undefined, ...check.lines],
      texts: isOwn ? textsOf([earliest, earliest, earliest], earliest, states) : texts,
    }
  })
  if (latest !== undefined) {
    const isTakenBack = checks.length > 0 && reopened.some((line) => remaining.includes(line))
    const isLatestKept = isTakenBack || isOutrun(old, remaining, checks)
    const { due, scheduled, start, alarm, snooze } = stateOf(latest.text)
    const settled = isLatestKept ? { due, scheduled, start, alarm, snooze } : {}
    const isChecked = sides.every((lines) => lines.some(({ isOpen }) => !isOpen))
    const before = { ...stateOf(old.text), ...(isChecked ? unknownDates : {}) }
    const states = statesOf(before, areBothClosed ? [latest, latest] : remaining, settled)
    const wordings = mapBoth(open, (line) => line ?? old)
    const reviewed = withDatesOfChangedRule(states, old, wordings)
    slots.push({ lines: [old, ...open], texts: textsOf([old, ...wordings], latest, reviewed) })
  }
  return slots.reverse()
}

/**
 * A check takes the next dates from the old rule, and a day that was chosen by hand may not fit the new one. A side that has changed the
 * rule meanwhile keeps its own dates here, so the merge by lines finds two changes of the open line, and lists a conflict.
 */
function withDatesOfChangedRule(
  states: Three<LineState>,
  old: Occurrence,
  open: Both<Occurrence>,
): Three<LineState> {
  const hasOldRule = mapBoth(open, ({ rule }) => rule.toLowerCase() === old.rule.toLowerCase())
  if (hasOldRule[0] === hasOldRule[1]) return states
  const [unchanged, changed] = hasOldRule[0] ? open : [open[1], open[0]]
  if (!states.every((state) => haveSameDates(state, stateOf(unchanged.text)))) return states
  if (unchanged.day === '' || changed.day === '') return states
  const { due, scheduled, start, alarm } = stateOf(changed.text)
  return mapThree(states, (state, side) =>
    side > 0 && hasOldRule[side - 1] ? state : { ...state, due, scheduled, start, alarm },
  )
}

/** Whether checks alone may have led the sides to different days. */
function isOutrun(
  old: Occurrence,
  [one, other]: Both<Occurrence | undefined>,
  checks: readonly Check[],
): boolean {
  if (!one || !other || one.day === other.day) return false
  const haveBothMoved = checks.length > 0 || (one.day !== old.day && other.day !== old.day)
  return haveBothMoved && hasFloatingDates(one.text) && hasFloatingDates(other.text)
}

/** For a line that was done in the base already. Earlier merges may have changed its done date on both sides. */
export function slotOfDone(old: Occurrence, sides: Both<Occurrence | undefined>): Slot {
  const redated = sides.filter((line) => line?.doneDay !== old.doneDay)
  const model = earliestOf(redated) ?? old
  const wordings = mapBoth(sides, (line) => line ?? old)
  const texts = textsOf([old, ...wordings], model, statesOfDone(old, sides, model))
  return { lines: [old, ...sides], texts }
}

/** From the oldest to the newest. A task with `when done` can be checked twice for one day. */
function checksOf(old: Occurrence, sides: Both<readonly Occurrence[]>): readonly Check[] {
  const byAge = (a: Occurrence, b: Occurrence) =>
    Number(b.day === old.day) - Number(a.day === old.day) ||
    compareCodeUnits(a.doneDay, b.doneDay) ||
    compareCodeUnits(a.day, b.day)
  const [theirs, mine] = mapBoth(sides, (all) => all.filter(({ isOpen }) => !isOpen).sort(byAge))
  const pairs = theirs.map((line): Check['lines'] => {
    const at = mine.findIndex((other) => areOneCheck(line, other))
    return [line, at < 0 ? undefined : mine.splice(at, 1)[0]]
  })
  for (const line of mine) pairs.push([undefined, line])
  return pairs
    .map((lines) => ({ lines, earliest: earliestOf(lines) as Occurrence }))
    .sort((a, b) => byAge(a.earliest, b.earliest))
}

/** Without a date, an occurrence is known by its done date. */
function areOneCheck(one: Occurrence, other: Occurrence): boolean {
  if (one.day !== other.day) return false
  return one.day !== '' || one.doneDay === other.doneDay || !one.doneDay || !other.doneDay
}

/** A tick without a done date counts as the last. */
function earliestOf(lines: readonly (Occurrence | undefined)[]): Occurrence | undefined {
  const present = lines.filter((line) => line !== undefined)
  const dated = present.filter(({ doneDay }) => doneDay !== '')
  return dated.sort((a, b) => compareCodeUnits(a.doneDay, b.doneDay))[0] ?? present[0]
}

function latestOf(lines: Both<Occurrence | undefined>): Occurrence | undefined {
  const open = lines.filter((line) => line !== undefined)
  return open.sort((a, b) => compareCodeUnits(b.day, a.day))[0]
}

/** A missing line counts as unchanged. The parts of `settled` are not merged. */
function statesOf(
  before: LineState,
  lines: Both<Occurrence | undefined>,
  settled: LineState,
): Three<LineState> {
  const sides = mapBoth(lines, (line) => (line ? stateOf(line.text) : before))
  return mapThree(mergeLineState([before, ...sides]), (state) => ({ ...state, ...settled }))
}

function statesOfDone(
  old: Occurrence,
  lines: Both<Occurrence | undefined>,
  earliest: Occurrence,
): Three<LineState> {
  const { box, done } = stateOf(earliest.text)
  return statesOf(stateOf(old.text), lines, { box, done })
}

/** Each wording with its state. */
function textsOf(
  wordings: Three<Occurrence>,
  model: Occurrence,
  states: Three<LineState>,
): Three<string> {
  const usual = withState(model.text, stateOf(model.text))
  const texts = mapThree(wordings, ({ text }, side) => {
    const written = withState(text, states[side])
    // The model's fields keep their order.
    return written === usual ? model.text : written
  })
  return areAllDifferent(texts) ? texts : mapThree(texts, () => pickChanged(texts))
}
