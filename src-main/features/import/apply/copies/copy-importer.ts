/** Imports the notes of a phone's zip. Unlike a file, such a copy stays its note's in Trash and after a permanent deletion. */
import {
  type DataKind,
  dataKindField,
  dataKindOf,
} from '../../../../../src-shared/basics/data-kind.ts'
import type { NoteId } from '../../../../../src-shared/basics/ids.ts'
import { causeOf } from '../../../../../src-shared/i18n/fields.ts'
import { message } from '../../../../../src-shared/i18n/message.ts'
import { withField } from '../../../../../src-shared/notes/replicated/field-map.ts'
import { possibleIds } from '../../../../../src-shared/notes/restored-id.ts'
import { markOf } from '../../../../core/note-files/copies/copy-marks.ts'
import { bareLineage, type Lineage } from '../../../../core/note-files/copies/lineage.ts'
import { detailsIn, type ManifestEntry } from '../../../../core/note-files/manifest.ts'
import { displayPath, type Reason } from '../../../../core/note-files/reading/report-lines.ts'
import { settingEdit } from '../../../../core/notes/writes/metadata-edit.ts'
import { type Document, isPurged, shownNoteOf } from '../../../../logic/edits/document.ts'
import type { Report } from '../import-report.ts'
import type { KnownFile, KnownFiles } from '../known-files.ts'
import {
  exportedCreation,
  type NoteWriter,
  outdatedCopy,
  type WriterPorts,
} from '../note-writer.ts'
import { type BasePorts, baseOf, type Copy } from './copy-base.ts'
import { mergeCopy } from './copy-merge.ts'

export interface CopyPorts extends WriterPorts, BasePorts {
  /** The note with its pending edits, also in Trash. */
  document(id: NoteId): Promise<Document | null>
}

export interface CopiedFile extends KnownFile {
  readonly entry: ManifestEntry & { readonly copy: Lineage }
  /** Of a canvas or a view spec. `namesake`: the note that has its path here. */
  readonly data?: { readonly kind: DataKind; readonly namesake: NoteId | undefined }
}

export function isCopied(file: KnownFile): file is CopiedFile {
  return file.entry?.copy !== undefined
}

export class CopyImporter {
  readonly #ports: CopyPorts
  readonly #known: KnownFiles
  readonly #writer: NoteWriter
  /** The notes that a copy in this zip belongs to. */
  readonly #claimed = new Set<NoteId>()
  readonly #held: CopiedFile[] = []

  constructor(ports: CopyPorts, known: KnownFiles, writer: NoteWriter) {
    this.#ports = ports
    this.#known = known
    this.#writer = writer
  }

