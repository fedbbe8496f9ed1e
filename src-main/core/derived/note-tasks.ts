/** The tasks of one text, with keys that find them again after the text has changed. */
import { countsOf } from '../../../src-shared/base/collections.ts'
import type { ListedTask } from '../../../src-shared/ipc/daily.ts'
import type { Edit } from '../../../src-shared/markdown/edits.ts'
import { type Parse, parseOnce } from '../../../src-shared/markdown/parse.ts'
import { plainTextOf } from '../../../src-shared/markdown/plain-text.ts'
import { headingsOf, type Task, tasksOf } from '../../../src-shared/markdown/structure.ts'
import { sha256Hex } from '../../../src-shared/notes/replicated/sha256.ts'
import { dueIn } from '../../../src-shared/tasks/due.ts'
import { fieldsIn, mayRepeat, without, wordsIn } from '../../../src-shared/tasks/fields.ts'
import { statusOf } from '../../../src-shared/tasks/line.ts'

export type TextTask = Omit<ListedTask, 'noteId' | 'noteTitle' | 'dataKind' | 'ruleUnderstood'>

export interface KeyedTask extends Task {
  readonly key: string
}

/** A task's words are cut off in the list after this many UTF-16 units. */
export const taskTextLengthMax = 500

/** Also those in progress. Tasks without words, as a template leaves them, are left out. */
export function openTasksOf(text: string, parse: Parse = parseOnce()): readonly TextTask[] {
  return keyedTasks(text, parse).flatMap(({ key, state, text: source, to }) => {
    const status = statusOf(state)
    if (status === 'done' || status === 'cancelled' || source === '') return []
    const fields = fieldsIn(source)
    const { rest: undated, ...times } = dueIn(source, fields)
    const plain = plainWordsOf(undated, source)
    const markdown = wordsIn(source, fields) || source
    const words = markdown === undated.trim() ? plain : plainWordsOf(markdown, source)
    return {
      key,
      text: plain,
      ...times,
      offset: to,
      status,
      words,
      markdown: markdown.length > taskTextLengthMax ? words : markdown,
      rule: fields.rule?.text ?? null,
      priority: fields.priority?.level ?? null,
      scheduled: fields.scheduled?.date ?? null,
      start: fields.start?.date ?? null,
    }
  })
}

function plainWordsOf(markdown: string, fallback: string): string {
  // With its box in front, the line cannot be read as a heading or a list.
  const plain = plainTextOf(`- [ ] ${markdown}`).replace(/\s+/g, ' ').trim()
  return (plain || fallback).slice(0, taskTextLengthMax).replace(/[\ud800-\udbff]$/, '')
}

/** The edits that only tick or untick the box; none if it is so already. Null: the text has no such task any more. */
export function tickEdits(text: string, key: string, isDone: boolean): readonly Edit[] | null {
  const task = keyedTasks(text, parseOnce()).find((each) => each.key === key)
  if (task === undefined) return null
  return task.isDone === isDone ? [] : [{ ...task.stateSpan, insert: isDone ? 'x' : ' ' }]
}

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
    const start = text.slice(node.from, Math.min(node.to, node.from + taskTextLengthMax))
    lines.push(/^\s*\S+[ \t]*(?:\[.\])?(.*)/.exec(start)?.[1]?.trim() ?? '')
  }
  return lines.slice(1)
}

function keyOf(parts: readonly unknown[]): string {
  return sha256Hex(JSON.stringify(parts)).slice(0, 16)
}
