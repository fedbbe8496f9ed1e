import { mkdtempSync, readdirSync, readFileSync, rmSync, statSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterAll, expect, onTestFinished, test } from 'vitest'
import { diskFailure, NodeDisk } from '../../../src-main/storage/host/node-disk.ts'
import { openFilesMax } from '../../../src-main/storage/host/open-files.ts'
import { diskContract } from '../../support/contracts/disk.ts'
import { testOnLinux, testOnPosix } from '../../support/skipping.ts'

const root = mkdtempSync(join(tmpdir(), 'quire-disk-'))
let made = 0
afterAll(() => rmSync(root, { recursive: true, force: true }))

async function freshRoot(): Promise<string> {
  made += 1
  const path = join(root, String(made))
  await new NodeDisk(root).makeDir(String(made))
  return path
}

diskContract('the real disk', async () => {
  const disk = new NodeDisk(await freshRoot())
  // Windows may keep a folder while a file in it is open.
  onTestFinished(() => disk.close())
  return disk
})

testOnPosix('files are private to their owner', async () => {
  const path = await freshRoot()
  const disk = new NodeDisk(path)
  await disk.makeDir('dir')
  await disk.write('dir/file', 0, new Uint8Array(1))
  expect(statSync(join(path, 'dir')).mode & 0o777).toBe(0o700)
  expect(statSync(join(path, 'dir/file')).mode & 0o777).toBe(0o600)
})

test.each(['../outside', '/etc/passwd', 'a/../../b', 'a//b', './a', 'a\0b', 'a\\b'])(
  'a name that could leave the directory is rejected: %j',
  async (name) => {
    const disk = new NodeDisk(await freshRoot())
    await expect(disk.write(name, 0, new Uint8Array(1))).rejects.toMatchObject({
      failure: 'broken',
    })
  },
)

test('a slow fsync is reported with its file and duration', async () => {
  const reported: [string, number][] = []
  const write = async (slowMs: number) => {
    const disk = new NodeDisk(root, (name, ms) => reported.push([name, ms]), slowMs)
    await disk.write('slow', 0, new Uint8Array(1))
    await disk.sync('slow')
    await disk.close()
  }
  await write(Number.POSITIVE_INFINITY)
  expect(reported).toEqual([])
  await write(0)
  expect(reported).toEqual([['slow', expect.any(Number)]])
})

testOnLinux('no more files than the limit stay open', async () => {
  const path = await freshRoot()
  const disk = new NodeDisk(path)
  for (let n = 0; n < openFilesMax + 20; n++) await disk.write(`f${n}`, 0, new Uint8Array(1))
  const { readdirSync, readlinkSync, realpathSync } = await import('node:fs')
  const open = readdirSync('/proc/self/fd').filter((fd) => {
    try {
      return readlinkSync(`/proc/self/fd/${fd}`).startsWith(realpathSync(path))
    } catch {
      return false
    }
  })
  expect(open.length).toBe(openFilesMax)
  await disk.close()
})

test.each([
  ['ENOENT', 'missing'],
  ['ENOSPC', 'full'],
  ['EROFS', 'read-only'],
  ['EIO', 'broken'],
])('%s of the system is %s', (code, failure) => {
  const cause = Object.assign(new Error('x'), { code, syscall: 'write' })
  expect(diskFailure('file', cause)).toMatchObject({ failure, file: 'file' })
})

test.each([
  ['linux', 'broken'],
  ['darwin', 'broken'],
  ['win32', 'busy'],
] as const)('on %s, EACCES of the system is %s', (platform, failure) => {
  const cause = Object.assign(new Error('x'), { code: 'EACCES', syscall: 'write' })
  expect(diskFailure('file', cause, platform)).toMatchObject({ failure, file: 'file' })
})

test('an owner that loses the directory while a change waits for its file makes no change', async () => {
  const path = await freshRoot()
  writeFileSync(join(path, 'file'), 'theirs')
  const changes: readonly ((disk: NodeDisk) => Promise<unknown>)[] = [
    (disk) => disk.write('file', 0, new Uint8Array(1)),
    (disk) => disk.truncate('file', 0),
    (disk) => disk.rename('file', 'other'),
    (disk) => disk.remove('file'),
  ]
  for (const change of changes) {
    let isOwner = true
    const disk = new NodeDisk(path, undefined, undefined, () => {
      if (!isOwner) throw new Error('not the owner')
    })
    const changing = change(disk)
    isOwner = false
    await expect(changing).rejects.toThrow()
    await expect(disk.write('new', 0, new Uint8Array(1))).rejects.toThrow()
    await expect(disk.makeDir('dir')).rejects.toThrow()
    await disk.close()
  }
  expect([readdirSync(path), readFileSync(join(path, 'file'), 'utf8')]).toEqual([
    ['file'],
    'theirs',
  ])
})

test('a file that goes away while its directory is listed is left out', async () => {
  const path = await freshRoot()
  for (const name of ['list.json.tmp', 'note.json']) writeFileSync(join(path, name), 'abc')
  class Overtaken extends NodeDisk {
    override async names(dir: string) {
      const names = await super.names(dir)
      rmSync(join(path, 'list.json.tmp'))
      return names
    }
  }
  expect(await new Overtaken(path).list('')).toEqual([{ name: 'note.json', size: 3 }])
})

test('a read allocates only what the file has now, however much it asks for', async () => {
  const disk = new NodeDisk(await freshRoot())
  onTestFinished(() => disk.close())
  const allocated = async (from: number) => (await disk.read('a', from, 2 ** 30)).buffer.byteLength
  await disk.write('a', 0, Buffer.from('tea'))
  expect([await allocated(0), await allocated(2), await allocated(9)]).toEqual([3, 1, 0])
  await disk.write('a', 3, Buffer.from('pot'))
  expect(await allocated(0)).toBe(6)
})
