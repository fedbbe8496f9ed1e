/** [I2] At startup, finds out how far each interrupted write got. */
import { ignoreFileProblem } from './errors.ts'
import type { MirrorFolder } from './folder.ts'
import type { Records } from './records.ts'

export async function loadRecords(
  records: Records,
  folder: MirrorFolder,
  signal: AbortSignal,
): Promise<Records> {
  const interrupted: string[] = []
  // The scan lists an unreadable file. Should it have the old text after all, that counts as an old copy and changes nothing.
  const find = (path: string) => folder.find(path).catch(ignoreFileProblem)
  const isStaged = await folder.listStaged()
  await records.load(async (path, now, before) => {
    signal.throwIfAborted()
    if (isStaged(path, now.hash)) {
      interrupted.push(path)
      return false
    }
    // A power cut may have undone the rename together with the staging.
    if (before === null || before.hash === now.hash) return true
    if ((await find(path))?.stamp !== before.stamp) return true
    // Respelled links may leave a file's size as it was, and they keep its time.
    const isAlike = now.stamp === before.stamp
    return isAlike && (await folder.hash(path).catch(ignoreFileProblem)) !== before.hash
  })
  // Without hard links the path is left empty, so another file there need not be a save of its note.
  for (const path of interrupted) {
    const content = records.contents.get(path)
    const file = await find(path)
    if (file === undefined) continue
    const isAnother = file === null || (file.inode !== null && file.inode !== content?.inode)
    if (content?.noteId && content.inode && isAnother) await records.advance(path, null)
  }
  await folder.clearStaged()
  return records
}
