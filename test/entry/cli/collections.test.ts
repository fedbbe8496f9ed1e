import {
  existsSync,
  mkdtempSync,
  readFileSync,
  realpathSync,
  renameSync,
  rmSync,
  writeFileSync,
} from 'node:fs'
import { tmpdir } from 'node:os'
import { basename, join } from 'node:path'
import { afterAll, expect, test } from 'vitest'
import {
  collectionKey,
  collectionOptions,
  keyWordsLengthMax,
} from '../../../src-main/entry/collections/device-options.ts'
import { collectionsFolder } from '../../../src-main/entry/collections/list.ts'
import { until } from '../../support/headless-device.ts'
import { testWithShell } from '../../support/skipping.ts'
import { connectStreams } from '../mcp/support.ts'
import { quire, type RunOptions } from './support.ts'

const root = realpathSync.native(mkdtempSync(join(tmpdir(), 'quire-collections-')))
afterAll(() => rmSync(root, { recursive: true, force: true }))

/** A user with the default collection and "Work". */
async function user() {
  const home = mkdtempSync(join(root, 'home-'))
  const run = (args: string[], { env, ...more }: RunOptions = {}) =>
    quire(args, { platform: 'linux', env: { XDG_CONFIG_HOME: home, ...env }, ...more })
  const [work = ''] = (await run(['collections', 'new', 'Work'])).lines
  return { home, run, work, usual: join(home, 'Quire') }
}

test('a backup fills a new collection, and each knows the folder of the other', async () => {
  const { home, run, work, usual } = await user()
  const backups = mkdtempSync(join(home, 'backups-'))
  await run(['add', 'Diary'])
  await run(['backup', backups])
  expect((await run(['restore', backups, '--collection', 'Work'])).code).toBe(0)
  expect((await run(['search', 'Diary', '--collection', 'Work'])).stdout).toContain('Diary')
  const othersOf = (dataDir: string) => collectionOptions(usual, dataDir).otherCollections()
  expect([usual, work, backups].map(othersOf)).toEqual([[work], [usual], []])
})

test('commands and assistants reach only the collection that is named', async () => {
  const { run, work } = await user()
  await run(['add', 'Diary with a zebra'])
  await run(['add', '--collection', 'work', 'Budget for a zebra'])
  const found = async (...more: string[]) =>
    (await run(['search', 'zebra', ...more])).lines.map((line) => line.split('\t')[3])
  expect(await found()).toEqual(['Diary with a zebra'])
  expect(await found('--collection', 'My notes')).toEqual(['Diary with a zebra'])
  expect(await found('--collection', 'Work')).toEqual(['Budget for a zebra'])
  const assistant = await connectStreams((stdin, output) =>
    run(['mcp', `--collection=${work}`, '--write'], {
      stdin,
      onOutput: (text) => output.write(text),
    }),
  )
  const { text } = await assistant.attempt('search_notes', { query: 'zebra' })
  expect([text.includes('Budget'), text.includes('Diary')]).toEqual([true, false])
  renameSync(work, `${work}-unplugged`)
  expect(await assistant.refusal('create_note', { text: 'Plan' })).toContain('is missing')
  expect(existsSync(work)).toBe(false)
  await assistant.close()
})

test('a wrong name, a missing folder or a damaged list makes no folder', async () => {
  const { run, work, usual } = await user()
  expect(await run(['add', 'x', '--collection', 'Wrok'])).toMatchObject({
    code: 3,
    stderr: expect.stringContaining('My notes, Work'),
  })
  expect((await run(['add', 'x', '--collection', ''])).code).toBe(2)
  expect((await run(['add', 'x', '--collection', 'Work', '--data-dir', usual])).code).toBe(2)
  rmSync(work, { recursive: true })
  for (const verb of [['add', 'x'], ['serve'], ['open'], ['mcp']])
    expect((await run([...verb, '--collection', 'Work'])).code, verb[0]).toBe(3)
  expect((await run(['collections'])).lines[1]).toBe(`Work\t${work}\tmissing`)
  writeFileSync(join(collectionsFolder(usual), 'collections.json'), '{')
  expect(await run(['collections'])).toMatchObject({
    code: 1,
    lines: [`My notes\t${usual}\tdefault`],
    stderr: expect.stringContaining('damaged'),
  })
  expect((await run(['add', 'x', '--collection', 'Work'])).stderr).toContain('damaged')
  expect([existsSync(work), existsSync(usual)]).toEqual([false, false])
})

