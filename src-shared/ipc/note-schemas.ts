/** The schemas from which the types of notes in `contract.ts` follow. */

import { z } from 'zod'
import { cutLists } from '../basics/cut-list.ts'
import { bodyBytesMax } from '../notes/replicated/limits.ts'
import { boolean, int, string, strings } from './public-schema.ts'
import { noteIdSchema, someFields, tagsSchema, timeSchema, titleSchema } from './schemas.ts'

/** Present if the note's text is a canvas or a view spec. */
export const dataKindSchema = z.enum(['canvas', 'base']).optional()

/** What both a window and the local API get of a listed note. */
export const summaryFields = () => ({
  id: string,
  title: string,
  titleDerived: boolean,
  rev: int,
  tags: strings,
  trashed: boolean,
  /** The note is in Trash, with edits that the device which moved it there had not seen. Absent otherwise. */
  editedInTrash: z.literal(true).optional(),
  dataKind: dataKindSchema,
  /** What the note has more of than is listed. Absent otherwise. */
  cut: z.array(z.enum(cutLists)).optional(),
  ...z.object(someFields).required().shape,
  createdAt: string,
  updatedAt: string,
  durability: z.object({
    /** `unsaved`: this device cannot write to its disk, and the last change is in memory only. */
    state: z.enum(['unsaved', 'saved', 'safe', 'all']),
    /** Members that durably hold the last change, and the bytes of all files that the note shows; unknown is null. */
    holders: int.nullable(),
    members: int,
    /** How many members hold the note's files. Present only if more members hold the text. */
    filesOn: int.optional(),
    /** The other members that hold the note's pending edits, which no majority has yet, and its files. Absent: none. */
    carriedBy: z.array(z.string()).optional(),
  }),
})

export const noteMetadata = {
  tags: tagsSchema.optional(),
  ...someFields,
  /** Original dates of a note that was written elsewhere. */
  createdAt: timeSchema.optional(),
  updatedAt: timeSchema.optional(),
}

export const newNote = z.strictObject({
  /** Chosen by the caller, so that asking again after a lost answer makes no second note. */
  id: noteIdSchema.optional(),
  title: titleSchema.optional(),
  /** The limit is in UTF-8 bytes. A UTF-16 unit takes at least one byte, so this first check rejects no valid text. */
  body: string.max(bodyBytesMax).optional(),
  ...noteMetadata,
})

export const noteEdit = z.strictObject({
  id: noteIdSchema,
  /** Null removes the explicit title, so that the title is derived again. */
  title: titleSchema.nullable().optional(),
  /** A delta, because sending the whole list would undo concurrent tag edits of other devices. */
  tags: z.strictObject({ add: tagsSchema, remove: tagsSchema }).optional(),
  ...someFields,
})
