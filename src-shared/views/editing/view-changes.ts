/** What the toolbar and the column headings do to a view spec's data. A column is named by its id, and written as the view spec spells it. */
import { columnId } from '../view-spec.ts'
import type { ViewSpecChange } from './rewrite.ts'
import { type Fields, fieldOf, fieldsIn, isBlock, itemsIn, keysOf } from './yaml-data.ts'

export type ViewChange = (view: Fields) => Fields
export type Direction = 'ASC' | 'DESC'

export interface SortKey {
  readonly id: string
  readonly direction: Direction
}

/** `year` is `note.year`. */
export function idOf(key: unknown): string {
  return columnId(String(key))
}

/** How Obsidian writes a column in `order`, `sort` and `groupBy`. */
function keyOf(id: string): string {
  return id.replace(/^note\.(?!(?:note|file|formula)\.)/, '')
}

const orAbsent = (value: unknown): unknown => (isBlock(value) ? value : undefined)

/** A view spec without views shows one table. */
export function viewsIn(spec: Fields): readonly unknown[] {
  const views = itemsIn(spec.views)
  return views.length > 0 ? views : [{ type: 'table', name: 'Table' }]
}

export function inView(index: number, change: ViewChange): ViewSpecChange {
  return (spec) => ({
    ...spec,
    views: viewsIn(spec).map((view, at) => (at === index ? change(fieldsIn(view)) : view)),
  })
}

/** Undefined removes the key. A new one goes before `next`, where Obsidian has it. */
function withKey(fields: Fields, key: string, value: unknown, next: string): Fields {
  const entries = Object.entries(fields)
  const at = entries.findIndex(([name]) => name === next)
  if (at < 0 || Object.hasOwn(fields, key)) return { ...fields, [key]: value }
  return Object.fromEntries(entries.toSpliced(at, 0, [key, value]))
}

export function setOption(key: string, value: unknown): ViewChange {
  return (view) => ({ ...view, [key]: value })
}

/** The latest are kept. */
export const formerNamesMax = 10

/** The view keeps the name that it had, so that the embeds which use that still show it. */
export function renameView(from: string, to: string): ViewChange {
  return (view) => {
    const former = [...itemsIn(view.formerNames).filter((name) => name !== to), from]
    return withKey({ ...view, name: to }, 'formerNames', former.slice(-formerNamesMax), 'order')
  }
}

/** Of a view, or of the whole view spec. */
export function setFilters(filters: unknown): ViewChange & ViewSpecChange {
  return (fields) => withKey(fields, 'filters', filters, 'views' in fields ? 'views' : 'order')
}

/** `name`, or else `name 2`, `name 3`, … */
export function freeName(name: string, taken: readonly string[]): string {
  let free = name
  for (let number = 2; taken.includes(free); number++) free = `${name} ${number}`
  return free
}

export function insertView(index: number, view: Fields): ViewSpecChange {
  return (spec) => ({ ...spec, views: viewsIn(spec).toSpliced(index, 0, view) })
}

export function removeView(index: number): ViewSpecChange {
  return (spec) => ({ ...spec, views: viewsIn(spec).toSpliced(index, 1) })
}

export function moveView(index: number, to: number): ViewSpecChange {
  return (spec) => ({ ...spec, views: moveItem(viewsIn(spec), index, to) })
}

export function moveItem<Item>(items: readonly Item[], from: number, to: number): readonly Item[] {
  return items.toSpliced(from, 1).toSpliced(to, 0, ...items.slice(from, from + 1))
}

/** `shown`: the ids of the columns that a view without `order` has. */
export function columnsIn(view: Fields, shown: readonly string[]): readonly string[] {
  const order = itemsIn(view.order)
  return order.length === 0 ? shown : [...new Set(order.map(idOf))]
}

export function setColumns(ids: readonly string[]): ViewChange {
  return (view) => {
    const writtenKeyOf = (id: string) =>
      itemsIn(view.order).find((key) => idOf(key) === id) ?? keyOf(id)
    return { ...view, order: ids.map(writtenKeyOf) }
  }
}

/** Older view specs say `column` for `property`. */
function sortKeyOf(entry: unknown): SortKey {
  const { property, column, direction } = fieldsIn(entry)
  const isDescending = String(direction).toUpperCase() === 'DESC'
  return { id: idOf(property ?? column ?? entry), direction: isDescending ? 'DESC' : 'ASC' }
}

export function sortIn(view: Fields): readonly SortKey[] {
  return itemsIn(view.sort).map(sortKeyOf)
}

export function groupIn(view: Fields): SortKey | null {
  return itemsIn(view.groupBy).map(sortKeyOf)[0] ?? null
}

