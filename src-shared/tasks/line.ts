/** A task's whole line. Whether it stands in code or in a comment is for Markdown's parser to say. */
import type { Span } from '../markdown/span.ts'
import { fieldsIn, type TaskFields, wordsIn } from './fields.ts'

export type TaskStatus = 'open' | 'inProgress' | 'done' | 'cancelled'

export interface TaskLine {
  readonly status: TaskStatus
  /** What the box holds. */
  readonly stateSpan: Span
  readonly words: string
  readonly fields: TaskFields
}

/** `state` is what the box holds. A mark such as `>` or `?` leaves the task open, so that none is missed. */
export function statusOf(state: string): TaskStatus {
  if (state === 'x' || state === 'X') return 'done'
  if (state === '/') return 'inProgress'
  return state === '-' ? 'cancelled' : 'open'
}

export function isOpen(status: TaskStatus): boolean {
  return status === 'open' || status === 'inProgress'
}

const head = /^((?:[\t >]*(?:[-+*]|\d{1,9}[.)])(?=[\t ]))+[\t ]+\[)([^[\]\r\n])\](?=\s|$)/u

/** Null: the line is no task. */
export function taskLineOf(line: string): TaskLine | null {
  const found = head.exec(line)
  if (found === null) return null
  const [whole, before = '', state = ''] = found
  const fields = fieldsIn(line)
  return {
    status: statusOf(state),
    stateSpan: { from: before.length, to: whole.length - 1 },
    words: wordsIn(line.slice(whole.length).padStart(line.length), fields),
    fields,
  }
}
