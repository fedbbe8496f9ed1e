/** [I26] A watched folder is scanned seldom, and polled again as soon as watching cannot be relied on. */
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { describe, expect, onTestFinished, test } from 'vitest'
import { nodeFileSystem } from '../../../src-main/features/mirror/file-system.ts'
import { MirrorFolder } from '../../../src-main/features/mirror/folder.ts'
import { pollMsMin, pollsPerScan } from '../../../src-main/features/mirror/scan-schedule.ts'
import {
  FolderWatcher,
  reportedPathsMax,
  sleepGapMs,
  watchedFoldersMax,
} from '../../../src-main/features/mirror/watcher.ts'
import { systemClock } from '../../../src-main/storage/host/system-clock.ts'
import { MemoryFiles } from './support/memory-files.ts'
import type { MemoryWatches, WatchKind } from './support/memory-watches.ts'
import { MirroredDesk, root } from './support/mirrored-desk.ts'

const noticedMs = 1_250
const at = (path: string) => `${root}/${path}`

async function watched(kind: WatchKind, system: Partial<MemoryWatches> = {}) {
  const device = await MirroredDesk.open()
  const { files } = device
  Object.assign(files.watches, { kind, ...system })
  const plan = await device.create('Plan\n\nPack\n\nLeave\n', { notebook: 'Trip' })
  await device.choose(root)
  await device.settle()
  await device.pass(4 * pollMsMin)
  let scans = 0
  files.before = (call, path) => {
    if (call === 'list' && path === root) scans++
  }
  const scansDuring = async (work: () => Promise<unknown>) => {
    const before = scans
    await work()
    return scans - before
  }
  /** Over four polls, once it has dealt with all that came before. */
  const isPolling = async () => {
    await device.settle()
    await device.pass(2 * pollMsMin)
    return (await scansDuring(() => device.pass(4 * pollMsMin))) > 1
  }
  const texts = () => device.ids().map((id) => device.note(id).text)
  return { device, files, plan, scansDuring, isPolling, texts }
}

test('a start looks at an unchanged file once, and misses no change of a file or a note', async () => {
  const { device, files, plan } = await watched('folders')
  const list = await device.create('List\n\nMilk\n')
  await device.create('Diary\n\nRain\n')
  await device.settle()
  const calls: string[] = []
  files.before = (call, path) => calls.push(`${call} ${path}`)
  device.crash()
  await device.pass(pollMsMin / 2)
  expect(device.mirror.status.isUpToDate).toBe(true)
  expect(calls.filter((call) => /Diary|\.tmp$/.test(call))).toEqual([`lstat ${at('Diary.md')}`])

  await device.mirror.close()
  await device.put(list, 'List\n\nSalt\n')
  files.save(at('Trip/Plan.md'), 'Plan\n\nRest\n\nLeave\n')
  expect(files.text(at('List.md'))).toBe('List\n\nMilk\n')
  device.crash()
  await device.settle()
  expect([files.text(at('List.md')), device.note(plan).text]).toEqual([
    'List\n\nSalt\n',
    'Plan\n\nRest\n\nLeave\n',
  ])
})

