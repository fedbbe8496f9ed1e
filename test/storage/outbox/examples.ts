import type { PendingNote } from '../../../src-main/logic/edits/pending.ts'
import type { Disk } from '../../../src-main/storage/disk/disk.ts'
import {
  type Outbox,
  type OutboxOpened,
  openOutbox,
} from '../../../src-main/storage/outbox/outbox.ts'
import type { ChangeNote, NoteCommand } from '../../../src-shared/notes/replicated/command.ts'

export const dir = 'outbox'

export async function opened(disk: Disk, garbageBytesMax?: number): Promise<OutboxOpened> {
  const outcome = await openOutbox(disk, {
    dir,
    ...(garbageBytesMax === undefined ? {} : { garbageBytesMax }),
  })
  if (!outcome.ok) throw new Error(JSON.stringify(outcome.error))
  return outcome.value
}

export function noteId(number: number): string {
  return String(number).padStart(32, '0')
}

export function typed(
  id: string,
  seq: number,
  base: number,
  changes: ChangeNote['changes'],
): ChangeNote {
  const at = `2026-01-01T00:00:00.${String(seq % 1000).padStart(3, '0')}Z`
  return { kind: 'note.change', noteId: id, client: '7', seq, at, base, changes }
}

export function created(id: string, body: string): NoteCommand {
  const at = '2026-01-01T00:00:00.000Z'
  return {
    kind: 'note.create',
    noteId: id,
    client: '7',
    seq: 1,
    at,
    title: null,
    body,
    tags: [],
    fields: {},
    origin: null,
  }
}

export function pendingNote(id: string, parts: Partial<PendingNote> = {}): PendingNote {
  const commands = [typed(id, 1, 1, [[0, 'x']])]
  return { noteId: id, base: 1, baseText: '', commands, sentCount: 0, ...parts }
}

/** A record without pending commands. */
export function nothingOf(id: string, baseText = ''): PendingNote {
  return pendingNote(id, { baseText, commands: [] })
}

/** Waits for every promise, and returns the rejections. */
export async function failures(promises: readonly Promise<void>[]): Promise<unknown[]> {
  const settled = await Promise.allSettled(promises)
  return settled.filter((each) => each.status === 'rejected').map((each) => each.reason)
}

export async function reopened(outbox: Outbox, disk: Disk): Promise<OutboxOpened> {
  await outbox.close()
  return opened(disk)
}
