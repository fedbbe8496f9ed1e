/** Repairs at startup: made at once or as soon as the disk allows it, and durable. */
import { expect, test } from 'vitest'
import { replaceFile } from '../../../src-main/storage/disk/durable.ts'
import {
  quarantinedFilesMax,
  reserveBytes,
  tornSectorBytes,
} from '../../../src-main/storage/framing/limits.ts'
import { withRoom } from '../../../src-main/storage/wal/reserve.ts'
import { LyingDisk } from '../../support/lying-disk.ts'
import { entries, entry, open, openError, opened } from './support/opening.ts'

const segment = 'wal/0000000001-0000000000000001'

/** Power went in a long save behind entries 1 to 3. */
async function torn(sectorBytes = 512, length?: number): Promise<LyingDisk> {
  const disk = new LyingDisk(sectorBytes)
  const { journal } = await opened(disk)
  await journal.save(null, entries(1, 3))
  return cutInSave(disk, journal, 4, length)
}

function usedOn(disk: LyingDisk): number {
  return [...disk.files().values()].reduce((sum, file) => sum + file.length, 0)
}

async function cutInSave(
  disk: LyingDisk,
  journal: Awaited<ReturnType<typeof opened>>['journal'],
  index: number,
  length = 2_000,
): Promise<LyingDisk> {
  disk.fault = ({ verb }) => (verb === 'sync' ? { kind: 'cut' } : null)
  await expect(journal.save(null, [entry(index, 1, 'x'.repeat(length))])).rejects.toThrow()
  return disk.crash((n) => n % 2 === 0)
}

test('[scenario 33] a torn tail that could not be cut at the start is cut before the first save', async () => {
  const disk = await torn()
  disk.isReadOnly = true
  const { journal, notices } = await opened(disk)
  expect(notices.map(({ kind }) => kind)).toEqual(['torn-tail', 'not-repaired'])
  disk.isReadOnly = false
  await journal.save(null, entries(4, 4))
  const again = await opened(disk.crash(() => false))
  expect(again.recovered.entries).toEqual(entries(1, 4))
  expect(again.notices).toEqual([])
})

test('[scenario 33] without any room for its copy a torn tail is cut all the same', async () => {
  const disk = await torn()
  disk.tamper('wal/reserve', null)
  disk.capacity = usedOn(disk) - 2_000
  const { notices } = await opened(disk)
  expect(notices.map(({ kind }) => kind)).toEqual(['torn-tail', 'reserve-repaired'])
  expect([...disk.files().keys()].some((name) => name.startsWith('set-aside/'))).toBe(false)
  expect((await opened(disk)).notices.map(({ kind }) => kind)).toEqual(['reserve-repaired'])
})

test('[scenario 29] remains of a truncated tail never mix with the next save', async () => {
  const found = await torn(tornSectorBytes)
  for (let seed = 0; seed < 64; seed++) {
    const disk = found.copy()
    const { journal } = await opened(disk)
    disk.fault = ({ verb }) => (verb === 'sync' ? { kind: 'cut' } : null)
    await expect(journal.save(null, [entry(4, 2, 'y'.repeat(900))])).rejects.toThrow('power')
    const outcome = await open(disk.crash((n) => ((seed >> (n % 6)) & 1) === 1))
    expect(outcome.ok ? 'opened' : outcome.error).toBe('opened')
  }
})

test('only the newest quarantined tails are kept', async () => {
  let disk = new LyingDisk()
  const retained: string[] = []
  for (let n = 1; n <= quarantinedFilesMax + 4; n++) {
    const { journal } = await opened(disk)
    await journal.save(null, [entry(n, 1, 'y'.repeat(100))])
    disk = await cutInSave(disk, journal, n + 1)
    await opened(disk)
    const quarantined = (await disk.list('set-aside')).map(({ name }) => name)
    const fresh = quarantined.filter((name) => !retained.includes(name))
    expect(fresh).toHaveLength(1)
    retained.push(...fresh)
    expect(quarantined.sort()).toEqual(retained.slice(-quarantinedFilesMax).sort())
  }
  expect(disk.files().get(segment)?.length).toBeGreaterThan(1000) // their places have three digits, then four
})

test('seed 801361410: a power cut during a start does not exceed the limit of quarantined tails', async () => {
  const found = await torn()
  for (let n = 1; n <= quarantinedFilesMax; n++) {
    found.tamper(`set-aside/0000000001-0000000000000001-${n}`, new Uint8Array(9))
  }
  let calls = 0
  for (let at = 0; at <= calls; at++) {
    const disk = found.copy()
    calls = 0
    disk.fault = () => (calls++ === at ? { kind: 'cut' } : null)
    await open(disk).catch(() => undefined)
    const left = disk.crash(() => true)
    const quarantined = [...left.files().keys()].filter((name) => name.startsWith('set-aside/'))
    expect(quarantined.length).toBeLessThanOrEqual(quarantinedFilesMax)
  }
  expect(calls).toBeGreaterThan(10)
})

test('[scenario 34] a start whose first sync fails is rejected, even if the error says that the disk is full', async () => {
  for (const failure of ['broken', 'full'] as const) {
    const disk = await torn()
    disk.fault = ({ verb }) => (verb === 'sync' ? { kind: 'fail', failure } : null)
    expect(await openError(disk)).toMatchObject({ kind: 'disk', file: segment })
  }
})

test('a kill at any call of a start that cuts a long torn tail on a full disk leaves room for the next start', async () => {
  const found = await torn(512, 3 * reserveBytes)
  const capacity = usedOn(found)
  const start = async (disk: LyingDisk) => {
    await withRoom(disk, () => replaceFile(disk, 'settings.json', new Uint8Array(200)))
    return opened(disk)
  }
  let calls = 0
  for (let at = 0; at <= calls; at++) {
    const disk = Object.assign(found.copy(), { capacity })
    calls = 0
    disk.fault = () => (calls++ === at ? { kind: 'cut' } : null)
    await start(disk).catch(() => undefined)
    const { recovered } = await start(Object.assign(disk.copy(), { capacity }))
    expect(recovered.entries).toEqual(entries(1, 3))
  }
  expect(calls).toBeGreaterThan(10)
})
