/** Models and their apps often send a number or a list as a string. It is read as the type that the property has. */
import type { ValueType } from '../../../src-shared/ipc/views.ts'
import { isNumeral } from '../../../src-shared/markdown/yaml/scalar-source.ts'
import type { PropertyValue } from '../../../src-shared/properties/property-change.ts'
import { textsOf } from '../../../src-shared/properties/property-edits.ts'
import { readProperties, typeOf } from '../../../src-shared/properties/property-model.ts'
import { propertyNamed } from '../../../src-shared/properties/set-property.ts'
import { commonType } from '../../logic/evaluator/properties.ts'
import type { Value } from '../../logic/evaluator/values.ts'
import { ApiError } from '../serve/api-client.ts'
import type { DeviceAccess } from './device-access.ts'

export type SentValue = NonNullable<PropertyValue>

/** A date is a text here, because it is sent and written as one. */
type Type = Exclude<ValueType, 'date' | 'datetime'>

export interface TypedValue {
  readonly value: SentValue
  /** As it is written. */
  readonly type: Type
  /** That of the property in this note, or else in the others. Null: none has a value. */
  readonly expected: Type | null
}

/** So many notes are asked for the type of a property. */
const sampledNotesMax = 200
/** A number with more digits would be rounded. */
const exactDigitsMax = 15

/** Their single text may hold several items, between commas. */
const listNames = /^(?:tags|aliases|cssclasses)$/i

/** `body`: the note's text. `askOthers` resolves to the type that the property has in other notes. */
export async function typedValue(
  body: string,
  name: string,
  sent: SentValue,
  askOthers: () => Promise<ValueType | null>,
): Promise<TypedValue> {
  const own = ownType(body, name)
  const isListName = listNames.test(name)
  // A list of one item is often written without brackets.
  const mayBeList =
    own !== null && own !== 'list' && typeof sent === 'string' && listIn(sent) !== null
  const usual = async () => (isListName ? 'list' : withoutDates(await askOthers()))
  let expected = own ?? (await usual())
  if (mayBeList && (await usual()) === 'list') expected = 'list'

  if (expected === 'list') return { value: itemsOf(sent, isListName), type: 'list', expected }
  if (typeof sent !== 'string') return { value: sent, type: typeOfValue(sent), expected }
  const text = sent.trim()
  // A number keeps its own spelling, such as `4.50`, only if it is sent as a text.
  if (own === 'number' && isNumeral(text) && String(Number(text)) !== text)
    return { value: text, type: 'number', expected }
  const value = scalarAs(expected, text) ?? sent
  return { value, type: typeOfValue(value), expected }
}

/** The change that writes the value with its type. */
export function settingOf({ value, type }: Pick<TypedValue, 'value' | 'type'>) {
  return { kind: 'set', value, isText: type !== 'number' } as const
}

/** Through a view, so that only the notes count that the assistant may read. */
export async function typeInNotes(device: DeviceAccess, name: string): Promise<ValueType | null> {
  const property = `note[${JSON.stringify(name)}]`
  const source = JSON.stringify({
    filters: `${property} != null`,
    formulas: { value: property },
    views: [{ name: 'Values', order: ['formula.value'], limit: sampledNotesMax }],
  })
  try {
    const { rows } = await device.read('POST /v1/views/query', {}, { source })
    return commonType(rows.map(({ cells }) => cells['formula.value'] as Value))
  } catch (error) {
    // A view that exceeds a limit must not keep the property from being set.
    if (error instanceof ApiError && error.kind === 'invalid-view') return null
    throw error
  }
}

function ownType(body: string, name: string): Type | null {
  const property = propertyNamed(readProperties(body.replace(/^\ufeff/, ''))?.list ?? [], name)
  if (property === undefined) return null
  const isEmpty = property.value.kind !== 'list' && textsOf(property).length === 0
  return isEmpty ? null : withoutDates(typeOf(property))
}

function withoutDates(type: ValueType | null): Type | null {
  return type === 'date' || type === 'datetime' ? 'text' : type
}

function typeOfValue(value: SentValue): Type {
  if (typeof value === 'object') return 'list'
  if (typeof value === 'boolean') return 'checkbox'
  return typeof value === 'number' ? 'number' : 'text'
}

/** Null: it is no such value, or would lose digits as one. */
function scalarAs(type: Type | null, text: string): number | boolean | null {
  if (type === 'checkbox') return /^(?:true|false)$/i.test(text) ? /^t/i.test(text) : null
  if (type !== 'number' || !isNumeral(text)) return null
  const number = Number(text)
  const isExact = !/^[-+]?0\d|e/i.test(text) && text.replace(/\D/g, '').length <= exactDigitsMax
  return isExact || String(number) === text ? number : null
}

function itemsOf(sent: SentValue, splitsAtCommas: boolean): readonly string[] {
  if (typeof sent === 'object') return sent
  const text = String(sent).trim()
  return listIn(text) ?? (splitsAtCommas ? text.split(',').map((item) => item.trim()) : [text])
}

/** A flat list in JSON, or in brackets as YAML and Python write one. A link in double brackets is none. */
function listIn(text: string): readonly string[] | null {
  if (!/^\s*\[.*\]\s*$/s.test(text)) return null
  const [property] =
    readProperties(`---\nlist: ${text.replace(/[\r\n]+/g, ' ').trim()}\n---\n`)?.list ?? []
  // YAML would drop what follows a `#` as a comment.
  const isWhole = property?.value.kind === 'list' && !/\]\s+#/.test(text)
  return isWhole ? textsOf(property) : null
}
