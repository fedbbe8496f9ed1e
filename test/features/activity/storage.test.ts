/** The activity log on a simulated disk, with a fake membership. */
import { crc32 } from 'node:zlib'
import { expect, test } from 'vitest'
import {
  Activity,
  absenceMs,
  saveGapMs,
  updateGapMs,
} from '../../../src-main/features/activity/activity.ts'
import {
  ActivityFile,
  activityFile,
  fileBytesMax,
  linesMax,
  readActivity,
} from '../../../src-main/features/activity/activity-file.ts'
import { activityNotesMax } from '../../../src-shared/ipc/activity.ts'
import { ManualClock } from '../../network/transport/manual-clock.ts'
import { LyingDisk } from '../../support/lying-disk.ts'
import { noteId, noteIds, time } from './support.ts'

function start(disk: LyingDisk, index = 0, members: readonly object[] = []) {
  const clock = new ManualClock()
  const warnings: string[] = []
  const log = { warn: (line: string) => warnings.push(line) }
  const links = new Map<string, string>()
  const activity = new Activity({
    disk,
    clock,
    log,
    mirror: () => null,
    linkIn: async ([id], linkId) => links.get(`${id} ${linkId}`),
    changed: () => undefined,
  })
  const group = { members: new Map(), files: new Map(), confState: { voters: [] } }
  const machine = { index, state: { notes: new Map(), purged: new Map(), ...group } }
  const arrivals = { joining: [] as string[] }
  activity.follow({
    selfId: '1',
    machine,
    documents: new Map(),
    arrivals,
    roster: { members: () => members, isJoining: () => false },
    self: { failure: null, isRemoved: false, isClosed: false },
    files: { store: { lastFailure: () => null } },
  })
  const edit = (id: string, at: number, client = '7') => {
    const command = { kind: 'note.change', noteId: id, client }
    const note = { id, index: at, conflicts: [], seqs: {} }
    machine.index = at
    activity.onApplied({ kind: 'note', command, note, result: { kind: 'applied' } }, at)
  }
  /** Lets time pass, and waits for what that has started. */
  const pass = async (ms: number) => {
    clock.advance(ms)
    await activity.list()
  }
  return { activity, clock, machine, warnings, edit, pass, arrivals, links }
}

const event = (id: number) => ({
  id,
  kind: 'backup',
  since: time(id),
  at: time(id),
  device: null,
  reason: null,
  count: 1,
  notes: [],
})
const bytesOf = (disk: LyingDisk) => disk.read(activityFile, 0, fileBytesMax)
const idsOn = async (disk: LyingDisk) => (await readActivity(disk)).events.map(({ id }) => id)

async function diskWith(bytes: Uint8Array | string): Promise<LyingDisk> {
  const disk = new LyingDisk()
  await disk.makeDir('activity')
  await disk.write(activityFile, 0, Buffer.from(bytes))
  return disk
}

async function fileWith(events: readonly object[]) {
  const disk = new LyingDisk()
  const file = new ActivityFile(disk)
  await file.read()
  await file.save(events, events)
  return { disk, file }
}

test('a start and the edits of this device do not touch the disk', async () => {
  const disk = new LyingDisk()
  const { activity, clock, edit } = start(disk)
  edit(noteId(1), 1, '1')
  clock.advance(saveGapMs)
  await activity.close()
  expect(disk.calls).toBe(0)
})

test('a minute of typing elsewhere is written every five seconds, and never synced', async () => {
  const disk = new LyingDisk()
  const calls: string[] = []
  disk.fault = ({ verb }) => {
    calls.push(verb)
    return null
  }
  const { edit, pass } = start(disk)
  for (let key = 1; key <= 600; key++) {
    edit(noteId(1), key)
    await pass(100)
  }
  expect(calls.filter((verb) => verb === 'write')).toHaveLength(60_000 / saveGapMs)
  expect(calls.filter((verb) => verb.startsWith('sync'))).toEqual([])
})

test('entries that are applied again after a crash are not reported again', async () => {
  const disk = new LyingDisk()
  const first = start(disk)
  first.edit(noteId(1), 10)
  await first.activity.close()
  const { activity, clock, edit } = start(disk, 9)
  clock.jump(86_400_000)
  edit(noteId(1), 10)
  edit(noteId(2), 11)
  const { events } = await activity.list()
  expect(events.map(({ notes }) => notes)).toEqual([[noteId(2)], [noteId(1)]])
})

test('a snapshot reports what other devices changed since the last entry', async () => {
  const { activity, machine } = start(new LyingDisk(), 10)
  const put = (n: number, index: number, seqs: object, conflicts: object[] = []) =>
    machine.state.notes.set(noteId(n), { id: noteId(n), index, seqs, conflicts })
  put(1, 10, { 7: { index: 10 } })
  put(2, 12, { 7: { index: 11 }, 8: { index: 12 } }, [{ index: 12 }])
  put(3, 13, { 7: { index: 9 }, 1: { index: 13 } })
  machine.state.purged.set(noteId(4), { id: noteId(4), index: 14, client: '8' })
  machine.index = 14
  activity.onRestored()
  activity.onRestored()
  expect((await activity.list()).events.toReversed()).toMatchObject([
    { kind: 'arrived', device: '7', notes: [noteId(2)] },
    { kind: 'arrived', device: '8', notes: [noteId(2)] },
    { kind: 'conflict', notes: [noteId(2)] },
    { kind: 'deleted', device: '8', notes: [noteId(4)] },
  ])
})

