import { afterEach, expect, test } from 'vitest'
import { newMessage } from '../../../src-main/consensus/raft/message.ts'
import {
  appendQueueMax,
  requestsInFlightMax,
  snapshotChunkBytes,
} from '../../../src-main/network/transport/limits.ts'
import { fail, ok } from '../../../src-shared/basics/outcome.ts'
import { byteReader, pattern, snapshotMessage } from './byte-snapshot.ts'
import { heartbeat, member } from './examples.ts'
import { ManualClock } from './manual-clock.ts'
import {
  acquaint,
  closeAll,
  type Device,
  device,
  kill,
  pass,
  quiet,
  start,
  until,
} from './network-scene.ts'

afterEach(closeAll)

async function pair(): Promise<{ clock: ManualClock; a: Device; b: Device }> {
  const clock = new ManualClock()
  const a = await device('1', { clock })
  const b = await device('2', { clock })
  await start(a, b)
  return { clock, a, b }
}

test('two members find each other by their addresses and introduce themselves', async () => {
  const { a, b } = await pair()
  expect(a.received.hellos.at(-1)).toMatchObject({
    from: '2',
    hello: { id: '2', name: 'device 2' },
  })
  expect(b.received.hellos.at(-1)?.hello.members).toEqual(a.table)
  expect(a.network.addressesOf('2')).toEqual([b.address])
})

test('messages arrive in order, and only where they were sent', async () => {
  const clock = new ManualClock()
  const devices = [
    await device('1', { clock }),
    await device('2', { clock }),
    await device('3', { clock }),
  ]
  const [a, b, c] = devices as [Device, Device, Device]
  await start(a, b, c)
  for (let term = 1; term <= 500; term++) a.network.send(heartbeat('1', '2', term))
  await until(() => b.received.messages.length === 500)
  expect(b.received.messages.map(({ term }) => term)).toEqual(
    Array.from({ length: 500 }, (_, at) => at + 1),
  )
  expect(c.received.messages).toEqual([])
})

test('[N4] simultaneous dials leave one link and lose no message', async () => {
  for (let seed = 1; seed <= 8; seed++) {
    const clock = new ManualClock()
    const a = await device('1', { clock, seed })
    const b = await device('2', { clock, seed: seed + 50 })
    await start(a, b)
    for (let term = 1; term <= 50; term++) {
      a.network.send(heartbeat('1', '2', term))
      b.network.send(heartbeat('2', '1', term))
      if (term % 10 === 0) await quiet(3)
    }
    await until(() => a.received.messages.length === 50 && b.received.messages.length === 50)
    await quiet()
    const online = [...a.received.presence, ...b.received.presence].filter(({ online }) => !online)
    expect(online).toEqual([])
    await pass(clock, 60_000, 1_000)
    // Once a link stands nobody dials: it is the same one a minute later.
    expect(a.received.hellos.length + b.received.hellos.length).toBeLessThanOrEqual(4)
    await closeAll()
  }
})

test('a message to an offline member is reported as undeliverable, not queued', async () => {
  const clock = new ManualClock()
  const a = await device('1', { clock })
  a.table = [member('1'), member('2', { addresses: ['127.0.0.1:9'] })]
  a.network.start()
  a.network.send(heartbeat('1', '2'))
  a.network.send(heartbeat('1', '2'))
  a.network.send(heartbeat('1', '9'))
  expect(a.received.unreachable).toEqual([])
  await quiet(1)
  expect(a.received.unreachable).toEqual(['2', '9'])
})

test('a member that stops goes offline at once, and reconnects with a higher boot counter', async () => {
  const { clock, a, b } = await pair()
  await kill(b)
  await until(() => !a.network.isOnline('2'))
  expect(a.received.presence.at(-1)).toEqual({ id: '2', online: false })
  expect(a.network.lastSeen('2')).toMatch(/^2030-/)
  const again = await device('2', {
    clock,
    boot: 2,
    seed: 22,
    port: Number(b.address.split(':')[1]),
  })
  again.table = [member('1'), member('2')]
  again.network.start()
  await pass(clock, 10_000)
  await until(() => a.network.isOnline('2'))
})

test('a member at a new address finds the others and is known there', async () => {
  const { clock, a, b } = await pair()
  // While the old port is in use, so that the system cannot give the same one again.
  const moved = await device('2', { clock, boot: 2, seed: 22 })
  await kill(b)
  await until(() => !a.network.isOnline('2'))
  moved.table = [member('2'), member('1', { addresses: [a.address] })]
  moved.network.start()
  await pass(clock, 2_000)
  await until(() => a.network.isOnline('2'))
  expect(a.network.addressesOf('2')).toEqual([moved.address, b.address])
})

