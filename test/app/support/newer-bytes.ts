/** What a later release might write: today's bytes under another version, with checksums that match. */
import { crc32 } from 'node:zlib'
import { encodeFrames, frameKinds, noFrames } from '../../../src-main/storage/store/state-frames.ts'

/** `present` is empty if there is no such file. */
export type NewerBytes = (version: number, present: Buffer) => Uint8Array | string

const hex = (checksum: number) => checksum.toString(16).padStart(8, '0')

export const newerJson: NewerBytes = (version, present) =>
  JSON.stringify({ ...JSON.parse(present.toString() || '{}'), version, later: ['unknown'] })

/** The version is at byte 8, and the checksum of all before it at `checksumAt`. */
function newerHeader(checksumAt: number): NewerBytes {
  return (version, present) => {
    const bytes = Buffer.from(present)
    bytes.writeUInt32LE(version, 8)
    bytes.writeUInt32LE(crc32(bytes.subarray(0, checksumAt)), checksumAt)
    return bytes
  }
}

export const newerJournal = newerHeader(12)
export const newerOutbox = newerHeader(20)

export const newerHistory: NewerBytes = (version, present) =>
  Buffer.from(present).fill(version, 10, 11)

export const newerCommand: NewerBytes = (version) => Uint8Array.of(version, 1, 2, 3)

export const newerNote: NewerBytes = (version, present) => {
  const start = `quire-note ${version}`
  const json = present.subarray(present.indexOf('\n') + 1)
  return `${start} ${hex(crc32(json, crc32(start)))}\n${json}`
}

export const newerState: NewerBytes = (version) => {
  const body = Buffer.from(`quire-state ${version} 9.0.0 `)
  return encodeFrames([{ kind: frameKinds.header, body }], noFrames).bytes
}

export const newerActivity: NewerBytes = (version, present) => {
  const json = JSON.stringify({ version, kind: 'unknown' })
  return `${present}${hex(crc32(json))} ${json}\n`
}
