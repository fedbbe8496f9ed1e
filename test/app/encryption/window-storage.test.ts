import { expect, test } from 'vitest'
import { WindowStorage, writeDelayMs } from '../../../src-main/app/encryption/window-storage.ts'
import { DiskFailed } from '../../../src-main/storage/disk/disk.ts'
import { LyingDisk } from '../../support/lying-disk.ts'

const nothing = { items: [], words: [] }
const before = {
  items: [
    ['searches', 'tax'],
    ['theme', 'dark'],
  ],
  words: ['Quire'],
}

/** While `isBroken`, every call of the disk fails. */
function scene(stored = new LyingDisk()) {
  const timers = new Map()
  const state = { isBroken: false, calls: 0, warnings: [] }
  const disk = new Proxy(stored, {
    get:
      (_, method) =>
      async (...args) => {
        state.calls += 1
        if (state.isBroken) throw new DiskFailed('broken', 'window-storage.json', 'I/O error')
        return stored[method](...args)
      },
  })
  const after = (ms, call) => {
    timers.set(call, ms)
    return () => timers.delete(call)
  }
  const log = { warn: (line) => state.warnings.push(line) }
  return { storage: new WindowStorage({ disk, clock: { after }, log }), stored, timers, state }
}

async function dataOn(stored) {
  const { storage } = scene(stored)
  await storage.open(nothing)
  return storage.data
}

async function withData() {
  const { storage, stored } = scene()
  expect(await storage.open(before)).toBe(true)
  return scene(stored)
}

test('a device whose shell never opens it touches no file for it', async () => {
  const { storage, state } = scene()
  await storage.close()
  expect(state.calls).toBe(0)
})

test('what the profile has is laid over the file, and is stored when opening ends', async () => {
  const { storage, stored } = await withData()
  expect(await storage.open({ items: [['theme', 'light']], words: ['Raft', 'Quire'] })).toBe(true)
  expect(await dataOn(stored)).toEqual({
    items: [
      ['searches', 'tax'],
      ['theme', 'light'],
    ],
    words: ['Quire', 'Raft'],
  })
})

test('changes share a write, and closing stores the rest', async () => {
  const { storage, stored, timers } = await withData()
  await storage.open(nothing)
  storage.set('__proto__', 'a')
  storage.set('theme', null)
  expect([...timers.values()]).toEqual([writeDelayMs])
  for (const call of timers.keys()) call()
  await expect
    .poll(async () => (await dataOn(stored)).items)
    .toEqual([
      ['searches', 'tax'],
      ['__proto__', 'a'],
    ])
  storage.set('searches', '')
  await storage.close()
  storage.set('late', 'x')
  expect(timers.size).toBe(0)
  expect((await dataOn(stored)).items).toEqual([
    ['searches', ''],
    ['__proto__', 'a'],
  ])
})

test('a mark that is set and removed again causes no write', async () => {
  const { storage, state } = await withData()
  await storage.open(nothing)
  state.calls = 0
  storage.set('busy', '1')
  storage.set('busy', null)
  await storage.close()
  expect(state.calls).toBe(0)
})

test('a file that could not be read is not replaced, and the profile must keep its own', async () => {
  const { storage, stored, state } = await withData()
  state.isBroken = true
  expect(await storage.open({ items: [['theme', 'light']], words: [] })).toBe(false)
  state.isBroken = false
  storage.set('tabs', '[]')
  await storage.close()
  expect(state.warnings).toHaveLength(1)
  expect(await dataOn(stored)).toEqual(before)
})

test('removing forgets changes that wait, too', async () => {
  const { storage, stored } = await withData()
  await storage.open(nothing)
  storage.set('tabs', '[]')
  await storage.remove()
  await storage.close()
  expect([...stored.files()]).toEqual([])
})
