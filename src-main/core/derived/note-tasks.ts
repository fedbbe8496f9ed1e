/** The tasks of one text, with keys that find them again after the text has changed. */
import { countsOf } from '../../../src-shared/base/collections.ts'
import type { ListedTask } from '../../../src-shared/ipc/daily.ts'
import type { Edit } from '../../../src-shared/markdown/edits.ts'
import { type Parse, parseOnce } from '../../../src-shared/markdown/parse.ts'
import { plainTextOf } from '../../../src-shared/markdown/plain-text.ts'
import { headingsOf, type Task, tasksOf } from '../../../src-shared/markdown/structure.ts'
import { sha256Hex } from '../../../src-shared/notes/replicated/sha256.ts'
import { dueIn } from '../../../src-shared/tasks/due.ts'
import { postponed } from '../../../src-shared/tasks/schedule.ts'
import { editBetween } from '../../../src-shared/tasks/writing.ts'

export type TextTask = Omit<ListedTask, 'noteId' | 'noteTitle' | 'dataKind'>

/** A task's words are cut off in the list after this many UTF-16 units. */
export const taskTextLengthMax = 500

/** Tasks without words, as a template leaves them, are left out. */
export function openTasksOf(text: string, parse: Parse = parseOnce()): readonly TextTask[] {
  return keyedTasks(text, parse)
    .filter((task) => !task.isDone && task.text !== '')
    .map(({ key, text: source, to }) => {
      const { rest: undated, ...times } = dueIn(source)
      // With its box in front, the line cannot be read as a heading or a list.
      const plain = plainTextOf(`- [ ] ${undated}`).replace(/\s+/g, ' ').trim()
      const words = (plain || source).slice(0, taskTextLengthMax).replace(/[\ud800-\udbff]$/, '')
      return { key, text: words, ...times, offset: to }
    })
}

/** The edits that tick or untick the task; none if it is so already. Null: the text has no such task any more. */
export function tickEdits(text: string, key: string, isDone: boolean): readonly Edit[] | null {
  const task = keyedTasks(text, parseOnce()).find((each) => each.key === key)
  if (task === undefined) return null
  return task.isDone === isDone ? [] : [{ ...task.stateSpan, insert: isDone ? 'x' : ' ' }]
}

/** The edit that moves the task's reminder. Null: the text has no such task any more, or it is done, or has no time. */
export function postponeEdits(text: string, key: string, until: string): readonly Edit[] | null {
  const task = keyedTasks(text, parseOnce()).find((each) => each.key === key)
  const line = task === undefined || task.isDone ? null : postponed(task.text, until)
  if (task === undefined || line === null) return null
  const start = text.indexOf(task.text, task.stateSpan.to + 1)
  return [editBetween(task.text, line, start)]
}

/**
 * A task is known by its words, so its key survives edits around it. Tasks with the same words are told apart by their order,
 * their number, their heading, their parents and the task before them. If any of these changes, so does the key: a tick then fails, which is
 * better than ticking the wrong line.
 */
export function keyedTasks(
  text: string,
  parse: Parse,
): readonly (Task & { readonly key: string })[] {
  const tasks = tasksOf(text, parse)
  const totals = countsOf(tasks.map((task) => task.text))
  const seen = new Map<string, number>()
  const headings = totals.size < tasks.length ? headingsOf(text, parse) : []
  let above = 0
  return tasks.map((task, at) => {
    const total = totals.get(task.text)
    const index = seen.get(task.text) ?? 0
    seen.set(task.text, index + 1)
    if (total === 1) return { ...task, key: keyOf([task.text]) }
    while ((headings[above]?.from ?? text.length) < task.from) above++
    const context = [headings[above - 1]?.text, tasks[at - 1]?.text]
    const parents = parentsOf(text, parse(text).resolveInner(task.from, 1))
    return { ...task, key: keyOf([task.text, index, total, ...context, ...parents]) }
  })
}

/** The first lines of the items that a task stands under, without their bullets and boxes. */
function parentsOf(text: string, task: ReturnType<ReturnType<Parse>['resolveInner']>): string[] {
  const lines: string[] = []
  for (let node = task.parent; node !== null; node = node.parent) {
    if (node.name !== 'ListItem') continue
    const start = text.slice(node.from, Math.min(node.to, node.from + taskTextLengthMax))
    lines.push(/^\s*\S+[ \t]*(?:\[.\])?(.*)/.exec(start)?.[1]?.trim() ?? '')
  }
  return lines.slice(1)
}

function keyOf(parts: readonly unknown[]): string {
  return sha256Hex(JSON.stringify(parts)).slice(0, 16)
}
