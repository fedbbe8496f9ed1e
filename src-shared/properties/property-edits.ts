/** Edits of properties as small changes to the note. Comments, order, quotes and indentation around them stay as they are. */

import { applyEdits, type Edit, editOfPieces } from '../markdown/edits.ts'
import type { Span } from '../markdown/span.ts'
import { hasSyntax, isNumeral, type Style, scalarSource } from '../markdown/yaml/scalar-source.ts'
import { isReadAsValue, typedKindOf } from '../markdown/yaml/typed-forms.ts'
import { lineEnd, lineStart } from '../markdown/yaml/values.ts'
import { tagsPropertiesOf } from '../notes/tags-property.ts'
import {
  dateTypeOf,
  type Properties,
  type Property,
  type PropertyType,
  type Scalar,
} from './property-model.ts'

/** The style that an edit of this value keeps. */
export function styleOf({ value }: Property): Style {
  if (value.kind !== 'scalar') return 'loose'
  const { style } = value.scalar
  return style === 'plain' && value.type !== 'text' ? 'loose' : style
}

/** Replaces only the part that differs. */
function replace({ source }: Properties, { from, to }: Span, insert: string): Edit {
  return editOfPieces([...source.slice(from, to)], [...insert], from)
}

function nextLine(all: Properties, at: number): number {
  const end = lineEnd(all.source, at)
  return end + (all.source.startsWith('\r\n', end) ? 2 : 1)
}

