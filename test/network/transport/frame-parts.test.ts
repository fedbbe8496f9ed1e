import { expect, test } from 'vitest'
import {
  decodeFrame,
  encodeFrame,
  type PeerFrame,
} from '../../../src-main/network/transport/frame.ts'
import { FrameParts } from '../../../src-main/network/transport/frame-parts.ts'
import { frameBytesMax } from '../../../src-main/network/transport/limits.ts'

const request: PeerFrame = { kind: 'request', id: 7, name: 'read', body: 'x'.repeat(100) }

function added(parts: FrameParts, bytes: Uint8Array, isLast: boolean) {
  return parts.add({ kind: 'part', bytes, isLast })
}

test('a frame cut anywhere comes out whole, and the next one after it', () => {
  const bytes = encodeFrame(request)
  const parts = new FrameParts()
  for (let cut = 1; cut < bytes.length; cut++) {
    expect(added(parts, bytes.subarray(0, cut), false)).toEqual({ ok: true, value: null })
    expect(added(parts, bytes.subarray(cut), true)).toEqual(decodeFrame(bytes))
  }
})

test('parts of a frame of 1 MiB are put together, one byte more ends the link, however small they are', () => {
  const raft = encodeFrame({ kind: 'raft', message: new Uint8Array(frameBytesMax - 1) })
  const parts = new FrameParts()
  const half = frameBytesMax / 2
  expect(added(parts, raft.subarray(0, half), false).ok).toBe(true)
  expect(added(parts, raft.subarray(half), true).ok).toBe(true)
  const endless = new FrameParts()
  for (let at = 0; at < 16; at++) {
    expect(added(endless, new Uint8Array(frameBytesMax / 16), false).ok).toBe(true)
  }
  expect(added(endless, Uint8Array.of(1), false)).toEqual({
    ok: false,
    error: 'frame parts that exceed the frame size limit',
  })
})

test('nested or malformed frame parts close the link', () => {
  const part = encodeFrame({ kind: 'part', bytes: encodeFrame(request), isLast: true })
  expect(added(new FrameParts(), part, true).ok).toBe(false)
  expect(added(new FrameParts(), Uint8Array.of(99, 1), true).ok).toBe(false)
})
