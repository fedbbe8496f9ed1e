/**
 * One WebSocket message is one frame: a kind byte, then the body. Numbers are big-endian.
 *
 *   1 hello    JSON                       6 offer   u32 stream, u48 size, raft message (its snapshot without data)
 *   2 raft     raftpb message             7 chunk   u32 stream, u48 offset, u32 CRC-32 of the bytes, the bytes
 *   3 status   JSON                       8 ack     u32 stream, u48 offset, u8: 1 send again from here, 0 have all up to here
 *   4 request  u32 id, JSON {name, body}  9 done    u32 stream, u8: 1 arrived, 0 not wanted any more, UTF-8 reason
 *   5 response u32 id, JSON Outcome      10 bye     JSON
 *  11 part     u8 (1: this is the last part), then the next slice of a long frame's bytes
 *  12 bytes    u32 id, the bytes of a binary response
 *
 * Decoding checks only the shape. The caller checks whether the frame is valid in the current state.
 */
import { crc32 } from 'node:zlib'
import { z } from 'zod'
import { viewOf } from '../../../src-shared/basics/bytes.ts'
import { parseJson, writeJson } from '../../../src-shared/basics/json.ts'
import { fail, type Outcome, ok } from '../../../src-shared/basics/outcome.ts'
import { textSchema } from '../identity/schemas.ts'
import { type Bye, decodeBye, decodeHello, encodeHello, type Hello } from './hello.ts'
import {
  frameBytesMax,
  requestNameLengthMax,
  snapshotBytesMax,
  snapshotChunkBytes,
  statusBytesMax,
} from './limits.ts'
import { type PeerError, type StatusTable, statusTableSchema } from './member-messages.ts'

export type PeerResponse = Outcome<unknown, PeerError>

export type PeerFrame =
  | { readonly kind: 'hello'; readonly hello: Hello }
  | { readonly kind: 'raft'; readonly message: Uint8Array }
  | { readonly kind: 'status'; readonly table: StatusTable }
  | { readonly kind: 'request'; readonly id: number; readonly name: string; readonly body: unknown }
  | { readonly kind: 'response'; readonly id: number; readonly response: PeerResponse }
  | SnapshotFrame
  | { readonly kind: 'bye'; readonly bye: Bye }
  | FramePart

/** A slice of a frame that is too long to send at once. */
export interface FramePart {
  readonly kind: 'part'
  readonly bytes: Uint8Array
  readonly isLast: boolean
}

export type WholeFrame = Exclude<PeerFrame, FramePart>

export type SnapshotFrame =
  | {
      readonly kind: 'offer'
      readonly stream: number
      readonly size: number
      readonly message: Uint8Array
    }
  | {
      readonly kind: 'chunk'
      readonly stream: number
      readonly offset: number
      readonly bytes: Uint8Array
      /** The checksum matched. */
      readonly isIntact: boolean
    }
  | {
      readonly kind: 'ack'
      readonly stream: number
      readonly offset: number
      readonly isRewind: boolean
    }
  | {
      readonly kind: 'done'
      readonly stream: number
      readonly arrived: boolean
      readonly reason: string
    }

const kinds = {
  hello: 1,
  raft: 2,
  status: 3,
  request: 4,
  response: 5,
  offer: 6,
  chunk: 7,
  ack: 8,
  done: 9,
  bye: 10,
  part: 11,
  bytes: 12,
} as const

const doneReasonBytesMax = 256
const errorLengthMax = 4_096

export function encodeFrame(frame: PeerFrame): Uint8Array {
  switch (frame.kind) {
    case 'hello':
      return prependKind(kinds.hello, encodeHello(frame.hello))
    case 'raft':
      return prependKind(kinds.raft, frame.message)
    case 'status':
      return prependKind(kinds.status, writeJson(frame.table))
    case 'request':
      return prependKindAndNumber(
        kinds.request,
        frame.id,
        writeJson({ name: frame.name, body: frame.body }),
      )
    case 'response': {
      const { id, response } = frame
      if (response.ok && response.value instanceof Uint8Array) {
        return prependKindAndNumber(kinds.bytes, id, response.value)
      }
      return prependKindAndNumber(kinds.response, id, writeJson(response))
    }
    case 'bye':
      return prependKind(kinds.bye, writeJson(frame.bye))
    case 'part':
      return prependKind(kinds.part, prependKind(frame.isLast ? 1 : 0, frame.bytes))
    default:
      return encodeSnapshotFrame(frame)
  }
}

function encodeSnapshotFrame(frame: SnapshotFrame): Uint8Array {
  switch (frame.kind) {
    case 'offer': {
      const bytes = prependKindAndNumber(kinds.offer, frame.stream, frame.message, 6)
      putOffset(bytes, frame.size)
      return bytes
    }
    case 'chunk': {
      const bytes = prependKindAndNumber(kinds.chunk, frame.stream, frame.bytes, 10)
      putOffset(bytes, frame.offset)
      viewOf(bytes).setUint32(11, crc32(frame.bytes))
      return bytes
    }
    case 'ack': {
      const bytes = prependKindAndNumber(kinds.ack, frame.stream, new Uint8Array(1), 6)
      putOffset(bytes, frame.offset)
      bytes[11] = frame.isRewind ? 1 : 0
      return bytes
    }
    case 'done': {
      const reason = new TextEncoder().encode(frame.reason).subarray(0, doneReasonBytesMax)
      const bytes = prependKindAndNumber(kinds.done, frame.stream, reason, 1)
      bytes[5] = frame.arrived ? 1 : 0
      return bytes
    }
  }
}

