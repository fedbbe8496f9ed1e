import { cpSync, mkdirSync, mkdtempSync, readdirSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterEach, beforeEach, expect, test } from 'vitest'
import { changeCollections } from '../../../src-main/entry/collections/changes.ts'
import { createFilled, settleFilled } from '../../../src-main/entry/collections/filling.ts'
import { readCollections } from '../../../src-main/entry/collections/list.ts'

let home = ''
let maker = { defaultDir: '', dataDir: '' }
const folder = () => `${maker.defaultDir}-collections`
const names = () => readCollections(maker.defaultDir).all.map(({ name }) => name)

beforeEach(() => {
  home = mkdtempSync(join(tmpdir(), 'quire-filling-'))
  maker = { defaultDir: join(home, 'Quire'), dataDir: join(home, 'Quire') }
})
afterEach(() => rmSync(home, { recursive: true }))

async function fill(dataDir: string): Promise<string> {
  mkdirSync(dataDir, { recursive: true })
  writeFileSync(join(dataDir, 'wal'), 'notes')
  return dataDir
}

test('after a kill before the listing, only its maker removes the folder', async () => {
  const failing = createFilled(maker, 'Old', async (dataDir) => {
    await fill(dataDir)
    cpSync(folder(), join(home, 'killed'), { recursive: true })
    throw new Error('no room')
  })
  await expect(failing).rejects.toThrow('no room')
  expect(readdirSync(folder())).toEqual([])
  cpSync(join(home, 'killed'), folder(), { recursive: true })
  await settleFilled({ ...maker, dataDir: join(home, 'Work') })
  expect(readdirSync(folder())).toHaveLength(1)
  await settleFilled(maker)
  expect(readdirSync(folder())).toEqual([])
  expect(names()).toEqual([null])
})

test('after a kill behind the listing, the folder gets its name', async () => {
  const { dataDir, filled } = (await createFilled(maker, 'Old', fill)).value
  cpSync(dataDir, filled, { recursive: true })
  rmSync(dataDir, { recursive: true })
  await settleFilled(maker)
  expect(readdirSync(folder()).sort()).toEqual(['collections.json', 'old-1'])
  expect(readdirSync(dataDir)).toEqual(['wal'])
  expect(names()).toEqual([null, 'Old'])
})

test.for(['Old', 'Old!'])('a collection %s that is made meanwhile stays as it is', async (name) => {
  const made = await createFilled(maker, 'Old', async (dataDir) => {
    await changeCollections(maker.defaultDir, { kind: 'create', name })
    return fill(dataDir)
  })
  expect(made.ok).toBe(false)
  expect(names()).toEqual([null, name])
  expect(readdirSync(folder()).sort()).toEqual(['collections.json', 'old-1'])
  expect(readdirSync(join(folder(), 'old-1'))).toEqual(['inbox'])
})
