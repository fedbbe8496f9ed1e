import { expect, test } from 'vitest'
import { MemoryStorage } from '../../../src-main/consensus/raft/log/memory-storage.ts'
import { newMessage } from '../../../src-main/consensus/raft/message.ts'
import {
  heldMessagesMax,
  LogComparison,
  sentSamplesMax,
} from '../../../src-main/core/cluster/forks/log-comparison.ts'
import {
  contradictsMarks,
  historiesMax,
  markLog,
  marksMax,
} from '../../../src-main/core/cluster/forks/log-marks.ts'
import {
  contradictsSamples,
  LogSamples,
  readLogSamples,
  samplesFile,
  samplesMax,
  tailSamplesMax,
} from '../../../src-main/core/cluster/forks/log-samples.ts'
import { applyNote } from '../../../src-main/logic/replicated/apply.ts'
import { newState } from '../../../src-main/logic/replicated/state.ts'
import { Peers } from '../../../src-main/network/transport/peer-requests.ts'
import { writeAll } from '../../../src-main/storage/disk/durable.ts'
import { fail } from '../../../src-shared/basics/outcome.ts'
import { turns } from '../../app/support/desk.ts'
import { ManualClock } from '../../network/transport/manual-clock.ts'
import { LyingDisk } from '../../support/lying-disk.ts'

const silent = { debug() {}, info() {}, warn() {}, error() {} }

/** An entry: `NOTE CLIENT SECOND` creates or retitles a note, `purge NOTE` deletes it, and a number is the first of that term. */
type Line = string | number

/** A device that has applied `lines`, and has only stored `unapplied`. */
function logOf(lines: readonly Line[], { disk = new LyingDisk(), unapplied = [] } = {}) {
  const state = newState()
  const steps = new Map<string, object[]>()
  const storage = new MemoryStorage()
  let term = 0
  for (const [at, line] of [...lines, ...unapplied].entries()) {
    if (typeof line === 'number') term = line
    storage.append([{ type: 'EntryNormal', index: at + 1, term, data: Buffer.from(String(line)) }])
  }
  const samples = new LogSamples({
    disk,
    clock: new ManualClock(),
    log: silent,
    stored: [],
    storage,
  })
  for (const [at, line] of lines.entries()) {
    const position = { index: at + 1, term: storage.term(at + 1).value }
    samples.onApplied(position)
    if (typeof line === 'number') continue
    const command = commandOf(state, line)
    expect(applyNote(state, command, position).result).toMatchObject({ kind: 'applied' })
    const step = { kind: 'step', ...position, command }
    steps.set(command.noteId, [...(steps.get(command.noteId) ?? []), step])
  }
  const frames = async (id) => steps.get(id) ?? []
  return { state, samples, storage, index: lines.length, frames }
}

function commandOf(state, line: string) {
  const [name, client = '1', second = '0'] = line.replace('purge ', '').split(' ')
  const noteId = name.padStart(32, '0')
  const note = state.notes.get(noteId)
  const seq = (note?.seqs[client]?.seq ?? 0) + 1
  const header = { noteId, client, seq, at: new Date(Number(second) * 1_000).toISOString() }
  if (line.startsWith('purge')) return { kind: 'note.purge', ...header }
  if (note !== undefined) return { kind: 'note.title', ...header, title: line, before: note.title }
  return {
    kind: 'note.create',
    ...header,
    title: null,
    body: '',
    tags: [],
    fields: {},
    origin: null,
  }
}

const common = [1, 'a 1 1', 'b 2 2', 'a 1 3']
const marksOf = ({ state, index }) => markLog(state, index)

test('a log is not contradicted by one that it continues, or that continues it', async () => {
  const lines = [...common, 2, 'a 1 4', 'c 2 5', 'a 2 6', 'purge b', 3, 4, 'a 1 7', 'purge a']
  const logs = lines.map((_, at) => logOf(lines.slice(0, at + 1)))
  for (const one of logs) {
    for (const other of logs) {
      expect(await contradictsMarks(one, marksOf(other))).toBe(false)
      expect(contradictsSamples(one.samples.upTo(99), other.samples.upTo(99))).toBe(false)
    }
  }
})

