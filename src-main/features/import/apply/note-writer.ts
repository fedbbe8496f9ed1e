/** Creates or updates the note of one imported file. */

import type { Clock } from '../../../../src-shared/basics/clock.ts'
import type { NoteId } from '../../../../src-shared/basics/ids.ts'
import { fileNameOf, folderOf } from '../../../../src-shared/basics/paths.ts'
import { causeOf } from '../../../../src-shared/i18n/fields.ts'
import { message } from '../../../../src-shared/i18n/message.ts'
import { recordNamedSince } from '../../../../src-shared/links/note-names.ts'
import type { VaultPath } from '../../../../src-shared/markdown/paths.ts'
import { toStoredFields } from '../../../../src-shared/notes/fields.ts'
import { notebookOfPath } from '../../../../src-shared/notes/file-names.ts'
import { joinPath } from '../../../../src-shared/notes/file-path.ts'
import { inOrder, withField } from '../../../../src-shared/notes/replicated/field-map.ts'
import type { Origin } from '../../../../src-shared/notes/replicated/note.ts'
import { marksIn } from '../../../core/note-files/copies/copy-marks.ts'
import type { ManifestEntry } from '../../../core/note-files/manifest.ts'
import { datesOf } from '../../../core/note-files/reading/front-matter-metadata.ts'
import type { KnownNote, NoteTexts } from '../../../core/note-files/reading/known-note.ts'
import {
  followingMove,
  inNotebook,
  type Move,
} from '../../../core/note-files/reading/moved-note.ts'
import { type Converted, metadataIn } from '../../../core/note-files/reading/note-metadata.ts'
import { displayPath } from '../../../core/note-files/reading/report-lines.ts'
import type { Writes } from '../../../core/notes/writes/writes.ts'
import type { MetadataEdit } from '../../../logic/edits/metadata-edits.ts'
import type { Creation } from '../../../logic/edits/opening.ts'
import { deriveId } from '../../../logic/matching/derived-id.ts'
import type { Batches } from './batches.ts'
import type { EarlierDestination } from './earlier-destination.ts'
import type { Report } from './import-report.ts'
import type { ImportedChange } from './import-undo.ts'
import type { KnownFile, KnownFiles } from './known-files.ts'
import { detailsRecord, explicitTitleOf, type NoteDetails, updateDetails } from './note-details.ts'
import { exportMark, type SameNote } from './same-note.ts'
import { isRenamed } from './twins.ts'
import { unmarkUndone } from './undone-exports.ts'
import { withoutStart } from './vaults.ts'

export interface WriterPorts extends NoteTexts {
  readonly clock: Clock
  readonly writes: Pick<Writes, 'create' | 'importFile' | 'editMetadata'>
  /** As the note has them now; null if it no longer exists. */
  details(id: NoteId): NoteDetails | null
  /** Whether any note has or had this id. */
  isIdTaken(id: NoteId): boolean
  /** The notebook that new notes go into, with their own notebooks below it. */
  readonly notebook?: string | null
  readonly batches?: Batches
  /** Given for a preview. */
  readonly earlier?: EarlierDestination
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

  /** `converted`: given for a note of another app. `matchedTo`: the new path for the origin, if the matcher has found the file moved. */
  async update(
    file: KnownFile,
    same: SameNote,
    report: Report,
    converted?: Converted,
    matchedTo: string | null = null,
  ): Promise<void> {
    const { text, hash, bom, path, entry } = file
    const { note } = same
    const { id } = note
    this.#ports.earlier?.add(note, entry)
    if (same.isOutdated) report.warn(path, [outdatedCopy])
    const from = { ...placeOf(file, same), bom, keepsOrigin: same.keepsOrigin === true }
    const movedTo = matchedTo ?? newKeyedPath(file, same, converted)
    const present = converted && this.#ports.details(id)
    const details =
      converted &&
      present &&
      updateDetails(present, converted, { path: movedTo ?? from.path, text })
    const isChanged = same.isChanged || movedTo !== null || details?.isChanged === true
    if (!same.isChanged && !isChanged && same.isRecorded && !details)
      return void report.unchanged.push(displayPath(path))
    const move = movedTo === null ? null : this.#follow(file, note, movedTo, converted)
    const base = same.isChanged ? same.base : text
    const before = isChanged ? await this.#ports.text(id) : null
    const isCopied = from.keepsOrigin || marksIn(note.fields ?? {}).length > 0
    const imported = { ...from, isCopied, path: movedTo ?? from.path, base, text, hash }
    const unmarking = entry === null ? [] : unmarkUndone(note.fields ?? {}, entry, hash)
    const settings = [...(move?.settings ?? []), ...unmarking]
    // A record alone is no edit of the note.
    const dates: MetadataEdit[] =
      present && !isChanged ? [{ kind: 'dates', updatedAt: present.updatedAt }] : []
    const edits = details ? () => [...details.edits, ...dates] : same.edits
    const written = await this.#ports.writes.importFile(
      id,
      { ...imported, settings, ...(edits && { edits }) },
      this.wait(),
    )
    if (!written.ok) return report.reject(path, causeOf(written.error))
    report.warn(path, details?.warnings ?? [])
    ;(isChanged ? report.changed : report.unchanged).push(displayPath(path))
    if (before === null) return
    const after = before === base ? text : ((await this.#ports.text(id)) ?? text)
    const undone = {
      file: from,
      settings: move?.undo ?? [],
      undo: same.undo ?? [],
      undoDetails: details?.undo,
    }
    const exported = entry === null ? undefined : { rev: entry.rev, hash }
    this.changes.push({ kind: 'changed', id, path, before, after, base, exported, ...undone })
  }

  /** The note of an app with ids stays in its notebook; see `isRenamed`. */
  #follow(file: KnownFile, note: KnownNote, movedTo: string, converted?: Converted): Move {
    const { notebook = null, clock } = this.#ports
    const hasId = file.keyedId !== undefined && converted?.isKeyGuessed !== true
    const path = hasId ? joinPath(folderOf(note.origin?.path ?? ''), fileNameOf(movedTo)) : movedTo
    return followingMove(note, path, notebook, clock.wall())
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
    const listed = toStoredFields({ pinned, archived, notebook: inNotebook(destination, folder) })
    const note = {
      title: explicitTitleOf(title, text, path),
      body: text,
      tags,
      fields: converted ? withField(listed, detailsRecord(converted)) : listed,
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

/** A note keeps its origin, because its links resolve against that. */
function placeOf(file: KnownFile, { note: { id, origin } }: SameNote): VaultPath {
  const exported = file.entry?.id === id ? file.entry.origin : null
  if (exported !== null) return { source: exported.source, path: exported.path }
  if (origin === null) return { source: file.source, path: file.path }
  return { source: origin.imported.source, path: origin.path }
}

/** The origin of a note with a key follows its file if that was renamed, or brings a text whose links start there. Otherwise null. */
function newKeyedPath(
  { keyedPath }: KnownFile,
  { note: { origin }, isChanged }: SameNote,
  converted: Converted | undefined,
): string | null {
  if (keyedPath === undefined || origin === null || keyedPath === origin.path) return null
  const isKeyGuessed = converted?.isKeyGuessed === true
  return isChanged || isRenamed(origin.path, keyedPath, isKeyGuessed) ? keyedPath : null
}
