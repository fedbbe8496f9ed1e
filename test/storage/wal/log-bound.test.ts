import { expect, test } from 'vitest'
import { MemoryStorage } from '../../../src-main/consensus/raft/log/memory-storage.ts'
import type { Message } from '../../../src-main/consensus/raft/message.ts'
import type { Journal } from '../../../src-main/consensus/replica/ports.ts'
import { Replica } from '../../../src-main/consensus/replica/replica.ts'
import {
  snapshotBytes,
  snapshotEntries,
  trailingBytesMax,
  trailingEntriesMax,
} from '../../../src-main/consensus/replica/snapshots.ts'
import { makeRaft } from '../../../src-main/core/cluster/timing/raft-settings.ts'
import { segmentBytesMax } from '../../../src-main/storage/framing/limits.ts'
import { LyingDisk } from '../../support/lying-disk.ts'
import { ListMachine, quiet } from '../../support/replica-world.ts'
import { seededRandom } from '../../support/seeded-random.ts'
import { hardState, opened } from './support/opening.ts'

/** Everything a sixty-fourth of the real size: segments, snapshots, what trails behind them, and the bound. */
const scale = 64
const logBytesMax = (64 * 1024 * 1024) / scale
const limits = {
  entries: Math.floor(snapshotEntries / scale),
  bytes: snapshotBytes / scale,
  trailingEntries: Math.floor(trailingEntriesMax / scale),
  trailingBytes: trailingBytesMax / scale,
}
const voters = [1n, 2n, 3n]
const confState = {
  voters,
  learners: [],
  votersOutgoing: [],
  learnersNext: [],
  autoLeave: false,
}

/** Its state is one short line, so that the bound is the 64 MiB and not twice the state. */
class SmallMachine extends ListMachine {
  override async apply(entries: Parameters<ListMachine['apply']>[0]): Promise<void> {
    await super.apply(entries)
    this.applied = this.applied.slice(-1).map((text) => text.slice(0, 20))
  }
}

interface Station {
  readonly disk: LyingDisk
  readonly journal: Journal
  readonly replica: Replica
}

async function stationOf(id: bigint, send: (message: Message) => void): Promise<Station> {
  const disk = new LyingDisk()
  const { journal } = await opened(disk, { segmentBytesMax: segmentBytesMax / scale })
  const metadata = { index: 1, term: 1, confState }
  await journal.saveSnapshot(metadata, { records: () => [] }, 0)
  await journal.save(hardState(1, 1), [])
  const storage = new MemoryStorage()
  storage.applySnapshot({ data: null, metadata })
  storage.setHardState(hardState(1, 1))
  const random = seededRandom(Number(id))
  const raw = makeRaft({ id: `${id}`, storage, applied: 1, random, log: quiet, founder: null })
  const replica = new Replica({
    raw,
    storage,
    ports: {
      journal,
      transport: { send, sendSnapshot: (_message, _reader, settled) => settled(false) },
      machine: new SmallMachine(),
      log: quiet,
    },
    events: {
      changed: () => undefined,
      blocked: () => undefined,
      halted: (error) => expect.fail(error.message),
    },
    nonce: random.bytes(8),
    confState,
    applied: 1,
    snapshotLimits: limits,
  })
  replica.start()
  return { disk, journal, replica }
}

async function logBytesOf({ disk }: Station): Promise<number> {
  const files = (await disk.list('wal')).filter(({ name }) => /^\d/.test(name))
  return files.reduce((sum, { size }) => sum + size, 0)
}

test.each([
  ['long', 16_000, 350],
  ['short', 40, 2_600],
])(
  'the log stays below 64 MiB while a device is away forever: %s entries',
  async (_, bytes, count) => {
    const stations = new Map<bigint, Station>()
    const send = (message: Message): void => {
      setImmediate(() => stations.get(message.to)?.replica.receive(message)) // the third hears nothing
    }
    for (const id of [1n, 2n]) stations.set(id, await stationOf(id, send))
    const leader = stations.get(1n)
    const follower = stations.get(2n)
    if (leader === undefined || follower === undefined) throw new Error('both are there')
    leader.replica.campaign()
    let largest = 0
    let written = 0
    for (let n = 0; n < count;) {
      if (!leader.replica.propose(new Uint8Array(bytes).fill(n)).ok) {
        await new Promise((resolve) => setImmediate(resolve)) // not elected yet
        continue
      }
      n += 1
      written += bytes + 80
      const needed = n + 1
      while (n % 10 === 0 && follower.replica.applied < needed) {
        for (const { replica } of stations.values()) replica.tick()
        await new Promise((resolve) => setImmediate(resolve))
      }
      for (const station of stations.values())
        largest = Math.max(largest, await logBytesOf(station))
    }
    expect(largest).toBeLessThan(logBytesMax)
    expect(written).toBeGreaterThan(bytes > 1000 ? 5 * logBytesMax : 5 * limits.entries * 80)
    const snapshots = (await leader.disk.list('snap')).length
    expect(snapshots).toBeGreaterThan(0)
    expect(snapshots).toBeLessThanOrEqual(3) // two that count, and the one that is being written
    for (const { replica, journal } of stations.values()) {
      await replica.stop()
      await journal.close()
    }
  },
)