test('an address from discovery is enough', async () => {
  const clock = new ManualClock()
  const a = await device('1', { clock })
  const b = await device('2', { clock })
  a.table = [member('1'), member('2')]
  b.table = [member('1'), member('2')]
  a.network.start()
  b.network.start()
  await pass(clock, 5_000)
  expect(a.network.isOnline('2')).toBe(false)
  a.network.hint(b.address)
  await until(() => a.network.isOnline('2') && b.network.isOnline('1'))
})

test('address hints for connected members do not disturb their links', async () => {
  const { clock, a, b } = await pair()
  await quiet()
  const absent = member('3', { addresses: ['127.0.0.1:9'] })
  a.table = [...a.table, absent]
  a.network.membersChanged()
  a.network.hint(b.address)
  const before = b.received.hellos.length
  await pass(clock, 30_000, 500)
  expect(b.received.hellos.length).toBe(before)
  expect(b.received.presence).toEqual([{ id: '1', online: true }])
})

test('a member added to the table is dialed at once', async () => {
  const { clock, a, b } = await pair()
  const c = await device('3', { clock })
  c.network.start()
  acquaint(a, b, c)
  a.network.membersChanged()
  b.network.membersChanged()
  await until(() => c.network.isOnline('1') && c.network.isOnline('2'))
})

test('[N3] a removed member is told so with index and remover, and cut off in the same turn', async () => {
  const { a, b, clock } = await pair()
  const removed = a.table.map((each) =>
    each.id === '2' ? { ...each, removedAt: 55, removedBy: '1' } : each,
  )
  a.table = removed
  a.network.membersChanged()
  expect(a.network.isOnline('2')).toBe(false)
  b.network.send(heartbeat('2', '1'))
  await until(() => b.received.refused.length > 0)
  expect(b.received.refused[0]).toEqual({
    bye: { reason: 'removed', from: '1', index: 55, by: '1' },
    known: true,
  })
  await pass(clock, 10_000)
  expect(a.received.messages).toEqual([])
  expect(a.network.isOnline('2')).toBe(false)
  // It tries again, and hears it again, before anybody listens to it.
  expect(b.received.refused.length).toBeGreaterThan(1)
})

test('[N5] a member whose log ends before its acknowledged index is rejected, also by a restarted peer', async () => {
  const clock = new ManualClock()
  const incarnations = new Map([['2', { boot: 1, session: '5'.repeat(32), acknowledged: 40 }]])
  const a = await device('1', { clock, incarnations })
  const b = await device('2', { clock, boot: 2, lastIndex: 39 })
  acquaint(a, b)
  b.network.start()
  a.network.start()
  await until(() => b.received.refused.length > 0)
  expect(b.received.refused[0]).toMatchObject({
    bye: { reason: 'forgetful', from: '1' },
    known: true,
  })
  expect(a.network.isOnline('2')).toBe(false)
  expect(new Set(a.received.fenced)).toEqual(new Set(['2']))
})

test('[N5] a clone is rejected while the other runs, and after it', async () => {
  const { a, b, clock } = await pair()
  const clone = await device('2', { clock, boot: 1, seed: 99 })
  clone.table = [...a.table]
  clone.network.start()
  await until(() => a.received.fenced.length > 0 && clone.received.refused.length > 0)
  expect(clone.received.refused[0]).toMatchObject({
    bye: { reason: 'clone', from: '1' },
    known: true,
  })
  expect(a.network.isOnline('2')).toBe(true)
  await kill(b)
  await until(() => !a.network.isOnline('2'))
  await pass(clock, 10_000)
  expect(a.network.isOnline('2')).toBe(false)
})

test('a second process with our own identity is rejected, and we stay a member', async () => {
  const clock = new ManualClock()
  const a = await device('1', { clock })
  const clone = await device('1', { clock, seed: 98 })
  acquaint(a)
  a.network.start()
  clone.table = [member('1'), member('2', { addresses: [a.address] })]
  clone.network.start()
  await until(() => clone.received.refused.length > 0)
  expect(clone.received.refused[0]?.bye.reason).toBe('clone')
  expect(a.received.fenced).toEqual([])
})

