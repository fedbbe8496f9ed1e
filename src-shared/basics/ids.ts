import type { Random } from './random.ts'

/** A member of the group: the decimal form of a random, non-zero raft id below 2^53. */
export type DeviceId = string
/** A note: 128 random bits in lower-case hexadecimal. */
export type NoteId = string
/** A group: 128 random bits in lower-case hexadecimal. */
export type ClusterId = string

export function newDeviceId(random: Random): DeviceId {
  // 53 bits from seven bytes: the top byte gives five.
  const bytes = random.bytes(7)
  let id = (bytes[0] ?? 0) & 0x1f
  for (const byte of bytes.subarray(1)) id = id * 256 + byte
  return String(id === 0 ? 1 : id)
}

/**
 * A phone is in no member table, so the others know it only by the form of its id. That is only for display: one in a million of the
 * other ids has this form too.
 */
const phonePrefix = '900001'
const phoneDigits = 10

export function newPhoneId(random: Random): DeviceId {
  return phonePrefix + String(random.below(10 ** phoneDigits)).padStart(phoneDigits, '0')
}

export function isPhoneId(id: DeviceId): boolean {
  return id.length === phonePrefix.length + phoneDigits && id.startsWith(phonePrefix)
}

export function newNoteId(random: Random): NoteId {
  return random.bytes(16).toHex()
}

export function newClusterId(random: Random): ClusterId {
  return random.bytes(16).toHex()
}

/** Identifies one run of the main process: 64 random bits. */
export function newEpoch(random: Random): string {
  return random.bytes(8).toHex()
}

const deviceIdPattern = /^[1-9][0-9]{0,15}$/
const hexIdPattern = /^[0-9a-f]{32}$/

export function isDeviceId(text: string): boolean {
  return deviceIdPattern.test(text) && Number(text) <= Number.MAX_SAFE_INTEGER
}

export function isNoteId(text: string): boolean {
  return hexIdPattern.test(text)
}
