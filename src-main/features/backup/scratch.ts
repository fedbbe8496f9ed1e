/** The directory of a trial restore. Every start clears it, because a crash may have left plain text there. */
import { readdir, rm, unlink } from 'node:fs/promises'
import { join } from 'node:path'

export const deviceDir = 'device'
/** `rm` starts on all files of a folder at once, and their results then fill one long turn. */
const removalsAtOnceMax = 64

export async function clearScratch(scratch: string): Promise<void> {
  const history = join(scratch, deviceDir, 'history')
  const names = await readdir(history).catch(() => [])
  while (names.length > 0) {
    // What stays is left to `rm`, which reports it.
    const some = names.splice(-removalsAtOnceMax)
    await Promise.allSettled(some.map((name) => unlink(join(history, name))))
  }
  await rm(scratch, { recursive: true, force: true, maxRetries: 3 })
}
