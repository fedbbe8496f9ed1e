/** The queued additions that this device takes part in. They belong to the install, because they may outlast a membership. */
import { z } from 'zod'
import {
  addressesSchema,
  countSchema,
  deviceIdSchema,
  deviceNameSchema,
  pinSchema,
  queueTokenSchema,
} from '../../../network/identity/schemas.ts'
import type { JsonFile } from '../../../storage/disk/json-file.ts'

const entrySchema = z.object({
  /** The id that the joiner has as a member. */
  id: deviceIdSchema,
  /** This device's id as the host, as the joiner knows it. Null: it is the joiner. */
  hostId: deviceIdSchema.nullable(),
  /** The secret that the two devices share. */
  token: queueTokenSchema,
  /** The other of the two. */
  peer: z.object({ name: deviceNameSchema, addresses: addressesSchema.readonly(), pin: pinSchema }),
  /** The newest command format that the joiner reads. */
  reads: countSchema,
  /** `added`: committed, with the joiner's format. `canceled`: the peer does not know it yet. `closed`: nothing is left to tell. */
  stage: z.enum(['waiting', 'added', 'canceled', 'closed']),
  /** When the stage ends by itself, ISO 8601 UTC. */
  expiresAt: z.iso.datetime(),
  /** Why it ended without this user's doing, until the user dismisses that. */
  notice: z.enum(['lapsed', 'canceled-by-peer', 'host-left']).nullable(),
})

export type QueueEntry = Readonly<z.infer<typeof entrySchema>>

export const queueFile: JsonFile<{ readonly entries: readonly QueueEntry[] }> = {
  path: 'queued-additions.json',
  version: 1,
  schema: z.object({ entries: z.array(entrySchema) }),
}
