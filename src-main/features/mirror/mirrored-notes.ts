/** The notes, as the mirror reads and writes them. Loaded on first use, because it needs the importers' text handling. */

import { posix } from 'node:path'
import type { Clock } from '../../../src-shared/basics/clock.ts'
import { type DataKind, dataKindOf, dataKindOfPath } from '../../../src-shared/basics/data-kind.ts'
import type { NoteId } from '../../../src-shared/basics/ids.ts'
import { addressOf, type FileRecord } from '../../../src-shared/files/file.ts'
import { originalPathOf } from '../../../src-shared/files/replacing.ts'
import { toStoredFields } from '../../../src-shared/notes/fields.ts'
import {
  notebookOfPath,
  portablePath,
  splitNoteEnding,
} from '../../../src-shared/notes/file-names.ts'
import { inOrder } from '../../../src-shared/notes/replicated/field-map.ts'
import { textHash } from '../../../src-shared/notes/replicated/forgetting.ts'
import type { Origin } from '../../../src-shared/notes/replicated/note.ts'
import type { Attachments } from '../../core/attachments/attachments.ts'
import type { DataFile } from '../../core/attachments/data-notes/data-files.ts'
import {
  creationOf,
  isDefaultData,
  isReadableFile,
  noteIdsOf,
} from '../../core/attachments/data-notes/file-identity.ts'
import { externalSaveOf, isMarked } from '../../core/attachments/data-notes/merge-marks.ts'
import type { ExportedFiles } from '../../core/attachments/exported-files.ts'
import { readText } from '../../core/attachments/text-files.ts'
import type { NameRequest } from '../../core/link-index/name-changes.ts'
import type { LinkKeeper } from '../../core/link-keeping/link-keeper.ts'
import { chosenNote, type ExportedNote, preferredPath } from '../../core/note-files/export-paths.ts'
import type { MarkdownText } from '../../core/note-files/markdown-file.ts'
import { capture, type NoteAccess } from '../../core/note-files/note-outlines.ts'
import {
  datesOf,
  frontMatterMetadataOf,
} from '../../core/note-files/reading/front-matter-metadata.ts'
import {
  importedText,
  type NoteTexts,
  type NoteVersions,
} from '../../core/note-files/reading/known-note.ts'
import { rootOf } from '../../core/note-files/reading/moved-note.ts'
import { validMetadata } from '../../core/note-files/reading/note-metadata.ts'
import type { Documents } from '../../core/notes/documents/documents.ts'
import type { NotesView } from '../../core/notes/reading/notes-view.ts'
import type { Writes } from '../../core/notes/writes/writes.ts'
import type { Result } from '../../core/requests/errors.ts'
import { deriveId } from '../../logic/matching/derived-id.ts'
import { mirrorSource } from '../../logic/matching/mirrored-files.ts'
import { continues, writingOf } from '../../logic/matching/writing.ts'
import { PeriodicNotes, periodicNoteId } from '../../logic/periodic/periodic-notes.ts'
import { recordsIn } from '../../logic/periodic/setting-records.ts'
import { type NoteHistory, textsBefore } from '../../storage/history-files/note-history.ts'
import { unwrap } from './errors.ts'
import { Folding } from './folding.ts'

const saved = { ms: 0 }
/** Of each of two notes that may be one file, this many of the newest versions are compared. */
export const recentTextsMax = 200

/** A file that becomes a note. */
interface NewFile extends MarkdownText {
  readonly path: string
  readonly modifiedAt: string
  /** [I10] Another device that takes it in has the same note, so its id is derived. */
  readonly isShared: boolean
}

export interface Move {
  readonly id: NoteId
  readonly from: string
  readonly to: string
  /** [I14] It has had `from` since it was an attachment, perhaps outside its notebook. */
  readonly isConverted: boolean
}

/** The text that a save is merged from. */
export interface SaveBase {
  readonly text: string
  /** The program may not have seen all of it, so a conflict holds the words that the save removes. */
  readonly isUnsure: boolean
  /** The program may have had this older text instead, so a conflict shows the words that the save brings back. */
  readonly staleText?: string | undefined
}

