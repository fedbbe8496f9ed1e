/**
 * What is typed into a cell, and the change to the note's property that it means.
 *
 * Invariant: a draft that was not changed means no change, and neither does a cell that is pasted onto itself.
 */

import { fail, type Outcome, ok } from '../../../../src-shared/basics/outcome.ts'
import { t } from '../../../../src-shared/i18n/translate.ts'
import type { DraftField } from '../../../../src-shared/ipc/drafts.ts'
import type { Cell, ValueType, ViewColumn } from '../../../../src-shared/ipc/views.ts'
import type { PropertyChange } from '../../../../src-shared/properties/property-change.ts'
import { dateTypeOf } from '../../../../src-shared/properties/property-model.ts'
import { editedNumber, isAmbiguousNumber, readNumber, withPoint } from '../../../ui/typed-number.ts'
import { cellText, isEmpty, isList } from './cell-text.ts'

export interface CellDraft {
  readonly type: ValueType
  /** In a list, the item that is being added. */
  readonly text: string
  readonly items: readonly string[]
  /** The items replace the list, so their order counts. */
  readonly isWhole?: boolean
}

type TypedColumn = Pick<ViewColumn, 'type' | 'fewValues'>

export interface CellChange {
  readonly change: PropertyChange
  /** Stands in the cell until the device has evaluated the view again. */
  readonly shown: Cell
}

/** As a property holds it. Null: it is no single value. */
function writtenText(cell: Cell): string | null {
  if (cell === null || typeof cell !== 'object') return String(cell ?? '')
  if (isList(cell)) return null
  if (cell.kind === 'date') return cell.text.replace(/(T\d\d:\d\d):00$/, '$1')
  if (cell.kind === 'link') return cell.written
  return cell.kind === 'tag' ? cell.name : null
}

function typeOf(cell: Cell, usual: ValueType): ValueType {
  if (isList(cell)) return 'list'
  if (isEmpty(cell)) return usual
  if (typeof cell === 'boolean') return 'checkbox'
  if (typeof cell === 'number') return 'number'
  if (typeof cell === 'object' && cell?.kind === 'date')
    return cell.text.includes('T') ? 'datetime' : 'date'
  return usual === 'list' ? 'list' : 'text'
}

/** Null for a value that only its note can edit, such as a nested one. */
export function draftOf(cell: Cell, column: Pick<ViewColumn, 'type'>): CellDraft | null {
  const type = typeOf(cell, column.type)
  const texts = (isList(cell) ? cell : [cell]).map(writtenText)
  if (!texts.every((text) => text !== null)) return null
  if (type === 'list') return { type, text: '', items: texts.filter(Boolean) }
  return { type, text: typeof cell === 'number' ? editedNumber(cell) : (texts[0] ?? ''), items: [] }
}

/** With the item that is still in the field. */
export function itemsOf({ items, text }: CellDraft): readonly string[] {
  const last = text.trim()
  return last === '' || items.includes(last) ? items : [...items, last]
}

/** As the window's drafts keep it. `seen`: the cell's items when the edit began. */
export function storedForm(
  name: string,
  draft: CellDraft,
  seen: readonly string[] = [],
): { readonly field: DraftField; readonly text: string } {
  if (draft.type === 'list') {
    const replaced = seen.filter(Boolean)
    return { field: { kind: 'property-items', name, replaced }, text: itemsOf(draft).join('\n') }
  }
  const scalar = draft.type === 'number' ? 'number' : 'text'
  const type = draft.type === 'datetime' ? 'local-time' : scalar
  return { field: { kind: 'property-value', name, type }, text: draft.text }
}

export function numberError(text: string): string {
  if (!isAmbiguousNumber(text))
    return t('Enter a number such as 1200 or {fraction}.', { fraction: editedNumber(3.5) })
  const whole = text.replace('.', '')
  const fraction = editedNumber(Number(text))
  return t('“{text}” can mean {whole} or {fraction}. Enter one of these.', {
    text,
    whole,
    fraction,
  })
}

