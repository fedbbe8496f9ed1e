import type { DeviceId, NoteId } from '../../../../src-shared/base/ids.ts'
import { draftOfDocument } from '../../../../src-shared/notes/editing/document.ts'
import { openDocument } from '../../../../src-shared/notes/editing/opening.ts'
import { applyEntry } from '../../../../src-shared/notes/replicated/apply-entry.ts'
import type { LogPosition } from '../../../../src-shared/notes/replicated/chain.ts'
import {
  noteKey,
  readRecord,
  snapshotReader,
} from '../../../../src-shared/notes/replicated/snapshot-codec.ts'
import { loadedNote, type NotesState } from '../../../../src-shared/notes/replicated/state.ts'
import type { Entry } from '../../../consensus/raft/entry.ts'
import { payloadSize } from '../../../consensus/raft/log/entry-size.ts'
import { decodedConfChange } from '../../../consensus/replica/conf-change.ts'
import type { StateRecord } from '../../../consensus/replica/ports.ts'
import { snapshotBytes, snapshotEntries } from '../../../consensus/replica/snapshots.ts'
import type { Disk, HostDisk } from '../../../storage/disk/disk.ts'
import { diskUnder } from '../../../storage/disk/disk-under.ts'
import { recoveredFrom } from '../../../storage/journal/recovered.ts'
import { scanDirectory } from '../../../storage/journal/scan.ts'
import { openOutbox } from '../../../storage/outbox/outbox.ts'

/** Each edit in the log copies the text, all in one turn. Above this many UTF-16 units the note is left to the start. */
export const copiedLengthMax = 64 * 1024 * 1024

/** Reads single notes while the device starts. The start waits meanwhile, or both would end at the same time. */
export class FirstTexts {
  readonly #disk: Disk
  readonly #selfId: DeviceId
  #reading: Promise<unknown> | null = null
  /** For the start: a disk whose reads wait while a note is read. */
  readonly yieldingDisk: HostDisk

  constructor(disk: HostDisk, selfId: DeviceId) {
    this.#disk = disk
    this.#selfId = selfId
    this.yieldingDisk = {
      ...diskUnder(disk, ''),
      close: () => disk.close(),
      read: (...range) => this.#reading?.then(() => disk.read(...range)) ?? disk.read(...range),
    }
  }

  /** See `readOneText`. Also null while another note is read, so that many clicks cannot hold up the start. */
  async read(id: NoteId): Promise<string | null> {
    if (this.#reading !== null) return null
    const reading = readOneText(this.#disk, this.#selfId, id)
    this.#reading = Promise.allSettled([reading]).then(() => {
      this.#reading = null
    })
    await this.#reading
    return reading
  }
}

/**
 * A note's text as the start will show it: from the snapshot, the committed log and the outbox. Decodes no other note of the
 * snapshot, and writes nothing. Null if the note is missing or in the trash, or if only the whole start can tell.
 */
export async function readOneText(
  disk: Disk,
  client: DeviceId,
  noteId: NoteId,
): Promise<string | null> {
  const outbox = await openOutbox(disk, { dir: 'outbox' })
  if (!outbox.ok) return null
  const state = await stateWith(disk, noteId, outbox.value.committed)
  if (state === null || state.purged.has(noteId)) return null
  const note = loadedNote(state, noteId) ?? null
  const pending = outbox.value.pending.find((each) => each.noteId === noteId) ?? null
  const document = openDocument({ noteId, client, note, pending, version: 0 })
  const draft = draftOfDocument(document)
  return draft === null || draft.trashed || draft.purged ? null : document.text
}

/** A state in which this one note is right. `commitPosition`: the entry that the outbox knows to be committed [O3]. */
async function stateWith(
  disk: Disk,
  id: NoteId,
  commitPosition: LogPosition,
): Promise<NotesState | null> {
  let records: Uint8Array[] = []
  const onRecord = ({ key, bytes }: StateRecord): void => {
    const isNeeded = key === noteKey(id) || !/^(note|files)\//.test(key)
    if (isNeeded && bytes !== null) records.push(bytes.slice())
  }
  const scanned = await scanDirectory(disk, () => {
    records = []
    return onRecord
  })
  if (!scanned.ok || scanned.value.kind !== 'log') return null
  const { snapshot, hardState, entries } = recoveredFrom(scanned.value.scan)
  const reading = snapshotReader(true)
  if (snapshot !== null && !records.every((bytes) => readRecord(reading, bytes).ok)) return null
  const hasCommitted = entries.some(
    ({ index, term }) => index === commitPosition.index && term === commitPosition.term,
  )
  const commit = Math.max(hardState.commit, hasCommitted ? commitPosition.index : 0)
  const committed = entries.filter(({ index }) => index <= commit)
  // A snapshot was held back or cut short. The start is then slow enough without applying all this twice.
  if (committed.length > snapshotEntries || payloadSize(committed) > snapshotBytes) return null
  return tryToApply(reading.state, committed) ? reading.state : null
}

/** False at an entry in a newer format, at a removal, which decides whether later commands count, and above `copiedLengthMax`. */
function tryToApply(state: NotesState, entries: readonly Entry[]): boolean {
  let copied = 0
  return entries.every((entry) => {
    if (entry.type !== 'EntryNormal') {
      return decodedConfChange(entry).changes.every(({ type }) => type !== 'ConfChangeRemoveNode')
    }
    const applied = applyEntry(state, entry.data, entry)
    if (applied.kind === 'note' && applied.command.kind === 'note.change') {
      copied += applied.note?.body.length ?? 0
    }
    return applied.kind !== 'newer' && copied <= copiedLengthMax
  })
}
