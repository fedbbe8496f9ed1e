/** `names/carried-NUMBER`: additions that this device shares with others, and that the group has not committed. */
import { createHash } from 'node:crypto'
import { z } from 'zod'
import { isFields, isWallTime, readJson, writeJson } from '../../../../src-shared/base/json.ts'
import { fail, type Outcome, ok } from '../../../../src-shared/base/outcome.ts'
import { logIndexMax } from '../../../network/transport/limits.ts'
import type { Disk } from '../../../storage/disk/disk.ts'
import { readSmallFile } from '../../../storage/disk/durable.ts'
import { namesDir } from '../../notes/stored-list.ts'
import { clientSchema, namedFileSchema } from '../stored-schemas.ts'
import type { Addition } from './addition.ts'

const version = 1

/** In one stored file, and in one request. This many of maximum length fit into both. */
export const additionsPerBatch = 64

export const batchSchema = z
  .array(
    z.object({
      client: clientSchema,
      at: z.string().refine(isWallTime),
      base: z.int().min(0).max(logIndexMax),
      file: namedFileSchema,
    }),
  )
  .max(additionsPerBatch)

export interface StoredBatch {
  readonly number: number
  readonly additions: Outcome<readonly Addition[], 'damaged' | 'newer'>
}

export function batchFile(number: number): string {
  return `${namesDir}/carried-${number}`
}

export function encodeBatch(additions: readonly Addition[]): Uint8Array {
  return writeJson({ version, additions, sha256: checksumOf(additions) })
}

/** Oldest first. */
export async function readBatches(disk: Disk): Promise<readonly StoredBatch[]> {
  const names = await disk.names(namesDir)
  const numbers = names.flatMap((name) => /^carried-(\d+)$/.exec(name)?.[1] ?? []).map(Number)
  const batches: StoredBatch[] = []
  for (const number of numbers.sort((a, b) => a - b)) {
    batches.push({ number, additions: decodeBatch(await readSmallFile(disk, batchFile(number))) })
  }
  return batches
}

function decodeBatch(bytes: Uint8Array | null): StoredBatch['additions'] {
  const stored = bytes === null ? undefined : readJson(bytes)
  if (!isFields(stored)) return fail('damaged')
  if (typeof stored.version === 'number' && stored.version > version) return fail('newer')
  const { data } = batchSchema.safeParse(stored.additions)
  const isSound = data !== undefined && stored.sha256 === checksumOf(stored.additions)
  return isSound ? ok(data) : fail('damaged')
}

/** A damaged addition would travel on, and could take the name from the sound one. */
function checksumOf(additions: unknown): string {
  return createHash('sha256').update(writeJson(additions)).digest('hex')
}
