import { afterEach, expect, test } from 'vitest'
import type { SecureChannel } from '../../../src-main/network/transport/channel.ts'
import { Pipes } from '../../../src-main/network/transport/pipes.ts'
import { bytesProtocol } from '../../../src-main/network/transport/upgrade.ts'
import { fail } from '../../../src-shared/basics/outcome.ts'
import { pattern } from './byte-snapshot.ts'
import { member } from './examples.ts'
import { ManualClock } from './manual-clock.ts'
import { closeAll, type Device, device, start, until } from './network-scene.ts'
import { upgradeStatus } from './raw-peer.ts'

afterEach(closeAll)

async function pair(): Promise<{ a: Device; b: Device }> {
  const clock = new ManualClock()
  const a = await device('1', { clock })
  const b = await device('2', { clock })
  await start(a, b)
  return { a, b }
}

test('bytes written to a pipe reach its reader, whichever side dialed the link', async () => {
  const { a, b } = await pair()
  for (const [from, to] of [
    [a, b],
    [b, a],
  ] as const) {
    const pipe = await to.network.pipeFrom(from.id)
    const out = from.network.pipeTo(to.id)
    for (const bytes of [pattern(1), pattern(300_000), pattern(17)]) {
      const into = new Uint8Array(bytes.length)
      const filled = pipe?.fill(into)
      expect(await out?.(bytes)).toBe(true)
      expect(await filled).toBe(true)
      expect(Buffer.compare(into, bytes)).toBe(0)
    }
    pipe?.close()
    await until(() => from.network.pipeTo(to.id) === null)
  }
})

test('unrequested bytes close the pipe', async () => {
  const { a, b } = await pair()
  const pipe = await a.network.pipeFrom('2')
  const filled = pipe?.fill(new Uint8Array(10))
  await b.network.pipeTo('1')?.(new Uint8Array(11))
  expect(await filled).toBe(false)
  expect(await pipe?.fill(new Uint8Array(1))).toBe(false)
})

test('[N15] removing a member stops its pipe at once', async () => {
  const { a, b } = await pair()
  const pipe = await b.network.pipeFrom('1')
  const filled = pipe?.fill(new Uint8Array(10))
  const out = a.network.pipeTo('2')
  a.table = [member('1'), member('2', { removedAt: 7, removedBy: '1' })]
  a.network.membersChanged()
  expect(await out?.(new Uint8Array(10))).toBe(false)
  expect(await filled).toBe(false)
  expect(await b.network.pipeFrom('1')).toBeNull()
})

test('[N15] a pipe is refused to strangers, to the removed, and to members that have no link', async () => {
  const a = await device('1', { clock: new ManualClock() })
  a.table = [member('1'), member('2'), member('3', { removedAt: 7, removedBy: '1' })]
  a.network.start()
  const headers = { 'Sec-WebSocket-Protocol': bytesProtocol }
  for (const id of ['2', '3', '9']) expect(await upgradeStatus(a.address, headers, id)).toBe(403)
})

test('a member that cannot be reached for a pipe is not retried while its link lasts', async () => {
  let calls = 0
  const connect = async () => {
    calls += 1
    return fail('ETIMEDOUT')
  }
  const pipes = new Pipes({
    channel: { connect } as unknown as SecureChannel,
    clock: new ManualClock(),
  })
  const from = () => pipes.from('2', 'pin', { host: '127.0.0.1', port: 1 })
  expect([await from(), await from()]).toEqual([null, null])
  expect(calls).toBe(1)
  pipes.cut('2')
  await from()
  expect(calls).toBe(2)
})
