/** Canvases and bases on real devices and folders: their conversion, imports, exports and a second mirror. */

import * as fs from 'node:fs'
import { dirname, join } from 'node:path'
import { buffer } from 'node:stream/consumers'
import { unzipSync } from 'fflate'
import { afterEach, beforeEach, expect, onTestFinished, test, vi } from 'vitest'
import { nodeFileSystem } from '../../../src-main/features/mirror/file-system.ts'
import { mirrorSource } from '../../../src-main/logic/matching/mirrored-files.ts'
import { dataKindOfPath } from '../../../src-shared/basics/data-kind.ts'
import { applied, Household, until, value, wait } from '../../app/support/devices.ts'
import { FastClock } from '../../app/support/fast-clock.ts'
import { canvasText, card, fileCard, nodeValues } from '../../support/canvases.ts'
import { fileText, noteAt } from '../../support/data-notes.ts'
import { holdConversion, releaseConversion } from '../../support/held-conversion.ts'
import { filesOn, importVault } from '../import/vault.ts'

let house: Household
let clock: FastClock
let dir = ''
beforeEach(async () => {
  house = new Household()
  dir = await house.newDir()
})
afterEach(() => house.close())

const speed = 8
const soon = (look) => expect.poll(look, { timeout: 20_000, interval: 20 })
const board = (names: string) =>
  canvasText([...names].map((name) => card(name, { x: 300 * name.charCodeAt(0) })))
const cardsIn = (text) => nodeValues(text)?.toSorted().join('')
const paths = (folder = dir) =>
  fs
    .readdirSync(folder, { recursive: true })
    .filter((path) => /^[^.].*\./.test(path))
    .sort()
const read = (path, folder = dir) => fs.readFileSync(join(folder, path), 'utf8')
const write = (path, text, folder = dir) => {
  fs.mkdirSync(dirname(join(folder, path)), { recursive: true })
  fs.writeFileSync(join(folder, path), text)
}
const snapshot = () =>
  paths().map((path) => {
    const { ino, mtimeMs } = fs.statSync(join(dir, path))
    return [path, read(path), ino, mtimeMs]
  })
const settled = (device) => until('the mirror', () => device.mirror.status.isUpToDate)
const mirror = async (device, folder = dir) => {
  value(await device.mirror.choose(folder))
  await settled(device)
}
const put = async (device, path, text) =>
  value(await device.files.put(path, [Buffer.from(text)], wait, true))
const dataFiles = async (device) => [...(await device.member()).attachments.dataFiles.records()]
const exported = async (device, ids = null) =>
  unzipSync(await buffer(device.transfer.exportZip(ids)))

async function alone() {
  clock = new FastClock()
  const device = await house.start('Laptop', undefined, { clock })
  clock.hurry(speed)
  return device
}

/** At the real speed, because a new attachment gets another name unless it is committed within 1.5 s on the device's clock. */
async function mirrorNewFiles(device) {
  clock.hurry(1)
  await mirror(device)
  clock.hurry(speed)
}

/** Adds the folder's canvases and bases as attachments, which is how the mirror of an earlier release has left them. */
async function mirrorAsAttachments(device) {
  clock.hurry(1)
  const { attachments } = await device.member()
  for (const path of paths().filter(dataKindOfPath))
    value(await attachments.put({ source: mirrorSource, path }, [fs.readFileSync(join(dir, path))]))
  await mirrorNewFiles(device)
}

