import { afterEach, beforeEach, expect, test, vi } from 'vitest'
import { pointed, pointerRestMsMax, watchPointer } from '../../../src-renderer/ui/pointer.ts'

/** An entry that is also the window around it, because events in Node don't travel. */
class Entry extends EventTarget {
  closest = () => this
  getAttribute = () => 'note'
}

let entry: Entry
const send = (type: string, fields: object) =>
  entry.dispatchEvent(Object.assign(new Event(type), fields))

beforeEach(() => {
  entry = new Entry()
  vi.useFakeTimers()
  vi.stubGlobal('Element', Entry)
  vi.stubGlobal('document', { documentElement: entry })
  vi.stubGlobal('addEventListener', entry.addEventListener.bind(entry))
  watchPointer()
  send('mousemove', { screenX: 1, screenY: 1 })
})
afterEach(() => {
  vi.useRealTimers()
  vi.unstubAllGlobals()
})

test('a pointer points until it has rested for the limit, and again only once it moves', () => {
  vi.advanceTimersByTime(pointerRestMsMax - 1)
  expect(pointed.get()?.key).toBe('note')
  vi.advanceTimersByTime(1)
  expect(pointed.get()).toBeNull()
  send('mousemove', { screenX: 1, screenY: 1 })
  expect(pointed.get()).toBeNull()
  send('mousemove', { screenX: 2, screenY: 1 })
  expect(pointed.get()?.key).toBe('note')
})

test('a key ends the pointing after it was handled, and a modifier does not', () => {
  send('keydown', { key: 'Shift' })
  vi.advanceTimersByTime(1)
  send('keydown', { key: 'ArrowDown' })
  expect(pointed.get()).not.toBeNull()
  vi.advanceTimersByTime(1)
  expect(pointed.get()).toBeNull()
})
