/**
 * [I10] Makes one note of two that are the same file: another tool has copied it between two mirrors before its note came. The
 * younger note, the duplicate, gives its edits to the original and goes to Trash. Every device that sees both may do so, with one result.
 */
import type { NoteId } from '../../../src-shared/basics/ids.ts'
import { formerNamesIn, pathOf } from '../../../src-shared/links/note-names.ts'
import { portablePath } from '../../../src-shared/notes/file-names.ts'
import { foldName } from '../../../src-shared/notes/scope.ts'
import {
  type ExportedNote,
  preferredPath,
  splitEnding,
} from '../../core/note-files/export-paths.ts'
import { commonVersion } from '../../logic/matching/common-version.ts'
import { mirrorSource } from '../../logic/matching/mirrored-files.ts'
import { sha256 } from '../../storage/contents/content-file.ts'
import { timeStepMs } from './folder.ts'
import type { Session } from './session.ts'

/** The notes whose file is `changing` are left for later. Returns whether the layout has to be updated, and this be called again. */
export async function foldDuplicates(
  session: Session,
  changing: ReadonlySet<NoteId>,
): Promise<boolean> {
  return (
    (await reviveEdited(session)) ||
    (await handOverFiles(session, changing)) ||
    (await foldNamesakes(session, changing))
  )
}

/** A device that had not heard of the folding may have edited or renamed a duplicate. That is a note again, and is judged anew. */
async function reviveEdited(session: Session): Promise<boolean> {
  const { layout, notes } = session
  let isChanged = false
  for (const id of layout.absent) {
    layout.absent.delete(id)
    const isDuplicate = notes.folding.isFolded(id) || (await isTrashedAsFound(session, id))
    if (!isDuplicate || !(await notes.folding.isEditedSince(id))) continue
    await notes.restore(id)
    layout.noteChanged(id)
    isChanged = true
  }
  return isChanged
}

/** An earlier release folds a duplicate that looks unedited, and leaves no mark. The edits may only have been on their way. */
async function isTrashedAsFound({ layout, notes }: Session, id: NoteId): Promise<boolean> {
  const origin = notes.originOf(id)
  if (origin?.imported.source !== mirrorSource || layout.claimantsOf(origin.path).length === 0)
    return false
  const text = await notes.importedText(id, origin)
  return text !== null && notes.folding.wasTrashedWith(id, text)
}

/** The file of a duplicate in Trash stays where it is, as the original's. */
async function handOverFiles(session: Session, changing: ReadonlySet<NoteId>): Promise<boolean> {
  const { layout, records } = session
  let isChanged = false
  for (const path of session.unownedPaths()) {
    const noteId = records.contents.get(path)?.noteId ?? null
    if (noteId === null || changing.has(noteId)) continue
    if (layout.notePaths.has(noteId)) continue
    const heir = await heirOf(session, path, noteId)
    const now = heir === null ? null : (await records.read(path)).now
    if (now === null || heir === null) continue
    await records.advance(path, { ...now, noteId: heir })
    layout.noteChanged(heir)
    layout.filesChanged()
    isChanged = true
  }
  return isChanged
}

async function heirOf(session: Session, path: string, id: NoteId): Promise<NoteId | null> {
  const { layout, notes, records } = session
  const original = notes.folding.originalOf(id)
  const claimants = layout.claimantsOf(path).map((note) => note.id)
  if (original !== null)
    return claimants.includes(original) || !hasFile(session, original) ? original : null
  // An earlier release does not say why it has moved a note to Trash. After a join, the note may still be on its way.
  for (const claimant of claimants.filter((each) => !hasFile(session, each))) {
    const note = await notes.read(claimant)
    const text = (await records.read(path)).now?.base?.text
    if (note !== null && text && (await notes.hasVersion(note, text))) return claimant
  }
  return null
}

async function foldNamesakes(session: Session, changing: ReadonlySet<NoteId>): Promise<boolean> {
  const { layout } = session
  const folded = new Set<NoteId>()
  const isReady = ({ id }: ExportedNote): boolean => !folded.has(id) && !changing.has(id)
  for (const namesakes of new Set([...layout.dirty].map((id) => layout.namesakesOf(id)))) {
    for (const duplicate of namesakes.filter(isFromMirror)) {
      for (const original of namesakes) {
        if (
          !mayBeDuplicate(session, duplicate, original) ||
          !isReady(duplicate) ||
          !isReady(original)
        )
          continue
        await session.pause()
        if (!(await foldIfSame(session, duplicate.id, original.id))) continue
        folded.add(duplicate.id)
        for (const { id } of [duplicate, original]) layout.noteChanged(id)
      }
    }
  }
  return folded.size > 0
}

