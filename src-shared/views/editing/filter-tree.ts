/** A view spec's `filters` as the filter panel holds them: incomplete rows are allowed, and untouched rows keep their original form. */
import { isFields } from '../../basics/json.ts'
import { type Condition, readCondition, writeCondition } from './conditions.ts'
import { inlineText, itemsIn, keysOf } from './yaml-data.ts'

export type Conjunction = 'and' | 'or' | 'not'

export interface FilterGroup {
  readonly kind: 'group'
  readonly id: number
  readonly conjunction: Conjunction
  readonly items: readonly FilterNode[]
  readonly written?: unknown
}

/** `written` is the node's data in the view spec. A node that the user has changed has none. */
export type FilterNode =
  | FilterGroup
  | {
      readonly kind: 'condition'
      readonly id: number
      readonly condition: Condition
      readonly written?: unknown
    }
  | {
      readonly kind: 'expression'
      readonly id: number
      readonly text: string
      readonly written?: unknown
    }

let lastId = 0

/** Tells the rows of a list apart while they are edited. */
export function newNodeId(): number {
  return ++lastId
}

export function newGroup(conjunction: Conjunction, items: readonly FilterNode[]): FilterGroup {
  return { kind: 'group', id: newNodeId(), conjunction, items }
}

function nodeOf(written: unknown): FilterNode {
  const [key, ...others] = isFields(written) ? keysOf(written) : []
  if (isFields(written) && others.length === 0 && (key === 'and' || key === 'or' || key === 'not'))
    return { ...newGroup(key, itemsIn(written[key]).map(nodeOf)), written }
  const text = typeof written === 'string' ? written : inlineText(written)
  const condition = typeof written === 'string' ? readCondition(text) : null
  const id = newNodeId()
  return condition === null
    ? { kind: 'expression', id, text, written }
    : { kind: 'condition', id, condition, written }
}

export function readFilters(filters: unknown): FilterGroup {
  if (filters === undefined || filters === null) return newGroup('and', [])
  const node = Array.isArray(filters) ? newGroup('and', filters.map(nodeOf)) : nodeOf(filters)
  return { ...(node.kind === 'group' ? node : newGroup('and', [node])), written: filters }
}

/** Undefined if nothing in it is complete. */
export function writeFilters(node: FilterNode): unknown {
  if (node.written !== undefined) return node.written
  if (node.kind === 'condition') return writeCondition(node.condition) ?? undefined
  if (node.kind === 'expression') return node.text.trim() || undefined
  const items = node.items.map(writeFilters).filter((item) => item !== undefined)
  return items.length === 0 ? undefined : { [node.conjunction]: items }
}

export function countFilters(filters: unknown): number {
  if (typeof filters === 'string') return 1
  const items = isFields(filters) ? Object.values(filters) : Array.isArray(filters) ? filters : []
  return items.reduce((sum: number, item) => sum + countFilters(item), 0)
}
