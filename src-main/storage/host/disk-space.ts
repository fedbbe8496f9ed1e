import { execFile } from 'node:child_process'
import { promises, type StatsFs } from 'node:fs'
import type { DiskSpace } from '../disk/room.ts'

/** Where `bsize` is no larger, it is the unit of the counts too. */
const usualBlockBytes = 4096
const statMsMax = 10_000

/** By path and `bsize`. A device measures one folder. */
const askedUnits = new Map<string, number>()

/** Null if the system does not tell. Some shares and FUSE file systems report no blocks at all. */
export async function measureSpace(path: string): Promise<DiskSpace | null> {
  const found = await promises.statfs(path).catch(() => null)
  if (found === null || found.blocks === 0) return null
  const unit = await unitOf(path, found)
  return { free: found.bavail * unit, total: found.blocks * unit }
}

/**
 * Linux counts blocks in `frsize`. `bsize` is the best size of a write, and 256 times as large on Docker Desktop's bind mounts. Only a
 * newer Node gives `frsize` (nodejs/node#62277).
 */
async function unitOf(
  path: string,
  { bsize, frsize }: StatsFs & { frsize?: number },
): Promise<number> {
  if (frsize) return frsize
  if (process.platform !== 'linux' || bsize <= usualBlockBytes) return bsize
  const key = `${bsize} ${path}`
  const unit = askedUnits.get(key) ?? (await askForUnit(path)) ?? bsize
  askedUnits.set(key, unit)
  return unit
}

/** GNU's and BusyBox's `stat` both know this format. Null: there is no such program. */
function askForUnit(path: string): Promise<number | null> {
  return new Promise((resolve) => {
    execFile('stat', ['-f', '-c', '%S', '--', path], { timeout: statMsMax }, (error, output) =>
      resolve(error === null && Number(output) > 0 ? Number(output) : null),
    )
  })
}
