/**
 * A note's properties as values. Each key is read by itself, so that a bad one hides no other. The usual forms are read without the
 * YAML library, which would take seconds for 10,000 notes.
 */
import { isMap, isScalar, isSeq, parseDocument } from 'yaml'
import type { ValueType } from '../ipc/views.ts'
import { frontMatterOf, namesIn } from '../markdown/front-matter.ts'
import { readDate } from './dates.ts'
import { readNumber } from './text.ts'
import { entryOf, interned, is, isList, readLink, type Value, type VaultFile } from './values.ts'
import { isNestedDeeper } from './yaml-depth.ts'

/** A value that nests deeper stays text. */
export const propertyDepthMax = 16

export function readProperties(text: string, file: VaultFile | null): Map<string, Value> {
  const matter = frontMatterOf(text)
  const properties = new Map<string, Value>()
  if (matter === null) return properties
  const names = namesIn(matter)
  matter.fields.forEach(({ head, lines }, at) => {
    const name = interned(names[at] ?? '')
    if (!properties.has(name)) properties.set(name, readField(head, lines.slice(1), file))
  })
  return properties
}

function readField(head: string, more: readonly string[], file: VaultFile | null): Value {
  const rest = more.filter((line) => line.trim() !== '')
  if (rest.length === 0) {
    const scalar = simpleScalar(head, file)
    if (scalar !== undefined) return scalar
    if (head === '[]') return []
    // YAML would see a list in a list, and in a template's placeholder a map.
    const meant = readLink(head, file) ?? (head.startsWith('{{') ? head : null)
    if (meant !== null) return meant
    const items = /^\[([^[\]{}]*)\]$/.exec(head)?.[1]?.split(',')
    const list = items && simpleList(items, file)
    if (list !== undefined && !list.includes(null)) return list
  } else if (head === '') {
    const dash = /^ *- /.exec(rest[0] ?? '')?.[0]
    const isFlat = dash !== undefined && rest.every((line) => line.startsWith(dash))
    const list = isFlat
      ? simpleList(
          rest.map((line) => line.slice(dash.length)),
          file,
        )
      : undefined
    if (list !== undefined) return list
  }
  return readYaml(head, more, file)
}

function simpleList(items: readonly string[], file: VaultFile | null): Value[] | undefined {
  const values = items.map((item) => simpleScalar(item.trim(), file))
  return values.includes(undefined) ? undefined : (values as Value[])
}

const needsYaml = /^[,[\]{}#&*!|>'"%@`]|^[-?](?:\s|$)|:(?:\s|$)|\s#/

/** Undefined: it is not one of the usual forms. */
function simpleScalar(source: string, file: VaultFile | null): Value | undefined {
  if (/^(?:"[^"\\]*"|'[^']*')$/.test(source)) return fromText(source.slice(1, -1), file)
  return needsYaml.test(source) ? undefined : fromPlain(source, file)
}

function fromPlain(text: string, file: VaultFile | null): Value {
  if (/^(?:|~|null|Null|NULL)$/.test(text)) return null
  if (/^(?:true|True|TRUE|false|False|FALSE)$/.test(text)) return /^t/i.test(text)
  const number = readNumber(text)
  // A long id would lose its last digits.
  const isExact = number !== null && (Number.isSafeInteger(number) || !/^[-+]?\d+$/.test(text))
  return isExact ? number : fromText(text, file)
}

function fromText(text: string, file: VaultFile | null): Value {
  return readLink(text, file) ?? readDate(text) ?? text
}

function readYaml(head: string, more: readonly string[], file: VaultFile | null): Value {
  const yaml = `value: ${head}\n${more.map((line) => line.replace(/^[\]}]/, ' $&')).join('\n')}\n`
  const asText = () => [head, ...more.map((line) => line.trim())].join(' ').trim()
  if (isNestedDeeper(yaml, propertyDepthMax + 1)) return asText()
  const options = { schema: 'failsafe', uniqueKeys: false, prettyErrors: false } as const
  const document = parseDocument(yaml, { ...options, logLevel: 'silent' })
  if (document.errors.length > 0) return asText()
  const convert = (node: unknown): Value => {
    if (isSeq(node)) return node.items.map(convert)
    if (isMap(node)) {
      const entries = node.items.map(({ key, value }) => [String(key), convert(value)] as const)
      return { kind: 'object', entries: new Map(entries) }
    }
    if (!isScalar(node)) return null
    const text = String(node.value ?? '')
    return node.type === 'PLAIN' && node.tag === undefined
      ? fromPlain(text, file)
      : fromText(node.type?.startsWith('BLOCK') ? text.trimEnd() : text, file)
  }
  return convert(document.get('value', true))
}

/** Null for an empty value or a template's placeholder, which say nothing of the type. */
export function valueTypeOf(value: Value): ValueType | null {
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

/** Null: several notes have a value there. */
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
