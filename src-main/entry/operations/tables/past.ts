/** All notes as they were at a past moment, and restoring them. */

import { z } from 'zod'
import { ok } from '../../../../src-shared/basics/outcome.ts'
import { summariesPerRequestMax } from '../../../../src-shared/ipc/contract.ts'
import { boolean, int, string } from '../../../../src-shared/ipc/public-schema.ts'
import { noteIdSchema, timeSchema } from '../../../../src-shared/ipc/schemas.ts'
import { queryLengthMax } from '../../../../src-shared/notes/query.ts'
import { notebookLengthMax } from '../../../../src-shared/notes/replicated/limits.ts'
import type { Device } from '../../../app/device/open-device.ts'
import { call, fallible, nothing, write } from '../operation.ts'
import { dataNotesField } from '../shared-schemas.ts'

const position = z.strictObject({ index: int.min(0) })
const scope = z.discriminatedUnion('kind', [
  z.strictObject({ kind: z.literal('all') }),
  z.strictObject({ kind: z.literal('notebook'), notebook: string.min(1).max(notebookLengthMax) }),
  z.strictObject({ kind: z.literal('note'), id: noteIdSchema }),
])
const restoration = position.extend({
  scope,
  ids: z.array(noteIdSchema),
  files: z.array(string).optional(),
  replacesWaiting: boolean,
})

const pastOf = async (device: Device) => (await device.member()).past.load()

export const pastOperations = [
  call('past/bursts', nothing, async (_, device) =>
    (await pastOf(device)).bursts((await device.member()).renames.unlogged),
  ),
  call('past/pending-since', nothing, async (_, device) => (await pastOf(device)).pendingSince()),
  fallible('past/moment', z.strictObject({ at: timeSchema }), async (when, device) => {
    const collection = await (await pastOf(device)).at(when)
    return collection.ok ? ok(collection.value.moment) : collection
  }),
  fallible('past/first', position.extend(dataNotesField), async ({ index, ...option }, device) =>
    (await pastOf(device)).first({ index }, option),
  ),
  // With the notes in Trash.
  fallible(
    'past/list',
    position.extend({ cursor: string.max(200).nullable(), ...dataNotesField }),
    async ({ index, cursor, dataNotes }, device) => {
      const request = { cursor, dataNotes, limit: summariesPerRequestMax, query: null, tag: null }
      return (await pastOf(device)).list({ index }, { ...request, trashed: 'too' })
    },
  ),
  fallible(
    'past/search',
    position.extend({ query: string.max(queryLengthMax), ...dataNotesField }),
    async ({ index, query, ...option }, device) =>
      (await pastOf(device)).search({ index }, query, option),
  ),
  fallible('past/note', position.extend({ id: noteIdSchema }), async ({ index, id }, device) =>
    (await pastOf(device)).read({ index }, id),
  ),
  fallible(
    'past/file',
    position.extend({ id: noteIdSchema, link: string }),
    async ({ index, id, link }, device) => (await pastOf(device)).restorer.file(index, id, link),
  ),
  fallible('past/changes', position.extend({ scope }), async ({ index, scope }, device) =>
    (await pastOf(device)).restorer.changes(index, scope),
  ),
  fallible('past/file-changes', position.extend({ scope }), async ({ index, scope }, device) =>
    (await pastOf(device)).restorer.fileChanges(index, scope),
  ),
  fallible('past/restore', restoration, async (request, device) =>
    (await pastOf(device)).restorer.restore(request),
  ),
  write('past/undo', z.strictObject({ undo: string.max(64) }), async ({ undo }, device) =>
    (await pastOf(device)).restorer.undo(undo),
  ),
] as const
