/** Finds a note's front matter, and looks up its properties. `yaml/fields.ts` reads them. */
import type { Span } from './span.ts'
import { nameAt } from './yaml/entries.ts'
import { type Fields, readFields, withPlainSpaces } from './yaml/fields.ts'
import { typedField, typedKindOf } from './yaml/typed-forms.ts'
import { type Field, lineStart, type YamlValue } from './yaml/values.ts'

/** In UTF-16 units. Front matter that is not closed within this length counts as ordinary text. */
export const frontMatterLengthMax = 20_000

/** The fields are read when they are first needed: most callers want only the end. */
export class FrontMatter implements Fields {
  /** With its fences. It begins the note, so offsets in it are offsets in the note. */
  readonly source: string
  /** Between the fences. */
  readonly content: Span
  /** Offset of the text after the front matter. */
  readonly end: number
  #read: Fields | undefined
  #typed: Fields['fields'] | undefined

  constructor(source: string, content: Span) {
    this.source = source
    this.content = content
    this.end = source.length
  }

  get fields(): Fields['fields'] {
    this.#typed ??= this.#fields().fields.map((field) => typedField(this.source, field))
    return this.#typed
  }

  get problem(): Fields['problem'] {
    return this.#fields().problem
  }

  /** With title, aliases and tags as YAML reads them. */
  asYaml(): FrontMatter {
    const matter = new FrontMatter(this.source, this.content)
    matter.#read = this.#fields()
    matter.#typed = matter.#read.fields
    return matter
  }

  #fields(): Fields {
    this.#read ??= readFields(this.source, this.content)
    return this.#read
  }
}

