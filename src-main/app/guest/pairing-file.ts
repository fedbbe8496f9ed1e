import { z } from 'zod'
import { fail, type Outcome } from '../../../src-shared/basics/outcome.ts'
import { newerFile, type RecoverError } from '../../core/data-dir/recover-errors.ts'
import { pairingSchema } from '../../features/guests/link-protocol.ts'
import type { Disk } from '../../storage/disk/disk.ts'
import { type JsonFile, readJsonFile } from '../../storage/disk/json-file.ts'
import { damageError } from './guest-file.ts'

const recordSchema = pairingSchema.pick({ id: true, token: true, hostName: true }).extend({
  /** "https://HOST:PORT" of the socket; see `StoredOrigins`. */
  origin: z.string(),
  keptOrigins: z.array(z.string()).readonly(),
  /** In ms since 1970. */
  lastContact: z.number().nullable(),
  isRevoked: z.boolean(),
  /** The host's notes have all arrived once. */
  hasSynced: z.boolean(),
  /** Of the latest run's documents. The next run starts far above it [D3]. */
  versionFloor: z.int().min(0),
})

/** What a phone knows of its host. Without `guest.json` it is the rest of a pairing that was cut off, and counts for nothing [V16]. */
export type StoredPairing = Readonly<z.infer<typeof recordSchema>>

export const pairingFile: JsonFile<StoredPairing> = {
  path: 'pairing.json',
  version: 2,
  schema: recordSchema,
  // The origin of version 1 may never have answered, so it is kept only if it does [V28].
  migrations: {
    1: recordSchema
      .omit({ keptOrigins: true })
      .transform((fields) => ({ ...fields, keptOrigins: [] })),
  },
}

export async function readPairing(
  disk: Disk,
): Promise<Outcome<StoredPairing | null, RecoverError>> {
  const read = await readJsonFile(disk, pairingFile)
  if (read.ok) return read
  return fail(
    read.error.kind === 'newer' ? newerFile(pairingFile.path) : damageError(pairingFile.path),
  )
}
