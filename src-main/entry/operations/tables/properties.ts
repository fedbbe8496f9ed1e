/** The properties in a note's front matter. */

import { z } from 'zod'
import { boolean, int, namedObject, string } from '../../../../src-shared/ipc/public-schema.ts'
import { frontMatterLengthMax } from '../../../../src-shared/markdown/front-matter.ts'
import {
  changedItemsMax,
  propertyNameLengthMax,
} from '../../../../src-shared/properties/property-change.ts'
import { writeProperty } from '../../../core/notes/writes/property-edit.ts'
import { guestMember } from '../operation.ts'
import { isPending, oneNote, saved } from '../shared-schemas.ts'
import { limitedWrite } from '../within.ts'

const text = string.max(frontMatterLengthMax)
const items = z.array(text).max(changedItemsMax)

/** The closing fence may end beyond the limit of front matter. */
const block = string.max(2 * frontMatterLengthMax)

const changeOf = (one: z.ZodString, list: z.ZodArray<z.ZodString>, source: z.ZodString) => {
  const restore = z.strictObject({ before: source, after: source }).optional()
  return z.discriminatedUnion('kind', [
    z.strictObject({
      kind: z.literal('set'),
      value: z.union([one, z.number(), boolean, z.null(), list]),
      isText: boolean.optional(),
      isLocalTime: boolean.optional(),
      restore,
    }),
    z.strictObject({ kind: z.literal('remove'), restore }),
    z.strictObject({ kind: z.literal('items'), add: list, remove: list, restore }),
  ])
}

const request = oneNote.extend({
  name: string.min(1).max(propertyNameLengthMax).regex(/\S/),
  change: changeOf(text, items, block),
  keepsDate: boolean.optional(),
})

export const propertyOperations = [
  // The response's `change` undoes the request.
  guestMember
    .fallible('notes/set-property', request, (request, member, { wait }) =>
      writeProperty(member.writes(), request, wait),
    )
    .route('POST /v1/notes/{id}/properties', 'Set or remove a property of a note', {
      params: limitedWrite,
      output: namedObject('PropertyWrite', () => ({
        id: string,
        rev: int,
        index: int.optional(),
        state: saved,
        change: changeOf(string, z.array(string), string),
        unchanged: boolean.optional(),
      })),
      present: (write) => (write.state === 'saved' ? write : { ...write, state: undefined }),
      isPending,
    }),
] as const
