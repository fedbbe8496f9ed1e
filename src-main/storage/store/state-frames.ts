/**
 * The frames of `notes/state.db`. Numbers are little-endian.
 *
 *   u32 length of the body   u8 kind   body   u32 CRC-32 of these, seeded with the checksum of the frame before
 *
 * A `header` comes first. Then each write appends `rows` and `record` frames, and a `commit` that makes them count.
 */
import { crc32 } from 'node:zlib'
import type { Disk } from '../disk/disk.ts'

/** These numbers are stored: never reuse one. */
export const frameKinds = { header: 1, rows: 2, record: 3, commit: 4 } as const
type FrameKind = (typeof frameKinds)[keyof typeof frameKinds]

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
  let at = 0
  let checksum = after.checksum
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

/** Larger reads leave more resident memory behind. */
const chunkBytes = 256 * 1024
/** No frame is longer, so a damaged length allocates no more than this. */
const bodyBytesMax = 256 * 1024 * 1024

/**
 * Passes on the frames of a file, up to the first that is torn or damaged, or until `onFrame` returns false. A body is a view of
 * the read buffer: copy it to keep it.
 */
export async function readFrames(
  disk: Disk,
  name: string,
  onFrame: (frame: Frame, end: FramesEnd) => boolean,
): Promise<void> {
  let { size, checksum } = noFrames
  let buffer = Buffer.allocUnsafeSlow(chunkBytes)
  for (;;) {
    const read = await disk.read(name, size, size + buffer.length, buffer)
    const bytes = Buffer.from(read.buffer, read.byteOffset, read.length)
    let at = 0
    let needed = headBytes
    while (at + headBytes <= bytes.length) {
      const length = bytes.readUInt32LE(at)
      if (length > bodyBytesMax) return
      const end = at + headBytes + length
      needed = headBytes + length + checksumBytes
      if (at + needed > bytes.length) break
      checksum = crc32(bytes.subarray(at, end), checksum)
      if (checksum !== bytes.readUInt32LE(end)) return
      const frame = { kind: bytes[at + 4] as FrameKind, body: bytes.subarray(at + headBytes, end) }
      at += needed
      size += needed
      if (!onFrame(frame, { size, checksum })) return
    }
    if (bytes.length < buffer.length) return
    if (needed > buffer.length) buffer = Buffer.allocUnsafeSlow(needed)
  }
}
