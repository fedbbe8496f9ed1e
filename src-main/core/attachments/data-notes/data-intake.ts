/**
 * Brings the canvases and view specs of another group or of a backup into this group. Either side may hold a file as an attachment or as a
 * data note. If the group has a counterpart of an incoming file, the two are merged from their last common version [P9]. "Ours" is the
 * incoming side, and "theirs" the group's. README.md lists the cases.
 */

import type { Clock } from '../../../../src-shared/basics/clock.ts'
import {
  type DataKind,
  dataKindOfPath,
  splitDataEnding,
} from '../../../../src-shared/basics/data-kind.ts'
import type { DeviceId, NoteId } from '../../../../src-shared/basics/ids.ts'
import type { Outcome } from '../../../../src-shared/basics/outcome.ts'
import { fileNameOf } from '../../../../src-shared/basics/paths.ts'
import { type Slice, sleep, timeSlices } from '../../../../src-shared/basics/time-slices.ts'
import { toUtf8 } from '../../../../src-shared/basics/utf8.ts'
import { freePathBeside } from '../../../../src-shared/files/choosing.ts'
import {
  addressOf,
  type FileRecord,
  fileKey,
  type NamedFile,
  toNamedFile,
} from '../../../../src-shared/files/file.ts'
import { causeOf, TextError } from '../../../../src-shared/i18n/fields.ts'
import { renamedField } from '../../../../src-shared/links/note-names.ts'
import { withField } from '../../../../src-shared/notes/replicated/field-map.ts'
import type { Creation } from '../../../logic/edits/opening.ts'
import type { NotesState } from '../../../logic/replicated/state.ts'
import type { Documents } from '../../notes/documents/documents.ts'
import type { ApiError } from '../../requests/errors.ts'
import type { Attachments } from '../attachments.ts'
import { Counterparts, type IncomingFile, type IncomingSide } from './counterparts.ts'
import { isDataFile } from './data-files.ts'
import {
  creationOf,
  isReadableFile,
  noteIdsOf,
  originalAddressOf,
  separateIdsOf,
  titleOfName,
} from './file-identity.ts'
import type { FileVersion } from './file-versions.ts'
import { addMarks, externalSaveOf } from './merge-marks.ts'

export interface IntakeGroup {
  readonly selfId: DeviceId
  readonly clock: Clock
  readonly machine: { readonly state: NotesState }
  readonly documents: Pick<Documents, 'isIdTaken' | 'bring'>
  readonly attachments: Pick<
    Attachments,
    'naming' | 'pending' | 'records' | 'at' | 'store' | 'unpin' | 'dataFiles' | 'dataWriter'
  >
}

export interface IntakeRules extends IncomingSide {
  /** Whether the incoming side has a file with this `fileKey`. No other file is given that name. */
  hasName(key: string): boolean
  /** Whether an incoming active file restores its counterpart from Trash even if it has no new content. */
  readonly revives: boolean
}

type NoteName = Pick<Creation, 'title' | 'fields' | 'origin'>

/** How an incoming note stands beside the group's own. */
interface Placed<Note extends NoteName> {
  readonly id: NoteId
  readonly note: Note
  readonly file: NamedFile
}

/** Other work gets a turn this often while a history is read. */
const sliceMs = 8
/** The merge base when there is no common version. Nothing counts as deleted from it. */
const emptyBase = '{}\n'

export class DataIntake {
  readonly slice: Slice
  /** The notes that `place` has given a numbered name. */
  readonly numbered: NoteId[] = []
  readonly #group: IntakeGroup
  readonly #rules: IntakeRules
  readonly #counterparts: Counterparts

  constructor(group: IntakeGroup, rules: IntakeRules) {
    this.#group = group
    this.#rules = rules
    this.slice = timeSlices(group.clock, sliceMs, () => sleep(group.clock))
    this.#counterparts = new Counterparts(group, rules, this.slice)
  }

  /** Whether the group has the incoming note under its id. Ask for each note before the first is brought. */
  isSameNote(incoming: IncomingFile): Promise<boolean> {
    return this.#counterparts.isSameNote(incoming)
  }

