/** A row of a query, and `value.name`. What a value lacks is null. Nothing here reads a JavaScript property by a user's name. */

import { dayOf } from '../dates.ts'
import { fileFields } from '../fields.ts'
import { namedDay, namedDaySteps } from '../named-days.ts'
import type { Scope } from '../scope.ts'
import {
  type Annotations,
  finite,
  is,
  isList,
  type ObjectValue,
  type Value,
  type VaultFile,
} from '../values.ts'
import { fieldsOfNote, fieldsOfTask, linkToFile } from './note-fields.ts'
import type { QueriedTask } from './queried-task.ts'
import { dateField, dayInName, durationField } from './time.ts'

/** Its entries are the values that `FLATTEN` and `GROUP BY` have named. Other names are those of its task, and then of its note. */
export interface QueryRow extends ObjectValue {
  /** Null: it is a group. */
  readonly file: VaultFile | null
  readonly task: QueriedTask | null
  readonly group: { readonly key: Value; readonly rows: readonly QueryRow[] } | null
}

const noEntries: ReadonlyMap<string, Value> = new Map()

export function rowOf(file: VaultFile | null, task: QueriedTask | null = null): QueryRow {
  return { kind: 'object', entries: noEntries, file, task, group: null }
}

export function isRow(value: Value): value is QueryRow {
  return is(value, 'object') && 'group' in value
}

export function isNote(file: VaultFile): boolean {
  return file.target.kind === 'note'
}

export function valueIn({ entries, file, task }: QueryRow, name: string): Value {
  const named = entries.get(name)
  if (named !== undefined || file === null) return named ?? null
  if (name === 'file') return file
  if (task !== null) {
    if (name === 'path') return file.path
    if (name === 'link' || name === 'section' || name === 'header')
      return linkToFile(file, task.heading)
    if (name === 'children' || name === 'subtasks') return childrenOf(task, file)
    const own = fieldsOfTask(task, file).get(name)
    if (own !== undefined) return own
  }
  return fieldsOfNote(file).get(name) ?? null
}

export function taskRowsOf(file: VaultFile): readonly QueryRow[] {
  return file.annotations.tasks?.map((task) => rowOf(file, task)) ?? []
}

const tasksByParent = new WeakMap<Annotations, Map<number | null, QueryRow[]>>()

function childrenOf({ line }: QueriedTask, file: VaultFile): readonly QueryRow[] {
  let byParent = tasksByParent.get(file.annotations)
  if (byParent === undefined) {
    byParent = Map.groupBy(taskRowsOf(file), ({ task }) => task?.parent ?? null)
    tasksByParent.set(file.annotations, byParent)
  }
  return byParent.get(line) ?? []
}

type FileField = (file: VaultFile, scope: Scope) => Value

const asInViewSpecs =
  (name: string): FileField =>
  (file, { vault }) =>
    fileFields.get(name)?.(file, vault) ?? null

const dayIn =
  (time: FileField): FileField =>
  (file, scope) => {
    const date = time(file, scope)
    return is(date, 'date') ? dayOf(date) : null
  }

function withParents(tag: string): string[] {
  return tag.split('/').map((_, at, parts) => `#${parts.slice(0, parts.length - at).join('/')}`)
}

function dayOfNote(file: VaultFile, { budget, vault }: Scope): Value {
  const fields = fieldsOfNote(file)
  budget.spend(fields.size)
  for (const [key, value] of fields) {
    const first = isList(value) ? (value[0] ?? null) : value
    if (/^(?:date|day)$/i.test(key) && is(first, 'date')) return first
  }
  if (vault.days) budget.spend(namedDaySteps)
  return namedDay(file, vault) ?? dayInName(file.name)
}

const queryFileFields = new Map<string, FileField>([
  ...['name', 'path', 'folder', 'ext', 'size', 'ctime', 'mtime'].map(
    (name) => [name, asInViewSpecs(name)] as const,
  ),
  ['cday', dayIn(asInViewSpecs('ctime'))],
  ['mday', dayIn(asInViewSpecs('mtime'))],
  ['day', dayOfNote],
  ['link', (file) => linkToFile(file)],
  ['outlinks', (file) => file.links],
  [
    'inlinks',
    (file, { vault, budget }) => {
      const linkers = vault.backlinks(file)
      budget.spend(linkers.length)
      return linkers.filter(isNote).map((source) => linkToFile(source))
    },
  ],
  ['etags', ({ tags }, { budget }) => budget.read(tags.map(({ text }) => `#${text}`))],
  [
    'tags',
    ({ tags }, { budget }) => {
      // The parents of a tag are together as long as this, at most.
      for (const { text } of tags) budget.spend(text.split('/').length * (1 + (text.length >> 2)))
      return [...new Set(tags.flatMap(({ text }) => withParents(text)))]
    },
  ],
  ['tasks', (file, { budget }) => budget.read(taskRowsOf(file))],
  ['aliases', (file) => file.annotations.aliases],
])

/** Reading a field of a date takes as long as this many steps. */
const dateFieldSteps = 20

export function fieldOf(value: Value, name: string, scope: Scope): Value {
  scope.budget.spend(1)
  if (typeof value !== 'object' || value === null) return null
  if (isList(value)) return value.map((item) => fieldOf(item, name, scope))
  switch (value.kind) {
    case 'object':
      return isRow(value) ? valueIn(value, name) : (value.entries.get(name) ?? null)
    case 'file':
      return queryFileFields.get(name)?.(value, scope) ?? null
    case 'link':
      return valueIn(rowOf(scope.vault.resolve(scope.budget.read(value))), name)
    case 'date':
      scope.budget.spend(dateFieldSteps)
      return dateField(value, name)
    case 'duration':
      return finite(durationField(value, name) ?? Number.NaN)
    default:
      return null
  }
}

export function itemOf(value: Value, index: Value, scope: Scope): Value {
  if (typeof index === 'string') return fieldOf(value, index, scope)
  if (typeof index !== 'number') return null
  return typeof value === 'string' || isList(value) ? (value[index] ?? null) : null
}

/** For a cell or a text. A row within the value becomes its task's text, a link to its note, or its group's value. */
export function withoutRows(value: Value): Value {
  if (isList(value)) return value.map(withoutRows)
  if (!isRow(value)) return value
  const { task, file, group } = value
  return task?.text ?? (file === null ? withoutRows(group?.key ?? null) : linkToFile(file))
}
