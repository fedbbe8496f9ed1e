/** Creates or updates the note of one imported file. */

import type { Clock } from '../../../../src-shared/basics/clock.ts'
import type { NoteId } from '../../../../src-shared/basics/ids.ts'
import { folderOf } from '../../../../src-shared/basics/paths.ts'
import { causeOf } from '../../../../src-shared/i18n/fields.ts'
import { message } from '../../../../src-shared/i18n/message.ts'
import { recordNamedSince } from '../../../../src-shared/links/note-names.ts'
import type { VaultPath } from '../../../../src-shared/markdown/paths.ts'
import { toStoredFields } from '../../../../src-shared/notes/fields.ts'
import { notebookOfPath } from '../../../../src-shared/notes/file-names.ts'
import { inOrder, withField } from '../../../../src-shared/notes/replicated/field-map.ts'
import type { Origin } from '../../../../src-shared/notes/replicated/note.ts'
import { derivedTitle } from '../../../../src-shared/notes/title.ts'
import { marksIn } from '../../../core/note-files/copies/copy-marks.ts'
import type { ManifestEntry } from '../../../core/note-files/manifest.ts'
import { datesOf } from '../../../core/note-files/reading/front-matter-metadata.ts'
import type { NoteTexts } from '../../../core/note-files/reading/known-note.ts'
import { followingMove, inNotebook } from '../../../core/note-files/reading/moved-note.ts'
import { type Converted, metadataIn } from '../../../core/note-files/reading/note-metadata.ts'
import { displayPath } from '../../../core/note-files/reading/report-lines.ts'
import type { Writes } from '../../../core/notes/writes/writes.ts'
import type { Creation } from '../../../logic/edits/opening.ts'
import { deriveId } from '../../../logic/matching/derived-id.ts'
import type { Batches } from './batches.ts'
import type { Report } from './import-report.ts'
import type { ImportedChange } from './import-undo.ts'
import type { KnownFile, KnownFiles } from './known-files.ts'
import { exportMark, type SameNote } from './same-note.ts'
import { unmarkUndone } from './undone-exports.ts'
import { withoutStart } from './vaults.ts'

export interface WriterPorts extends NoteTexts {
  readonly clock: Clock
  readonly writes: Pick<Writes, 'create' | 'importFile' | 'editMetadata'>
  /** Whether any note has or had this id. */
  isIdTaken(id: NoteId): boolean
  /** The notebook that new notes go into, with their own notebooks below it. */
  readonly notebook?: string | null
  readonly batches?: Batches
  /** Too few devices are online to commit, so nothing is waited for. */
  readonly isMajorityMissing?: () => boolean
}

/** Total time that an import waits for commits, in ms. Later writes are saved locally and replicated afterwards. */
const importWaitMs = 15_000

export const outdatedCopy = message(
  'import.copy-outdated',
  'A later version of it was imported before, so this one changed nothing.',
)

export class NoteWriter {
  /** What was written so far, for undo. */
  readonly changes: ImportedChange[] = []
  readonly #ports: WriterPorts
  readonly #known: KnownFiles
  readonly #top: string
  readonly #deadline: number

  /** `top`: see `Listing`. */
  constructor(ports: WriterPorts, known: KnownFiles, top: string) {
    this.#ports = ports
    this.#known = known
    this.#top = top
    this.#deadline = ports.clock.now() + importWaitMs
  }

