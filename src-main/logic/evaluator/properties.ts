/** A note's properties as the values of expressions. */
import type { ValueType } from '../../../src-shared/ipc/views.ts'
import {
  type FrontMatter,
  frontMatterOf,
  isBareLink,
  sourceOf,
} from '../../../src-shared/markdown/front-matter.ts'
import type { YamlScalar, YamlValue } from '../../../src-shared/markdown/yaml/values.ts'
import { readDate } from './dates.ts'
import { entryOf, intern, is, isList, readLink, type Value, type VaultFile } from './values.ts'

/** A value that nests deeper stays text. */
export const propertyDepthMax = 16

export function readProperties(text: string, file: VaultFile | null): Map<string, Value> {
  const matter = frontMatterOf(text)
  const properties = new Map<string, Value>()
  if (matter === null) return properties
  for (const { name, value } of matter.fields) {
    if (!properties.has(name)) properties.set(intern(name), fromProperty(matter, value, file))
  }
  return properties
}

function fromProperty(matter: FrontMatter, value: YamlValue, file: VaultFile | null): Value {
  // YAML sees a map in a template's placeholder.
  const isText =
    matter.source.startsWith('{{', value.from) ||
    isBareLink(matter, value) ||
    nestsDeeper(value, propertyDepthMax)
  return isText ? fromText(sourceOf(matter, value), file) : fromYaml(value, file)
}

function nestsDeeper(value: YamlValue, levels: number): boolean {
  if (value.kind === 'scalar') return false
  const parts = value.kind === 'list' ? value.items : value.fields.map((field) => field.value)
  return levels === 0 || parts.some((part) => nestsDeeper(part, levels - 1))
}

function fromYaml(value: YamlValue, file: VaultFile | null): Value {
  if (value.kind === 'scalar') return fromScalar(value, file)
  if (value.kind === 'list') return value.items.map((item) => fromYaml(item, file))
  const entries = value.fields.map((field) => [field.name, fromYaml(field.value, file)] as const)
  return { kind: 'object', entries: new Map(entries) }
}

function fromScalar({ value, text, style }: YamlScalar, file: VaultFile | null): Value {
  if (typeof value === 'string') return fromText(style === 'block' ? text.trimEnd() : text, file)
  if (typeof value !== 'number') return value
  // A long id would lose its last digits.
  const isWhole = /^(?:[-+]?\d+$|0[xo])/.test(text)
  return (isWhole ? Number.isSafeInteger(value) : Number.isFinite(value)) ? value : text
}

function fromText(text: string, file: VaultFile | null): Value {
  return readLink(text, file) ?? readDate(text) ?? text
}

/** Null for an empty value or a template's placeholder, which say nothing of the type. */
function valueTypeOf(value: Value): ValueType | null {
  if (value === null || (typeof value === 'string' && /^(?:$|\{\{|<%)/.test(value))) return null
  if (isList(value)) return 'list'
  if (is(value, 'date')) return value.hasTime ? 'datetime' : 'date'
  return typeof value === 'number' ? 'number' : typeof value === 'boolean' ? 'checkbox' : 'text'
}

/** The type of a property is that of most of its first values. */
const samplesMax = 50

export function commonType(values: Iterable<Value>): ValueType | null {
  const counts = new Map<ValueType, number>()
  let samples = 0
  for (const value of values) {
    const type = valueTypeOf(value)
    if (type === null) continue
    counts.set(type, (counts.get(type) ?? 0) + 1)
    if (++samples === samplesMax) break
  }
  // A text loses a tie, because it may be a mistyped number or date.
  const weight = ([type, count]: [ValueType, number]): number => count - (type === 'text' ? 0.5 : 0)
  return [...counts].sort((a, b) => weight(b) - weight(a))[0]?.[0] ?? null
}

/** The number of notes that have a value for this property, if it is 0 or 1; null if there are more. */
export function fewValuesOf(files: readonly VaultFile[], name: string): number | null {
  let count = 0
  for (const file of files) {
    if (valueTypeOf(entryOf(file.properties, name) ?? null) !== null && ++count > 1) return null
  }
  return count
}

export function propertyType(files: readonly VaultFile[], name: string): ValueType | null {
  if (/^(?:tags|aliases|cssclasses)$/i.test(name)) return 'list'
  function* values(): Generator<Value> {
    for (const file of files) {
      const value = entryOf(file.properties, name)
      if (value !== undefined) yield value
    }
  }
  return commonType(values())
}
