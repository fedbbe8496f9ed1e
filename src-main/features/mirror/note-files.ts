/** Reads the text that another program saved, and merges it into its note. */

import { dataKindOfPath } from '../../../src-shared/basics/data-kind.ts'
import type { NoteId } from '../../../src-shared/basics/ids.ts'
import { isDrawing } from '../../../src-shared/drawings/layout.ts'
import type { MarkdownLink } from '../../../src-shared/markdown/links.ts'
import { copyString } from '../../../src-shared/notes/evicted-text.ts'
import { tooLong } from '../../../src-shared/notes/file-path.ts'
import { mergedBodyBytesMax } from '../../../src-shared/notes/replicated/limits.ts'
import { derivedTitle } from '../../../src-shared/notes/title.ts'
import { isDefaultData } from '../../core/attachments/data-notes/file-identity.ts'
import { withNoteLinks } from '../../core/note-files/canvas-links.ts'
import type { MarkdownText } from '../../core/note-files/markdown-file.ts'
import type { FileToMatch } from '../../logic/matching/match-files.ts'
import { mirrorSource } from '../../logic/matching/mirrored-files.ts'
import { writingOf } from '../../logic/matching/writing.ts'
import { sha256 } from '../../storage/contents/content-file.ts'
import { ensureWhole, readData, unreadableData } from './data-files.ts'
import { chooseDataBase } from './data-note-base.ts'
import { chooseDrawingBase, withoutScene } from './drawing-base.ts'
import { MirrorError, Unread } from './errors.ts'
import { textOfFile } from './file-text.ts'
import { type FoundFile, partsOf, timeStepMs } from './folder.ts'
import { baseIfTypedAgain, chooseBase } from './merge-base.ts'
import type { SaveBase } from './mirrored-notes.ts'
import type { Base } from './record-codec.ts'
import type { NewEntry } from './records.ts'
import type { Session } from './session.ts'

const byteOrderMarkBytes = 3
const noteBytesMax = mergedBodyBytesMax + byteOrderMarkBytes

/** Without its text, because a whole vault may be new at once. */
export interface NoteFile extends FileToMatch, FoundFile {
  readonly inode: string | null
  readonly hash: string
  readonly title: string
  /** Nobody has written in it yet. */
  readonly isDefault: boolean
}

export interface Identified {
  readonly file: NoteFile
  /** Null: a new note. */
  readonly noteId: NoteId | null
  /** The note's path before another program moved its file. */
  readonly movedFrom: string | null
  /** It is a version of its note. */
  readonly isKnownContent: boolean
  /** Only its record speaks for the note. */
  readonly isRewritten?: boolean
  /** [I22] It may be another note's, so a conflict holds the words that it removes. */
  readonly isGuessed?: boolean
}

export interface Saved extends FoundFile, MarkdownText {
  readonly hash: string
}

/** The hashes that identify a text. A blank text is identified by its paths instead. */
export function hashesOf(text: string, paths: readonly string[]): readonly string[] {
  return text.trim() === '' ? paths.map((path) => `blank ${path}`) : [sha256(text)]
}

/** Whether the text is blank, or a canvas, a view spec or a drawing as a program creates it. */
function isDefaultText(path: string, text: string): boolean {
  const kind = dataKindOfPath(path)
  if (kind !== null) return isDefaultData(kind, text)
  return text.trim() === '' || (isDrawing(text) && writingOf(null, text).parts.size === 0)
}

/** Null: the file changed meanwhile. `name`: the path that a kept file had. */
export async function readSaved(
  session: Session,
  path: string,
  file: FoundFile,
  name = path,
): Promise<Saved | null> {
  const { folder } = session
  if (dataKindOfPath(name) !== null) {
    const text = await readData(folder, path, name)
    if ((await folder.find(path))?.stamp !== file.stamp) return null
    if (text === null) throw new MirrorError(unreadableData)
    return { ...file, text, bom: false, hash: sha256(text) }
  }
  if (file.size > noteBytesMax) throw new Unread(path, tooLong)
  const bytes = await folder.readIfThere(path)
  if (bytes === null || (await folder.find(path))?.stamp !== file.stamp) return null
  const { text, bom } = await textOfFile(session, { path, name, inode: file.inode, bytes })
  return { ...file, text, bom, hash: sha256(bytes) }
}

