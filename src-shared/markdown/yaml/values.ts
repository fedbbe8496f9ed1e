/** The result of reading front matter: YAML values, each with its source range. */
import type { Span } from '../span.ts'

interface Written extends Span {
  /** An alias has its own span, and the parts of the value that it repeats. The span leaves out an anchor or a tag. */
  readonly mark: 'anchor' | 'tag' | 'alias' | null
}

export interface YamlScalar extends Written {
  readonly kind: 'scalar'
  readonly style: 'plain' | 'single' | 'double' | 'block'
  /** Without quotes and escapes, but not converted: `1.50` and `null` stay as they are. */
  readonly text: string
  readonly value: string | number | boolean | null
}

export interface YamlList extends Written {
  readonly kind: 'list'
  readonly isFlow: boolean
  readonly items: readonly YamlValue[]
}

interface YamlMap extends Written {
  readonly kind: 'map'
  readonly fields: readonly Field[]
}

export type YamlValue = YamlScalar | YamlList | YamlMap

export interface Field {
  readonly name: string
  /** The name in lower case. */
  readonly key: string
  readonly nameSpan: Span
  /** Just behind the colon. Null in a map between braces, and for a name after `?`. */
  readonly colon: number | null
  /** A missing value is an empty scalar at the colon. */
  readonly value: YamlValue
}

export function fieldOf(
  name: string,
  nameSpan: Span,
  colon: number | null,
  value: YamlValue,
): Field {
  return { name, key: name.toLowerCase(), nameSpan, colon, value }
}

/** By YAML 1.2's core schema. */
export function plainValue(text: string): YamlScalar['value'] {
  if (!/^(?:[-+.~\dnNtTfF]|$)/.test(text)) return text
  if (/^(?:|~|null|Null|NULL)$/.test(text)) return null
  if (/^(?:true|True|TRUE|false|False|FALSE)$/.test(text)) return /^t/i.test(text)
  if (/^(?:[-+]?(?:\d+(?:\.\d*)?|\.\d+)(?:[eE][-+]?\d+)?|0o[0-7]+|0x[\da-fA-F]+)$/.test(text))
    return Number(text)
  if (/^[-+]?\.(?:inf|Inf|INF)$/.test(text)) return text.startsWith('-') ? -Infinity : Infinity
  return /^\.(?:nan|NaN|NAN)$/.test(text) ? Number.NaN : text
}

export function plainScalar(text: string, from: number, to = from + text.length): YamlScalar {
  return { kind: 'scalar', style: 'plain', text, value: plainValue(text), from, to, mark: null }
}

export function listOf(items: readonly YamlValue[], isFlow: boolean, span: Span): YamlList {
  return { kind: 'list', items, isFlow, from: span.from, to: span.to, mark: null }
}

/** Every scalar that is written in the value. */
export function scalarsIn(value: YamlValue): readonly YamlScalar[] {
  if (value.mark === 'alias') return []
  if (value.kind === 'scalar') return [value]
  const parts = value.kind === 'list' ? value.items : value.fields.map((field) => field.value)
  return parts.flatMap(scalarsIn)
}

/** The end of a span without the white space that YAML ignores, which a no-break space is not. */
export function trimmedEnd(source: string, from: number, to: number): number {
  let end = to
  while (end > from && ' \t\r\n'.includes(source.charAt(end - 1))) end--
  return end
}

export function lineStart(source: string, at: number): number {
  let start = at
  while (start > 0 && !'\r\n'.includes(source.charAt(start - 1))) start--
  return start
}

/** Before the line's end. */
export function lineEnd(source: string, at: number): number {
  return at + source.slice(at).search(/[\r\n]|$/)
}

/** YAML ends a line at CR alone too, but its library does not. Offsets stay as they are. */
export function withoutLoneCr(source: string): string {
  return source.includes('\r') ? source.replace(/\r(?!\n)/g, '\n') : source
}
