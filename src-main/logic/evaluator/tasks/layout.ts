/** What a `tasks` fence shows of each task. */
import { type Field, type TaskFields, without } from '../../../../src-shared/tasks/fields.ts'
import { withReadableFields } from '../dataview/inline-fields.ts'
import { linkToFile } from '../dataview/note-fields.ts'
import { tag } from '../dataview/parse-query.ts'
import type { DateValue, Value } from '../values.ts'
import { type Task, urgencyOf } from './task.ts'

export interface Layout {
  /** Of `shownParts`. */
  readonly hidden: Set<string>
  /** A field is only its sign. */
  isShort: boolean
}

const fieldsByPart = new Map<string, keyof TaskFields>([
  ['due date', 'due'],
  ['scheduled date', 'scheduled'],
  ['start date', 'start'],
  ['created date', 'created'],
  ['done date', 'done'],
  ['cancelled date', 'cancelled'],
  ['priority', 'priority'],
  ['recurrence rule', 'rule'],
  ['on completion', 'onCompletion'],
  ['id', 'id'],
  ['depends on', 'dependsOn'],
])

/** What `hide` and `show` can name. */
export const shownParts: ReadonlySet<string> = new Set([
  ...fieldsByPart.keys(),
  'tags',
  'backlink',
  'urgency',
  'task count',
])

/** Whether Quire shows each of the parts that no fence can change. */
export const fixedParts: ReadonlyMap<string, boolean> = new Map([
  ['edit button', false],
  ['postpone button', false],
  ['toolbar', false],
  ['tree', false],
  ['nested backlink', true],
  ['group count', true],
])

const spacedTag = new RegExp(String.raw`(?:^|\s)${tag.source}`, 'gu')

/** The task's text, and a link to its place. */
export function shownValues(
  task: Task,
  { hidden, isShort }: Layout,
  now: DateValue,
): readonly Value[] {
  const { text, fields, file, heading } = task
  const hasSign = ({ from, value }: Field): boolean =>
    /^\p{Extended_Pictographic}/u.test(text.slice(from, value.from))
  const removed = Array.from(fieldsByPart, ([part, name]) => {
    const field = fields[name]
    if (field === null || hidden.has(part)) return field
    return isShort && hasSign(field) ? field.value : null
  })
  let shown = withReadableFields(without(text, [...removed, fields.blockId]))
  if (hidden.has('tags')) {
    const tags = new Set(task.tags)
    shown = shown.replace(spacedTag, (found) => (tags.has(found.trim()) ? '' : found))
  }
  if (!hidden.has('urgency')) shown += ` \`${urgencyOf(task, now).toFixed(2)}\``
  const link = linkToFile(file, heading === file.name ? null : heading)
  return [
    shown.trim(),
    hidden.has('backlink') ? null : isShort ? { ...link, label: file.name } : link,
  ]
}
