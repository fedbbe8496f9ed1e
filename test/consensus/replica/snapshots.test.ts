import { expect, test } from 'vitest'
import type { ConfState } from '../../../src-main/consensus/raft/entry.ts'
import {
  emptyConfState,
  MemoryStorage,
} from '../../../src-main/consensus/raft/log/memory-storage.ts'
import { newMessage } from '../../../src-main/consensus/raft/message.ts'
import type { SnapshotReader, Transport } from '../../../src-main/consensus/replica/ports.ts'
import {
  heldBackFactor,
  type SnapshotLimits,
  Snapshots,
  urgentFactor,
} from '../../../src-main/consensus/replica/snapshots.ts'
import { DiskFailed } from '../../../src-main/storage/disk/disk.ts'
import { entriesOf, entryOf, snapshotOf, votersAlone } from '../../support/entries.ts'
import { ListMachine, MemoryJournal, quiet } from '../../support/replica-world.ts'

test('a long log makes the next snapshot due, but not without a new entry or while the log is needed', () => {
  const journal = Object.assign(new MemoryJournal(), { isLogLong: true })
  let isNeeded = false
  const needsLog = () => isNeeded
  const snapshots = new Snapshots({ journal, storage: new MemoryStorage(), needsLog })
  expect(snapshots.isDue).toBe(false)
  snapshots.onApplied([{ type: 'EntryNormal', term: 1, index: 1, data: null }])
  expect(snapshots.isDue).toBe(true)
  isNeeded = true
  expect(snapshots.isDue).toBe(false)
})

function sender(confState: ConfState, fresh: () => Promise<void> = async () => undefined) {
  const metadata = { index: 5, term: 1, confState }
  const reader: SnapshotReader = {
    metadata,
    size: 0,
    chunk: async () => new Uint8Array(0),
    async *records() {},
    close: async () => undefined,
  }
  const storage = new MemoryStorage()
  storage.applySnapshot({ data: null, metadata })
  const journal = new MemoryJournal()
  journal.openSnapshot = async () => reader
  const streams: ((arrived: boolean) => void)[] = []
  const transport: Transport = {
    send: () => undefined,
    // As the network does: an older stream to the same member gives way, and says so.
    sendSnapshot: (_message, _reader, settled) => {
      streams.at(-1)?.(false)
      streams.push(settled)
    },
  }
  const reports: boolean[] = []
  const failures: unknown[] = []
  let taken = 0
  const snapshots = new Snapshots({
    journal,
    transport,
    storage,
    log: quiet,
    limits: undefined,
    fresh: () => {
      taken++
      return fresh()
    },
    report: (_id, arrived) => reports.push(arrived),
    failed: (error) => failures.push(error),
  })
  const send = async (): Promise<void> => {
    snapshots.send(newMessage('MsgSnap', { to: 2n, from: 1n }))
    for (let turn = 0; turn < 5; turn++) await Promise.resolve()
  }
  return { send, streams, reports, failures, taken: () => taken }
}

test('a superseded snapshot stream is not reported to raft', async () => {
  const { send, streams, reports } = sender({ ...emptyConfState, voters: [1n, 2n] })
  await send()
  await send()
  expect(streams).toHaveLength(2)
  expect(reports).toEqual([])
  streams[1]?.(true)
  expect(reports).toEqual([true])
})

test.each([
  ['a voter', { voters: [1n, 2n] }, 0],
  ['a learner', { voters: [1n], learners: [2n] }, 0],
  ['an outgoing voter', { voters: [1n], votersOutgoing: [1n, 2n] }, 0],
  ['nobody', { voters: [1n] }, 1],
])(
  'a member that the newest snapshot names as %s gets it, any other a new one',
  async (_, confState, taken) => {
    const each = sender({ ...emptyConfState, ...confState })
    await each.send()
    expect([each.streams.length, each.taken()]).toEqual([1, taken])
  },
)

const unlimited: SnapshotLimits = {
  entries: Number.POSITIVE_INFINITY,
  bytes: Number.POSITIVE_INFINITY,
  trailingEntries: Number.POSITIVE_INFINITY,
  trailingBytes: Number.POSITIVE_INFINITY,
}

/** Has a log of ten entries of ten bytes each, and applied it. */
function acceptor(limits: Partial<SnapshotLimits>, needsLog = () => false) {
  const storage = new MemoryStorage()
  const data = new Uint8Array(10)
  const entries = entriesOf(1, ...Array<number>(10).fill(1)).map((entry) => ({ ...entry, data }))
  storage.append(entries)
  const journal = new MemoryJournal()
  const failures: unknown[] = []
  const snapshots = new Snapshots({
    journal,
    transport: { send: () => undefined, sendSnapshot: () => undefined },
    storage,
    log: quiet,
    limits: { ...unlimited, ...limits },
    needsLog,
    fresh: async () => undefined,
    report: () => undefined,
    failed: (error) => failures.push(error),
  })
  const machine = new ListMachine()
  const take = (index: number) => snapshots.take(index, votersAlone(1n), machine.freeze())
  return { snapshots, storage, journal, entries, failures, machine, take }
}

