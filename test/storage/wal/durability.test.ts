/** The guarantees of a save under any faults: it is atomic, ordered, and acknowledged only when durable. */
import { expect, test } from 'vitest'
import { LyingDisk } from '../../support/lying-disk.ts'
import { entries, entry, hardState, metadata, opened, state } from './support/opening.ts'

const segment = 'wal/0000000001-0000000000000001'

function turn(): Promise<void> {
  return new Promise((resolve) => setImmediate(resolve))
}

function gate(): { readonly held: Promise<void>; open(): void } {
  let open = (): void => undefined
  const held = new Promise<void>((resolve) => {
    open = resolve
  })
  return { held, open }
}

test('a vote is persisted without any entry', async () => {
  const disk = new LyingDisk()
  const { journal } = await opened(disk)
  await journal.save(hardState(3, 0, 7n), [])
  expect((await opened(disk.crash(() => false))).recovered.hardState).toEqual(hardState(3, 0, 7n))
})

test('the last vote of a turn wins, and a save without a vote keeps it', async () => {
  const disk = new LyingDisk()
  const { journal } = await opened(disk)
  await Promise.all([
    journal.save(hardState(3, 0, 7n), []),
    journal.save(hardState(4, 0, 8n), entries(1, 1)),
    journal.save(null, entries(2, 2)),
  ])
  const { recovered } = await opened(disk.crash(() => false))
  expect(recovered.hardState).toEqual(hardState(4, 0, 8n))
  expect(recovered.entries).toEqual(entries(1, 2))
})

test('an entry of a later term without hard state restores that term with no vote', async () => {
  const disk = new LyingDisk()
  const { journal } = await opened(disk)
  await journal.save(hardState(1, 2, 7n), entries(1, 2))
  await journal.save(null, entries(3, 3, 3))
  expect((await opened(disk.crash(() => false))).recovered.hardState).toEqual(hardState(3, 2))
})

test('[J1] saving entries again after a snapshot of the whole log truncates nothing', async () => {
  const disk = new LyingDisk()
  const { journal } = await opened(disk)
  await journal.save(hardState(1, 9), entries(1, 9))
  await journal.saveSnapshot(metadata(9), state({ a: 'nine' }), 0)
  await journal.save(null, entries(5, 6))
  await journal.save(null, entries(7, 10))
  const { recovered, notices } = await opened(disk.crash(() => false))
  expect(recovered).toMatchObject({ snapshot: metadata(9), entries: entries(10, 10) })
  expect(notices).toEqual([])
})

test('[J6] later requests do not overtake a batch that hit a full disk', async () => {
  const disk = new LyingDisk()
  const { journal } = await opened(disk)
  const { held, open } = gate()
  let writes = 0
  disk.fault = async ({ verb, name }) => {
    if (verb !== 'write' || name !== segment || ++writes > 1) return null
    await held
    return { kind: 'fail', failure: 'full' }
  }
  const first = journal.save(null, entries(1, 2))
  await turn()
  const saves = Promise.allSettled([first, journal.save(null, entries(3, 3))])
  open()
  const rejected = { status: 'rejected', reason: { failure: 'full' } }
  expect(await saves).toMatchObject([rejected, rejected])
  await journal.save(null, entries(1, 3))
  expect((await opened(disk.crash(() => false))).recovered.entries).toEqual(entries(1, 3))
})

test.each([1, 2, 3])(
  '[J6] remains of a write on a full disk are truncated before the next, even after %d failed attempts',
  async (times) => {
    const disk = new LyingDisk()
    const { journal } = await opened(disk)
    await journal.save(null, entries(1, 2))
    disk.fault = ({ verb, name }) => {
      if (name !== segment) return null
      if (verb === 'truncate') return { kind: 'fail', failure: 'full' }
      return verb === 'write' ? { kind: 'short', bytes: 700 } : null
    }
    const long = [entry(3, 1, 'too long '.repeat(100))]
    for (let tries = 0; tries < times; tries++) {
      await expect(journal.save(null, long)).rejects.toMatchObject({ failure: 'full' })
    }
    disk.fault = () => null
    await journal.save(null, entries(3, 3))
    for (const after of [disk.copy(), disk.crash(() => false)]) {
      const { recovered, notices } = await opened(after)
      expect(recovered.entries).toEqual(entries(1, 3))
      expect(notices).toEqual([])
    }
  },
)

test('[J5] a save in flight is not acknowledged when another disk operation fails', async () => {
  const disk = new LyingDisk()
  const { journal } = await opened(disk)
  await journal.save(hardState(1, 9), entries(1, 9))
  const snapshotSync = gate()
  const logSync = gate()
  disk.fault = async ({ verb, name }) => {
    if (verb !== 'sync') return null
    const isSnapshot = name.startsWith('snap/')
    await (isSnapshot ? snapshotSync : logSync).held
    return isSnapshot ? { kind: 'fail', failure: 'broken' } : null
  }
  const snapshot = journal.saveSnapshot(metadata(9), state({ a: '1' }), 9)
  await turn()
  const save = journal.save(null, entries(10, 10))
  save.catch(() => undefined)
  await turn()
  snapshotSync.open()
  await expect(snapshot).rejects.toThrow('sync fails')
  logSync.open()
  await expect(save).rejects.toThrow('sync fails')
})

test('[J7] the state recovered after a kill at any point survives a power cut', async () => {
  for (let k = 1; k <= 40; k++) {
    const disk = new LyingDisk()
    const killed = await opened(disk, { segmentBytesMax: 1 }) // each batch fills a segment
    const from = disk.calls
    disk.fault = ({ number }) => (number >= from + k ? new Promise(() => undefined) : null)
    const work = async (): Promise<void> => {
      for (let n = 1; n <= 3; n++) await killed.journal.save(hardState(1, n), entries(n, n))
      await killed.journal.saveSnapshot(metadata(2), state({ a: 'two' }), 0)
      await killed.journal.save(null, entries(4, 4))
    }
    work().catch(() => undefined)
    await turn()
    disk.fault = () => null // the same machine goes on
    const { journal, recovered } = await opened(disk)
    const last = recovered.entries.at(-1)?.index ?? recovered.snapshot?.index ?? 0
    const next = entries(last + 1, last + 1)
    await journal.save(null, next)
    const after = await opened(disk.crash(() => false))
    expect(after.recovered.snapshot, `call ${k}`).toEqual(recovered.snapshot)
    expect(after.recovered.entries, `call ${k}`).toEqual([...recovered.entries, ...next])
  }
})
