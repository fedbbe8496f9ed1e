/** A vault that is imported and then mirrored to, in a collection that may have other notes. */
import * as fs from 'node:fs'
import { dirname, join } from 'node:path'
import { expect, type TestContext, test } from 'vitest'
import type { Device } from '../../../src-main/app/device/open-device.ts'
import { collectionMirroring } from '../../../src-main/features/mirror/other-collections.ts'
import { applied, until, value, wait } from '../../app/support/devices.ts'
import { FastClock } from '../../app/support/fast-clock.ts'
import { run } from '../../app/support/operations.ts'
import { encryptFolder, keyOf } from '../../support/encrypted-folder.ts'
import { type Files, filesIn, hashesOn, sha256, upload, zipOf } from './exports.ts'
import { vault } from './sample-vault.ts'
import { filesOn, household, importVault, liveNotes, noteOn } from './vault.ts'
import { paragraph, wordFiles } from './word/documents.ts'

const files = { ...vault, '.NET.md': 'Generics, see [[Inbox]]\n', 'Map.canvas': '{"nodes":[]}' }

async function importedVault(context: TestContext, before?: (device: Device) => Promise<unknown>) {
  const house = household(context)
  const clock = new FastClock()
  const device = await house.start('Laptop', undefined, { clock })
  const folder = await house.newDir()
  const yesterday = new Date(Date.now() - 86_400_000)
  for (const [path, text] of Object.entries(files)) {
    fs.mkdirSync(dirname(join(folder, path)), { recursive: true })
    fs.writeFileSync(join(folder, path), text)
    fs.utimesSync(join(folder, path), yesterday, yesterday)
  }
  await before?.(device)
  const report = await importVault(device, files)
  const mirror = async (): Promise<void> => {
    value(await device.mirror.choose(folder))
    clock.hurry(4)
    await until('the mirror', () => device.mirror.status.isUpToDate)
  }
  const check = (path = folder) => run(device, 'mirror/check', { folder: path })
  return { house, device, folder, report, mirror, check }
}

function textsIn(folder: string): Files {
  const all = Object.entries(filesIn(folder)).filter(([path]) => !path.startsWith('.quire-'))
  return Object.fromEntries(all.map(([path, data]) => [path.replaceAll('\\', '/'), `${data}`]))
}

test.concurrent('a vault that is all of the collection needs no question, and stays as it is', async (context) => {
  const { device, folder, mirror, check } = await importedVault(context)
  expect(await check()).toMatchObject({ notes: 0, attachments: 0, total: 5, isEncrypted: false })
  expect(fs.existsSync(join(folder, '.quire-mirror'))).toBe(false)
  await mirror()
  expect(textsIn(folder)).toEqual(files)
  expect((await liveNotes(device)).filter(({ dataKind }) => !dataKind)).toHaveLength(4)
})

test.concurrent('other notes are counted, also those with the names of the vault’s, and replace none of its files', async (context) => {
  const { folder, mirror, check } = await importedVault(context, async (device) => {
    applied(await device.notes.create({ body: 'Inbox\n\nMy own\n' }, wait))
    const { id } = applied(await device.notes.create({ body: 'Thrown away\n' }, wait))
    await run(device, 'DELETE /v1/notes/{id}', { id, purge: false })
    const other = { 'Food/Soup.md': 'Leeks\n\n![[tomato.png]]\n', 'img/tomato.png': 'green' }
    await importVault(device, other, { source: 'Other' })
  })
  expect(await check()).toMatchObject({ notes: 2, attachments: 1 })
  await mirror()
  // The bare name could now mean the other picture.
  const soup = files['Food/Soup.md'].replace('[[tomato', '[[../img/tomato')
  expect(textsIn(folder)).toMatchObject({ ...files, 'Food/Soup.md': soup })
  const added = Object.entries(textsIn(folder)).filter(([path]) => !(path in files))
  expect(new Set(added.map(([, text]) => text))).toEqual(
    new Set(['Inbox\n\nMy own\n', 'Leeks\n\n![[tomato.png]]\n', 'green']),
  )
})

test.concurrent('a folder without notes counts none, and the mirror’s former folder only those since', async (context) => {
  const { house, device, mirror, check } = await importedVault(context)
  applied(await device.notes.create({ body: 'Diary\n' }, wait))
  for (const folder of [await house.newDir(), join(await house.newDir(), 'new'), '.'])
    expect(await check(folder)).toMatchObject({ notes: 0, attachments: 0 })
  await mirror()
  value(await device.mirror.choose(null))
  applied(await device.notes.create({ body: 'Secret\n' }, wait))
  expect(await check()).toMatchObject({ notes: 1, attachments: 0 })
})

