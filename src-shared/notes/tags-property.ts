/** Reads the `tags` property, with the place of each tag. `tags-property-edits.ts` changes it. */

import { frontMatterOf, listUnder } from '../markdown/front-matter.ts'
import type { Span } from '../markdown/span.ts'
import { distinctTags } from '../markdown/tags.ts'
import { validateTag } from './replicated/command-check.ts'

/** The span holds the item's quotes and its `#`. `name` is "" if the item is no tag. */
export interface TagItem extends Span {
  readonly name: string
}

/** The span is the value without a comment after it. */
export interface TagsProperty extends Span {
  readonly style: 'block' | 'flow' | 'scalar'
  readonly items: readonly TagItem[]
}

/** The key, and the lines up to the next key. */
const field =
  /^((["']?)tags?\2[ \t]*:)(?!\S)(.*(?:(?:\r\n?|\n)(?:(?:[ \t#\]]|-(?!\S)).*|(?=[\r\n])))*)/gim
const quoted = String.raw`"(?:[^"\\\r\n]|\\.)*"|'(?:[^'\r\n]|'')*'`
/** People write `- #tag` and mean no comment. */
const itemStart = String.raw`(?:[^\s#"'[\]{},]|#(?=[^\s#]))`
const blockLine = new RegExp(
  String.raw`^([ \t]*-[ \t]+)(${quoted}|${itemStart}(?:[ \t]*[^\s#]|#)*)`,
  'gm',
)
const flowToken = new RegExp(
  String.raw`(?<=[\r\n][ \t]{0,80})#.*|(${quoted}|${itemStart}(?:[ \t]*[^\s#,[\]{}]|#)*)(?:[ \t]+#.*)?|#.*|[\s,]+`,
  'y',
)
const scalar = new RegExp(String.raw`^(?:${quoted}|${itemStart}(?:[ \t]*(?:[^\s#]|#(?=\S))|#)*)`)

/** Each tag once, in the order of the text. */
export function propertyTagsOf(text: string): readonly string[] {
  const items = tagsPropertiesOf(text).flatMap((property) => property.items)
  return distinctTags(items.filter(({ name }) => name !== ''))
}

/** `tags` and the older `tag`. One that holds anything but names is left out, and so is never edited. */
export function tagsPropertiesOf(text: string): readonly TagsProperty[] {
  const matter = frontMatterOf(text)
  if (matter === null) return []
  return [...text.slice(0, matter.end).matchAll(field)].flatMap((found) => {
    const [, key = '', , value = ''] = found
    return readValue(value, found.index + key.length) ?? []
  })
}

function readValue(value: string, offset: number): TagsProperty | null {
  const start = /^(?:\s|#(?![^\s#]).*|(?<=[\r\n][ \t]{0,80})#.*)*/.exec(value)?.[0].length ?? 0
  const rest = value.slice(start)
  const from = offset + start
  if (rest.startsWith('[')) return readFlow(rest, from)
  if (rest === '' || /^-(?!\S)/.test(rest)) {
    const items = [...value.matchAll(blockLine)].map(({ 1: dash = '', 2: source = '', index }) =>
      itemAt(source, offset + index + dash.length),
    )
    const isPlain = /^(?:\s|#.*(?!.)|-(?!\S))*$/.test(value.replace(blockLine, ''))
    const to = offset + value.search(/[\r\n]|$/)
    return isPlain ? { style: 'block', items, from: offset, to } : null
  }
  const source = scalar.exec(rest)?.[0] ?? ''
  if (/^[|>&*!]|^$/.test(source) || /^\s*[^\s#]/m.test(rest.slice(source.length))) return null
  const names = unquoted(source)
  const isQuoted = names !== source
  if (!isQuoted && /:(?!\S)/.test(source)) return null
  // Spaces separate tags only where nothing else does.
  const parts = names.split(isQuoted || /[,;]/.test(names) ? /[,;]|\s(?=#)/ : /\s+/)
  const span = { from, to: from + source.length }
  const items = parts.map((part) => ({ ...span, name: isNull(source) ? '' : nameOf(part) }))
  return { style: 'scalar', items, ...span }
}

function readFlow(source: string, from: number): TagsProperty | null {
  const items: TagItem[] = []
  let at = 1
  while (source[at] !== ']') {
    flowToken.lastIndex = at
    const token = flowToken.exec(source)
    if (token === null) return null
    if (token[1] !== undefined) items.push(itemAt(token[1], from + at))
    at = flowToken.lastIndex
  }
  return { style: 'flow', items, from, to: from + at + 1 }
}

function itemAt(source: string, from: number): TagItem {
  return { name: isNull(source) ? '' : nameOf(unquoted(source)), from, to: from + source.length }
}

function unquoted(source: string): string {
  if (source.startsWith("'")) return source.slice(1, -1).replaceAll("''", "'")
  if (!source.startsWith('"')) return source
  if (!source.includes('\\')) return source.slice(1, -1)
  const head = `[${source}]`
  return listUnder({ end: 0, fields: [{ key: '', head, lines: [head] }] }, '')[0] ?? ''
}

export function isNull(source: string): boolean {
  return /^(?:null|~)$/i.test(source)
}

/** A template's placeholder is no tag. */
function nameOf(written: string): string {
  const name = written.replace(/\s+/g, ' ').trim().replace(/^#+ ?/, '')
  return validateTag(name) === null && !/\{\{|<%/.test(name) ? name : ''
}