  /** `movedTo`: the new path for the origin, if the file has moved. */
  async update(
    file: KnownFile,
    same: SameNote,
    report: Report,
    movedTo: string | null = null,
  ): Promise<void> {
    const { text, hash, bom, path, entry } = file
    const { note } = same
    const { id } = note
    if (same.isOutdated) report.warn(path, [outdatedCopy])
    const isChanged = same.isChanged || movedTo !== null
    if (!same.isChanged && !isChanged && same.isRecorded)
      return void report.unchanged.push(displayPath(path))
    const from = { ...placeOf(file, same), bom, keepsOrigin: same.keepsOrigin === true }
    const { notebook = null, clock } = this.#ports
    const move = movedTo === null ? null : followingMove(note, movedTo, notebook, clock.wall())
    const base = same.isChanged ? same.base : text
    const before = isChanged ? await this.#ports.text(id) : null
    const isCopied = from.keepsOrigin || marksIn(note.fields ?? {}).length > 0
    const imported = { ...from, isCopied, path: movedTo ?? from.path, base, text, hash }
    const unmarking = entry === null ? [] : unmarkUndone(note.fields ?? {}, entry, hash)
    const settings = [...(move?.settings ?? []), ...unmarking]
    const written = await this.#ports.writes.importFile(
      id,
      { ...imported, settings, ...(same.edits && { edits: same.edits }) },
      this.wait(),
    )
    if (!written.ok) return report.reject(path, causeOf(written.error))
    ;(isChanged ? report.changed : report.unchanged).push(displayPath(path))
    if (before === null) return
    const after = before === base ? text : ((await this.#ports.text(id)) ?? text)
    const undone = { file: from, settings: move?.undo ?? [], undo: same.undo ?? [] }
    const exported = entry === null ? undefined : { rev: entry.rev, hash }
    this.changes.push({ kind: 'changed', id, path, before, after, base, exported, ...undone })
  }

  async create(
    file: KnownFile,
    report: Report,
    converted: Converted | undefined,
    place: VaultPath = file,
  ): Promise<void> {
    const { path, hash } = file
    const created = await this.#create(file, report, converted, place)
    if (!created.ok) return report.reject(path, causeOf(created.error))
    const { id } = created.value
    this.#ports.batches?.countText(file.text)
    const isTrashed =
      converted?.trashed &&
      (await this.#ports.writes.editMetadata(id, { kind: 'trash' }, this.wait())).ok
    ;(isTrashed ? report.trashed : report.created).push(displayPath(path))
    if (!isTrashed) this.changes.push({ kind: 'created', id, path, hash })
  }

  #create(file: KnownFile, report: Report, converted: Converted | undefined, place: VaultPath) {
    const { text, entry } = file
    const { path } = place
    const { writes, clock, notebook: destination = null } = this.#ports
    if (entry !== null)
      return writes.create(exportedCreation(file, entry, destination, place), this.wait(), entry.id)
    const metadata = converted ?? file.metadata ?? metadataIn(file)
    const { title, tags = [], createdAt = null, updatedAt = null } = metadata
    const { pinned = false, archived = false } = metadata
    report.warn(file.path, metadata.warnings)
    const folder = converted ? folderOf(path) || null : notebookOfPath(path)
    const note = {
      // A title that follows from the text or the file's name stays derived.
      title: title === null || title === derivedTitle(text, path) ? null : title,
      body: text,
      tags,
      fields: toStoredFields({ pinned, archived, notebook: inNotebook(destination, folder) }),
      origin: firstOrigin(file, place),
      ...datesOf({ createdAt, updatedAt }, file, clock.wall()),
    }
    // A file may be older than the note that has its name here, but that note keeps the links.
    const fields = this.#known.hasNameOf(path)
      ? recordNamedSince(note.fields, path, clock.wall())
      : note.fields
    return writes.create({ ...note, fields }, this.wait(), file.keyedId ?? this.#idOf(file))
  }

  /** From the path that the file would have in a mirror of its folder. */
  #idOf({ path, text, hash }: KnownFile): NoteId | null {
    const { notebook = null, isIdTaken } = this.#ports
    const inVault = withoutStart(path, `${this.#top}/`)
    return deriveId(inNotebook(notebook, inVault) ?? inVault, text, isIdTaken, hash)
  }

  wait(): { readonly ms: number } {
    if (this.#ports.isMajorityMissing?.()) return { ms: 0 }
    return { ms: Math.max(0, this.#deadline - this.#ports.clock.now()) }
  }
}

function firstOrigin({ hash, bom }: KnownFile, { source, path }: VaultPath): Origin {
  return { path, bom, imported: { source, text: hash, rev: 1 } }
}

/** In place of the hash of a file that an earlier release's export does not describe. */
const unknownHash = '0'.repeat(64)

/** The note that a manifest describes. `destination`: see `WriterPorts.notebook`. */
export function exportedCreation(
  file: KnownFile,
  entry: ManifestEntry,
  destination: string | null,
  place: VaultPath = file,
): Omit<Creation, 'at'> {
  const { title, tags, createdAt, updatedAt } = entry
  // The origin describes the vault's file, which lacks the edits in the export [I11].
  const hash = entry.imported ?? (entry.rev === 1 ? entry.text : unknownHash)
  // A note that was written in Quire gets no origin, except to record a byte order mark.
  const own = file.bom ? firstOrigin(file, place) : null
  const origin = entry.origin === null ? own : firstOrigin({ ...file, hash }, entry.origin)
  const notebook = inNotebook(destination, entry.notebook)
  const listed = inOrder({ ...entry.names, ...toStoredFields({ ...entry, notebook }) })
  const isEdited = entry.origin !== null && hash !== file.hash
  const fields = isEdited ? withField(listed, exportMark(entry, file.text)) : listed
  return { title, body: file.text, tags, fields, origin, createdAt, updatedAt }
}

/** A note keeps its origin, because its links resolve against that. Only a key follows a renamed file by itself. */
function placeOf(file: KnownFile, { note: { id, origin, path } }: SameNote): VaultPath {
  const exported = file.entry?.id === id ? file.entry.origin : null
  if (exported !== null) return { source: exported.source, path: exported.path }
  if (origin === null || (file.keyedId === id && !file.keepsPlace && path !== file.path))
    return { source: file.source, path: file.path }
  return { source: origin.imported.source, path: origin.path }
}