/** Old files, and some programs still, end their lines with CR alone. */
const opening = /^---[ \t]*(?:\r\n?|\n)/
const closing = /[\r\n](?:---|\.\.\.)[ \t]*(?:\r\n?|\n|$)/g
const firstContent = /(?<=[\r\n])[^\S\r\n]*[^\s#][^\r\n]*/

/** Title, tags, aliases and links ask for the same note in turn. */
let latest: FrontMatter | null = null

/** Null if the text has no front matter. */
export function frontMatterOf(text: string): FrontMatter | null {
  if (!text.startsWith('---')) return null
  const from = opening.exec(text.slice(0, frontMatterLengthMax))?.[0].length
  if (from === undefined) return null
  closing.lastIndex = from - 1
  const found = closing.exec(text.slice(0, 2 * frontMatterLengthMax))
  if (found === null || found.index + 1 >= frontMatterLengthMax) return null
  const source = text.slice(0, closing.lastIndex)
  if (source === latest?.source) return latest
  const matter = new FrontMatter(source, { from, to: found.index + 1 })
  if (!holdsProperties(matter)) return null
  latest = matter
  return matter
}

/** Otherwise it is a paragraph between two horizontal rules. */
function holdsProperties(matter: FrontMatter): boolean {
  const content = matter.source.slice(0, matter.content.to)
  const first = firstContent.exec(content)?.[0]
  if (first === undefined) return true
  const name = nameAt(withPlainSpaces(first))
  // A sentence with a time of day is no name, unless YAML says so.
  if (name !== null && (/^["']/.test(name) || !name.includes(':') || !name.includes(' ')))
    return true
  return /[:?{]/.test(content) && matter.problem === null
}

/** Front matter that other programs read, but that is text here. New front matter above it would hide it from them. */
export type ForeignFrontMatter = 'other-format' | 'not-at-start' | 'too-long' | 'invalid-yaml'

/** For a text for which `frontMatterOf` gives null. */
export function foreignFrontMatterOf(text: string): ForeignFrontMatter | null {
  const [lead = '', fence = ''] =
    /^\s{0,100}(\+\+\+|;;;|---[a-z]{0,10})[^\S\r\n]*(?=[\r\n])/.exec(text) ?? []
  if (fence === '') return null
  const rest = text.slice(lead.length)
  const closer = fence.startsWith('-') ? String.raw`---|\.\.\.` : `[${fence[0]}]{3}`
  const end = rest.search(new RegExp(String.raw`^(?:${closer})[^\S\r\n]*$`, 'm'))
  if (end < 0) return null
  if (fence !== '---') return 'other-format'
  const content = rest.slice(0, Math.min(end, frontMatterLengthMax))
  // Paragraphs between two rules have empty lines around them.
  const beginsWithName = nameAt(firstContent.exec(content)?.[0] ?? '') !== null
  const hasName = !/^(?:\r\n|\r(?!\n)|\n){2}/.test(content) && /^[^\s:]+:/m.test(content)
  if (!beginsWithName && !hasName) return null
  if (!text.startsWith('---')) return 'not-at-start'
  return lead.length + end >= frontMatterLengthMax ? 'too-long' : 'invalid-yaml'
}

/** From the start of the name's line to behind the line end of the value. */
export function linesOfField(source: string, { nameSpan, value }: Field): Span {
  const from = lineStart(source, nameSpan.from)
  const rest = /[^\r\n]*(?:\r\n?|\n|$)/y
  rest.lastIndex = Math.max(value.to, nameSpan.to)
  rest.test(source)
  return { from, to: rest.lastIndex }
}

export function fieldsUnder({ fields }: FrontMatter, ...keys: readonly string[]): readonly Field[] {
  return keys.flatMap((key) => fields.filter((field) => field.key === key))
}

/** The first non-empty value of this key, as text: `1.50` and `null` can be titles. Lists are ignored. */
export function textUnder(matter: FrontMatter, key: string): string | null {
  for (const { value } of fieldsUnder(matter, key)) {
    if (value.kind === 'list' && !isBareLink(matter, value)) continue
    const text = value.kind === 'scalar' ? value.text : sourceOf(matter, value)
    if (text.trim() !== '') return text
  }
  return null
}

/** The values of this key, and the items of its lists. */
export function valuesUnder(matter: FrontMatter, key: string): readonly string[] {
  return fieldsUnder(matter, key).flatMap((field) => textsOf(matter, field))
}

/** Like `valuesUnder`, but each unquoted value is its whole line, as a title is. Search finds `color: #f00` by this. */
export function linesUnder(matter: FrontMatter, key: string): readonly string[] {
  return fieldsUnder(matter.asYaml(), key).flatMap((field) => {
    const { value } = typedField(matter.source, field, 'title')
    const texts = itemsOf(matter, value).map((item) =>
      item.kind === 'scalar' ? item.text : sourceOf(matter, item),
    )
    return texts.filter((text) => text !== '')
  })
}

/** The items of all these keys. A single text is split at commas, and tags also before each `#`. */
export function listUnder(matter: FrontMatter, ...keys: readonly string[]): readonly string[] {
  const items = fieldsUnder(matter, ...keys).flatMap((field) =>
    textsOf(matter, field).flatMap((text) =>
      field.value.kind === 'scalar' ? text.split(isTagsField(field) ? /,|\s(?=#)/ : ',') : text,
    ),
  )
  return items.map((item) => item.trim()).filter((item) => item !== '')
}

/** The name of each property, in the case in which it is written. */
export function namesIn({ fields }: FrontMatter): readonly string[] {
  return fields.map(({ name }) => name)
}

/** A field's value or items, without the empty ones. What is nested is given as it is written. */
export function textsOf(matter: FrontMatter, field: Field): readonly string[] {
  return itemsOf(matter, field.value).flatMap((item) => {
    if (item.kind !== 'scalar') return sourceOf(matter, item)
    return item.value === null || item.text === '' ? [] : item.text
  })
}

function itemsOf(matter: FrontMatter, value: YamlValue): readonly YamlValue[] {
  return value.kind === 'list' && !isBareLink(matter, value) ? value.items : [value]
}

/** `tags` and the older `tag`. */
export function isTagsField({ key }: Field): boolean {
  return typedKindOf(key) === 'tags'
}

/** `[[Atlas]]` without quotes is a list in a list to YAML, but a link to its writer. */
export function isBareLink({ source }: FrontMatter, { kind, from, to }: YamlValue): boolean {
  return kind === 'list' && /^\[\[[^[\]\r\n]+\]\]$/.test(source.slice(from, to))
}

/** On one line. */
export function sourceOf({ source }: FrontMatter, { from, to }: Span): string {
  const lines = source.slice(from, to).split(/[\r\n]+/)
  return lines.map((line) => line.trim()).join(' ')
}
