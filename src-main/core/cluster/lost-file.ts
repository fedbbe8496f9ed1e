/** The devices that the user has marked as lost. A phone's list of stores names this file too, and may load nothing of pairing. */
import { z } from 'zod'
import type { DeviceId } from '../../../src-shared/basics/ids.ts'
import { deviceIdSchema } from '../../network/identity/schemas.ts'
import type { JsonFile } from '../../storage/disk/json-file.ts'
import { membersMax } from './group-changes.ts'

/** Stored with the identity, so that it ends with the membership. */
export const lostFile: JsonFile<{ readonly lost: readonly DeviceId[] }> = {
  path: 'identity/lost.json',
  version: 1,
  schema: z.object({ lost: z.array(deviceIdSchema).max(membersMax) }),
}
