import type { Disk } from '../../storage/disk/disk.ts'
import { StoredText } from './stored-text.ts'
import { textDir, textFileOf } from './text-dir.ts'

/** The files of the cache that are damaged or of another version. Changes nothing. */
export async function unusableTexts(disk: Disk): Promise<readonly string[]> {
  const files: string[] = []
  for (const hash of await disk.names(textDir)) {
    const text = await StoredText.open(disk, hash)
    for (const span of (await text?.index())?.pages ?? []) await text?.page(span)
    if (text === null || text.isBroken) files.push(textFileOf(hash))
  }
  return files
}