test.concurrent('an encrypted collection says so, with the number of its notes', async (context) => {
  const house = household(context)
  const dir = await house.newDir()
  await house.stop(await house.start('Laptop', dir))
  await encryptFolder(dir)
  const device = await house.start('Laptop', dir, { key: await keyOf(dir) })
  await importVault(device, vault)
  const folder = await house.newDir()
  expect(await run(device, 'mirror/check', { folder })).toMatchObject({
    isEncrypted: true,
    total: 3,
  })
})

test.concurrent('a deleted attachment is listed, and goes for good when the user deletes it in Quire', async (context) => {
  const { device, folder, mirror } = await importedVault(context)
  await mirror()
  fs.rmSync(join(folder, 'img/tomato.png'))
  const deleted = await until('the list', () => device.mirror.status.deleted)
  expect(deleted).toEqual([{ path: 'img/tomato.png', attachment: 'Vault/img/tomato.png' }])
  await until('the file', () => fs.existsSync(join(folder, 'img/tomato.png')))
  value(await device.files.mark(deleted[0].attachment, 'trashed'))
  await until('its removal', () => !fs.existsSync(join(folder, 'img/tomato.png')))
  expect(device.mirror.status.deleted).toBeUndefined()
  expect(await filesOn(device)).not.toContain('Vault/img/tomato.png')
})

test.concurrent.for([
  ['img', ['img/leek.png', 'img/plan.png', 'img/tomato-2.png']],
  ['./Files', ['Food/Files/leek.png', 'Work/Files/plan.png', 'Work/Files/tomato.png']],
  ['/', ['leek.png', 'plan.png', 'tomato.png']],
] as const)('with the folder %s, new attachments lie at %j', async ([setting, paths], context) => {
  const { device, folder, mirror } = await importedVault(context)
  await run(device, 'files/choose-folder', { folder: setting })
  const own = applied(await device.notes.create({ body: 'Plan\n', notebook: 'Work' }, wait))
  const attach = async (id: string, name: string): Promise<void> => {
    const { link } = value(await device.files.add(id, `${name}.png`, [Buffer.from(name)]))
    const { text } = (await liveNotes(device)).find((note) => note.id === id)
    applied(
      await device.notes.putText(id, { body: `${text}\n![](${link})\n`, baseRev: null }, wait),
    )
    expect(await hashesOn(device, id)).toContain(sha256(name))
  }
  await attach((await noteOn(device, 'Soup')).id, 'leek')
  await attach(own.id, 'plan')
  await attach(own.id, 'tomato')
  await mirror()
  const added = Object.keys(textsIn(folder)).filter((path) => !(path in files))
  expect(added.filter((path) => path.endsWith('.png')).sort()).toEqual(paths)
})

test.concurrent('the folder for attachments outlasts a restart, and holds only on its device', async (context) => {
  const house = household(context)
  const dir = await house.newDir()
  const first = await house.start('Laptop', dir)
  await run(first, 'files/choose-folder', { folder: ' Meta\\Files/' })
  await house.stop(first)
  const laptop = await house.start('Laptop', dir)
  const desktop = await house.start('Desktop')
  await house.pair(laptop, desktop)
  expect(await run(desktop, 'files/folder', null)).toBe('')
  const { link } = value(await laptop.files.add(null, 'my map.png', [Buffer.from('map')]))
  const { id } = applied(await laptop.notes.create({ body: `![](${link})\n` }, wait))
  await until('the link', async () => (await hashesOn(desktop, id)).length === 1)
  expect([link, await filesOn(desktop)]).toEqual([
    '/Meta/Files/my%20map.png',
    ['Meta/Files/my map.png'],
  ])
})

test.concurrent('a file’s path leads to its note, also a new file’s, and through a link', async (context) => {
  const { house, device, folder, mirror } = await importedVault(context)
  const find = (path: string, root = folder) => device.mirror.noteOfFile(join(root, path))
  expect(await find('Inbox.md')).toEqual({ kind: 'outside' })
  await mirror()
  const elsewhere = await house.newDir()
  fs.symlinkSync(folder, join(elsewhere, 'link'), 'junction')
  const { id } = await noteOn(device, 'Soup')
  expect(await find('link/Food/Soup.md', elsewhere)).toEqual({ kind: 'note', id })
  fs.writeFileSync(join(folder, 'New.md'), 'Written just now\n')
  expect(await find('New.md')).toEqual({ kind: 'note', id: (await noteOn(device, 'New')).id })
  fs.writeFileSync(join(folder, 'Old.md'), Buffer.from('Café', 'latin1'))
  expect(await find('Old.md')).toEqual({ kind: 'waiting' })
  fs.mkdirSync(join(folder, '.trash'))
  fs.writeFileSync(join(folder, '.trash/Soup.md'), 'Soup')
  fs.writeFileSync(join(elsewhere, 'Inbox.md'), 'Inbox')
  for (const found of [find('.trash/Soup.md'), find('Inbox.md', elsewhere), find('Missing.md')])
    expect(await found).toEqual({ kind: 'outside' })
})

