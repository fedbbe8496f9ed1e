import { crc32 } from 'node:zlib'
import { viewOf } from '../../../src-shared/basics/bytes.ts'
import { bodyBytesMax } from '../../../src-shared/notes/replicated/limits.ts'

/*
 * The bytes of a log file, version 6. All numbers are unsigned 32-bit, little-endian.
 *
 *   header   0 "quireout"   8 version   12 generation   16 state of the previous file   20 CRC of the first 20 bytes
 *   frame    0 length of the payload   4 sequence   8 CRC of the payload   12 CRC of generation and the first 12 bytes
 *            16 payload: a JSON array of updates (update-codec.ts, which also lists the versions), UTF-8
 *
 * A frame's length is trusted only under its own checksum, so that a flipped bit in it can neither end the log early
 * nor exhaust memory. Sequences count 1, 2, 3 … in each file, so that a frame that was lost, repeated or moved is
 * noticed; the generation inside the checksum keeps a frame of another file from being taken for one of this file.
 * JSON, because a splice may leave half a surrogate pair, which UTF-8 cannot carry and a JSON escape can.
 */

export const formatVersion = 6
export const headerBytes = 24
export const frameHeaderBytes = 16
/** Fits a note of maximum size with every unit escaped, both as base text and as body, plus a margin. */
export const payloadBytesMax = 32 * bodyBytesMax

const magic = new TextEncoder().encode('quireout')

/** The state of the previous file. An intact file is deleted; any other is quarantined with its state as suffix. */
export type LogState = 'sound' | 'torn' | 'damaged'
const logStates: readonly LogState[] = ['sound', 'torn', 'damaged']

export interface Header {
  readonly version: number
  readonly generation: number
  readonly before: LogState
}

export function encodeHeader(generation: number, before: LogState): Uint8Array {
  const bytes = new Uint8Array(headerBytes)
  const view = new DataView(bytes.buffer)
  bytes.set(magic)
  view.setUint32(8, formatVersion, true)
  view.setUint32(12, generation, true)
  view.setUint32(16, logStates.indexOf(before), true)
  view.setUint32(20, crc32(bytes.subarray(0, 20)), true)
  return bytes
}

/** Null if the header is invalid. The version is trusted only if the checksum matches. */
export function decodeHeader(bytes: Uint8Array): Header | null {
  if (bytes.length < headerBytes || magic.some((byte, at) => bytes[at] !== byte)) return null
  const view = viewOf(bytes)
  if (view.getUint32(20, true) !== crc32(bytes.subarray(0, 20))) return null
  const before = logStates[view.getUint32(16, true)] ?? 'damaged'
  return { version: view.getUint32(8, true), generation: view.getUint32(12, true), before }
}

export interface FrameHeader {
  readonly length: number
  readonly sequence: number
  readonly payloadCrc: number
}

/** Each update is already encoded as JSON. */
export function encodeFrame(
  generation: number,
  sequence: number,
  updates: readonly Uint8Array[],
): Uint8Array {
  const length = updates.reduce((sum, each) => sum + each.length + 1, 1)
  const bytes = new Uint8Array(frameHeaderBytes + length)
  let at = frameHeaderBytes
  for (const update of updates) {
    bytes[at] = at === frameHeaderBytes ? openBracket : comma
    bytes.set(update, at + 1)
    at += update.length + 1
  }
  bytes[at] = closeBracket
  const view = new DataView(bytes.buffer)
  view.setUint32(0, length, true)
  view.setUint32(4, sequence, true)
  view.setUint32(8, crc32(bytes.subarray(frameHeaderBytes)), true)
  view.setUint32(12, headerCrc(generation, bytes), true)
  return bytes
}

/** Null when the checksum says that no frame of this generation begins here. */
export function decodeFrameHeader(generation: number, bytes: Uint8Array): FrameHeader | null {
  if (bytes.length < frameHeaderBytes) return null
  const view = viewOf(bytes)
  if (view.getUint32(12, true) !== headerCrc(generation, bytes)) return null
  const length = view.getUint32(0, true)
  if (length > payloadBytesMax) return null
  return { length, sequence: view.getUint32(4, true), payloadCrc: view.getUint32(8, true) }
}

const openBracket = 0x5b
const comma = 0x2c
const closeBracket = 0x5d

function headerCrc(generation: number, bytes: Uint8Array): number {
  const seed = new Uint8Array(4)
  new DataView(seed.buffer).setUint32(0, generation, true)
  return crc32(bytes.subarray(0, 12), crc32(seed))
}
