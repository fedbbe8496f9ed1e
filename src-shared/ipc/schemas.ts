import { z } from 'zod'
import { isDeviceId, isNoteId } from '../base/ids.ts'
import { filePathLengthMax, isHash } from '../files/file.ts'
import { addressLengthMax, deviceNameLengthMax } from '../members/member.ts'
import {
  type FieldName,
  type FieldValues,
  fieldNames,
  fieldsIn,
  validateField,
  validateNotebook,
} from '../notes/fields.ts'
import {
  bodyBytesMax,
  mergedBodyBytesMax,
  pathLengthMax,
  sectionsMax,
  tagLengthMax,
  tagsMax,
  titleLengthMax,
} from '../notes/replicated/limits.ts'

/**
 * Request schemas and limits, for windows and the local API. They check only the structure; the handlers check the meaning (that
 * a note exists, that changes fit).
 */

export const notesPerRequestMax = 10_000
export const stepsPerPushMax = 1_000
export const authorLengthMax = 64
export const importFilesPerRequestMax = 50_000
export const linksPerRequestMax = 1_000
export const codeLengthMax = 32
export const cursorsPerReportMax = 100
export const confirmLengthMax = 256
/** Exported for the local API, which has its own schemas for the same requests. */
export { bodyBytesMax, fieldsIn, mergedBodyBytesMax }

export const noteIdSchema = z.string().refine(isNoteId)
export const deviceIdSchema = z.string().refine(isDeviceId)
export const titleSchema = z.string().max(titleLengthMax)
export const addressSchema = z.string().min(1).max(addressLengthMax)
export const trimmedAddressSchema = z.string().trim().pipe(addressSchema)
export const codeSchema = z.string().trim().min(1).max(codeLengthMax)
export const welcomeSchema = z.strictObject({ welcome: z.boolean() })
export const tagsSchema = z.array(z.string().min(1).max(tagLengthMax)).max(tagsMax)
const fieldSchemas: { readonly [N in FieldName]: z.ZodType<FieldValues[N]> } = Object.assign(
  {},
  ...fieldNames.map((name) => {
    const isSound = (value: unknown) => validateField(name, value) === null
    return { [name]: z.custom(isSound, { error: ({ input }) => validateField(name, input) }) }
  }),
)
/** The fields of a note, each optional. */
export const someFields = z.object(fieldSchemas).partial().shape
export const sourceSchema = z.string().max(pathLengthMax)
/** Accepts an ISO 8601 time with any offset and converts it to UTC with milliseconds. */
export const timeSchema = z.iso
  .datetime({ offset: true })
  .transform((written) => new Date(written).toISOString())
/** What a request may set on a note, besides its title and text. */
export const noteMetadata = {
  tags: tagsSchema.optional(),
  ...someFields,
  createdAt: timeSchema.optional(),
  updatedAt: timeSchema.optional(),
}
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

/** Must be the device's name. The handler checks that, so that its error can state the expected text. */
export const confirmSchema = z.strictObject({ confirm: z.string().max(confirmLengthMax) })

/** How many devices may vote. */
export const votersSchema = z.strictObject({ most: z.literal([3, 5, 'all']) })

/** `[4, [0, " and eggs"], 7]`: numbers keep, `[n]` deletes, `[n, line, …]` replaces. */
export const changesSchema = z
  .array(z.union([z.int().min(0), z.tuple([z.int().min(0)], z.string().max(bodyBytesMax))]))
  .max(sectionsMax)

/** A revision, or "title". */
export const reviewSchema = z.string().regex(/^([0-9]{1,15}|title)$/)
export const choiceSchema = z.enum(['mine', 'theirs', 'both', 'done'])
/** One choice for each conflict of a merge. */
export const conflictChoicesSchema = z
  .array(
    z.union([
      z.enum(['mine', 'theirs', 'both']),
      z.strictObject({ text: z.string().max(bodyBytesMax) }),
    ]),
  )
  .max(sectionsMax)
  .optional()

/** The first validation error, as one line with its path: `steps.0.author: …`. */
export function describeIssues(error: z.ZodError): string {
  const first = error.issues[0]
  if (first === undefined) return 'the request is invalid'
  const location = first.path.map(String).join('.')
  return location === '' ? first.message : `${location}: ${first.message}`
}

/** The notebook that an import goes into. */
export const destinationSchema = z
  .string()
  .refine((name) => validateNotebook(name) === null, 'expected the name of a notebook')