describe.for(['folders', 'deep'] as const)('with watches for %s', (kind) => {
  test('one poll in forty scans, and the probe neither stays nor comes again', async () => {
    const { device, files, scansDuring } = await watched(kind)
    const { changes } = files
    expect(await scansDuring(() => device.pass(pollsPerScan * pollMsMin))).toBe(1)
    expect(files.changes).toBe(changes)
    expect(files.paths(root, true).filter((path) => path.includes('probe'))).toEqual([])
  })

  test('an edit is taken in with one scan', async () => {
    const { device, files, texts, scansDuring } = await watched(kind)
    files.save(at('Trip/Plan.md'), 'Plan\n\nPack socks\n\nLeave\n')
    expect(await scansDuring(() => device.pass(noticedMs))).toBe(1)
    expect(texts()).toEqual(['Plan\n\nPack socks\n\nLeave\n'])
  })

  test('neither Quire’s own writes nor hidden files cause a scan', async () => {
    const { device, files, plan, scansDuring } = await watched(kind)
    const scans = await scansDuring(async () => {
      await device.put(plan, 'Plan\n\nPack\n\nLeave early\n')
      files.save(at('.obsidian/workspace.json'), '{}')
      await device.pass(5_000)
    })
    expect([scans, files.text(at('Trip/Plan.md'))]).toEqual([0, 'Plan\n\nPack\n\nLeave early\n'])
  })

  test('new, renamed and replaced folders are watched', async () => {
    const { device, files, texts, isPolling } = await watched(kind)
    const isNoticed = async (path: string, text: string) => {
      await device.settle()
      files.save(at(path), text)
      await device.pass(2 * noticedMs)
      expect(texts()).toContain(text)
    }
    await isNoticed('Work/2027/Goals.md', 'Goals\n\nRest\n')
    await isNoticed('Work/2027/Goals.md', 'Goals\n\nRest more\n')
    files.rename(at('Work'), at('Job'))
    await isNoticed('Job/2027/Ideas.md', 'Ideas\n\nA garden\n')
    await isNoticed('Job/2027/Ideas.md', 'Ideas\n\nA garden with a pond\n')
    files.remove(at('Trip'))
    files.save(at('Trip/Plan.md'), 'Plan\n\nPack\n\nLeave\n')
    await isNoticed('Trip/Plan.md', 'Plan\n\nPack\n\nLeave today\n')
    expect([texts().length, await isPolling()]).toEqual([3, false])
  })

  test('stopping closes every watch', async () => {
    const { device, files } = await watched(kind)
    expect(files.watches.open.size).toBe(kind === 'deep' ? 1 : 2)
    await device.choose(null)
    expect(files.watches.open.size).toBe(0)
  })
})

test.for([
  ['a network share', 'none', {}],
  ['a folder whose probe is not reported', 'folders', { isLost: () => true }],
  ['a folder for which the system has too few watches', 'folders', { max: 1 }],
] as const)('%s is polled', async ([, kind, system]) => {
  expect(await (await watched(kind, system)).isPolling()).toBe(true)
})

test('a watch that fails brings polling back, and frees the others', async () => {
  const { files, isPolling } = await watched('folders')
  const [first] = files.watches.open
  first.events.onError()
  expect([await isPolling(), files.watches.open.size]).toEqual([true, 0])
})

test('a change without a report is found by the next scan, and brings polling back', async () => {
  const { device, files, texts, isPolling } = await watched('folders')
  files.watches.isLost = () => true
  files.save(at('Trip/Plan.md'), 'Plan\n\nPack socks\n\nLeave\n')
  files.watches.isLost = () => false
  await device.pass(pollsPerScan * pollMsMin + noticedMs)
  expect([texts(), await isPolling()]).toEqual([['Plan\n\nPack socks\n\nLeave\n'], true])
})

test('an edit in Quire does not overwrite an unreported one, and has it found at once', async () => {
  const { device, files, plan, texts } = await watched('folders')
  files.watches.isLost = () => true
  files.save(at('Trip/Plan.md'), 'Plan\n\nPack socks\n\nLeave\n')
  await device.put(plan, 'Plan\n\nPack\n\nLeave early\n')
  await device.pass(2 * pollMsMin + noticedMs)
  const merged = 'Plan\n\nPack socks\n\nLeave early\n'
  expect([texts(), files.text(at('Trip/Plan.md'))]).toEqual([[merged], merged])
})

test('a write to a file that Quire has replaced is taken in without a report', async () => {
  const { device, files, plan, texts } = await watched('folders')
  const held = files.inode(at('Trip/Plan.md'))
  await device.put(plan, 'Plan\n\nPack\n\nLeave early\n')
  await device.settle()
  files.watches.isLost = () => true
  files.rewrite(held, 'Plan\n\nPack socks\n\nLeave\n')
  await device.pass(pollMsMin + noticedMs)
  expect(texts()).toEqual(['Plan\n\nPack socks\n\nLeave early\n'])
})

