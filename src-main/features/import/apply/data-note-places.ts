/**
 * [I49] Gives each canvas and view spec of an import the address of its own note. A note follows its file to another name, and a new file
 * under a name that a note has or had becomes a new note.
 */

import type { Clock } from '../../../../src-shared/basics/clock.ts'
import { pushTo } from '../../../../src-shared/basics/collections.ts'
import {
  type DataKind,
  dataKindOfPath,
  splitDataEnding,
} from '../../../../src-shared/basics/data-kind.ts'
import type { NoteId } from '../../../../src-shared/basics/ids.ts'
import { fileNameOf, folderOf } from '../../../../src-shared/basics/paths.ts'
import { addHashSuffix, numberUntilFree } from '../../../../src-shared/files/choosing.ts'
import { addressOf, type FileRecord, fileKey, sourceOf } from '../../../../src-shared/files/file.ts'
import { originalPathOf } from '../../../../src-shared/files/replacing.ts'
import { causeOf, TextError } from '../../../../src-shared/i18n/fields.ts'
import { namesOf, remembering, renamedField } from '../../../../src-shared/links/note-names.ts'
import type { VaultPath } from '../../../../src-shared/markdown/paths.ts'
import { notebookOfPath } from '../../../../src-shared/notes/file-names.ts'
import { joinPath } from '../../../../src-shared/notes/file-path.ts'
import { type FieldSetting, withField } from '../../../../src-shared/notes/replicated/field-map.ts'
import { type DataFile, isDataFile } from '../../../core/attachments/data-notes/data-files.ts'
import {
  creationOf,
  isDefaultData,
  isReadableFile,
  noteIdsOf,
  titleOfName,
} from '../../../core/attachments/data-notes/file-identity.ts'
import { formerContents } from '../../../core/attachments/data-notes/file-versions.ts'
import type { NoteMetadata } from '../../../core/notes/reading/notes-view.ts'
import { settingEdit, withMetadataEdits } from '../../../core/notes/writes/metadata-edit.ts'
import type { Writes } from '../../../core/notes/writes/writes.ts'
import { mirrorSource } from '../../../logic/matching/mirrored-files.ts'
import type { Address } from './attachment-importer.ts'
import { type DataFileToMatch, type DataNoteToMatch, matchDataNotes } from './data-note-matcher.ts'
import type { ImportParts } from './existing-notes.ts'
import type { HeldAttachment } from './held-items.ts'
import type { NewDataFile } from './import-undo.ts'

type Parts = Pick<ImportParts, 'attachments' | 'documents' | 'view'> & { readonly clock: Clock }

interface Addressed extends HeldAttachment {
  readonly addresses: readonly Address[]
}

interface Incoming extends DataFileToMatch {
  readonly kind: DataKind
  /** An export repeats a file that notes in several folders link to. */
  readonly copies: [Addressed, ...Addressed[]]
  readonly addresses: readonly VaultPath[]
}

interface Candidate extends DataNoteToMatch {
  readonly file: DataFile
  readonly metadata: NoteMetadata
}

interface Naming {
  readonly title: string | null
  readonly settings: readonly FieldSetting[]
}

/** The path of a note's file at the last import, if that is not the first; empty if another file has taken it. Follows the version. */
const fileField = 'importedFile'
const fileFieldStart = '1 '
const noWait = { ms: 0 }

export class DataNotePlaces {
  readonly added: NewDataFile[] = []
  /** The notes that have followed their files. */
  readonly moved = new Set<NoteId>()
  /** Whether there was a canvas or a view spec before this import. */
  readonly hasNotes: boolean
  readonly #parts: Parts
  readonly #writes: Pick<Writes, 'create' | 'change'>
  readonly #changes: { readonly id: NoteId; readonly before: Naming; readonly after: Naming }[] = []

  constructor(parts: Parts, writes: Pick<Writes, 'create' | 'change'>) {
    this.#parts = parts
    this.#writes = writes
    this.hasNotes = parts.attachments.dataFiles.size > 0
  }