/** The error is one line for the log. */
export function decodeFrame(bytes: Uint8Array): Outcome<PeerFrame, string> {
  if (bytes.length > frameBytesMax) return fail(`a frame of ${bytes.length} bytes`)
  const kind = bytes[0]
  const body = bytes.subarray(1)
  const frame = kind === undefined ? null : decodeBody(kind, body)
  if (frame !== null) return ok(frame)
  return fail(kind === undefined ? 'an empty frame' : `a malformed frame of kind ${kind}`)
}

function decodeBody(kind: number, body: Uint8Array): PeerFrame | null {
  switch (kind) {
    case kinds.hello: {
      const hello = decodeHello(body)
      return hello && { kind: 'hello', hello }
    }
    case kinds.raft:
      return { kind: 'raft', message: body }
    case kinds.status: {
      const table = body.length > statusBytesMax ? null : parseJson(body, statusTableSchema)
      return table && { kind: 'status', table }
    }
    case kinds.request:
      return decodeRequest(body)
    case kinds.response:
      return decodeResponse(body)
    case kinds.bytes:
      if (body.length < 4) return null
      return { kind: 'response', id: viewOf(body).getUint32(0), response: ok(body.subarray(4)) }
    case kinds.bye: {
      const bye = decodeBye(body)
      return bye && { kind: 'bye', bye }
    }
    case kinds.part: {
      const [flag] = body
      const isOne = body.length > 1 && (flag === 0 || flag === 1)
      return isOne ? { kind: 'part', bytes: body.subarray(1), isLast: flag === 1 } : null
    }
    default:
      return decodeSnapshotFrame(kind, body)
  }
}

function decodeSnapshotFrame(kind: number, body: Uint8Array): SnapshotFrame | null {
  if (body.length < 5) return null
  const stream = viewOf(body).getUint32(0)
  if (kind === kinds.done) {
    const reason = new TextDecoder().decode(body.subarray(5, 5 + doneReasonBytesMax))
    const flag = body[4]
    return flag === 0 || flag === 1 ? { kind: 'done', stream, arrived: flag === 1, reason } : null
  }
  if (body.length < 10) return null
  const offset = viewOf(body).getUint16(4) * 2 ** 32 + viewOf(body).getUint32(6)
  if (offset > snapshotBytesMax) return null
  switch (kind) {
    case kinds.offer:
      return { kind: 'offer', stream, size: offset, message: body.subarray(10) }
    case kinds.chunk: {
      const bytes = body.subarray(14)
      if (bytes.length === 0 || bytes.length > snapshotChunkBytes) return null
      const isIntact = crc32(bytes) === viewOf(body).getUint32(10)
      return { kind: 'chunk', stream, offset, bytes, isIntact }
    }
    case kinds.ack: {
      const flag = body.length === 11 ? body[10] : undefined
      return flag === 0 || flag === 1 ? { kind: 'ack', stream, offset, isRewind: flag === 1 } : null
    }
    default:
      return null
  }
}

const requestSchema = z.object({
  name: textSchema(requestNameLengthMax),
  body: z.unknown().nonoptional(),
})
const responseSchema = z.discriminatedUnion('ok', [
  z.object({ ok: z.literal(true), value: z.unknown().default(null) }),
  z.object({
    ok: z.literal(false),
    // Extra fields are passed on: the caller interprets them by `kind`.
    error: z.looseObject({
      kind: textSchema(requestNameLengthMax),
      message: textSchema(errorLengthMax),
    }),
  }),
])

function decodeRequest(body: Uint8Array): PeerFrame | null {
  const request = parseJson(body.subarray(4), requestSchema)
  return request && { kind: 'request', id: viewOf(body).getUint32(0), ...request }
}

function decodeResponse(body: Uint8Array): PeerFrame | null {
  const response = parseJson(body.subarray(4), responseSchema)
  return response && { kind: 'response', id: viewOf(body).getUint32(0), response }
}

function prependKind(kind: number, body: Uint8Array): Uint8Array {
  const bytes = new Uint8Array(1 + body.length)
  bytes[0] = kind
  bytes.set(body, 1)
  return bytes
}

/** The kind, a 32-bit number, room for `gap` more bytes, then the body. */
function prependKindAndNumber(kind: number, number: number, body: Uint8Array, gap = 0): Uint8Array {
  const bytes = new Uint8Array(5 + gap + body.length)
  bytes[0] = kind
  viewOf(bytes).setUint32(1, number)
  bytes.set(body, 5 + gap)
  return bytes
}

function putOffset(bytes: Uint8Array, offset: number): void {
  viewOf(bytes).setUint16(5, Math.floor(offset / 2 ** 32))
  viewOf(bytes).setUint32(7, offset % 2 ** 32)
}
