/** When two values are the same. */
import { foldName } from '../../../src-shared/notes/scope.ts'
import { readDate, totalMs } from './dates.ts'
import { memoize } from './memoized.ts'
import { readNumber, textOf } from './text.ts'
import { is, isList, linkNamed, readLink, type Value, type Vault } from './values.ts'

const quicklyFolded = memoize(foldName)

export function areEqual(vault: Vault, a: Value, b: Value): boolean {
  if (a === b) return true
  if (a === null || b === null) return false
  if (isList(a) && isList(b))
    return a.length === b.length && a.every((item, at) => areEqual(vault, item, b[at] ?? null))
  return isSame(vault, a, b) || (typeof b !== 'string' && isSame(vault, b, a))
}

/** Knows each pair of types in one order only. */
function isSame(vault: Vault, a: NonNullable<Value>, b: NonNullable<Value>): boolean {
  if (typeof a === 'number') return typeof b === 'string' && readNumber(b) === a
  if (typeof a !== 'object') return false
  // Notes differ in whether they write one value as a list.
  if (isList(a)) return a.length === 1 && areEqual(vault, a[0] ?? null, b)
  switch (a.kind) {
    case 'date':
      return a.ms === (typeof b === 'string' ? readDate(b)?.ms : is(b, 'date') && b.ms)
    case 'duration':
      return totalMs(a) === (is(b, 'duration') ? totalMs(b) : b)
    case 'tag':
      return (typeof b === 'string' || is(b, 'tag')) && foldName(a.text) === foldName(tagName(b))
    case 'file':
      return a.path === b
    case 'link': {
      const other = typeof b === 'string' ? (readLink(b, a.from) ?? linkNamed(b, a.from)) : b
      if (is(other, 'file')) return vault.resolve(a) === other
      if (!is(other, 'link')) return false
      const target = vault.resolve(a)
      if (target !== vault.resolve(other)) return false
      return target !== null || quicklyFolded(a.name) === quicklyFolded(other.name)
    }
    case 'object':
      return is(b, 'object') && keyOf(vault, a) === keyOf(vault, b)
    default:
      return (typeof b === 'string' || is(b, a.kind)) && a.text === textOf(b)
  }
}

export function tagName(value: Value): string {
  const text = textOf(value)
  return text.startsWith('#') ? text.slice(1) : text
}

/** Whether a tag or a notebook is `parent` itself or nested in it. */
export function isWithin(name: string, parent: string): boolean {
  if (name === parent) return true
  const inner = quicklyFolded(name)
  const outer = quicklyFolded(parent)
  return inner.startsWith(outer) && (inner.length === outer.length || inner[outer.length] === '/')
}

/** Whether the list contains the value, by `areEqual`. A nested tag also matches its parents, and no list contains null. */
export function hasItem(vault: Vault, list: readonly Value[], wanted: Value): boolean {
  if (wanted === null) return false
  return list.some((item) =>
    is(item, 'tag') ? isWithin(item.text, tagName(wanted)) : areEqual(vault, item, wanted),
  )
}

/** Equal for the same values of one type, and for a link and its file. For groups and for `unique`. */
export function keyOf(vault: Vault, value: Value): string {
  if (typeof value === 'string') return `s${value.length} ${value}`
  if (typeof value !== 'object' || value === null) return String(value)
  if (isList(value)) return `[${value.map((item) => keyOf(vault, item)).join()}]`
  switch (value.kind) {
    case 'date':
      return `d${value.ms}`
    case 'duration':
      return `t${totalMs(value)}`
    case 'file':
      return `f${keyOf(vault, value.path)}`
    case 'link': {
      const file = vault.resolve(value)
      return file === null ? `l${keyOf(vault, foldName(value.name))}` : keyOf(vault, file)
    }
    case 'object': {
      const entries = Array.from(value.entries, (entry) => keyOf(vault, entry))
      return `{${entries.sort().join()}}`
    }
    default:
      return value.kind + keyOf(vault, value.kind === 'tag' ? foldName(value.text) : value.text)
  }
}

export function distinct(vault: Vault, list: readonly Value[]): readonly Value[] {
  const seen = new Set<string>()
  return list.filter((item) => seen.size < seen.add(keyOf(vault, item)).size)
}

/** A path, or a part of one, with the spaces that an import leaves in the names of notebooks. */
export const withNotebookSpaces = memoize((path: string): string =>
  path.replace(/(?<=\S)\s+(?=\S)/g, ' ').replace(/ ?\/ ?/g, '/'),
)
