import { expect, test } from 'vitest'
import type { Disk, DiskFailure } from '../../../src-main/storage/disk/disk.ts'
import {
  isTransient,
  makeDurableDir,
  readSmallFile,
  removeForGood,
  replaceFile,
  syncDirOrFail,
  syncOrFail,
  writeAll,
  writeAtomically,
} from '../../../src-main/storage/disk/durable.ts'
import { RewrittenFile } from '../../../src-main/storage/disk/rewritten-file.ts'
import { LyingDisk, luck } from '../../support/lying-disk.ts'
import { seededRandom } from '../../support/seeded-random.ts'
import { firstSeed } from '../../support/volume.ts'

const bytes = (text: string): Uint8Array => new TextEncoder().encode(text)

async function textOf(disk: Disk, name: string): Promise<string | null> {
  const found = await readSmallFile(disk, name)
  return found === null ? null : new TextDecoder().decode(found)
}

const operations: Readonly<Record<string, (disk: Disk) => Promise<void>>> = {
  'the sync of a file': (disk) => syncOrFail(disk, 'd/file'),
  'the sync of a directory': (disk) => syncDirOrFail(disk, 'd'),
  'replacing a file': (disk) => replaceFile(disk, 'd/file', bytes('new')),
  'placing one of many files': (disk) => writeAtomically(disk, 'd/file', bytes('new')),
  'making a directory': (disk) => makeDurableDir(disk, 'd/e'),
  'removing a file': (disk) => removeForGood(disk, 'd/file'),
}

test.each(Object.entries(operations))(
  'a failed fsync is final for any error code: %s',
  async (_name, operate) => {
    for (const failure of ['full', 'read-only', 'broken'] satisfies DiskFailure[]) {
      const disk = new LyingDisk()
      await disk.makeDir('d')
      await disk.write('d/file', 0, bytes('old'))
      disk.fault = async ({ verb }) =>
        verb === 'sync' || verb === 'syncDir' ? { kind: 'fail', failure } : null
      const failed = await operate(disk).then(
        () => null,
        (cause: unknown) => cause,
      )
      expect(failed).toMatchObject({ name: 'DiskFailed', failure: 'broken' })
      expect(isTransient(failed)).toBe(false)
    }
  },
)

test.each([
  ['a failed rename, it is written at the next change', 'rename', 'text'],
  ['a failed fsync, it is never written again', 'sync', null],
])('when rewriting a file runs into %s', async (_name, failing, expected) => {
  const disk = new LyingDisk()
  const failures: unknown[] = []
  const write = () => replaceFile(disk, 'file', bytes('text'))
  const file = new RewrittenFile(write, (cause) => failures.push(cause))
  disk.fault = async ({ verb }) => (verb === failing ? { kind: 'fail', failure: 'broken' } : null)
  file.scheduleWrite()
  await file.settled()
  disk.fault = async () => null
  file.scheduleWrite()
  await file.settled()
  expect(await textOf(disk, 'file')).toBe(expected)
  expect(failures).toHaveLength(1)
})

test('short writes are continued, and a write of zero bytes counts as a full disk', async () => {
  const disk = new LyingDisk()
  disk.fault = async ({ verb }) => (verb === 'write' ? { kind: 'short', bytes: 2 } : null)
  await writeAll(disk, 'file', 0, bytes('seven more'))
  expect(await textOf(disk, 'file')).toBe('seven more')
  disk.fault = async ({ verb }) => (verb === 'write' ? { kind: 'short', bytes: 0 } : null)
  await expect(writeAll(disk, 'file', 0, bytes('x'))).rejects.toMatchObject({ failure: 'full' })
})

test('a replaced file is the old or the new one after a power cut at any disk call', async () => {
  for (let verbs = 1, isDone = false; !isDone; verbs++) {
    const disk = new LyingDisk()
    await replaceFile(disk, 'file', bytes('old and longer'))
    await disk.write('file.tmp', 0, bytes('a leftover that is longer than both of them'))
    let left = verbs
    disk.fault = async () => (--left <= 0 ? { kind: 'cut' } : null)
    isDone = await replaceFile(disk, 'file', bytes('new')).then(
      () => true,
      () => false,
    )
    const after = disk.crash(luck(seededRandom(firstSeed(0) + verbs)))
    expect([isDone ? 'new' : 'old and longer', 'new']).toContain(await textOf(after, 'file'))
  }
})

test('seed 801771821: no crash puts the temporary file of an earlier attempt in place', async () => {
  const disk = new LyingDisk()
  disk.tamper('file', Buffer.from('old'))
  disk.tamper('file.tmp', Buffer.from('half'))
  await writeAtomically(disk, 'file', Buffer.from('new'))
  const found = Array.from({ length: 2 ** disk.pending }, (_, survivorMask) => {
    const after = disk.crash((nth) => (survivorMask >> nth) % 2 === 1)
    return String(after.files().get('file'))
  })
  expect(new Set(found)).toEqual(new Set(['old', 'new']))
})
