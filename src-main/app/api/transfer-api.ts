import type { NoteId } from '../../../src-shared/basics/ids.ts'
import { type Slice, sleep, timeSlices } from '../../../src-shared/basics/time-slices.ts'
import type { WindowId } from '../../../src-shared/ipc/contract.ts'
import type { IndexedNotes } from '../../core/link-index/indexed-notes.ts'
import { chosenNote, type ExportedNote, exportedNote } from '../../core/note-files/export-paths.ts'
import {
  capture,
  exportedNotes,
  type NoteAccess,
  outlinesOf,
} from '../../core/note-files/note-outlines.ts'
import type { TextEviction } from '../../core/state/text-eviction.ts'
import { exportedSettings } from '../../features/daily/vaults.ts'
import { unusedNamesRemover } from '../../features/export/former-names.ts'
import { findLeftOut, type LeftOut } from '../../features/export/left-out.ts'
import { noteIdsIn, type Selection, selectionOf } from '../../features/export/selection.ts'
import { zipOfNotes } from '../../features/export/write-zip.ts'
import type { ImportParts } from '../../features/import/apply/existing-notes.ts'
import type { Importing, ImportOptions } from '../../features/import/apply/import.ts'
import type { UndoPorts } from '../../features/import/apply/import-undo.ts'
import type { Disk } from '../../storage/disk/disk.ts'

/** What import and export need of the current membership. */
export interface TransferParts extends ImportParts {
  readonly noteAccess: NoteAccess
  readonly links: IndexedNotes
  readonly texts: Pick<TextEviction, 'note' | 'load' | 'evictIdle'>
}

/** The API for import and export. */
export class TransferApi {
  readonly #parts: () => Promise<TransferParts>
  readonly #disk: Disk
  readonly #options: ImportOptions
  readonly #mirroredFiles: UndoPorts['mirroredFiles']
  #importing: Promise<Importing> | null = null

  constructor(
    parts: () => Promise<TransferParts>,
    disk: Disk,
    mirroredFiles: UndoPorts['mirroredFiles'],
    options: ImportOptions = {},
  ) {
    this.#options = options
    this.#mirroredFiles = mirroredFiles
    this.#parts = parts
    this.#disk = disk
  }

  /** Loaded on first use, because the importers and their libraries would slow every start. */
  importing(): Promise<Importing> {
    this.#importing ??= import('../../features/import/apply/import.ts').then(
      ({ Importing }) => new Importing(this.#parts, this.#disk, this.#mirroredFiles, this.#options),
    )
    return this.#importing
  }

  /** Streams a zip of the named notes, or of all outside the trash. */
  async *exportZip(named: readonly NoteId[] | null = null): AsyncGenerator<Uint8Array> {
    const parts = await this.#parts()
    const { noteAccess, attachments, clock, offload, links } = parts
    const { forExport } = attachments
    const slice = slicesOf(parts)
    const canvas = (id: NoteId) => capture(noteAccess, id, chosenNote)()
    if (named === null) {
      const { outlines, whole } = await outlinesOf(noteAccess, forExport.records, clock, offload)
      const ids = noteIdsIn({ notes: outlines, records: [...forExport.records] })
      const trim = await unusedNamesRemover(links.index, outlines, ids, slice)
      const trimmedWhole = async (outline: ExportedNote) => trim(await whole(outline))
      const options = { settings: exportedSettings(parts), canvas }
      return yield* zipOfNotes(outlines.map(trim), forExport, trimmedWhole, slice, options)
    }
    const selection = await select(parts, named)
    const { notes, records } = selection
    const trim = await unusedNamesRemover(links.index, notes, noteIdsIn(selection), slice)
    const options = { isSelection: true, canvas }
    yield* zipOfNotes(notes.map(trim), { ...forExport, records }, undefined, slice, options)
  }

  /** What the notes show and `exportZip` would leave out now. */
  async leftOut(named: readonly NoteId[] | null): Promise<LeftOut> {
    const parts = await this.#parts()
    const { attachments, links, offload } = parts
    const { forExport } = attachments
    const records = [...forExport.records]
    const selection = named === null ? null : await select(parts, named)
    const missing: string[] = []
    for (const file of selection?.records ?? records) {
      if (file.state === 'active' && !(await forExport.isHere(file))) missing.push(file.path)
    }
    const ids = selection && noteIdsIn(selection)
    const isExported = (id: NoteId): boolean =>
      ids?.has(id) ?? links.index.get(id)?.trashed === false
    const collection = { index: links.index, records, offload }
    const shown = await findLeftOut(collection, eachNote(parts, ids), isExported)
    return { ...shown, missing: missing.sort() }
  }

  windowClosed(window: WindowId): void {
    void this.#importing?.then(({ staged }) => staged.windowClosed(window))
  }
}

/** Other work gets a turn this often during an export, in ms. */
const sliceMs = 8

function slicesOf({ clock }: TransferParts): Slice {
  return timeSlices(clock, sliceMs, () => sleep(clock))
}

async function select(parts: TransferParts, named: readonly NoteId[]): Promise<Selection> {
  const { texts, noteAccess, attachments } = parts
  for (const id of named) await texts.load(id)
  const notes = [...exportedNotes(noteAccess, named)]
  return selectionOf(notes, attachments.forExport.records, slicesOf(parts))
}

/** The named notes, or all outside the trash, one text at a time. */
async function* eachNote(
  parts: TransferParts,
  named: Iterable<NoteId> | null,
): AsyncGenerator<ExportedNote> {
  const { noteAccess } = parts
  const slice = slicesOf(parts)
  for (const id of named ?? noteAccess.ids()) {
    const note = await capture(noteAccess, id, named === null ? exportedNote : chosenNote)()
    if (note !== null) yield note
    await slice()
  }
}