test('a device of another cluster learns only that it is in another cluster', async () => {
  const clock = new ManualClock()
  const a = await device('1', { clock })
  const foreign = await device('2', { clock, cluster: 'b'.repeat(32) })
  acquaint(a, foreign)
  a.network.start()
  foreign.network.start()
  await until(() => foreign.received.refused.length > 0 || a.received.refused.length > 0)
  const { bye } = [...foreign.received.refused, ...a.received.refused][0] ?? {}
  expect(bye).toEqual({ reason: 'foreign-cluster', from: null, index: null, by: null })
  expect(a.received.hellos).toEqual([])
  expect(foreign.received.hellos).toEqual([])
})

test('requests are answered, rejected, timed out, and failed when the peer is lost', async () => {
  const { clock, a, b } = await pair()
  b.onRequest = async (from, name, body) => {
    if (name === 'echo') return ok({ from, body })
    if (name === 'never') return new Promise(() => undefined)
    return fail({ kind: 'unknown-ask', message: 'No such question.' })
  }
  expect(await a.network.request('2', 'echo', { x: [1] }, 1_000)).toEqual(
    ok({ from: '1', body: { x: [1] } }),
  )
  expect(await a.network.request('2', 'what', null, 1_000)).toEqual(
    fail({ kind: 'rejected', error: { kind: 'unknown-ask', message: 'No such question.' } }),
  )
  const slow = a.network.request('2', 'never', null, 1_000)
  await quiet()
  clock.advance(1_000)
  expect(await slow).toEqual(fail({ kind: 'timed-out' }))
  const orphan = a.network.request('2', 'never', null, 60_000)
  await kill(b)
  expect(await orphan).toEqual(fail({ kind: 'lost' }))
  expect(await a.network.request('2', 'echo', null, 1_000)).toEqual(fail({ kind: 'unreachable' }))
  expect(await a.network.request('9', 'echo', null, 1_000)).toEqual(fail({ kind: 'unreachable' }))
})

test('seed 805402091: a response for an earlier incarnation resolves no request of the restarted device', async () => {
  const { clock, a, b } = await pair()
  const waiting: (() => void)[] = []
  b.onRequest = (_from, name) => new Promise((resolve) => waiting.push(() => resolve(ok(name))))
  void a.network.request('2', 'add', null, 1_000)
  await until(() => waiting.length === 1)
  await kill(a)
  const again = await device('1', { clock, boot: 2 })
  acquaint(again, b)
  again.network.start()
  await until(() => again.network.isOnline('2'))
  const response = again.network.request('2', 'remove', null, 1_000)
  await until(() => waiting.length === 2)
  for (const respond of waiting) respond()
  expect(await response).toEqual(ok('remove'))
})

test('requests are limited to 64 at a time and 1 MiB each', async () => {
  const { a, b } = await pair()
  b.onRequest = () => new Promise(() => undefined)
  const text = (bytes: number) => 'x'.repeat(bytes - '{"name":"n","body":""}'.length - 5)
  expect(await a.network.request('2', 'n', text(1024 * 1024 + 1), 1_000)).toEqual(
    fail({ kind: 'too-large' }),
  )
  void a.network.request('2', 'n', text(1024 * 1024), 1_000)
  for (let at = 1; at < requestsInFlightMax; at++) void a.network.request('2', 'n', null, 1_000)
  expect(await a.network.request('2', 'n', null, 1_000)).toEqual(fail({ kind: 'too-many' }))
})

test('an oversized response becomes an error and is not dropped', async () => {
  const { a, b } = await pair()
  b.onRequest = async () => ok('x'.repeat(2 * 1024 * 1024))
  expect(await a.network.request('2', 'n', null, 1_000)).toMatchObject({
    ok: false,
    error: { kind: 'rejected', error: { kind: 'too-large' } },
  })
})

test('an exception in a handler is reported as a bug, not sent as a response', async () => {
  const { a, b } = await pair()
  b.onRequest = async () => {
    throw new Error('a bug')
  }
  void a.network.request('2', 'n', null, 1_000)
  await until(() => b.received.broken.length === 1)
})

test('the leader’s table reaches every connected member', async () => {
  const { a, b } = await pair()
  const table = { term: 4, commit: 9, rows: [{ id: '1', match: 9, online: true, boot: null }] }
  a.network.broadcastStatus(table)
  await until(() => b.received.statuses.length === 1)
  expect(b.received.statuses).toEqual([{ from: '1', table }])
})

test('a snapshot arrives together with its message', async () => {
  const { a, b } = await pair()
  const bytes = pattern(5 * snapshotChunkBytes + 3)
  const { reader, closed } = byteReader(bytes)
  const settled: boolean[] = []
  a.network.sendSnapshot(snapshotMessage('1', '2'), reader, (arrived) => settled.push(arrived))
  await until(() => settled.length === 1 && b.received.snapshots.length === 1)
  expect(settled).toEqual([true])
  expect(Buffer.compare(b.received.receivers[0]?.bytes ?? new Uint8Array(0), bytes)).toBe(0)
  expect(b.received.snapshots[0]?.message).toEqual(snapshotMessage('1', '2'))
  expect(closed()).toBe(1)
})

