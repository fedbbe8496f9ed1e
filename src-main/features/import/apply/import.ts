import { randomUUID } from 'node:crypto'
import { dataKindOfPath } from '../../../../src-shared/basics/data-kind.ts'
import { fail, ok } from '../../../../src-shared/basics/outcome.ts'
import { folderOf } from '../../../../src-shared/basics/paths.ts'
import { runStepsInSlices } from '../../../../src-shared/basics/time-slices.ts'
import { type FileRecord, sourceOf } from '../../../../src-shared/files/file.ts'
import { message } from '../../../../src-shared/i18n/message.ts'
import type { WindowId } from '../../../../src-shared/ipc/contract.ts'
import type {
  ImportPreview,
  ImportReport,
  ImportUndone,
} from '../../../../src-shared/ipc/imports.ts'
import type { DataUpdate } from '../../../core/attachments/reimport.ts'
import { systemLanguage } from '../../../core/note-files/reading/encoding-choices.ts'
import { failWith, type Result } from '../../../core/requests/errors.ts'
import { UndoTable } from '../../../core/undoing/undo-table.ts'
import type { Disk } from '../../../storage/disk/disk.ts'
import { officeName } from '../archive-names.ts'
import { DiskScratch } from '../containers/scratch.ts'
import type { UnpackOptions } from '../containers/unpacking.ts'
import { ExportReader, type ReadExport } from '../reader/export-reader.ts'
import type { ReaderOptions } from '../reader/reader-process.ts'
import { turns } from '../turns.ts'
import { spool, type Upload } from '../uploads.ts'
import { AttachmentImporter } from './attachment-importer.ts'
import { Batches } from './batches.ts'
import { DataNotePlaces } from './data-note-places.ts'
import { EarlierDestination } from './earlier-destination.ts'
import {
  findDataNotes,
  type ImportParts,
  knownNotes,
  revertDataNote,
  textOf,
} from './existing-notes.ts'
import { Report } from './import-report.ts'
import { type ImportedChange, ImportUndo, type NewDataFile, type UndoPorts } from './import-undo.ts'
import { removeFormerNames, restoreFormerNames } from './moved-files.ts'
import { type ImporterPorts, NoteImporter } from './note-importer.ts'
import { previewedFiles } from './previewed-files.ts'
import { type OpenedSource, offersFor, openSource, rememberChoices } from './source-encodings.ts'
import { type ImportControl, type OpenedImports, StagedImports } from './staged-imports.ts'

export interface UploadFrom {
  /** The zip's file name, or "". */
  readonly source: string
  /** The user confirmed the import after a `to-confirm` error (the zip unpacks to far more than its size). */
  readonly isConfirmed: boolean
  /** The file's name. */
  readonly name?: string
  /** The user's; that of the system by default. */
  readonly language?: string | undefined
  readonly encoding?: string | null
  readonly codePage?: string | null
  /** The notebook that new notes go into. */
  readonly notebook?: string | null
}

export interface ImportOptions extends ReaderOptions {
  /** Instead of `batchBytesMax`. */
  readonly batchBytes?: number
  /** The setting for where new attachments go. */
  readonly attachmentFolder?: () => string
}

type Ports = Omit<ImporterPorts, 'known'>

/** How many of the latest imports can be undone. They are remembered until the device stops. */
const undoableImportsMax = 16

