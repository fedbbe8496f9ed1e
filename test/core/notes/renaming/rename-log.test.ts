import { expect, test } from 'vitest'
import { jobOf } from '../../../../src-main/core/notes/renaming/rename-job.ts'
import { RenameLog } from '../../../../src-main/core/notes/renaming/rename-log.ts'
import { LyingDisk, luck } from '../../../support/lying-disk.ts'
import { seededRandom } from '../../../support/seeded-random.ts'

const random = seededRandom(1)
const request = (id: string) => ({ id, what: 'tag', from: 'a', to: 'a/b' }) as const
const entry = (id: string, stage: string) => ({
  ...request(id),
  stage,
  at: '',
  seen: 0,
  checked: 0,
})
/** Up to version 3, with two fields that nothing reads. */
const earlierEntry = (id: string, stage: string) => ({
  ...entry(id, stage),
  visibleAt: null,
  knownSince: {},
})

async function open(disk: LyingDisk): Promise<RenameLog> {
  const log = new RenameLog({ disk, random, log: { warn: () => undefined }, isClosed: () => false })
  await log.open()
  return log
}

async function earlierDisk(): Promise<LyingDisk> {
  const disk = new LyingDisk()
  const files = {
    'renames/9.saved.json': { version: 1, changes: [], repairs: [] },
    'renames/10.json': { version: 2, changes: [], repairs: [] },
    'renames/11.json': {
      version: 3,
      changes: [],
      repairs: [],
      files: [],
      id: 'd',
      subject: { from: 'a', to: 'a/b', kind: 'tag' },
      stage: 'saved',
      entry: earlierEntry('d', 'waiting'),
    },
    'names/renames.json': {
      version: 1,
      items: [earlierEntry('a', 'watching'), earlierEntry('b', 'moving')],
    },
    'names/rename-requests.json': { version: 1, items: [request('b'), request('c')] },
  }
  for (const dir of ['renames', 'names']) await disk.makeDir(dir)
  for (const [path, fields] of Object.entries(files))
    disk.tamper(path, Buffer.from(JSON.stringify(fields)))
  return disk.copy()
}

const migrated = [
  { stage: 'saved' },
  { stage: 'planned' },
  { id: 'd', stage: 'saved', entry: entry('d', 'waiting') },
  { id: 'a', entry: entry('a', 'watching') },
  { id: 'b', stage: 'done', entry: entry('b', 'moving') },
  { id: 'c', stage: 'requested' },
]

test('a power cut at any point of the migration leaves each job once, in its order', async () => {
  const whole = await earlierDisk()
  await open(whole)
  for (let point = 1; point <= whole.calls; point++) {
    const disk = await earlierDisk()
    disk.fault = ({ number }) => (number === point ? { kind: 'cut' } : null)
    await open(disk).catch(() => undefined)
    const after = disk.crash(luck(random))
    expect((await open(after)).jobs).toMatchObject(migrated)
    expect(await after.names('names')).toEqual([])
    expect(await after.names('renames')).toHaveLength(migrated.length)
  }
})

test('a migration that the disk refuses is finished before any job ends', async () => {
  const disk = await earlierDisk()
  disk.isReadOnly = true
  const log = await open(disk)
  expect(await log.update('c', () => undefined)).toBe(false)
  expect(log.jobs).toMatchObject(migrated)
  disk.isReadOnly = false
  expect(await log.update('c', () => undefined)).toBe(true)
  expect((await open(disk)).jobs).toMatchObject(migrated.slice(0, -1))
})

test('a finished job stays only if its rename has no entry in the log', async () => {
  const log = await open(new LyingDisk())
  const add = (id, stage) =>
    log.update(id, () => ({ ...jobOf(request(id), 'done'), entry: entry(id, stage) }))
  await add('unsent', 'waiting')
  for (const stage of ['watching', 'moved']) await add(stage, stage)
  await add('replicated', 'committed')
  expect(log.jobs.map(({ id }) => id)).toEqual(['unsent', 'watching', 'moved'])
})
