/**
 * Bugs that seeds have found, written as explicit scenarios: a seed gives a different run as soon as the order of random draws
 * changes.
 */

import { expect, test } from 'vitest'
import { asLoaded, isLoaded } from '../../src-shared/notes/evicted-text.ts'
import type { Note } from '../../src-shared/notes/replicated/note.ts'
import { replacing } from '../../src-shared/notes/replicated/splice.ts'
import { scaledList } from '../support/volume.ts'
import { mayLose } from './copies.ts'
import { History } from './history.ts'
import type { Member } from './member.ts'
import { rest } from './run.ts'
import {
  endWell,
  isolate,
  leaderOf,
  onSync,
  openStory,
  others,
  writeThrough,
} from './scenarios/story.ts'
import { runWorld } from './seeds.ts'
import { growingSegment, type World } from './world.ts'

/** The only note, as this device has it. */
function noteAt(member: Member): Note | undefined {
  return Array.from(member.process?.machine.state.notes.values() ?? [], asLoaded)[0]
}

/** Types at the end of the only note, or replaces `find`. Returns the write's result. */
function typeAt(world: World, member: Member, text: string, find = '') {
  const process = world.process(member.id)
  const note = noteAt(member)
  if (note === undefined) throw new Error('there is a note')
  const { length } = note.body
  const from = note.body.lastIndexOf(find)
  const changes = replacing(length, from, from + find.length, text)
  return process.writes.changeText(note.id, { baseRev: note.rev, changes }, { ms: 30_000 })
}

test('seed 19: a sequence number reused after data loss does not report the second command as applied', async () => {
  const world = await openStory()
  const leader = await leaderOf(world)
  const [member] = others(world, leader)
  if (member === undefined) throw new Error('there are three')
  const note = { title: null, body: 'a', tags: [], fields: {}, origin: null }
  const reported: string[] = []
  const log = (outcome: Awaited<ReturnType<typeof typeAt>>): void => {
    reported.push(outcome.ok ? outcome.value.state : outcome.error.kind)
  }
  void world.process(member.id).writes.create(note, { ms: 30_000 }).then(log)
  expect(await world.until(() => reported.length === 1, 10_000)).toBe(true)
  await world.run(2_000)
  void typeAt(world, member, 'b').then(log)
  expect(await world.until(() => reported.length === 2, 10_000)).toBe(true)
  // Its outbox has let go of it; how far the group agreed is only in memory yet.
  await world.run(20)
  isolate(world, member)
  world.crash(member, 1)
  expect(await world.until(() => member.process?.isOpen === true, 5_000)).toBe(true)
  const body = (): string => noteAt(member)?.body ?? ''
  expect(body()).toBe('a')
  void typeAt(world, member, 'c').then(log)
  await world.run(500)
  expect(reported).toEqual(['applied', 'applied'])
  world.network.healAll()
  expect(await world.until(() => reported.length === 3, 20_000)).toBe(true)
  expect({ acknowledgement: reported[2], has: body().includes('c') }).toEqual({
    acknowledgement: 'applied',
    has: true,
  })
  await endWell(world)
})

test('seed 696: a deletion made during a snapshot transfer is kept, however much others extended its line', async () => {
  const world = await openStory({ snapshotEntries: 8, trailingEntries: 1 })
  const leader = await leaderOf(world)
  const [member] = others(world, leader)
  if (member === undefined) throw new Error('there are three')
  const reported: string[] = []
  const log = (outcome: Awaited<ReturnType<typeof typeAt>>): void => {
    reported.push(outcome.ok ? outcome.value.state : outcome.error.kind)
  }
  const note = { title: null, body: 'one two three', tags: [], fields: {}, origin: null }
  void world.process(leader.id).writes.create(note, { ms: 30_000 }).then(log)
  expect(await world.until(() => noteAt(member) !== undefined, 10_000)).toBe(true)
  isolate(world, member)
  void typeAt(world, member, 'III', 'three').then(log)
  const paste = 'x'.repeat(70_000)
  void typeAt(world, leader, paste, 'one').then(log)
  expect(await world.until(() => reported.length === 2, 20_000)).toBe(true)
  const first = (): number => leader.process?.storage.firstIndex() ?? 0
  const reached = member.process?.machine.index ?? 0
  for (let round = 0; round < 20 && first() <= reached + 1; round++) {
    await writeThrough(world, leader)
  }
  expect(first()).toBeGreaterThan(reached + 1)
  expect(noteAt(member)?.body).toBe('one two three')
  world.network.healAll()
  expect(await world.until(() => reported.length === 3, 20_000)).toBe(true)
  expect(reported).toEqual(['applied', 'applied', 'applied'])
  const letters = noteAt(member)
    ?.body.replace(/[\u4e00-\u9fff]\n/g, '')
    .trimEnd()
  expect(letters).toBe(`${paste} two III`)
  await endWell(world)
})

