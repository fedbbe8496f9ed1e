/** `names/carried-NUMBER`: additions that this device shares with others, and that the group has not committed. */

import { createHash } from 'node:crypto'
import { z } from 'zod'
import { isWallTime, writeJson } from '../../../../src-shared/base/json.ts'
import type { Outcome } from '../../../../src-shared/base/outcome.ts'
import { logIndexMax } from '../../../network/transport/limits.ts'
import type { Disk } from '../../../storage/disk/disk.ts'
import {
  type JsonFile,
  type JsonFileError,
  memberOf,
  readJsonFile,
} from '../../../storage/disk/json-file.ts'
import { namesDir } from '../../notes/stored-list.ts'
import { clientSchema, namedFileSchema } from '../stored-schemas.ts'
import type { Addition } from './addition.ts'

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

export const batchFiles: JsonFile<readonly Addition[]> = {
  path: `${namesDir}/carried-*`,
  version: 1,
  schema: z
    .object({ additions: z.array(z.unknown()), sha256: z.string() })
    .refine(({ additions, sha256 }) => sha256 === checksumOf(additions))
    .transform(({ additions }) => additions)
    .pipe(batchSchema),
  encode: (additions) => ({ additions, sha256: checksumOf(additions) }),
}

export interface StoredBatch {
  readonly number: number
  readonly additions: Outcome<readonly Addition[] | null, JsonFileError>
}

/** Oldest first. */
export async function readBatches(disk: Disk): Promise<readonly StoredBatch[]> {
  const names = await disk.names(namesDir)
  const numbers = names.flatMap((name) => /^carried-(\d+)$/.exec(name)?.[1] ?? []).map(Number)
  const batches: StoredBatch[] = []
  for (const number of numbers.sort((a, b) => a - b)) {
    batches.push({ number, additions: await readJsonFile(disk, memberOf(batchFiles, number)) })
  }
  return batches
}

/** A damaged addition would travel on, and could take the name from the sound one. */
function checksumOf(additions: unknown): string {
  return createHash('sha256').update(writeJson(additions)).digest('hex')
}
