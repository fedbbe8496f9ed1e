import {
  existsSync,
  mkdirSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  realpathSync,
  renameSync,
  rmSync,
  writeFileSync,
} from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterEach, beforeEach, expect, test } from 'vitest'
import { changeCollections } from '../../../src-main/entry/collections/changes.ts'
import { findCollection, readCollections } from '../../../src-main/entry/collections/list.ts'
import {
  type CollectionChange,
  collectionNameLengthMax,
} from '../../../src-shared/ipc/collections.ts'

let home = ''
let defaultDir = ''
let listPath = ''
beforeEach(() => {
  home = realpathSync.native(mkdtempSync(join(tmpdir(), 'quire-collections-')))
  defaultDir = join(home, 'Quire')
  listPath = join(home, 'Quire-collections', 'collections.json')
})
afterEach(() => rmSync(home, { recursive: true }))

const names = () => readCollections(defaultDir).all.map(({ name }) => name)
const find = (wanted: string) => findCollection(readCollections(defaultDir), wanted)
const refusal = (text: RegExp) => ({ ok: false, error: expect.stringMatching(text) })
const attempt = (request: CollectionChange) => changeCollections(defaultDir, request)

async function change(request: CollectionChange): Promise<string> {
  const changed = await attempt(request)
  if (!changed.ok) throw new Error(changed.error)
  return changed.value
}

test('without a list there is the default collection, and reading writes nothing', () => {
  expect(readCollections(defaultDir)).toEqual({
    all: [{ name: null, dataDir: defaultDir }],
    quickNote: defaultDir,
    problem: null,
  })
  expect(find('my notes')).toEqual({ ok: true, value: defaultDir })
  expect(readdirSync(home)).toEqual([])
})

test('a list of version 1 is read', () => {
  const dataDir = join(home, 'work')
  mkdirSync(join(home, 'Quire-collections'))
  const collections = [{ name: 'Work', dataDir }]
  const stored = { version: 1, defaultName: 'Private', collections, quickNote: dataDir }
  writeFileSync(listPath, JSON.stringify(stored))
  expect(readCollections(defaultDir)).toEqual({
    all: [{ name: 'Private', dataDir: defaultDir }, ...collections],
    quickNote: dataDir,
    problem: null,
  })
})

test('a collection is found by its name in any case, and by its folder after a rename', async () => {
  const dataDir = await change({ kind: 'create', name: ' Büro ' })
  expect(find('BU\u0308RO')).toEqual({ ok: true, value: dataDir })
  await change({ kind: 'rename', dataDir, name: 'Work' })
  await change({ kind: 'rename', dataDir: defaultDir, name: 'Private' })
  expect(find('Büro')).toEqual(refusal(/no collection “Büro”.*Private, Work/))
  expect([find('work'), find(dataDir)]).toEqual(Array(2).fill({ ok: true, value: dataDir }))
})

test.each([
  ['', /Enter a name/],
  ['work', /already a collection/],
  ['My notes', /already a collection/],
  ['a/b', /slashes/],
  ['C:\\notes', /slashes/],
  ['--json', /hyphen/],
  ['two\nlines', /control/],
  ['\u202eetavirP', /control/],
  ['📓'.repeat(collectionNameLengthMax + 1), /up to 40/],
])('the name %j is refused', async (name, reason) => {
  await change({ kind: 'create', name: 'Work' })
  expect(await attempt({ kind: 'create', name })).toEqual(refusal(reason))
  expect(await attempt({ kind: 'rename', dataDir: defaultDir, name: 'WORK' })).toEqual(
    refusal(/already a collection/),
  )
  expect(names()).toEqual([null, 'Work'])
})

