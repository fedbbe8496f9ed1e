/** Checks and unchecks a task, wherever that is done. A repeating one gets its done date and its next occurrence. */
import { lineBreakOrCrOf } from '../basics/line-break.ts'
import type { Edit } from '../markdown/edits.ts'
import type { Span } from '../markdown/span.ts'
import { daysBetween } from '../time/local-time.ts'
import { regularTimesOf } from './due.ts'
import { fieldsIn, referenceOf, without, wordsIn } from './fields.ts'
import { isOpen, statusOf, taskLineOf } from './line.ts'
import { editBetween, replaceSpan, shiftDates, withField } from './writing.ts'

export interface Calendar {
  readonly today: string
  /** That of `recurrence.ts`, which callers load on demand. It is called only for a task with a rule. */
  nextDay(rule: string, reference: string | null, today: string): string | null
}

interface Line extends Span {
  readonly text: string
}

export function lineAt(text: string, at: number): Line {
  let from = at
  let to = at
  while (/[^\r\n]/.test(text.charAt(from - 1))) from--
  while (/[^\r\n]/.test(text.charAt(to))) to++
  return { from, to, text: text.slice(from, to) }
}

/** `box` is what the task's box holds. No edits: the task is so already. */
export function checkEdits(text: string, box: Span, isDone: boolean, calendar: Calendar): Edit[] {
  if (isOpen(statusOf(text.slice(box.from, box.to))) !== isDone) return []
  const line = lineAt(text, box.from)
  const body = text.slice(box.to + 1, line.to)
  const { rule, done, cancelled, onCompletion, blockId } = fieldsIn(body)
  const tick = { ...box, insert: isDone ? 'x' : ' ' }
  const rewrite = (to: string): Edit[] => (to === body ? [] : [editBetween(body, to, box.to + 1)])
  const above = taskAbove(text, line, box)
  if (!isDone) {
    if (rule === null) return [tick]
    const added = done && nextOccurrence(body, { ...calendar, today: done.date })
    const isUntouched = above?.status === 'open' && above.body === added
    const removal = isUntouched ? [{ from: above.from, to: line.from, insert: '' }] : []
    return [...removal, tick, ...rewrite(without(body, [done, cancelled]))]
  }
  const next = nextOccurrence(body, calendar)
  if (next === null) return [tick]
  const isMoved = !isSameOccurrence(body, next)
  const isThere = isMoved && above !== null && isSameOccurrence(above.body, next)
  if (isMoved && !isThere && onCompletion?.text.toLowerCase() === 'delete')
    return [{ ...box, insert: ' ' }, ...rewrite(blockId ? `${next} ^${blockId.text}` : next)]
  const { today } = calendar
  const dated = done ? replaceSpan(body, done.value, today) : withField(body, 'completion', today)
  return [...(isThere ? [] : [itemAbove(text, line, box, next)]), tick, ...rewrite(dated)]
}

/** `body` is what follows the box. Null: the task does not repeat. */
export function nextOccurrence(body: string, { today, nextDay }: Calendar): string | null {
  const fields = fieldsIn(body)
  const reference = referenceOf(fields)
  const day = fields.rule && nextDay(fields.rule.text, reference, today)
  if (day === null) return null
  const { due, scheduled, start, alarm } = fields
  const moved = shiftDates(body, [due, scheduled, start, alarm], daysBetween(reference ?? day, day))
  const { snooze, created, done, cancelled, id, dependsOn, blockId } = fields
  return without(moved, [snooze, created, done, cancelled, id, dependsOn, blockId]).trimEnd()
}

/** With the time, since a pill in the morning is not the one in the evening. */
export function isSameOccurrence(body: string, other: string): boolean {
  const identityOf = (text: string): string => {
    const fields = fieldsIn(text)
    const { remindAt } = regularTimesOf(fields)
    return JSON.stringify([wordsIn(text, fields), fields.rule?.text, referenceOf(fields), remindAt])
  }
  return identityOf(body) === identityOf(other)
}

/** The task on the line above, if it is an item of the same list. */
function taskAbove(text: string, line: Line, box: Span) {
  if (line.from === 0) return null
  const above = lineAt(text, line.from - (text.endsWith('\r\n', line.from) ? 2 : 1))
  const task = taskLineOf(above.text)
  if (task === null) return null
  const { status, stateSpan } = task
  const marks = above.text.slice(0, stateSpan.from).replace(/\d/g, '')
  if (marks !== text.slice(line.from, box.from).replace(/\d/g, '')) return null
  return { from: above.from, status, body: above.text.slice(stateSpan.to + 1) }
}

function itemAbove(text: string, line: Line, box: Span, body: string): Edit {
  const lineEnd = lineBreakOrCrOf(text.slice(line.to, line.to + 2) || text)
  const marks = text.slice(line.from, box.from)
  const lead = marks.replace(/(?:[-+*]|\d+[.)])?\s*\[$/, '')
  const indentation = lead.replace('\uFEFF', '').replace(/[^\t>]/g, ' ')
  const item = `${marks} ]${body}${lineEnd}`
  // An outer bullet or a footnote's name stays on the first line.
  const kept = lead === indentation ? 0 : lead.length
  const insert = kept === 0 ? item : item.slice(kept) + indentation
  return { from: line.from + kept, to: line.from + kept, insert }
}