/** The comments from the colon to the end of the value, each with the white space before it. The first goes on the name's line. */
function commentsIn(all: Properties, property: Property): string {
  const { colon, value, valueSpan } = property
  const scalars = scalarsOf(property)
  const starts = [colon, ...scalars.map(({ to }) => to)]
  const gaps = starts.map((from, at) => all.source.slice(from, scalars[at]?.from ?? valueSpan.to))
  if (value.kind === 'scalar' && value.scalar.style === 'block')
    gaps.push(all.source.slice(valueSpan.from, lineEnd(all.source, valueSpan.from)))
  const comments = gaps.flatMap((gap) => gap.match(/#[^\r\n]*/g) ?? [])
  return comments.map((comment, at) => `${at === 0 ? '' : all.lineEnd} ${comment}`).join('')
}

/** A line end, if a title, an alias or a tag that is `written` before the comment would take it in. */
function breakBefore(all: Properties, name: string, written: string, comment: string): string {
  const isClosed = /^["'[]/.test(written)
  return !isClosed && isReadAsValue(name, comment, written === '') ? all.lineEnd : ''
}

function restOfLine({ source }: Properties, at: number): string {
  return source.slice(at, lineEnd(source, at))
}

function indentOf(all: Properties, at: number): string {
  return /^ */.exec(all.source.slice(lineStart(all.source, at), at))?.[0] ?? ''
}

/** `written` is YAML source. */
export function writeValue(all: Properties, property: Property, written: string): Edit {
  const { name, colon, valueSpan, value } = property
  const rest = restOfLine(all, valueSpan.to)
  if (written !== '' && value.kind === 'scalar' && value.scalar.style !== 'block')
    return replace(all, valueSpan, written + breakBefore(all, name, written, rest))
  const isSpaced = value.kind === 'empty' && lineEnd(all.source, colon) === colon + 1
  if (isSpaced) return { from: colon + 1, to: colon + 1, insert: written }
  const comments = commentsIn(all, property)
  const gap = breakBefore(all, name, written, comments + rest)
  const insert = (written === '' ? '' : ` ${written}`) + gap + comments
  return { from: colon, to: valueSpan.to, insert }
}

/** In quotes, `#home garden` would be one tag. */
function staysUnquoted(property: Property, text: string): boolean {
  const isTyped = typedKindOf(property.name) === 'tags' && styleOf(property) === 'plain'
  const areWords = text
    .split(' ')
    .every((word) => /^#?[\p{L}\p{N}_][\p{L}\p{M}\p{N}_/-]*$/u.test(word))
  return isTyped && areWords && / [^#]/.test(text) && hasSyntax(textsOf(property).join())
}

export function setText(all: Properties, property: Property, text: string, style: Style): Edit {
  const { value, valueSpan } = property
  if (text === '' || staysUnquoted(property, text)) return writeValue(all, property, text)
  if (value.kind !== 'scalar' || value.scalar.style !== 'block' || style === 'double') {
    return writeValue(all, property, scalarSource(text, style))
  }
  // What follows the header of an empty block would become part of the new text.
  const span = { from: valueSpan.from, to: lineEnd(all.source, valueSpan.to) }
  const [header = '', ...old] = all.source.slice(span.from, span.to).split(/\r\n?|\n/)
  const indent = /^ +/.exec(old.find((line) => line.trim() !== '') ?? '')?.[0]
  const deeper = indent ?? `${indentOf(all, property.nameSpan.from)}  `
  // A folded block needs an empty line for each line break.
  const lines = (header.startsWith('>') ? text.replace(/\n+/g, '$&\n') : text).split('\n')
  const block = [header, ...lines.map((line) => (line === '' ? '' : deeper + line))]
  return replace(all, span, block.join(all.lineEnd))
}

function blockItems(all: Properties, { nameSpan }: Property, texts: readonly string[]): string {
  const lead = `${all.lineEnd}${indentOf(all, nameSpan.from)}  - `
  return texts.map((text) => lead + scalarSource(text, 'plain')).join('')
}

/** Replaces a single value. */
function writeList(all: Properties, property: Property, texts: readonly string[]): Edit {
  const { name, colon, valueSpan } = property
  const last = scalarSource(texts.at(-1) ?? '', 'plain')
  const gap = breakBefore(all, name, last, restOfLine(all, valueSpan.to))
  const insert = commentsIn(all, property) + blockItems(all, property, texts) + gap
  return { from: colon, to: valueSpan.to, insert }
}

export function addItem(
  all: Properties,
  property: Property,
  text: string,
  style: Style = 'plain',
): Edit {
  const { value, valueSpan, colon } = property
  const at = (from: number, insert: string): Edit => ({ from, to: from, insert })
  if (value.kind === 'empty')
    return at(lineEnd(all.source, colon), blockItems(all, property, [text]))
  if (value.kind !== 'list') return writeList(all, property, [...itemsOf(all, property), text])
  const last = value.items.at(-1)
  const written = scalarSource(text, style, value.isFlow)
  if (last === undefined) return at(valueSpan.from + 1, written)
  if (value.isFlow) return at(last.to, `, ${written}`)
  return at(
    lineEnd(all.source, last.to),
    `${all.lineEnd}${indentOf(all, valueSpan.from)}- ${written}`,
  )
}

export function setItem(all: Properties, { value }: Property, item: Scalar, text: string): Edit {
  const isFlow = value.kind === 'list' && value.isFlow
  const style = item.style === 'plain' && isNumeral(item.text) ? 'loose' : item.style
  const gap = all.source[item.from - 1] === '-' ? ' ' : ''
  return replace(all, item, gap + scalarSource(text, style, isFlow))
}

/** The comments around the item stay. */
export function removeItem(all: Properties, { value, valueSpan }: Property, item: Scalar): Edit {
  const { source } = all
  if (value.kind !== 'list' || !value.isFlow) {
    let start = lineStart(all.source, item.from)
    while (start > valueSpan.from && !/^ *-(?:\s|$)/.test(source.slice(start, item.from)))
      start = lineStart(all.source, start - 1)
    const to = lineEnd(all.source, item.to)
    const comments = (source.slice(start, item.from) + source.slice(item.to, to)).match(
      /#[^\r\n]*/g,
    )
    const lead = all.lineEnd + indentOf(all, item.from)
    const from = start - (source.endsWith('\r\n', start) ? 2 : 1)
    return { from, to, insert: comments?.map((comment) => lead + comment).join('') ?? '' }
  }
  const index = value.items.indexOf(item)
  const previous = value.items[index - 1]
  const next = value.items[index + 1]
  const behind = source.slice(item.to, next?.from ?? valueSpan.to - 1)
  const from = next === undefined ? (previous?.to ?? valueSpan.from + 1) : item.from
  if (!(source.slice(from, item.from) + behind).includes('#')) {
    const to = next === undefined && previous !== undefined ? item.to : item.to + behind.length
    return { from, to, insert: '' }
  }
  const insert = behind.replace(/^((?:\s|#[^\r\n]*[\r\n])*),/, '$1')
  return { from: item.from, to: item.to + behind.length, insert }
}

function scalarsOf({ value }: Property): readonly Scalar[] {
  return value.kind === 'list' ? value.items : value.kind === 'scalar' ? [value.scalar] : []
}

export function textsOf(property: Property): readonly string[] {
  return scalarsOf(property)
    .map(({ text }) => text)
    .filter((text) => text !== '')
}

/** What a value becomes in a list. As one quoted item, `home #garden` would be one tag. */
function itemsOf({ source }: Properties, property: Property): readonly string[] {
  const tags = tagsPropertiesOf(source).find(({ from }) => from === property.valueSpan.from)
  const names = tags?.items.map(({ name }) => name) ?? []
  return names.length > 0 && !names.includes('') ? names : textsOf(property)
}

/** Null if the value would be lost. */
export function convert(all: Properties, property: Property, type: PropertyType): Edit | null {
  const texts = textsOf(property)
  const text = texts.join(', ')
  const write = (written: string) => writeValue(all, property, written)
  if (type === 'checkbox') {
    if (/^(?:true|yes|1)$/i.test(text)) return write('true')
    return /^(?:false|no|0|)$/i.test(text) ? write('false') : null
  }
  if (text === '') return write(type === 'list' ? '[]' : '')
  switch (type) {
    case 'list':
      return writeList(all, property, itemsOf(all, property))
    case 'text':
      return write(scalarSource(text, 'plain'))
    case 'number':
      return isNumeral(text) ? write(text) : null
    case 'date':
      return dateTypeOf(text) === null ? null : write(text.slice(0, 10))
    case 'datetime':
      return dateTypeOf(text) === null ? null : write(text.length > 10 ? text : `${text}T00:00`)
  }
}

/** Quotes the values that would be read differently under the new name. */
export function renameProperty(all: Properties, property: Property, name: string): Edit {
  const { nameSpan, valueSpan, value } = property
  const edits: Edit[] = [{ ...nameSpan, insert: scalarSource(name, 'plain') }]
  const wasTyped = typedKindOf(property.name) !== null
  for (const { from, to, text, style } of scalarsOf(property)) {
    const changes = (wasTyped && hasSyntax(text)) || isReadAsValue(name, restOfLine(all, to), false)
    if (style === 'plain' && text !== '' && changes)
      edits.push({ from, to, insert: scalarSource(text, 'double') })
  }
  if (value.kind === 'empty')
    edits.push({ ...valueSpan, insert: breakBefore(all, name, '', restOfLine(all, valueSpan.to)) })
  const renamed = applyEdits(all.source.slice(0, valueSpan.to), edits).slice(nameSpan.from)
  return replace(all, { from: nameSpan.from, to: valueSpan.to }, renamed)
}

export function addProperty(all: Properties, name: string): Edit {
  const indent = indentOf(all, all.list[0]?.nameSpan.from ?? 0)
  const insert = `${indent}${scalarSource(name, 'plain')}:${all.lineEnd}`
  return { from: all.closing, to: all.closing, insert }
}

/** The fences go with the last property, unless a comment stays between them. */
export function removeProperty(all: Properties, property: Property | null): Edit {
  const { source, closing } = all
  const from = property === null ? closing : lineStart(all.source, property.nameSpan.from)
  const to = property === null ? closing : nextLine(all, property.valueSpan.to)
  const rest = source.slice(lineEnd(all.source, 0), from) + source.slice(to, closing)
  return rest.trim() === '' ? { from: 0, to: source.length, insert: '' } : { from, to, insert: '' }
}
