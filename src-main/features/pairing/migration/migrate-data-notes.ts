/**
 * Migrates canvases and view specs into another group. Each group may hold such a file as an attachment, or may have converted it into a
 * note (a data note). So they are matched and merged here first, by `DataIntake`. Those that need no such treatment are left to the
 * ordinary migration of notes and attachments.
 */

import { dataKindOfPath } from '../../../../src-shared/basics/data-kind.ts'
import type { NoteId } from '../../../../src-shared/basics/ids.ts'
import {
  addressOf,
  type FileRecord,
  fileKey,
  type NamedFile,
} from '../../../../src-shared/files/file.ts'
import { originalPathOf } from '../../../../src-shared/files/replacing.ts'
import { fieldsWithDefaults, toStoredFields } from '../../../../src-shared/notes/fields.ts'
import type { IncomingFile } from '../../../core/attachments/data-notes/counterparts.ts'
import { type DataFile, DataFiles } from '../../../core/attachments/data-notes/data-files.ts'
import { DataIntake } from '../../../core/attachments/data-notes/data-intake.ts'
import { originOf } from '../../../core/attachments/data-notes/file-identity.ts'
import {
  attachmentVersions,
  noteVersions,
  type VersionSources,
} from '../../../core/attachments/data-notes/file-versions.ts'
import { isMarked } from '../../../core/attachments/data-notes/merge-marks.ts'
import { type MigratedData, placeholderMetadata } from '../../../core/attachments/migrate-files.ts'
import { usesDataNotes } from '../../../logic/replicated/format.ts'
import { loadedNote } from '../../../logic/replicated/state.ts'
import { historyOf } from '../../../storage/history-files/note-history.ts'
import { addMissingMetadata, wasMigrated } from './migrate-metadata.ts'
import type { MigratedNote, Migration, Sides } from './migration.ts'

export class DataMigration {
  readonly #sides: Sides
  readonly #isRelated: boolean
  readonly #migratedNotes: ReadonlyMap<NoteId, MigratedNote>
  readonly #files: DataFiles
  readonly #intake: DataIntake
  readonly #sources: VersionSources
  /** The file in the new group for each old address, so that links can be repaired. */
  readonly #arrived = new Map<string, NamedFile>()
  /** Replaces a note in the ordinary migration: by a renamed copy, or by null to skip it. */
  readonly #overrides = new Map<NoteId, MigratedNote | null>()
  /** The notes whose id the group has given to another note, by their new ids. */
  readonly separated = new Map<NoteId, MigratedNote>()

