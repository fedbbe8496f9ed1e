/** [I2] At startup, finds out how far each interrupted write got. */
import type { MirrorFolder } from './folder.ts'
import type { Records } from './records.ts'

export async function loadRecords(
  records: Records,
  folder: MirrorFolder,
  signal: AbortSignal,
): Promise<Records> {
  const interrupted: string[] = []
  await records.load(async (path, now, before) => {
    signal.throwIfAborted()
    if (await folder.isStaged(path, now.hash)) {
      interrupted.push(path)
      return false
    }
    // A power cut may have undone the rename together with the staging.
    if (before === null || before.hash === now.hash) return true
    return (await folder.find(path))?.stamp !== before.stamp
  })
  // Without hard links the path is left empty, so another file there need not be a save of its note.
  for (const path of interrupted) {
    const content = records.contents.get(path)
    const file = await folder.find(path)
    const isAnother = file === null || (file.inode !== null && file.inode !== content?.inode)
    if (content?.noteId && content.inode && isAnother) await records.advance(path, null)
  }
  await folder.clearStaged()
  return records
}
