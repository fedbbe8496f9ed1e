/**
 * The bytes of a note's history, version 1: `history/NOTEID.hist` when it is complete, `.part` while something is missing.
 * Append-only, so a crash leaves a valid prefix.
 *
 *   header   0 "quirehist" and a line end   10 version, 1 byte
 *   frame    0 length of the payload   4 CRC-32 of the payload (both unsigned 32-bit, little-endian)   8 payload, JSON in UTF-8:
 *
 *   {i, t, c, r?}    a command that changed the note: its position in the log (index, term), its tuple, and the text it took out
 *   {x, b}           a checkpoint: the text at revision x, so that reading an old one does not have to undo everything since
 *   {k: [rev, index, chain]}   the first frame, where older versions were forgotten: the note's state before the first kept change.
 *                              That change is stored without its removed text, and the resulting text follows in full.
 *                              `a: [id, name]` is added if a forgotten command had named that change's author (authors.ts).
 *   {g: [rev, index, chain]}   a gap, where commands are missing: the note's state before the next command
 */

import { crc32 } from 'node:zlib'
import { z } from 'zod'
import { isDeviceId } from '../../../src-shared/basics/ids.ts'
import { readJson } from '../../../src-shared/basics/json.ts'
import type { NoteCommand } from '../../../src-shared/notes/replicated/command.ts'
import { bodyBytesMax } from '../../../src-shared/notes/replicated/limits.ts'
import {
  commandFromTuple,
  commandToTuple,
  isNoteCommand,
} from '../../logic/replicated/command-tuple.ts'
import type { Author } from './authors.ts'

export const formatVersion = 1
export const headerBytes = 11
const frameHeaderBytes = 8
/** Fits a `note.create` of maximum size with every unit escaped, plus a margin. */
const frameBytesMax = 8 * bodyBytesMax
const magic = new TextEncoder().encode('quirehist\n')

/** Identifies a note's state after some command. */
export interface HistoryMark {
  readonly rev: number
  readonly index: number
  readonly chain: string
}

export type HistoryFrame =
  | {
      readonly kind: 'step'
      readonly index: number
      readonly term: number
      readonly command: NoteCommand
      /** The text that the command deleted. Empty unless it is a text change. */
      readonly removed: string
    }
  | { readonly kind: 'text'; readonly rev: number; readonly body: string }
  | ({ readonly kind: 'gap' } & HistoryMark)
  | ({ readonly kind: 'start'; readonly author?: Required<Author> } & HistoryMark)

export type StepFrame = Extract<HistoryFrame, { kind: 'step' }>

export function encodeHeader(): Uint8Array {
  return Uint8Array.of(...magic, formatVersion)
}

/** Null if the bytes do not start with a history header. */
export function versionIn(bytes: Uint8Array): number | null {
  if (bytes.length < headerBytes || magic.some((byte, at) => bytes[at] !== byte)) return null
  return bytes[magic.length] as number
}

/** On a phone, `Buffer.write` is JavaScript, and many times slower. */
const encoder = new TextEncoder()
/** Room for the worst case. In a buffer of the exact size, `encodeInto` of Node 25 and 26 cuts Cyrillic or Hebrew text short. */
const bytesPerUnitMax = 3

/** Writes into one buffer: a buffer for each frame would cost more than its JSON. */
export function encodeFrames(frames: readonly HistoryFrame[]): Uint8Array {
  const payloads = frames.map((frame) => JSON.stringify(fieldsOf(frame)))
  const size = payloads.reduce(
    (sum, json) => sum + frameHeaderBytes + json.length * bytesPerUnitMax,
    0,
  )
  const bytes = new Uint8Array(size)
  const writer = Buffer.from(bytes.buffer)
  let at = 0
  for (const json of payloads) {
    const start = at + frameHeaderBytes
    const length = encoder.encodeInto(json, bytes.subarray(start)).written
    writer.writeUInt32LE(length, at)
    writer.writeUInt32LE(crc32(bytes.subarray(start, start + length)), at + 4)
    at = start + length
  }
  return bytes.slice(0, at)
}

function fieldsOf(frame: HistoryFrame): unknown {
  if (frame.kind === 'start') {
    const { rev, index, chain, author } = frame
    return { k: [rev, index, chain], ...(author && { a: [author.deviceId, author.deviceName] }) }
  }
  if (frame.kind === 'gap') return { g: [frame.rev, frame.index, frame.chain] }
  if (frame.kind === 'text') return { x: frame.rev, b: frame.body }
  const { index: i, term: t, command, removed: r } = frame
  return { i, t, c: commandToTuple(command), ...(r === '' ? {} : { r }) }
}

/** more: the caller must supply `length` bytes from this offset. torn: no valid frame starts here. */
export type FrameRead =
  | { readonly kind: 'frame'; readonly frame: HistoryFrame; readonly length: number }
  | { readonly kind: 'more'; readonly length: number }
  | { readonly kind: 'torn' }

/** `commandOf` is given for the tuples of an earlier release. */
export function readFrame(bytes: Uint8Array, at: number, commandOf = commandFromTuple): FrameRead {
  if (bytes.length - at < frameHeaderBytes) return { kind: 'more', length: frameHeaderBytes }
  const view = new DataView(bytes.buffer, bytes.byteOffset)
  const length = frameHeaderBytes + view.getUint32(at, true)
  if (length > frameBytesMax) return { kind: 'torn' }
  if (bytes.length - at < length) return { kind: 'more', length }
  const payload = bytes.subarray(at + frameHeaderBytes, at + length)
  if (crc32(payload) !== view.getUint32(at + 4, true)) return { kind: 'torn' }
  const frame = frameFrom(readJson(payload), commandOf)
  return frame === null ? { kind: 'torn' } : { kind: 'frame', frame, length }
}

const count = z.int().min(0)
const markSchema = z
  .tuple([count, count, z.string()])
  .transform(([rev, index, chain]) => ({ rev, index, chain }))
const authorSchema = z
  .tuple([z.string().refine(isDeviceId), z.string()])
  .transform(([deviceId, deviceName]) => ({ deviceId, deviceName }))
/** Steps come first, because nearly all frames are steps. */
const payloadSchema = z.union([
  z.object({ i: count, t: count, c: z.unknown(), r: z.string().default('') }),
  z.object({ x: count, b: z.string() }),
  z.object({ g: markSchema }),
  z.object({ k: markSchema, a: authorSchema.optional() }),
])

function frameFrom(json: unknown, commandOf: typeof commandFromTuple): HistoryFrame | null {
  const payload = payloadSchema.safeParse(json).data
  if (payload === undefined) return null
  if ('g' in payload) return { kind: 'gap', ...payload.g }
  if ('k' in payload)
    return { kind: 'start', ...payload.k, ...(payload.a && { author: payload.a }) }
  if ('x' in payload) return { kind: 'text', rev: payload.x, body: payload.b }
  const command = commandOf(payload.c)
  if (command === null || !isNoteCommand(command)) return null
  return { kind: 'step', index: payload.i, term: payload.t, command, removed: payload.r }
}
