/**
 * [I10] Makes one note of two that are the same file: another tool has copied it between two mirrors before its note came. The
 * younger note, the twin, gives its edits to the original and goes to Trash. Every device that sees both may do so, with one result.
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
import { mirrorSource } from '../../logic/matching/mirror-twins.ts'
import { sha256 } from '../../storage/contents/content-file.ts'
import { timeStepMs } from './folder.ts'
import type { Session } from './session.ts'

/** The notes whose file is `changing` are left for later. Returns whether the layout has to be updated, and this be called again. */
export async function foldTwins(session: Session, changing: ReadonlySet<NoteId>): Promise<boolean> {
  return (
    (await reviveEdited(session)) ||
    (await handOverFiles(session, changing)) ||
    (await foldNamesakes(session, changing))
  )
}

/** A device that had not heard of the folding may have edited or renamed a twin. That is a note again, and is judged anew. */
async function reviveEdited(session: Session): Promise<boolean> {
  const { layout, notes } = session
  let isChanged = false
  for (const id of layout.absent) {
    layout.absent.delete(id)
    const isTwin = notes.folding.isFolded(id) || (await isTrashedAsFound(session, id))
    if (!isTwin || !(await notes.folding.isEditedSince(id))) continue
    await notes.restore(id)
    layout.noteChanged(id)
    isChanged = true
  }
  return isChanged
}

/** An earlier release folds a twin that looks unedited, and leaves no mark. The edits may only have been on their way. */
async function isTrashedAsFound({ layout, notes }: Session, id: NoteId): Promise<boolean> {
  const origin = notes.originOf(id)
  if (origin?.imported.source !== mirrorSource || layout.claimantsOf(origin.path).length === 0)
    return false
  const text = await notes.importedText(id, origin)
  return text !== null && notes.folding.wasTrashedWith(id, text)
}

/** The file of a twin in Trash stays where it is, as the original's. */
async function handOverFiles(session: Session, changing: ReadonlySet<NoteId>): Promise<boolean> {
  const { layout, records } = session
  let isChanged = false
  for (const [path, { noteId }] of [...records.contents]) {
    if (noteId === null || layout.has(path) || changing.has(noteId)) continue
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
    for (const twin of namesakes.filter(isFromMirror)) {
      for (const original of namesakes) {
        if (!mayBeTwin(session, twin, original) || !isReady(twin) || !isReady(original)) continue
        await session.pause()
        if (!(await foldIfSame(session, twin.id, original.id))) continue
        folded.add(twin.id)
        for (const { id } of [twin, original]) layout.noteChanged(id)
      }
    }
  }
  return folded.size > 0
}

/** By their names and origins. The order of the two is that of earlier releases, so the devices never trash one note each. */
function mayBeTwin(session: Session, twin: ExportedNote, original: ExportedNote): boolean {
  const { folding } = session.notes
  if (twin === original || folding.wasFolded(twin.id)) return false
  const youngerByMs = Date.parse(twin.createdAt) - Date.parse(original.createdAt)
  if (!isFromMirror(original)) {
    if (!isWhereFound(twin) || (hasFile(session, twin.id) && hasFile(session, original.id)))
      return false
    // A duplicate that somebody made in Quire is younger than its model; the note that a file was written for is not.
    return youngerByMs >= -timeStepMs || isOnePeriod(session, twin, original)
  }
  if (youngerByMs < 0 || (youngerByMs === 0 && twin.id < original.id)) return false
  const finder = folding.finderOf(twin.id)
  if (finder === folding.finderOf(original.id))
    return finder === null && isWhereFound(twin) && isWhereFound(original)
  // The tool also copies renames. A copy that got its model's name later was found at a path of its own.
  return (
    wasFoundAtPathOf(twin, original) ||
    (youngerByMs <= timeStepMs && wasFoundAtPathOf(original, twin))
  )
}

/** By their texts. */
async function foldIfSame(session: Session, twinId: NoteId, originalId: NoteId): Promise<boolean> {
  const { notes } = session
  const twin = await notes.read(twinId)
  const original = await notes.read(originalId)
  if (twin === null || original === null) return false
  const base = await baseOf(session, twin, original)
  if (base === null) return false
  return notes.folding.fold(twin, original, base)
}

/** The text from which the twin's edits are merged. Null: nothing shows that the two are one file. */
async function baseOf(
  session: Session,
  twin: ExportedNote,
  original: ExportedNote,
): Promise<string | null> {
  const { notes, records } = session
  if (twin.body === original.body) return twin.body
  const isAsFound = twin.origin?.imported.text === sha256(twin.body)
  if (!isFromMirror(original) && isAsFound && (await notes.hasVersion(original, twin.body)))
    return twin.body
  const sideOf = async (note: ExportedNote) => ({
    versions: await notes.recentTexts(note.id),
    saves: (await records.entriesOf(note.id)).flatMap(({ base }) => base?.text ?? []),
  })
  const one = await sideOf(twin)
  const other = await sideOf(original)
  // A version that has come meanwhile would look taken back. Its arrival has the two judged again.
  if (one.versions[0] !== twin.body || other.versions[0] !== original.body) return null
  const common = commonVersion(twin.dataKind ?? null, one, other)
  return common.isWritten || isOnePeriod(session, twin, original) ? common.text : null
}

/** Whether both were made as the note of one day or week. */
function isOnePeriod(session: Session, twin: ExportedNote, original: ExportedNote): boolean {
  const id = isWhereFound(twin) ? session.periodicIdAt(preferredPath(twin)) : null
  return id !== null && (id === original.id || (isFromMirror(original) && isWhereFound(original)))
}

function hasFile({ records }: Session, id: NoteId): boolean {
  return records.pathsOf(id).some((path) => records.contents.get(path)?.noteId === id)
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