test('[I14] the conversion changes neither the folder nor the export, and each file still edits its note', async () => {
  const device = await alone()
  holdConversion()
  for (const path of ['Trip/Why?.canvas', 'Broken.canvas']) write(path, '{"nodes":[')
  await put(device, 'Plan.canvas', board('a'))
  await put(device, 'Books.base', 'views: []\n')
  for (const notebook of ['Home', 'Work'])
    applied(
      await device.notes.create(
        { title: 'Index', notebook, body: '[plan](Plan.canvas) ![[Books.base]]' },
        wait,
      ),
    )
  await mirrorNewFiles(device)
  write('Trip/Why?.canvas', `\ufeff${board('t')}\r\n`)
  await soon(() => fileText(device, 'Mirror/Trip/Why?.canvas')).toContain(board('t'))
  fs.renameSync(join(dir, 'Trip'), join(dir, 'Japan'))
  await put(device, 'Plan.canvas', board('aq'))
  write('Seen.md', 'The move was scanned')
  await soon(() => device.notes.all()).toHaveLength(3)
  await settled(device)
  expect(await dataFiles(device)).toEqual([])
  const before = [snapshot(), await exported(device)]

  releaseConversion()
  for (const path of ['Plan.canvas', 'Books.base', 'Mirror/Trip/Why?.canvas'])
    await noteAt(device, path)
  await settled(device)
  expect([snapshot(), await exported(device)]).toEqual(before)
  value(await device.mirror.choose(null))
  await mirror(device)
  expect(snapshot()).toEqual(before[0])

  write('Work/Plan.canvas', board('ab'))
  await soon(() => ['Home', 'Work'].map((at) => cardsIn(read(`${at}/Plan.canvas`)))).toEqual([
    'abq',
    'abq',
  ])
  fs.renameSync(join(dir, 'Japan/Why?.canvas'), join(dir, 'Japan/Route.canvas'))
  write('Broken.canvas', board('m'))
  await noteAt(device, 'Mirror/Broken.canvas')
  await soon(() => filesOn(device)).toEqual([
    'Books.base',
    'Mirror/Broken.canvas',
    'Mirror/Japan/Route.canvas',
    'Plan.canvas',
  ])
})

test('[I14] files that changed while the mirror was off merge from the bases of their attachments', async () => {
  const device = await alone()
  holdConversion()
  const names = ['Cut.canvas', 'Moved.canvas', 'Plan.canvas', 'Renamed.canvas']
  for (const [at, name] of names.entries()) await put(device, name, board(`${at}ab`))
  await mirror(device)
  value(await device.mirror.choose(null))
  for (const [at, name] of names.entries()) {
    await put(device, name, board(`${at}abq`))
    write(name, board(`${at}bc`))
  }
  fs.truncateSync(join(dir, 'Cut.canvas'), 250)
  write('Old/Moved.canvas', board('1bc'))
  fs.rmSync(join(dir, 'Moved.canvas'))
  releaseConversion()
  const ids = await Promise.all(names.map((name) => noteAt(device, name)))
  const naming = { title: 'Route', isRenamed: true }
  value(await (await device.member()).links.renames.change([{ id: ids[3], naming }]))
  value(await device.mirror.choose(dir))
  await soon(() => paths().map((path) => [path, cardsIn(read(path))])).toEqual([
    ['Cut.canvas', undefined],
    ['Old/Moved.canvas', '1bcq'],
    ['Plan.canvas', '2bcq'],
    ['Route.canvas', '3bcq'],
  ])
  expect(await fileText(device, 'Cut.canvas')).toBe(board('0abq'))
  expect(device.mirror.status.skipped).toMatchObject([{ path: 'Cut.canvas' }])
})

const vaultIn = (folder: string) => ({
  [`${folder}/Books.base`]: `filters: file.inFolder("${folder}")\nviews:\n  - type: table\n    name: All\n`,
  [`${folder}/Plan.canvas`]: canvasText([
    fileCard('a', `${folder}/Rome.md`),
    fileCard('b', `${folder}/map.png`),
  ]),
  [`${folder}/Rome.md`]: `See ![[Plan.canvas]], [[${folder}/Plan.canvas]] and [books](Books.base)\n`,
  [`${folder}/map.png`]: 'map',
})

test.each(['before', 'after'])(
  'a vault that is imported %s mirroring has each file once, also when its folder is renamed',
  async (when) => {
    const device = await alone()
    for (const [path, text] of Object.entries(vaultIn('Trip'))) write(path, text)
    const before = snapshot()
    if (when === 'before') await importVault(device, vaultIn('Trip'))
    await mirrorNewFiles(device)
    if (when === 'after') await importVault(device, vaultIn('Trip'))
    await soon(() => dataFiles(device)).toHaveLength(2)
    await settled(device)
    expect([snapshot(), (await filesOn(device)).length]).toEqual([before, 3])
    const { note } = (await dataFiles(device)).find(({ path }) => path === 'Trip/Plan.canvas')
    expect(Object.keys(await exported(device, [note]))).toEqual([
      'Trip/Plan.canvas',
      'Trip/map.png',
      'quire.json',
    ])

    const renamed = Object.entries(vaultIn('Italy'))
    fs.renameSync(join(dir, 'Trip'), join(dir, 'Italy'))
    for (const [path, text] of renamed) {
      write('.saving', text)
      fs.renameSync(join(dir, '.saving'), join(dir, path))
    }
    await soon(async () => (await dataFiles(device)).map(({ path }) => path).sort()).toEqual([
      'Italy/Books.base',
      'Italy/Plan.canvas',
    ])
    await settled(device)
    expect(paths().map((path) => [path, read(path)])).toEqual(renamed)
    expect(fs.existsSync(join(dir, 'Trip'))).toBe(false)
  },
)

