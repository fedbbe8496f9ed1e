/**
 * Changes the tags in an existing `tags` property.
 *
 * Invariant: afterwards the property holds exactly the wanted tags and is as valid YAML as before. Other keys, comments, line ends,
 * the items of a list that stay, and the text below keep their bytes. A text without the property does not change.
 */
import { foldCase } from '../basics/fold.ts'
import type { Edit } from '../markdown/edits.ts'
import type { Span } from '../markdown/span.ts'
import {
  propertyTagsOf,
  type TagItem,
  type TagsProperty,
  tagsPropertiesOf,
} from './tags-property.ts'

/** `renamed` gives each tag's new name, or null to remove it. No tag is written twice. */
export function tagsPropertyEdits(
  text: string,
  renamed: (tag: string) => string | null,
  add: readonly string[] = [],
): readonly Edit[] {
  const properties = tagsPropertiesOf(text)
  const taken = new Set(
    propertyTagsOf(text)
      .filter((tag) => renamed(tag) === tag)
      .map(foldCase),
  )
  const isNew = (tag: string) => taken.size < taken.add(foldCase(tag)).size
  const nameFor = ({ name }: TagItem): string | null => {
    const next = name === '' ? name : renamed(name)
    return next === name || (next !== null && isNew(next)) ? next : null
  }
  const names = properties.map(({ items }) => items.map(nameFor))
  return properties.flatMap((property, at) => {
    const added = at === 0 ? add.filter(isNew) : []
    const change = { ...property, text, names: names[at] ?? [], added }
    const isSame = property.items.every(({ name }, n) => name === change.names[n])
    return isSame && added.length === 0 ? [] : editors[property.style](change)
  })
}

interface Change extends TagsProperty {
  readonly text: string
  /** For each item; null: it goes. */
  readonly names: readonly (string | null)[]
  readonly added: readonly string[]
}

/** An item of a list as it is written, which may hold several tags. */
interface ListItem extends Span {
  readonly kept: string[]
  isChanged: boolean
}

function listItemsOf({ items, names }: Change): readonly ListItem[] {
  const byStart = new Map<number, ListItem>()
  for (const [at, { from, to, name, written }] of items.entries()) {
    const item = byStart.get(from) ?? { from, to, kept: [], isChanged: false }
    const next = names[at] ?? null
    if (next !== null) item.kept.push(next || written)
    item.isChanged ||= next !== name
    byStart.set(from, item)
  }
  return [...byStart.values()]
}

const editors = { block: blockEdits, flow: flowEdits, scalar: scalarEdits }

function blockEdits(change: Change): readonly Edit[] {
  const { text, added } = change
  const items = listItemsOf(change)
  const lineOf = ({ from, to }: Span) => {
    const [, end = '', dash = ''] = /(\r\n?|\n)(.*)$/.exec(text.slice(0, from)) ?? []
    return { end, dash, rest: /^.*/.exec(text.slice(to))?.[0] ?? '' }
  }
  const separator = (item: Span) => lineOf(item).end + lineOf(item).dash
  const edits = itemEdits(text, items, separator, (item) => {
    const { end, dash, rest } = lineOf(item)
    const comment = rest.trimStart()
    const length = comment === '' ? end.length + dash.length : dash.trimStart().length
    return [{ from: item.from - length, to: item.to + rest.length - comment.length, insert: '' }]
  })
  const last = items.at(-1)
  const line = last && lineOf(last)
  const at = last && line ? last.to + line.rest.length : change.to
  const start = line ? line.end + line.dash : `${/\r\n?|\n/.exec(text)?.[0]}${emptyDash(change)}`
  const insert = added.map((tag) => start + itemSource(tag, sourceOf(text, last))).join('')
  return insert === '' ? edits : [...edits, { from: at, to: at, insert }]
}

/** A list without tags may still have a dash, whose indent the new items must share. */
function emptyDash({ text, to }: Change): string {
  return `${/^(?:\s|#.*(?!.))*?^([ \t]*)-(?!\S)/my.exec(text.slice(to))?.[1] ?? '  '}- `
}

