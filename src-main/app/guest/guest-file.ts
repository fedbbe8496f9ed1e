import { z } from 'zod'
import { fail, type Outcome } from '../../../src-shared/basics/outcome.ts'
import { userError } from '../../../src-shared/i18n/fields.ts'
import { message } from '../../../src-shared/i18n/message.ts'
import { newerFile, type RecoverError } from '../../core/data-dir/recover-errors.ts'
import { clusterIdSchema, deviceIdSchema } from '../../network/identity/schemas.ts'
import type { Disk } from '../../storage/disk/disk.ts'
import { syncFound } from '../../storage/disk/durable.ts'
import { type JsonFile, readJsonFile, writeJsonFile } from '../../storage/disk/json-file.ts'

export const groupDirs = ['group-a', 'group-b'] as const

const firstSchema = z.object({
  id: deviceIdSchema,
  /** The host's id in the group that the guest follows. It changes with each of the host's memberships. */
  hostId: deviceIdSchema,
  clusterId: clusterIdSchema,
  /** The current membership's directory. The next one is prepared in the other. */
  dir: z.enum(groupDirs),
})

const recordSchema = firstSchema.extend({
  /** The id by which the host knows the log in `dir`. */
  copy: z.string(),
  /** See `PairedGuest`. */
  mergedAt: z.string().nullable(),
})

export type StoredGuest = Readonly<z.infer<typeof recordSchema>>

const guestFile: JsonFile<StoredGuest> = {
  path: 'guest.json',
  version: 2,
  schema: recordSchema,
  migrations: {
    1: firstSchema.transform((first) => ({ ...first, copy: first.hostId, mergedAt: null })),
  },
}

export function otherDir({ dir }: StoredGuest): StoredGuest['dir'] {
  return dir === 'group-a' ? 'group-b' : 'group-a'
}

/** Atomic, so this one write moves the guest to another group. */
export function writeGuest(disk: Disk, stored: StoredGuest): Promise<void> {
  return writeJsonFile(disk, guestFile, stored)
}

/** Null: the disk holds no guest. */
export async function readGuest(disk: Disk): Promise<Outcome<StoredGuest | null, RecoverError>> {
  // A process that ended in the middle of a move may have left a record that a power cut would still undo.
  await syncFound(disk, '')
  const read = await readJsonFile(disk, guestFile)
  if (read.ok) return read
  return fail(read.error.kind === 'newer' ? newerFile(guestFile.path) : damageError(guestFile.path))
}

/** As `readGuest`, but edits without a record do not pass for an empty disk [V17]. */
export async function findGuest(disk: Disk): ReturnType<typeof readGuest> {
  const found = await readGuest(disk)
  if (!found.ok || found.value !== null) return found
  for (const dir of groupDirs) {
    if ((await disk.names(`${dir}/outbox`)).length > 0) return fail(damageError(guestFile.path))
  }
  return found
}

export function damageError(file: string): RecoverError {
  return userError(
    'damaged',
    message(
      'guest.damaged',
      'Quire’s data on this phone is incomplete ({file}). Nothing was changed.',
      {
        file,
      },
    ),
  )
}