/** What the mirror needs of the current membership. */
export interface MirrorParts {
  readonly noteAccess: NoteAccess
  readonly replica: { saveApplied(): Promise<void> }
  readonly attachments: Attachments
  readonly view: Pick<NotesView, 'metadata'>
  readonly documents: Pick<Documents, 'isIdTaken'>
  readonly historyView: NoteVersions & {
    read(id: NoteId, option: { pending: true }): Promise<{ history: NoteHistory | null } | null>
  }
  readonly links: {
    readonly keeper: Pick<LinkKeeper, 'declare'>
    readonly renames: {
      change(requests: readonly NameRequest[]): Result<unknown>
    }
    readonly fileRenames: {
      rename(address: string, to: string): Result<{ readonly path: string }>
    }
  }
  writes(): Writes
}

/** A write resolves when it is durable, and otherwise rejects with `MirrorError`. */
export type MirroredNotes = ReturnType<typeof mirroredNotes>

export function mirroredNotes(member: MirrorParts, clock: Clock, install: string) {
  const { attachments, view, documents, historyView } = member
  const { renames } = member.links
  const writes = member.writes()
  const folding = new Folding(member.noteAccess, view, writes, install)
  const exists = (id: NoteId): boolean => view.metadata(id) !== null
  /** A note that is purged before it was ever sent leaves no trace. */
  const known = new Set(member.noteAccess.ids())
  const wasHere = (id: NoteId): boolean => known.has(id) || documents.isIdTaken(id)
  const restore = async (id: NoteId): Promise<void> => {
    if (folding.isFolded(id)) await folding.unfold(id)
    else if (view.metadata(id)?.trashed)
      unwrap(await writes.editMetadata(id, { kind: 'restore' }, saved))
  }
  const texts: NoteTexts = {
    text: async (id) => (await capture(member.noteAccess, id)())?.body ?? null,
    async version(id, rev) {
      const version = await historyView.version(id, rev)
      return version.ok ? version.value.text : null
    },
  }
  const hadText = async (id: NoteId, text: string): Promise<boolean> =>
    (await historyView.revisionOf(id, text)) !== null
  /** [I16] Every note may have begun with a default text. */
  const hasVersion = async (note: ExportedNote, text: string): Promise<boolean> =>
    note.body === text ||
    (writingOf(note.dataKind ?? null, text).parts.size > 0 && hadText(note.id, text))
  /** The copies that replacing leaves beside a file stay attachments. */
  const mayBecomeDataNote = (path: string): boolean =>
    dataKindOfPath(path) !== null && originalPathOf(path) === null
  /** A derived id follows from the path alone, so another device may have made it from another text, or from another file of that name. */
  const createData = async (
    kind: DataKind,
    { path, text, modifiedAt, isShared }: NewFile,
    lacksFile: (id: NoteId) => boolean,
  ): Promise<NoteId> => {
    const address = { source: mirrorSource, path }
    const { given, next } = noteIdsOf(address, (id) => documents.isIdTaken(id))
    const made = isShared ? given.findLast(lacksFile) : undefined
    const namesake = made === undefined ? null : await capture(member.noteAccess, made)()
    if (namesake !== null && preferredPath(namesake) === portablePath(path)) {
      if (await hasVersion(namesake, text)) return namesake.id
      if (continues(writingOf(kind, namesake.body), writingOf(kind, text))) {
        unwrap(await writes.mergeText(namesake.id, { base: '', body: text }, saved))
        return namesake.id
      }
    }
    const creation = creationOf(kind, address, text)
    const note = {
      ...creation,
      fields: inOrder({ ...creation.fields, ...folding.finderFields }),
      ...datesOf(frontMatterMetadataOf(''), { modifiedAt }, clock.wall()),
    }
    // Two devices that are apart may each get a new `Untitled.canvas`.
    const preferredId = isShared && !isDefaultData(kind, text) ? next : null
    const { id } = unwrap(await writes.create(note, saved, preferredId))
    known.add(id)
    return id
  }
  return {
    ids: member.noteAccess.ids,
    originInTrash(id: NoteId): ExportedNote['origin'] {
      const note = view.metadata(id)
      return note?.trashed ? note.origin : null
    },
    /** Also for a note in Trash. */
    async hasImportedText(id: NoteId): Promise<boolean> {
      const note = await capture(member.noteAccess, id, chosenNote)()
      return note !== null && textHash(note.body) === note.origin?.imported.text
    },
    /** With pending edits; null if the note is in the trash or purged. */
    read(id: NoteId): Promise<ExportedNote | null> {
      if (exists(id)) known.add(id)
      return capture(member.noteAccess, id)()
    },
    /** Of the committed text, without reading it. */
    lengthOf: (id: NoteId): number => member.noteAccess.note(id)?.body.length ?? 0,
    exists,
    /** [I24] Resolves when no power cut can make this device forget the group's changes so far. */
    saveApplied: (): Promise<void> => member.replica.saveApplied(),
    /** Also of a note in Trash. */
    originOf: (id: NoteId): Origin | null => view.metadata(id)?.origin ?? null,
    isPurged: (id: NoteId): boolean => !exists(id) && wasHere(id),
    /** It belongs to another group, or to a later state of this one. */
    isForeign: (id: NoteId): boolean => !exists(id) && !wasHere(id),
    /** The first version that is kept, if earlier ones were deleted. */
    historyFrom: (id: NoteId): number | undefined => member.noteAccess.note(id)?.historyStart?.rev,
    hadText,
    hasVersion,
    /** With pending versions, newest first. */
    async recentTexts(id: NoteId): Promise<readonly string[]> {
      const history = (await historyView.read(id, { pending: true }))?.history
      if (!history) return []
      const recent = [history.note.body]
      for (const text of textsBefore(history)) if (recent.push(text) === recentTextsMax) break
      return recent
    },
    /** By the present settings, finds the id that Quire gives the note of the day or week which a path names. Null: it names none. */
    periodicIds(): (path: string) => NoteId | null {
      const records = recordsIn(
        member.noteAccess.ids().map((id) => view.metadata(id)?.fields ?? {}),
      )
      const periods = [new PeriodicNotes('day', records), new PeriodicNotes('week', records)]
      return (path) => {
        for (const periodic of dataKindOfPath(path) === null ? periods : []) {
          const key = periodic.keyIn(splitNoteEnding(path).stem)
          if (key !== null) return periodicNoteId(periodic.setting.period, key, 0)
        }
        return null
      }
    },
    folding,
    mayBecomeDataNote,
    dataKindOf: (id: NoteId): DataKind | null => dataKindOf(member.noteAccess.note(id)?.fields),
    /** The file at the path that it had as an attachment; null if it was made as a note. */
    originalOf(file: DataFile): DataFile | null {
      const { origin } = attachments.dataWriter.metadataOf(file.note)
      return origin && { ...file, path: origin.path }
    },
    hadContent: async (file: DataFile, hash: string): Promise<boolean> =>
      isMarked(attachments.dataWriter.metadataOf(file.note).fields, externalSaveOf({ hash })) ||
      (await attachments.dataWriter.findVersion(file, hash)) !== null,
    findBase: (file: DataFile, hash: string): Promise<string | null> =>
      attachments.dataWriter.findBase(file, hash),
    willConvert: (file: FileRecord): Promise<boolean> => attachments.conversion.willConvert(file),
    /** Null unless the attachment is a valid canvas or view spec. */
    async dataTextOf(file: FileRecord): Promise<string | null> {
      const read = await readText(member, addressOf(file))
      return read.kind === 'text' && isReadableFile(file.path, read.text) ? read.text : null
    },
    /** The text of the note's original file at its last import; null if the history lacks it. */
    importedText: (id: NoteId, origin: Origin): Promise<string | null> =>
      importedText({ id, origin }, texts),
    /** Whether the note is elsewhere than its original file only because its import went into a notebook. */
    isInDestination: (note: ExportedNote): boolean => typeof rootOf(note, null) === 'string',
    restore,
    /** Unlike an export, the mirror does not fetch the files that this device skips. */
    files: (): ExportedFiles => ({
      ...attachments.forExport,
      isHere: (file) => attachments.isHere(file),
    }),
    isSkipped: ({ hash }: FileRecord): boolean => attachments.isSkipped(hash),
    fetchSkipped: ({ hash }: FileRecord): void => void attachments.fetchSkipped(hash),
    /** [I10] Another device may have made a shared note since the file was identified. If it has had no file here, it is the result. */
    async create(file: NewFile, hadFile: (id: NoteId) => boolean): Promise<NoteId> {
      const { path, text, bom, modifiedAt, isShared } = file
      const lacksFile = (id: NoteId) => view.metadata(id)?.trashed === false && !hadFile(id)
      const kind = dataKindOfPath(path)
      if (kind !== null) return createData(kind, file, lacksFile)
      const isTaken = (id: NoteId) => documents.isIdTaken(id) && !lacksFile(id)
      const preferredId = isShared ? deriveId(path, text, isTaken) : null
      if (preferredId !== null && exists(preferredId)) return preferredId
      const metadata = frontMatterMetadataOf(text)
      const { tags = [] } = validMetadata({ path, title: null, text, tags: metadata.tags })
      const note = {
        title: null,
        body: text,
        tags,
        fields: inOrder({
          ...toStoredFields({ notebook: notebookOfPath(path) }),
          ...folding.finderFields,
        }),
        origin: { path, bom, imported: { source: mirrorSource, text: textHash(text), rev: 1 } },
        ...datesOf(metadata, { modifiedAt }, clock.wall()),
      }
      const { id } = unwrap(await writes.create(note, saved, preferredId))
      known.add(id)
      return id
    },
    /** Merges the change from `seen` to `body`, and takes the note out of the trash. False: it was deleted permanently. */
    async merge(id: NoteId, seen: SaveBase, body: string): Promise<boolean> {
      const { text: base, isUnsure: listsRemoved, staleText } = seen
      const stale = staleText !== undefined && {
        staleRev: await historyView.revisionOf(id, staleText),
      }
      if (!exists(id)) return false
      if (base === body) return true
      await restore(id)
      // [I10] Until the group has the note, any save may be the one that shows another mirror's note to be the same file.
      const isOwnVersion = member.noteAccess.note(id) === undefined
      unwrap(
        await writes.mergeText(id, { base, body, listsRemoved, isOwnVersion, ...stale }, saved),
      )
      return true
    },
    /** The links in what `work` takes in mean what they mean when it has all arrived. */
    inBatch: (work: () => Promise<void>): Promise<void> => writes.inBatch(work),
    declareLinks: (...declared: Parameters<LinkKeeper['declare']>): Promise<void> =>
      member.links.keeper.declare(...declared),
    /** Whether this mirror has made the note of a file with this path and text. */
    wasMadeHere(id: NoteId, path: string, text: string): boolean {
      const { origin } = view.metadata(id) ?? {}
      return (
        origin?.path === path && origin.imported.text === textHash(text) && folding.isFoundHere(id)
      )
    },
    fileAt: (address: string): FileRecord | null => attachments.at(address),
    /** One change, so that links among the moved notes stay as they are. */
    async move(moves: readonly Move[]): Promise<void> {
      for (const { id } of moves) if (folding.isFolded(id)) await folding.unfold(id)
      const requests = moves.flatMap(({ id, from, to, isConverted }) => {
        const notebook = notebookOfPath(to)
        const title = posix.parse(to).name
        const request = {
          ...(notebook === notebookOfPath(from) && !isConverted ? {} : { notebook }),
          ...(title === posix.parse(from).name ? {} : { naming: { title, isRenamed: true } }),
        }
        const isChange = Object.keys(request).length > 0 && view.metadata(id)?.trashed === false
        return isChange ? [{ id, ...request }] : []
      })
      if (requests.length > 0) unwrap(await renames.change(requests))
    },
    /** `baseHash`: the content that the other program started from. */
    async replaceFile(
      file: FileRecord,
      baseHash: string,
      bytes: AsyncIterable<Uint8Array>,
    ): Promise<void> {
      unwrap(await attachments.replace(addressOf(file), bytes, { baseHash }))
    },
    /** The attachment that a mirror has added under this path. */
    fileFoundAt: (path: string): FileRecord | null =>
      attachments.at(addressOf({ source: mirrorSource, path })),
    /** Repairs the links to the attachment, and returns its new address. Null: that is not possible now, as without a majority. */
    async renameFile(address: string, path: string): Promise<string | null> {
      const renamed = await member.links.fileRenames.rename(address, `${mirrorSource}/${path}`)
      return renamed.ok ? renamed.value.path : null
    },
    /** Returns the attachment's address. */
    async addFile(path: string, bytes: AsyncIterable<Uint8Array>): Promise<string> {
      return addressOf(unwrap(await attachments.putLinked({ source: mirrorSource, path }, bytes)))
    },
  }
}