test.each([
  ['a note that it lacks', ['c 2 4'], ['a 1 4', 'a 1 5']],
  ['an edit that it lacks', ['b 2 4'], ['a 1 4', 'a 1 5']],
  ['another edit at the same index', ['a 1 4'], ['a 1 5']],
  ['an edit of another device in a note that it has changed since', ['a 2 4'], ['a 1 5', 'a 1 6']],
  ['an edit whose seq it has used again', ['a 1 4'], ['a 1 5', 'a 1 6']],
  ['a permanent deletion that it lacks', ['purge b'], ['a 1 4']],
  ['a note that it has created later', ['c 1 4'], ['a 1 5', 'c 1 4']],
])('the marks show a log %s', async (_, theirs, ours) => {
  const other = marksOf(logOf([...common, ...theirs]))
  expect(await contradictsMarks(logOf([...common, ...ours]), other)).toBe(true)
})

test('the marks show an attachment and a member that a log lacks', async () => {
  const files = logOf([...common, 2])
  const members = logOf([...common, 2])
  files.state.files.set('a.png', { changedAt: 5, hash: 'f' })
  members.state.members = new Map([['3', { changedAt: 5 }]])
  for (const other of [files, members]) {
    expect(await contradictsMarks(other, marksOf(other))).toBe(false)
    expect(await contradictsMarks(logOf([...common, 2]), marksOf(other))).toBe(true)
  }
})

test.each(['gap', 'start'])('a history with a %s over a mark proves nothing', async (kind) => {
  const ours = logOf([...common, 'a 1 5', 'a 1 6'])
  const frames = async (id) => [{ kind, index: 5 }, (await ours.frames(id)).at(-1)]
  const other = marksOf(logOf([...common, 'a 1 4']))
  expect(await contradictsMarks({ ...ours, frames }, other)).toBe(false)
})

test(`a comparison has the newest ${marksMax} marks, and reads ${historiesMax} histories`, async () => {
  const notes = Array.from({ length: 5 * marksMax }, (_, at) => `${at + 1} 1`)
  const { marks } = marksOf(logOf([1, ...notes]))
  expect([marks.length, marks[0].index]).toEqual([marksMax, notes.length + 1])
  const ours = logOf([1, ...notes, ...notes.map((line) => `${line} 9`)])
  const read: string[] = []
  const frames = (id) => read.push(id) && ours.frames(id)
  expect(await contradictsMarks({ ...ours, frames }, { index: notes.length + 1, marks })).toBe(
    false,
  )
  expect(read).toHaveLength(historiesMax)
})

test('the samples are a term’s first and last entry, and those at doubling distances', () => {
  const edits = Array.from({ length: 10 }, (_, at) => `a 1 ${at}`)
  const { samples } = logOf([1, ...edits, 2, 'b 1'])
  expect(samples.upTo(99).map(([index]) => index)).toEqual([1, 2, 3, 5, 9, 11, 12, 13])
})

test.each([
  ['went on in a term that has ended', ['a 1 4', 'a 1 5', 'a 1 6'], [2, 'a 1 7']],
  ['has other entries of the same term', [2, 'a 1 4'], [2, 'a 1 5', 'a 1 6']],
  ['begins a term elsewhere', [2, 'a 1 4'], ['a 1 5', 'a 1 6', 2]],
  ['has a term that was skipped', [2, 'a 1 4'], [3, 'a 1 4']],
])('the samples show a log that %s', (_, theirs, ours) => {
  const one = logOf([...common, ...ours]).samples.upTo(99)
  const other = logOf([...common, ...theirs]).samples.upTo(99)
  expect([contradictsSamples(one, other), contradictsSamples(other, one)]).toEqual([true, true])
})

test(`the newest ${samplesMax} samples outlast a restart, and damaged ones count as none`, async () => {
  const disk = new LyingDisk()
  await disk.makeDir('identity')
  const terms = Array.from({ length: samplesMax + 1 }, (_, at) => at + 1)
  await logOf(terms, { disk }).samples.close()
  const stored = await readLogSamples(disk)
  expect([stored.length, stored[0][0]]).toEqual([samplesMax, 2])
  const text = String(disk.files().get(samplesFile.path))
  await writeAll(disk, samplesFile.path, 0, Buffer.from(text.replace('[2,2,', '[2,3,')))
  expect(await readLogSamples(disk)).toEqual([])
})

