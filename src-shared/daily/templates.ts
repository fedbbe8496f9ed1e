/** Templates are the notes of a notebook called Templates. */
import type { Edit } from '../markdown/edits.ts'
import { foreignFrontMatterOf, frontMatterOf, linesOfField } from '../markdown/front-matter.ts'
import { folded } from '../notes/scope.ts'
import { formatLocalTime } from '../time/format-time.ts'
import type { LocalTime } from '../time/local-time.ts'
import { slot, substituteValues, type Value } from './substitute-values.ts'

interface Filed {
  readonly notebook: string | null
  readonly trashed: boolean
}

/** The notebook may be nested, as in an imported vault, and may have notebooks in it. */
export function isTemplate({ notebook, trashed }: Filed): boolean {
  return !trashed && notebook !== null && folded(notebook).split('/').includes('templates')
}

export function isDailyTemplate(note: Filed & { readonly title: string }): boolean {
  return isTemplate(note) && /^daily(?: notes?)?(?: template)?$/i.test(note.title)
}

export interface TemplateValues extends LocalTime {
  readonly title: string
}

const placeholders = /\{\{[ \t]{0,8}(date|time|title)(?::([^{}\r\n]{1,100}?))?[ \t]{0,8}\}\}/gi

/** Replaces `{{date}}`, `{{time}}`, `{{title}}`, and formats such as `{{date:D MMMM}}`. Other braces stay. */
export function fillTemplate(template: string, values: TemplateValues): string {
  const used: Value[] = []
  const slotted = template.replace(placeholders, (_whole, name: string, format?: string) => {
    const isWords = name.toLowerCase() === 'title'
    const usual = name.toLowerCase() === 'date' ? 'YYYY-MM-DD' : 'HH:mm'
    const text = isWords ? values.title : formatLocalTime(values, format?.trim() || usual)
    return slot(used.push({ text: text.replace(/[\r\n]+/g, ' '), isWords }) - 1)
  })
  return used.length === 0 ? template : substituteValues(slotted, used)
}

export interface Insertion {
  readonly edits: readonly Edit[]
  /** The end of the inserted text, after the edits. */
  readonly cursor: number
}

/**
 * Inserts a filled template at `offset`. Its properties belong at the top of the note, wherever the cursor is; a property that
 * the note has already keeps its value.
 */
export function insertTemplate(text: string, offset: number, template: string): Insertion {
  const lineEnd = text.includes('\r\n') ? '\r\n' : '\n'
  const source = template.replace(/\r\n?|\n/g, lineEnd)
  const existing = frontMatterOf(text)
  // Properties above TOML would turn it into text, so there they stay where they are inserted.
  const isForeign = existing === null && foreignFrontMatterOf(text) !== null
  const added = isForeign ? null : frontMatterOf(source)
  const ended = (block: string): string => (block === '' || block.endsWith('\n') ? '' : lineEnd)
  let properties: Edit = { from: 0, to: 0, insert: source.slice(0, added?.end ?? 0) }
  const block = text.slice(0, existing?.end ?? 0)
  if (existing === null)
    properties = { ...properties, insert: properties.insert + ended(properties.insert) }
  else {
    const missing = added?.fields.filter(
      ({ key }) => !existing.fields.some((each) => each.key === key),
    )
    const lines = missing?.map((field) => linesOfField(source, field)) ?? []
    const closing = existing.content.to
    const insert = lines.map(({ from, to }) => source.slice(from, to)).join('')
    properties = { from: closing, to: closing, insert }
  }
  const at = Math.max(offset, block.length)
  const body = (at === block.length ? ended(block) : '') + source.slice(added?.end ?? 0)
  const edits =
    properties.from === at
      ? [{ from: at, to: at, insert: properties.insert + body }]
      : [properties, { from: at, to: at, insert: body }]
  return { edits, cursor: at + properties.insert.length + body.length }
}
