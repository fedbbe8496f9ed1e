import { z } from 'zod'
import { parseJson, writeJson } from '../../../src-shared/base/json.ts'
import type { MemberRecord } from '../../../src-shared/members/member.ts'
import { invitationFile } from '../../core/data-dir/layout.ts'
import { deviceNameSchema, membersSchema } from '../../network/identity/schemas.ts'
import type { Disk } from '../../storage/disk/disk.ts'
import { readSmallFile, replaceFile } from '../../storage/disk/durable.ts'

/**
 * What a device that is joining needs to go on after a restart, beside the identity and the log of the new membership.
 *
 * {"version": 1, "host": NAME, "members": [as in a hello], "isHeard": BOOLEAN}
 */
export interface StoredInvitation {
  /** Name of the device that added this one. */
  readonly host: string
  /** The members to connect to. */
  readonly members: readonly MemberRecord[]
  /** The group has committed an entry from the new membership, so the switch to it must be completed. */
  readonly isCommitted: boolean
}

const version = 1
const schema = z.object({
  version: z.literal(version),
  host: deviceNameSchema,
  members: membersSchema,
  isHeard: z.boolean(),
})

export async function saveInvitation(disk: Disk, stored: StoredInvitation): Promise<void> {
  const { host, members, isCommitted } = stored
  await replaceFile(
    disk,
    invitationFile,
    writeJson({ version, host, members, isHeard: isCommitted }),
  )
}

/** Null: there is none, or none that this version of the app can use. */
export async function readInvitation(disk: Disk): Promise<StoredInvitation | null> {
  const file = parseJson(await readSmallFile(disk, invitationFile), schema)
  return file && { host: file.host, members: file.members, isCommitted: file.isHeard }
}
