import type { Disk } from '../../storage/disk/disk.ts'
import { readSmallFile, replaceFile } from '../../storage/disk/durable.ts'

/**
 * An empty file that says: another member has shown that this identity's files are a copy, have lost data or have forked. Without it a
 * restart would forget that, and the device could vote with members that never heard of it.
 */
const files = {
  clone: 'identity/refused-as-copy',
  forgetful: 'identity/refused-as-incomplete',
  forked: 'identity/refused-as-forked',
}

export type FenceReason = keyof typeof files

export function saveFenced(disk: Disk, as: FenceReason): Promise<void> {
  return replaceFile(disk, files[as], new Uint8Array(0))
}

export async function readFenced(disk: Disk): Promise<FenceReason | null> {
  for (const as of ['clone', 'forgetful', 'forked'] as const) {
    if ((await readSmallFile(disk, files[as])) !== null) return as
  }
  return null
}
