/** Moving notes between collections. The desktop shell starts a move, because only it can reach the other collection. */

import { z } from 'zod'
import { boolean, object, string } from '../../../../src-shared/ipc/public-schema.ts'
import {
  chosenNotesSchema,
  notesPerRequestMax,
  someFields,
} from '../../../../src-shared/ipc/schemas.ts'
import { takesPeriodTest } from '../../../features/daily/note-finder.ts'
import { arrived, arrivingNote } from '../../../features/moving/arriving-note.ts'
import { onMember, route } from '../operation.ts'
import { fileName } from '../parameters.ts'
import { bodyChunks } from '../shared-schemas.ts'

export const moveRequest = chosenNotesSchema.extend({
  isCopy: boolean,
  notebook: someFields.notebook,
  keepsMetadata: boolean.optional(),
  sendsUncleanable: boolean.optional(),
  previewed: string.optional(),
})

export const moveOperations = [
  // What a move would take along and cut, or why it would be refused.
  onMember.fallible('moves/preview', moveRequest, async (request, member) => {
    const { previewMove } = await import('../../../features/moving/preview.ts')
    return previewMove(member, request)
  }),
  route('POST /v1/arrivals/files', 'Add an attachment from another collection, under a free name', {
    params: { name: fileName((text) => text ?? '') },
    consumes: '*/*',
    output: object(() => ({ path: string })),
    run: ({ name }, { files }, { http }) => files.add(null, name, bodyChunks(http.env.incoming)),
  }),
  route('POST /v1/arrivals', 'Add notes from another collection', {
    body: z.strictObject({ notes: z.array(arrivingNote).max(notesPerRequestMax) }),
    output: arrived,
    run: async ({ notes }, device) => {
      const { receiveNotes } = await import('../../../features/moving/arrival.ts')
      const member = await device.member()
      return receiveNotes(member, notes, await takesPeriodTest(member))
    },
  }),
] as const