test('seed 901114: an edit of a text that the disk cannot read back is rejected, and the device says why', async () => {
  // One verb in a million may fail: then a process may stop because of its disk.
  const over = { textsIdleMs: 50, snapshotEntries: 1, trailingEntries: 1, brokenVerb: 1 }
  const world = await openStory({ ...over, kind: 'anything' })
  const leader = await leaderOf(world)
  await writeThrough(world, leader)
  const { process, disk } = leader
  const evicted = () => [...(process?.machine.state.notes.values() ?? [])].find((n) => !isLoaded(n))
  expect(await world.until(() => evicted() !== undefined, 20_000)).toBe(true)
  const usual = disk.fault
  disk.fault = (call) => (call.verb === 'read' ? { kind: 'fail', failure: 'broken' } : usual(call))
  const id = evicted()?.id ?? ''
  let response = ''
  void process?.writes.edit(id, { pinned: true }, { ms: 0 }).then((outcome) => {
    response = outcome.ok ? outcome.value.state : outcome.error.kind
  })
  expect(await world.until(() => response !== '', 5_000)).toBe(true)
  expect(response).toBe('stopped')
  await world.run(10)
  expect([world.crashes, world.violations]).toEqual([1, []])
})

test('seed 1500008: a member removed during the final check is not required to hold files', async () => {
  const world = await openStory()
  const leader = await leaderOf(world)
  await writeThrough(world, leader)
  const [leaving] = others(world, leader)
  const store = leaving?.process?.store
  if (leaving === undefined || store === undefined) throw new Error('there are three')
  store.flush = () => {
    world.end(leaving) // its removal was still on its way when all was at rest
    return new Promise(() => undefined)
  }
  await rest(world)
  expect([leaving.process, world.violations]).toEqual([null, []])
})

test('seed 700822: the simulator destroys no device while the removal of another is undecided', async () => {
  const world = await openStory({ churn: 'asked' })
  const leader = await leaderOf(world)
  const [lost, leaving] = others(world, leader)
  if (lost === undefined || leaving === undefined) throw new Error('there are three')
  expect(mayLose(world, lost)).toBe(true)
  world.leaving.add(leaving.id)
  expect(mayLose(world, lost)).toBe(false)
})

test('seeds 803802826, 803813656, 803819779: a member that needs no snapshot reports its position to the leader', async () => {
  const world = await openStory({ snapshotEntries: 1_000, trailingEntries: 0 })
  const leader = await leaderOf(world)
  const [member] = others(world, leader)
  if (member === undefined) throw new Error('there are three')
  await writeThrough(world, leader)
  const id = BigInt(member.id)
  world.network.censor = (message) => (message.from === id ? null : message)
  await writeThrough(world, leader)
  const { replica } = world.process(leader.id)
  void replica.snapshot()
  await world.run(500)
  expect(member.process?.replica.applied).toBe(replica.applied)
  replica.reportUnreachable(id) // it falls back to the last index that it heard of
  await writeThrough(world, leader)
  await endWell(world)
})

test('seed 806400903: the end of the log is spared by a misdirected write also while the next segment is being made', () => {
  const last = 'wal/0000000020-0000000000001750'
  const next = 'wal/0000000021-0000000000002066.tmp'
  expect(growingSegment(['wal/0000000019-0000000000001730', last, next, 'wal/mark'])).toBe(last)
})

test.each([
  ['whose process was killed before its fsync', null],
  ['whose fsync failed (seed 807000355)', { kind: 'fail', failure: 'broken' }],
] as const)(
  'an edit %s is durable before the next incarnation reports it as saved',
  async (_how, fault) => {
    const world = await openStory({ brokenVerb: 1, killPercent: 100 })
    const leader = await leaderOf(world)
    await writeThrough(world, leader)
    isolate(world, leader)
    onSync(leader, fault)
    void typeAt(world, leader, ' unsynced')
    await world.run(100)
    const pending = async () => {
      world.start(leader)
      await world.until(() => leader.process?.isOpen === true, 5_000)
      return [...world.process(leader.id).proposer.pending]
        .map(({ document }) => document.text)
        .join()
    }
    world.end(leader, true)
    expect(await pending()).toContain('unsynced')
    const cut = leader.disk.crash(() => false)
    world.end(leader)
    leader.disk = cut
    expect(await pending()).toContain('unsynced')
  },
)

test('seed 806500831: data left in the cache by a failed fsync is rewritten before the next incarnation uses it', async () => {
  const world = await openStory({ brokenVerb: 1 })
  const leader = await leaderOf(world)
  const [member] = others(world, leader)
  if (member === undefined) throw new Error('there are three')
  await writeThrough(world, leader)
  await world.run(3_000)
  const usual = member.disk.fault
  member.disk.fault = (call) => {
    if (call.verb !== 'sync' || !call.name.startsWith('wal/0')) return usual(call)
    world.end(member, true)
    return { kind: 'fail', failure: 'broken' }
  }
  await writeThrough(world, leader)
  await world.until(() => member.process === null, 1_000)
  world.start(member)
  await writeThrough(world, leader)
  await world.run(3_000)
  world.crash(member, 1)
  await endWell(world)
})

test('seed 808100840: a deleted word of a purged note may be rescued twice, though its writer never received that note', () => {
  const history = new History()
  const { character = '' } = history.next(1, 0) ?? {}
  history.remove('note', character)
  expect(history.problems([character, character], () => false)).toHaveLength(1)
  history.purge('note', '')
  expect(history.problems([character, character], () => false)).toEqual([])
})

const namedSeeds: [number, string][] = [
  [809052485, 'the only founder is not removed while a joiner knows no other member'],
  [
    809016359,
    'states are compared when settled, also if the group advances while a paused member reloads its texts',
  ],
  [809071586, 'a merged line is not joined to the next by a live deletion of what it replaced'],
]

test.each(scaledList(namedSeeds))('seed %i: %s', async (seed) => {
  await runWorld('group', seed)
})
