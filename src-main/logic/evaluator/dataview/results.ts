/** A query's table as the API and the window get it. */
import type { Outcome } from '../../../../src-shared/basics/outcome.ts'
import type {
  Cell,
  ViewColumn,
  ViewGroup,
  ViewOptions,
  ViewProblem,
  ViewResult,
  ViewRow,
} from '../../../../src-shared/ipc/views.ts'
import { Fault } from '../../../../src-shared/views/faults.ts'
import { cellOf } from '../cells.ts'
import { keyOf } from '../equality.ts'
import type { PlainView } from '../plain-result.ts'
import { commonType } from '../properties.ts'
import { emptyResult } from '../result.ts'
import { jsonOf } from '../text.ts'
import { isList, linkNamed, type Value, type Vault, type VaultFile } from '../values.ts'
import { withReadableFields } from './inline-fields.ts'
import { linkToFile } from './note-fields.ts'
import { withoutRows } from './rows.ts'
import { type QueryTable, tasksIn } from './run-query.ts'

export function plainQuery(table: QueryTable): PlainView {
  const { columns, rows, matching, problems, remarks = [], listing } = table
  const json = (value: Value | Fault = null) => (value instanceof Fault ? null : jsonOf(value))
  return {
    view: '',
    columns: columns.map(({ key }) => key),
    titles: columns.map(({ title }) => title),
    rows: rows.map(({ row: { file, task }, values }) => {
      const cells = Object.fromEntries(columns.map(({ key }, at) => [key, json(values[at])]))
      if (file?.target.kind !== 'note') return { path: null, noteId: null, cells }
      return { path: file.path, noteId: file.target.id, cells, ...(task && { task: task.key }) }
    }),
    total: matching,
    groups: listing?.groups.map((group) => ({ ...group, summaries: {} })) ?? [],
    summaries: {},
    problems: [...problems, ...remarks],
  }
}

/** A query's result without rows, and its rows with their values. */
export interface ShownQuery {
  readonly head: ViewResult
  readonly rows: readonly (QueryTable['rows'][number] & { readonly key: string })[]
}

/** The types of the columns and the height of the rows follow from this many rows. */
const sampledRowsMax = 50

const untitledColumn: ViewColumn = {
  key: 'group',
  id: 'query.group',
  title: '',
  property: null,
  type: 'text',
  width: null,
}

export function showQuery(outcome: Outcome<QueryTable, ViewProblem>, vault: Vault): ShownQuery {
  const layout = outcome.ok && outcome.value.type === 'table' ? 'table' : 'list'
  const start = { ...emptyResult, views: [{ name: 'Dataview', type: layout }], index: 0 }
  if (!outcome.ok) return { head: { ...start, failure: outcome.error }, rows: [] }
  const { type, matching, problems, listing } = outcome.value
  const sample = outcome.value.rows
    .slice(0, sampledRowsMax)
    .map(({ values }) => values.map((value) => (value instanceof Fault ? null : value)))
  const columns = outcome.value.columns.map(({ key, title, isNote }, at): ViewColumn => {
    const type = commonType(sample.map((values) => values[at] ?? null)) ?? 'text'
    const names = isNote ? { id: 'file.name', title: 'file name' } : { id: `query.${key}`, title }
    return { key, ...names, property: null, type, width: null }
  })
  const options = { ...start.options, separator: ': ', rowHeight: rowHeightFor(sample.flat()) }
  const shown = type === 'task' ? taskRows(outcome.value, vault) : { ...outcome.value, groups: [] }
  const { rows, groups } = shown
  const isGrouped = groups.length > 0
  const head: ViewResult = {
    ...start,
    layout,
    options,
    columns: type === 'task' ? [] : columns,
    groupBy: isGrouped ? ((listing ? untitledColumn : columns[0]) ?? null) : null,
    groups,
    total: rows.length,
    matching: isGrouped ? rows.length : matching,
    problems,
    ...(listing && { counts: listing.counts }),
  }
  return { head, rows: addRowKeys(rows, vault) }
}

