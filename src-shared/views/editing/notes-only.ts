/** The filter that keeps attachments out of a view spec. The toolbar shows it as a checkbox, apart from the user's own filters. */
import { isFields } from '../../basics/json.ts'
import { fieldsIn, keysOf } from './yaml-data.ts'

const notesOnlyFilter = 'file.ext == "md"'

export interface SharedFilters {
  readonly isNotesOnly: boolean
  /** Undefined: there are none. */
  readonly others: unknown
}

function allOf(filters: unknown): readonly unknown[] | null {
  const { and } = fieldsIn(filters)
  return Array.isArray(and) && keysOf(fieldsIn(filters)).length === 1 ? and : null
}

function isOneGroup(items: readonly unknown[]): boolean {
  return items.length === 1 && isFields(items[0])
}

export function splitFilters(filters: unknown): SharedFilters {
  const [first, ...rest] = allOf(filters) ?? [filters]
  if (first !== notesOnlyFilter) return { isNotesOnly: false, others: filters ?? undefined }
  const others = rest.length === 0 ? undefined : isOneGroup(rest) ? rest[0] : { and: rest }
  return { isNotesOnly: true, others }
}

export function joinFilters({ isNotesOnly, others }: SharedFilters): unknown {
  if (!isNotesOnly) return others
  const items = others === undefined ? [] : allOf(others)
  return { and: [notesOnlyFilter, ...(items === null || isOneGroup(items) ? [others] : items)] }
}
