/** All notes as they were at a past moment, and restoring them. */

import { z } from 'zod'
import { ok } from '../../../../src-shared/basics/outcome.ts'
import { summariesPerRequestMax } from '../../../../src-shared/ipc/contract.ts'
import { boolean, int, string } from '../../../../src-shared/ipc/public-schema.ts'
import { noteIdSchema, timeSchema } from '../../../../src-shared/ipc/schemas.ts'
import { queryLengthMax } from '../../../../src-shared/notes/query.ts'
import { notebookLengthMax } from '../../../../src-shared/notes/replicated/limits.ts'
import { nothing, onMember, rowsOn } from '../operation.ts'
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

const onPast = rowsOn(async (device) => (await device.member()).past.load())

export const pastOperations = [
  onMember.call('past/bursts', nothing, async (_, { past, renames }) =>
    (await past.load()).bursts(renames.unlogged),
  ),
  onPast.call('past/pending-since', nothing, (_, past) => past.pendingSince()),
  onPast.fallible('past/moment', z.strictObject({ at: timeSchema }), async (when, past) => {
    const collection = await past.at(when)
    return collection.ok ? ok(collection.value.moment) : collection
  }),
  onPast.fallible('past/first', position.extend(dataNotesField), ({ index, ...option }, past) =>
    past.first({ index }, option),
  ),
  // With the notes in Trash.
  onPast.fallible(
    'past/list',
    position.extend({ cursor: string.max(200).nullable(), ...dataNotesField }),
    ({ index, cursor, dataNotes }, past) => {
      const request = { cursor, dataNotes, limit: summariesPerRequestMax, query: null, tag: null }
      return past.list({ index }, { ...request, trashed: 'too' })
    },
  ),
  onPast.fallible(
    'past/search',
    position.extend({ query: string.max(queryLengthMax), ...dataNotesField }),
    ({ index, query, ...option }, past) => past.search({ index }, query, option),
  ),
  // With `restoring`, the text is the one that this restoration would write.
  onPast.fallible(
    'past/note',
    position.extend({
      id: noteIdSchema,
      restoring: restoration.pick({ scope: true, ids: true }).optional(),
    }),
    async ({ index, id, restoring }, past) => {
      const note = await past.read({ index }, id)
      if (!note.ok || restoring === undefined) return note
      const text = await past.restorer.textToWrite({ index, ...restoring }, id, note.value.text)
      return ok({ ...note.value, text })
    },
  ),
  onPast.fallible(
    'past/file',
    position.extend({ id: noteIdSchema, link: string }),
    ({ index, id, link }, past) => past.restorer.file(index, id, link),
  ),
  onPast.fallible('past/changes', position.extend({ scope }), ({ index, scope }, past) =>
    past.restorer.changes(index, scope),
  ),
  onPast.fallible('past/file-changes', position.extend({ scope }), ({ index, scope }, past) =>
    past.restorer.fileChanges(index, scope),
  ),
  onPast.fallible('past/restore', restoration, (request, past) => past.restorer.restore(request)),
  onPast.write('past/undo', z.strictObject({ undo: string.max(64) }), ({ undo }, past) =>
    past.restorer.undo(undo),
  ),
] as const