  /**
   * Merges or adds one file, and resolves to the group's file once that is durable here. With `overwrites`, the text becomes the next
   * version without a merge. Returns null if the caller must bring it like any other attachment, or as the note that `place` gives.
   */
  async takeIn(incoming: IncomingFile, overwrites = false): Promise<NamedFile | null> {
    const { file, text } = incoming
    const { attachments } = this.#group
    const found = await this.#counterparts.find(incoming)
    const isUsable = text !== null && (isDataFile(file) || isReadableFile(file.path, text))
    if (found !== null) {
      const isUpToDate = (overwrites ? found.file : found.common.at(-1))?.hash === file.hash
      if (isUpToDate) await this.#restoreFromTrash(file, found.file)
      else if (!isUsable) return null
      else {
        const base = await (overwrites ? this.#textOf(found.file) : readNewestText(found.common))
        await this.#merge(found.file, base, text, file)
      }
      return attachments.dataFiles.of(found.file.note ?? '') ?? found.file
    }
    if (!isUsable) return null
    return isDataFile(file) || this.#isAttachment(file) ? null : this.create(incoming, text)
  }

  /** Gives an incoming note another id if the group has its own note under that one, and a numbered name if its path is taken. */
  place<Note extends NoteName>(incoming: IncomingFile, id: NoteId, note: Note): Placed<Note> {
    const { documents, attachments } = this.#group
    const { file, origin, createdAt } = incoming
    const isAmbiguous = attachments.dataFiles.of(id) !== null && !this.#counterparts.isBrought(id)
    const path = this.#freePathFor(file)
    const needsId = isDataFile(file) ? isAmbiguous : attachments.at(addressOf(file)) !== null
    const isIdTaken = (each: NoteId): boolean => documents.isIdTaken(each)
    const freeId =
      needsId && origin !== null ? separateIdsOf({ origin, createdAt }, isIdTaken).next : id
    if (path === file.path) return { id: freeId, note, file }
    this.numbered.push(freeId)
    return { id: freeId, note: this.#renamed(note, file, path), file: { ...file, path } }
  }

  /** The file's path if that is free. Otherwise one with a number, which no other incoming file has. */
  #freePathFor(file: FileRecord): string {
    const isTaken = (path: string): boolean => {
      const other = this.#group.attachments.at(addressOf({ ...file, path }))
      if (other?.state !== 'active' || this.#counterparts.isBrought(other.note ?? '')) return false
      return fileKey(other) === fileKey({ ...file, path }) // A former path is free.
    }
    if (file.state !== 'active' || !isTaken(file.path)) return file.path
    const isAvoided = (path: string): boolean =>
      isTaken(path) || this.#rules.hasName(fileKey({ ...file, path }))
    return freePathBeside(file.path, fileNameOf(file.path), isAvoided)
  }

  /** It keeps its origin, as after any rename, unless an attachment has that path: the leader would merge that into the note. */
  #renamed<Note extends NoteName>(note: Note, file: FileRecord, path: string): Note {
    const title = titleOfName(splitDataEnding(fileNameOf(path)).stem)
    if (note.origin === null) return { ...note, title }
    const fields = withField(note.fields, { field: renamedField, value: true })
    const isOriginTaken = this.#isAttachment({ ...file, ...originalAddressOf(note.origin) })
    return { ...note, title, fields, ...(isOriginTaken && { origin: { ...note.origin, path } }) }
  }

  #isAttachment(file: NamedFile): boolean {
    const other = this.#group.attachments.at(addressOf(file))
    return other?.state === 'active' && !isDataFile(other)
  }

  async #textOf(file: FileRecord): Promise<string | null> {
    const { dataFiles, dataWriter } = this.#group.attachments
    return dataFiles.textOf(file) ?? dataWriter.readText(file)
  }

  async #restoreFromTrash(ours: FileRecord, theirs: FileRecord): Promise<void> {
    const { pending, dataFiles, dataWriter } = this.#group.attachments
    if (!this.#rules.revives || ours.state !== 'active' || theirs.state === 'active') return
    if (!isDataFile(theirs)) return pending.replacements.add(toNamedFile(theirs), theirs.hash)
    const text = dataFiles.textOf(theirs) ?? ''
    unwrap(await dataWriter.merge(theirs, text, text))
  }

  /** Leaves a record of our content, so that it is merged once [P9]: a mark in the note, or a former content of the attachment. */
  async #merge(
    into: FileRecord,
    base: string | null,
    text: string,
    ours: NamedFile,
  ): Promise<void> {
    const { pending, dataWriter } = this.#group.attachments
    if (isDataFile(into)) {
      unwrap(await dataWriter.merge(into, base, text, [externalSaveOf(ours)]))
      return
    }
    await this.#withStored(into, base ?? emptyBase, ({ hash }) =>
      this.#withStored(into, text, async (file) => {
        await pending.replacements.add(file, hash)
        if (hash !== into.hash)
          await pending.trash.add([await dataWriter.addCopy(file, 'replaced')])
      }),
    )
  }

  /** Creates the note for an incoming attachment. If that were added as it is, the leader could convert a trashed file before it is back in Trash. */
  async create(incoming: IncomingFile, text: string): Promise<NamedFile> {
    const { documents, attachments, clock, selfId } = this.#group
    const { file } = incoming
    const creation = creationOf(dataKindOfPath(file.path) as DataKind, file, text)
    const { next } = noteIdsOf(file, (id) => documents.isIdTaken(id) || this.#rules.hasNote(id))
    const { id, note } = this.place(incoming, next, creation)
    const fields = withField(note.fields, addMarks({}, selfId, [externalSaveOf(file)]))
    const at = file.at || clock.wall()
    await documents.bring(id, { ...note, fields, at }, file.state === 'trashed')
    return attachments.dataFiles.of(id) ?? file
  }

  async #withStored<T>(
    { source, path }: NamedFile,
    text: string,
    use: (file: NamedFile) => Promise<T>,
  ): Promise<T> {
    const { attachments } = this.#group
    const content = unwrap(await attachments.store(path, [toUtf8(text)]))
    try {
      return await use({ source, path, ...content })
    } finally {
      attachments.unpin(content.hash)
    }
  }
}

async function readNewestText(versions: readonly FileVersion[]): Promise<string | null> {
  for (const version of versions.toReversed()) {
    const text = await version.text()
    if (text !== null) return text
  }
  return null
}

function unwrap<T>(outcome: Outcome<T, ApiError>): T {
  if (!outcome.ok) throw new TextError(causeOf(outcome.error))
  return outcome.value
}