  async take(file: CopiedFile, report: Report): Promise<void> {
    const { id } = file.entry
    // A zip repeats a canvas that notes in several folders link to.
    if (this.#claimed.has(id)) return
    this.#claimed.add(id)
    if (!this.#ports.isIdTaken(id)) {
      if (this.#namesakesOf(file).length === 0) await this.#create(file, report)
      else this.#held.push(file)
      return
    }
    for (const each of possibleIds(id)) {
      const document = await this.#ports.document(each)
      if (document !== null && !isPurged(document)) return this.#merge(file, document, report)
    }
    leave(file, report, [deletedHere])
  }

  /** Once all ids are known: a note may be here under another id, because its file was imported. */
  *takeHeld(report: Report): Iterable<Promise<void>> {
    for (const file of this.#held.splice(0)) yield this.#takeUnknown(file, report)
  }

  async #takeUnknown(file: CopiedFile, report: Report): Promise<void> {
    for (const id of this.#namesakesOf(file)) {
      const document = await this.#ports.document(id)
      if (document === null || !(await this.#isDuplicate(file, document)) || this.#claimed.has(id))
        continue
      this.#claimed.add(id)
      return this.#merge(file, document, report)
    }
    await this.#create(file, report)
  }

  #namesakesOf(file: CopiedFile): NoteId[] {
    if (file.data !== undefined) return file.data.namesake === undefined ? [] : [file.data.namesake]
    const names = [{ ...file, ...file.entry.origin }, file, { ...file, source: '' }]
    return [...new Set(names.flatMap((name) => [...this.#known.at(name)]))].map(({ id }) => id)
  }

  async #isDuplicate(file: CopiedFile, document: Document): Promise<boolean> {
    const origin = shownNoteOf(document)?.origin
    if (!origin) return false
    const { source, path } = file.entry.origin ?? {}
    if (file.data || (origin.imported.source === source && origin.path === path)) return true
    const base = await baseOf(copyOf(file, document.noteId), document, this.#ports)
    return typeof base === 'string' || base.text !== null || document.text === file.text
  }

  async #merge(file: CopiedFile, document: Document, report: Report): Promise<void> {
    const { source, path, bom, text, hash, entry } = file
    const { noteId: id } = document
    const note = shownNoteOf(document)
    if (note === null || dataKindOf(note.fields) !== (file.data?.kind ?? null))
      return report.reject(path, otherKind)
    const copy = copyOf(file, id)
    const base = await baseOf(copy, document, this.#ports)
    if (typeof base === 'string')
      return leave(file, report, base === 'outdated' ? [outdatedCopy] : [])
    const { isChanged, edits, undo, warnings } = mergeCopy(copy, entry, base, note)
    const from = { source, path, bom, keepsOrigin: true }
    const written = await this.#ports.writes.importFile(
      id,
      {
        ...from,
        text,
        hash,
        base: base.text,
        isCopied: true,
        edits: (merged) => [settingEdit(markOf(copy, merged)), ...edits],
      },
      this.#writer.wait(),
    )
    if (!written.ok) return report.reject(path, causeOf(written.error))
    if (!isChanged) return leave(file, report, warnings)
    report.changed.push(displayPath(path))
    report.warn(path, warnings)
    const texts = { before: note.text, after: (await this.#ports.text(id)) ?? text, base: null }
    this.#writer.changes.push({
      kind: 'changed',
      id,
      path,
      ...texts,
      file: from,
      settings: [],
      undo,
    })
  }

  async #create(file: CopiedFile, report: Report): Promise<void> {
    const { writes, notebook = null, batches } = this.#ports
    const { path, text, hash, entry, data } = file
    const copy = copyOf(file, entry.id)
    const first = { rev: 1, text }
    const note = exportedCreation(file, entry, notebook)
    const settings = [markOf(copy, first), { field: dataKindField, value: data?.kind ?? null }]
    const fields = settings.reduce(withField, note.fields)
    const created = await writes.create({ ...note, fields }, this.#writer.wait(), entry.id)
    if (!created.ok) return report.reject(path, causeOf(created.error))
    const { id } = created.value
    batches?.countText(text)
    if (entry.trashed && (await writes.editMetadata(id, { kind: 'trash' }, this.#writer.wait())).ok)
      return void report.trashed.push(displayPath(path))
    report.created.push(displayPath(path))
    // After an undo the note counts as an earlier copy that was in Trash, so the zip can bring it back.
    const shown = { text, details: { ...copy.shown.details, trashed: true } }
    const undone = markOf({ phone: copy.phone, savedAt: '', log: '', index: 0, shown }, first)
    this.#writer.changes.push({ kind: 'created', id, path, hash, undo: [settingEdit(undone)] })
  }
}

/** `id`: of the note here. */
function copyOf({ entry, text, hash }: CopiedFile, id: NoteId): Copy {
  const { copy, base } = entry
  const shown = { text, details: detailsIn(entry) }
  const committed = base === undefined ? undefined : { text: base, details: copy.before ?? {} }
  // A file that was edited after the phone had saved it is a copy of its own.
  if (hash !== entry.text) {
    const before = copy.before ?? shown.details
    return { ...bareLineage(hash, copy.savedAt), versions: copy.versions, before, shown }
  }
  return { ...copy, shown, committed, isDuplicate: id !== entry.id }
}

function leave({ path }: CopiedFile, report: Report, warnings: readonly Reason[]): void {
  report.unchanged.push(displayPath(path))
  report.warn(path, warnings)
}

const deletedHere = message(
  'import.copy-deleted',
  'It was deleted permanently here, and stays deleted. To get it back, unpack the zip and import this file alone.',
)
const otherKind = message(
  'import.copy-other-kind',
  'It is another kind of note here. Unpack the zip and import this file alone.',
)
