/** Validators for untrusted JSON, applied once where the data enters. */
import { isDeviceId } from '../../src-shared/base/ids.ts'
import { isCount, isFields } from '../../src-shared/base/json.ts'
import {
  addressesMax,
  addressLengthMax,
  deviceNameLengthMax,
  type MemberRecord,
} from '../../src-shared/members/member.ts'

export function isText(value: unknown, unitsMax: number): value is string {
  return typeof value === 'string' && value.length <= unitsMax
}

export function isDevice(value: unknown): value is string {
  return typeof value === 'string' && isDeviceId(value)
}

const hex32 = /^[0-9a-f]{32}$/
const hex64 = /^[0-9a-f]{64}$/

export function isCluster(value: unknown): value is string {
  return typeof value === 'string' && hex32.test(value)
}

export function isPin(value: unknown): value is string | null {
  return value === null || (typeof value === 'string' && hex64.test(value))
}

/** Size of a member table, including removed members. */
export const membersMax = 256

export function isAddresses(value: unknown): value is readonly string[] {
  return (
    Array.isArray(value) &&
    value.length <= addressesMax &&
    value.every((address) => isText(address, addressLengthMax))
  )
}

export function isName(value: unknown): value is string {
  return isText(value, deviceNameLengthMax)
}

/** Null if any record is invalid. */
export function readMembers(value: unknown): readonly MemberRecord[] | null {
  if (!Array.isArray(value) || value.length > membersMax) return null
  const members: MemberRecord[] = []
  for (const item of value) {
    const member = readMember(item)
    if (member === null) return null
    members.push(member)
  }
  return members
}

function readMember(value: unknown): MemberRecord | null {
  if (!isFields(value)) return null
  const { id, name, addresses, pin, addedAt, removedAt, removedBy } = value
  if (!isDevice(id) || !isName(name) || !isAddresses(addresses) || !isPin(pin)) return null
  if (!isCount(addedAt)) return null
  if (removedAt !== null && !isCount(removedAt)) return null
  if (removedBy !== null && !isDevice(removedBy)) return null
  return { id, name, addresses, pin, addedAt, removedAt, removedBy }
}