function scalarChange(
  cell: Cell,
  { type: usual, fewValues }: TypedColumn,
  draft: CellDraft,
  isInsisted: boolean,
): Outcome<CellChange, string> {
  const text = draft.text.trim()
  const set = (value: string | number | boolean | null, shown: Cell = value) =>
    ok({ change: { kind: 'set', value }, shown } as const)
  if (text === '') return set(null)
  const isBoolean = /^(?:true|false)$/i.test(text)
  if (draft.type === 'checkbox')
    return isBoolean ? set(text.toLowerCase() === 'true') : fail(t('Enter “true” or “false”.'))
  const isDate = (type: ValueType): boolean => type === 'date' || type === 'datetime'
  if (isDate(draft.type) || isDate(usual)) {
    if (dateTypeOf(text) === null)
      return isInsisted ? set(text) : fail(t('Enter a date such as 2024-01-15.'))
    // A date field makes 0024 of a year that is half typed.
    if (text.startsWith('00') && !isInsisted) return fail(t('The date is incomplete.'))
    const shown = { kind: 'date', text } as const
    // The cell has shown the old time in the local zone, whichever one the note has.
    if (draftOf(cell, { type: 'text' })?.type !== 'datetime') return set(text, shown)
    return ok({ change: { kind: 'set', value: text, isLocalTime: true }, shown })
  }
  // A column's first value decides its type. So does the correction of its only one, if that is like `10o` or `1,200`.
  const isTypo = typeof cell === 'string' && /^-?\d/.test(cell) && Number.isNaN(Number(cell))
  const isUntyped = fewValues === 0 || (fewValues === 1 && isTypo)
  const number = readNumber(text)
  const isNumeric = draft.type === 'number' || usual === 'number'
  if (number !== null && (isNumeric || (isUntyped && String(number) === withPoint(text))))
    return set(number)
  if ((usual === 'number' || (isNumeric && isAmbiguousNumber(text))) && !isInsisted)
    return fail(numberError(text))
  return set(isBoolean && fewValues === 0 ? text.toLowerCase() === 'true' : text)
}

/** Null: the property stays as it is. An error says why the draft is no value of its type; the user may insist on a text. */
export function changeOf(
  cell: Cell,
  column: TypedColumn,
  draft: CellDraft,
  isInsisted = false,
): Outcome<CellChange | null, string> {
  const before = draftOf(cell, column)
  if (draft.type !== 'list') {
    // A field turns CR LF into LF.
    const [old, typed] = [before?.text, draft.text].map((text) => text?.replace(/\r\n?/g, '\n'))
    return old?.trim() === typed?.trim() ? ok(null) : scalarChange(cell, column, draft, isInsisted)
  }
  const old = before?.items ?? []
  const items = itemsOf(draft)
  const add = [...new Set(items)].filter((item) => !old.includes(item))
  const remove = [...new Set(old)].filter((item) => !items.includes(item))
  const merged = [...new Set([...old.filter((item) => items.includes(item)), ...add])]
  const wanted = [...new Set(items)]
  if (draft.isWhole && merged.some((item, at) => item !== wanted[at]))
    return ok({ change: { kind: 'set', value: wanted }, shown: wanted })
  if (add.length + remove.length === 0) return ok(null)
  const kept = (isList(cell) ? cell : [cell]).filter((each) =>
    items.includes(writtenText(each) ?? ''),
  )
  return ok({ change: { kind: 'items', add, remove }, shown: [...kept, ...add] })
}

/** Commas inside a link do not part items. */
function splitAtCommas(text: string): string[] {
  return text.match(/(?:\[\[[^[\]]*\]\]|[^,])+/g) ?? []
}

/** For the clipboard. A list whose items hold commas has a line for each. */
export function copiedText(cell: Cell): string {
  const draft = draftOf(cell, { type: 'text' })
  if (draft === null) return cellText(cell)
  if (draft.type !== 'list') return draft.text
  const joined = draft.items.join(', ')
  const isClear = splitAtCommas(joined).join('\n') === draft.items.join('\n ')
  return isClear ? joined : `${draft.items.join('\n')}\n`
}

/** The draft in which this text has replaced the whole value. */
export function pastedDraft(before: CellDraft, text: string): CellDraft {
  if (before.type !== 'list') return { ...before, text: text.replace(/\r\n?/g, '\n').trim() }
  if (text === copiedText(before.items) || (before.items.length === 1 && text === before.items[0]))
    return before
  const parts = text.includes('\n') ? text.split('\n') : splitAtCommas(text)
  const items = parts.map((part) => part.trim()).filter(Boolean)
  return { type: 'list', text: '', items, isWhole: true }
}
