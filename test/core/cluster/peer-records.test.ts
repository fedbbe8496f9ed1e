import { expect, test } from 'vitest'
import { acknowledgedEveryMs, PeerRecords } from '../../../src-main/core/cluster/peer-records.ts'
import { turns } from '../../app/support/desk.ts'
import { ManualClock } from '../../network/transport/manual-clock.ts'
import { LyingDisk } from '../../support/lying-disk.ts'

const session = 'a'.repeat(32)
const lines: string[] = []
const silent = { debug() {}, info() {}, warn: (line: string) => void lines.push(line), error() {} }

/** As it is when there is an identity. */
async function newDisk(): Promise<LyingDisk> {
  const disk = new LyingDisk()
  await disk.makeDir('identity')
  await disk.syncDir('')
  return disk
}

async function opened(disk: LyingDisk, clock = new ManualClock()) {
  const outcome = await PeerRecords.open({ disk, clock, log: silent })
  if (!outcome.ok) throw new Error(outcome.error)
  return outcome.value
}

const table = (commit: number, match: number, boot: number | null = 5) => ({
  term: 1,
  commit,
  rows: [{ id: '2', match, online: true, boot }],
})

test('known peers are remembered after a crash', async () => {
  const disk = await newDisk()
  const records = await opened(disk)
  records.set('2', { boot: 5, session, acknowledged: 0, ledTerm: 0 })
  await turns()
  expect((await opened(disk.crash(() => false))).get('2')).toEqual({
    boot: 5,
    session,
    acknowledged: 0,
    ledTerm: 0,
  })
})

test('an acknowledged index counts up to the commit index and never decreases', async () => {
  const records = await opened(await newDisk())
  records.set('2', { boot: 5, session, acknowledged: 0, ledTerm: 0 })
  records.record(table(10, 14))
  expect(records.get('2')?.acknowledged).toBe(10)
  records.record(table(20, 14))
  expect(records.get('2')?.acknowledged).toBe(14)
  records.record(table(30, 3))
  expect(records.get('2')?.acknowledged).toBe(14)
  expect(records.get('3')).toBe(undefined)
  await records.close()
})

test('acknowledgements of a later incarnation are not counted before it has connected', async () => {
  const records = await opened(await newDisk())
  records.set('2', { boot: 5, session, acknowledged: 0, ledTerm: 0 })
  records.record(table(10, 10, 6))
  expect(records.get('2')?.acknowledged).toBe(0)
  records.set('2', { boot: 6, session: 'b'.repeat(32), acknowledged: 0, ledTerm: 0 })
  records.record(table(10, 10, 6))
  expect(records.get('2')?.acknowledged).toBe(10)
  records.record(table(12, 12, null))
  expect(records.get('2')?.acknowledged).toBe(12)
  await records.close()
})

test('acknowledged indices are saved periodically and on close', async () => {
  const disk = await newDisk()
  const clock = new ManualClock()
  const records = await opened(disk, clock)
  records.set('2', { boot: 5, session, acknowledged: 0, ledTerm: 0 })
  await turns()
  records.record(table(10, 10))
  clock.advance(acknowledgedEveryMs - 1)
  await turns()
  expect((await opened(disk)).get('2')?.acknowledged).toBe(0)
  clock.advance(1)
  await turns()
  expect((await opened(disk)).get('2')?.acknowledged).toBe(10)
  records.record(table(11, 11))
  await records.close()
  expect((await opened(disk)).get('2')?.acknowledged).toBe(11)
})

test('the term in which a peer has led is saved at once, and never decreases', async () => {
  const disk = await newDisk()
  const records = await opened(disk)
  records.set('2', { boot: 5, session, acknowledged: 0, ledTerm: 0 })
  await turns()
  records.recordLeader('2', 3)
  records.recordLeader('2', 2)
  records.recordLeader('3', 4)
  await turns()
  const reopened = await opened(disk.crash(() => false))
  expect([reopened.get('2')?.ledTerm, reopened.get('3')]).toEqual([3, undefined])
})

test('a damaged file is quarantined, and a newer one prevents the start', async () => {
  const disk = await newDisk()
  const records = await opened(disk)
  records.set('2', { boot: 5, session, acknowledged: 7, ledTerm: 0 })
  await records.close()
  const whole = await disk.read('identity/met.json', 0, 4_096)
  const text = new TextDecoder().decode(whole)
  await disk.write('identity/met.json', 0, new TextEncoder().encode(text.replace('7', '8')))
  expect((await opened(disk)).get('2')).toBe(undefined)
  expect((await disk.list('identity')).map(({ name }) => name)).toEqual(['met.json.unreadable'])
  await disk.write('identity/met.json', 0, new TextEncoder().encode('{"version": 3}'))
  const newer = await PeerRecords.open({ disk, clock: new ManualClock(), log: silent })
  expect(newer).toEqual({ ok: false, error: 'newer' })
})
