/**
 * A note's fields as names and scalar values, whether or not this app version knows them. Values are validated in ../fields.ts
 * and not here, because members with different app versions would diverge.
 */
import { isFields } from '../../basics/json.ts'

export type FieldValue = string | number | boolean

/** Sorted by name. Unset fields are absent. */
export type FieldMap = Readonly<Record<string, FieldValue>>

/** How a new value combines with the old one. `last`: the later in the log wins. A new rule needs a new format version. */
export type MergeRule = 'last'

export function isMergeRule(value: unknown): value is MergeRule {
  return value === 'last'
}

const namePattern = /^[a-z][A-Za-z]{0,31}$/

export function isFieldName(value: unknown): value is string {
  return typeof value === 'string' && namePattern.test(value)
}

export function isFieldValue(value: unknown): value is FieldValue {
  return typeof value === 'string' || typeof value === 'boolean' || Number.isFinite(value)
}

/** A null value unsets the field. */
export interface FieldSetting {
  readonly field: string
  readonly value: FieldValue | null
}

/** The same map when nothing changes. */
export function withField(fields: FieldMap, { field, value }: FieldSetting): FieldMap {
  const before = Object.hasOwn(fields, field) ? fields[field] : null
  if (before === value) return fields
  const { [field]: _before, ...others } = fields
  return value === null ? others : inOrder({ ...others, [field]: value })
}

export function inOrder(fields: FieldMap): FieldMap {
  return Object.fromEntries(Object.entries(fields).sort(([a], [b]) => (a < b ? -1 : 1)))
}

/** Null if malformed. */
export function readFieldMap(value: unknown): FieldMap | null {
  if (!isFields(value)) return null
  const all = Object.entries(value)
  const areSound = all.every(([name, each]) => isFieldName(name) && isFieldValue(each))
  return areSound ? inOrder(value as FieldMap) : null
}