test('a collection is renamed, removed and added again with its notes', async () => {
  const { run, work, usual } = await user()
  const device = collectionOptions(usual, work)
  const key = device.collectionKey()
  await run(['add', 'Budget', '--collection', 'Work'])
  expect((await run(['collections', 'rename', 'work', 'My notes'])).code).toBe(1)
  await run(['collections', 'rename', 'work', 'Job'])
  expect([device.collectionName(), device.collectionKey()]).toEqual(['Job', key])
  expect(JSON.parse((await run(['collections', '--json'])).stdout)).toEqual([
    { name: 'My notes', dataDir: usual, isDefault: true, isMissing: false },
    { name: 'Job', dataDir: work, isDefault: false, isMissing: false },
  ])
  const first = collectionOptions(usual, usual)
  expect([first.collectionName(), first.collectionKey()]).toEqual([null, null])
  expect(await run(['collections', 'remove', 'Job'])).toMatchObject({
    code: 0,
    lines: [work],
    stderr: expect.not.stringContaining('majority'),
  })
  expect([device.collectionName(), device.collectionKey()]).toEqual([null, null])
  await run(['collections', 'add', 'Old job', basename(work)], { cwd: collectionsFolder(usual) })
  expect((await run(['list', '--collection', 'Old job'])).stdout).toContain('Budget')
  rmSync(work, { recursive: true })
  expect((await run(['collections', 'remove', 'Old job'])).stderr).toContain(
    'may still count on it',
  )
})

test('each collection has a unit of its own, which outlasts a rename', async () => {
  const { run, work } = await user()
  const install = async (...more: string[]) =>
    JSON.parse((await run(['service', 'install', '--json', ...more])).stdout)
  const first = await install()
  const second = await install('--collection', 'Work')
  expect(basename(first.path)).toBe('quire.service')
  expect(basename(second.path)).toMatch(/^quire-work-1-[0-9a-f]{6}\.service$/)
  expect(second.unit).toContain(`--collection=${work.replaceAll('\\', '\\\\')}`)
  expect(readFileSync(first.path, 'utf8')).toBe(first.unit)
  await run(['collections', 'rename', 'Work', 'Job'])
  expect(await install('--collection', 'Job')).toEqual(second)
  expect(await install('--collection', 'My notes')).toEqual(first)
})

test('folders of the same, a long or a Chinese name get different, plain keys', () => {
  const long = 'x'.repeat(keyWordsLengthMax)
  const keys = ['a/notes', 'b/notes', '工作', '日记', `${long}y`].map((name) =>
    collectionKey(join(root, name)),
  )
  expect(new Set(keys).size).toBe(keys.length)
  expect(keys.map((key) => key.slice(0, -7))).toEqual([
    'quire-notes',
    'quire-notes',
    'quire',
    'quire',
    `quire-${long}`,
  ])
})

testWithShell('the desktop app is started with the collection', async () => {
  const { run, work, home } = await user()
  const app = join(home, 'app')
  writeFileSync(app, '#!/bin/sh\necho "$@" > "$0.tmp"; mv "$0.tmp" "$0.args"\n', { mode: 0o755 })
  await run(['--collection', 'Work'], { env: { QUIRE_DESKTOP: app } })
  await until('the app', () => existsSync(`${app}.args`))
  expect(readFileSync(`${app}.args`, 'utf8')).toBe(`--collection=${work}\n`)
})
