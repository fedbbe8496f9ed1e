/**
 * Decides whether an imported file creates a note or updates one. Trashed notes are ignored, so their files become new notes.
 *
 * A file matches a note if source and path agree and its text resembles the text last imported from there. Then only the file's
 * changes since that import are applied, merged with the edits made in Quire. For a Quire export, the manifest identifies the
 * notes, and for an app with ids of its own, the note's id is derived from that id.
 */

import type { Clock } from '../../../src-shared/base/clock.ts'
import type { NoteId } from '../../../src-shared/base/ids.ts'
import { type Offload, offloadFor } from '../../../src-shared/base/offload.ts'
import { ok } from '../../../src-shared/base/outcome.ts'
import { causeOf, readField } from '../../../src-shared/i18n/fields.ts'
import { message } from '../../../src-shared/i18n/message.ts'
import type { ImportReport } from '../../../src-shared/ipc/imports.ts'
import { namedSince } from '../../../src-shared/links/note-names.ts'
import { toStoredFields } from '../../../src-shared/notes/fields.ts'
import { isLeftOut, manifestName, notebookOfPath } from '../../../src-shared/notes/file-names.ts'
import { checkedName, folderOf } from '../../../src-shared/notes/file-path.ts'
import { inOrder } from '../../../src-shared/notes/replicated/field-map.ts'
import { textHash } from '../../../src-shared/notes/replicated/forgetting.ts'
import type { Origin } from '../../../src-shared/notes/replicated/note.ts'
import { derivedTitle } from '../../../src-shared/notes/title.ts'
import { withOriginalLinks } from '../../export/export-links.ts'
import {
  type Manifest,
  type ManifestEntry,
  noManifest,
  readManifest,
} from '../../export/manifest.ts'
import { decodedMarkdown, kindOfFile, type MarkdownText } from '../../export/markdown-file.ts'
import type { Writes } from '../../notes/writes/writes.ts'
import type { ImportedNote, ImportItem, SourceAttachment, SourceFile } from '../importer.ts'
import { displayPath } from '../rejected-file.ts'
import { convertedFrom, decodeText, wideEncodingOf } from '../text/encoding.ts'
import { datesOf } from '../text/front-matter-metadata.ts'
import type { AttachmentImporter } from './attachment-importer.ts'
import { Report } from './import-report.ts'
import type { ImportedChange } from './import-undo.ts'
import { KeyedIds } from './keyed-ids.ts'
import {
  type KnownFile,
  KnownFiles,
  type KnownNote,
  type SameNote,
  sameNote,
} from './known-files.ts'
import { type Converted, metadataIn, validMetadata } from './note-metadata.ts'

export interface ImporterPorts {
  readonly clock: Clock
  /** Decodes and hashes long files. */
  readonly offload: Offload
  readonly writes: Pick<Writes, 'create' | 'importFile' | 'editMetadata'>
  /** The existing notes, without the trash. */
  readonly known: Iterable<KnownNote>
  /** The text including pending edits; null if the note no longer exists. */
  text(id: NoteId): Promise<string | null>
  /** Whether any note has or had this id. */
  isGiven(id: NoteId): boolean
  readonly files: Pick<AttachmentImporter, 'import' | 'settle'>
  /** The user's language, to guess encodings. */
  readonly language: string
  /** The notebook that new notes go into, with their own notebooks below it. */
  readonly notebook?: string | null
  /** The text at a revision; null if no reachable device has it. */
  version(id: NoteId, rev: number): Promise<string | null>
}

/** Files imported concurrently: enough to share fsyncs, few enough to fit in memory. */
export const importConcurrencyMax = 256
/** Total time that an import waits for commits, in ms. Later writes are saved locally and replicated afterwards. */
export const importWaitMs = 15_000

/** The state of one import, which may arrive in several parts. */
export class NoteImporter {
  /** What was written so far, for undo. */
  readonly changes: ImportedChange[] = []
  readonly #ports: ImporterPorts
  /** Name of the folder or zip; "" if it has none. */
  readonly #source: string
  readonly #known: KnownFiles
  readonly #deadline: number
  readonly #seen = new Set<string>()
  readonly #keyedIds: KeyedIds
  #manifest: Manifest = noManifest

  constructor(ports: ImporterPorts, source: string) {
    this.#ports = ports
    this.#source = source
    this.#known = new KnownFiles(ports.known)
    this.#keyedIds = new KeyedIds((id) => this.#known.has(id), ports.isGiven)
    this.#deadline = ports.clock.now() + importWaitMs
  }

