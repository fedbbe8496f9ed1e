/** Reads what was meant by an entry that is not valid YAML, such as `up: [[A]], [[B]]` or `- @home`. */
import type { Span } from '../span.ts'
import { type Entry, isBlankOrComment, type Line, nameAt, quoted } from './entries.ts'
import { usualScalar } from './usual-forms.ts'
import { type Field, fieldOf, listOf, plainScalar, trimmedEnd, type YamlValue } from './values.ts'

export interface PartReader {
  /** Null unless the span is valid YAML by itself. */
  value(span: Span): YamlValue | null
  fields(lines: readonly Line[], end: number): readonly Field[]
}

export function lenientField(source: string, entry: Entry, parts: PartReader): Field {
  const { nameSpan, colon } = entry
  const key = itemAt(source, nameSpan, parts)
  const name = key.kind === 'scalar' ? key.text : source.slice(key.from, key.to)
  return fieldOf(name, nameSpan, colon, lenientValue(source, entry, parts))
}

const isItem = ({ text }: Line): boolean => /^[ \t]*-(?![^ \t])/.test(text)

function lenientValue(source: string, entry: Entry, parts: PartReader): YamlValue {
  const { head, colon } = entry
  const lines = entry.below.filter(({ text }) => !isBlankOrComment(text))
  const first = isBlankOrComment(head) ? lines[0] : { from: colon, text: head }
  if (first === undefined) return plainScalar('', colon)
  const last = lines.at(-1) ?? first
  const from = first.from + first.text.search(/[^ \t]/)
  const span = { from, to: trimmedEnd(source, from, last.from + last.text.length) }
  if (first.from > colon && isItem(first)) return blockList(source, lines, span, parts)
  if (first.from > colon && /^ +[^[{ ]/.test(first.text) && nameAt(first.text.trim()) !== null)
    return { kind: 'map', fields: parts.fields(lines, span.to), ...span, mark: null }
  const read = (part: Span) => itemAt(source, part, parts)
  return flowList(source, span, flowToken, read) ?? read(span)
}

function blockList(source: string, lines: readonly Line[], span: Span, parts: PartReader) {
  const starts = lines.filter(isItem)
  const items = starts.map(({ from: start, text }, at) => {
    const from = start + (/^[ \t]*-[ \t]*/.exec(text)?.[0].length ?? 0)
    const rest = source.slice(from, starts[at + 1]?.from ?? span.to)
    const comment = rest.search(/(?:^|\n[ \t]{0,80})#/)
    const to = trimmedEnd(source, from, from + (comment < 0 ? rest.length : comment))
    return itemAt(source, { from, to }, parts)
  })
  return listOf(items, false, span)
}

export const link = String.raw`\[\[[^[\]\n]*\]\]`

/** `inner` matches what continues an unquoted item. */
export function flowTokenOf(inner: string): RegExp {
  // People write `[#tag]` and mean no comment.
  const plainItem = String.raw`(?:[^\s#"'[\]{},]|#(?=[^\s#]))(?:[ \t]*(?:${inner})|#)*`
  return new RegExp(
    String.raw`(?<=[\r\n][ \t]{0,80})#.*|(${quoted}|${link}|${plainItem})(?:[ \t]+#.*)?|#.*|[\s,]+`,
    'y',
  )
}

const flowToken = flowTokenOf(String.raw`${link}|[^\s#,[\]{}]`)

/** A list may lack its closing bracket if it holds only quoted items, which leave no doubt. */
export function flowList(
  source: string,
  span: Span,
  tokens: RegExp,
  read: (item: Span) => YamlValue,
): YamlValue | null {
  const text = source.slice(span.from, span.to)
  if (!text.startsWith('[')) return null
  const items: YamlValue[] = []
  let at = 1
  while (at < text.length && text[at] !== ']') {
    tokens.lastIndex = at
    const token = tokens.exec(text)
    if (token === null) return null
    const from = span.from + at
    if (token[1]) items.push(read({ from, to: from + token[1].length }))
    at = tokens.lastIndex
  }
  const isList =
    text[at] === ']'
      ? isBlankOrComment(text.slice(at + 1))
      : items.length > 0 && items.every((item) => item.kind === 'scalar' && item.style !== 'plain')
  const to = span.from + Math.min(at + 1, text.length)
  return isList ? listOf(items, true, { from: span.from, to }) : null
}

/** As YAML reads the span by itself, or else its text on one line. */
function itemAt(source: string, span: Span, parts: PartReader): YamlValue {
  const written = source.slice(span.from, span.to)
  const usual = written.includes('\n') ? null : usualScalar(written, span.from)
  const read = usual ?? (/^["'[]/.test(written) ? parts.value(span) : null)
  if (read !== null && read.kind !== 'map') return read
  const lines = written.split('\n').map((line) => line.trim())
  return plainScalar(lines.join(' '), span.from, span.to)
}
