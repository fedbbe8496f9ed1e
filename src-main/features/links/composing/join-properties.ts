/** Gives one note the properties of another, and drops no value. Pure. */
import { lineBreakOf } from '../../../../src-shared/basics/line-break.ts'
import { applyEdits, type Edit } from '../../../../src-shared/markdown/edits.ts'
import {
  type FrontMatter,
  foreignFrontMatterOf,
  frontMatterOf,
  isTagsField,
  linesOfField,
  listUnder,
  sourceOf,
  textsOf,
} from '../../../../src-shared/markdown/front-matter.ts'
import type { Field } from '../../../../src-shared/markdown/yaml/values.ts'
import { readProperties, typeOf } from '../../../../src-shared/properties/property-model.ts'
import { setProperty } from '../../../../src-shared/properties/set-property.ts'

interface JoinedProperties {
  readonly text: string
  /** The lines of the original's front matter that `text` has no place for. */
  readonly leftover: string
}

/** `title`: that of the original, which its heading shows. */
export function joinProperties(target: string, original: string, title: string): JoinedProperties {
  const matter = frontMatterOf(original)
  if (matter === null) return { text: target, leftover: '' }
  let text = target
  const removals: Edit[] = []
  for (const field of readProperties(original)?.problem === null ? matter.fields : []) {
    const isShown = field.key === 'title' && textsOf(matter, field).join() === title
    const joined = isShown ? text : withField(text, matter, field)
    if (joined === null) continue
    text = joined
    removals.push({ ...linesOfField(matter.source, field), insert: '' })
  }
  const { from, to } = matter.content
  return { text, leftover: applyEdits(original.slice(0, to), removals).slice(from).trimEnd() }
}

/** Null: the text cannot take the value. A list of dates or of numbers would break the views that sort by them. */
function withField(text: string, matter: FrontMatter, field: Field): string | null {
  // It would rename the note.
  if (field.key === 'title') return null
  const own = frontMatterOf(text)
  const rival = own?.fields.find(({ key }) => key === field.key)
  if (own === null || rival === undefined) return withLines(text, matter, field)
  const values = itemsOf(matter, field)
  const present = itemsOf(own, rival)
  const add = values.filter((value) => !present.includes(value))
  if (add.length === 0) return text
  if (sourceOf(own, rival.value) === '') return withLines(text, matter, field, rival)
  const types = [typeIn(own, rival), typeIn(matter, field)]
  if (types.includes(null) || !(types[0] === 'list' || types[0] === 'text')) return null
  const set = setProperty(
    text,
    rival.name,
    types[0] === 'list' || isTagsField(rival)
      ? { kind: 'items', add, remove: [] }
      : { kind: 'set', value: [...present, ...add] },
  )
  return set.ok ? set.value.text : null
}

function itemsOf(matter: FrontMatter, field: Field): readonly string[] {
  const isSplit = isTagsField(field) || field.key === 'aliases' || field.key === 'alias'
  return isSplit ? listUnder(matter, field.key) : textsOf(matter, field)
}

function typeIn(matter: FrontMatter, field: Field) {
  const property = readProperties(matter.source)?.list.find(({ name }) => name === field.name)
  return property === undefined ? null : typeOf(property)
}

/** Copies the field as it is written: last, or in place of `empty`. */
function withLines(text: string, matter: FrontMatter, field: Field, empty?: Field): string | null {
  const hasMatter = frontMatterOf(text) !== null
  if (!hasMatter && foreignFrontMatterOf(text) !== null) return null
  const lineBreak = lineBreakOf(text)
  const before = hasMatter ? text : `---${lineBreak}---${lineBreak}${text}`
  const closing = readProperties(before)?.closing ?? 0
  const place = empty ? linesOfField(before, empty) : { from: closing, to: closing }
  // A comment on the empty value must stay.
  if (before.slice(place.from, place.to).includes('#')) return null
  const { from, to } = linesOfField(matter.source, field)
  const insert = matter.source.slice(from, to).replace(/\r?\n/g, lineBreak)
  const after = applyEdits(before, [{ ...place, insert }])
  return readProperties(after)?.list.some(({ name }) => name === field.name) ? after : null
}
