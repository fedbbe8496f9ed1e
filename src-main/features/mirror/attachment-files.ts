/** Imports the attachments that other programs added, replaced or moved. */

import { fileNameOf } from '../../../src-shared/base/paths.ts'
import { addressOf, type FileRecord } from '../../../src-shared/files/file.ts'
import { ensureWhole, readData } from './data-files.ts'
import { nullIfMissing } from './file-system.ts'
import type { FoundFile } from './folder.ts'
import type { Session } from './session.ts'

/** False: the file changed meanwhile. `missing`: the recorded paths without a file. */
export async function takeAttachment(
  session: Session,
  path: string,
  { stamp }: FoundFile,
  missing: readonly string[],
): Promise<boolean> {
  const { folder, records, notes, layout } = session
  const hash = await folder.hash(path).catch(nullIfMissing)
  if (hash === null || (await folder.find(path))?.stamp !== stamp) return false
  const known = records.contents.get(path)
  const placed = layout.files.get(path)
  let address = known?.address
  if (known?.hash !== hash && placed?.hash !== hash) {
    const moved = known === undefined ? findMovedHere(session, path, hash, missing) : undefined
    if (moved !== undefined) {
      address = addressOf(moved.file)
      if (records.contents.has(moved.from)) await session.forget(moved.from)
    } else if (placed !== undefined && known?.noteId === null) {
      const before = await notes.textToConvert(placed)
      if (before !== null) ensureWhole(path, before, await readData(folder, path))
      await notes.replaceFile(placed, known.hash, folder.stream(path))
    } else address = await notes.addFile(path, folder.stream(path))
  }
  await records.write({
    ...(await records.read(path)),
    now: { hash, stamp, noteId: null, address, base: null, at: 0 },
  })
  layout.filesChanged()
  return true
}

/** The attachment with this name and content that has no file elsewhere. Notes link to it by name, so another name is another attachment. */
function findMovedHere(
  { layout, records }: Session,
  path: string,
  hash: string,
  missing: readonly string[],
): { readonly from: string; readonly file: FileRecord } | undefined {
  for (const [from, file] of layout.files) {
    const recorded = records.contents.get(from)
    if (
      (recorded?.hash ?? file.hash) !== hash ||
      (recorded !== undefined && !missing.includes(from))
    )
      continue
    if (
      [from, file.path].some((own) => fileNameOf(own).normalize() === fileNameOf(path).normalize())
    )
      return { from, file }
  }
  return undefined
}
