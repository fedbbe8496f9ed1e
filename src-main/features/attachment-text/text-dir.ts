import type { Disk } from '../../storage/disk/disk.ts'
import { removeForGood } from '../../storage/disk/durable.ts'

/** Beside the contents, because like them it belongs to the device: it stays in a switch of groups, and goes in an erase. */
export const textDir = 'files/text'

export function textFileOf(hash: string): string {
  return `${textDir}/${hash}`
}

/** Removes all but the texts of these contents [P13]. One file that cannot be removed does not save the others. */
export async function keepOnly(
  disk: Disk,
  hashes: () => ReadonlyMap<string, unknown>,
): Promise<void> {
  const names = await disk.names(textDir)
  const kept = hashes()
  const failures: unknown[] = []
  for (const name of names) {
    if (kept.has(name) || name.endsWith('/')) continue
    await removeForGood(disk, textFileOf(name)).catch((error: unknown) => failures.push(error))
  }
  if (failures.length > 0) throw failures[0]
}
