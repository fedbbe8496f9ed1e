/** The last check of [M6], for tasks that were left to the merge by lines. */
import { pushTo } from '../../basics/collections.ts'
import { type MergeConflict, type MergedText, overlap } from '../merged-text.ts'
import { areAllDifferent, mapThree, type Three } from '../three.ts'
import { type Occurrence, occurrencesIn, taskKeyOf, wholeLine } from './occurrences.ts'

type Lines = readonly Occurrence[]

/** Lists each task that is open more often than on either side, with whatever rules, unless one of its lines is in a conflict already. */
export function doubledTasks(merged: MergedText, texts: Three<string>): readonly MergeConflict[] {
  if (!areAllDifferent(texts)) return []
  const isListed = (line: Occurrence) => merged.conflicts.some((each) => overlap(each.merged, line))
  const repeated = [...openByTask(merged.text)].filter(([, lines]) => lines.length > 1)
  if (repeated.length === 0) return []
  const tasks = mapThree(texts, openByTask)
  return repeated.flatMap(([key, lines]) => {
    const [base, theirs, mine] = mapThree(tasks, (each) => each.get(key) ?? [])
    const atOneTime = [...new Set(lines.map(({ time }) => time))].flatMap((time) => {
      const at = (all: Lines) => all.filter((line) => line.time === time)
      return at(lines).some(isListed) ? [] : conflictOf(at(lines), at(theirs), at(mine))
    })
    // One side may have changed the time. But each may also have added the task for a time of its own.
    const isExplained = lines.length <= theirs.length + mine.length - base.length
    if (atOneTime.length > 0 || isExplained || lines.some(isListed)) return atOneTime
    return conflictOf(lines, theirs, mine)
  })
}

/** None unless the merge has more lines than either side. */
function conflictOf(lines: Lines, theirs: Lines, mine: Lines): readonly MergeConflict[] {
  const own = lineOnlyIn(mine, theirs)
  const other = lineOnlyIn(theirs, mine)
  if (!own || !other || lines.length <= Math.max(theirs.length, mine.length)) return []
  const extra = lines.findLast(({ text }) => text === own.text) ?? (lines.at(-1) as Occurrence)
  const base = { from: 0, to: 0 }
  return [{ base, committed: wholeLine(other), ours: wholeLine(own), merged: wholeLine(extra) }]
}

function openByTask(text: string): ReadonlyMap<string, Lines> {
  const tasks = new Map<string, Occurrence[]>()
  for (const line of occurrencesIn(text))
    if (line.isOpen) pushTo(tasks, taskKeyOf({ ...line, rule: '', time: '' }), line)
  return tasks
}

/** The first line, if `others` has them all. */
function lineOnlyIn(lines: Lines, others: Lines): Occurrence | undefined {
  return lines.find((line) => others.every(({ text }) => text !== line.text)) ?? lines[0]
}
