import type { NoteId } from '../../../src-shared/basics/ids.ts'
import { runStepsInSlices, sleep, timeSlices } from '../../../src-shared/basics/time-slices.ts'
import type { WindowId } from '../../../src-shared/ipc/contract.ts'
import { filesLinkedFromInSteps } from '../../core/note-files/export-files.ts'
import { exportedNotes, type NoteAccess, outlinesOf } from '../../core/note-files/note-outlines.ts'
import type { TextEviction } from '../../core/state/text-eviction.ts'
import type { DailyPorts } from '../../features/daily/note-finder.ts'
import { exportedSettings } from '../../features/daily/vaults.ts'
import { zipOfNotes } from '../../features/export/write-zip.ts'
import type { ImportParts } from '../../features/import/apply/existing-notes.ts'
import type { Importing, ImportOptions } from '../../features/import/apply/import.ts'
import type { Disk } from '../../storage/disk/disk.ts'

/** What import and export need of the current membership. */
export interface TransferParts extends ImportParts {
  readonly noteAccess: NoteAccess
  readonly links: DailyPorts['links']
  readonly texts: Pick<TextEviction, 'note' | 'load' | 'evictIdle'>
}

/** The API for import and export. */
export class TransferApi {
  readonly #parts: () => Promise<TransferParts>
  readonly #disk: Disk
  readonly #options: ImportOptions
  readonly #hasMirroredFile: (id: NoteId) => boolean
  #importing: Promise<Importing> | null = null

  constructor(
    parts: () => Promise<TransferParts>,
    disk: Disk,
    hasMirroredFile: (id: NoteId) => boolean,
    options: ImportOptions = {},
  ) {
    this.#options = options
    this.#hasMirroredFile = hasMirroredFile
    this.#parts = parts
    this.#disk = disk
  }

  /** Loaded on first use, because the importers and their libraries would slow every start. */
  importing(): Promise<Importing> {
    this.#importing ??= import('../../features/import/apply/import.ts').then(
      ({ Importing }) =>
        new Importing(this.#parts, this.#disk, this.#hasMirroredFile, this.#options),
    )
    return this.#importing
  }

  /** Streams a zip of the named notes, or of all outside the trash. */
  async *exportZip(named: readonly NoteId[] | null = null): AsyncGenerator<Uint8Array> {
    const parts = await this.#parts()
    const { noteAccess, attachments, clock } = parts
    const { forExport } = attachments
    const slice = timeSlices(clock, sliceMs, () => sleep(clock))
    if (named === null) {
      const { outlines, whole } = await outlinesOf(
        noteAccess,
        forExport.records,
        clock,
        parts.offload,
      )
      return yield* zipOfNotes(outlines, forExport, whole, slice, exportedSettings(parts))
    }
    const { notes, records } = await selectionOf(parts, named)
    yield* zipOfNotes(notes, { ...forExport, records }, undefined, slice)
  }

  /** The names of the files that `exportZip` would leave out now, because their bytes are not on this device. */
  async missingFiles(named: readonly NoteId[] | null): Promise<readonly string[]> {
    const parts = await this.#parts()
    const { forExport } = parts.attachments
    const files =
      named === null ? [...forExport.records] : (await selectionOf(parts, named)).records
    const missing: string[] = []
    for (const file of files) {
      if (file.state === 'active' && !(await forExport.isHere(file))) missing.push(file.path)
    }
    return missing.sort()
  }

  windowClosed(window: WindowId): void {
    void this.#importing?.then(({ staged }) => staged.windowClosed(window))
  }
}

/** Other work gets a turn this often during an export, in ms. */
const sliceMs = 8

/** The named notes, and the attachments that they link to. */
async function selectionOf(parts: TransferParts, named: readonly NoteId[]) {
  const { texts, noteAccess, attachments, clock } = parts
  for (const id of named) await texts.load(id)
  const notes = [...exportedNotes(noteAccess, named)]
  const slice = timeSlices(clock, sliceMs, () => sleep(clock))
  const steps = filesLinkedFromInSteps(notes, attachments.forExport.records)
  return { notes, records: await runStepsInSlices(steps, slice) }
}
