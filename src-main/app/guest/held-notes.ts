/** What a phone holds, whether or not it opens. Reading it needs no network and writes nothing [V55]. */
import type { NoteId } from '../../../src-shared/basics/ids.ts'
import type { FileRecord } from '../../../src-shared/files/file.ts'
import { isLoaded } from '../../../src-shared/notes/evicted-text.ts'
import type { Note } from '../../../src-shared/notes/replicated/note.ts'
import { salvageFiles } from '../../core/attachments/salvage-files.ts'
import { copiedNote, type Saving } from '../../core/note-files/copies/copied-note.ts'
import type { ExportedNote } from '../../core/note-files/export-paths.ts'
import { aliasOf } from '../../logic/edits/parcels/slots.ts'
import { loadedNote } from '../../logic/replicated/state.ts'
import { noOffload } from '../../logic/scheduling/offload.ts'
import type { Disk } from '../../storage/disk/disk.ts'
import { diskUnder } from '../../storage/disk/disk-under.ts'
import { HistoryFiles } from '../../storage/history-files/history-files.ts'
import { historyOf, type NoteHistory } from '../../storage/history-files/note-history.ts'
import { readableNotes } from '../doctor/readable-notes.ts'
import { groupDirs, readGuest } from './guest-file.ts'
import type { GuestMembership } from './guest-membership.ts'
import type { GuestPorts } from './guest-storage.ts'

export interface HeldNotes {
  /** Each function reads a note as it was when this was made. Null: it is unreadable. */
  readonly notes: ReadonlyMap<NoteId, () => Promise<ExportedNote | null>>
  readonly unsentIds: readonly NoteId[]
  readonly files: readonly FileRecord[]
  isUnsent(file: FileRecord): boolean
  /** The storage does not open, so nobody knows what is missing. */
  readonly isSalvaged: boolean
}

export function collectHeldNotes(member: GuestMembership, unsentIds: readonly NoteId[]): HeldNotes {
  const { noteAccess, attachments, hostId, selfId, clock, options } = member
  const saving = { phone: selfId, log: options.identity.clusterId, savedAt: clock.wall() }
  const capture = (id: NoteId) => {
    const held = noteAccess.note(id) ?? null
    const pending = noteAccess.pending(id) ?? null
    return async () => {
      const note =
        held === null || isLoaded(held) ? held : await noteAccess.whole(held).catch(() => null)
      return copiedNote(id, await historyIn(options.disk, note), pending, saving)
    }
  }
  return {
    notes: new Map([...noteAccess.ids(), ...unsentIds].map((id) => [id, capture(id)])),
    unsentIds,
    files: [...attachments.records()],
    isUnsent: (file) => attachments.whereabouts.isUnconfirmedBy(hostId, file),
    isSalvaged: false,
  }
}

export async function salvageHeld(ports: Pick<GuestPorts, 'disk' | 'clock'>): Promise<HeldNotes> {
  const disk = skippingFailures(ports.disk)
  const read = await readGuest(disk)
  const stored = read.ok ? read.value : null
  const saving: Saving = {
    savedAt: ports.clock.wall(),
    ...(stored && { phone: stored.id, log: stored.clusterId }),
  }
  const notes = new Map<NoteId, () => Promise<ExportedNote | null>>()
  const unsentIds = new Set<NoteId>()
  const files: FileRecord[] = []
  for (const dir of stored === null ? groupDirs : [stored.dir]) {
    const group = diskUnder(disk, dir)
    const { state, pending } = await readableNotes(group)
    const edits = new Map(pending.map((each) => [each.noteId, each]))
    for (const id of [...state.notes.keys(), ...edits.keys()]) {
      if (unsentIds.has(id)) continue
      if (edits.has(id)) unsentIds.add(id)
      const history = () => historyIn(group, loadedNote(state, id) ?? null)
      notes.set(id, async () => copiedNote(id, await history(), edits.get(id) ?? null, saving))
    }
    files.push(...(await salvageFiles(group, state.files)))
  }
  const ownIds = stored === null ? [] : [stored.id, aliasOf(stored.id)]
  // What the host has confirmed is not known any more.
  const isUnsent = ({ client, changedAt }: FileRecord) =>
    !Number.isFinite(changedAt) || ownIds.includes(client)
  return { notes, unsentIds: [...unsentIds], files, isUnsent, isSalvaged: true }
}

/** Not through the membership's history, which writes before it reads. */
async function historyIn(disk: Disk, note: Note | null): Promise<NoteHistory | null> {
  if (note === null) return null
  if (note.recent.length === note.rev - 1) return historyOf(note, [])
  const file = await new HistoryFiles(disk, 'history', noOffload).readAll(note.id).catch(() => null)
  return historyOf(note, file?.frames ?? [])
}

/** What fails to be read counts as cut off, so that one block or database does not hide the rest. */
function skippingFailures(disk: Disk): Disk {
  const refuse = () => Promise.reject(new Error('[V55] a salvage writes nothing'))
  return {
    read: (name, from, to) => disk.read(name, from, to).catch(() => new Uint8Array(0)),
    names: (dir) => disk.names(dir).catch(() => []),
    list: (dir) => disk.list(dir).catch(() => []),
    sync: async () => undefined,
    syncDir: async () => undefined,
    write: refuse,
    rename: refuse,
    truncate: refuse,
    remove: refuse,
    makeDir: refuse,
  }
}
