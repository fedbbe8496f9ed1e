import { afterEach, expect, test } from 'vitest'
import {
  AddressHints,
  hintsFile,
  hintsPerMemberMax,
  hintsSaveMs,
  membersHintedMax,
} from '../../../../src-main/core/cluster/discovery/address-hints.ts'
import { replaceFile } from '../../../../src-main/storage/disk/durable.ts'
import type { MemberRecord } from '../../../../src-shared/members/member.ts'
import { applied, Household, textOf, until, value, wait } from '../../../app/support/devices.ts'
import { ManualClock } from '../../../network/transport/manual-clock.ts'
import { LyingDisk } from '../../../support/lying-disk.ts'
import { quiet } from '../../../support/replica-world.ts'
import { testWithLoopbackAddresses } from '../../../support/skipping.ts'

let house = new Household()
afterEach(async () => {
  await house.close()
  house = new Household()
})

const record = (
  id: string,
  addresses: string[],
  removedAt: number | null = null,
): MemberRecord => ({
  id,
  name: id,
  addresses,
  pin: null,
  addedAt: 1,
  removedAt,
  removedBy: null,
})

async function opened(disk = new LyingDisk()) {
  await disk.makeDir('identity')
  const clock = new ManualClock()
  return { disk, clock, hints: await AddressHints.open({ disk, clock, log: quiet }) }
}

test('a member’s own addresses rank before those reported by others, and both survive a restart', async () => {
  const { disk, clock, hints } = await opened()
  hints.record('2', ['10.0.0.2:1'])
  expect(hints.recordReported([record('2', ['10.0.0.2:1', '10.0.0.9:1'])])).toBe(true)
  expect(hints.recordReported([record('2', ['10.0.0.9:1'])])).toBe(false)
  expect(hints.of('2')).toEqual(['10.0.0.9:1', '10.0.0.2:1'])
  hints.record('2', ['10.0.0.2:1'])
  expect(hints.of('2')).toEqual(['10.0.0.2:1', '10.0.0.9:1'])
  clock.advance(hintsSaveMs)
  await hints.close()
  expect((await opened(disk)).hints.of('2')).toEqual(['10.0.0.2:1', '10.0.0.9:1'])
})

test('addresses and members are limited in number, and removed members are forgotten', async () => {
  const { hints } = await opened()
  for (let n = 0; n <= hintsPerMemberMax; n++) hints.record('2', [`10.0.0.${n}:1`])
  expect(hints.of('2')).toHaveLength(hintsPerMemberMax)
  expect(hints.of('2')[0]).toBe(`10.0.0.${hintsPerMemberMax}:1`)
  for (let n = 0; n < membersHintedMax; n++) hints.record(`1${n}`, ['a:1'])
  expect(hints.of(`1${membersHintedMax - 2}`)).toEqual(['a:1'])
  expect(hints.of(`1${membersHintedMax - 1}`)).toEqual([])
  hints.recordReported([record('2', [], 9)])
  expect(hints.of('2')).toEqual([])
  await hints.close()
})

test('an unreadable hints file only loses the hints', async () => {
  for (const text of ['', '{', '{"version":9}', '{"version":1,"addresses":{"2":[7]}}']) {
    const disk = new LyingDisk()
    await disk.makeDir('identity')
    await replaceFile(disk, hintsFile.path, new TextEncoder().encode(text))
    const { hints } = await opened(disk)
    expect(hints.of('2')).toEqual([])
  }
})

testWithLoopbackAddresses(
  'a device that changed address while a peer slept is found, though the log has only the old address',
  async () => {
    const dirs = [await house.newDir(), await house.newDir()] as const
    const a = await house.start('A')
    const b = await house.start('B', dirs[0])
    await house.pair(a, b)
    await house.settled([a, b])
    const c = await house.start('C', dirs[1])
    await house.pair(a, c)
    await house.settled([a, b, c])
    const { id } = applied(await a.notes.create({ body: 'one' }, wait))
    await until('C has it', async () => (await textOf(c, id)) === 'one')
    await house.stop(c)
    await house.stop(b)
    // B comes back at another address; only A hears where.
    const moved = await house.start('B', dirs[0], { listen: { host: '127.0.0.7', port: 0 } })
    await until('A has met B', async () => {
      const seen = (await a.status()).members.find((member) => member.id === moved.id)
      return seen?.online === true
    })
    // C listens at a place that nobody dials: it has to find B by itself, from what A told it.
    const back = await house.start('C', dirs[1], { listen: { host: '127.0.0.8', port: 0 } })
    await until('C knows where B is', async () => {
      const seen = (await back.status()).members.find((member) => member.id === moved.id)
      return seen?.online === true && seen.addresses.some((text) => text.startsWith('127.0.0.7:'))
    })
    const address = moved.peerAddress
    await house.stop(a)
    await house.stop(back)
    const again = await house.start('C', dirs[1], { listen: { host: '127.0.0.8', port: 0 } })
    await until('two of three agree without A', async () => {
      const { members, cluster } = await again.status()
      const seen = members.find((member) => member.id === moved.id)
      return cluster.leaderId !== null && seen?.addresses.includes(address)
    })
    value(await again.notes.putText(id, { body: 'two', baseRev: null }, wait))
  },
)
