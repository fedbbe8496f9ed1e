/**
 * Brings canvases and view specs, before all other notes and files. Each group may hold one as an attachment or as a data note, so
 * `DataIntake` matches and merges them one by one. Those without a counterpart are left to the plan, or to the other attachments.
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
import { type BroughtData, placeholderMetadata } from '../../../core/attachments/bring-files.ts'
import type { IncomingFile } from '../../../core/attachments/data-notes/counterparts.ts'
import { type DataFile, DataFiles } from '../../../core/attachments/data-notes/data-files.ts'
import { DataIntake } from '../../../core/attachments/data-notes/data-intake.ts'
import { originOf } from '../../../core/attachments/data-notes/file-identity.ts'
import {
  attachmentVersions,
  noteVersions,
  type VersionPorts,
} from '../../../core/attachments/data-notes/file-versions.ts'
import { isMarked } from '../../../core/attachments/data-notes/merge-marks.ts'
import { loadedNote } from '../../../logic/replicated/state.ts'
import { historyOf } from '../../../storage/history-files/note-history.ts'
import { addMissingMetadata } from './apply.ts'
import type { OldNote } from './facts.ts'
import { type Join, theirsOf } from './gather.ts'

export class DataNotes {
  readonly #join: Join
  readonly #notes: ReadonlyMap<NoteId, OldNote>
  readonly #files: DataFiles
  readonly #intake: DataIntake
  readonly #versionPorts: VersionPorts
  /** The file in the new group for each old address, so that links can be repaired. */
  readonly #arrived = new Map<string, NamedFile>()
  /** The notes that `bring` leaves to the plan, some under a new name. */
  readonly remaining: Map<NoteId, OldNote>
  /** The notes that have got a numbered name, because the group has another canvas or view spec under theirs. */
  readonly numbered: readonly NoteId[]
  /** The notes whose id the group has given to another note, by that id. */
  readonly separated = new Map<NoteId, { readonly note: OldNote; readonly newId: NoteId }>()
  /** The group's note for each of ours that was merged into one, so that its links keep their targets. */
  readonly mergedInto = new Map<NoteId, NoteId>()

  constructor(
    join: Join,
    all: readonly OldNote[],
    groupSources: ReadonlyMap<string, ReadonlySet<string>>,
  ) {
    const { from, to, histories } = join
    const { isRelated } = join.split
    const notes = all.filter(({ purged }) => !purged)
    this.#join = join
    this.remaining = new Map(all.map((note) => [note.id, note]))
    this.#notes = new Map(notes.map((note) => [note.id, note]))
    this.#files = DataFiles.from(notes)
    this.#intake = new DataIntake(to, {
      history: async (id) => (await histories.side(id))?.history ?? null,
      files: from.state.files,
      hasNote: (id) => this.#notes.has(id) || (isRelated && from.state.purged.has(id)),
      hasName: (key) => this.#files.at(key) !== null || isNamed(from.state.files.get(key)),
      mayShareCreation: (id) => isRelated || theirsOf(to, id).wasBrought,
      groupSources,
      // After a common past, what the new group has deleted stays deleted.
      revives: !isRelated,
    })
    this.numbered = this.#intake.numbered
    this.#versionPorts = {
      records: () => from.state.files.values(),
      readText: (file) => to.attachments.dataWriter.readText(file),
      slice: this.#intake.slice,
    }
  }

  /** Brings the data notes, and the canvases and view specs among `attachments`, which are all files that the group may lack. */
  async bring(attachments: readonly NamedFile[]): Promise<BroughtData> {
    const records = [...this.#files.records()]
    const shared = new Set<DataFile>()
    for (const file of records) {
      if (await this.#intake.isSameNote(this.#incomingOf(file))) shared.add(file)
    }
    for (const file of records) await this.#takeNote(file, shared.has(file))
    const done = new Set<NamedFile>()
    for (const file of attachments) {
      const isData = dataKindOfPath(file.path) !== null && originalPathOf(file.path) === null
      if (isData && (await this.#takeAttachment(file))) done.add(file)
    }
    return { arrived: this.#arrived, isDone: (file) => done.has(file) }
  }

  #incomingOf(file: DataFile): IncomingFile {
    const { from } = this.#join
    const { id, text, origin, createdAt } = this.#notes.get(file.note) as OldNote
    const versions = async () => {
      const note = loadedNote(from.state, id)
      const history = note === undefined ? null : historyOf(note, await from.frames(id))
      return noteVersions(this.#versionPorts, { id, origin, text, history })
    }
    return { file, text, origin, createdAt, versions }
  }

  /** `isShared`: the group has this note under its id. */
  async #takeNote(file: DataFile, isShared: boolean): Promise<void> {
    const { to, split } = this.#join
    const ours = this.#notes.get(file.note) as OldNote
    const { id } = ours
    if (split.isRelated && to.machine.state.purged.has(id)) return
    if (isShared && this.#hasSameStart(ours)) {
      // The group, or an attempt before a crash, may have given it another name.
      if (!split.isRelated)
        this.#arrived.set(addressOf(file), to.attachments.dataFiles.of(id) ?? file)
      return
    }
    if (this.#isDeletedInGroup(file, ours)) return void this.remaining.delete(id)
    const incoming = this.#incomingOf(file)
    const arrived = await this.#intake.takeIn(incoming)
    if (arrived === null) return this.#place(incoming, ours)
    this.remaining.delete(id)
    this.#arrived.set(addressOf(file), arrived)
    const into = to.attachments.at(addressOf(arrived))?.note
    const fields = toStoredFields({ ...fieldsWithDefaults(ours.fields), notebook: null })
    if (into === undefined) return
    this.mergedInto.set(id, into)
    await addMissingMetadata(to, { ...ours, id: into, fields }, [])
  }

  /** Two groups that each convert one file get the same id, but the same first version only if neither had changed the file. */
  #hasSameStart({ id, origin }: OldNote): boolean {
    const theirs = this.#join.to.attachments.dataWriter.metadataOf(id)
    return theirs.origin?.imported.text === origin?.imported.text
  }

  /** Whether a related group has deleted the file as an attachment, while the old group has only converted it, without an edit. */
  #isDeletedInGroup(file: DataFile, { fields }: OldNote): boolean {
    const { attachments, machine } = this.#join.to
    const record = machine.state.files.get(fileKey(file))
    const isGone = this.#join.split.isRelated && attachments.at(addressOf(file)) === null
    return isGone && record?.hash === file.hash && isMarked(fields, record)
  }

  #place(incoming: IncomingFile, ours: OldNote): void {
    const { id, note, file } = this.#intake.place(incoming, ours.id, ours)
    this.#arrived.set(addressOf(incoming.file), file)
    if (id === ours.id) return void this.remaining.set(id, note)
    this.remaining.delete(ours.id)
    this.separated.set(ours.id, { note, newId: id })
  }

  /** Returns false if the file is left to go with the other attachments. Its pending replacements are brought either way. */
  async #takeAttachment(named: NamedFile): Promise<boolean> {
    const record = this.#join.from.state.files.get(fileKey(named))
    const isCommitted = record?.hash === named.hash && record.state !== 'purged'
    const file = isCommitted ? record : { ...named, ...placeholderMetadata }
    const note = this.#notes.get(this.#files.at(fileKey(file))?.note ?? '')
    // The old group was converting the file, and its note already has this content.
    if (note !== undefined && isMarked(note.fields, file)) return true
    const { attachments } = this.#join.to
    if (note?.trashed === false && file.state === 'active') {
      await attachments.naming.assignAll([named]) // the leader merges it into that note
      return true
    }
    const text = await this.#versionPorts.readText(file)
    // An uncommitted file is new: earlier contents under the same name are not its versions.
    const versionPorts = isCommitted
      ? this.#versionPorts
      : { ...this.#versionPorts, records: () => [] }
    const versions = async () => attachmentVersions(versionPorts, [file])
    const incoming = { file, text, origin: originOf(file), createdAt: file.at, versions }
    const arrived = await this.#intake.takeIn(incoming)
    if (arrived !== null) this.#arrived.set(addressOf(file), arrived)
    return arrived !== null
  }
}

function isNamed(record: FileRecord | undefined): boolean {
  return record !== undefined && record.state !== 'purged'
}
