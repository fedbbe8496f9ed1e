import { isFields, readJson, writeJson } from '../../src-shared/base/json.ts'
import type { MemberRecord } from '../../src-shared/members/member.ts'
import { invitationFile } from '../data-dir/layout.ts'
import type { Disk } from '../disk/disk.ts'
import { readSmallFile, replaceFile } from '../disk/durable.ts'
import { isName, readMembers } from '../identity/shape.ts'

/**
 * What a device that is joining needs to go on after a restart, beside the identity and the log of the new membership.
 *
 * {"version": 1, "host": NAME, "members": [as in a hello], "isHeard": BOOLEAN}
 */
export interface KeptInvitation {
  /** Name of the device that added this one. */
  readonly host: string
  /** The members to connect to. */
  readonly members: readonly MemberRecord[]
  /** The group has committed an entry from the new membership, so the switch to it must be completed. */
  readonly isHeard: boolean
}

const version = 1

export async function keepInvitation(disk: Disk, kept: KeptInvitation): Promise<void> {
  await replaceFile(disk, invitationFile, writeJson({ version, ...kept }))
}

/** Null: there is none, or none that this version of the app can use. */
export async function readInvitation(disk: Disk): Promise<KeptInvitation | null> {
  const bytes = await readSmallFile(disk, invitationFile)
  const value = bytes === null ? null : readJson(bytes)
  if (!isFields(value) || value.version !== version) return null
  const { host, isHeard } = value
  const members = readMembers(value.members)
  if (!isName(host) || members === null || typeof isHeard !== 'boolean') return null
  return { host, members, isHeard }
}
