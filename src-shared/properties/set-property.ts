/**
 * Changes one property in a note's text, with the edits of the properties panel.
 *
 * Invariant: afterwards the front matter is valid YAML and the property has the requested value. The other properties, the
 * comments outside the value and the text below keep their bytes. Otherwise the change is rejected. The undo gives back the bytes.
 */

import { foldCase } from '../basics/fold.ts'
import { lineBreakOf } from '../basics/line-break.ts'
import { fail, type Outcome, ok } from '../basics/outcome.ts'
import { applyEdits, type Edit } from '../markdown/edits.ts'
import {
  foreignFrontMatterOf,
  frontMatterLengthMax,
  frontMatterOf,
} from '../markdown/front-matter.ts'
import { isNumeral, type Style } from '../markdown/yaml/scalar-source.ts'
import { propertyTagsOf, tagsPropertiesOf } from '../notes/tags-property.ts'
import { tagsPropertyEdits } from '../notes/tags-property-edits.ts'
import { cellSpelling, timeLike } from './cell-spelling.ts'
import type { PropertyChange, PropertyValue } from './property-change.ts'
import {
  addItem,
  addProperty,
  removeItem,
  removeProperty,
  setItem,
  setText,
  styleOf,
  textsOf,
  writeValue,
} from './property-edits.ts'
import type { PropertyError } from './property-errors.ts'
import { type Properties, type Property, readProperties, type Scalar } from './property-model.ts'
import { keepsOthers, restorePropertyLines } from './restore-property.ts'

export interface PropertySet {
  readonly text: string
  /** The change that gives the property its former value and bytes. */
  readonly undo: PropertyChange
}

type ItemsChange = Extract<PropertyChange, { kind: 'items' }>
type SetChange = Extract<PropertyChange, { kind: 'set' }>
type Step = (all: Properties, property: Property) => Edit | readonly Edit[]

const bom = '\ufeff'

/** If no property has exactly this name, one that differs only in case or in the spaces around it is changed. */
export function setProperty(
  text: string,
  name: string,
  change: PropertyChange,
): Outcome<PropertySet, PropertyError> {
  if (text.startsWith(bom)) {
    const set = setProperty(text.slice(1), name, change)
    return set.ok ? ok({ ...set.value, text: bom + set.value.text }) : set
  }
  const set = applyChange(text, name, change)
  if (!set.ok || set.value.text === text) return set
  const back = applyChange(set.value.text, name, set.value.undo)
  if (back.ok && back.value.text === text) return set
  const restore = { before: matterOf(text), after: matterOf(set.value.text) }
  return ok({ ...set.value, undo: { ...set.value.undo, restore } })
}

function matterOf(text: string): string {
  return frontMatterOf(text)?.source ?? ''
}

/** Those of a text without front matter are an empty block. */
function propertiesIn(text: string): Outcome<Properties, PropertyError> {
  const matter = frontMatterOf(text)
  const foreign = matter === null ? foreignFrontMatterOf(text) : null
  if (foreign !== null) return fail(foreign)
  const problem = matter?.problem ?? null
  if (problem !== null)
    return fail(problem.kind === 'no-break-space' ? problem.kind : 'invalid-yaml')
  const lineEnd = lineBreakOf(text)
  const all = readProperties(matter?.source ?? `---${lineEnd}---${lineEnd}`)
  return all?.problem === null ? ok(all) : fail('braces')
}

export function propertyNamed(list: readonly Property[], name: string): Property | undefined {
  const loosely = (text: string) => text.trim().toLowerCase()
  return (
    list.find((each) => each.name === name) ??
    list.find((each) => each.name === name.trim()) ??
    list.find((each) => loosely(each.name) === loosely(name))
  )
}

/** Its undo gives back the value. */
function applyChange(
  text: string,
  name: string,
  change: PropertyChange,
): Outcome<PropertySet, PropertyError> {
  const read = propertiesIn(text)
  if (!read.ok) return read
  const all = read.value
  const before = matterOf(text)
  const body = text.slice(before.length)
  // The undo of a removal means the removed property, even if another has nearly its name.
  const former = readProperties(change.restore?.before ?? '')?.list ?? []
  const ownName = propertyNamed([...all.list, ...former], name)?.name ?? name.trim()
  const old = all.list.find((each) => each.name === ownName)
  if (old?.value.kind === 'other') return fail('nested')
  let undo: PropertyChange = old ? settingBack(old) : { kind: 'remove' }
  if (change.restore !== undefined) {
    const source = restorePropertyLines(before, ownName, change.restore)
    if (source !== null && matterOf(source + body) === source)
      return ok({ text: source + body, undo })
  }
  const addsNothing = change.kind === 'remove' || (change.kind === 'items' && !change.add.length)
  if (old === undefined && addsNothing) return ok({ text, undo })

  const editor = new PropertyEditor(all, ownName)
  if (old === undefined) editor.apply([addProperty(all, ownName)])
  if (change.kind === 'remove') editor.edit(removeProperty)
  else if (change.kind === 'set') setValue(editor, wantedValue(change, old), change.isText)
  else {
    const inverse = changeItems(editor, change)
    if (old !== undefined && old.value.kind !== 'scalar') undo = inverse
  }
  if (editor.error !== null) return fail(editor.error)
  if (!keepsOthers(all.source, editor.source, ownName)) return fail('unwritable')
  // Without its fences, a note whose text begins like front matter would get other properties.
  const keepsFences = editor.source === '' && frontMatterOf(body) !== null
  const source = keepsFences ? `---${all.lineEnd}---${all.lineEnd}` : editor.source
  return ok({ text: source + body, undo })
}