function flowEdits(change: Change): readonly Edit[] {
  const { text, added } = change
  const items = listItemsOf(change)
  const lastKept = items.findLastIndex(({ kept }) => kept.length > 0)
  const separator = () => ', '
  // An item goes with the comma after it, and at the end of the list with the comma before it.
  const edits = itemEdits(text, items, separator, (item, at) => {
    const before = items[at - 1]
    const isClose = before && /^\s*,\s*$/.test(text.slice(before.to, item.from))
    if (lastKept >= 0 && at > lastKept && before) {
      if (isClose) return [{ from: before.to, to: item.to, insert: '' }]
      const comma = commaAfter(text, before.to)
      return [comma, item].map(({ from, to }) => ({ from, to, insert: '' }))
    }
    const comma = commaAfter(text, item.to)
    const spaces = /^ *(?=[^\s#])/.exec(text.slice(comma.to))?.[0].length ?? 0
    return [item, { ...comma, to: comma.to + spaces }].map(({ from, to }) => ({
      from,
      to,
      insert: '',
    }))
  })
  const sources = added.map((tag) => itemSource(tag, sourceOf(text, items.at(-1))))
  if (sources.length === 0) return edits
  const at = items[lastKept]?.to ?? change.from + 1
  const insert = (lastKept < 0 ? '' : ', ') + sources.join(', ')
  return [...edits, { from: at, to: at, insert }].sort((a, b) => a.from - b.from || a.to - b.to)
}

/** Empty if the list ends there. */
function commaAfter(text: string, at: number): { readonly from: number; readonly to: number } {
  const [gap = '', comma] = /^(?:\s|#.*(?!.))*(,)?/.exec(text.slice(at)) ?? []
  return comma ? { from: at + gap.length - 1, to: at + gap.length } : { from: at, to: at }
}

/** A scalar stays one while that can hold the tags, and else becomes a list. */
function scalarEdits({ text, from, to, items, names, added }: Change): readonly Edit[] {
  const source = text.slice(from, to)
  if (items.some(({ name }) => name === '') && /\{\{|<%/.test(source)) return []
  const tags = [...names, ...added].filter((name): name is string => Boolean(name))
  const separator = items.length > 1 ? (/[,;] ?/.exec(source)?.[0] ?? ' ') : null
  const fits = tags.length > 0 && tags.every(isPlain) && (separator !== null || tags.length === 1)
  if (!fits || (separator === ' ' && tags.some((tag) => tag.includes(' ')))) {
    return [{ from, to, insert: `[${tags.map((tag) => itemSource(tag, '')).join(', ')}]` }]
  }
  const [, quote = '', mark = ''] = /^(["']?)(#?)/.exec(source) ?? []
  const joined = tags.map((tag) => mark + tag).join(separator ?? '')
  const isSplit = quote === '' && tags.length === 1 && joined.includes(' ')
  return [{ from, to, insert: isSplit ? `[${tags.join()}]` : quote + joined + quote }]
}

function itemEdits(
  text: string,
  items: readonly ListItem[],
  separator: (item: Span) => string,
  removal: (item: Span, at: number) => readonly Edit[],
): readonly Edit[] {
  return items.flatMap((item, at) => {
    const { from, to, kept, isChanged } = item
    if (kept.length === 0) return removal(item, at)
    const sources = kept.map((tag) => itemSource(tag, sourceOf(text, item)))
    return isChanged ? { from, to, insert: sources.join(separator(item)) } : []
  })
}

function sourceOf(text: string, item: Span | undefined): string {
  return item === undefined ? '' : text.slice(item.from, item.to)
}

/** The tag in the manner of the item `like`, and in quotes where YAML would read something else. */
function itemSource(tag: string, like: string): string {
  const [, quote = '', mark = ''] = /^(["']?)(#?)/.exec(like) ?? []
  if (quote === "'") return `'${mark}${tag.replaceAll("'", "''")}'`
  return quote === '' && isPlain(tag) ? mark + tag : JSON.stringify(mark + tag)
}

function isPlain(tag: string): boolean {
  return (
    /^[\p{L}_][\p{L}\p{M}\p{N}_/ -]*$/u.test(tag) &&
    !/^(?:null|true|false|yes|no|on|off)$/i.test(tag)
  )
}
