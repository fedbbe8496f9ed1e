/** What can be wrong with a view spec. */
import { englishOf, type Text } from '../i18n/fields.ts'
import { message } from '../i18n/message.ts'

/** An expression and its location in the view spec. */
export interface Source {
  readonly text: string
  /** Of the YAML value. */
  readonly offset: number
  /** The view spec holds the text as it is, from `offset` on: no escape and no folded line is in it. */
  readonly isVerbatim: boolean
}

/**
 * `written`: the view spec is wrong, whatever the notes hold. `value`: an operation does not fit the values of this row.
 * `limit`: the view costs too much, and is given up.
 */
export type FaultKind = 'written' | 'value' | 'limit'

/** Thrown within this module and caught at its edge. It is no `Error`, because a stack trace for each of 10,000 rows is slow. */
export class Fault {
  readonly kind: FaultKind
  readonly text: Text
  source: Source | null = null
  /** The row whose values it was first met with. */
  path: string | null = null
  /** An offset in `source`, or without one in the view spec. Null: not known yet. */
  at: number | null

  constructor(kind: FaultKind, text: Text, at: number | null = null) {
    this.kind = kind
    this.text = text
    this.at = at
  }

  get message(): string {
    return englishOf(this.text)
  }
}

/** Attaches the source position to a fault, unless an inner expression has done so. */
export function withPosition(error: unknown, source: Source, at: number): unknown {
  if (!(error instanceof Fault) || error.source !== null) return error
  error.source = source
  error.at ??= at
  return error
}

/** The result, or the fault that was thrown. */
export function attempt<T>(run: () => T): T | Fault {
  try {
    return run()
  } catch (error) {
    if (error instanceof Fault) return error
    throw error
  }
}

/** How much of a user's text a message repeats. */
const quotedLengthMax = 60

export function shorten(text: string): string {
  return text.length > quotedLengthMax ? `${text.slice(0, quotedLengthMax)}…` : text
}

export function overLimit(limit: string, max: number, at: number | null = null): Fault {
  const text = message('view.limit', 'This view exceeds the limit {limit} ({max, number}).', {
    limit,
    max,
  })
  return new Fault('limit', text, at)
}

export function wrongType(expected: string, actual: string): Fault {
  const text = message('view.wrong-type', 'Expected the type {expected}, but got {actual}.', {
    expected,
    actual,
  })
  return new Fault('value', text)
}

export function unreadable(text: string, type: string): Fault {
  const params = { text: shorten(text), type }
  return new Fault('value', message('view.unreadable', '“{text}” isn’t a valid {type}.', params))
}