/** Imports into whichever group this device is in. */
export class Importing {
  readonly staged: StagedImports
  readonly #parts: () => Promise<ImportParts>
  readonly #disk: Disk
  readonly #mirroredFiles: UndoPorts['mirroredFiles']
  readonly #options: ImportOptions
  readonly #undoable = new UndoTable<{ readonly member: ImportParts; readonly undo: ImportUndo }>(
    undoableImportsMax,
  )
  #scratches = 0

  constructor(
    parts: () => Promise<ImportParts>,
    disk: Disk,
    mirroredFiles: UndoPorts['mirroredFiles'],
    options: ImportOptions,
  ) {
    this.#options = options
    this.#parts = parts
    this.#mirroredFiles = mirroredFiles
    this.#disk = disk
    this.staged = new StagedImports({
      newScratch: () => this.#newScratch(),
      newReader: (scratch) => new ExportReader(scratch, options),
      open: (...all) => this.#open(...all),
      preview: (...all) => this.#preview(...all),
      run: (...all) => this.#run(...all),
    })
  }

  /** Imports one file of any format. */
  async upload(bytes: AsyncIterable<Uint8Array>, from: UploadFrom): Result<ImportReport> {
    const { source, name = '', isConfirmed, language = systemLanguage() } = from
    const { encoding = null, codePage = null } = from
    const member = await this.#member()
    if (!member.ok) return member
    const scratch = this.#newScratch()
    const reader = new ExportReader(scratch, this.#options)
    try {
      const span = await spool(scratch, bytes)
      if (!span.ok) return span
      const upload = { kind: 'file', source, file: { path: name, ...span.value } } as const
      const options = { isConfirmed, language, encoding, codePage }
      const opened = await this.#open(reader, upload, options)
      if (!opened.ok) return opened
      const imports = { opened: [opened.value], notebook: from.notebook ?? null }
      return await this.#run(imports, { done: 0, isCancelled: false })
    } finally {
      await reader.close()
      await scratch.remove()
    }
  }

  async undo(id: string): Result<ImportUndone> {
    const member = await this.#member()
    if (!member.ok) return member
    const undoable = this.#undoable.take(id)
    if (undoable?.member !== member.value) {
      return failWith(
        'not-found',
        message(
          'import.undo-expired',
          'This import was already undone, or Quire has restarted since.',
        ),
      )
    }
    const undone = await undoable.undo.run()
    if (undoable.undo.isUnfinished) this.#undoable.add(id, undoable)
    return ok(undone)
  }

  async #open(reader: ExportReader, upload: Upload, options: UnpackOptions): Result<OpenedSource> {
    const mayBeDocument =
      upload.kind === 'file' && (upload.file.path === '' || officeName.test(upload.file.path))
    if (!mayBeDocument) return openSource(this.#disk, reader, upload, options)
    const source = sourceOf(upload.source)
    const earlier = [...(await this.#parts()).attachments.records()]
      .filter((record) => record.source === source)
      .flatMap(({ path, formerPaths = [] }) => [...formerPaths, path])
    const attachmentFolder = { setting: this.#options.attachmentFolder?.() ?? '', earlier }
    return openSource(this.#disk, reader, upload, { ...options, attachmentFolder })
  }

  async #run(
    { opened, notebook = null }: OpenedImports,
    control: ImportControl,
    by?: WindowId,
  ): Result<ImportReport> {
    const found = await this.#member()
    if (!found.ok) return found
    const member = found.value
    const writes = member.writes(by)
    const batches = new Batches(member, this.#options.batchBytes)
    const dataNotes = new DataNotePlaces(member, writes)
    const ports = () => ({ ...importerPorts(member, writes), notebook, batches, dataNotes })
    const { report, changes, moved, converted, dataUpdates } = await writes.inBatch(() =>
      batches.during(() => importAll(member, opened, ports, control, true)),
    )
    const dataFiles = [...converted, ...dataNotes.added]
    const removed = await removeFormerNames(member, moved)
    const id = randomUUID()
    const undo = await ImportUndo.of(changes, {
      mirroredFiles: this.#mirroredFiles,
      restoreFileNames: () => restoreFormerNames(member, removed),
      restoreNoteNames: () => dataNotes.undo(),
      findDataNotes: () => findDataNotes(member, dataFiles),
      dataUpdates,
      revertDataNote: (update) => revertDataNote(member, update),
      writes: member.writes(),
      metadata: (id) => member.view.metadata(id),
      text: (id) => textOf(member, id),
    })
    this.#undoable.add(id, { member, undo })
    await rememberChoices(this.#disk, opened)
    const changedDataNotes = new Set([...dataUpdates.map(({ id }) => id), ...dataNotes.moved]).size
    return ok({
      ...report,
      ...describe(opened),
      ...(dataFiles.length > 0 && { newDataNotes: dataFiles.length }),
      ...(changedDataNotes > 0 && { changedDataNotes }),
      id,
      isCancelled: control.isCancelled,
    })
  }

  /** The import itself, with ports that write nothing. */
  async #preview({ opened }: OpenedImports, control: ImportControl): Result<ImportPreview> {
    const member = await this.#member()
    if (!member.ok) return member
    const skipWrite = async () => ok({ state: 'saved', id: '', rev: 0 } as const)
    const writes = { create: skipWrite, importFile: skipWrite, editMetadata: skipWrite }
    const earlier = new EarlierDestination()
    const ports = () => ({ ...importerPorts(member.value, writes), files: previewedFiles, earlier })
    const {
      files,
      refused,
      warnings = [],
    } = (await importAll(member.value, opened, ports, control, false)).report
    const notes = [...files.created, ...files.changed, ...files.unchanged]
    const dataNotes = files.attached.filter((path) => dataKindOfPath(path) !== null)
    const folders = [...notes, ...dataNotes].map(folderOf)
    return ok({
      ...describe(opened),
      notes: notes.length,
      unchanged: files.unchanged.length,
      trashed: files.trashed?.length ?? 0,
      notebooks: new Set(folders.filter((folder) => folder !== '')).size,
      attachments: files.attached.length,
      dataNotes: dataNotes.length,
      destination: earlier.notebook,
      refused,
      warnings,
    })
  }

  async #member(): Result<ImportParts> {
    const member = await this.#parts()
    const error = member.self.writeBlocker()
    return error === null ? ok(member) : fail(error)
  }

  /** A start removes files of this name. */
  #newScratch(): DiskScratch {
    return new DiskScratch(this.#disk, `import-${++this.#scratches}.zip`)
  }
}

export function importerPorts(member: ImportParts, writes: ImporterPorts['writes']): Ports {
  const { documents, historyView, attachments, offload } = member
  return {
    clock: member.clock,
    offload,
    writes,
    files: new AttachmentImporter(attachments),
    isMajorityMissing: () => member.majority.isMissing,
    isUserTyping: () => documents.isUserTyping,
    isIdTaken: (id) => documents.isIdTaken(id),
    details: (id) => member.view.metadata(id),
    text: (id) => textOf(member, id),
    document: (id) => historyView.document(id),
    frames: (id) => historyView.whole(id).then(() => member.history.frames(id)),
    revisionOf: (id, text) => historyView.revisionOf(id, text),
    version: async (id, rev) => {
      const version = await historyView.version(id, rev)
      return version.ok ? version.value.text : null
    },
  }
}

/** Each export has ports of its own, and sees the notes of those before it. */
async function importAll(
  member: ImportParts,
  opened: readonly ReadExport[],
  ports: () => Ports,
  control: ImportControl,
  isWriting: boolean,
): Promise<{
  report: ImportReport
  changes: ImportedChange[]
  moved: FileRecord[]
  converted: NewDataFile[]
  dataUpdates: DataUpdate[]
}> {
  const report = new Report()
  const changes: (readonly ImportedChange[])[] = []
  const moved: (readonly FileRecord[])[] = []
  const attached: Ports['files'][] = []
  for (const { source, listing, items } of opened) {
    if (control.isCancelled) break
    const known = await runStepsInSlices(knownNotes(member), turns())
    const own = ports()
    const importer = new NoteImporter({ ...own, known, control }, source, listing)
    report.add(await importer.import(items(isWriting)))
    changes.push(importer.changes)
    moved.push(importer.movedFiles)
    attached.push(own.files)
  }
  return {
    report: report.summary,
    changes: changes.flat(),
    moved: moved.flat(),
    converted: attached.flatMap((each) => each.newDataFiles),
    dataUpdates: attached.flatMap((each) => each.dataUpdates),
  }
}

function describe(
  opened: readonly OpenedSource[],
): Pick<ImportPreview, 'formats' | 'encoding' | 'codePage'> {
  const formats = new Map(
    opened.flatMap(({ formats }) => formats).map((each) => [each.format, each]),
  )
  return { formats: [...formats.values()], ...offersFor(opened) }
}
