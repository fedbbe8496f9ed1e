/** Migrates the canvases and bases that cannot take the path of an ordinary note or attachment. */

import { dataKindOfPath } from '../../../../src-shared/base/data-kind.ts'
import type { NoteId } from '../../../../src-shared/base/ids.ts'
import { addressOf, fileKey, type NamedFile } from '../../../../src-shared/files/file.ts'
import { originalPathOf } from '../../../../src-shared/files/replacing.ts'
import { fieldsWithDefaults, toStoredFields } from '../../../../src-shared/notes/fields.ts'
import { type DataFile, DataFiles } from '../../../core/attachments/data-notes/data-files.ts'
import { DataIntake } from '../../../core/attachments/data-notes/data-intake.ts'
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
import type { KnownToGroup } from './known-to-group.ts'
import type { MigratedNote, Sides } from './migrate-history.ts'
import { setLacking } from './migrate-metadata.ts'

export class DataMigration {
  readonly #sides: Sides
  readonly #isRelated: boolean
  readonly #drafts: ReadonlyMap<NoteId, MigratedNote>
  readonly #files: DataFiles
  readonly #intake: DataIntake
  readonly #sources: VersionSources
  readonly #arrived = new Map<string, NamedFile>()
  /** What is left of a note for the ordinary path; null: nothing. */
  readonly #left = new Map<NoteId, MigratedNote | null>()

  /** `isRelated`: both groups have a common past, so what the new one has deleted stays deleted. */
  constructor(
    sides: Sides,
    drafts: readonly MigratedNote[],
    known: KnownToGroup,
    isRelated: boolean,
  ) {
    const { from, to } = sides
    this.#sides = sides
    this.#isRelated = isRelated
    this.#drafts = new Map(drafts.map((draft) => [draft.id, draft]))
    this.#files = DataFiles.from(drafts)
    this.#intake = new DataIntake(to, {
      history: (id) => known.history(id),
      isBrought: (id) => this.#drafts.has(id) || (isRelated && from.state.purged.has(id)),
      revives: !isRelated,
    })
    this.#sources = {
      records: () => from.state.files.values(),
      readText: (file) => to.attachments.dataWriter.readText(file),
      slice: this.#intake.slice,
    }
  }

  /** `attachments`: all that the group may lack. */
  async run(attachments: readonly NamedFile[]): Promise<MigratedData> {
    const records = [...this.#files.records()]
    for (const file of records) await this.#migrateNote(file)
    const done = new Set<NamedFile>()
    for (const file of attachments) {
      const isData = dataKindOfPath(file.path) !== null && originalPathOf(file.path) === null
      if (isData && (await this.#migrateAttachment(file))) done.add(file)
    }
    return { records, arrived: this.#arrived, isDone: (file) => done.has(file) }
  }

  /** The notes that `run` has left to the ordinary path. */
  remaining(drafts: Iterable<MigratedNote>): MigratedNote[] {
    return [...drafts].flatMap((draft) =>
      this.#left.has(draft.id) ? (this.#left.get(draft.id) ?? []) : draft,
    )
  }

  async #migrateNote(file: DataFile): Promise<void> {
    const { from, to } = this.#sides
    const draft = this.#drafts.get(file.note) as MigratedNote
    const { id, text, origin } = draft
    if (this.#isInGroup(draft)) {
      const theirs = to.attachments.dataFiles.of(id)
      // An attempt before a crash may have given it another name.
      if (theirs !== null && !this.#isRelated && origin === null)
        this.#arrived.set(addressOf(file), theirs)
      return
    }
    if (this.#isDeletedInGroup(file)) return void this.#left.set(id, null)
    const versions = async () => {
      const note = loadedNote(from.state, id)
      const history = note === undefined ? null : historyOf(note, await from.frames(id))
      return noteVersions(this.#sources, { origin, text, history })
    }
    const arrived = await this.#intake.migrate({ file, text, origin, versions })
    if (arrived === null) return this.#avoidNamesake(file, draft)
    this.#left.set(id, null)
    this.#arrived.set(addressOf(file), arrived)
    const into = to.attachments.at(addressOf(arrived))?.note
    const fields = toStoredFields({ ...fieldsWithDefaults(draft.fields), notebook: null })
    if (into !== undefined) await setLacking(to, { ...draft, id: into, fields })
  }

  /** Two groups that convert one file apart get one id, but the same first version only if neither had changed the file. */
  #isInGroup({ id, origin }: MigratedNote): boolean {
    const { attachments, machine } = this.#sides.to
    if (attachments.dataFiles.of(id) === null)
      return this.#isRelated && machine.state.purged.has(id)
    return attachments.dataWriter.metadataOf(id).origin?.imported.text === origin?.imported.text
  }

  /** As an attachment, while this side has only converted it. */
  #isDeletedInGroup(file: DataFile): boolean {
    const { attachments, machine } = this.#sides.to
    const isGone = this.#isRelated && attachments.at(addressOf(file)) === null
    return isGone && machine.state.files.get(fileKey(file))?.hash === file.hash
  }

  #avoidNamesake(file: DataFile, draft: MigratedNote): void {
    const free = this.#intake.freeNameFor(file, (key) => this.#files.at(key) !== null)
    if (free === null || draft.origin !== null) return
    this.#left.set(draft.id, { ...draft, title: free.title })
    this.#arrived.set(addressOf(file), free.file)
  }

  /** False: it is left to the ordinary path. Its pending replacements follow it either way. */
  async #migrateAttachment(named: NamedFile): Promise<boolean> {
    const record = this.#sides.from.state.files.get(fileKey(named))
    const isCommitted = record?.hash === named.hash && record.state !== 'purged'
    const file = isCommitted ? record : { ...named, ...placeholderMetadata }
    const note = this.#drafts.get(this.#files.at(fileKey(file))?.note ?? '')
    // Its conversion was under way.
    if (note !== undefined && isMarked(note.fields, file)) return true
    const { machine, attachments } = this.#sides.to
    if (note?.trashed === false && file.state === 'active' && usesDataNotes(machine.state)) {
      await attachments.naming.assignAll([named]) // the leader merges it into that note
      return true
    }
    const text = await this.#sources.readText(file)
    // An addition does not continue the contents that its name has had.
    const sources = isCommitted ? this.#sources : { ...this.#sources, records: () => [] }
    const versions = async () => attachmentVersions(sources, [file])
    const arrived = await this.#intake.migrate({ file, text, versions })
    if (arrived !== null) this.#arrived.set(addressOf(file), arrived)
    return arrived !== null
  }
}
