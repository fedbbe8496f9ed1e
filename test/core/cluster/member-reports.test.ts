import { expect, test } from 'vitest'
import { membersMax } from '../../../src-main/core/cluster/group-changes.ts'
import { MemberReports, readMemberReports } from '../../../src-main/core/cluster/member-reports.ts'
import { Peers } from '../../../src-main/network/transport/peer-requests.ts'
import { fail } from '../../../src-shared/basics/outcome.ts'
import { turns } from '../../app/support/desk.ts'
import { ManualClock } from '../../network/transport/manual-clock.ts'
import { LyingDisk } from '../../support/lying-disk.ts'

const home = '1'
const laptop = '2'
const work = '3'
const log = { debug() {}, info() {}, warn() {}, error() {} }

async function household() {
  const world = { members: [home, laptop, work], failure: null, requests: 0 }
  const devices = {}
  const start = async (selfId: string) => {
    const { disk = new LyingDisk(), boot = 0, reports: before } = devices[selfId] ?? {}
    await before?.close()
    await disk.makeDir('identity')
    const peers = new Peers({
      online: () => [],
      request: async (to, name, body) => {
        world.requests++
        if (world.failure !== null) return fail(world.failure)
        const response = await devices[to].peers.handle(selfId, name, body)
        return response.ok ? response : fail({ kind: 'rejected', error: response.error })
      },
    })
    const reports = new MemberReports({
      selfId,
      disk,
      log,
      clock: new ManualClock(),
      peers,
      boot: boot + 1,
      stored: await readMemberReports(disk),
      others: () => world.members.filter((id) => id !== selfId),
      membersChangedAt: () => 10,
      changed: () => undefined,
    })
    const own = { applied: selfId === home ? 5 : null, waiting: 0 }
    devices[selfId] = { disk, boot: boot + 1, peers, reports, own }
  }
  for (const id of world.members) await start(id)
  const tick = async (...ids: string[]) => {
    for (const id of ids) {
      const others = ids.filter((other) => other !== id)
      devices[id].reports.tick(devices[id].own, others)
      await turns()
    }
  }
  const meet = async (one: string, other: string) => {
    devices[one].reports.onConnected(other)
    devices[other].reports.onConnected(one)
    await tick(one, other)
  }
  return { world, devices, start, tick, meet }
}

test('[E33] a learner reports at each meeting, and its report travels through a restart', async () => {
  const { devices, start, meet } = await household()
  await meet(home, laptop)
  devices[home].own.applied = 7
  await meet(home, laptop)
  await start(laptop)
  await meet(laptop, work)
  expect(devices[work].reports.of(home)).toMatchObject({ applied: 7 })
})

test('[E33] a learner that gets the last change of members reports again at once, and then rests', async () => {
  const { world, devices, tick, meet } = await household()
  await meet(home, laptop)
  devices[home].own.applied = 10
  for (let ticks = 0; ticks < 3; ticks++) await tick(home, laptop, work)
  expect(devices[work].reports.of(home)).toMatchObject({ applied: 10 })
  const { requests } = world
  devices[home].own.applied = 11
  await tick(home, laptop, work)
  expect(world.requests).toBe(requests)
})

test('an older report does not replace a newer one, also of a later start', async () => {
  const { devices, start, meet } = await household()
  devices[home].own.waiting = 2
  await meet(home, work)
  await meet(home, work)
  await start(home)
  await meet(home, laptop)
  await meet(work, laptop)
  for (const id of [laptop, work]) expect(devices[id].reports.of(home).waiting).toBe(0)
})

test.each([
  ['was lost', { kind: 'lost' }],
  ['found the peer busy', { kind: 'rejected', error: { kind: 'busy' } }],
])('a report that %s is sent again', async (_, failure) => {
  const { world, devices, tick, meet } = await household()
  world.failure = failure
  await meet(home, laptop)
  world.failure = null
  await tick(home, laptop)
  expect(devices[laptop].reports.of(home)).toMatchObject({ applied: 5 })
})

test('[N19] a refused member is known as older to all, also after a restart, until it has reported', async () => {
  const { devices, start, meet } = await household()
  devices[laptop].reports.markOlder(work)
  await start(laptop)
  await meet(laptop, home)
  expect(devices[home].reports.of(work).isOlder).toBe(true)
  await start(work)
  await meet(laptop, work)
  await meet(laptop, home)
  expect(devices[home].reports.of(work).isOlder).toBeUndefined()
})

test(`reports of strangers are ignored, and more than ${membersMax} are refused`, async () => {
  const { peers, reports } = (await household()).devices[laptop]
  const report = { boot: 1, serial: 1, applied: 1, waiting: 0 }
  const many = (length: number) =>
    Object.fromEntries(Array.from({ length }, (_, at) => [at + 100, report]))
  expect((await peers.handle(home, 'group/reports', many(membersMax))).ok).toBe(true)
  expect(reports.of('100')).toBeUndefined()
  expect((await peers.handle(home, 'group/reports', many(membersMax + 1))).ok).toBe(false)
})
