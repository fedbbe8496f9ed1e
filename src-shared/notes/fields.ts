/**
 * The table of note fields. Windows, the API and exports all use these names. `note.set` can carry any field, and members also
 * keep fields that their app version does not know (replicated/field-map.ts).
 */
import { memoizeWeakly } from '../basics/collections.ts'
import { validateName } from './replicated/command-check.ts'
import {
  type FieldMap,
  type FieldSetting,
  type FieldValue,
  type MergeRule,
  withField,
} from './replicated/field-map.ts'
import { notebookLengthMax } from './replicated/limits.ts'

interface Field<Value> {
  /** The default value. */
  readonly unset: Value
  /** Why a value is invalid, or null. Checked when proposing and when displaying, never in the state machine. */
  readonly validate: (value: unknown) => string | null
  readonly merge: MergeRule
}

function field<Value extends FieldValue | null>(row: Field<Value>): Field<Value> {
  return row
}

function flag(name: string): Field<boolean> {
  return {
    unset: false,
    validate: (value) => (typeof value === 'boolean' ? null : `${name} must be true or false`),
    merge: 'last',
  }
}

const noteFields = {
  /** Pinned notes are listed first. */
  pinned: flag('pinned'),
  /** Becomes a folder in an export; null: no notebook. */
  notebook: field<string | null>({ unset: null, validate: validateNotebook, merge: 'last' }),
  /** One character shown before the title; null: no icon. */
  icon: field<string | null>({ unset: null, validate: validateIcon, merge: 'last' }),
  /** The window lists archived notes apart. Search, links and the API treat them like any other. */
  archived: flag('archived'),
}

type Table = typeof noteFields
export type FieldName = keyof Table

/** The fields as seen by windows, the API and the export manifest. */
export type FieldValues = {
  readonly [N in FieldName]: Table[N] extends Field<infer Value> ? Value : never
}

export const fieldNames = Object.keys(noteFields) as readonly FieldName[]

export function validateField(name: string, value: unknown): string | null {
  return rowOf(name)?.validate(value) ?? null
}

/**
 * The value of every known field. A missing or invalid value is shown as the default. Cached by the immutable field map: the list
 * reads the fields of ten thousand notes repeatedly.
 */
export const fieldsWithDefaults = memoizeWeakly((fields: Readonly<Record<string, unknown>>) => {
  const entries = fieldNames.map((name) => {
    const { unset, validate } = noteFields[name]
    const value = fields[name]
    return [name, value === undefined || validate(value) !== null ? unset : value]
  })
  return Object.fromEntries(entries) as FieldValues
})

/** Picks the properties that are note fields. */
export function fieldsIn<FieldInput extends Partial<FieldValues>>(
  input: FieldInput,
): Pick<FieldInput, FieldName> {
  const given = fieldNames.filter((name) => input[name] !== undefined)
  return Object.fromEntries(given.map((name) => [name, input[name]])) as Pick<FieldInput, FieldName>
}

/** One setting for each given field. A default value unsets the field. */
export function settingsOf(input: Partial<FieldValues>): readonly FieldSetting[] {
  return Object.entries(fieldsIn(input)).map(([field, value]) => {
    return { field, value: value === rowOf(field)?.unset ? null : value }
  })
}

/** The given fields in the form that a note stores. */
export function toStoredFields(input: Partial<FieldValues>): FieldMap {
  return settingsOf(input).reduce(withField, {})
}

/** Fields unknown to this app version use last-writer-wins. */
export function mergeRuleOf(name: string): MergeRule {
  return rowOf(name)?.merge ?? 'last'
}

function rowOf(name: string): Field<unknown> | undefined {
  return Object.hasOwn(noteFields, name) ? noteFields[name as FieldName] : undefined
}

export function validateNotebook(name: unknown): string | null {
  if (name === null) return null
  if (typeof name !== 'string') return 'the notebook must be a string or null'
  if (name.split('/').includes('')) return 'the notebook’s path has an empty name'
  return validateName(name, 'the notebook', notebookLengthMax)
}

/** In UTF-16 units. An emoji sequence needs about twenty; combining marks could make one character arbitrarily long. */
export const iconLengthMax = 32
const visible = /^[\p{L}\p{N}\p{P}\p{S}]/u

export function validateIcon(icon: unknown): string | null {
  if (icon === null) return null
  const isShort = typeof icon === 'string' && icon.length <= iconLengthMax && visible.test(icon)
  const characters = isShort ? [...new Intl.Segmenter().segment(icon)] : []
  return characters.length === 1 ? null : 'an icon must be one character'
}
