/** Keys that find a task again after its text has changed. */
import { countsOf } from '../basics/collections.ts'
import type { Parse } from '../markdown/parse.ts'
import { headingsOf, type Task, tasksOf } from '../markdown/structure.ts'
import { fieldsIn, mayRepeat, without } from '../tasks/fields.ts'
import { sha256Hex } from './replicated/sha256.ts'

export interface KeyedTask extends Task {
  readonly key: string
}

/** How much of a parent's line goes into a key, in UTF-16 units. */
const parentLengthMax = 500

/**
 * A task is known by its words, so its key survives edits around it. Tasks with the same words are told apart by their order,
 * their number, their heading, their parents and the task before them. If any of these changes, so does the key: a tick then fails, which is
 * better than ticking the wrong line. A next occurrence may have the same words too, so its key also counts the checked ones.
 */
export function keyedTasks(text: string, parse: Parse): readonly KeyedTask[] {
  const tasks = tasksOf(text, parse)
  const totals = countsOf(tasks.map((task) => task.text))
  const rounds = countsOf(tasks.flatMap((task) => textWhenOpen(task) ?? []))
  const seen = new Map<string, number>()
  const headings = totals.size < tasks.length ? headingsOf(text, parse) : []
  let above = 0
  return tasks.map((task, at) => {
    const total = totals.get(task.text)
    const index = seen.get(task.text) ?? 0
    seen.set(task.text, index + 1)
    const name = nameOf(task.text, rounds.get(task.text) ?? 0)
    if (total === 1) return { ...task, key: keyOf(name) }
    while ((headings[above]?.from ?? text.length) < task.from) above++
    const context = [headings[above - 1]?.text, tasks[at - 1]?.text]
    const parents = parentsOf(text, parse(text).resolveInner(task.from, 1))
    return { ...task, key: keyOf([...name, index, total, ...context, ...parents]) }
  })
}

function nameOf(text: string, round: number): readonly unknown[] {
  return round === 0 ? [text] : [text, round]
}

/** Null: it is no checked occurrence of a repeating task. */
function textWhenOpen({ text }: Task): string | null {
  if (!mayRepeat(text)) return null
  const { rule, done } = fieldsIn(text)
  return rule && done && without(text, [done])
}

/** The occurrence that had this key before it got its done date. */
export function checkedTask(tasks: readonly KeyedTask[], key: string): KeyedTask | undefined {
  const rounds = new Map<string, number>()
  return tasks.findLast((task) => {
    const text = textWhenOpen(task)
    if (text === null) return false
    const round = rounds.get(text) ?? 0
    rounds.set(text, round + 1)
    return keyOf(nameOf(text, round)) === key
  })
}

/** The first lines of the items that a task stands under, without their bullets and boxes. */
function parentsOf(text: string, task: ReturnType<ReturnType<Parse>['resolveInner']>): string[] {
  const lines: string[] = []
  for (let node = task.parent; node !== null; node = node.parent) {
    if (node.name !== 'ListItem') continue
    const start = text.slice(node.from, Math.min(node.to, node.from + parentLengthMax))
    lines.push(/^\s*\S+[ \t]*(?:\[.\])?(.*)/.exec(start)?.[1]?.trim() ?? '')
  }
  return lines.slice(1)
}

function keyOf(parts: readonly unknown[]): string {
  return sha256Hex(JSON.stringify(parts)).slice(0, 16)
}
