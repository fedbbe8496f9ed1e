/** Another sync tool may copy a note's file into this folder before the note itself arrives. The file then becomes a duplicate note. */
import type { NoteId } from '../../../src-shared/basics/ids.ts'
import { type ExportedNote, preferredPath } from '../../core/note-files/export-paths.ts'
import { mirrorSource } from '../../logic/matching/mirror-twins.ts'
import { sha256 } from '../../storage/contents/content-file.ts'
import { timeStepMs } from './folder.ts'
import type { Session } from './session.ts'

/**
 * Moves such a duplicate to Trash once the original arrives, unless it was edited. `folded`: the notes that were handled already.
 * Returns whether the layout has to be updated.
 */
export async function foldTwins(session: Session, folded: Set<NoteId>): Promise<boolean> {
  const { layout, records, notes } = session
  let isChanged = false
  for (const id of [...layout.dirty]) {
    const hasFile = records.pathsOf(id).some((at) => records.contents.get(at)?.noteId === id)
    const path = hasFile ? undefined : layout.contestedPath(id)
    const ownerId = records.contents.get(path ?? '')?.noteId
    if (path === undefined || !ownerId || ownerId === id) continue
    const arrived = await notes.read(id)
    const owner = await notes.read(ownerId)
    if (arrived === null) continue
    if (owner === null) {
      // The other device has moved the second note to Trash already, or it is still on its way after a join.
      const text = (await records.read(path)).now?.base?.text
      if (!text || !(await notes.hasVersion(arrived, text))) continue
      await handOver(session, path, id)
      isChanged = true
      continue
    }
    for (const [twin, original] of [
      [owner, arrived],
      [arrived, owner],
    ] as const) {
      if (folded.has(twin.id) || !mayBeTwin(twin, original)) continue
      if (!(await notes.hasVersion(original, twin.body))) continue
      folded.add(twin.id)
      if (twin === owner) await handOver(session, path, id)
      await notes.trash(twin.id)
      for (const each of [id, ownerId]) layout.noteChanged(each)
      layout.filesChanged()
      isChanged = true
      break
    }
  }
  return isChanged
}

async function handOver({ records, layout }: Session, path: string, noteId: NoteId): Promise<void> {
  const { now } = await records.read(path)
  if (now !== null) await records.advance(path, { ...now, noteId })
  layout.filesChanged()
}

function mayBeTwin(twin: ExportedNote, original: ExportedNote): boolean {
  const { origin } = twin
  const isAsFound =
    origin?.imported.source === mirrorSource &&
    origin.imported.text === sha256(twin.body) &&
    origin.path === preferredPath(twin)
  if (!isAsFound) return false
  const youngerByMs = Date.parse(twin.createdAt) - Date.parse(original.createdAt)
  // A duplicate that somebody made in Quire is younger than its model; the note that a file was written for is not.
  if (original.origin?.imported.source !== mirrorSource) return youngerByMs >= -timeStepMs
  // Two mirrors took in the file. No edit changes this order, so the devices never trash one note each.
  const isYounger = youngerByMs > 0 || (youngerByMs === 0 && twin.id > original.id)
  return isYounger && original.origin.path.normalize() === origin.path.normalize()
}
