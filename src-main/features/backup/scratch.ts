/** The directory of a trial restore. Every start clears it, because a crash may have left plain text there. */
import { rm } from 'node:fs/promises'

export const deviceDir = 'device'

export async function clearScratch(scratch: string): Promise<void> {
  await rm(scratch, { recursive: true, force: true, maxRetries: 3 })
}
