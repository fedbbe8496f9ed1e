/**
 * The frames of `notes/state.db`. Numbers are little-endian.
 *
 *   u32 length of the body   u8 kind   body   u32 CRC-32 of these, seeded with the checksum of the frame before
 *
 * A `header` comes first. Then each write appends `rows` and `record` frames, and a `commit` that makes them count.
 */
import { crc32 } from 'node:zlib'

/** These numbers are stored: never reuse one. */
export const frameKinds = { header: 1, rows: 2, record: 3, commit: 4 } as const
export type FrameKind = (typeof frameKinds)[keyof typeof frameKinds]

export interface Frame {
  readonly kind: FrameKind
  readonly body: Buffer
}

/** Where the next frame goes, and what its checksum starts from. */
export interface FramesEnd {
  readonly size: number
  readonly checksum: number
}

export const noFrames: FramesEnd = { size: 0, checksum: 0 }

const headBytes = 5
const checksumBytes = 4

export function encodeFrames(
  frames: readonly Frame[],
  after: FramesEnd,
): { readonly bytes: Buffer; readonly end: FramesEnd } {
  const length = frames.reduce((sum, { body }) => sum + headBytes + body.length + checksumBytes, 0)
  const bytes = Buffer.allocUnsafe(length)
  let [at, checksum] = [0, after.checksum]
  for (const { kind, body } of frames) {
    bytes.writeUInt32LE(body.length, at)
    bytes[at + 4] = kind
    bytes.set(body, at + headBytes)
    const end = at + headBytes + body.length
    checksum = crc32(bytes.subarray(at, end), checksum)
    at = bytes.writeUInt32LE(checksum, end)
  }
  return { bytes, end: { size: after.size + length, checksum } }
}

/** The frames up to the last commit that is intact, with everything before it. What follows was torn or is damaged. */
export function committedFrames(bytes: Buffer): {
  readonly frames: readonly Frame[]
  readonly end: FramesEnd
  /** Bytes up to the first commit. */
  readonly firstSize: number
} {
  const frames: Frame[] = []
  let [count, committed, firstSize] = [0, noFrames, 0]
  for (let [at, checksum] = [0, 0]; at + headBytes <= bytes.length; ) {
    const end = at + headBytes + bytes.readUInt32LE(at)
    if (end + checksumBytes > bytes.length) break
    checksum = crc32(bytes.subarray(at, end), checksum)
    if (checksum !== bytes.readUInt32LE(end)) break
    const kind = bytes[at + 4] as FrameKind
    frames.push({ kind, body: bytes.subarray(at + headBytes, end) })
    at = end + checksumBytes
    if (kind === frameKinds.commit) [count, committed] = [frames.length, { size: at, checksum }]
    firstSize ||= committed.size
  }
  return { frames: frames.slice(0, count), end: committed, firstSize }
}
