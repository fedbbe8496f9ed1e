/** Imports the attachments that other programs added, replaced or moved. */

import { dataKindOfPath } from '../../../src-shared/basics/data-kind.ts'
import { addressOf, type FileRecord } from '../../../src-shared/files/file.ts'
import { commonEnd } from '../../../src-shared/merging/common-ends.ts'
import { continues, writingOf } from '../../logic/matching/writing.ts'
import { ensureWhole, readData } from './data-files.ts'
import { hasSameName, withMovedFolder } from './evidence.ts'
import { nullIfMissing } from './file-system.ts'
import type { FoundFile } from './folder.ts'
import type { Session } from './session.ts'

interface Moved {
  readonly from: string
  readonly file: FileRecord
  /** The content that it had there. */
  readonly hash: string
}

/** False: the file changed meanwhile. `missing`: the recorded paths without a file. */
export async function takeAttachment(
  session: Session,
  path: string,
  { stamp, inode }: FoundFile,
  missing: readonly string[],
): Promise<boolean> {
  const { folder, records, notes, layout } = session
  const hash = await folder.hash(path).catch(nullIfMissing)
  if (hash === null || (await folder.find(path))?.stamp !== stamp) return false
  const known = records.contents.get(path)
  const placed = layout.files.get(path)
  let address = known?.address
  if (known?.hash !== hash && placed?.hash !== hash) {
    const moved =
      known === undefined ? await findMovedHere(session, path, hash, missing) : undefined
    if (moved !== undefined) {
      address = addressOf(moved.file)
      if (moved.hash !== hash) await notes.replaceFile(moved.file, moved.hash, folder.stream(path))
      if (records.contents.has(moved.from)) await session.forget(moved.from)
    } else if (placed !== undefined && known?.noteId === null) {
      const before = notes.mayBecomeDataNote(placed.path) ? await notes.dataTextOf(placed) : null
      if (before !== null) ensureWhole(path, before, await readData(folder, path))
      await notes.replaceFile(placed, known.hash, folder.stream(path))
    } else address = await notes.addFile(path, folder.stream(path))
  }
  await records.write({
    ...(await records.read(path)),
    now: { hash, stamp, inode, noteId: null, address, base: null, at: 0 },
  })
  layout.filesChanged()
  return true
}

/** Whether a new canvas or view spec may be one that has moved here before it became a note. */
export function mayBeMovedAttachment(
  { layout, records }: Session,
  path: string,
  missing: readonly string[],
): boolean {
  if (dataKindOfPath(path) === null || records.contents.has(path)) return false
  return missing.some((from) => layout.files.has(from) && hasSameName(from, path))
}

/** The attachment with this name and content that has no file elsewhere. Notes link to it by name, so another name is another attachment. */
async function findMovedHere(
  session: Session,
  path: string,
  hash: string,
  missing: readonly string[],
): Promise<Moved | undefined> {
  const { layout, records } = session
  const left: Moved[] = []
  for (const [from, file] of layout.files) {
    if (!hasSameName(from, path) && !hasSameName(file.path, path)) continue
    const recorded = records.contents.get(from)
    // A missing file that has lost its record is one that this scan has found already.
    if ((recorded !== undefined) === missing.includes(from))
      left.push({ from, file, hash: recorded?.hash ?? file.hash })
  }
  // The subfolders of a renamed folder may have files of one name and one content.
  const sharedEnd = ({ from }: Moved): number =>
    commonEnd(from, path, Math.min(from.length, path.length))
  left.sort((a, b) => sharedEnd(b) - sharedEnd(a))
  return left.find((each) => each.hash === hash) ?? findEdited(session, path, left)
}

/** A program that renames a folder also changes the paths in its canvases and view specs. */
async function findEdited(
  { folder, notes }: Session,
  path: string,
  candidates: readonly Moved[],
): Promise<Moved | undefined> {
  const kind = dataKindOfPath(path)
  const saved = candidates.length === 0 ? null : await readData(folder, path)
  if (saved === null) return undefined
  for (const moved of candidates) {
    const text = (await notes.dataTextOf(moved.file)) ?? ''
    const versions = [text, withMovedFolder(text, moved.from, path)]
    if (versions.some((each) => continues(writingOf(kind, each), writingOf(kind, saved))))
      return moved
  }
  return undefined
}