test('[I14] a folder that is renamed while its canvases are still attachments has each file once', async () => {
  const device = await alone()
  holdConversion()
  const withEmpty = (folder: string) => ({
    [`${folder}/A/Untitled.canvas`]: '{}',
    [`${folder}/B/Untitled.canvas`]: '{}',
    ...vaultIn(folder),
  })
  for (const [path, text] of Object.entries(withEmpty('Trip'))) write(path, text)
  await mirrorAsAttachments(device)
  value(await device.mirror.choose(null))
  fs.renameSync(join(dir, 'Trip'), join(dir, 'Italy'))
  const renamed = Object.entries(withEmpty('Italy'))
  for (const [path, text] of renamed) write(path, text)
  await mirror(device)
  releaseConversion()
  await soon(() => dataFiles(device)).toHaveLength(4)
  await settled(device)
  expect(paths().map((path) => [path, read(path)])).toEqual(renamed)
  expect(await fileText(device, 'Mirror/Trip/Plan.canvas')).toContain('Italy/Rome.md')
})

test('[I14] canvases that become notes in the middle of a scan follow their renamed folder', async () => {
  const device = await alone()
  holdConversion()
  for (const [path, text] of Object.entries(vaultIn('Trip'))) write(path, text)
  await mirrorAsAttachments(device)
  value(await device.mirror.choose(null))
  fs.renameSync(join(dir, 'Trip'), join(dir, 'Italy'))
  const renamed = Object.entries(vaultIn('Italy'))
  for (const [path, text] of renamed) write(path, text)
  const { attachments } = await device.member()
  const converted = [...attachments.records()].filter(({ path }) => !path.endsWith('.png'))
  const { list } = nodeFileSystem
  let scans = 0
  const listing = vi.spyOn(nodeFileSystem, 'list').mockImplementation(async (folder) => {
    // The second scan is the first that takes anything in.
    if (folder.endsWith('Italy') && ++scans === 2) {
      releaseConversion()
      for (const file of converted)
        await until(
          'the bytes are gone',
          async () => !(await attachments.dataWriter.readText(file)),
        )
    }
    return list(folder)
  })
  onTestFinished(() => listing.mockRestore())
  await mirror(device)
  expect(converted).toHaveLength(2)
  expect((await dataFiles(device)).map(({ path }) => path).sort()).toEqual([
    'Italy/Books.base',
    'Italy/Plan.canvas',
  ])
  expect(paths().map((path) => [path, read(path)])).toEqual(renamed)
})

test('[I10] a canvas that two mirrors take in while apart gives one note with the cards of both', async () => {
  const dataDirs = [await house.newDir(), await house.newDir()]
  const folders = [dir, await house.newDir()]
  const start = (at: number) => house.start(`Device ${at}`, dataDirs[at])
  const one = await start(0)
  const two = await start(1)
  await house.pair(one, two)
  await put(one, 'First.base', 'views: []\n')
  await noteAt(two, 'First.base')
  await house.stop(one)
  write('Plan.canvas', board('abd'), folders[1])
  await mirror(two, folders[1])
  await house.stop(two)
  const back = await start(0)
  write('Plan.canvas', board('abc'))
  await mirror(back)
  await start(1)
  for (const folder of folders)
    await soon(() => [paths(folder), cardsIn(read('Plan.canvas', folder))]).toEqual([
      ['First.base', 'Plan.canvas'],
      'abcd',
    ])
  expect(await dataFiles(back)).toHaveLength(2)
})
