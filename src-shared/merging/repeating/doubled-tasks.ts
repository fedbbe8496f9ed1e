/** The last check of [M6], for tasks that were left to the merge by lines. */
import { pushTo } from '../../basics/collections.ts'
import { type MergeConflict, type MergedText, overlap } from '../merged-text.ts'
import { areAllDifferent, type Three } from '../three.ts'
import { type Occurrence, occurrencesIn, taskKeyOf, wholeLine } from './occurrences.ts'

/** Lists each task that is open more often than on either side, with whatever rules, unless one of its lines is in a conflict already. */
export function doubledTasks(merged: MergedText, texts: Three<string>): readonly MergeConflict[] {
  if (!areAllDifferent(texts)) return []
  const isListed = (line: Occurrence) => merged.conflicts.some((each) => overlap(each.merged, line))
  const doubled = [...openByTask(merged.text)].filter(
    ([, lines]) => lines.length > 1 && !lines.some(isListed),
  )
  if (doubled.length === 0) return []
  const committed = openByTask(texts[1])
  const ours = openByTask(texts[2])
  return doubled.flatMap(([key, lines]) => {
    const theirs = committed.get(key) ?? []
    const mine = ours.get(key) ?? []
    const own = lineOnlyIn(mine, theirs)
    const other = lineOnlyIn(theirs, mine)
    if (!own || !other || lines.length <= Math.max(theirs.length, mine.length)) return []
    const extra = lines.findLast(({ text }) => text === own.text) ?? (lines.at(-1) as Occurrence)
    return {
      base: { from: 0, to: 0 },
      committed: wholeLine(other),
      ours: wholeLine(own),
      merged: wholeLine(extra),
    }
  })
}

function openByTask(text: string): ReadonlyMap<string, readonly Occurrence[]> {
  const tasks = new Map<string, Occurrence[]>()
  for (const line of occurrencesIn(text))
    if (line.isOpen) pushTo(tasks, taskKeyOf({ ...line, rule: '' }), line)
  return tasks
}

/** The first line, if `others` has them all. */
function lineOnlyIn(
  lines: readonly Occurrence[],
  others: readonly Occurrence[],
): Occurrence | undefined {
  return lines.find((line) => others.every(({ text }) => text !== line.text)) ?? lines[0]
}
