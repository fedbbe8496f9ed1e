import { z } from 'zod'
import { isNoteId } from '../basics/ids.ts'
import { filePathLengthMax, isHash } from '../files/file.ts'
import { addressLengthMax, deviceNameLengthMax } from '../members/member.ts'
import {
  type FieldName,
  type FieldValues,
  fieldNames,
  fieldsWithDefaults,
  validateField,
} from '../notes/fields.ts'
import {
  bodyBytesMax,
  sectionsMax,
  tagLengthMax,
  tagsMax,
  titleLengthMax,
} from '../notes/replicated/limits.ts'

/**
 * Schemas and limits of the values that several requests have. They check only the structure; the handlers check the meaning (that
 * a note exists, that changes fit).
 */

export const notesPerRequestMax = 10_000
export const stepsPerPushMax = 1_000
export const authorLengthMax = 64
export const codeLengthMax = 32
export { bodyBytesMax }

export const noteIdSchema = z.string().refine(isNoteId, 'expected 32 hexadecimal digits')
export const titleSchema = z.string().max(titleLengthMax)
export const addressSchema = z.string().min(1).max(addressLengthMax)
export const tagsSchema = z.array(z.string().min(1).max(tagLengthMax)).max(tagsMax)
const fieldSchemas: { readonly [N in FieldName]: z.ZodType<FieldValues[N], FieldValues[N]> } =
  Object.assign(
    {},
    ...fieldNames.map((name) => {
      const isSound = (value: unknown) => validateField(name, value) === null
      const schema = z.custom(isSound, { error: ({ input }) => validateField(name, input) })
      const unset = fieldsWithDefaults({})[name]
      return { [name]: schema.meta({ type: unset === null ? ['string', 'null'] : typeof unset }) }
    }),
  )
/** The fields of a note, each optional. */
export const someFields = z.object(fieldSchemas).partial().shape
/** Accepts an ISO 8601 time with any offset and converts it to UTC with milliseconds. */
export const timeSchema = z.iso
  .datetime({ offset: true })
  .transform((written) => new Date(written).toISOString())
export const deviceNameSchema = z.string().trim().min(1).max(deviceNameLengthMax)

/** A file that the window asks the shell to save or open. */
export const outsideFileSchema = z.strictObject({
  hash: z.string().refine(isHash),
  name: z.string().max(filePathLengthMax),
})

/** The notes of a partial export, without duplicates. */
export const chosenNotesSchema = z.strictObject({
  ids: z
    .array(noteIdSchema)
    .min(1)
    .max(notesPerRequestMax)
    .transform((ids) => [...new Set(ids)]),
})

/** `[4, [0, " and eggs"], 7]`: numbers keep, `[n]` deletes, `[n, line, …]` replaces. */
export const changesSchema = z
  .array(z.union([z.int().min(0), z.tuple([z.int().min(0)], z.string().max(bodyBytesMax))]))
  .max(sectionsMax)

/** The first validation error, as one line with its path: `steps.0.author: …`. */
export function describeIssues(error: z.ZodError): string {
  const first = error.issues[0]
  if (first === undefined) return 'the request is invalid'
  const location = first.path.map(String).join('.')
  return location === '' ? first.message : `${location}: ${first.message}`
}
