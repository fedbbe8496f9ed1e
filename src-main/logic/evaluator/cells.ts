/** Evaluates the cells of rows, and converts their values to the form that the window gets. */
import { textField } from '../../../src-shared/i18n/fields.ts'
import type { Cell, ViewGroup, ViewRow } from '../../../src-shared/ipc/views.ts'
import { Fault, overLimit } from '../../../src-shared/views/faults.ts'
import { resultSizeMax } from '../../../src-shared/views/limits.ts'
import { sizeOf } from './budget.ts'
import { byCalendar, dateText, totalMs } from './dates.ts'
import { imageOf } from './functions/global.ts'
import type { Column } from './plan.ts'
import type { Run, Work } from './run.ts'
import type { Scope } from './scope.ts'
import { labelOf, textOf } from './text.ts'
import { is, isList, linkPath, type Value, type Vault, type VaultFile } from './values.ts'

/** `present` makes a row of its values, while the scope is at its file. */
export function* mapRows<Row>(
  run: Run,
  columns: readonly Column[],
  files: readonly VaultFile[],
  present: (file: VaultFile, values: readonly (Value | Fault)[]) => Row,
): Work<Row[]> {
  const rows: Row[] = []
  let size = 0
  for (const file of files) {
    if (run.isTurnOver) yield
    run.scope.enter(file).budget.spend(1)
    const values = columns.map(({ evaluate }) => run.evaluate(evaluate))
    for (const value of values) size += value instanceof Fault ? 1 : sizeOf(value)
    if (size > resultSizeMax) throw overLimit('resultSizeMax', resultSizeMax, 0)
    rows.push(present(file, values))
  }
  return rows
}

export function cellOf(vault: Vault, value: Value | Fault): Cell {
  if (value instanceof Fault) return { kind: 'error', ...textField('message', value.text) }
  if (typeof value !== 'object' || value === null) return value
  if (isList(value)) return value.map((item) => cellOf(vault, item))
  switch (value.kind) {
    case 'date':
      return { kind: 'date', text: dateText(value) }
    case 'duration': {
      const { months, ms } = byCalendar(value)
      const calendar = months === 0 ? {} : { calendar: { months, ms } }
      return { kind: 'duration', ms: totalMs(value), ...calendar }
    }
    case 'link': {
      const { name, written } = value
      const target = vault.resolve(value)?.target ?? null
      return { kind: 'link', label: labelOf(value), name, written, target }
    }
    case 'file': {
      const name = linkPath(value)
      return { kind: 'link', label: value.name, name, written: `[[${name}]]`, target: value.target }
    }
    case 'object':
      return {
        kind: 'object',
        entries: Array.from(value.entries, ([key, item]) => [key, cellOf(vault, item)]),
      }
    case 'image':
      return { kind: 'image', source: value.text, target: value.file?.target ?? null }
    case 'html':
      return { kind: 'html', html: value.text }
    case 'tag':
    case 'icon':
      return { kind: value.kind, name: value.text }
    case 'regexp':
      return value.text
  }
}

/** A card's picture or color. */
export function pictureOf(scope: Scope, cell: Value | Fault): ViewRow['image'] {
  const value = cell instanceof Fault ? null : isList(cell) ? (cell[0] ?? null) : cell
  if (value === null || value === '') return null
  if (typeof value === 'string' && /^#(?:[\da-f]{3,4}|[\da-f]{6}|[\da-f]{8})$/i.test(value))
    return value
  const { text, file } = imageOf(value, scope)
  const target = file?.target ?? null
  const isPicture = target === null || (target.kind === 'file' && target.type.startsWith('image/'))
  return isPicture ? { kind: 'image', source: text, target } : null
}

/** The value as a property holds it. Undefined: no property can. */
export function writtenForm(value: Value): ViewGroup['written'] {
  if (typeof value !== 'object' || value === null) return value
  if (!isList(value)) return is(value, 'object') ? undefined : textOf(value)
  const isFlat = value.every((item) => !isList(item) && !is(item, 'object'))
  return isFlat ? value.filter((item) => item !== null).map(textOf) : undefined
}