interface Side {
  readonly lines: readonly Line[]
  readonly unapplied?: readonly Line[]
  readonly backing?: string
  /** Its applied entries are still in its log. */
  readonly isUncompacted?: boolean
}

/** Two connected devices without histories, as after a snapshot. */
function meeting(...sides: Side[]) {
  const world = { isLinked: false, isCut: false, isBusy: false, sessions: ['a', 'a'], sent: [] }
  const devices = sides.map((side, self) => {
    const { lines, unapplied, backing = 'none', isUncompacted } = side
    const device = { log: logOf(lines, { unapplied }), delivered: [], isOutvoted: false }
    if (!isUncompacted) device.log.storage.compact(lines.length)
    const peers = new Peers({
      online: () => [String(1 - self)],
      request: async (to, name, body) => {
        if (world.isCut) return fail({ kind: 'lost' })
        if (world.isBusy) return fail({ kind: 'rejected', error: { kind: 'busy' } })
        world.sent.push(body)
        // Both learn of a link before a request arrives on it.
        await Promise.resolve()
        const response = await devices[Number(to)].peers.handle(String(self), name, body)
        return response.ok ? response : fail({ kind: 'rejected', error: response.error })
      },
    })
    const logs = new LogComparison({
      selfId: String(self),
      peers,
      terms: { term: () => fail('compacted'), snapshotMetadata: () => ({ index: 0, term: 0 }) },
      samples: {
        upTo: (index) => device.log.samples.upTo(index),
        tailFrom: (index) => device.log.samples.tailFrom(index),
        hasRivalOf: (samples) => device.log.samples.hasRivalOf(samples),
        offer: (samples) => device.log.samples.offer(samples),
      },
      local: () => ({ ...device.log, frames: async () => [] }),
      backing: () => backing,
      sessionOf: (id) => world.sessions[Number(id)],
      deliver: (message) => device.delivered.push(message.commit),
      matched: () => undefined,
      outvoted: () => {
        device.isOutvoted = true
      },
    })
    return Object.assign(device, { peers, logs })
  })
  const tick = async () => {
    for (const [self, { logs }] of devices.entries()) {
      if (world.isLinked) logs.tick()
      else logs.onPresence(String(1 - self), true)
    }
    world.isLinked = true
    await turns()
  }
  return { world, devices, tick }
}

const heartbeat = (commit: number) => newMessage('MsgHeartbeat', { from: 1n, commit })
const atWork = [...common, 2, 'a 1 4']
const atHome = [...common, 2, 'a 1 5', 'a 1 6']

test(`[E34] up to ${heldMessagesMax} messages wait for the comparison, which is repeated until it is answered`, async () => {
  const { world, devices, tick } = meeting({ lines: common }, { lines: atHome })
  const [{ logs, delivered }] = devices
  world.isCut = true
  await tick()
  const commits = Array.from({ length: heldMessagesMax + 1 }, (_, at) => at)
  for (const commit of commits) expect(logs.holds(heartbeat(commit))).toBe(true)
  await tick()
  expect(delivered).toEqual([])
  world.isCut = false
  await tick()
  expect(delivered).toEqual(commits.slice(0, heldMessagesMax))
  expect(logs.holds(heartbeat(0))).toBe(false)
})

test('[E34] a busy peer is asked again, and not taken for a release that cannot compare', async () => {
  const { world, devices, tick } = meeting({ lines: atWork }, { lines: atHome })
  const [{ logs }] = devices
  world.isBusy = true
  await tick()
  expect([logs.isMatched('1'), await logs.mayReplaceFrom('1')]).toEqual([false, false])
  world.isBusy = false
  await tick()
  expect(devices[0].isOutvoted).toBe(true)
})

test('[E34] logs are compared again after a lost link, and after a restart of the peer', async () => {
  const { world, devices, tick } = meeting({ lines: common }, { lines: atHome })
  const [{ logs }] = devices
  await tick()
  logs.onPresence('1', false)
  world.isLinked = false
  expect(logs.isMatched('1')).toBe(false)
  await tick()
  expect(logs.isMatched('1')).toBe(true)
  world.sessions[1] = 'b'
  expect(logs.isMatched('1')).toBe(false)
})

