import { expect, test } from 'vitest'
import { Turns } from '../../../src-main/network/identity/fair-turns.ts'
import { longTryMs, windowMs } from '../../../src-main/network/identity/pairing.ts'
import { ManualClock } from '../transport/manual-clock.ts'
import { settle } from './link-pair.ts'

const never = new Promise<void>(() => undefined)

function scene() {
  const clock = new ManualClock()
  const turns = new Turns(clock, longTryMs)
  const served: string[] = []
  const comes = (host: string, closed = never) =>
    void turns.next(host, closed).then(() => served.push(host))
  return { clock, served, comes }
}

test('1,200 tries of a long code fit into its lifetime, however many are attempted', async () => {
  const { clock, served, comes } = scene()
  for (let ms = 0; ms < windowMs; ms += longTryMs) {
    comes('10.0.0.1')
    comes('10.0.0.2')
    await settle()
    clock.advance(longTryMs)
  }
  expect(served.length).toBe(1_200)
})

test('frequent callers queue behind others, and disconnected callers are skipped', async () => {
  const { clock, served, comes } = scene()
  let leave: () => void = () => undefined
  const closed = new Promise<void>((resolve) => {
    leave = resolve
  })
  for (let knock = 0; knock < 10; knock++) comes('10.0.0.1')
  comes('10.0.0.3', closed)
  comes('10.0.0.2')
  leave()
  await settle()
  for (let turn = 0; turn < 2; turn++) {
    clock.advance(longTryMs)
    await settle()
  }
  expect(served.filter((host) => host !== '10.0.0.3')).toEqual(['10.0.0.1', '10.0.0.2', '10.0.0.1'])
})