  /** A file without an address in the result is imported like any attachment. */
  async place(held: readonly Addressed[]): Promise<ReadonlyMap<Addressed, Address>> {
    const files = this.hasNotes ? await this.#read(held) : []
    if (files.length === 0) return new Map()
    const notes = this.#candidates()
    const matches = matchDataNotes(files, notes)
    const ids = new Map<Incoming, NoteId>()
    for (const [file, note] of matches) {
      await this.#follow(note, file)
      ids.set(file, note.file.note)
    }
    const matched = new Set(matches.values())
    const keys = new Set(files.flatMap((file) => (file.vaults.length > 0 ? file.keys : [])))
    for (const note of notes) {
      if (!matched.has(note) && keys.has(note.fileKey ?? ''))
        await this.#rename(note, { title: note.metadata.title, settings: [fileSetting('')] })
    }
    for (const file of files) {
      const id = ids.has(file) ? null : await this.#createIfNameIsUsed(file)
      if (id !== null) ids.set(file, id)
    }
    const places = new Map<Addressed, Address>()
    for (const [{ copies }, id] of ids) {
      const record = this.#parts.attachments.dataFiles.of(id)
      if (record === null) continue
      const { source, path } = record
      for (const copy of copies) places.set(copy, { ...copy.named, source, path })
    }
    return places
  }

  /** Gives the notes their names back, unless they were renamed or moved since. Returns those that had followed their files. */
  async undo(): Promise<readonly NoteId[]> {
    const undone: NoteId[] = []
    for (const { id, before, after } of this.#changes.toReversed()) {
      const now = this.#parts.view.metadata(id)
      const isAsLeft = ({ field, value }: FieldSetting) => (now?.fields[field] ?? null) === value
      if (now?.title !== after.title || !after.settings.every(isAsLeft)) continue
      await this.#write(id, before)
      if (this.moved.has(id)) undone.push(id)
    }
    return undone
  }

