/** Finds what one side has made of each occurrence of the base. */
import { firstWhere } from '../../basics/collections.ts'
import type { Hunk } from '../align.ts'
import { shareOfShorter } from '../likeness.ts'
import { lowerCaseWordsIn } from '../tokens.ts'
import { type Occurrence, taskKeyOf } from './occurrences.ts'

/** Limit on a note's repeating tasks times those that one side changed. Above it they merge by lines. */
export const taskPairsMax = 40_000

export interface Successors {
  /** By line of the base. A done line has its own new form. An open one has the lines checked since, and at most one open line. */
  readonly of: ReadonlyMap<Occurrence, readonly Occurrence[]>
  /** The lines that continue no task. */
  readonly added: readonly Occurrence[]
  /** All open lines of the side. */
  readonly open: readonly Occurrence[]
  /** Those of them that stand for a done line of the base. */
  readonly reopened: readonly Occurrence[]
}

/** Equal for two lines that the diff takes for one, or that stand in one hunk. */
type Positions = ReadonlyMap<Occurrence, string>

/** Consecutive lines of one task, of which at most one is open. */
type Run = [Occurrence, ...Occurrence[]]

/** @param hunks The lines that differ between the base and the side. */
export function successorsOf(
  base: readonly Occurrence[],
  side: readonly Occurrence[],
  hunks: readonly Hunk[],
): Successors {
  const positions = positionsOf(base, side, hunks)
  const of = new Map<Occurrence, Occurrence[]>()
  const free = new Set(side)
  const pairBy = (lines: readonly Occurrence[], partsOf: (line: Occurrence) => unknown[]) => {
    const keyOf = (line: Occurrence) => [line.isOpen, ...partsOf(line)].join('\n')
    const waiting = Map.groupBy(free, (line) => keyOf(line))
    for (const old of lines) {
      const line = of.has(old) ? undefined : waiting.get(keyOf(old))?.shift()
      if (line !== undefined && free.delete(line)) of.set(old, [line])
    }
  }
  const done = base.filter(({ isOpen }) => !isOpen)
  pairBy(base, (line) => [line.text, line.place, positions.get(line)])
  pairBy(done, (line) => [line.day, line.doneDay, taskKeyOf(line)])
  pairBy(done, (line) => [line.day, taskKeyOf(line)])
  pairBy(done, (line) => [line.text])
  pairBy(done, (line) => [line.day, line.doneDay, positions.get(line)])
  const open = base.filter(({ isOpen }) => isOpen)
  for (const { old, run } of candidatesOf(open, runsOf(free), positions)) {
    const lines = [...(of.get(old) ?? []), ...run]
    if (!free.has(run[0]) || lines.filter(({ isOpen }) => isOpen).length > 1) continue
    of.set(old, lines)
    for (const line of run) free.delete(line)
  }
  const gone = new Set(done.flatMap((line) => (of.has(line) ? [] : line.day + taskKeyOf(line))))
  const stillOpen = side.filter(({ isOpen }) => isOpen)
  const reopened = stillOpen.filter((line) => gone.has(line.day + taskKeyOf(line)))
  return { of, added: [...free], open: stillOpen, reopened }
}

function positionsOf(
  base: readonly Occurrence[],
  side: readonly Occurrence[],
  hunks: readonly Hunk[],
): Positions {
  const positions = new Map<Occurrence, string>()
  const add = (line: Occurrence, from: keyof Hunk, to: keyof Hunk) => {
    const at = firstWhere(hunks, (hunk) => hunk[from] > line.from) - 1
    const behind = line.from - (hunks[at]?.[to] ?? 0)
    positions.set(line, behind < 0 ? `${at}` : `${at}+${behind}`)
  }
  for (const line of base) add(line, 'from', 'to')
  for (const line of side) add(line, 'otherFrom', 'otherTo')
  return positions
}

/** The open line comes first, or last if the plug-in is set to add it below. */
function runsOf(lines: Iterable<Occurrence>): readonly Run[] {
  const runs: Run[] = []
  for (const line of lines) {
    const run = runs.at(-1)
    const isComplete = run?.[0].isOpen ? line.isOpen : run?.at(-1)?.isOpen
    if (run && !isComplete && taskKeyOf(run[0]) === taskKeyOf(line)) run.push(line)
    else runs.push([line])
  }
  return runs
}

/** Each run with each open line that it may continue, the likeliest first. Equally likely ones keep their order. */
function candidatesOf(open: readonly Occurrence[], runs: readonly Run[], positions: Positions) {
  if (open.length * runs.length > taskPairsMax) return []
  // Without a day, a check leaves an open line of the same day.
  const done = runs.flat().filter(({ isOpen, day, doneDay }) => !isOpen && (day || !doneDay))
  const checked = new Set(done.map((line) => line.day + taskKeyOf(line)))
  const candidates = open.flatMap((old) => {
    const isChecked = checked.has(old.day + taskKeyOf(old))
    return runs.flatMap((run) => {
      const isNear = run.some((line) => positions.get(line) === positions.get(old))
      const score = scoreOf(run, old, isNear, isChecked)
      return score === null ? [] : { old, run, score }
    })
  })
  return candidates.sort((a, b) => b.score - a.score)
}

/** Null: it is another task. `isChecked`: the side has a done line with the wording and the day of `old`. */
function scoreOf(run: Run, old: Occurrence, isNear: boolean, isChecked: boolean): number | null {
  const [{ words, rule, time, place }] = run
  const hasDay = run.some(({ day }) => day === old.day)
  const hasRule = rule === old.rule
  const ranks = [
    words === old.words,
    time === old.time,
    place === old.place,
    hasRule,
    hasDay,
    isNear,
  ]
  const score = ranks.reduce((sum, holds) => 2 * sum + Number(holds), 0)
  if (words === old.words) return isNear || hasRule || hasDay ? score : null
  if (hasDay && isChecked) return null
  const keepsSchedule = hasRule && (hasDay || isChecked)
  if (!isNear && !keepsSchedule) return null
  const share = shareOfShorter(lowerCaseWordsIn(words), lowerCaseWordsIn(old.words))
  return share === 1 || (isNear && (keepsSchedule || share > 1 / 2)) ? score + 2 * share : null
}
