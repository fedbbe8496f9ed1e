/** How a message travels to a window: an English field `x` keeps its text, and `xI18n` beside it has the code and parameters. */
import { type Message, message, translate } from './message.ts'
import { markTranslated } from './translate.ts'

/** A plain string has no translation: it is for scripts only, or came from the system, the disk or another device. */
export type Text = Message | string

export type Translatable<Field extends string> = {
  readonly [Name in Field as `${Name}I18n`]?: Message
}

export function englishOf(text: Text): string {
  return typeof text === 'string' ? text : text.text
}

/** Both fields for one text, to be spread into an object. */
export function textField<Field extends string, Value extends Text | null>(
  field: Field,
  text: Value,
): Record<Field, string | Extract<Value, null>> & Translatable<Field> {
  const fields =
    text === null || typeof text === 'string'
      ? { [field]: text }
      : { [field]: text.text, [`${field}I18n`]: text }
  return fields as Record<Field, string | Extract<Value, null>> & Translatable<Field>
}

type WithField<Field extends string> = { readonly [Name in Field]?: string | null }

/** The inverse of `textField`. */
export function readField<Field extends string, From extends WithField<Field>>(
  from: From,
  field: Field,
): Message | From[Field] {
  return (from as Record<string, Message | undefined>)[`${field}I18n`] ?? from[field]
}

/** A field's text in the language of this process. */
export function fieldText<Field extends string, From extends WithField<Field>>(
  from: From,
  field: Field,
): string | From[Field] {
  const text = readField(from, field) as Text | null | undefined
  return text === null || text === undefined ? from[field] : translateText(text)
}

export function translateText(text: Text): string {
  return typeof text === 'string' ? markTranslated(text) : translate(text)
}

export interface UserError<Kind extends string = string> extends Translatable<'message'> {
  readonly kind: Kind
  readonly message: string
}

export function userError<const Kind extends string>(kind: Kind, text: Text): UserError<Kind> {
  return { kind, ...textField('message', text) }
}

/** An exception whose message is meant for the user. */
export class TextError extends Error {
  readonly messageI18n?: Message

  constructor(text: Text, options?: ErrorOptions) {
    super(englishOf(text), options)
    if (typeof text !== 'string') this.messageI18n = text
  }
}

/** The text of a returned or thrown error. */
export function causeOf(error: unknown): Text {
  const hasMessage = typeof error === 'object' && error !== null && 'message' in error
  return hasMessage ? readField(error as UserError, 'message') : String(error)
}

export const recentErrorsMax = 20
let recentErrors: readonly { readonly shown: string; readonly cause: Text }[] = []

/** A returned or thrown error in the language of this process. */
export function errorText(error: unknown): string {
  const cause = causeOf(error)
  const shown = translateText(cause)
  const others = recentErrors.filter((recent) => recent.shown !== shown)
  recentErrors = [{ shown, cause }, ...others].slice(0, recentErrorsMax)
  return shown
}

/** The recent errors that a text quotes, with their codes. An error is a plain string on its way from `errorText` to a notice. */
export function causesIn(text: string): readonly Text[] {
  return recentErrors.filter(({ shown }) => text.includes(shown)).map(({ cause }) => cause)
}

/** Whole sentences, one after the other. Null is left out. */
export function sentences<First extends Text>(
  first: First,
  ...others: readonly (Text | null)[]
): First | Message {
  return others.reduce<First | Message>(
    (before, next) =>
      next === null ? before : message('text.sentences', '{before} {next}', { before, next }),
    first,
  )
}

/** "A", "A and B", "A, B and C"; beyond `visibleMax`, "A, B and 3 more". */
export function listOf(items: readonly Text[], visibleMax = items.length): Text {
  const count = items.length - visibleMax
  const rest = count > 0 ? [message('text.more', '{count, number} more', { count })] : []
  const all = [...items.slice(0, visibleMax), ...rest]
  const last = all.pop() ?? ''
  if (all.length === 0) return last
  return message('text.and', '{others} and {last}', { others: withCommas(all), last })
}

/** "A", "A or B", "A, B or C". */
export function alternativesOf(items: readonly Text[]): Text {
  const last = items.at(-1) ?? ''
  if (items.length <= 1) return last
  return message('text.or', '{others} or {last}', { others: withCommas(items.slice(0, -1)), last })
}

function withCommas(items: readonly Text[]): Text {
  return items.reduce((before, next) => message('text.comma', '{before}, {next}', { before, next }))
}

export function quoteName(name: Text): Message {
  return message('text.quoted', '“{name}”', { name })
}

/** An error for the user: what happened, what was kept, what to do. */
export interface CallError extends Translatable<'message' | 'collections' | 'leaving'> {
  readonly kind: string
  readonly message: string
  /** In pairing, the part of the message that says which collection joins which. */
  readonly collections?: string
  /** In pairing, the part of the message that says which devices this one would stop syncing with. */
  readonly leaving?: string
}