test.each<[string, Partial<SnapshotLimits>, readonly number[]]>([
  ['entries', { entries: 3 }, [0, 0, 0]],
  ['bytes', { bytes: 100 }, [90, 9, 1]],
])('a snapshot is due exactly at the threshold of %s, and then counts anew', async (...row) => {
  const [, limits, sizes] = row
  const { snapshots, take } = acceptor(limits)
  const due = sizes.map((size) => {
    snapshots.onApplied([{ ...entryOf(1, 1), data: new Uint8Array(size) }])
    return snapshots.isDue
  })
  expect(due).toEqual([false, false, true])
  await take(10)
  expect(snapshots.isDue).toBe(false)
})

test.each([
  ['all there is', {}, 1],
  ['so many entries', { trailingEntries: 3 }, 8],
  ['so many bytes', { trailingBytes: 20 }, 9],
  ['and not one more', { trailingBytes: 29 }, 9],
  ['all but the first', { trailingBytes: 99 }, 2],
  ['nothing', { trailingEntries: 0 }, 11],
])('behind a snapshot the log keeps %s', async (_, limits, first) => {
  const { storage, journal, entries, take } = acceptor(limits)
  journal.entries = [...entries]
  await take(10)
  expect([storage.snapshotMetadata().index, storage.firstIndex()]).toEqual([10, first])
  expect(journal.entries.map(({ index }) => index)).toEqual(
    entries.map(({ index }) => index).filter((index) => index >= first),
  )
})

/** From now on the disk takes no snapshot before the answer is called. */
function holdSnapshots(journal: MemoryJournal) {
  const save = journal.saveSnapshot.bind(journal)
  const saved: number[] = []
  let release = (): void => undefined
  const held = new Promise<void>((resolve) => {
    release = resolve
  })
  journal.saveSnapshot = async (...snapshot) => {
    saved.push(snapshot[0].index)
    await held
    return save(...snapshot)
  }
  return { saved, release: () => release() }
}

test('one snapshot is taken at a time, and none when nothing is new', async () => {
  const { snapshots, journal, entries, machine, take } = acceptor({ entries: 1 })
  const { saved, release } = holdSnapshots(journal)
  const state = () => snapshots.maybeTake(5, votersAlone(1n), machine)
  state()
  expect(saved).toEqual([])
  snapshots.onApplied(entries)
  state()
  await Promise.resolve()
  snapshots.onApplied(entries)
  state()
  const next = [take(5), take(10)]
  await Promise.resolve()
  expect(saved).toEqual([5])
  release()
  await Promise.all(next)
  expect(saved).toEqual([5, 10])
})

test('two snapshots requested in one turn are written one after the other', async () => {
  const { journal, take } = acceptor({ entries: 1 })
  const { saved, release } = holdSnapshots(journal)
  const both = [take(5), take(10)]
  await new Promise((resolve) => setImmediate(resolve))
  expect(saved).toEqual([5])
  release()
  await Promise.all(both)
  expect(saved).toEqual([5, 10])
})

test.each([10, 20])(
  'a local snapshot that finishes after a received one at %i replaced it changes nothing',
  async (index) => {
    const { journal, storage, take } = acceptor({ trailingEntries: 0 })
    const { release } = holdSnapshots(journal)
    const taken = take(10)
    await Promise.resolve()
    storage.applySnapshot(snapshotOf(7, index))
    release()
    await taken
    expect(storage.snapshotMetadata()).toMatchObject({ index, term: 7 })
    expect(storage.firstIndex()).toBe(index + 1)
  },
)

test('33 (etcd#2819): a snapshot on a full disk does not stop the member; a broken disk does', async () => {
  const nobody = { ...emptyConfState, voters: [1n] }
  const full = sender(nobody, () => Promise.reject(new DiskFailed('full', 'snap/1', 'no space')))
  await full.send()
  expect({ reports: full.reports, failures: full.failures }).toEqual({
    reports: [false],
    failures: [],
  })
  const broken = sender(nobody, () => Promise.reject(new DiskFailed('broken', 'snap/1', 'EIO')))
  await broken.send()
  expect({ reports: broken.reports, failures: broken.failures.length }).toEqual({
    reports: [],
    failures: 1,
  })
})

test.each([{ entries: 1 }, { bytes: 1 }])(
  'a log that must be retained is kept longer than %o, but not forever',
  (limits) => {
    const { snapshots } = acceptor(limits, () => true)
    const due = Array.from({ length: heldBackFactor }, () => {
      snapshots.onApplied([{ ...entryOf(1, 1), data: new Uint8Array(1) }])
      return snapshots.isDue
    })
    expect(due.indexOf(true)).toBe(heldBackFactor - 1)
  },
)

test.each([{ entries: 1 }, { bytes: 1 }])(
  'a held-back snapshot is urgent before it is due, by %o',
  (limits) => {
    const { snapshots } = acceptor(limits, () => true)
    const urgent = Array.from({ length: urgentFactor }, () => {
      snapshots.onApplied([{ ...entryOf(1, 1), data: new Uint8Array(1) }])
      return snapshots.isUrgent
    })
    expect(urgent.indexOf(true)).toBe(urgentFactor - 1)
    expect(snapshots.isDue).toBe(false)
  },
)