test('a snapshot transfer resumes at its offset after a broken link', async () => {
  const { clock, a, b } = await pair()
  const bytes = pattern(20 * snapshotChunkBytes)
  const { reader, reads } = byteReader(bytes)
  const settled: boolean[] = []
  a.network.sendSnapshot(snapshotMessage('1', '2'), reader, (arrived) => settled.push(arrived))
  await until(() => (b.received.receivers[0]?.bytes.length ?? 0) > 5 * snapshotChunkBytes)
  const before = reads.length
  b.network.wake()
  await until(() => !a.network.isOnline('2'))
  await pass(clock, 3_000)
  await until(() => settled.length === 1)
  expect(settled).toEqual([true])
  expect(b.received.receivers).toHaveLength(1)
  expect(Buffer.compare(b.received.receivers[0]?.bytes ?? new Uint8Array(0), bytes)).toBe(0)
  expect(reads.slice(before).filter((offset) => offset === 0)).toEqual([])
})

test('a snapshot for a member that is away fails at once, and its reader is closed', async () => {
  const clock = new ManualClock()
  const a = await device('1', { clock })
  a.network.start()
  const { reader, closed } = byteReader(pattern(10))
  const settled: boolean[] = []
  a.network.sendSnapshot(snapshotMessage('1', '2'), reader, (arrived) => settled.push(arrived))
  expect(settled).toEqual([])
  await quiet(2)
  expect(settled).toEqual([false])
  expect(closed()).toBe(1)
})

test('heartbeats overtake a snapshot in transit', async () => {
  const { a, b } = await pair()
  const size = 30 * snapshotChunkBytes
  const { reader } = byteReader(pattern(size))
  const settled: boolean[] = []
  a.network.sendSnapshot(snapshotMessage('1', '2'), reader, (arrived) => settled.push(arrived))
  await until(() => (b.received.receivers[0]?.bytes.length ?? 0) > 0)
  a.network.send(heartbeat('1', '2'))
  await until(() => b.received.messages.length === 1)
  expect(b.received.receivers[0]?.bytes.length).toBeLessThan(size / 2)
  await until(() => settled.length === 1)
})

test('the send queue of a stalled peer is bounded, and overflow is reported as unreachable', async () => {
  const { a } = await pair()
  const entries = [
    { type: 'EntryNormal' as const, term: 1, index: 1, data: new Uint8Array(900_000) },
  ]
  const append = newMessage('MsgApp', { from: 1n, to: 2n, term: 1, entries })
  for (let at = 0; at < 40; at++) a.network.send(append)
  await quiet(1)
  expect(a.received.unreachable).toEqual(['2'])
  expect(appendQueueMax).toBeGreaterThan(40)
})

test('a message above the frame limit is reported and not sent', async () => {
  const { a, b } = await pair()
  const entries = [
    { type: 'EntryNormal' as const, term: 1, index: 1, data: new Uint8Array(1024 * 1024) },
  ]
  a.network.send(newMessage('MsgApp', { from: 1n, to: 2n, term: 1, entries }))
  await quiet()
  expect(a.received.unreachable).toEqual(['2'])
  expect(b.received.messages).toEqual([])
  expect(a.network.isOnline('2')).toBe(true)
})

test('closing sends a goodbye and leaves no timer or socket', async () => {
  const { clock, a, b } = await pair()
  await a.network.close()
  await until(() => !b.network.isOnline('1'))
  await b.network.close()
  await a.listener.close()
  await b.listener.close()
  await quiet()
  expect(clock.alarms).toBe(0)
})

test('that a member cannot be reached is logged once, however often it is dialed', async () => {
  const { clock, a, b } = await pair()
  await kill(b)
  await pass(clock, 120_000)
  const failures = a.log.lines.filter((line) => line.includes('cannot connect'))
  expect(failures.length).toBeGreaterThan(0)
  expect(failures).toEqual([...new Set(failures)])
})

test('no log line contains a full address', async () => {
  const { clock, a, b } = await pair()
  await kill(b)
  await pass(clock, 5_000)
  expect(a.log.lines.length).toBeGreaterThan(0)
  for (const line of a.log.lines) expect(line).not.toContain('127.0.0.1')
})
