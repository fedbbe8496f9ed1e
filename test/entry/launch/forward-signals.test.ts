import { EventEmitter } from 'node:events'
import { expect, test } from 'vitest'
import { forwardSignals } from '../../../src-main/entry/launch/forward-signals.ts'

test.each([
  ['linux', [1, 1, 1]],
  ['win32', [0, 1, 1]],
])('on %s, three presses of Ctrl-C lead to %j kills', (platform, expected) => {
  const parent = Object.assign(new EventEmitter(), { platform })
  const sent: string[] = []
  const wasSignaled = forwardSignals({ kill: (signal) => sent.push(signal) }, 'SIGTERM', parent)
  expect(wasSignaled()).toBe(false)
  const counts = expected.map(() => {
    parent.emit('SIGINT')
    expect(wasSignaled()).toBe(true)
    return sent.length
  })
  expect([counts, sent]).toEqual([expected, ['SIGTERM']])
})
