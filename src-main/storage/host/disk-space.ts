import { promises } from 'node:fs'
import type { DiskSpace } from '../disk/room.ts'

/** Null if the system does not tell. Some shares and FUSE file systems report no blocks at all. */
export async function measureSpace(path: string): Promise<DiskSpace | null> {
  const found = await promises.statfs(path).catch(() => null)
  if (found === null || found.blocks === 0) return null
  // Linux counts blocks in `frsize`. `bsize` is the best size of a write, and 256 times as large on Docker Desktop's bind mounts.
  const unit = found.frsize || found.bsize
  return { free: found.bavail * unit, total: found.blocks * unit }
}
