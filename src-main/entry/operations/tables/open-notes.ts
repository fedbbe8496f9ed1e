/** A window's open notes: their steps, and who else has them open. */

import { z } from 'zod'
import { boolean, int, string } from '../../../../src-shared/ipc/public-schema.ts'
import {
  authorLengthMax,
  changesSchema,
  stepsPerPushMax,
} from '../../../../src-shared/ipc/schemas.ts'
import { mergedBodyBytesMax } from '../../../../src-shared/notes/replicated/limits.ts'
import { call, guest, nothing } from '../operation.ts'
import { oneNote } from '../shared-schemas.ts'

const cursorsPerReportMax = 100

const noteAt = oneNote.extend({ version: int.min(0) })
const step = z.strictObject({ author: string.min(1).max(authorLengthMax), changes: changesSchema })
const text = string.max(mergedBodyBytesMax)
const conflict = z.strictObject({ base: text, ours: text }).optional()
const steps = noteAt.extend({
  steps: z.array(step).max(stepsPerPushMax),
  conflict,
  isRestoration: z.boolean().optional(),
})
const offset = int.min(0).max(mergedBodyBytesMax)
const cursors = z.array(z.strictObject({ anchor: offset, head: offset })).max(cursorsPerReportMax)

export const openNoteOperations = [
  guest.fallible('notes/open', oneNote, ({ id }, { windows }, { window }) =>
    windows.open(id, window),
  ),
  guest.call('notes/close', oneNote, ({ id }, { windows }, { window }) =>
    windows.close(id, window),
  ),
  // Takes steps made at `version` and answers when they are durable; the window keeps them until then.
  // `behind`: the window must apply the steps in `missed` and try again.
  guest.fallible('notes/push', steps, (batch, { windows }, { window }) =>
    windows.push(batch, window),
  ),
  // Answers when all that was typed into the note until now is durable: for a window that lost the response to a push.
  guest.write('notes/kept', oneNote, ({ id }, { windows }) => windows.whenDurable(id)),
  // For a window that lost events: everything since its version, or null when that is no longer known (open it again).
  guest.call('notes/pull', noteAt, ({ id, version }, { windows }) => windows.pull(id, version)),
  guest.call('presence/get', nothing, (_, { windows }) => windows.presence()),
  // The note that this window has open and its cursors at `version`; null: no note is open.
  guest.call(
    'presence/tell',
    noteAt.extend({ cursors }).nullable(),
    (where, { windows }, { window }) => windows.reportPresence(where, window),
  ),
  call('presence/turn', z.strictObject({ on: boolean }), ({ on }, { windows }) =>
    windows.turnPresence(on),
  ),
] as const
