/** What a `tasks` fence can sort and group by. */
import { formatDate } from '../dates.ts'
import type { DateValue, Value } from '../values.ts'
import { pathParts } from './path-parts.ts'
import { type DateName, dateNames, daysOf, statusTypes, type Task, urgencyOf } from './task.ts'

/** The least comes first. */
export type SortKey = (task: Task, now: DateValue) => Value
/** The groups that a task is in. */
export type Grouping = (task: Task, now: DateValue) => readonly Group[]
export type Group = readonly [order: Value, heading: string]

/** So that 9 comes before 10. */
function natural(text: string): string {
  return text.replace(/\d+/g, (digits) => String(digits.length).padStart(2, '0') + digits)
}

/** A missing date comes last. */
function dayOrder(task: Task, name: DateName): number {
  const [day] = daysOf(task, name)
  return day === undefined ? Number.MAX_SAFE_INTEGER : Date.parse(day)
}

function withoutLeadingMarkup(text: string): string {
  return text
    .replace(/^\[\[?(?:[^\]|]*\|)?([^\]]*)\]\]?/, '$1')
    .replace(/^(\*\*?|__?|==)(.+?)\1/, '$2')
}

/** `position` counts from 1. */
export function tagKey(position: number): SortKey {
  return ({ tags }) => [
    tags.length === 0,
    tags.length < position,
    natural(tags[position - 1] ?? ''),
  ]
}

export const sortKeys: ReadonlyMap<string, SortKey> = new Map<string, SortKey>([
  ['status', ({ status }) => status.isDone],
  ['status.name', ({ status }) => status.name],
  ['status.type', ({ status }) => statusTypes.indexOf(status.type)],
  ['urgency', (task, now) => -urgencyOf(task, now)],
  ['priority', ({ priority }) => priority],
  ['recurring', ({ recurrence }) => recurrence === ''],
  ['description', ({ description }) => natural(withoutLeadingMarkup(description))],
  ['heading', ({ heading }) => natural(heading)],
  ['id', ({ fields }) => natural(fields.id?.text ?? '')],
  ['path', ({ file }) => natural(file.path)],
  ['filename', ({ file }) => natural(pathParts.filename(file.path))],
  ...dateNames.map((name): [string, SortKey] => [name, (task) => dayOrder(task, name)]),
])

/** They decide what the fence's own keys leave equal. */
export const defaultSortKeys: readonly SortKey[] = [
  'status.type',
  'urgency',
  'due',
  'priority',
  'path',
].flatMap((name) => sortKeys.get(name) ?? [])

const toGroup = (heading: string): Group => [natural(heading), heading]

function byText(headingOf: (task: Task) => string): Grouping {
  return (task) => [toGroup(headingOf(task))]
}

function byDay(name: DateName): Grouping {
  return (task) => {
    const ms = dayOrder(task, name)
    if (daysOf(task, name).length === 0) return [[ms, `No ${name} date`]]
    return [[ms, formatDate({ kind: 'date', ms, hasTime: false }, 'YYYY-MM-DD dddd')]]
  }
}

const byUrgency: Grouping = (task, now) => {
  const heading = urgencyOf(task, now).toFixed(2)
  return [[-Number(heading), heading]]
}

const priorityNames = ['Highest', 'High', 'Medium', 'Normal', 'Low', 'Lowest']

export const groupings: ReadonlyMap<string, Grouping> = new Map<string, Grouping>([
  ['status', byText(({ status }) => (status.isDone ? 'Done' : 'Todo'))],
  ['status.name', byText(({ status }) => status.name)],
  ['status.type', ({ status }) => [[statusTypes.indexOf(status.type), status.type.toUpperCase()]]],
  ['urgency', byUrgency],
  ['priority', ({ priority }) => [[priority, `${priorityNames[priority]} priority`]]],
  ['recurring', byText(({ recurrence }) => (recurrence === '' ? 'Not Recurring' : 'Recurring'))],
  ['recurrence', byText(({ recurrence }) => recurrence || 'None')],
  ['tags', ({ tags }) => (tags.length === 0 ? ['(No tags)'] : tags).map(toGroup)],
  ['heading', byText(({ heading }) => heading || '(No heading)')],
  ['id', byText(({ fields }) => fields.id?.text ?? '(No id)')],
  ['path', byText(({ file }) => file.path.replace(/\.md$/, ''))],
  ['folder', byText(({ file }) => pathParts.folder(file.path))],
  ['root', byText(({ file }) => pathParts.root(file.path))],
  ['filename', byText(({ file }) => file.name)],
  ['backlink', byText(({ file, heading }) => (heading ? `${file.name} > ${heading}` : file.name))],
  ...dateNames.map((name): [string, Grouping] => [name, byDay(name)]),
])
