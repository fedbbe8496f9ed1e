/** A phone's notes and attachments as an export, which any device imports [V17]. */

import { foldCase } from '../../../src-shared/basics/fold.ts'
import type { NoteId } from '../../../src-shared/basics/ids.ts'
import { type Slice, sleep, timeSlices } from '../../../src-shared/basics/time-slices.ts'
import { toUtf8 } from '../../../src-shared/basics/utf8.ts'
import { numberUntilFree, portableFileName } from '../../../src-shared/files/choosing.ts'
import { addressOf, type FileRecord } from '../../../src-shared/files/file.ts'
import { copyKindOf, isFormerContent } from '../../../src-shared/files/replacing.ts'
import type { GuestCalls, SavedNotes } from '../../../src-shared/ipc/guest.ts'
import type { ExportedFiles } from '../../core/attachments/exported-files.ts'
import { filesLinkedFrom } from '../../core/note-files/export-files.ts'
import type { ExportedNote } from '../../core/note-files/export-paths.ts'
import type { FileLineage } from '../../core/note-files/manifest.ts'
import { blobZip } from '../../features/export/blob-zip.ts'
import { type ExportEntry, exportEntries } from '../../features/export/export-entries.ts'
import { contentIn, isSoundIn } from '../../storage/contents/content-file.ts'
import type { GuestPorts } from './guest-storage.ts'
import type { HeldNotes } from './held-notes.ts'

/** A file that the page has stored, and has yet to pass to the engine. */
export interface PickedFile {
  readonly note: NoteId
  readonly name: string
  /** Null: its bytes are not all there. */
  read(): Promise<readonly Uint8Array[] | null>
}

export interface PickedPorts {
  /** Absent where no page stores any. */
  picked?(): Promise<readonly PickedFile[]>
}

type Ports = Pick<GuestPorts, 'disk' | 'clock'> & PickedPorts

/** In the zip. It has a folder for each note. */
const pickedFolder = 'Not added yet'

export type UnsentZip = GuestCalls['guest/unsent']['result']

/** Other calls get a turn this often, in ms. */
const sliceMs = 50

/** Every note, also in Trash, and the attachments whose bytes are here. Null: there is nothing. */
export async function zipAll(held: HeldNotes, ports: Ports): Promise<SavedNotes | null> {
  // First: a file that the engine takes meanwhile is not in `held`, and must be named as lacking.
  const found = await readPicked(ports)
  const picked = found ?? []
  const notes = await readNotes(held, held.notes.keys(), ports)
  const records = held.files.filter(({ state }) => state === 'active')
  if (notes.length + records.length + picked.length === 0) return null
  const zip = (isWanted: (file: FileRecord) => boolean, hasPicked = true) =>
    zipOf({ held, notes, records, isWanted, picked, hasPicked }, ports)
  // A full phone may have no room for a second copy of its pictures.
  const packed = await zip(() => true)
    .catch(() => zip(held.isUnsent))
    .catch(() => zip(() => false, false))
  return {
    ...packed,
    name: `quire-phone-${ports.clock.wall().slice(0, 10)}.zip`,
    notes: notes.length,
    isPartial: held.isSalvaged || found === null || notes.length < held.notes.size,
  }
}

/** The unsent notes, their attachments, and all others that the host has not confirmed. */
export async function zipUnsent(held: HeldNotes, ports: Ports): Promise<UnsentZip> {
  const picked = (await readPicked(ports)) ?? []
  const unsent = await readNotes(held, held.unsentIds, ports)
  const active = held.files.filter(({ state }) => state === 'active')
  const records = [
    ...new Set([...filesLinkedFrom(unsent, active), ...active.filter(held.isUnsent)]),
  ]
  if (unsent.length + records.length + picked.length === 0) return null
  const linked = records
    .flatMap(({ note }) => note ?? [])
    .filter((id) => !held.unsentIds.includes(id))
  const notes = [...unsent, ...(await readNotes(held, linked, ports))]
  const { file } = await zipOf(
    { held, notes, records, isWanted: () => true, picked, hasPicked: true },
    ports,
  )
  const bytes = new Uint8Array(await file.arrayBuffer())
  return { name: `quire-unsent-${ports.clock.wall().slice(0, 10)}.zip`, bytes }
}

/** Null: their database does not open. */
export async function readPicked(ports: PickedPorts): Promise<readonly PickedFile[] | null> {
  return ports.picked === undefined ? [] : ports.picked().catch(() => null)
}

async function readNotes(
  held: HeldNotes,
  ids: Iterable<NoteId>,
  ports: Ports,
): Promise<ExportedNote[]> {
  const notes: ExportedNote[] = []
  const slice = slicesOf(ports)
  for (const id of ids) {
    const note = await held.notes.get(id)?.()
    if (note) notes.push(note)
    await slice()
  }
  return notes
}

interface Selection {
  readonly held: HeldNotes
  readonly notes: readonly ExportedNote[]
  readonly records: readonly FileRecord[]
  /** The others are only named in the manifest. */
  isWanted(file: FileRecord): boolean
  readonly picked: readonly PickedFile[]
  /** False: they are only named as lacking. */
  readonly hasPicked: boolean
}

async function zipOf(
  { held, notes, records, isWanted, picked, hasPicked }: Selection,
  ports: Ports,
): Promise<Pick<SavedNotes, 'file' | 'lacking'>> {
  const { disk } = ports
  const texts = new Map(notes.map(({ id, body }) => [id, body]))
  const lacking = new Set<string>()
  const files: ExportedFiles = {
    records,
    async isHere(file) {
      if (texts.has(file.note ?? '')) return true
      const isHere = isWanted(file) && (await isSoundIn(disk, file.hash).catch(() => false))
      if (!isHere) lacking.add(addressOf(file))
      return isHere
    },
    async *stream(file) {
      const text = texts.get(file.note ?? '')
      yield* text === undefined ? contentIn(disk, file) : [toUtf8(text)]
    },
  }
  const replaced = held.files.filter(isFormerContent)
  const lineageOf = (file: FileRecord): FileLineage => ({
    formerNames: [...(file.formerPaths ?? [])],
    formerHashes: replaced
      .filter((each) => copyKindOf(addressOf(each), addressOf(file)) !== null)
      .map(({ hash }) => hash),
  })
  const slice = slicesOf(ports)
  async function* entries(): AsyncGenerator<ExportEntry> {
    const taken = new Set<string>()
    for (const { note, name, read } of picked) {
      const pieces = hasPicked ? await read().catch(() => null) : null
      if (pieces === null) {
        lacking.add(name)
        continue
      }
      const owner = notes.find(({ id }) => id === note)
      const folder = portableFileName(owner?.title || owner?.body.split('\n', 1)[0] || note)
      const wanted = `${pickedFolder}/${folder}/${portableFileName(name)}`
      const path = numberUntilFree(wanted, (each) => taken.has(foldCase(each)))
      taken.add(foldCase(path))
      yield {
        path,
        mtime: new Date(ports.clock.wall()),
        compress: false,
        content: async () => pieces,
      }
    }
    yield* exportEntries({ notes, files, whole: async (note) => note, slice, lineageOf })
  }
  return { file: await blobZip(entries()), lacking: [...lacking] }
}

function slicesOf({ clock }: Ports): Slice {
  return timeSlices(clock, sliceMs, () => sleep(clock))
}