test.for([
  ['a sleep', ({ desk }: MirroredDesk) => desk.clock.jump(sleepGapMs + 1)],
  ['an overflow', ({ files }: MirroredDesk) => [...files.watches.open][0].events.onOverflow()],
  [
    'a flood of reports',
    ({ files }: MirroredDesk) => {
      const [{ events }] = files.watches.open
      for (let n = 0; n <= reportedPathsMax; n++) events.onChange(`${n}.tmp`, false)
    },
  ],
] as const)('%s is followed by a scan, and watching goes on', async ([, happen]) => {
  const { device, files, texts, isPolling } = await watched('folders')
  files.watches.isLost = () => true
  files.save(at('Trip/Plan.md'), 'Plan\n\nPack socks\n\nLeave\n')
  files.watches.isLost = () => false
  happen(device)
  await device.pass(pollMsMin + noticedMs)
  expect([texts(), await isPolling()]).toEqual([['Plan\n\nPack socks\n\nLeave\n'], false])
})

test('the folder is polled while a part of it cannot be read', async () => {
  const { device, files, scansDuring, isPolling } = await watched('folders')
  files.inode(at('Trip')).unreadable = { part: 'content', code: 'EIO' }
  await device.pass(pollsPerScan * pollMsMin)
  expect(await scansDuring(() => device.pass(4 * pollMsMin))).toBe(4)
  files.download()
  expect(await isPolling()).toBe(false)
})

test.for([
  [watchedFoldersMax, watchedFoldersMax],
  [watchedFoldersMax + 1, 0],
])('of %i folders, %i are watched', async ([folders, expected]) => {
  const files = new MemoryFiles('sensitive', () => 0)
  files.watches.kind = 'folders'
  files.makeFolder(root)
  const folder = new MirrorFolder(
    files.port(() => false),
    root,
    'one',
  )
  const watcher = new FolderWatcher(folder, systemClock, () => undefined)
  for (let n = 0; n < folders; n++) files.makeFolder(at(`${n}`))
  for (let n = 0; n < folders; n++) await watcher.enter(`${n}`)
  expect(files.watches.open.size).toBe(expected)
})

test.runIf(process.platform === 'linux')(
  'Linux’s /proc is no local disk, so it is not watched',
  async () => {
    const ignore = () => undefined
    const events = { onChange: ignore, onOverflow: ignore, onError: ignore }
    expect(await nodeFileSystem.watch('/proc', events)).toBeNull()
  },
)

test('on a real local disk, the probe and a file in a notebook are reported', async ({ skip }) => {
  const dir = mkdtempSync(join(tmpdir(), 'quire-test-'))
  const folder = new MirrorFolder(nodeFileSystem, dir, 'one')
  const watcher = new FolderWatcher(folder, systemClock, () => undefined)
  onTestFinished(() => {
    watcher.close()
    rmSync(dir, { recursive: true, force: true })
  })
  const ignore = () => undefined
  const trial = await folder.watch('', { onChange: ignore, onOverflow: ignore, onError: ignore })
  trial?.close()
  skip(trial === null, 'The temp folder is not on a local disk.')
  await folder.claim('token')
  mkdirSync(join(dir, 'Trip'))
  const patience = { timeout: 20_000 }
  const isComplete = async () => {
    await watcher.during(async () => {
      for (const each of ['', 'Trip']) {
        await watcher.enter(each)
        // A scan lists each folder, and Wine reports nothing from one that was never opened.
        await folder.names(each)
      }
      return []
    })
    return watcher.isComplete()
  }
  await expect.poll(isComplete, patience).toBe(true)
  writeFileSync(join(dir, 'Trip/Plan.md'), 'Plan')
  await expect.poll(() => watcher.takeReports(), patience).toContain('Trip/Plan.md')
})