function sortEntry(old: unknown, { id, direction }: SortKey): unknown {
  const was = old === undefined ? null : sortKeyOf(old)
  if (was?.id === id && was.direction === direction) return old
  const fields = fieldsIn(old)
  const name = 'column' in fields && !('property' in fields) ? 'column' : 'property'
  return { ...fields, [name]: (was?.id === id ? fields[name] : null) ?? keyOf(id), direction }
}

export function setSort(keys: readonly SortKey[]): ViewChange {
  return (view) => {
    const old = itemsIn(view.sort)
    const entryOf = (key: SortKey) =>
      sortEntry(
        old.find((entry) => sortKeyOf(entry).id === key.id),
        key,
      )
    return { ...view, sort: orAbsent(keys.map(entryOf)) }
  }
}

/** Makes the column the first to sort by. Null: the view is no longer sorted by it. */
export function sortBy(id: string, direction: Direction | null): ViewChange {
  return (view) => {
    const others = sortIn(view).filter((key) => key.id !== id)
    return setSort(direction === null ? others : [{ id, direction }, ...others])(view)
  }
}

/** The other sort keys stay, and count again if the cards lose their numbers. */
export function setHandOrder(property: string): ViewChange {
  return (view) => ({ ...sortBy(`note.${property}`, 'ASC')(view), handOrder: property })
}

/** Another property or direction ends the order that a board's columns were given. */
export function setGroup(key: SortKey | null): ViewChange {
  return (view) => {
    const old = groupIn(view)
    const isSame = old?.id === key?.id && old?.direction === key?.direction
    const entry = key === null ? undefined : sortEntry(view.groupBy ?? undefined, key)
    const rest = isSame || !('groupOrder' in view) ? view : { ...view, groupOrder: undefined }
    return withKey(rest, 'groupBy', entry, 'order')
  }
}

/** Null stands for the notes without a value. */
export function setGroupOrder(values: readonly unknown[]): ViewChange {
  const list = values.length === 0 ? undefined : values.map((value) => value ?? '')
  return (view) => withKey(view, 'groupOrder', list, 'order')
}

/** Changes the entry of a map whose keys are columns. */
function withColumn(map: unknown, id: string, change: (old: unknown) => unknown): unknown {
  const fields = fieldsIn(map)
  const key = keysOf(fields).findLast((key) => idOf(key) === id) ?? id
  return orAbsent({ ...fields, [key]: change(fieldOf(fields, key)) })
}

export function setColumnSize(id: string, px: number): ViewChange {
  return (view) => ({ ...view, columnSize: withColumn(view.columnSize, id, () => Math.round(px)) })
}

export function setSummary(id: string, name: string | null): ViewChange {
  return (view) => ({ ...view, summaries: withColumn(view.summaries, id, () => name ?? undefined) })
}

/** Empty if the view spec gives the column no name of its own. */
export function displayNameIn(spec: Fields, id: string): string {
  const entryIn = (map: unknown) =>
    Object.entries(fieldsIn(map)).findLast(([key]) => idOf(key) === id)?.[1]
  return String(fieldsIn(entryIn(spec.properties)).displayName ?? entryIn(spec.display) ?? '')
}

/** An empty name removes it, also from the older key `display`. */
export function setDisplayName(id: string, name: string): ViewSpecChange {
  return (spec) => {
    const rename = (old: unknown) => orAbsent({ ...fieldsIn(old), displayName: name || undefined })
    const next = withKey(spec, 'properties', withColumn(spec.properties, id, rename), 'views')
    if (displayNameIn(next, id) === name) return next
    return { ...next, display: withColumn(spec.display, id, () => undefined) }
  }
}

export function setFormula(name: string, expression: string | undefined): ViewSpecChange {
  return (spec) => {
    const formulas = orAbsent({ ...fieldsIn(spec.formulas), [name]: expression })
    return withKey(spec, 'formulas', formulas, 'properties' in spec ? 'properties' : 'views')
  }
}

/** Also takes its column out of every view. Expressions that use it stay as they are. */
export function removeFormula(name: string): ViewSpecChange {
  const id = `formula.${name}`
  const without = (view: Fields): Fields => {
    const next: Record<string, unknown> = { ...view }
    const columns = columnsIn(view, [])
    const sort = sortIn(view)
    if (columns.includes(id)) next.order = itemsIn(view.order).filter((key) => key !== id)
    if (sort.some((key) => key.id === id)) next.sort = sortBy(id, null)(view).sort
    if (groupIn(view)?.id === id) next.groupBy = undefined
    for (const key of ['columnSize', 'summaries'])
      if (id in fieldsIn(view[key])) next[key] = withColumn(view[key], id, () => undefined)
    return next
  }
  return (spec) => {
    const unnamed = displayNameIn(spec, id) === '' ? spec : setDisplayName(id, '')(spec)
    const rest = setFormula(name, undefined)(unnamed)
    return viewsIn(spec).reduce<Fields>((all, _, index) => inView(index, without)(all), rest)
  }
}
