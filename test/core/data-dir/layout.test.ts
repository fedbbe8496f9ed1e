import { mkdtemp, rm } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterAll, expect, test } from 'vitest'
import { joiningDir, settleLayout, takeOver } from '../../../src-main/core/data-dir/layout.ts'
import type { HostDisk } from '../../../src-main/storage/disk/disk.ts'
import { type Disk, DiskFailed } from '../../../src-main/storage/disk/disk.ts'
import { diskUnder } from '../../../src-main/storage/disk/disk-under.ts'
import { readSmallFile, replaceFile } from '../../../src-main/storage/disk/durable.ts'
import { NodeDisk } from '../../../src-main/storage/host/node-disk.ts'

const roots: string[] = []
afterAll(async () => {
  await Promise.all(roots.map((root) => rm(root, { recursive: true })))
})

async function newDisk(): Promise<NodeDisk> {
  const root = await mkdtemp(join(tmpdir(), 'quire-layout-'))
  roots.push(root)
  return new NodeDisk(root)
}

const bytes = (text: string): Uint8Array => new TextEncoder().encode(text)
const text = async (disk: Disk, name: string): Promise<string | null> => {
  const found = await readSmallFile(disk, name)
  return found === null ? null : new TextDecoder().decode(found)
}

/** The old membership has no snapshot directory, the new one no outbox: neither may inherit the other's. */
async function twoMemberships(disk: Disk): Promise<void> {
  for (const dir of ['wal', 'outbox']) {
    await disk.makeDir(dir)
    await replaceFile(disk, `${dir}/file`, bytes(`old ${dir}`))
  }
  const joining = diskUnder(disk, joiningDir)
  for (const dir of ['wal', 'snap']) {
    await joining.makeDir(dir)
    await replaceFile(joining, `${dir}/file`, bytes(`new ${dir}`))
  }
}

async function expectSwitched(disk: Disk): Promise<void> {
  expect(await text(disk, 'wal/file')).toBe('new wal')
  expect(await text(disk, 'snap/file')).toBe('new snap')
  expect(await text(disk, 'outbox/file')).toBeNull()
  expect(await text(disk, 'old/7/wal/file')).toBe('old wal')
  expect(await text(disk, 'old/7/outbox/file')).toBe('old outbox')
  expect(await text(disk, 'old/7/snap/file')).toBeNull()
}

class Crash extends Error {}

/** Lets so many verbs through and then no more. */
function dyingDisk(disk: NodeDisk, verbs: number): HostDisk {
  let left = verbs
  const spend = <A extends unknown[], R>(verb: (...args: A) => Promise<R>) => {
    return async (...args: A): Promise<R> => {
      if (left === 0) throw new Crash()
      left -= 1
      return verb(...args)
    }
  }
  return {
    read: (name, from, to) => disk.read(name, from, to),
    names: (dir) => disk.names(dir),
    list: (dir) => disk.list(dir),
    close: () => disk.close(),
    write: spend((name, at, data) => disk.write(name, at, data)),
    sync: spend((name) => disk.sync(name)),
    rename: spend((from, to) => disk.rename(from, to)),
    truncate: spend((name, size) => disk.truncate(name, size)),
    remove: spend((name) => disk.remove(name)),
    makeDir: spend((dir) => disk.makeDir(dir)),
    syncDir: spend((dir) => disk.syncDir(dir)),
  }
}

test('the joining membership becomes current, and the old one is archived whole', async () => {
  const disk = await newDisk()
  await twoMemberships(disk)
  await takeOver(disk, '7')
  await expectSwitched(disk)
})

test('a kill between any two disk calls leaves the old membership or the new one, never a mixture', async () => {
  let outcome: 'old' | 'new' = 'old'
  for (let verbs = 0; ; verbs += 1) {
    const disk = await newDisk()
    await twoMemberships(disk)
    const died = await takeOver(dyingDisk(disk, verbs), '7').then(
      () => false,
      (error: unknown) => error instanceof Crash,
    )
    await settleLayout(disk)
    const wal = await text(disk, 'wal/file')
    if (wal === 'old wal') {
      expect(outcome).toBe('old') // once the intention is durable there is no way back
      expect(await text(disk, 'outbox/file')).toBe('old outbox')
      expect(await text(disk, `${joiningDir}/wal/file`)).toBeNull()
    } else {
      outcome = 'new'
      await expectSwitched(disk)
    }
    if (!died) break
  }
  expect(outcome).toBe('new')
})

test('a membership switch that release 64d3656 began is completed', async () => {
  const disk = await newDisk()
  await twoMemberships(disk)
  const intent =
    '{"version":1,"aside":"7","outgoing":["wal","outbox"],"incoming":["wal","snap"],"isErasing":false}'
  await replaceFile(disk, 'switch.json', bytes(intent))
  await settleLayout(disk)
  await expectSwitched(disk)
})

test('a membership switch begun by a newer version is rejected and changes nothing', async () => {
  const disk = await newDisk()
  await twoMemberships(disk)
  await replaceFile(disk, 'switch.json', bytes('{"version":3}'))
  await expect(settleLayout(disk)).rejects.toThrow(/switch\.json: .*newer version of Quire/)
  expect(await text(disk, 'wal/file')).toBe('old wal')
  expect(await text(disk, `${joiningDir}/wal/file`)).toBe('new wal')
})

test('an unfinished join is discarded at the next start', async () => {
  const disk = await newDisk()
  await twoMemberships(disk)
  await settleLayout(disk)
  expect(await text(disk, 'wal/file')).toBe('old wal')
  expect(await text(disk, `${joiningDir}/wal/file`)).toBeNull()
})

test('erasing deletes Quire’s files and no others in the same folder', async () => {
  const disk = await newDisk()
  await twoMemberships(disk)
  const ours = ['old/3/wal/file', 'set-aside/wal-1', 'inbox/1.md', 'import-1.zip']
  const theirs = ['Cookies', 'Local Storage/leveldb/CURRENT', 'thesis.odt', 'lock.guard']
  for (const name of [...ours, ...theirs]) {
    await disk.makeDir(name.split('/').slice(0, -1).join('/'))
    await replaceFile(disk, name, bytes(name))
  }
  await takeOver(disk, '7', true)
  for (const name of [...ours, 'old/7/wal/file']) expect(await text(disk, name), name).toBeNull()
  for (const name of theirs) expect(await text(disk, name)).toBe(name)
  expect(await text(disk, 'wal/file')).toBe('new wal')
})

test('a file that is busy during an erase does not block the start, and a later start removes it', async () => {
  const disk = await newDisk()
  await twoMemberships(disk)
  let isBusy = true
  const busy: HostDisk = new Proxy(disk, {
    get(target, verb: keyof NodeDisk) {
      const original = target[verb] as (...args: unknown[]) => unknown
      if (verb !== 'remove') return original.bind(target)
      return async (name: string) => {
        if (isBusy && name === 'old/7/wal/file') {
          throw new DiskFailed('broken', name, 'unlink failed with EBUSY')
        }
        return disk.remove(name)
      }
    },
  })
  await expect(takeOver(busy, '7', true)).rejects.toThrow('EBUSY')
  expect(await text(disk, 'old/7/outbox/file')).toBeNull()
  await settleLayout(busy)
  await replaceFile(disk, 'wal/file', bytes('written since'))
  expect(await text(disk, 'old/7/wal/file')).toBe('old wal')
  isBusy = false
  await settleLayout(busy)
  expect(await text(disk, 'old/7/wal/file')).toBeNull()
  expect(await text(disk, 'wal/file')).toBe('written since')
})
