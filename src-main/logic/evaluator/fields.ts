/** `value.name` and `value[index]`. What a value lacks is null. Nothing here reads a JavaScript property by a user's name. */
import { fileNameOf } from '../../../src-shared/basics/paths.ts'
import { durationIn, fromEpoch } from './dates.ts'
import { entryOf, isList, type Value, type Vault, type VaultFile } from './values.ts'

const dateOf = (iso: string): Value => (iso === '' ? null : fromEpoch(Date.parse(iso)))

export const fileFields = new Map<string, (file: VaultFile, vault: Vault) => Value>([
  ['name', (file) => file.name],
  [
    'basename',
    ({ name, ext, target }) =>
      target.kind === 'note' || ext === '' ? name : name.slice(0, -ext.length - 1),
  ],
  ['fullname', ({ path }) => fileNameOf(path)],
  ['path', (file) => file.path],
  ['folder', (file) => file.folder],
  ['ext', (file) => file.ext],
  ['size', (file) => file.size],
  ['ctime', (file) => dateOf(file.createdAt)],
  ['mtime', (file) => dateOf(file.updatedAt)],
  ['tags', (file) => file.tags],
  ['links', (file) => file.links],
  ['embeds', (file) => file.embeds],
  ['backlinks', (file, vault) => vault.backlinks(file)],
  ['properties', (file) => file.properties],
  ['file', (file) => file],
])

const dateFields = new Map<string, (date: Date) => number>([
  ['year', (date) => date.getUTCFullYear()],
  ['month', (date) => date.getUTCMonth() + 1],
  ['day', (date) => date.getUTCDate()],
  ['hour', (date) => date.getUTCHours()],
  ['minute', (date) => date.getUTCMinutes()],
  ['second', (date) => date.getUTCSeconds()],
  ['millisecond', (date) => date.getUTCMilliseconds()],
])

/** No built-in field has a longer name. */
const builtInLengthMax = 'milliseconds'.length

/** Names ignore case. */
export function fieldOf(vault: Vault, value: Value, written: string): Value {
  const name = written.length > builtInLengthMax ? written : written.toLowerCase()
  if (typeof value === 'string' || isList(value)) return name === 'length' ? value.length : null
  if (typeof value !== 'object' || value === null) return null
  switch (value.kind) {
    case 'object':
      return entryOf(value, written) ?? null
    case 'file':
      return fileFields.get(name)?.(value, vault) ?? null
    case 'link':
      return fieldOf(vault, vault.resolve(value), name)
    case 'date':
      return dateFields.get(name)?.(new Date(value.ms)) ?? null
    case 'duration':
      return durationIn(value, name)
    default:
      return fieldOf(vault, value.text, name)
  }
}

export function itemOf(vault: Vault, value: Value, index: Value): Value {
  if (typeof index === 'string') return fieldOf(vault, value, index)
  if (typeof index !== 'number') return null
  return typeof value === 'string' || isList(value) ? (value[index] ?? null) : null
}