export async function readNoteFile(
  session: Session,
  path: string,
  file: FoundFile,
): Promise<NoteFile | null> {
  const saved = await readSaved(session, path, file)
  if (saved === null) return null
  const { hash, text } = saved
  return {
    ...file,
    path,
    hash,
    hashes: [...hashesOf(text, [path]), ...(text.trim() === '' ? [] : [hash])],
    title: copyString(derivedTitle(text)),
    isDefault: isDefaultText(path, text),
    text: async () => (await readSaved(session, path, file))?.text ?? '',
  }
}

/**
 * False: the file changed meanwhile. The record is replaced only after the note is durable. A crash in between repeats the merge,
 * which changes nothing more.
 */
export async function takeNoteFile(
  session: Session,
  { file, noteId, movedFrom, isGuessed }: Identified,
): Promise<boolean> {
  const { records, layout, notes } = session
  const { path, hash, stamp, inode } = file
  const record = await records.read(path)
  const isOwn = noteId !== null && record.now?.noteId === noteId
  if (isOwn && record.now?.hash === hash) {
    await records.write({ ...record, now: { ...record.now, stamp, inode } })
    return true
  }
  const saved = await readSaved(session, path, file)
  if (saved === null) return false
  if (noteId !== null && records.pathsOf(noteId).length === 0) session.found.add(noteId)
  // Somebody has put back the file that Quire removed.
  if (
    noteId !== null &&
    !isOwn &&
    record.past.findLast((entry) => entry.noteId === noteId)?.isRemoved
  )
    await notes.restore(noteId)
  const isLatest = isOwn || movedFrom !== null
  const entry = await mergeSaved(session, path, saved, noteId, { isLatest, isGuessed })
  await records.advance(path, entry)
  for (const id of [entry.noteId, record.now?.noteId]) if (id) layout.noteChanged(id)
  if (!isOwn || entry.noteId !== noteId) layout.filesChanged()
  return true
}

/** Records a move without reading the file. [I15] Without that, a note whose moved file has become unreadable would get a second one. */
export async function recordMove(
  { records, layout }: Session,
  { file: { path, inode }, noteId, movedFrom }: Identified,
): Promise<void> {
  const last = noteId === null ? undefined : (await records.entriesOf(noteId)).at(-1)
  if (last === undefined || movedFrom === null) return
  const { hash, base, historyFrom } = last
  const { now } = await records.advance(path, { hash, stamp: '', inode, noteId, base, historyFrom })
  for (const id of [noteId, now?.noteId]) if (id) layout.noteChanged(id)
  layout.filesChanged()
}

/** Creates a note if there is none. `isLatest`: the save has replaced the note's own file. */
export async function mergeSaved(
  session: Session,
  path: string,
  saved: Saved,
  id: NoteId | null,
  { isLatest, isGuessed }: { readonly isLatest: boolean; readonly isGuessed?: boolean | undefined },
): Promise<NewEntry> {
  const { notes, records } = session
  const seen =
    id === null || !notes.exists(id) ? null : await findSaveBase(session, path, saved, id, isLatest)
  const { text, links } = noteTextOf(session, path, saved.text, id, seen)
  const base = seen !== null && isGuessed ? { ...seen, isUnsure: true } : seen
  const isMerged = id !== null && base !== null && (await notes.merge(id, base, text))
  const hadFile = (each: NoteId) => records.pathsOf(each).length > 0
  const { hash, stamp, inode, bom, modifiedAt } = saved
  const noteId = isMerged
    ? id
    : await notes.create({ path, text, bom, modifiedAt, isShared: session.isShared(path) }, hadFile)
  // After a crash, the note that this file has just become is found again without a record.
  const isAgain = isMerged && !hadFile(noteId) && notes.wasMadeHere(noteId, path, text)
  const texts = { inFile: saved.text, inNote: text, base: isAgain ? '' : (seen?.text ?? '') }
  await session.savedLinks.declare(noteId, path, dataKindOfPath(path), { ...texts, modifiedAt })
  return {
    hash,
    stamp,
    inode,
    noteId,
    base: { text, links },
    isRead: true,
    historyFrom: notes.historyFrom(noteId),
  }
}

