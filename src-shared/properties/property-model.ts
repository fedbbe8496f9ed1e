/** Reads front matter as typed properties, each with the place of its source, so that an edit can leave every other byte alone. */

import { isMap, isScalar, isSeq, type Pair, type ParsedNode, parseDocument } from 'yaml'
import { t } from '../i18n/translate.ts'
import { frontMatterOf } from '../markdown/front-matter.ts'
import type { Span } from '../markdown/span.ts'
import { isTooDeep } from '../markdown/yaml-depth.ts'

export type PropertyType = 'text' | 'list' | 'number' | 'date' | 'datetime' | 'checkbox'

export interface Scalar extends Span {
  readonly text: string
  readonly style: 'plain' | 'single' | 'double' | 'block'
}

export type Value =
  | { readonly kind: 'empty' }
  | {
      readonly kind: 'scalar'
      readonly type: Exclude<PropertyType, 'list'>
      readonly scalar: Scalar
    }
  | { readonly kind: 'list'; readonly items: readonly Scalar[]; readonly isFlow: boolean }
  /** Nested maps, aliases and tagged values. They are edited as source. */
  | { readonly kind: 'other' }

export interface Property {
  readonly name: string
  readonly nameSpan: Span
  /** Just behind the colon. */
  readonly colon: number
  /** Empty, at the colon, if there is no value. */
  readonly valueSpan: Span
  readonly value: Value
}

export interface Properties {
  /** The front matter with its fences. It begins the note, so offsets in it are offsets in the note. */
  readonly source: string
  /** Where the closing fence begins. */
  readonly closing: number
  readonly lineEnd: string
  readonly list: readonly Property[]
  /** Why the YAML cannot be shown as properties; null if it can. */
  readonly problem: string | null
}

/** Null if the text has no front matter. */
export function readProperties(text: string): Properties | null {
  const end = frontMatterOf(text)?.end
  if (end === undefined) return null
  const source = text.slice(0, end)
  const begin = source.indexOf('\n') + 1
  if (begin === 0) return null
  const closing = source.lastIndexOf('\n', end - 2) + 1
  const lineEnd = source[begin - 2] === '\r' ? '\r\n' : '\n'
  const invalid = (problem: string): Properties => ({ source, closing, lineEnd, list: [], problem })
  if (isTooDeep(source)) return invalid(t('Invalid properties: the values are nested too deeply.'))
  // With the opening fence, which is YAML's own start of a document.
  const { contents, errors } = parseDocument(source.slice(0, closing), {
    logLevel: 'silent',
    prettyErrors: false,
  })
  const [error] = errors
  if (error !== undefined) {
    const line = source.slice(0, Math.min(error.pos[0], closing - 1)).split('\n').length
    const isTwice = error.code === 'DUPLICATE_KEY'
    return invalid(
      isTwice
        ? t('Invalid properties: line {line} repeats a name.', { line })
        : t('Invalid properties: line {line} isn’t valid YAML.', { line }),
    )
  }
  const isBlank = contents === null || (isScalar(contents) && contents.source === '')
  if (isBlank) return { source, closing, lineEnd, list: [], problem: null }
  const pairs = isMap(contents) && contents.flow !== true ? contents.items : null
  const list = pairs?.flatMap((pair) => readProperty(source, pair) ?? []) ?? []
  if (list.length !== pairs?.length)
    return invalid(t('Invalid properties: expected a list of names and values.'))
  return { source, closing, lineEnd, list, problem: null }
}

function readProperty(source: string, pair: Pair<ParsedNode, ParsedNode | null>): Property | null {
  const { key, value: node } = pair
  if (!isScalar(key)) return null
  const nameSpan = { from: key.range[0], to: key.range[1] }
  const gap = /^[ \t]*:/.exec(source.slice(nameSpan.to, nameSpan.to + 100))?.[0]
  if (gap === undefined) return null
  const colon = nameSpan.to + gap.length
  const name = key.source
  if (node === null || node.range[0] === node.range[1]) {
    const kind = node?.anchor === undefined && node?.tag === undefined ? 'empty' : 'other'
    return { name, nameSpan, colon, valueSpan: { from: colon, to: colon }, value: { kind } }
  }
  const value = readValue(source, node)
  const last = value.kind === 'list' && !value.isFlow ? value.items.at(-1) : undefined
  const { from, to } = spanOf(source, node)
  return { name, nameSpan, colon, valueSpan: { from, to: last?.to ?? to }, value }
}

function spanOf(source: string, { range: [from, to] }: ParsedNode): Span {
  return { from, to: from + source.slice(from, to).trimEnd().length }
}

const styles: Readonly<Record<string, Scalar['style']>> = {
  PLAIN: 'plain',
  QUOTE_SINGLE: 'single',
  QUOTE_DOUBLE: 'double',
}

function readScalar(source: string, node: unknown): Scalar | null {
  if (!isScalar(node) || node.tag !== undefined || node.anchor !== undefined) return null
  const style = styles[node.type ?? ''] ?? 'block'
  const written = node.value === null ? '' : (node.source ?? '')
  const text = style === 'block' ? written.trimEnd() : written
  return { ...spanOf(source, node as ParsedNode), text, style }
}

function readValue(source: string, node: ParsedNode): Value {
  if (isSeq(node) && node.tag === undefined && node.anchor === undefined) {
    const items = node.items.flatMap((item) => readScalar(source, item) ?? [])
    const isFlat = items.length === node.items.length && items.every((i) => i.style !== 'block')
    return isFlat ? { kind: 'list', items, isFlow: node.flow === true } : { kind: 'other' }
  }
  const scalar = readScalar(source, node)
  if (scalar === null || !isScalar(node)) return { kind: 'other' }
  if (typeof node.value === 'boolean') return { kind: 'scalar', type: 'checkbox', scalar }
  if (typeof node.value === 'number') return { kind: 'scalar', type: 'number', scalar }
  return { kind: 'scalar', type: dateTypeOf(scalar.text) ?? 'text', scalar }
}

export function dateTypeOf(text: string): 'date' | 'datetime' | null {
  const [, day, time] = /^(\d{4}-\d\d-\d\d)(T(?:[01]\d|2[0-3])(?::[0-5]\d){1,2})?$/.exec(text) ?? []
  const parsed = new Date(`${day}T00:00Z`)
  if (Number.isNaN(parsed.getTime()) || parsed.toISOString().slice(0, 10) !== day) return null
  return time === undefined ? 'date' : 'datetime'
}

const listNames = new Set(['tags', 'aliases', 'cssclasses'])

/** Null for a value that is edited as source. */
export function typeOf({ name, value }: Property): PropertyType | null {
  switch (value.kind) {
    case 'empty':
      return listNames.has(name.toLowerCase()) ? 'list' : 'text'
    case 'scalar':
      return value.type
    case 'list':
      return 'list'
    case 'other':
      return null
  }
}