test.concurrent('undoing the import just after the mirror has started trashes nothing', async (context) => {
  const { device, folder, report, mirror } = await importedVault(context)
  value(await device.mirror.choose(folder))
  expect(value(await run(device, 'imports/undo', { id: report.id })).trashed).toBe(0)
  await mirror()
  expect(textsIn(folder)).toEqual(files)
})

test.concurrent('undoing the import keeps the user’s files after the mirror was turned off and on', async (context) => {
  const { device, folder, report, mirror } = await importedVault(context)
  await mirror()
  value(await device.mirror.choose(null))
  await mirror()
  expect(value(await run(device, 'imports/undo', { id: report.id })).trashed).toBe(0)
  await mirror()
  expect(textsIn(folder)).toEqual(files)
})

test.concurrent('undoing the import just after a mirror has started in an empty folder keeps nothing', async (context) => {
  const { house, device, report } = await importedVault(context)
  value(await device.mirror.choose(await house.newDir()))
  const undone = value(await run(device, 'imports/undo', { id: report.id }))
  expect(undone).toEqual({ trashed: 5, reverted: 0, kept: [] })
})

test.concurrent('an undo that the mirror has refused works once the mirror has stopped', async (context) => {
  const { device, folder, report, mirror } = await importedVault(context)
  const undo = () => run(device, 'imports/undo', { id: report.id })
  await mirror()
  expect(value(await undo()).trashed).toBe(0)
  value(await device.mirror.choose(null))
  expect(value(await undo())).toEqual({ trashed: 5, reverted: 0, kept: [] })
  expect((await undo()).ok).toBe(false)
  expect(textsIn(folder)).toEqual(files)
})

test.concurrent('files that are imported again after an undo get their names back, unless their notes were edited', async (context) => {
  const { device, folder, mirror } = await importedVault(context)
  await mirror()
  const two = { 'P/Alpha.md': 'See [[Beta]]\n', 'P/Beta.md': 'See [[Alpha]]\n' }
  const shows = (more: Files) =>
    context.expect.poll(() => textsIn(folder)).toEqual({ ...files, ...more })
  const importTwo = () => importVault(device, two, { source: 'Two' })
  for (let round = 0; round < 2; round++) {
    const { id } = await importTwo()
    await shows(two)
    value(await run(device, 'imports/undo', { id }))
    await shows({})
  }
  await importTwo()
  await shows(two)
  const { id } = await noteOn(device, 'Beta')
  applied(await device.notes.putText(id, { body: 'Mine\n', baseRev: null }, wait))
  await shows({ ...two, 'P/Beta.md': 'Mine\n' })
  applied(await device.notes.mark('trash', id, wait))
  await shows({ 'P/Alpha.md': two['P/Alpha.md'] })
  await importTwo()
  await until('the numbered file', () => 'P/Beta (2).md' in textsIn(folder))
})

test.concurrent.for([
  ['', /^attachments\/\w+\/A\.docx$/],
  ['Attachments', /^Attachments\/\w+\/A\.docx$/],
  ['./Files', /^Work\/Files\/\w+\/A\.docx$/],
] as const)(
  'a Word file goes into the folder "%s" for new attachments, and stays there under any other setting',
  async ([setting, path], context) => {
    const { device, folder, mirror } = await importedVault(context)
    const document = zipOf(wordFiles(paragraph('Terms')))
    const importWith = async (each: string) => {
      device.files.folder.set(each)
      await until('the setting', () => device.files.folder.get() === each)
      return value(await upload(device, 'A.docx', document, { notebook: 'Work' }))
    }
    await mirror()
    await importWith(setting)
    const found = () => Object.keys(textsIn(folder)).filter((each) => each.endsWith('.docx'))
    await until('the file', () => found().length > 0)
    expect(found().map((each) => (setting === '' ? each.replace('Work/', '') : each))).toEqual([
      expect.stringMatching(path),
    ])
    const stored = await filesOn(device)
    for (const other of ['', '/', 'Attachments', './Attachments'])
      expect(await importWith(other)).toMatchObject({ imported: 0, unchanged: 1, refused: [] })
    expect(await filesOn(device)).toEqual(stored)
    expect(await hashesOn(device, (await noteOn(device, 'A')).id)).toHaveLength(1)
  },
)

test.concurrent('a file is found in the mirror of another collection', async (context) => {
  const house = household(context)
  const work = await house.newDir()
  const folder = await house.newDir()
  value(await (await house.start('Work', work)).mirror.choose(folder))
  expect(await collectionMirroring(join(folder, 'Offer.md'), [work])).toBe(work)
  expect(await collectionMirroring(`${folder}.md`, [work])).toBeNull()
})
