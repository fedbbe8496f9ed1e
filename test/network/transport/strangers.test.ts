import { Socket } from 'node:net'
import { expect, test } from 'vitest'
import { strangersMax, strangersPerHostMax } from '../../../src-main/network/transport/limits.ts'
import { Strangers } from '../../../src-main/network/transport/strangers.ts'

function scene() {
  const strangers = new Strangers()
  const all = new Map<string, Socket>()
  return {
    strangers,
    comes: (from: string) => {
      const socket = new Socket()
      all.set(from, socket)
      strangers.add(from, socket)
    },
    closed: () => [...all].filter(([, socket]) => socket.destroyed).map(([from]) => from),
  }
}

test('one address has four slots, and a fifth connection replaces its oldest', () => {
  const { comes, closed } = scene()
  comes('10.0.0.9:1')
  for (let port = 1; port <= strangersPerHostMax; port++) comes(`10.0.0.1:${port}`)
  expect(closed()).toEqual([])
  comes('10.0.0.1:99')
  expect(closed()).toEqual(['10.0.0.1:1'])
})

test('there are 64 slots in all, and a further connection replaces the oldest', () => {
  const { comes, closed } = scene()
  for (let host = 0; host < strangersMax; host++) comes(`[fe80::${host}]:1`)
  expect(closed()).toEqual([])
  comes('10.0.0.1:1')
  expect(closed()).toEqual(['[fe80::0]:1'])
})

test('an authenticated connection is never evicted', () => {
  const { strangers, comes, closed } = scene()
  comes('10.0.0.1:1')
  strangers.delete('10.0.0.1:1')
  for (let port = 2; port < 20; port++) comes(`10.0.0.1:${port}`)
  expect(closed()).not.toContain('10.0.0.1:1')
})
