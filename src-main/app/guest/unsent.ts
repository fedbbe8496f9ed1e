/** A guest's unsent notes and attachments as an export, which any device imports [V17]. */

import { type Zippable, zipSync } from 'fflate'
import type { NoteId } from '../../../src-shared/base/ids.ts'
import type { FileRecord } from '../../../src-shared/files/file.ts'
import type { FilesOut } from '../../core/attachments/exported-files.ts'
import { shownFiles } from '../../core/attachments/former-paths.ts'
import { storedAdditions } from '../../core/attachments/stored-names.ts'
import { filesLinkedFrom } from '../../core/note-files/export-files.ts'
import { chosenNote, type ExportedNote } from '../../core/note-files/export-paths.ts'
import { exportedNotes } from '../../core/note-files/note-outlines.ts'
import { exportEntries } from '../../features/export/export-entries.ts'
import { aliasOf } from '../../logic/edits/parcels/slots.ts'
import type { PendingNote } from '../../logic/edits/pending.ts'
import { loadedNote } from '../../logic/replicated/state.ts'
import { contentIn, isSoundIn } from '../../storage/contents/content-file.ts'
import { diskUnder } from '../../storage/disk/disk-under.ts'
import { readableNotes } from '../doctor/readable-notes.ts'
import { groupDirs, readGuest } from './guest-file.ts'
import type { GuestMembership } from './guest-membership.ts'
import type { GuestPorts } from './guest-storage.ts'

export interface UnsentZip {
  readonly name: string
  readonly bytes: Uint8Array<ArrayBuffer>
}

/** These notes, their attachments, and all others that the host has not confirmed. */
export async function zipUnsent(
  member: GuestMembership,
  ids: readonly NoteId[],
): Promise<UnsentZip | null> {
  const { texts, source, attachments, hostId, clock } = member
  for (const id of ids) await texts.load(id)
  const notes = [...exportedNotes(source, ids)].map((note) =>
    withBase(note, source.pending(note.id)),
  )
  const isUnsent = (file: FileRecord) => attachments.isUnconfirmedBy(hostId, file)
  return zipOf(notes, attachments.out, isUnsent, clock.wall())
}

/** For a guest that does not open. It changes nothing. */
export async function salvageUnsent({
  disk,
  clock,
}: Pick<GuestPorts, 'disk' | 'clock'>): Promise<UnsentZip | null> {
  const stored = await readGuest(disk)
  const notes: ExportedNote[] = []
  const records: FileRecord[] = []
  for (const dir of stored.ok && stored.value !== null ? [stored.value.dir] : groupDirs) {
    const { state, pending } = await readableNotes(diskUnder(disk, dir))
    for (const each of pending) {
      const note = chosenNote(each.noteId, loadedNote(state, each.noteId) ?? null, each)
      if (note !== null) notes.push(withBase(note, each))
    }
    records.push(...shownFiles(state.files), ...(await storedAdditions(diskUnder(disk, dir))))
  }
  const files: FilesOut = {
    records,
    isHere: ({ hash }) => isSoundIn(disk, hash),
    stream: (file) => contentIn(disk, file),
  }
  const id = stored.ok ? stored.value?.id : undefined
  // What the host has confirmed is not known any more.
  const isOwn = ({ client, changedAt }: FileRecord) =>
    !Number.isFinite(changedAt) || (id !== undefined && [id, aliasOf(id)].includes(client))
  return zipOf(notes, files, isOwn, clock.wall())
}

/** With its base, an import tells the phone's edits from what the group has changed since. A new note has none. */
function withBase(note: ExportedNote, pending: PendingNote | undefined): ExportedNote {
  return pending === undefined || pending.base === 0 ? note : { ...note, base: pending.baseText }
}

async function zipOf(
  notes: readonly ExportedNote[],
  all: FilesOut,
  isUnsent: (file: FileRecord) => boolean,
  now: string,
): Promise<UnsentZip | null> {
  const active = [...all.records].filter(({ state }) => state === 'active')
  const records = new Set([...filesLinkedFrom(notes, active), ...active.filter(isUnsent)])
  if (notes.length + records.size === 0) return null
  const files = { ...all, records }
  const zipped: Zippable = {}
  for await (const entry of exportEntries({
    notes,
    files,
    whole: async (note) => note,
    slice: () => null,
  })) {
    const chunks: Uint8Array[] = []
    for await (const chunk of await entry.content()) chunks.push(chunk)
    // The library refuses a date that a zip cannot hold. The manifest has the notes' dates.
    zipped[entry.path] = [Buffer.concat(chunks), { level: entry.compress ? 6 : 0 }]
  }
  const bytes = zipSync(zipped) as Uint8Array<ArrayBuffer>
  return { name: `quire-unsent-${now.slice(0, 10)}.zip`, bytes }
}
