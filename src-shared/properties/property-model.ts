/** Reads front matter as typed properties, each with its source range, so that an edit can leave every other byte alone. */

import { lineBreakOrCrOf } from '../basics/line-break.ts'
import { t } from '../i18n/translate.ts'
import { frontMatterOf } from '../markdown/front-matter.ts'
import type { Span } from '../markdown/span.ts'
import type { YamlProblem } from '../markdown/yaml/library.ts'
import type { Field, YamlScalar, YamlValue } from '../markdown/yaml/values.ts'

export type PropertyType = 'text' | 'list' | 'number' | 'date' | 'datetime' | 'checkbox'

export interface Scalar extends Span {
  readonly text: string
  readonly style: 'plain' | 'single' | 'double' | 'block'
}

type Value =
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
  /** The line of the problem, counted from 1. */
  readonly problemLine?: number
}

/** Null if the text has no front matter. */
export function readProperties(text: string): Properties | null {
  const matter = frontMatterOf(text)
  if (matter === null) return null
  const { source, fields, problem } = matter
  const closing = matter.content.to
  const lineEnd = lineBreakOrCrOf(source)
  const list = fields.flatMap((field) => readProperty(field) ?? [])
  const hasBraces = fields.length === 0 && /^[ \t]*[^\s#]/m.test(source.slice(3, closing))
  if (problem === null && list.length === fields.length && !hasBraces)
    return { source, closing, lineEnd, list, problem: null }
  const { kind, at } = problem ?? { kind: 'no-names', at: 0 }
  const line = source.slice(0, Math.min(at, closing - lineEnd.length)).split(/\r\n?|\n/).length
  return { source, closing, lineEnd, list: [], problem: explain(kind, line), problemLine: line }
}

function explain(kind: YamlProblem['kind'], line: number): string {
  switch (kind) {
    case 'syntax':
      return t('Invalid properties: line {line} isn’t valid YAML.', { line })
    case 'repeated-name':
      return t('Invalid properties: line {line} repeats a name.', { line })
    case 'no-break-space':
      return t('Invalid properties: replace the no-break space in line {line} with a plain one.', {
        line,
      })
    case 'too-deep':
      return t('Invalid properties: the values are nested too deeply.')
    case 'no-names':
      return t('Invalid properties: expected a list of names and values.')
  }
}

function readProperty({ name, nameSpan, colon, value }: Field): Property | null {
  if (colon === null) return null
  const valueSpan = { from: value.from, to: value.to }
  return { name, nameSpan, colon, valueSpan, value: readValue(value) }
}

function readScalar({ from, to, style, text, value }: YamlScalar): Scalar {
  const written = value === null ? '' : text
  return { from, to, style, text: style === 'block' ? written.trimEnd() : written }
}

function readValue(value: YamlValue): Value {
  if (value.mark !== null || value.kind === 'map') return { kind: 'other' }
  if (value.kind === 'list') {
    const items = value.items.flatMap((item) =>
      item.kind === 'scalar' && item.mark === null && item.style !== 'block'
        ? readScalar(item)
        : [],
    )
    const isFlat = items.length === value.items.length
    return isFlat ? { kind: 'list', items, isFlow: value.isFlow } : { kind: 'other' }
  }
  if (value.from === value.to) return { kind: 'empty' }
  const scalar = readScalar(value)
  if (typeof value.value === 'boolean') return { kind: 'scalar', type: 'checkbox', scalar }
  if (typeof value.value === 'number') return { kind: 'scalar', type: 'number', scalar }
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
