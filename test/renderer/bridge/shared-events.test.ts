import { EventEmitter } from 'node:events'
import { expect, test } from 'vitest'
import { shareEvents } from '../../../src-renderer/bridge/shared-events.ts'

test('the listeners of an event share one subscription, and each gets it until it unsubscribes', () => {
  const source = new EventEmitter()
  const subscribe = shareEvents({
    subscribe: (name, listener) => {
      source.on(name, listener)
      return () => source.off(name, listener)
    },
  })
  const received: string[] = []
  const stop = subscribe('notes', ({ gone }) => received.push(`first ${gone}`))
  subscribe('notes', ({ gone }) => received.push(`second ${gone}`))
  subscribe('files', () => received.push('files'))
  expect(source.listenerCount('notes')).toBe(1)
  source.emit('notes', { changed: [], gone: ['1'] })
  stop()
  source.emit('notes', { changed: [], gone: ['2'] })
  source.emit('files', null)
  expect(received).toEqual(['first 1', 'second 1', 'second 2', 'files'])
})
