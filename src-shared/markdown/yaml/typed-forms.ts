/**
 * Reads unquoted titles, aliases and tags as they were typed. YAML would take `#12` for a comment, `!urgent` for a type and `&more` for an
 * anchor, and drop them.
 */
import type { Span } from '../span.ts'
import { flowList, flowTokenOf, link } from './lenient-forms.ts'
import { parseYaml } from './library.ts'
import { usualScalar } from './usual-forms.ts'
import {
  type Field,
  lineEnd,
  lineStart,
  plainScalar,
  trimmedEnd,
  withoutLoneCr,
  type YamlList,
  type YamlValue,
} from './values.ts'

export type TypedKind = 'title' | 'aliases' | 'tags'

/** Null for a property that is read as YAML. */
export function typedKindOf(name: string): TypedKind | null {
  const key = name.toLowerCase()
  if (key === 'title') return key
  if (key === 'aliases' || key === 'alias') return 'aliases'
  return key === 'tags' || key === 'tag' ? 'tags' : null
}

/** In tags, and in place of a list. */
const remark = /(?:^|\s)#+(?!\S)/

/** Whether YAML's comment would be read as part of this property. `isAlone`: no unquoted value stands before it. */
export function isReadAsValue(name: string, comment: string, isAlone: boolean): boolean {
  const kind = typedKindOf(name)
  if (kind === null || !/^[ \t]*#/.test(comment)) return false
  const isRemark = comment.trimStart().search(remark) === 0
  return !isRemark || kind === 'title' || (kind === 'aliases' && !isAlone)
}

export function typedField(source: string, field: Field, kind = typedKindOf(field.key)): Field {
  const { colon, value } = field
  if (kind === null || colon === null || value.mark === 'alias') return field
  return { ...field, value: typedValue(source, colon, value, kind) }
}

function typedValue(source: string, colon: number, value: YamlValue, kind: TypedKind): YamlValue {
  const head = source.slice(colon, lineEnd(source, colon))
  const isBelow = value.from > colon + head.length
  const isRemark = head.trimStart().search(remark) === 0
  const start = isBelow && (isRemark || head.trim() === '') ? lineStart(source, value.from) : colon
  if (value.kind === 'list' && !value.isFlow) return typedItems(source, value, kind)
  if (kind !== 'title' && isRemark && value.from === value.to) return value
  const isPlain = value.kind === 'scalar' && value.style === 'plain'
  if (isBelow && !isPlain && value.kind !== 'list') return value
  const whole = kind === 'title' && !isBelow ? wholeLines(source, start, value, kind) : value
  if (whole !== value || value.kind === 'map') return whole
  const isText = kind === 'title' && value.kind === 'scalar'
  const list = isText ? null : typedFlowList(source, value, kind)
  return list ?? (value.kind === 'list' ? value : wholeLines(source, start, value, kind))
}

function typedItems(source: string, list: YamlList, kind: TypedKind): YamlList {
  const items = list.items.map((item) => {
    const line = lineStart(source, item.from)
    const dash = /^\s*-(?!\S)/.exec(source.slice(line, item.from))?.[0] ?? ''
    const isNested = item.kind !== 'scalar' && lineEnd(source, item.from) < item.to
    if (isNested || item.mark === 'alias') return item
    // `- Dune: Messiah` is a map to YAML.
    const text =
      item.kind === 'map' ? plainScalar(source.slice(item.from, item.to), item.from) : item
    return wholeLines(source, line + dash.length, text, kind)
  })
  return { ...list, items, to: Math.max(list.to, items.at(-1)?.to ?? 0) }
}

/** From `start` to the end of the value's last line. The value itself if it is quoted, or YAML has dropped nothing. */
function wholeLines(source: string, start: number, value: YamlValue, kind: TypedKind): YamlValue {
  if (value.kind === 'scalar' && value.style === 'block' && value.text !== '') return value
  const end = lineEnd(source, value.to)
  const from = start + source.slice(start, end).search(/\S|$/)
  if (value.kind === 'scalar' && value.style !== 'plain' && from === value.from) return value
  const typed = typedScalar(source, { from, to: end }, kind)
  const isSame = typed.from >= value.from && typed.to === value.to
  return isSame || typed.from === typed.to ? value : typed
}

function typedScalar(source: string, { from, to }: Span, kind: TypedKind): YamlValue {
  const lines = source.slice(from, to).split(/[\r\n]+/)
  const kept = kind === 'tags' ? lines.map((line) => line.split(remark, 1)[0] ?? '') : lines
  const cut = (lines.at(-1)?.length ?? 0) - (kept.at(-1)?.length ?? 0)
  const text = kept.map((line) => line.trim()).join(' ')
  return plainScalar(text, from, trimmedEnd(source, from, to - cut))
}

/** ` # ` belongs to an item only before the closing bracket. */
const typedToken = flowTokenOf(String.raw`${link}|[^\s#,[\]{}]|#(?=[^\s#]|[^[\n]{0,200}\])`)

/** Null unless the value is a list between brackets of which YAML may have dropped a word. */
function typedFlowList(source: string, value: YamlValue, kind: TypedKind): YamlValue | null {
  const written = source.slice(value.from, value.to)
  if (value.mark !== null || !/^\[(?!\[)/.test(written)) return null
  if (value.kind === 'list' && !/[\s,[](?:#[^\s#]|[!&?])|:[\s,\]]/.test(written)) return null
  const text = withoutLoneCr(source)
  return flowList(text, value, typedToken, (span) => {
    const item = text.slice(span.from, span.to)
    if (!/^["']/.test(item)) return typedScalar(text, span, kind)
    const usual = usualScalar(item, span.from)
    if (usual !== null) return usual
    const parsed = parseYaml(text, span)
    return parsed.ok ? parsed.value : plainScalar(item, span.from)
  })
}
