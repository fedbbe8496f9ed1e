/** Reads the `tags` property, with the range of each tag. `tags-property-edits.ts` changes it. */

import { type FrontMatter, frontMatterOf, isTagsField } from '../markdown/front-matter.ts'
import type { Span } from '../markdown/span.ts'
import { distinctTags } from '../markdown/tags.ts'
import type { Field, YamlValue } from '../markdown/yaml/values.ts'
import { validateTag } from './replicated/command-check.ts'

/** The span holds the item's quotes and its `#`, and the tags of one value share it. `name` is "" if the item is no tag. */
export interface TagItem extends Span {
  readonly name: string
  /** Also if it is too long for a tag. "" for a template's placeholder. */
  readonly written: string
}

/** The span is the value without a comment after it. */
export interface TagsProperty extends Span {
  readonly style: 'block' | 'flow' | 'scalar'
  readonly items: readonly TagItem[]
}

/** Each tag once, in the order of the text. */
export function propertyTagsOf(text: string): readonly string[] {
  const items = tagsPropertiesOf(text).flatMap((property) => property.items)
  return distinctTags(items.filter(({ name }) => name !== ''))
}

/** One that holds a map, or lists between brackets, is left out, and so is never edited. */
export function tagsPropertiesOf(text: string): readonly TagsProperty[] {
  const matter = frontMatterOf(text)
  return matter?.fields.filter(isTagsField).flatMap((field) => readTags(matter, field) ?? []) ?? []
}

function readTags(matter: FrontMatter, field: Field): TagsProperty | null {
  const { value } = field
  const { from, to } = value
  if (value.kind === 'map') return null
  if (value.kind === 'list') {
    if (value.isFlow && value.items.some(({ kind }) => kind !== 'scalar')) return null
    const items = value.items.filter((item) => item.from < item.to)
    const tags = items.flatMap((item) => partsOf(item).map((part) => itemAt(part, item)))
    // An alias is replaced as a whole.
    if (value.mark === 'alias') return { style: 'scalar', items: tags, from, to }
    if (value.isFlow) return { style: 'flow', items: tags, from, to }
    return blockList(matter, field, tags)
  }
  if (from === to) return blockList(matter, field, [])
  const names = textOf(value)
  if (value.style === 'plain' && /^["'[{]|:(?!\S)/.test(names)) return null
  // Spaces separate tags only where nothing else does.
  const keepsSpaces =
    value.style === 'single' || value.style === 'double' || /[,;]|\{\{|<%/.test(names)
  const parts = names.trim().split(keepsSpaces ? /[,;]|\s(?=#)/ : /\s+/)
  const items = parts.filter((part) => part !== '-').map((part) => itemAt(part, value))
  return { style: 'scalar', items, from, to }
}

function blockList(
  { source }: FrontMatter,
  { colon }: Field,
  items: readonly TagItem[],
): TagsProperty | null {
  if (colon === null) return null
  return { style: 'block', items, from: colon, to: colon + source.slice(colon).search(/[\r\n]/) }
}

/** `- home #garden` holds two tags. */
function partsOf(item: YamlValue): readonly string[] {
  const text = textOf(item)
  const isSplit = item.kind === 'scalar' && item.style === 'plain' && !/\{\{|<%/.test(text)
  return isSplit ? text.split(/,?\s(?=#)/) : [text]
}

function textOf(value: YamlValue): string {
  return value.kind === 'scalar' && value.value !== null ? value.text : ''
}

function itemAt(text: string, { from, to }: Span): TagItem {
  const written = /\{\{|<%/.test(text) ? '' : text
  const name = written.replace(/\s+/g, ' ').trim().replace(/^#+ ?/, '')
  return { name: validateTag(name) === null ? name : '', written, from, to }
}
