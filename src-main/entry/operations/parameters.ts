/** The parameters in a route's path and query. */

import type { HonoRequest } from 'hono'
import type { z } from 'zod'
import { isNoteId } from '../../../src-shared/basics/ids.ts'
import { percentDecodedOrNull } from '../../../src-shared/basics/utf8.ts'
import { waitMsDefault, waitMsMax } from '../../core/requests/wait.ts'
import { ProblemError } from './problem.ts'

export interface Parameter<Value> {
  /** For the OpenAPI document. */
  readonly schema: z.core.JSONSchema.BaseSchema
  readonly isRequired?: true
  /** Throws a `ProblemError` if the value is invalid. */
  read(request: HonoRequest, name: string): Value
}

export function invalid(name: string, expected: string): never {
  throw new ProblemError('malformed', `${name}: expected ${expected}`)
}

/** `parse` gets the text from the path or the query; null if there is none. */
export function parameter<Value>(
  schema: Parameter<Value>['schema'],
  parse: (text: string | null, name: string) => Value,
): Parameter<Value> {
  const read = (request: HonoRequest, name: string): Value =>
    parse(request.param(name) ?? inQuery(request.url, name), name)
  return { schema, read }
}

function inQuery(url: string, name: string): string | null {
  const mark = url.indexOf('?')
  return mark === -1 ? null : new URLSearchParams(url.slice(mark + 1)).get(name)
}

/** A file name or path in the query. An invalid percent-encoding in it stays as it is. */
export function fileName<Value>(
  parse: (text: string | null, name: string) => Value,
): Parameter<Value> {
  const read = (request: HonoRequest, name: string) => parse(request.query(name) ?? null, name)
  return { schema: { type: 'string' }, read }
}

export function makeRequired<Value>(optional: Parameter<Value>): Parameter<Value> {
  return { ...optional, isRequired: true }
}

export function wholeNumber(text: string | null): number | null {
  return /^[0-9]{1,15}$/.test(text ?? '') ? Number(text) : null
}

export function integer(minimum: number, maximum: number, fallback: number): Parameter<number> {
  return parameter({ type: 'integer', minimum, maximum, default: fallback }, (text, name) => {
    const value = text === null ? fallback : wholeNumber(text)
    const isValid = value !== null && value >= minimum && value <= maximum
    return isValid ? value : invalid(name, `a number from ${minimum} to ${maximum}`)
  })
}

/** The first choice is the default. */
export function oneOf<const Choice extends string>(...choices: Choice[]): Parameter<Choice> {
  return parameter(
    { type: 'string', enum: choices, default: choices[0] },
    (text, name) =>
      choices.find((each) => each === (text ?? choices[0])) ?? invalid(name, choices.join(' or ')),
  )
}

export const segment = parameter({ type: 'string' }, (text) => text ?? '')

/** Null if it is absent or empty. */
export const text = parameter({ type: 'string' }, (given) => given || null)

/** Null if it is absent. */
export const flag = parameter({ type: 'boolean' }, (given, name) => {
  if (given === null) return null
  if (given === 'true' || given === '1') return true
  return given === 'false' || given === '0' ? false : invalid(name, 'true or false')
})

/** A flag that is on unless it says `false`. */
export const flagOn: Parameter<boolean> = {
  schema: { ...flag.schema, default: true },
  read: (request, name) => flag.read(request, name) ?? true,
}

/** A flag that asked for what a route now always does. Scripts may still send it. */
export const ignoredFlag: typeof flag = { ...flag, schema: { ...flag.schema, deprecated: true } }

/** In ms. The handler gets it as its caller's `wait`. */
export const wait = integer(0, waitMsMax, waitMsDefault)

export const note = parameter({ type: 'string' }, (id) => {
  if (id !== null && isNoteId(id)) return id
  throw new ProblemError('not-found', `there is no note ${id?.slice(0, 64)}`)
})

/** The parameters of most writes to a note. */
export const noteWrite = { id: note, wait }

/** The rest of the path after `/v1/files/`. */
export const filePath: Parameter<string> = {
  schema: { type: 'string' },
  read: ({ url }, name) => {
    const path = url.replace(/^[a-z]+:\/\/[^/]*/i, '').replace(/[?#].*$/s, '')
    const address = percentDecodedOrNull(path.slice('/v1/files/'.length))
    return address || invalid(name, 'the percent-encoded path of a file')
  },
}