/** The window lists the tasks of a group below its heading. Each has its text and its note as values. */
function taskRows(table: QueryTable, vault: Vault) {
  const groups: ViewGroup[] = []
  let offset = 0
  const { listing } = table
  if (listing !== undefined) {
    for (const { value, count } of listing.groups) {
      groups.push({ value: queryCell(value, null, vault), offset, count, summaries: [] })
      offset += count
    }
    return { rows: table.rows.map(({ row }) => ({ row, values: listing.valuesOf(row) })), groups }
  }
  const rows = table.rows.flatMap(({ row }) => {
    const tasks = tasksIn(row)
    if (row.group !== null) {
      const value = cellOf(vault, withoutRows(row.group.key))
      groups.push({ value, offset, count: tasks.length, summaries: [] })
    }
    offset += tasks.length
    return tasks.map((each) => {
      const text = withoutRows(each)
      const shown = typeof text === 'string' ? withReadableFields(text) : text
      return { row: each, values: [shown, each.file && linkToFile(each.file)] }
    })
  })
  return { rows, groups }
}

/** A note's first row has the note's id as its key, as in a view spec. */
function addRowKeys(rows: QueryTable['rows'], vault: Vault): ShownQuery['rows'] {
  const counts = new Map<string, number>()
  return rows.map(({ row, values }) => {
    const { file, task, group } = row
    const id = file?.target.kind === 'note' ? file.target.id : null
    const name = [id ?? keyOf(vault, withoutRows(group?.key ?? null)), task?.key].join(' ').trim()
    const count = counts.get(name) ?? 0
    counts.set(name, count + 1)
    return { row, values, key: count === 0 ? name : `${name} ${count}` }
  })
}

const pictureText = /^!\[[^[\]]*\]\(<?([^<>]+?)>?\)$|^!\[\[([^[\]|#]+)[^[\]]*\]\]$/
/** In UTF-16 units. A longer text is shown as it is written. */
const markdownLengthMax = 2_000

function rowHeightFor(values: readonly Value[]): ViewOptions['rowHeight'] {
  const items = Math.max(0, ...values.map((value) => (isList(value) ? value.length : 0)))
  const hasPictures = values.some((value) => typeof value === 'string' && value.startsWith('!['))
  return hasPictures || items > 8 ? 'tall' : items > 3 ? 'medium' : 'short'
}

/** Dataview shows a text as Markdown, and queries use that for covers and for lists of links. */
function queryCell(value: Value | Fault, file: VaultFile | null, vault: Vault): Cell {
  if (value instanceof Fault) return cellOf(vault, value)
  if (isList(value)) return value.map((item) => queryCell(item, file, vault))
  if (typeof value !== 'string' || value.length > markdownLengthMax) return cellOf(vault, value)
  if (/^#[^\s#]*[^\s#\d][^\s#]*$/.test(value)) return { kind: 'tag', name: value.slice(1) }
  const [, address, embedded] = pictureText.exec(value) ?? []
  const source = address ?? embedded
  if (source === undefined)
    return /\[\[|\]\(|[*`<]|~~|==|(?:^|\s)[#_]\S/.test(value)
      ? { kind: 'markdown', text: value }
      : value
  const isWeb = /^https?:/i.test(source)
  const target = isWeb ? null : (vault.resolve(linkNamed(source, file))?.target ?? null)
  return target?.kind === 'note' ? value : { kind: 'image', source, target }
}

export function queryPage(
  { head, rows }: ShownQuery,
  vault: Vault,
  offset: number,
  limit: number,
): ViewResult {
  const page = rows.slice(offset, offset + limit).map(({ row, values, key }): ViewRow => {
    const { file, task } = row
    const cells = values.map((value) => queryCell(value, file, vault))
    // A list would otherwise skip to the next value.
    if (head.layout === 'list') cells[0] ??= '–'
    const names = { path: file?.path ?? '', name: file?.name ?? '', target: file?.target ?? null }
    const box = task && { task: { key: task.key, status: task.status } }
    return { ...names, key, cells, image: null, ...box }
  })
  return { ...head, rows: page }
}