test('events wait in memory while the disk is full', async () => {
  const disk = new LyingDisk()
  disk.capacity = 20
  const { activity, warnings, pass } = start(disk)
  for (const kind of ['backup', 'joined'] as const) {
    activity.record({ kind })
    await pass(updateGapMs)
    await pass(saveGapMs)
  }
  expect(warnings).toHaveLength(1)
  disk.capacity = Number.POSITIVE_INFINITY
  await activity.close()
  expect(await idsOn(disk)).toEqual([1, 2])
})

test('a changed byte or a torn end loses only the line that it is in', async () => {
  const bytes = await bytesOf((await fileWith([1, 2, 3].map(event))).disk)
  const lineLength = bytes.length / 3
  for (let at = 0; at < bytes.length; at++) {
    const line = Math.floor(at / lineLength) + 1
    const isLineEnd = (at + 1) % lineLength === 0
    for (const byte of [0, 0x0a, 0x7b, 0x7d, 0xff, bytes[at] ^ 1].filter((b) => b !== bytes[at])) {
      const damaged = await diskWith(Uint8Array.from(bytes).with(at, byte))
      expect(await idsOn(damaged)).toEqual([1, 2, 3].filter((id) => isLineEnd || id !== line))
    }
    const torn = await diskWith(bytes.subarray(0, at))
    const file = new ActivityFile(torn)
    const kept = await file.read()
    expect(kept).toEqual([1, 2, 3].filter((id) => (isLineEnd ? id <= line : id < line)).map(event))
    await file.save([event(4)], [...kept, event(4)])
    expect(await readActivity(torn)).toMatchObject({
      events: [...kept, event(4)],
      isDamaged: false,
    })
  }
})

test('the file is rewritten when it would exceed its lines, and the longest lines fit its size', async () => {
  const big = Number.MAX_SAFE_INTEGER
  const longest = {
    ...event(1),
    id: big,
    kind: 'arrived-directly',
    reason: 'unconfirmed',
    count: big,
    device: `${big}`,
    member: `${big}`,
    index: big,
    notes: noteIds(activityNotesMax),
  }
  const { disk, file } = await fileWith(Array(linesMax).fill(longest))
  expect(await readActivity(disk)).toMatchObject({ lines: linesMax, isDamaged: false })
  await file.save([longest], [longest])
  expect(await readActivity(disk)).toMatchObject({ lines: 1, events: [longest] })
})

test('only the end of an oversized file is read', async () => {
  const line = async (id: number) => bytesOf((await fileWith([event(id)])).disk)
  const disk = await diskWith(
    Buffer.concat([await line(1), Buffer.alloc(fileBytesMax), await line(2)]),
  )
  expect(await idsOn(disk)).toEqual([2])
})

const stored = (json: string) => `${crc32(json).toString(16).padStart(8, '0')} ${json}\n`

test('a line of version 1 is read', async () => {
  const disk = await diskWith(
    stored(
      '{"version":1,"id":4,"kind":"merged","since":"2026-05-03T04:10:00.000Z","at":"2026-05-03T04:11:00.000Z","device":"7","reason":null,"count":1,"notes":["00000000000000000000000000000001"],"member":"1","index":9}',
    ),
  )
  expect((await start(disk).activity.list()).events).toEqual([
    {
      id: 4,
      kind: 'merged',
      device: '7',
      reason: null,
      count: 1,
      notes: [noteId(1)],
      since: '2026-05-03T04:10:00.000Z',
      at: '2026-05-03T04:11:00.000Z',
    },
  ])
})

test('a line of version 3 is read, and shows its link while the note has it', async () => {
  const disk = await diskWith(
    stored(
      '{"version":3,"id":4,"kind":"link-changed","since":"2026-05-03T04:10:00.000Z","at":"2026-05-03T04:10:00.000Z","device":null,"reason":null,"count":1,"notes":["00000000000000000000000000000001"],"linkId":"64879f"}',
    ),
  )
  const { activity, links } = start(disk)
  const reported = {
    id: 4,
    kind: 'link-changed',
    device: null,
    reason: null,
    count: 1,
    notes: [noteId(1)],
    since: '2026-05-03T04:10:00.000Z',
    at: '2026-05-03T04:10:00.000Z',
  }
  expect((await activity.list()).events).toEqual([reported])
  links.set(`${noteId(1)} 64879f`, 'Plan')
  expect((await activity.list()).events).toEqual([{ ...reported, link: 'Plan' }])
})

test('the file of a newer release is left alone, and new events are still shown', async () => {
  const newer = stored('{"version":4,"what":"unknown"}')
  const disk = await diskWith(newer)
  const { activity } = start(disk)
  activity.record({ kind: 'backup' })
  expect((await activity.list()).total).toBe(1)
  await activity.close()
  expect(Buffer.from(await bytesOf(disk)).toString()).toBe(newer)
})

const self = { id: '1', isSelf: true, online: true }
const linksOf = async (activity: Activity) =>
  (await activity.list()).events.map(({ kind, device }) => `${device} ${kind}`)

test('a device that left while this one did not run is listed as offline after a start', async () => {
  const { disk } = await fileWith([{ ...event(1), kind: 'online', device: '7' }])
  const { activity, pass } = start(disk, 0, [self, { id: '7' }, { id: '8' }])
  await pass(absenceMs - 1)
  expect(await linksOf(activity)).toEqual(['7 online'])
  await pass(1)
  expect(await linksOf(activity)).toEqual(['7 offline', '7 online'])
})

test('a joining device does not go offline while it switches', async () => {
  const newcomer = { id: '7', online: true }
  const { activity, arrivals, pass } = start(new LyingDisk(), 0, [self, newcomer])
  await pass(updateGapMs)
  arrivals.joining = ['7']
  newcomer.online = false
  await pass(updateGapMs)
  arrivals.joining = []
  newcomer.online = true
  expect(await linksOf(activity)).toEqual(['7 online'])
})
