/** [I7] Two programs that check one repeating task write nearly the same words, so these are no proof that one saw the other's text. */
import { applyEdits } from '../../../src-shared/markdown/edits.ts'
import {
  type Occurrence,
  occurrencesIn,
  taskKeyOf,
} from '../../../src-shared/merging/repeating/occurrences.ts'
import { mayRepeat } from '../../../src-shared/tasks/fields.ts'

export function addsChecks(before: string, after: string): boolean {
  const countIn = (text: string) => text.split('\n').filter(mayRepeat).length
  return mayRepeat(after) && countIn(after) > countIn(before) && checksIn(after) > checksIn(before)
}

function checksIn(text: string): number {
  return occurrencesIn(text).filter(({ isOpen }) => !isOpen).length
}

export function withoutOccurrences(text: string): string {
  return applyEdits(
    text,
    occurrencesIn(text).map(({ from, to }) => ({ from, to, insert: '' })),
  )
}

/** Whether the save has each check that `after` added, with its done date, and each new wording and snooze. */
export function hasAllChecks(before: string, after: string, saved: string): boolean {
  const taskOf = (line: Occurrence) => `${line.snoozedUntil} ${taskKeyOf(line)}`
  const checkOf = (line: Occurrence) => `${line.day} ${line.doneDay} ${taskOf(line)}`
  const lines = [before, saved].flatMap(occurrencesIn)
  const known = new Set([...lines.map(taskOf), ...lines.map(checkOf)])
  return occurrencesIn(after).every((line) => known.has(line.isOpen ? taskOf(line) : checkOf(line)))
}