/** By their names and origins. The order of the two is that of earlier releases, so the devices never trash one note each. */
function mayBeDuplicate(
  session: Session,
  duplicate: ExportedNote,
  original: ExportedNote,
): boolean {
  const { folding } = session.notes
  if (duplicate === original || folding.wasFolded(duplicate.id)) return false
  const youngerByMs = Date.parse(duplicate.createdAt) - Date.parse(original.createdAt)
  if (!isFromMirror(original)) {
    if (
      !isWhereFound(duplicate) ||
      (hasFile(session, duplicate.id) && hasFile(session, original.id))
    )
      return false
    // A note whose file has a number was not copied to the path without it.
    if (hasNumberedFile(session, original)) return false
    // A copy that somebody made in Quire is younger than its model; the note that a file was written for is not.
    return youngerByMs >= -timeStepMs || isOnePeriod(session, duplicate, original)
  }
  if (youngerByMs < 0 || (youngerByMs === 0 && duplicate.id < original.id)) return false
  const finder = folding.finderOf(duplicate.id)
  if (finder === folding.finderOf(original.id))
    return finder === null && isWhereFound(duplicate) && isWhereFound(original)
  // The tool also copies renames. A copy that got its model's name later was found at a path of its own.
  return (
    wasFoundAtPathOf(duplicate, original) ||
    (youngerByMs <= timeStepMs && wasFoundAtPathOf(original, duplicate))
  )
}

/** By their texts. */
async function foldIfSame(
  session: Session,
  duplicateId: NoteId,
  originalId: NoteId,
): Promise<boolean> {
  const { notes } = session
  const duplicate = await notes.read(duplicateId)
  const original = await notes.read(originalId)
  if (duplicate === null || original === null) return false
  const base = await baseOf(session, duplicate, original)
  if (base === null) return false
  return notes.folding.fold(duplicate, original, base)
}

/** The text from which the duplicate's edits are merged. Null: nothing shows that the two are one file. */
async function baseOf(
  session: Session,
  duplicate: ExportedNote,
  original: ExportedNote,
): Promise<string | null> {
  const { notes, records } = session
  if (duplicate.body === original.body) return duplicate.body
  const isAsFound = duplicate.origin?.imported.text === sha256(duplicate.body)
  if (!isFromMirror(original) && isAsFound && (await notes.hasVersion(original, duplicate.body)))
    return duplicate.body
  const sideOf = async (note: ExportedNote) => ({
    versions: await notes.recentTexts(note.id),
    saves: (await records.entriesOf(note.id)).flatMap(({ base }) => base?.text ?? []),
  })
  const one = await sideOf(duplicate)
  const other = await sideOf(original)
  // A version that has come meanwhile would look taken back. Its arrival has the two judged again.
  if (one.versions[0] !== duplicate.body || other.versions[0] !== original.body) return null
  const common = commonVersion(duplicate.dataKind ?? null, one, other)
  return common.isWritten || isOnePeriod(session, duplicate, original) ? common.text : null
}

/** Whether both were made as the note of one day or week. */
function isOnePeriod(session: Session, duplicate: ExportedNote, original: ExportedNote): boolean {
  const id = isWhereFound(duplicate) ? session.periodicIdAt(preferredPath(duplicate)) : null
  return id !== null && (id === original.id || (isFromMirror(original) && isWhereFound(original)))
}

function filesOf({ records }: Session, id: NoteId): readonly string[] {
  return records.pathsOf(id).filter((path) => records.contents.get(path)?.noteId === id)
}

function hasFile(session: Session, id: NoteId): boolean {
  return filesOf(session, id).length > 0
}

function hasNumberedFile(session: Session, note: ExportedNote): boolean {
  const { stem } = splitEnding(preferredPath(note))
  return filesOf(session, note.id).some(
    (path) => /^(.*) \(\d+\)$/.exec(splitEnding(path).stem)?.[1] === stem,
  )
}

function isFromMirror({ origin }: ExportedNote): boolean {
  return origin?.imported.source === mirrorSource
}

function isWhereFound(note: ExportedNote): boolean {
  return portablePath(note.origin?.path ?? '') === preferredPath(note)
}

/** Whether the note's file was taken in at a path that the other note has or had. */
function wasFoundAtPathOf(note: ExportedNote, other: ExportedNote): boolean {
  const keyOf = (path: string): string => foldName(splitEnding(path).stem)
  const paths = [
    keyOf(preferredPath(other)),
    keyOf(other.origin?.path ?? ''),
    ...formerNamesIn(other.names ?? {}).map((name) => foldName(pathOf(name))),
  ]
  return paths.includes(keyOf(note.origin?.path ?? ''))
}
