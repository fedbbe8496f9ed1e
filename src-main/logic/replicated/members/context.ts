/** Raft's configuration changes name only ids. A device's name, addresses and key fingerprint (`pin`) travel in their context. */
import { concatBytes } from '../../../../src-shared/basics/bytes.ts'
import { type DeviceId, isDeviceId } from '../../../../src-shared/basics/ids.ts'
import { readJson, writeJson } from '../../../../src-shared/basics/json.ts'
import { fail, failMalformed, type Outcome, ok } from '../../../../src-shared/basics/outcome.ts'
import {
  addressesMax,
  addressLengthMax,
  deviceNameLengthMax,
  type MaxVoters,
} from '../../../../src-shared/members/member.ts'

/** Device data attached to a configuration change. Fields that a removal or promotion does not need are null. */
export interface MemberContext {
  /** The device that name, addresses and pin belong to: one change may name several. */
  readonly id: DeviceId
  readonly name: string | null
  readonly addresses: readonly string[] | null
  readonly pin: string | null
  /** The device that asked for the change. */
  readonly by: DeviceId
  /** The command format version that the device reads, if the device itself states it. */
  readonly reads?: number
}

export type MemberContextError =
  | { readonly kind: 'malformed'; readonly reason: string }
  /** Written by a newer app version: the member must stop applying and tell the user. */
  | { readonly kind: 'newer'; readonly version: number }

const contextVersion = 1

/** One version byte, then JSON: [id, name, addresses, pin, by], with `reads` appended if present. */
export function encodeMemberContext(context: MemberContext): Uint8Array {
  const { id, name, addresses, pin, by, reads } = context
  const json = writeJson([id, name, addresses, pin, by, ...(reads === undefined ? [] : [reads])])
  return concatBytes([Uint8Array.of(contextVersion), json])
}

export function decodeMemberContext(bytes: Uint8Array): Outcome<MemberContext, MemberContextError> {
  const version = bytes[0] ?? 0
  if (version === 0) return failMalformed('no version')
  if (version > contextVersion) return fail({ kind: 'newer', version })
  const value = readJson(bytes.subarray(1))
  if (!Array.isArray(value) || value.length < 5 || value.length > 6) {
    return failMalformed('not a context')
  }
  const [id, name, addresses, pin, by, reads] = value as readonly unknown[]
  if (typeof id !== 'string' || !isDeviceId(id)) return failMalformed('invalid device id')
  if (name !== null && !isDeviceName(name)) return failMalformed('invalid name')
  if (addresses !== null && !areAddresses(addresses)) return failMalformed('invalid addresses')
  if (pin !== null && !isPin(pin)) return failMalformed('invalid key fingerprint')
  if (typeof by !== 'string' || !isDeviceId(by))
    return failMalformed('invalid id of the requesting device')
  const context = { id, name, addresses, pin, by }
  if (value.length === 5) return ok(context)
  return isFormat(reads) ? ok({ ...context, reads }) : failMalformed('invalid format version')
}

/** A command format version must fit in the first byte of an entry. */
export function isFormat(value: unknown): value is number {
  return typeof value === 'number' && Number.isInteger(value) && value >= 1 && value <= 255
}

export function isMaxVoters(value: unknown): value is MaxVoters {
  return value === 3 || value === 5 || value === 'all'
}

export function isDeviceName(value: unknown): value is string {
  if (typeof value !== 'string' || value === '' || value.length > deviceNameLengthMax) return false
  return value.isWellFormed()
}

export function areAddresses(value: unknown): value is readonly string[] {
  if (!Array.isArray(value) || value.length > addressesMax) return false
  return value.every(
    (address) =>
      typeof address === 'string' && address.length <= addressLengthMax && address.isWellFormed(),
  )
}

const pinPattern = /^[0-9a-f]{64}$/

export function isPin(value: unknown): value is string {
  return typeof value === 'string' && pinPattern.test(value)
}
