import { expect, test } from 'vitest'
import { decodeFrame } from '../../../src-main/network/transport/frame.ts'
import {
  appendQueueMax,
  chunkQueueMax,
  queueBytesMax,
  urgentQueueMax,
} from '../../../src-main/network/transport/limits.ts'
import { type SendClass, SendQueue } from '../../../src-main/network/transport/send-queue.ts'

const whole = Number.POSITIVE_INFINITY
const next = (queue: SendQueue) => queue.shiftUrgent() ?? queue.shift(whole)
const byte = (value: number) => Uint8Array.of(value)

test('heartbeats overtake appends, and both overtake snapshot chunks; within a class order holds', () => {
  const queue = new SendQueue()
  const order: readonly [SendClass, number][] = [
    ['chunk', 7],
    ['append', 4],
    ['urgent', 1],
    ['chunk', 8],
    ['append', 5],
    ['urgent', 2],
  ]
  for (const [kind, value] of order) queue.push(kind, byte(value))
  const out = Array.from({ length: 6 }, () => next(queue)?.[0])
  expect(out).toEqual([1, 2, 4, 5, 7, 8])
  expect(next(queue)).toBe(null)
})

test('each class has its maximum, and a full one does not keep the others out', () => {
  const maxima: readonly [SendClass, number][] = [
    ['append', appendQueueMax],
    ['chunk', chunkQueueMax],
    ['urgent', urgentQueueMax],
  ]
  const queue = new SendQueue()
  for (const [kind, max] of maxima) {
    for (let at = 0; at < max; at++) expect(queue.push(kind, byte(1))).toBe(true)
    expect(queue.push(kind, byte(1))).toBe(false)
  }
  expect(queue.shiftUrgent()).not.toBe(null)
  expect(queue.push('urgent', byte(1))).toBe(true)
})

test('all classes together queue at most 16 MiB', () => {
  const queue = new SendQueue()
  const mib = new Uint8Array(1024 * 1024)
  for (let at = 0; at < queueBytesMax / mib.length; at++) {
    expect(queue.push('append', mib)).toBe(true)
  }
  expect(queue.push('urgent', byte(1))).toBe(false)
  queue.shift(whole)
  expect(queue.push('urgent', byte(1))).toBe(true)
  queue.clear()
  expect(next(queue)).toBe(null)
  expect(queue.push('append', mib)).toBe(true)
})

test('a long frame leaves in parts, between which a heartbeat passes and no other long frame', () => {
  const queue = new SendQueue()
  queue.push('append', Uint8Array.of(1, 2, 3, 4, 5))
  queue.push('append', Uint8Array.of(6))
  expect(part(queue.shift(2))).toEqual({ bytes: [1, 2], isLast: false })
  queue.push('urgent', byte(9))
  expect(queue.shiftUrgent()).toEqual(byte(9))
  expect(queue.shiftUrgent()).toBe(null)
  expect(part(queue.shift(2))).toEqual({ bytes: [3, 4], isLast: false })
  expect(part(queue.shift(2))).toEqual({ bytes: [5], isLast: true })
  expect(queue.shift(2)).toEqual(byte(6))
  expect(queue.shift(2)).toBe(null)
})

test('a frame of exactly the window size is not split', () => {
  const queue = new SendQueue()
  queue.push('chunk', Uint8Array.of(1, 2))
  expect(queue.shift(2)).toEqual(Uint8Array.of(1, 2))
})

test('a partly sent frame restarts on a new link, and counts until its last part is sent', () => {
  const queue = new SendQueue()
  queue.push('append', Uint8Array.of(1, 2, 3))
  queue.push('append', new Uint8Array(queueBytesMax - 3))
  expect(part(queue.shift(2))).toEqual({ bytes: [1, 2], isLast: false })
  queue.restart()
  expect(part(queue.shift(2))).toEqual({ bytes: [1, 2], isLast: false })
  expect(queue.push('urgent', byte(1))).toBe(false)
  expect(part(queue.shift(2))).toEqual({ bytes: [3], isLast: true })
  expect(queue.push('urgent', byte(1))).toBe(true)
})

function part(bytes: Uint8Array | null): { bytes: readonly number[]; isLast: boolean } | null {
  const frame = bytes && decodeFrame(bytes)
  if (!frame?.ok || frame.value.kind !== 'part') return null
  return { bytes: [...frame.value.bytes], isLast: frame.value.isLast }
}