  constructor(sides: Migration, migratedNotes: readonly MigratedNote[]) {
    const { from, to, known } = sides
    // After a common past, what the new group has deleted stays deleted.
    const { isRelated } = sides.split
    this.#sides = sides
    this.#isRelated = isRelated
    this.#migratedNotes = new Map(migratedNotes.map((migrated) => [migrated.id, migrated]))
    this.#files = DataFiles.from(migratedNotes)
    this.#intake = new DataIntake(to, {
      history: async (id) => (await known.side(id))?.history ?? null,
      files: from.state.files,
      hasNote: (id) => this.#migratedNotes.has(id) || (isRelated && from.state.purged.has(id)),
      hasName: (key) => this.#files.at(key) !== null || isNamed(from.state.files.get(key)),
      mayShareCreation: (id) => isRelated || wasMigrated(to, id),
      revives: !isRelated,
    })
    this.#sources = {
      records: () => from.state.files.values(),
      readText: (file) => to.attachments.dataWriter.readText(file),
      slice: this.#intake.slice,
    }
  }

  /** Migrates the data notes, and the canvases and view specs among `attachments`, which are all files that the group may lack. */
  async run(attachments: readonly NamedFile[]): Promise<MigratedData> {
    const records = [...this.#files.records()]
    const shared = new Set<DataFile>()
    for (const file of records) {
      if (await this.#intake.isSameNote(this.#incomingOf(file))) shared.add(file)
    }
    for (const file of records) await this.#migrateNote(file, shared.has(file))
    const done = new Set<NamedFile>()
    for (const file of attachments) {
      const isData = dataKindOfPath(file.path) !== null && originalPathOf(file.path) === null
      if (isData && (await this.#migrateAttachment(file))) done.add(file)
    }
    return { arrived: this.#arrived, isDone: (file) => done.has(file) }
  }

  /** The notes that have got a numbered name, because the group has another canvas or view spec under theirs. */
  get numbered(): readonly NoteId[] {
    return this.#intake.numbered
  }

  /** The notes that still need the ordinary migration after `run`. */
  filterRemaining(migratedNotes: Iterable<MigratedNote>): MigratedNote[] {
    return [...migratedNotes].flatMap((migrated) =>
      this.#overrides.has(migrated.id) ? (this.#overrides.get(migrated.id) ?? []) : migrated,
    )
  }

  #incomingOf(file: DataFile): IncomingFile {
    const { from } = this.#sides
    const { id, text, origin, createdAt } = this.#migratedNotes.get(file.note) as MigratedNote
    const versions = async () => {
      const note = loadedNote(from.state, id)
      const history = note === undefined ? null : historyOf(note, await from.frames(id))
      return noteVersions(this.#sources, { id, origin, text, history })
    }
    return { file, text, origin, createdAt, versions }
  }

  /** `isShared`: the group has this note under its id. */
  async #migrateNote(file: DataFile, isShared: boolean): Promise<void> {
    const { to } = this.#sides
    const migrated = this.#migratedNotes.get(file.note) as MigratedNote
    const { id } = migrated
    if (this.#isRelated && to.machine.state.purged.has(id)) return
    if (isShared && this.#hasSameStart(migrated)) {
      // The group, or an attempt before a crash, may have given it another name.
      if (!this.#isRelated)
        this.#arrived.set(addressOf(file), to.attachments.dataFiles.of(id) ?? file)
      return
    }
    if (this.#isDeletedInGroup(file, migrated)) return void this.#overrides.set(id, null)
    const incoming = this.#incomingOf(file)
    const arrived = await this.#intake.migrate(incoming)
    if (arrived === null) return this.#place(incoming, migrated)
    this.#overrides.set(id, null)
    this.#arrived.set(addressOf(file), arrived)
    const into = to.attachments.at(addressOf(arrived))?.note
    const fields = toStoredFields({ ...fieldsWithDefaults(migrated.fields), notebook: null })
    if (into !== undefined) await addMissingMetadata(to, { ...migrated, id: into, fields })
  }

  /** Two groups that each convert one file get the same id, but the same first version only if neither had changed the file. */
  #hasSameStart({ id, origin }: MigratedNote): boolean {
    const theirs = this.#sides.to.attachments.dataWriter.metadataOf(id)
    return theirs.origin?.imported.text === origin?.imported.text
  }

  /** Whether a related group has deleted the file as an attachment, while the old group has only converted it, without an edit. */
  #isDeletedInGroup(file: DataFile, { fields }: MigratedNote): boolean {
    const { attachments, machine } = this.#sides.to
    const record = machine.state.files.get(fileKey(file))
    const isGone = this.#isRelated && attachments.at(addressOf(file)) === null
    return isGone && record?.hash === file.hash && isMarked(fields, record)
  }

  #place(incoming: IncomingFile, migrated: MigratedNote): void {
    const { id, note, file } = this.#intake.place(incoming, migrated.id, migrated)
    if (id !== migrated.id) this.separated.set(id, note)
    this.#overrides.set(migrated.id, id === migrated.id ? note : null)
    this.#arrived.set(addressOf(incoming.file), file)
  }

  /** Returns false if the file is left to the ordinary migration. Its pending replacements are migrated either way. */
  async #migrateAttachment(named: NamedFile): Promise<boolean> {
    const record = this.#sides.from.state.files.get(fileKey(named))
    const isCommitted = record?.hash === named.hash && record.state !== 'purged'
    const file = isCommitted ? record : { ...named, ...placeholderMetadata }
    const note = this.#migratedNotes.get(this.#files.at(fileKey(file))?.note ?? '')
    // The old group was converting the file, and its note already has this content.
    if (note !== undefined && isMarked(note.fields, file)) return true
    const { machine, attachments } = this.#sides.to
    if (note?.trashed === false && file.state === 'active' && usesDataNotes(machine.state)) {
      await attachments.naming.assignAll([named]) // the leader merges it into that note
      return true
    }
    const text = await this.#sources.readText(file)
    // An uncommitted file is new: earlier contents under the same name are not its versions.
    const sources = isCommitted ? this.#sources : { ...this.#sources, records: () => [] }
    const versions = async () => attachmentVersions(sources, [file])
    const arrived = await this.#intake.migrate({
      file,
      text,
      origin: originOf(file),
      createdAt: file.at,
      versions,
    })
    if (arrived !== null) this.#arrived.set(addressOf(file), arrived)
    return arrived !== null
  }
}

function isNamed(record: FileRecord | undefined): boolean {
  return record !== undefined && record.state !== 'purged'
}
