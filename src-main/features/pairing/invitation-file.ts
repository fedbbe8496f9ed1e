/** Stores the invitation of a device that is joining a group, so that the join can continue after a restart. */
import { z } from 'zod'
import type { DeviceId } from '../../../src-shared/basics/ids.ts'
import type { MemberRecord } from '../../../src-shared/members/member.ts'
import { invitationFile } from '../../core/data-dir/layout.ts'
import { deviceNameSchema, membersSchema } from '../../network/identity/schemas.ts'
import type { Disk } from '../../storage/disk/disk.ts'
import { type JsonFile, readJsonFileOrNull, writeJsonFile } from '../../storage/disk/json-file.ts'

/** The new membership's identity and log are stored separately. On disk, `isCommitted` has its released name `isHeard`. */
export interface StoredInvitation {
  /** Name of the device that added this one. */
  readonly host: string
  /** The members to connect to. */
  readonly members: readonly MemberRecord[]
  /** The group has committed an entry from the new membership, so the switch to it must be completed. */
  readonly isCommitted: boolean
}

export const storedInvitationFile: JsonFile<StoredInvitation> = {
  path: invitationFile,
  version: 1,
  schema: z
    .object({ host: deviceNameSchema, members: membersSchema, isHeard: z.boolean() })
    .transform(({ host, members, isHeard }) => ({ host, members, isCommitted: isHeard })),
  encode: ({ host, members, isCommitted }) => ({ host, members, isHeard: isCommitted }),
}

/** An invitation lists the joiner among the members, unless it was sent before the commit. */
export function isQueued(members: readonly MemberRecord[], joiner: DeviceId): boolean {
  return members.every(({ id }) => id !== joiner)
}

export function saveInvitation(disk: Disk, stored: StoredInvitation): Promise<void> {
  return writeJsonFile(disk, storedInvitationFile, stored)
}

/** Null: there is none, or it is damaged. */
export function readInvitation(disk: Disk): Promise<StoredInvitation | null> {
  return readJsonFileOrNull(disk, storedInvitationFile)
}
