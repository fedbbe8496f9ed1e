/** Importing a vault again after its files were moved, renamed or copied. */

import { beforeEach, expect, test } from 'vitest'
import { applied, type Household, until, value, wait } from '../../app/support/devices.ts'
import { hashesOn, notesOn, sha256, upload } from './exports.ts'
import { importLoose } from './loose-files.ts'
import { below, inbox, rome, soup, vault, vaultPaths, without } from './sample-vault.ts'
import { agreed, filesOn, household, importVault, noteOn, pathsOn } from './vault.ts'

let house: Household
beforeEach((context) => {
  house = household(context)
})

async function imported(from = {}, files = vault as Record<string, string | Uint8Array>) {
  const device = await house.start('Laptop')
  await importVault(device, files, from)
  return device
}

const moved = { ...without(vault, 'Food/Soup.md'), 'Recipes/Soup.md': soup }
const movedPaths = ['Inbox', 'Recipes/Soup', 'Trips/Rome']

test.each(['Vault', ''])('a moved file moves its note, with the source "%s"', async (source) => {
  const device = await imported({ source })
  const { id } = await noteOn(device, 'Soup')
  expect((await importVault(device, moved, { source })).files).toMatchObject({
    created: [],
    changed: ['Recipes/Soup.md'],
  })
  expect(await pathsOn(device)).toEqual(movedPaths)
  expect(await noteOn(device, 'Soup')).toMatchObject({ id, text: soup })
  expect(await importVault(device, moved, { source })).toMatchObject({ imported: 0, unchanged: 3 })
  await importVault(device, vault, { source })
  expect(await pathsOn(device)).toEqual(vaultPaths)
})

test('a file that was renamed and edited is merged with the edits made in Quire, and undo takes both back', async () => {
  const device = await imported()
  const { id } = await noteOn(device, 'Soup')
  const mine = `${soup}\nServe with rye bread.\n`
  applied(await device.notes.putText(id, { body: mine, baseRev: null }, wait))
  const text = soup.replace('four', 'six')
  const report = await importVault(device, { ...without(vault, 'Food/Soup.md'), 'Stew.md': text })
  expect(await pathsOn(device)).toEqual(['Inbox', 'Stew', 'Trips/Rome'])
  expect(await noteOn(device, 'Stew')).toMatchObject({ id, text: mine.replace('four', 'six') })
  value(await (await device.transfer.importing()).undo(report.id ?? ''))
  expect(await pathsOn(device)).toEqual(vaultPaths)
  expect(await noteOn(device, 'Soup')).toMatchObject({ id, text: mine })
})

test('a copy beside its original is a new note, wherever the listing has it', async () => {
  const device = await imported()
  const { id } = await noteOn(device, 'Soup')
  const report = await importVault(device, { 'A/Broth.md': soup, ...vault, 'Z/Rome.md': rome })
  expect(report.files.created.toSorted()).toEqual(['A/Broth.md', 'Z/Rome.md'])
  expect(await pathsOn(device)).toEqual(['A/Broth', ...vaultPaths, 'Z/Rome'])
  expect((await noteOn(device, 'Soup')).id).toBe(id)
})

test('a file that was copied and then edited keeps its note', async () => {
  const device = await imported()
  const { id } = await noteOn(device, 'Soup')
  const edited = { ...vault, 'Food/Soup.md': soup.replace('four', 'six') }
  const report = await importVault(device, { 'A/Soup.md': soup, 'Broth.md': soup, ...edited })
  expect(report.files.changed).toEqual(['Food/Soup.md'])
  expect((await notesOn(device)).find((note) => note.id === id)?.notebook).toBe('Food')
  expect(await pathsOn(device)).toEqual(['A/Soup', 'Broth', ...vaultPaths])
})

test('two files that have swapped their names swap the names of their notes', async () => {
  const device = await imported()
  const { id } = await noteOn(device, 'Inbox')
  await importVault(device, { ...vault, 'Inbox.md': soup, 'Food/Soup.md': inbox })
  expect(await pathsOn(device)).toEqual(vaultPaths)
  expect(await noteOn(device, 'Soup')).toMatchObject({ id, text: inbox })
})

test('a note that was moved in Quire stays there, and the others move within the destination', async () => {
  const device = await imported({ notebook: 'Old' })
  applied(await device.notes.edit((await noteOn(device, 'Soup')).id, { notebook: 'Mine' }, wait))
  applied(await device.notes.edit((await noteOn(device, 'Inbox')).id, { notebook: 'Work' }, wait))
  const files = { 'Recipes/Soup.md': soup, 'Done/Rome.md': rome, 'Done/Inbox.md': inbox }
  expect((await importVault(device, files)).files.created).toEqual([])
  expect(await pathsOn(device)).toEqual(['Mine/Soup', 'Old/Done/Rome', 'Work/Inbox'])
  await importVault(device, { ...without(files, 'Done/Rome.md'), 'Rome.md': rome })
  expect(await pathsOn(device)).toEqual(['Mine/Soup', 'Old/Rome', 'Work/Inbox'])
})