function wantedValue({ value, isLocalTime }: SetChange, old: Property | undefined): PropertyValue {
  const isTime = isLocalTime && typeof value === 'string' && old?.value.kind === 'scalar'
  return isTime ? timeLike(old.value.scalar.text, value) : value
}

/** Front matter that is read again after each edit. After an error, edits do nothing. */
class PropertyEditor {
  source: string
  error: PropertyError | null = null
  #all: Properties
  readonly #name: string

  constructor(all: Properties, name: string) {
    this.source = all.source
    this.#all = all
    this.#name = name
  }

  get property(): Property | undefined {
    return this.#all.list.find(({ name }) => name === this.#name)
  }

  get items(): readonly Scalar[] {
    const value = this.property?.value
    return value?.kind === 'list' ? value.items : []
  }

  edit(step: Step): void {
    const { property } = this
    if (property === undefined) this.error ??= 'unwritable'
    else this.apply([step(this.#all, property)].flat())
  }

  apply(edits: readonly Edit[]): void {
    if (this.error !== null || edits.length === 0) return
    this.source = applyEdits(this.source, edits)
    if (this.source === '') return
    const all = readProperties(this.source)
    if (this.source.length > frontMatterLengthMax) this.error = 'too-long'
    else if (all?.problem !== null || all.source !== this.source) this.error = 'unwritable'
    else this.#all = all
  }

  expect(texts: readonly string[]): void {
    const now = this.property && textsOf(this.property)
    if (JSON.stringify(now) !== JSON.stringify(texts)) this.error ??= 'unwritable'
  }
}

/** A number that JSON would spell differently, such as `007`, is given as its text. */
function valueIn(property: Property): PropertyValue {
  const { value } = property
  if (value.kind === 'list') return textsOf(property)
  if (value.kind !== 'scalar' || (value.scalar.text === '' && value.scalar.style === 'plain'))
    return null
  const { text } = value.scalar
  if (value.type === 'checkbox') return text.toLowerCase() === 'true'
  return value.type === 'number' && isNumeral(text) && String(Number(text)) === text
    ? Number(text)
    : text
}

function settingBack(property: Property): PropertyChange {
  const value = valueIn(property)
  const isNumeralText = typeof value === 'string' && isNumber(property)
  return { kind: 'set', value, ...(isNumeralText && { isText: false }) }
}

function isNumber({ value }: Property): boolean {
  return value.kind === 'scalar' && value.type === 'number'
}

function setValue(editor: PropertyEditor, value: PropertyValue, isText = true): void {
  if (typeof value === 'object' && value !== null) {
    setItems(editor, value.filter(Boolean))
    return
  }
  const text = String(value ?? '')
  const { property } = editor
  const losesType = isText && typeof value === 'string' && property && isNumber(property)
  if (property !== undefined && valueIn(property) === value && !losesType) return
  editor.edit((all, now) =>
    typeof value === 'string'
      ? setText(all, now, text, styleFor(now, text, isText))
      : writeValue(all, now, text),
  )
  editor.expect(text === '' ? [] : [text])
}

/** A text stays a text, unless `isText` is false and it is a number's own spelling (see `valueIn`). */
function styleFor(property: Property, text: string, isText: boolean): Style {
  const style = styleOf(property)
  // A block would drop outer white space, and cannot hold every character.
  if (style === 'block')
    return /^\s|\s$|[ \t]\n|\n[ \t]|[^\P{Cc}\n]|[\u2028\u2029\ufeff]/u.test(text) ? 'double' : style
  if (style !== 'loose') return style
  const staysNumber = !isText && isNumber(property)
  return staysNumber && isNumeral(text) && String(Number(text)) !== text ? 'loose' : 'plain'
}

function setItems(editor: PropertyEditor, texts: readonly string[]): void {
  if (editor.property?.value.kind === 'scalar') editor.edit((all, now) => writeValue(all, now, ''))
  const style = itemStyle(editor)
  // Items are overwritten rather than all removed, which would lose the list's indentation.
  const wanted = new Set(texts)
  const spare = editor.items.some(({ text }) => wanted.has(text)) ? 0 : texts.length
  removeItems(editor, ({ text }, at) => at >= spare && !wanted.has(text))
  removeItems(editor, (_, at) => at >= texts.length)
  editor.edit((all, now) =>
    editor.items.flatMap((item, at) =>
      item.text === texts[at] ? [] : setItem(all, now, item, texts[at] ?? ''),
    ),
  )
  addItems(editor, texts.slice(editor.items.length), style)
  if (editor.property?.value.kind === 'empty') editor.edit((all, now) => writeValue(all, now, '[]'))
  editor.expect(texts)
}

/** A list of numbers stays one. */
function itemStyle({ items }: PropertyEditor): Style {
  return items.some(({ style, text }) => style === 'plain' && isNumeral(text)) ? 'loose' : 'plain'
}

/** The first item may change the list's form. The others all go behind it, in one edit. */
function addItems(editor: PropertyEditor, [first, ...rest]: readonly string[], style: Style): void {
  if (first === undefined) return
  editor.edit((all, now) => addItem(all, now, first, style))
  editor.edit((all, now) => {
    const edits = rest.map((text) => addItem(all, now, text, style))
    return edits
      .slice(0, 1)
      .map((edit) => ({ ...edit, insert: edits.map(({ insert }) => insert).join('') }))
  })
}

/** The last item goes separately, because it takes the comma before it. */
function removeItems(
  editor: PropertyEditor,
  isUnwanted: (item: Scalar, at: number) => boolean,
): void {
  const unwanted = editor.items.filter(isUnwanted)
  const last = editor.items.at(-1)
  editor.edit((all, now) =>
    unwanted.flatMap((item) => (item === last ? [] : removeItem(all, now, item))),
  )
  if (unwanted.at(-1) === last)
    editor.edit((all, now) => editor.items.slice(-1).map((item) => removeItem(all, now, item)))
}

/** Returns the inverse change. An item that is both added and removed stays. */
function changeItems(editor: PropertyEditor, change: ItemsChange): ItemsChange {
  const { property } = editor
  if (property === undefined) {
    editor.error ??= 'unwritable'
    return change
  }
  const isTags =
    property.name.toLowerCase() === 'tags' && tagsPropertiesOf(editor.source).length === 1
  const inverse = isTags ? changeTags(editor, change) : null
  if (inverse !== null) return inverse
  const before = textsOf(property)
  const present = new Set(before)
  const add = new Set(change.add)
  const remove = new Set(change.remove)
  const added = [...add].filter((text) => text !== '' && !present.has(text))
  const isUnwanted = (item: Scalar): boolean =>
    item.text !== '' &&
    !add.has(item.text) &&
    (remove.has(item.text) || remove.has(cellSpelling(item)))
  const scalars = property.value.kind === 'scalar' ? [property.value.scalar] : editor.items
  const removed = scalars.filter(isUnwanted).map(({ text }) => text)
  const kept = scalars.filter((item) => item.text !== '' && !isUnwanted(item))
  const after = [...kept.map(({ text }) => text), ...added]
  if (added.length + removed.length === 0) return { kind: 'items', add: [], remove: [] }
  if (property.value.kind !== 'scalar') {
    const style = itemStyle(editor)
    addItems(editor, added, style)
    removeItems(editor, isUnwanted)
    editor.expect(after)
  } else if (after.length > 1) setItems(editor, after)
  else setValue(editor, after[0] ?? null)
  return { kind: 'items', add: removed, remove: added }
}

/** Tags have more spellings than other lists (`a, b`, `#a`), and ignore case. Null: the change is about an item that is no tag. */
function changeTags(editor: PropertyEditor, change: ItemsChange): ItemsChange | null {
  const bare = (tags: readonly string[]) => tags.map((tag) => tag.replace(/^#/, '')).filter(Boolean)
  const without = (tags: readonly string[], others: readonly string[]) => {
    const names = new Set(others.map(foldCase))
    return tags.filter((tag) => !names.has(foldCase(tag)))
  }
  const add = bare(change.add)
  const before = propertyTagsOf(editor.source)
  const strangers = new Set(without(bare(change.remove), before))
  const isStranger = (item: Scalar) => strangers.has(item.text) || strangers.has(cellSpelling(item))
  if (editor.items.some(isStranger)) return null
  const value = editor.property?.value
  // A cell shows `tags: a, b` as one item.
  const isWhole = value?.kind === 'scalar' && change.remove.includes(value.scalar.text)
  const gone = new Set(without(isWhole ? before : bare(change.remove), add).map(foldCase))
  editor.apply(
    tagsPropertyEdits(editor.source, (tag) => (gone.has(foldCase(tag)) ? null : tag), add),
  )
  const after = propertyTagsOf(editor.source)
  if (without(add, after).length > 0) editor.error ??= 'unwritable'
  return { kind: 'items', add: without(before, after), remove: without(after, before) }
}
