/** What one collection sends to another. */
import { z } from 'zod'
import { boolean, int, object, type Public, string } from '../../../src-shared/ipc/public-schema.ts'
import {
  noteIdSchema,
  someFields,
  tagsSchema,
  timeSchema,
  titleSchema,
} from '../../../src-shared/ipc/schemas.ts'

/** The `to` of a cut link. */
export const leftBehind = ''

export type ArrivingNote = Public<typeof arrivingNote>
export const arrivingNote = z.strictObject({
  /** The id of the copy follows from it, so a repeated request finds that copy. */
  key: noteIdSchema,
  title: titleSchema,
  titleDerived: boolean,
  /** The name of the file that it was imported from, if links know it by that. */
  formerName: titleSchema.optional(),
  body: string,
  dataKind: z.enum(['canvas', 'base']).optional(),
  tags: tagsSchema,
  ...someFields,
  createdAt: timeSchema,
  updatedAt: timeSchema,
  /** For each link as `fileLinkOf` writes it, and each name of a note or a file in a view spec as `link("name")`: the key of an arriving note, the path of an attachment that has arrived, or `leftBehind`. */
  links: z.array(z.strictObject({ link: string, to: string })),
})

export type Arrived = Public<typeof arrived>
export const arrived = object(() => ({
  /** In the order of the request. `edits` turn the text that was sent into the one that is stored. */
  notes: z.array(
    z.object({ id: string, edits: z.array(z.object({ from: int, to: int, insert: string })) }),
  ),
}))
