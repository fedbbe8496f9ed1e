/** Reviewing and undoing what assistants have changed. */

import { z } from 'zod'
import { isReplacement, undoResults } from '../../../../src-shared/ipc/assistants.ts'
import {
  boolean,
  namedObject,
  object,
  string,
  strings,
} from '../../../../src-shared/ipc/public-schema.ts'
import { noteIdSchema, notesPerRequestMax, someFields } from '../../../../src-shared/ipc/schemas.ts'
import { call, fallible, nothing } from '../operation.ts'
import { note, segment, wait } from '../parameters.ts'

export const changedNote = namedObject('ChangedNote', () => ({
  id: string,
  title: string,
  isCreated: boolean,
  undo: z.enum(undoResults).nullable(),
}))
const noteSide = namedObject('NoteSide', () => ({
  title: string,
  text: string,
  tags: strings,
  trashed: boolean,
  ...someFields,
}))
const connectionFields = () => ({ id: string, client: string, notes: z.array(changedNote) })

const oneRecord = z.strictObject({ connection: string, id: noteIdSchema })
const undoRequest = z.strictObject({
  connection: string,
  notes: z.array(noteIdSchema).max(notesPerRequestMax).optional(),
})

export const assistantOperations = [
  call('assistants/launch', nothing, (_request, { mcpLaunch }) => mcpLaunch),
  call('assistants/list', nothing, async (_request, { assistants }) => ({
    connections: await (await assistants.review()).list(),
  })).route('GET /v1/assistants', 'List the connections of assistants that have changed notes', {
    output: object(() => ({
      connections: z.array(z.object({ ...connectionFields(), since: string, at: string })),
    })),
    present: ({ connections }) => ({
      connections: connections.filter((each) => !isReplacement(each)),
    }),
  }),
  fallible('assistants/difference', oneRecord, async (key, { assistants }) =>
    (await assistants.review()).difference(key),
  ).route(
    'GET /v1/assistants/{connection}/notes/{id}',
    'Show what a connection changed in a note',
    {
      params: { connection: segment, id: note },
      output: object(() => ({ before: noteSide.nullable(), after: noteSide })),
    },
  ),
  fallible('assistants/undo', undoRequest, async (request, { assistants }, { wait }) =>
    (await assistants.review()).undo(request, wait),
  ).route('POST /v1/assistants/{connection}/undo', 'Take back the changes of a connection', {
    params: { connection: segment, wait },
    output: object(connectionFields),
  }),
] as const
