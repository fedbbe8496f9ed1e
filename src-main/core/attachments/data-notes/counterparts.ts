/**
 * Decides which of the group's canvases and view specs is the same thing as one that comes from another group or a backup [P18]. A name only
 * says where to look, and so does an id that is derived from a path. "Ours" is the incoming side, and "theirs" the group's.
 */

import { pushTo } from '../../../../src-shared/basics/collections.ts'
import { type DataKind, dataKindOfPath } from '../../../../src-shared/basics/data-kind.ts'
import { foldCase } from '../../../../src-shared/basics/fold.ts'
import type { NoteId } from '../../../../src-shared/basics/ids.ts'
import { fileNameOf } from '../../../../src-shared/basics/paths.ts'
import type { Slice } from '../../../../src-shared/basics/time-slices.ts'
import { addressOf, type FileRecord, fileKey } from '../../../../src-shared/files/file.ts'
import { hasRecordOf } from '../../../../src-shared/files/replacing.ts'
import type { Origin } from '../../../../src-shared/notes/replicated/note.ts'
import { MirrorCounterparts } from '../../../logic/matching/mirrored-files.ts'
import type { NotesState } from '../../../logic/replicated/state.ts'
import type { NoteHistory } from '../../../storage/history-files/note-history.ts'
import type { Documents } from '../../notes/documents/documents.ts'
import type { Attachments } from '../attachments.ts'
import { isDataFile } from './data-files.ts'
import {
  isDefaultData,
  isDefaultHash,
  isFirstAt,
  originalAddressOf,
  separateIdsOf,
} from './file-identity.ts'
import {
  attachmentVersions,
  commonVersions,
  type FileVersion,
  formerContents,
  noteVersions,
  type VersionPorts,
} from './file-versions.ts'
import { externalSaveOf, isMarked } from './merge-marks.ts'

interface Group {
  readonly machine: { readonly state: NotesState }
  readonly documents: Pick<Documents, 'isIdTaken'>
  readonly attachments: Pick<Attachments, 'pending' | 'records' | 'at' | 'dataFiles' | 'dataWriter'>
}

export interface IncomingSide {
  /** Its table of attachments, with the tombstones. */
  readonly files: ReadonlyMap<string, FileRecord>
  /** Reads the history of one of the group's notes. */
  history(id: NoteId): Promise<NoteHistory | null>
  /** Whether it has a note with this id too. */
  hasNote(id: NoteId): boolean
  /** Whether both sides can have this note of the group from one creation. Only then does an equal time of creation prove that. */
  mayShareCreation(id: NoteId): boolean
  /** For an import source of its notes: the sources under which the group has some of them, because it is the same vault. */
  readonly groupSources?: ReadonlyMap<string, ReadonlySet<string>>
}

export interface IncomingFile {
  /** The file's record, with its latest content. */
  readonly file: FileRecord
  /** Null if the content is not on this device, or is not text. */
  readonly text: string | null
  /** Where it was imported from, or where it is as an attachment. Null for a note that was made in Quire. */
  readonly origin: Origin | null
  readonly createdAt: string
  /** Oldest first. */
  versions(): Promise<readonly FileVersion[]>
}

export interface Counterpart {
  readonly file: FileRecord
  readonly common: readonly FileVersion[]
}

export class Counterparts {
  readonly #group: Group
  readonly #side: IncomingSide
  readonly #versionPorts: VersionPorts
  readonly #inOtherVault: MirrorCounterparts
  /** The group's data notes, by the `fileKey` of the file that each was made from. */
  readonly #byOrigin = new Map<string, NoteId[]>()
  /** The ids that each side has given to a note of its own. */
  readonly #ambiguousIds = new Set<NoteId>()

  constructor(group: Group, side: IncomingSide, slice: Slice) {
    const { pending, dataFiles, dataWriter } = group.attachments
    this.#group = group
    this.#side = side
    this.#inOtherVault = new MirrorCounterparts(group.attachments.records())
    this.#versionPorts = {
      records: () => [...group.machine.state.files.values(), ...pending.naming.records],
      readText: (content) => dataWriter.readText(content),
      slice,
    }
    for (const { note } of dataFiles.records()) {
      const { origin } = dataWriter.metadataOf(note)
      if (origin !== null) pushTo(this.#byOrigin, fileKey(originalAddressOf(origin)), note)
    }
  }

  /** Whether the incoming side has this note of the group too, as far as `isSameNote` has been asked. */
  isBrought(id: NoteId): boolean {
    return this.#side.hasNote(id) && !this.#ambiguousIds.has(id)
  }

