import { promises } from 'node:fs'
import type { DiskSpace } from '../disk/room.ts'

/** Null if the system does not tell. Some shares and FUSE file systems report no blocks at all. */
export async function measureSpace(path: string): Promise<DiskSpace | null> {
  const found = await promises.statfs(path).catch(() => null)
  if (found === null || found.blocks === 0) return null
  return { free: found.bavail * found.bsize, total: found.blocks * found.bsize }
}