test('names that no folder could have get a folder each', async () => {
  const wanted = ['📓'.repeat(collectionNameLengthMax), 'CON', '..', 'R&D: 1?', 'R D 1', '工作']
  const folders = []
  for (const name of wanted) folders.push(await change({ kind: 'create', name }))
  const expected = ['1', 'con-1', '2', 'r-d-1-1', 'r-d-1-2', '工作-1']
  expect(folders).toEqual(expected.map((name) => join(home, 'Quire-collections', name)))
  expect(names()).toEqual([null, ...wanted])
})

test('removing deletes nothing, a reused name starts empty, and the old folder can be added again', async () => {
  const old = await change({ kind: 'create', name: 'Work' })
  writeFileSync(join(old, 'inbox', 'text.md'), 'Salary')
  await change({ kind: 'take-quick-notes', dataDir: old })
  expect(readCollections(defaultDir).quickNote).toBe(old)
  await change({ kind: 'remove', dataDir: old })
  expect(readCollections(defaultDir).quickNote).toBe(defaultDir)
  expect(await attempt({ kind: 'remove', dataDir: old })).toEqual(refusal(/no longer/))
  const fresh = await change({ kind: 'create', name: 'Work' })
  expect(readdirSync(join(fresh, 'inbox'))).toEqual([])
  await change({ kind: 'add', name: 'Old work', dataDir: old })
  expect(readFileSync(join(old, 'inbox', 'text.md'), 'utf8')).toBe('Salary')
  expect(names()).toEqual([null, 'Work', 'Old work'])
  expect(readCollections(defaultDir).quickNote).toBe(defaultDir)
  expect(await attempt({ kind: 'remove', dataDir: defaultDir })).toEqual(refusal(/default/))
})

test('only a data folder that overlaps no collection can be added', async () => {
  const work = await change({ kind: 'create', name: 'Work' })
  const vault = join(home, 'vault')
  mkdirSync(vault)
  const add = (dataDir: string) => attempt({ kind: 'add', name: 'Other', dataDir })
  expect(await add(vault)).toEqual(refusal(/isn’t a data folder/))
  for (const dataDir of [work, join(work, 'inbox'), home, defaultDir])
    expect(await add(dataDir)).toEqual(refusal(/overlaps/))
})

test('a missing folder, or the empty mount point of its drive, is reported and not made', async () => {
  const dataDir = await change({ kind: 'create', name: 'Work' })
  rmSync(join(dataDir, 'inbox'), { recursive: true })
  expect(find('Work')).toEqual(refusal(/missing/))
  rmSync(dataDir, { recursive: true })
  expect([find('Work'), find(dataDir)]).toEqual(Array(2).fill(refusal(/missing/)))
  await change({ kind: 'rename', dataDir, name: 'Former' })
  expect(await change({ kind: 'create', name: 'Work' })).not.toBe(dataDir)
  expect(existsSync(dataDir)).toBe(false)
})

test('a list that cannot be opened for now is not called damaged, and no change replaces it', async () => {
  await change({ kind: 'create', name: 'Work' })
  renameSync(listPath, `${listPath}.away`)
  mkdirSync(listPath)
  expect(find('Work')).toEqual(refusal(/can’t be opened/))
  expect(await attempt({ kind: 'create', name: 'Club' })).toEqual(refusal(/can’t be opened/))
  rmSync(listPath, { recursive: true })
  renameSync(`${listPath}.away`, listPath)
  expect(names()).toEqual([null, 'Work'])
})

test.each(['', '{"version":1,"collections":[', '{"version":1,"collections":[{"name":1}]}'])(
  'with the damaged list %j the default opens, and a change keeps a copy of it',
  async (damaged) => {
    const dataDir = await change({ kind: 'create', name: 'Work' })
    writeFileSync(listPath, damaged)
    expect(names()).toEqual([null])
    expect(find('Work')).toEqual(refusal(/damaged/))
    expect(find(dataDir)).toEqual({ ok: true, value: dataDir })
    await change({ kind: 'add', name: 'Work', dataDir })
    expect(names()).toEqual([null, 'Work'])
    expect(readFileSync(`${listPath}.damaged`, 'utf8')).toBe(damaged)
  },
)