  /** Whether the group has the incoming note under its id. */
  async isSameNote(incoming: IncomingFile): Promise<boolean> {
    const other = this.#group.attachments.dataFiles.of(incoming.file.note ?? '')
    if (other === null) return false
    if (this.#isSameCreation(incoming, other)) return true
    const isSame = (await this.#compare(incoming, await incoming.versions(), other)) !== null
    if (!isSame) this.#ambiguousIds.add(other.note)
    return isSame
  }

  async find(incoming: IncomingFile): Promise<Counterpart | null> {
    const candidates = this.#candidatesFor(incoming)
    const ours = candidates.length === 0 ? [] : await incoming.versions()
    for (const other of candidates) {
      const found = await this.#compare(incoming, ours, other)
      if (found !== null) return found
    }
    return null
  }

  #candidatesFor(incoming: IncomingFile): readonly FileRecord[] {
    const { attachments } = this.#group
    const { dataFiles } = attachments
    const { file, origin } = incoming
    const first = origin === null ? file : originalAddressOf(origin)
    const byId = [file.note ?? '', ...this.#separateIdsOf(incoming)].map((id) => dataFiles.of(id))
    const sources = [first.source, ...(this.#side.groupSources?.get(first.source) ?? [])]
    const byFirstPath = sources.flatMap((source) => [
      attachments.at(addressOf({ ...first, source })),
      ...(this.#byOrigin.get(fileKey({ ...first, source })) ?? []).map((id) => dataFiles.of(id)),
    ])
    const byName = [
      attachments.at(addressOf(file)),
      ...byFirstPath,
      ...this.#inOtherVault.candidatesFor(first).map((each) => attachments.at(addressOf(each))),
    ].filter((other) => other !== null && !this.#mustStayApart(incoming, other))
    return [...new Set([...byId, ...byName])].filter((other) => other !== null)
  }

  /** Two notes that were made in Quire stay two, like any notes with one title. */
  #mustStayApart({ origin }: IncomingFile, other: FileRecord): boolean {
    if (!isDataFile(other)) return false
    if (this.isBrought(other.note)) return true
    return (
      origin === null && this.#group.attachments.dataWriter.metadataOf(other.note).origin === null
    )
  }

  /** Null if nothing proves that `other` is the incoming file. */
  async #compare(
    incoming: IncomingFile,
    ours: readonly FileVersion[],
    other: FileRecord,
  ): Promise<Counterpart | null> {
    const { file } = incoming
    const { attachments } = this.#group
    const theirs = await this.#versionsOf(other)
    const { fields } = attachments.dataWriter.metadataOf(other.note ?? '')
    const expected = attachments.dataFiles.of(file.note ?? '') ?? attachments.at(addressOf(file))
    const marked = ours.map((each) => ({
      ...each,
      isShared: (each.isShared && other === expected) || isMarked(fields, externalSaveOf(each)),
    }))
    const common =
      other.hash === file.hash
        ? [{ hash: file.hash, text: async () => incoming.text }]
        : commonVersions(marked, theirs)
    const hashes = new Set(theirs.map(({ hash }) => hash))
    const onBothSides = marked.filter(({ hash, isShared }) => isShared || hashes.has(hash))
    const isSame =
      (other === expected && ours.some(({ isShared }) => isShared)) ||
      this.#isSameCreation(incoming, other) ||
      (await hasWritten(file, [...common, ...onBothSides])) ||
      (common.length > 0 && this.#isSameAttachment(incoming, other)) ||
      (looksAlike(file, other) && !(await hasWritten(file, [...ours, ...theirs])))
    return isSame ? { file: other, common } : null
  }

  /** Whether an id proves it: a random one, one that an earlier join has given, or a derived one with its creation. */
  #isSameCreation(incoming: IncomingFile, { note }: FileRecord): boolean {
    if (note === undefined) return false
    if (note !== incoming.file.note) return this.#separateIdsOf(incoming).includes(note)
    const { origin, createdAt } = this.#group.attachments.dataWriter.metadataOf(note)
    if (incoming.origin === null) return true
    return (
      this.#side.mayShareCreation(note) &&
      createdAt === incoming.createdAt &&
      origin?.imported.text === incoming.origin.imported.text
    )
  }

  /** Whether both began as one attachment, while the two sides were one group. Its record has the same author and time in both tables. */
  #isSameAttachment({ file, origin }: IncomingFile, other: FileRecord): boolean {
    if (origin === null) return false
    const first = originalAddressOf(origin)
    const beganThere = (each: FileRecord): boolean =>
      isDataFile(each) ? isFirstAt(first, each.note) : fileKey(each) === fileKey(first)
    const { files } = this.#side
    const records = [
      files.get(fileKey(first)),
      ...formerContents({ records: () => files.values() }, first),
    ]
    const isInGroup = (record: FileRecord | undefined): boolean =>
      record !== undefined &&
      hasRecordOf(this.#group.machine.state.files, { ...record, file: record })
    return beganThere(file) && beganThere(other) && records.some(isInGroup)
  }

  #separateIdsOf({ origin, createdAt }: IncomingFile): readonly NoteId[] {
    const { documents } = this.#group
    if (origin === null) return []
    return separateIdsOf({ origin, createdAt }, (id) => documents.isIdTaken(id)).given
  }

  async #versionsOf(file: FileRecord): Promise<readonly FileVersion[]> {
    const { pending, dataWriter, dataFiles } = this.#group.attachments
    if (!isDataFile(file)) {
      const all = [...this.#versionPorts.records(), ...pending.replacements.records]
      return attachmentVersions(
        this.#versionPorts,
        all.filter((each) => fileKey(each) === fileKey(file)),
      )
    }
    return noteVersions(this.#versionPorts, {
      id: file.note,
      origin: dataWriter.metadataOf(file.note).origin,
      history: await this.#side.history(file.note),
      text: dataFiles.textOf(file) ?? '',
    })
  }
}

/** If nothing was ever written in either of two such files, a second one would only be clutter. */
function looksAlike(one: FileRecord, other: FileRecord): boolean {
  const nameOf = ({ path }: FileRecord): string => foldCase(fileNameOf(path))
  return one.hash === other.hash && one.state === other.state && nameOf(one) === nameOf(other)
}

/** Whether somebody has written any of these versions of the file. */
async function hasWritten(file: FileRecord, versions: readonly FileVersion[]): Promise<boolean> {
  const kind = dataKindOfPath(file.path) as DataKind
  for (const version of versions) {
    const text = await version.text()
    if (!(text === null ? isDefaultHash(version.hash) : isDefaultData(kind, text))) return true
  }
  return false
}