test('a zip under another name that contains the vault’s folder is the same vault', async () => {
  const device = await imported()
  const files = below('Vault', { ...moved, 'Trips/Oslo.md': 'Fjords', 'Trips/fjord.jpg': 'fjord' })
  await importVault(device, files, { source: 'Backup' })
  expect(await pathsOn(device)).toEqual(['Inbox', 'Recipes/Soup', 'Trips/Oslo', 'Trips/Rome'])
  expect(await filesOn(device)).toEqual([
    'Vault/Trips/fjord.jpg',
    'Vault/Trips/forum.jpg',
    'Vault/img/tomato.png',
  ])
})

test('another vault, a single file or a partial import marks no note as moved', async () => {
  const device = await imported()
  await importVault(device, { 'Recipes/Soup.md': soup, 'Note.md': 'Other' }, { source: 'Other' })
  value(await upload(device, 'Journey.md', rome))
  const part = [{ path: 'Done/Inbox.md', bytes: Buffer.from(inbox) }]
  value(await importLoose(device, 'Vault', part))
  expect(await pathsOn(device)).toEqual(
    [...vaultPaths, 'Done/Inbox', 'Journey', 'Note', 'Recipes/Soup'].sort(),
  )
})

test('an unreadable file does not count as deleted', async () => {
  const device = await imported()
  const report = await importVault(device, {
    ...moved,
    'Food/Soup.md': Buffer.from([0, 255, 0, 0, 1]),
  })
  expect(report.refused).toMatchObject([{ path: 'Food/Soup.md' }])
  expect(await pathsOn(device)).toEqual([...vaultPaths, 'Recipes/Soup'].sort())
})

test('a moved attachment loses its former name unless a link needs it, and undo gives it back', async () => {
  const device = await imported()
  const { id } = await noteOn(device, 'Inbox')
  applied(await device.notes.putText(id, { body: '![](Trips/forum.jpg)', baseRev: null }, wait))
  const report = await importVault(device, {
    ...without(vault, 'Trips/forum.jpg', 'img/tomato.png'),
    'Trips/Rome.md': rome.replace('forum.jpg', '../pictures/rome.jpg'),
    'pictures/rome.jpg': 'forum',
    'pictures/tomato.png': 'tomato',
  })
  const files = ['Vault/Trips/forum.jpg', 'Vault/pictures/rome.jpg', 'Vault/pictures/tomato.png']
  expect(await filesOn(device)).toEqual(files)
  expect(await hashesOn(device, (await noteOn(device, 'Soup')).id)).toEqual([sha256('tomato')])
  value(await (await device.transfer.importing()).undo(report.id ?? ''))
  expect(await filesOn(device)).toEqual([...files, 'Vault/img/tomato.png'].sort())
})

test('with the other device off, a moved attachment’s former name is trashed at once, and undo gives it back', async () => {
  const device = await imported()
  const peer = await house.start('Desktop')
  await house.pair(device, peer)
  await house.settled([device, peer])
  await house.stop(peer)
  const { majority } = await device.member()
  await until('the peer is missed', () => majority.isMissing)
  const report = await importVault(device, {
    ...without(vault, 'img/tomato.png'),
    'pictures/tomato.png': 'tomato',
  })
  const files = ['Vault/Trips/forum.jpg', 'Vault/pictures/tomato.png']
  expect(await filesOn(device)).toEqual(files)
  value(await (await device.transfer.importing()).undo(report.id ?? ''))
  expect(await filesOn(device)).toEqual([...files, 'Vault/img/tomato.png'].sort())
})

test('a changed attachment is replaced, and an older import does not take that back', async () => {
  const device = await imported()
  const { id } = await noteOn(device, 'Soup')
  expect(await importVault(device, { ...vault, 'img/tomato.png': 'ripe' })).toMatchObject({
    refused: [],
    warnings: [{ path: 'img/tomato.png', reason: expect.stringContaining('replaced') }],
  })
  const former = async () =>
    (await device.files.list({ note: null, unused: null })).find(({ isTrashed }) => isTrashed)
  expect((await until('the replacement', former)).hash).toBe(sha256('tomato'))
  expect((await importVault(device, vault)).warnings).toMatchObject([
    { reason: expect.stringContaining('keeps its newer version') },
  ])
  expect(await hashesOn(device, id)).toEqual([sha256('ripe')])
})

test('another folder with the same name replaces no attachment', async () => {
  const device = await imported()
  const report = await importVault(device, { 'Other.md': 'Unrelated', 'img/tomato.png': 'mine' })
  expect(report.refused).toMatchObject([{ path: 'img/tomato.png' }])
  await agreed(device)
  expect(await hashesOn(device, (await noteOn(device, 'Soup')).id)).toEqual([sha256('tomato')])
  expect(await notesOn(device)).toHaveLength(4)
})
