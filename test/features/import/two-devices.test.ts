/** Two devices that import the same vault without knowing of each other. */

import { afterEach, expect, test } from 'vitest'
import type { Device } from '../../../src-main/app/device/open-device.ts'
import { recentChangesMax } from '../../../src-shared/notes/replicated/limits.ts'
import { applied, Household, until, value, wait } from '../../app/support/devices.ts'
import { notesOn } from '../../app/support/operations.ts'
import { noteAt } from '../../support/data-notes.ts'
import { below, soup, vault } from './sample-vault.ts'
import { agreed, filesOn, importVault, noteOn, pathsOn } from './vault.ts'

let house = new Household()
afterEach(async () => {
  await house.close()
  house = new Household()
})

const vaultPaths = ['Food/Soup', 'Inbox', 'Trips/Rome']

async function edit(device: Device, from: string, to: string, waiting = wait as { ms: number }) {
  const { id, text } = await noteOn(device, 'Soup')
  value(await device.notes.putText(id, { body: text.replace(from, to), baseRev: null }, waiting))
}

async function strangers(): Promise<[Device, Device]> {
  return [await house.start('Laptop'), await house.start('Desktop')]
}

async function pair(member: Device, joiner: Device): Promise<void> {
  await house.pair(member, joiner, true)
  await house.settled([member, joiner])
  await agreed(member, joiner)
}

test('before pairing: each file has one note, with the edits of both, also after a long history', async () => {
  const [laptop, desktop] = await strangers()
  await importVault(laptop, vault)
  await importVault(desktop, below('My vault', vault), { source: 'Backup' })
  for (let n = 0; n <= recentChangesMax; n++)
    await edit(laptop, n % 2 ? 'six' : 'four', n % 2 ? 'four' : 'six')
  await edit(laptop, 'four', 'six')
  await edit(desktop, 'basil', 'thyme')
  applied(await desktop.notes.edit((await noteOn(desktop, 'Rome')).id, { notebook: 'Done' }, wait))
  await pair(laptop, desktop)
  expect(await pathsOn(desktop)).toEqual(['Done/Rome', 'Food/Soup', 'Inbox'])
  expect(await noteOn(desktop, 'Soup')).toMatchObject({
    text: soup.replace('four', 'six').replace('basil', 'thyme'),
    reviews: 0,
  })
})

test('a vault under another name brings the attachments that differ, or that its own notes show', async () => {
  const [laptop, desktop] = await strangers()
  await importVault(laptop, { ...vault, 'same.png': 'same', 'map.png': 'old', 'logo.png': 'logo' })
  const own = { 'same.png': 'same', 'map.png': 'new', 'logo.png': 'logo', 'Ad.md': '![[logo.png]]' }
  await importVault(desktop, { ...vault, ...own }, { source: 'Copy' })
  await pair(laptop, desktop)
  const brought = async () => (await filesOn(laptop)).filter((path) => path.startsWith('Copy/'))
  await expect.poll(brought, { timeout: 30_000 }).toEqual(['Copy/logo.png', 'Copy/map.png'])
})

test('a vault under another name has each base once, and its links stay as they are', async () => {
  const [laptop, desktop] = await strangers()
  const shelf = 'Shelf\n\n![[Books.base]]'
  const files = { 'Shelf.md': shelf, 'Bases/Books.base': 'views: [{type: cards, name: Covers}]' }
  await importVault(laptop, files)
  await importVault(desktop, files, { source: 'Copy' })
  await noteAt(laptop, 'Vault/Bases/Books.base')
  await noteAt(desktop, 'Copy/Bases/Books.base')
  const before = await filesOn(laptop)
  await pair(laptop, desktop)
  expect(await filesOn(laptop)).toEqual(before)
  expect((await noteOn(laptop, 'Shelf')).text).toBe(shelf)
})

test('imports into different notebooks are different notes', async () => {
  const [laptop, desktop] = await strangers()
  await importVault(laptop, vault)
  await importVault(desktop, vault, { notebook: 'Work' })
  await pair(laptop, desktop)
  expect(await pathsOn(laptop)).toEqual([
    ...vaultPaths,
    ...vaultPaths.map((each) => `Work/${each}`),
  ])
})

test.each([
  ['trash', 'member'],
  ['trash', 'joiner'],
  ['purge', 'member'],
  ['purge', 'joiner'],
] as const)('an old %s on the %s removes no note of the other device', async (kind, where) => {
  const [member, joiner] = await strangers()
  const [old, keeper] = where === 'member' ? [member, joiner] : [joiner, member]
  await importVault(old, vault)
  const { id } = await noteOn(old, 'Soup')
  applied(await notesOn(old).trash(id, wait))
  if (kind === 'purge') applied(await notesOn(old).purge(id, wait))
  await importVault(keeper, vault)
  await edit(keeper, 'basil', 'thyme')
  await pair(member, joiner)
  expect(await pathsOn(member)).toEqual(vaultPaths)
  expect((await noteOn(member, 'Soup')).text).toBe(soup.replace('basil', 'thyme'))
  expect(await importVault(old, vault)).toMatchObject({ imported: 0, unchanged: 3 })
})

/** The group has the laptop's work. The phone does its own without knowing of that, and then they meet. */
async function apart(
  onLaptop: (device: Device) => Promise<void>,
  onPhone: (device: Device) => Promise<void>,
): Promise<Device> {
  const dirs = [await house.newDir(), await house.newDir(), await house.newDir()]
  const start = (n: number) => house.start(`Device ${n}`, dirs[n])
  const laptop = await start(0)
  const desktop = await start(1)
  const away = await start(2)
  await pair(laptop, desktop)
  await house.pair(laptop, away)
  await house.settled([laptop, desktop, away])
  await house.stop(away)
  await importVault(laptop, vault)
  await onLaptop(laptop)
  await agreed(laptop, desktop)
  await Promise.all([house.stop(laptop), house.stop(desktop)])
  const phone = await start(2)
  const importing = importVault(phone, vault)
  await until('the notes', async () => (await pathsOn(phone)).length === vaultPaths.length)
  await onPhone(phone)
  const back = await start(0)
  await importing
  await agreed(back, phone)
  return back
}

async function purge(device: Device, waiting: { ms: number }): Promise<void> {
  const { id } = await noteOn(device, 'Soup')
  value(await notesOn(device).trash(id, waiting))
  value(await notesOn(device).purge(id, waiting))
}

const saved = { ms: 0 }
const toSix = (device: Device) => edit(device, 'four', 'six')
const toThyme = (device: Device) => edit(device, 'basil', 'thyme', saved)
const six = soup.replace('four', 'six')
const thyme = soup.replace('basil', 'thyme')

test.each([
  ['both edit', toSix, toThyme, six.replace('basil', 'thyme')],
  ['the group has purged it', (device: Device) => purge(device, wait), toThyme, thyme],
  ['the offline device purges it', toSix, (device: Device) => purge(device, saved), six],
])('while apart: a file has one note with all edits if %s', async (_name, first, second, text) => {
  const laptop = await apart(first, second)
  expect(await pathsOn(laptop)).toEqual(vaultPaths)
  expect(await noteOn(laptop, 'Soup')).toMatchObject({ text, reviews: 0 })
  expect(await importVault(laptop, vault)).toMatchObject({ imported: 0, unchanged: 3 })
  expect(await filesOn(laptop)).toEqual(['Vault/Trips/forum.jpg', 'Vault/img/tomato.png'])
})
