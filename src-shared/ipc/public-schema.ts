/** Building blocks for the schemas of public responses. A type that is sent unchanged is inferred from its schema, with `Public`. */
import { z } from 'zod'
import type { MessageParams } from '../i18n/message.ts'

/** Deep readonly. */
export type Frozen<T> = T extends string | number | boolean | null | undefined
  ? T
  : unknown extends T
    ? T
    : { readonly [K in keyof T]: Frozen<T[K]> }

export type Public<Schema extends z.ZodType> = Frozen<z.input<Schema>>

/** The schema of an object in a response. It is built on first use, which keeps the start fast. */
export function object<Shape extends z.ZodRawShape>(shape: () => Shape) {
  return z.lazy(() => z.object(shape()))
}

/** An `object` with a name in the OpenAPI document. */
export function namedObject<Shape extends z.ZodRawShape>(id: string, shape: () => Shape) {
  const schema = object(shape)
  z.globalRegistry.add(schema, { id })
  return schema
}

export const string = z.string()
export const stringOrNull = string.nullable()
export const strings = z.array(string)
export const int = z.int()
export const boolean = z.boolean()

/** A field of a request that asked for what is now always done. Scripts may still send it. */
export const ignoredField = boolean.nullish().meta({ deprecated: true })

const params = z.custom<MessageParams>().meta({ type: 'object' })
/** The field `xI18n` beside an English text `x`. */
export const translation = namedObject('Translation', () => ({
  code: string,
  params,
  text: string,
})).optional()