  /** The valid ones. Those of a phone's zip have ids. */
  async #read(held: readonly Addressed[]): Promise<readonly Incoming[]> {
    const files = new Map<string, Incoming>()
    for (const each of held) {
      const { named, content, isFixed } = each
      const kind = dataKindOfPath(named.path)
      if (kind === null || named.copy !== undefined) continue
      const text = await this.#parts.attachments.dataWriter.readText({ ...named, ...content })
      if (!isReadableFile(named.path, text)) continue
      const addresses = each.addresses.map(({ source, path }) => ({
        source: sourceOf(source),
        path,
      }))
      const vaults = (isFixed ? [] : addresses)
        .map(({ source }) => source)
        .filter((source) => source !== '' && source !== mirrorSource)
      const hash = isDefaultData(kind, text) ? null : content.hash
      const keys = addresses.map(fileKey)
      const same = files.get(addressOf(named))
      if (same !== undefined) same.copies.push(each)
      else
        files.set(addressOf(named), { kind, copies: [each], addresses, keys, text, hash, vaults })
    }
    return [...files.values()]
  }

  #candidates(): readonly Candidate[] {
    const { attachments, view } = this.#parts
    const copies = new Map<string, FileRecord[]>()
    for (const record of attachments.records()) {
      const path = record.path.includes(' (imported ') ? originalPathOf(record.path) : null
      if (path !== null) pushTo(copies, fileKey({ ...record, path }), record)
    }
    return [...attachments.dataFiles.records()].flatMap((file) => {
      const metadata = view.metadata(file.note)
      if (metadata === null) return []
      const { origin, fields } = metadata
      const keyOf = (path: string): string => fileKey({ source: file.source, path })
      const first = { source: file.source, path: origin?.path ?? file.path }
      const imports = formerContents({ records: () => copies.get(fileKey(first)) ?? [] }, first)
      const stored = String(fields[fileField] ?? '')
      const hasMoved = stored.startsWith(fileFieldStart)
      const path = hasMoved ? stored.slice(fileFieldStart.length) : origin?.path
      return {
        file,
        metadata,
        source: file.source,
        isTrashed: file.state === 'trashed',
        key: fileKey(file),
        fileKey: path ? keyOf(path) : null,
        formerKeys: (file.formerPaths ?? []).map(keyOf),
        hasMoved,
        text: attachments.dataFiles.textOf(file) ?? '',
        hashes: [file.hash, imports.at(-1)?.hash ?? origin?.imported.text ?? ''],
      }
    })
  }

  /** A note that was renamed or moved in Quire keeps its name, and links find it by its file's too. No link is rewritten. */
  async #follow(note: Candidate, file: Incoming): Promise<void> {
    const { metadata, source } = note
    const isOfVault = file.vaults.includes(source)
    const known = isOfVault ? [note.fileKey] : [note.key, note.fileKey, ...note.formerKeys]
    const path = file.addresses.find((each) => each.source === source)?.path
    if (path === undefined || file.keys.some((key) => known.includes(key))) return
    const id = note.file.note
    const { title, settings } = namingOf(path)
    const before = namesOf({ ...metadata, id, title: metadata.title ?? '' })
    const since = this.#parts.clock.wall()
    const after = { folder: notebookOfPath(path) ?? '', name: title ?? '', since }
    if (file.keys.includes(note.key)) {
      await this.#rename(note, { title: metadata.title, settings: [fileSetting(path)] })
    } else if (note.key === (note.fileKey ?? note.key) || note.isTrashed) {
      const formerNames = remembering(metadata.fields, [before, after])
      await this.#rename(note, { title, settings: [...settings, ...formerNames] })
      this.moved.add(id)
    } else {
      const alias = remembering(metadata.fields, [after])
      await this.#rename(note, { title: metadata.title, settings: [fileSetting(path), ...alias] })
    }
  }

  async #rename({ file, metadata }: Candidate, after: Naming): Promise<void> {
    const { title, fields } = metadata
    const settings = after.settings.map(({ field }) => ({ field, value: fields[field] ?? null }))
    await this.#write(file.note, after)
    this.#changes.push({ id: file.note, before: { title, settings }, after })
  }

  async #write(id: NoteId, { title, settings }: Naming): Promise<void> {
    const edits = [{ kind: 'title', title } as const, ...settings.map(settingEdit)]
    const written = await this.#writes.change(
      id,
      (document, at) => withMetadataEdits(document, edits, at),
      noWait,
    )
    if (!written.ok) throw new TextError(causeOf(written.error))
  }

  /**
   * As an attachment, the file would be merged into the other note. Its origin gets a path that no note has had, because a note's id and
   * the copies of its imports follow from that path. Null: no note has had the file's name.
   */
  async #createIfNameIsUsed({ kind, text, addresses, copies }: Incoming): Promise<NoteId | null> {
    const { attachments, documents } = this.#parts
    const used = addresses.find((each) => isDataFile(attachments.at(addressOf(each))))
    if (used === undefined) return null
    const [{ content }] = copies
    const beside = (name: string) => ({ ...used, path: joinPath(folderOf(used.path), name) })
    const isTaken = (name: string): boolean => attachments.at(addressOf(beside(name))) !== null
    const first = beside(
      numberUntilFree(addHashSuffix(fileNameOf(used.path), content.hash), isTaken),
    )
    const { title, settings } = namingOf(used.path)
    const creation = creationOf(kind, first, text)
    const fields = settings.reduce(withField, creation.fields ?? {})
    const { next } = noteIdsOf(first, (id) => documents.isIdTaken(id))
    const created = await this.#writes.create({ ...creation, title, fields }, noWait, next)
    if (!created.ok) throw new TextError(causeOf(created.error))
    const path = attachments.dataFiles.of(next)?.path ?? first.path
    this.added.push({ ...used, path, ...content, metadata: { title, tags: [], fields } })
    return next
  }
}

/** What puts a note at this path, whatever its origin. */
function namingOf(path: string): Naming {
  return {
    title: titleOfName(splitDataEnding(fileNameOf(path)).stem),
    settings: [
      { field: renamedField, value: true },
      { field: 'notebook', value: notebookOfPath(path) },
      fileSetting(path),
    ],
  }
}

function fileSetting(path: string): FieldSetting {
  return { field: fileField, value: fileFieldStart + path }
}
