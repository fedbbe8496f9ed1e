/** Changes the task with a key. Each function returns null if the text has no such task any more. */
import type { ChangedTask, TaskUndo } from '../../../src-shared/ipc/daily.ts'
import { applyEdits, type Edit } from '../../../src-shared/markdown/edits.ts'
import { parseOnce } from '../../../src-shared/markdown/parse.ts'
import { checkedTask, type KeyedTask, keyedTasks } from '../../../src-shared/notes/task-keys.ts'
import {
  type Calendar,
  checkEdits,
  isSameOccurrence,
  lineAt,
  nextOccurrence,
} from '../../../src-shared/tasks/checking.ts'
import { fieldsIn, referenceOf } from '../../../src-shared/tasks/fields.ts'
import { isOpen, statusOf } from '../../../src-shared/tasks/line.ts'
import { editBetween } from '../../../src-shared/tasks/writing.ts'

export interface TaskChange extends ChangedTask {
  readonly edits: readonly Edit[]
}

function taskIn(text: string, key: string): KeyedTask | undefined {
  return keyedTasks(text, parseOnce()).find((task) => task.key === key)
}

/**
 * A repeated request finds the line that the first one checked, and changes nothing. Unchecking removes a mark such as `>`,
 * although that counts as open.
 */
export function checkTask(
  text: string,
  key: string,
  isDone: boolean,
  calendar: Calendar,
): TaskChange | null {
  const tasks = keyedTasks(text, parseOnce())
  const task = tasks.find((each) => each.key === key) ?? checkedTask(tasks, key)
  if (task === undefined) return null
  const { state, stateSpan } = task
  const losesMark = !isDone && statusOf(state) === 'open' && state.trim() !== ''
  const edits = losesMark
    ? [{ ...stateSpan, insert: ' ' }]
    : checkEdits(text, stateSpan, isDone, calendar)
  const today = (edits.length === 0 && fieldsIn(task.text).done?.date) || calendar.today
  const next = isDone ? nextOccurrence(task.text, { ...calendar, today }) : null
  const change = changeOf(text, task, edits, next)
  const hasEnded = isDone && next === null && fieldsIn(task.text).rule !== null
  return change && { ...change, hasEnded }
}

/** `rewrite` gets what follows the box. Also null if the task is not open. */
export function rewriteTask(
  text: string,
  key: string,
  rewrite: (line: string) => string | null,
): TaskChange | null {
  const task = taskIn(text, key)
  if (task === undefined || !isOpen(statusOf(task.state))) return null
  const line = rewrite(task.text)
  if (line === null) return null
  const start = text.indexOf(task.text, task.stateSpan.to + 1)
  return changeOf(text, task, line === task.text ? [] : [editBetween(task.text, line, start)])
}

/** Also null if the lines have changed since. */
export function undoTaskChange(text: string, { key, before, after }: TaskUndo): TaskChange | null {
  const task = taskIn(text, key)
  if (task === undefined || !text.endsWith(after, task.to)) return null
  const edits = before === after ? [] : [editBetween(after, before, task.to - after.length)]
  return changeOf(text, task, edits)
}

/** No edit lies behind the task's line. `next`: its next occurrence. */
function changeOf(
  text: string,
  task: KeyedTask,
  edits: readonly Edit[],
  next: string | null = null,
): TaskChange | null {
  const edited = applyEdits(text, edits)
  const { from } = lineAt(text, edits[0]?.from ?? task.from)
  const end = task.to + edited.length - text.length
  const tasks = keyedTasks(edited, parseOnce())
  const at = tasks.findIndex(({ to }) => to === end)
  const changed = tasks[at]
  if (changed === undefined) return null
  const { key, state: mark } = changed
  // With `🏁 delete`, the line itself has become the next occurrence.
  const following = [tasks[at - 1], tasks[at]].find(
    (each) => each && next !== null && isSameOccurrence(each.text, next),
  )
  const undo = { key, before: text.slice(from, task.to), after: edited.slice(from, end) }
  const nextDate = following ? referenceOf(fieldsIn(following.text)) : null
  return { edits, key, nextKey: following?.key ?? null, nextDate, mark, hasEnded: false, undo }
}