  /** Imports the files through ordinary create and edit commands. */
  async import(items: AsyncIterable<ImportItem> | Iterable<ImportItem>): Promise<ImportReport> {
    const report = new Report()
    const inFlight = new Set<Promise<void>>()
    const failures: unknown[] = []
    let freed = (): void => undefined
    try {
      for await (const item of items) {
        if (item.kind === 'refused') report.reject(item.path, readField(item, 'reason'))
        else if (item.kind === 'warning') report.warn(item.path, [readField(item, 'reason')])
        else if (item.kind !== 'note' && isLeftOut(item.file.path)) continue
        // Attachments share one reader, so each must finish before the next starts.
        else if (item.kind === 'attachment') await this.#attachment(item.file, report, item.source)
        else {
          const importing =
            item.kind === 'file'
              ? this.#file(item.file, report)
              : this.#note(item.note, report, item.source)
          inFlight.add(importing)
          const ended = (): void => {
            inFlight.delete(importing)
            freed()
          }
          importing.then(ended, (cause: unknown) => {
            failures.push(cause)
            ended()
          })
          if (inFlight.size >= importConcurrencyMax)
            await new Promise<void>((resolve) => {
              freed = resolve
            })
          if (failures.length > 0) break
        }
      }
    } finally {
      await Promise.allSettled(inFlight)
      await this.#ports.files.settle()
    }
    if (failures.length > 0) throw failures[0]
    return report.summary
  }

  async #file({ path: given, bytes, modifiedAt }: SourceFile, report: Report): Promise<void> {
    if (given === manifestName) {
      const manifest = readManifest(bytes)
      if (manifest !== null) {
        this.#manifest = manifest
        return
      }
    }
    const kind = kindOfFile(given)
    if (kind === 'attachment') return this.#attachment({ path: given, bytes: [bytes] }, report)
    const path = this.#checked(given, report)
    if (path === null) return
    if (kind !== 'note') return void report.reject(path, kind.reason)
    const offload = offloadFor(this.#ports.offload, bytes.length)
    const utf8 = await offload.run(decodedMarkdown, bytes)
    const entry = this.#manifest.notes.get(path) ?? null
    // UTF-16 without a byte order mark is valid UTF-8, but so is an exported note with zeros in it.
    const isOther = !utf8.ok || (entry === null && wideEncodingOf(bytes) !== null)
    const other = isOther ? decodeText(bytes, this.#ports.language) : null
    const decoded = other?.encoding ? ok({ text: other.text, bom: false }) : utf8
    if (!decoded.ok) return void report.reject(path, decoded.error)
    if (other?.encoding) report.warn(path, [convertedFrom(other.encoding)])
    const written = entry === null ? decoded.value : asExported(decoded.value, entry)
    const hash = await offload.run(textHash, written.text)
    await this.#text({ source: this.#source, path, modifiedAt, ...written, hash, entry }, report)
  }

  async #note(note: ImportedNote, report: Report, source = this.#source): Promise<void> {
    const { path, key, trashed = false } = note
    const keyedId =
      key === undefined ? undefined : this.#keyedIds.next(`${source}\n${key}`, trashed)
    if (keyedId === null) return void report.unchanged.push(displayPath(path))
    const { title, tags, text, warnings } = validMetadata(note)
    const hash = await offloadFor(this.#ports.offload, text.length).run(textHash, text)
    const file = { source, path, text, bom: false, hash, entry: null, keyedId }
    await this.#text(file, report, { ...note, title, tags, warnings })
  }

  /** The normalised path; null if it was rejected. */
  #checked(given: string, report: Report): string | null {
    const checked = checkedName(given)
    const error = !checked.ok
      ? checked.error
      : this.#seen.has(checked.value)
        ? message('import.duplicate', 'It appears twice. Only the first was imported.')
        : null
    if (error !== null) report.reject(given, error)
    if (!checked.ok || error !== null) return null
    this.#seen.add(checked.value)
    return checked.value
  }

