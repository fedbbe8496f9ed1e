/** Real renames merged with people's edits: on devices that were offline, and in saves from an older text. */

import { readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { afterEach, expect, test } from 'vitest'
import { DeskWindow } from '../../app/support/desk-window.ts'
import { applied, Household, textOf, until, value, wait } from '../../app/support/devices.ts'
import { FastClock } from '../../app/support/fast-clock.ts'
import { linksOn, notesOn, run } from '../../app/support/operations.ts'

let house = new Household()
afterEach(async () => {
  await house.close()
  house = new Household()
})

const saved = { ms: 0 }
const create = async (device, note) => applied(await device.notes.create(note, wait)).id
const reviews = async (device) => (await device.notes.all()).filter((note) => note.reviews > 0)

/** The note, what a person makes of it, and the result. */
const cases = [
  ['Keep.\n\nSee [[Garden]] today.', 'Keep.', 'Keep.'],
  ['See [[Garden]] today.', 'See [[Shed]] today.', 'See [[Shed]] today.'],
  ['See [[Garden]].', 'Dig [[Garden|it]].\n\n[[Garden]]', 'Dig [[Back yard|it]].\n\n[[Back yard]]'],
  ['[Garden](Garden.md)\n', '[Our plot](Garden.md)\n', '[Our plot](Back%20yard.md)\n'],
  ['- [p](Work/Plan.md)\n- [[Work/Plan]]\n', '- [[Work/Plan]]\n', '- [[Job/Plan]]\n'],
  ['Keep.\n\nOil the [[Shop#Tools]] today.', 'Keep.', 'Keep.'],
  ['Oil [[Shop#Tools]] today.', 'Oil [[Shop#Tools]] soon.', 'Oil [[Shop#Hand gear]] soon.'],
  [
    'Oil [Tools](Shop.md#tools).',
    'Sell [Tools](Shop.md#tools).',
    'Sell [Hand gear](Shop.md#hand-gear).',
  ],
  ['## Tools\n\nKeep.\n\nSee [[#Tools]] today.', '## Tools\n\nKeep.', '## Hand gear\n\nKeep.'],
  ['Keep.\n\nFix the #home roof.', 'Keep.', 'Keep.'],
  ['---\ntags: [home, a]\n---\nText', '---\ntags: [a]\n---\nText', '---\ntags: [a]\n---\nText'],
] as const
const results = cases.map(([, , result]) => result)

async function prepare(device) {
  const garden = await create(device, { title: 'Garden' })
  await create(device, { title: 'Plan', notebook: 'Work' })
  const shop = await create(device, { title: 'Shop', body: '## Tools' })
  const ids: string[] = []
  for (const [at, [body]] of cases.entries()) {
    ids.push(await create(device, { title: `Case ${at}`, body }))
  }
  const rename = async (renamer) => {
    value(await linksOn(renamer).rename(garden, 'Yard'))
    value(await linksOn(renamer).rename(garden, 'Back yard'))
    const heading = { words: 'Tools', twins: 0 }
    for (const id of [shop, ids[cases.findIndex(([body]) => body.startsWith('## Tools'))]]) {
      value(await run(renamer, 'links/rename-heading', { id, heading, words: 'Hand gear' }))
    }
    value(await notesOn(renamer).renameAll({ what: 'notebook', from: 'Work', to: 'Job' }, saved))
    value(await notesOn(renamer).renameAll({ what: 'tag', from: 'home', to: 'house' }, saved))
  }
  return { ids, rename, texts: (reader) => Promise.all(ids.map((id) => linksOn(reader).text(id))) }
}

test.each(['renames', 'edits'])('rewrites yield when the offline device %s', async (offline) => {
  const dirs = [await house.newDir(), await house.newDir(), await house.newDir()]
  const devices = await Promise.all(dirs.map((dir, at) => house.start(`Device ${at}`, dir)))
  for (const joiner of devices.slice(1)) await house.pair(devices[0], joiner)
  await house.settled(devices)
  const { ids, rename, texts } = await prepare(devices[0])
  for (const device of devices) await until('the notes', () => textOf(device, ids.at(-1)))
  const ports = devices.map(({ peerAddress }) => Number(peerAddress.split(':').at(-1)))
  const start = (at) =>
    house.start('Again', dirs[at], { listen: { host: '127.0.0.1', port: ports[at] } })
  const edit = async (device) => {
    for (const [at, id] of ids.entries()) {
      value(await device.notes.putText(id, { body: cases[at][1], baseRev: null }, saved))
    }
  }
  const [apart, together] = offline === 'renames' ? [rename, edit] : [edit, rename]
  for (const device of devices.slice(0, 2)) await house.stop(device)
  await apart(devices[2])
  await house.stop(devices[2])
  const one = await start(0)
  const two = await start(1)
  await together(one)
  await until('the commits', async () => (await one.status()).outbox.pending === 0)
  const three = await start(2)
  const window = await DeskWindow.open(three, ids[0])
  await until('the merges', async () => (await three.status()).outbox.pending === 0)
  for (const device of [one, two, three]) await expect.poll(() => texts(device)).toEqual(results)
  await expect.poll(() => window.text).toBe('Keep.')
  expect(await reviews(three)).toEqual([])
  window.close()
})

test.each([
  [
    'names its revision',
    (device, id, [, body]) => device.notes.putText(id, { body, baseRev: 1 }, wait),
  ],
  [
    'brings its base',
    (device, id, [base, body]) => notesOn(device).mergeText(id, { base, body }, wait),
  ],
])('rewrites yield to a stale save that %s', async (_title, save) => {
  const device = await house.start('Laptop')
  const { ids, rename, texts } = await prepare(device)
  await rename(device)
  for (const [at, id] of ids.entries()) applied(await save(device, id, cases[at]))
  expect(await texts(device)).toEqual(results)
  expect(await reviews(device)).toEqual([])
})

test('rewrites yield to an editor that saves a mirrored file from before the rename', async () => {
  const clock = new FastClock()
  const folder = await house.newDir()
  const device = await house.start('Laptop', undefined, { clock })
  clock.hurry(8)
  const garden = await create(device, { title: 'Garden' })
  const kept = 'Keep all of this, and the [[Garden]] too.\n'
  const id = await create(device, { title: 'Home', body: `${kept}\nSee [[Garden]] today.\n` })
  const file = join(folder, 'Home.md')
  value(await device.mirror.choose(folder))
  await until('the mirror', () => device.mirror.status.isUpToDate)
  const buffer = readFileSync(file, 'utf8')
  value(await linksOn(device).rename(garden, 'Yard'))
  await until('the new name', () => readFileSync(file, 'utf8').includes('Yard'))
  writeFileSync(file, buffer.replace('\nSee [[Garden]] today.\n', ''))
  await expect
    .poll(() => textOf(device, id), { timeout: 20_000 })
    .toBe(kept.replace('Garden', 'Yard'))
  expect(await reviews(device)).toEqual([])
})
