/** Moves the pending edits of a converted directory or a restored backup to the device's new id. */

import type { DeviceId } from '../../../src-shared/basics/ids.ts'
import { diff } from '../../../src-shared/merging/diff.ts'
import type { NoteCommand } from '../../../src-shared/notes/replicated/command.ts'
import { pendingCreation } from '../../logic/edits/creation.ts'
import { inheritPending } from '../../logic/edits/inherit.ts'
import { handOverParcels } from '../../logic/edits/parcels/handover.ts'
import { withoutParcels } from '../../logic/edits/parcels/unsealing.ts'
import type { PendingNote } from '../../logic/edits/pending.ts'
import { raisesRev, textOf, withCommands } from '../../logic/edits/queue.ts'
import { loadedNote, type NotesState } from '../../logic/replicated/state.ts'
import type { Disk } from '../../storage/disk/disk.ts'
import { openOutbox } from '../../storage/outbox/outbox.ts'

/**
 * The pending edits under the new device id, without the commands that the log has already. The next start turns the edits of a
 * deleted note into a new note.
 */
export function pendingUnder(
  client: DeviceId,
  old: { readonly state: NotesState; readonly pending: readonly PendingNote[] },
): readonly PendingNote[] {
  const moved = old.pending.map((left): PendingNote => {
    const { noteId, base } = left
    const note = loadedNote(old.state, noteId)
    const before = (left.commands[0] as NoteCommand).client
    if (note !== undefined && note.rev >= base) {
      return inheritPending(left, note, { before, now: client })
    }
    const needsNoBase = base === 0 || old.state.purged.has(noteId)
    if (needsNoBase && left.carried !== undefined) return handOverParcels(client, left, null)
    const pending = withoutParcels(left, note ?? null)
    const commands = pending.commands.map((command) => ({ ...command, client }))
    if (needsNoBase) {
      return withCommands({ ...pending, sentCount: 0 }, commands, 1)
    }
    // The log has lost the revision that the edits are based on; the outbox has its text.
    const body = textOf(pending)
    const head = { noteId, client, seq: 1, at: (commands.at(-1) as NoteCommand).at }
    const others = commands.filter((command) => !raisesRev(command))
    if (note === undefined) {
      const metadata = { title: null, tags: [], fields: {}, origin: null }
      const creation = pendingCreation({ kind: 'note.create', ...head, ...metadata, body })
      return withCommands(creation, [...creation.commands, ...others], 1)
    }
    const change = { kind: 'note.change', ...head, base, changes: diff(note.body, body) } as const
    const start = { noteId, base: note.rev, baseText: note.body, commands: [], sentCount: 0 }
    return withCommands(start, [change, ...others], 1)
  })
  return moved.filter(({ commands }) => commands.length > 0)
}

export async function writeOutbox(disk: Disk, pending: readonly PendingNote[]): Promise<void> {
  const opened = await openOutbox(disk, { dir: 'outbox' })
  if (!opened.ok) throw new Error(`${opened.error.file} cannot be opened`)
  const { outbox } = opened.value
  try {
    await Promise.all(pending.map((each) => outbox.put(each)))
  } finally {
    await outbox.close()
  }
}
