import { z } from 'zod'
import { userError } from '../../../../src-shared/i18n/fields.ts'
import { message } from '../../../../src-shared/i18n/message.ts'
import { notNow } from '../../requests/errors.ts'

/** Limit on the renames that wait for the group, and on those that are watched for late arrivals. */
export const renameJobsMax = 64

export const tooManyRenames = notNow(
  message(
    'rename.too-many',
    '{count} renames are already waiting to sync. Try again when your other devices are online.',
    { count: renameJobsMax },
  ),
)

export const notStored = userError(
  'stopped',
  message('rename.disk', 'Couldn’t write to the disk. Nothing was renamed.'),
)

export const renameJobSchema = z.object({
  id: z.string(),
  what: z.enum(['notebook', 'tag']),
  from: z.string(),
  to: z.string(),
  at: z.string(),
  /** The log index of the newest rename that this device knew. */
  seen: z.number(),
  /**
   * `moving`: the moves are being queued. `waiting`: they are durable, and held back until the group is reached. `watching`: the
   * group uses format 1, so the moves carry out the rename, and this device moves late arrivals.
   */
  stage: z.enum(['moving', 'waiting', 'watching']),
  /** Commands up to this log index have been checked for the old name. */
  checked: z.number(),
  /** A device that has applied the log up to here has seen the rename; null: the moves are still pending. */
  visibleAt: z.number().nullable(),
  /** For each other device that has seen it: since when, by that device's clock. */
  knownSince: z.record(z.string(), z.string()),
})

/** A rename made on this device, as it is stored. */
export type RenameJob = Readonly<z.infer<typeof renameJobSchema>>
