import { z } from 'zod'
import { parseJson, writeJson } from '../../../src-shared/base/json.ts'
import type { Disk } from '../../disk/disk.ts'
import { readIfThere, removeIfThere, writeAll } from '../../disk/durable.ts'

/**
 * `mark.json`, version 1: {version, index}. Only a hint, written without fsync. It is trusted until a note's next command does
 * not continue the chain in that note's file.
 */
const formatVersion = 1
const markBytesMax = 128
const schema = z.object({ version: z.literal(formatVersion), index: z.int().min(0) })

/** The log index up to which everything was written; 0: not known. */
export async function readMark(disk: Disk, dir: string): Promise<number> {
  const bytes = await readIfThere(disk, `${dir}/mark.json`, 0, markBytesMax)
  return parseJson(bytes, schema)?.index ?? 0
}

export async function writeMark(disk: Disk, dir: string, index: number): Promise<void> {
  const bytes = writeJson({ version: formatVersion, index })
  await removeIfThere(disk, `${dir}/mark.json`)
  await writeAll(disk, `${dir}/mark.json`, 0, bytes)
}