test.each([
  ['the shorter log', 'none', 'none', [true, false]],
  ['the log without a majority', 'majority', 'none', [false, true]],
  ['a sole voter', 'none', 'itself', [false, true]],
])('[E34] of two forked logs, %s gives way', async (_, work, home, expected) => {
  const { devices, tick } = meeting(
    { lines: atWork, backing: work },
    { lines: atHome, backing: home },
  )
  devices[0].logs.holds(heartbeat(1))
  await tick()
  expect(devices.map(({ isOutvoted }) => isOutvoted)).toEqual(expected)
  expect([devices[0].logs.isMatched('1'), devices[1].logs.isMatched('0')]).toEqual([false, false])
  expect(devices[0].delivered).toEqual([])
})

test('[E34] of two forked logs of one length, exactly one gives way', async () => {
  const { devices, tick } = meeting({ lines: atWork }, { lines: atHome.slice(0, -1) })
  await tick()
  expect(devices.filter(({ isOutvoted }) => isOutvoted)).toHaveLength(1)
})

const elected = [...common, 2]
const alike = ['a 1 4', 'a 1 5']

test.each([
  ['has applied and compacted', ['purge b'], { lines: atHome }],
  ['has only stored too', ['purge b'], { lines: elected, unapplied: ['a 1 5'] }],
  [
    'has applied between two samples',
    [...alike, 'purge b'],
    { lines: [...elected, ...alike, 'a 1 6', 'a 1 7'], isUncompacted: true },
  ],
])(
  '[E34] an entry that is only stored shows a fork if the other %s another of its index and term',
  async (_, unapplied, other) => {
    const { devices, tick } = meeting({ lines: elected, unapplied }, other)
    devices[0].logs.holds(heartbeat(6))
    await tick()
    expect(devices.map(({ isOutvoted }) => isOutvoted)).toEqual([true, false])
    expect([devices[0].logs.isMatched('1'), devices[1].logs.isMatched('0')]).toEqual([false, false])
    expect(devices[0].delivered).toEqual([])
  },
)

test.each([
  ['has applied', { lines: [...elected, ...alike] }],
  ['has not got', { lines: common }],
  ['has replaced in a later term', { lines: [...elected, 3, 'purge b'], isUncompacted: true }],
  ['has replaced and compacted', { lines: [...elected, 'a 1 4', 3, 'purge b'] }],
  ['is about to replace', { lines: common, unapplied: [3, 'purge b'] }],
])('[E34] entries that are only stored show no fork if the other %s them', async (_, other) => {
  const { devices, tick } = meeting({ lines: common, unapplied: [2, ...alike] }, other)
  await tick()
  expect([devices[0].logs.isMatched('1'), devices[1].logs.isMatched('0')]).toEqual([true, true])
})

test(`a comparison has ${tailSamplesMax} entries from the last applied one on`, async () => {
  const unapplied = Array.from({ length: tailSamplesMax }, (_, at) => `a 1 ${at}`)
  const { world, devices, tick } = meeting(
    { lines: common, unapplied, isUncompacted: true },
    { lines: common },
  )
  await tick()
  const [{ tail }] = world.sent
  expect([tail.length, tail[0][0]]).toEqual([tailSamplesMax, common.length])
  expect(devices[0].logs.isMatched('1')).toBe(true)
})

test('[E34] no snapshot replaces a log that has forked since the two connected', async () => {
  const { devices, tick } = meeting({ lines: common }, { lines: atHome })
  const [work] = devices
  await tick()
  work.log = logOf(atWork)
  expect(await work.logs.mayReplaceFrom('1')).toBe(false)
  expect(work.isOutvoted).toBe(true)
})

test(`a snapshot brings the samples that it covers, and the newest ${sentSamplesMax} are compared`, async () => {
  const terms = Array.from({ length: sentSamplesMax }, (_, at) => at + 3)
  const { world, devices, tick } = meeting({ lines: common }, { lines: [...atHome, ...terms] })
  const [work, home] = devices
  expect(await work.logs.mayReplaceFrom('1')).toBe(true)
  work.log.samples.onRestored(6)
  expect(work.log.samples.upTo(99)).toEqual(home.log.samples.upTo(6))
  await tick()
  expect(world.sent.at(-1).samples).toEqual(home.log.samples.upTo(99).slice(-sentSamplesMax))
})