/** [I18] */
function noteTextOf(
  { layout, records, savedLinks }: Session,
  path: string,
  text: string,
  noteId: NoteId | null,
  seen: Base | null,
): Base {
  const isAt = (id: NoteId, at: string) => records.contents.get(at)?.noteId === id
  const leadsToNew = (link: MarkdownLink) => savedLinks.leadsToNew(link, path)
  const file = { path, noteId, source: mirrorSource, isAt, leadsToNew }
  return layout.noteTextOf(text, file, seen ?? { text: '', links: [] })
}

/** [I7] */
async function findSaveBase(
  session: Session,
  path: string,
  saved: Saved,
  id: NoteId,
  isLatest: boolean,
): Promise<Base & SaveBase> {
  const entries = (await session.records.entriesOf(id)).flatMap((entry) =>
    entry.base === null ? [] : [{ ...entry, ...entry.base }],
  )
  const last = entries.at(-1)
  if (last === undefined)
    return { ...(await firstBase(session, path, saved.text, id)), isUnsure: false }
  const isOlderThan = ({ stamp }: { readonly stamp: string }) =>
    partsOf(saved.stamp).modifiedMs < partsOf(stamp).modifiedMs - timeStepMs
  const same = entries.findLast(({ hash }) => hash === saved.hash)
  // A file that was only moved, or put back with its time.
  if (same !== undefined && (same === last || same.stamp === saved.stamp))
    return { ...same, isUnsure: false }
  const text = withNoteLinks(path, saved.text, (same ?? last).links)
  const mayUndo = isLatest && !isOlderThan(last)
  // One text may have been written twice, with other paths in its links.
  const linksOf = (base: Base) =>
    (entries.findLast((entry) => entry.text === base.text) ?? base).links
  const kind = dataKindOfPath(path)
  if (kind !== null) {
    ensureWhole(path, last.text, text)
    const { index, isUnsure, staleText } = chooseDataBase(kind, entries, text, mayUndo)
    const base = entries[index] ?? last
    return { ...base, links: linksOf(base), isUnsure: isUnsure || isOlderThan(base), staleText }
  }
  const ofDrawing = chooseDrawingBase(entries, text, mayUndo)
  const chosen = ofDrawing ?? chooseBase(entries, text, mayUndo)
  // A save that equals an older text is applied as it is, but may come from a program that has not reloaded.
  const { staleIndex = chosen.index } = chosen
  const older = same !== undefined && chosen.isUnsure ? entries.indexOf(same) : staleIndex
  const newer = mayUndo && !ofDrawing ? baseIfTypedAgain(entries, older, text) : null
  const base = entries[Math.max(newer ?? 0, chosen.index)] ?? last
  const staleText = entries[newer === null ? (chosen.undoneIndex ?? -1) : older]?.text
  const links = linksOf(base)
  const isUnsure = chosen.isUnsure || isOlderThan(base)
  return { text: isUnsure ? withoutScene(base.text, text) : base.text, links, isUnsure, staleText }
}

/** For a note that the mirror has no text of. Merging from the empty text keeps all words. */
async function firstBase(
  { notes, layout }: Session,
  path: string,
  saved: string,
  id: NoteId,
): Promise<Base> {
  const note = await notes.read(id)
  if (note === null) return { text: '', links: [] }
  const { links } = layout.textOf(path, note)
  const text = withNoteLinks(path, saved, links)
  if (
    text === note.body ||
    note.origin?.imported.text === sha256(text) ||
    (await notes.hadText(id, text))
  )
    return { text, links }
  if (note.dataKind !== undefined) {
    ensureWhole(path, note.body, text)
    // Its first text may have edits from its time as an attachment, which the file never had.
    return { text: '', links }
  }
  return { text: (note.origin && (await notes.importedText(id, note.origin))) ?? '', links }
}