  async #attachment(
    { path: given, bytes }: SourceAttachment,
    report: Report,
    source = this.#source,
  ): Promise<void> {
    const path = this.#checked(given, report)
    if (path === null) return
    const named = this.#manifest.files.get(path) ?? { source, path }
    const imported = await this.#ports.files.import({ path, bytes }, named)
    if (imported.ok) report.attached.push(displayPath(path))
    else report.reject(path, imported.error)
  }

  async #text(file: KnownFile, report: Report, converted?: Converted): Promise<void> {
    const { path, hash } = file
    const same = await sameNote(file, this.#known, this.#ports)
    if (same !== null) {
      const written = await this.#change(file, same)
      if (!written.ok) report.reject(path, causeOf(written.error))
      else (same.isChanged ? report.changed : report.unchanged).push(displayPath(path))
      return
    }
    const created = await this.#create(file, report, converted)
    if (!created.ok) return void report.reject(path, causeOf(created.error))
    const { id } = created.value
    const isTrashed =
      converted?.trashed &&
      (await this.#ports.writes.editMetadata(id, { kind: 'trash' }, this.#wait())).ok
    ;(isTrashed ? report.trashed : report.created).push(displayPath(path))
    if (!isTrashed) this.changes.push({ kind: 'created', id, path, hash })
  }

  async #change(file: KnownFile, same: SameNote) {
    if (!same.isChanged && same.isRecorded) return { ok: true } as const
    const { text, hash, bom, entry } = file
    const { id } = same
    // A note that returns from an export keeps its origin, because its links resolve against that.
    const origin = entry?.id === id ? entry.origin : null
    const { source, path } = origin ?? { source: file.source, path: same.path }
    const base = same.isChanged ? same.base : text
    const before = same.isChanged ? await this.#ports.text(id) : null
    const from = { source, path, bom }
    const imported = { ...from, base, text, hash }
    const written = await this.#ports.writes.importFile(id, imported, this.#wait())
    if (written.ok && before !== null) {
      const after = before === base ? text : ((await this.#ports.text(id)) ?? text)
      this.changes.push({ kind: 'changed', id, path: file.path, before, after, base, file: from })
    }
    return written
  }

  #create(file: KnownFile, report: Report, converted?: Converted) {
    const { source, path, text, hash, bom, entry } = file
    const from = (at: { readonly source: string; readonly path: string }): Origin => {
      return { path: at.path, bom, imported: { source: at.source, text: hash, rev: 1 } }
    }
    if (entry !== null) {
      const { id, title, tags, createdAt, updatedAt } = entry
      // A note that was written in Quire gets no origin, except to record a byte order mark.
      const origin = entry.origin === null && !bom ? null : from(entry.origin ?? { source, path })
      const notebook = this.#inDestination(entry.notebook)
      const fields = inOrder({ ...entry.names, ...toStoredFields({ ...entry, notebook }) })
      const note = { title, body: text, tags, fields, origin, createdAt, updatedAt }
      return this.#ports.writes.create(note, this.#wait(), id)
    }
    const metadata = converted ?? metadataIn(file)
    const { title, tags = [], pinned = false, createdAt = null, updatedAt = null } = metadata
    report.warn(path, metadata.warnings)
    const note = {
      // A title that follows from the text or the file's name stays derived.
      title: title === null || title === derivedTitle(text, path) ? null : title,
      body: text,
      tags,
      fields: toStoredFields({
        pinned,
        notebook: this.#inDestination(converted ? folderOf(path) || null : notebookOfPath(path)),
      }),
      origin: from({ source, path }),
      ...datesOf({ createdAt, updatedAt }, file, this.#ports.clock.wall()),
    }
    // A file may be older than the note that has its name here, but that note keeps the links.
    const fields = this.#known.hasNameOf(path)
      ? namedSince(note.fields, path, this.#ports.clock.wall())
      : note.fields
    return this.#ports.writes.create({ ...note, fields }, this.#wait(), file.keyedId ?? null)
  }

  #inDestination(notebook: string | null): string | null {
    return [this.#ports.notebook, notebook].filter(Boolean).join('/') || null
  }

  #wait(): { readonly ms: number } {
    return { ms: Math.max(0, this.#deadline - this.#ports.clock.now()) }
  }
}

/** A note's text may itself begin with U+FEFF. The manifest's hash tells that apart from a byte order mark. */
function asExported({ text: written, bom }: MarkdownText, entry: ManifestEntry): MarkdownText {
  const text = withOriginalLinks(written, entry.links ?? [])
  const whole = `\ufeff${text}`
  return bom && textHash(whole) === entry.text ? { text: whole, bom: false } : { text, bom }
}
