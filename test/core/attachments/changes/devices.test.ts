/** Pending changes of attachments in the mirror, an export and a backup, on real devices. */
import { readdir, readFile, writeFile } from 'node:fs/promises'
import { join } from 'node:path'
import { buffer } from 'node:stream/consumers'
import { unzipSync } from 'fflate'
import { afterEach, expect, test } from 'vitest'
import { applied, Household, textOf, until, value, wait } from '../../../app/support/devices.ts'
import { backupsOn, run } from '../../../app/support/operations.ts'
import { importVault } from '../../../features/import/vault.ts'
import { fileText } from '../../../support/data-notes.ts'
import { unassignedPort } from '../../../support/tcp-proxy.ts'

const house = new Household()
afterEach(() => house.close())

const soon = (read: () => unknown) => expect.poll(read, { timeout: wait.ms })
const rename = async (device, path: string, to: string) =>
  value(await run(device, 'files/rename', { path, to, queue: true }))
/** Saves a rename to another file's name without a majority, as 0.8.0 did. */
async function takeName(device, path: string, to: string) {
  const { changes } = (await device.member()).attachments
  value(await changes.request(path, { kind: 'rename', to }, { ms: 0 }))
}
const trash = async (device, path: string) =>
  value(await run(device, 'files/mark', { path, as: 'trashed', queue: true }))

const committed = (device) =>
  until('all is committed', async () => !(await device.member()).attachments.pending.hasAny)

async function listed(device): Promise<readonly string[]> {
  const files = await device.files.list({ note: null, unused: null })
  return files.filter(({ isTrashed }) => !isTrashed).map(({ path }) => path)
}

/** A laptop with three pictures and a note, whose desktop is off. */
async function alone(trashed: readonly string[] = []) {
  const folder = await house.newDir()
  const listen = { host: '127.0.0.1', port: await unassignedPort() }
  const startDesktop = () => house.start('Desktop', folder, { listen })
  const laptop = await house.start('Laptop')
  const desktop = await startDesktop()
  await house.pair(laptop, desktop)
  await house.settled([laptop, desktop])
  for (const [path, text] of Object.entries({ 'a.png': 'Map', 'b.png': 'Soup', 'c.png': 'Cat' }))
    value(await laptop.files.put(path, [Buffer.from(text)], wait))
  const body = '![](a.png) ![](b.png)'
  const { id } = applied(await laptop.notes.create({ title: 'Trip', body }, wait))
  for (const path of trashed) value(await laptop.files.mark(path, 'trashed'))
  await house.stop(desktop)
  await until('nobody leads', async () => (await laptop.status()).cluster.leaderId === null)
  return { laptop, id, startDesktop }
}

test('the mirror and an export have the files as they are shown, and links that reach them', async () => {
  const { laptop, id, startDesktop } = await alone()
  const folder = await house.newDir()
  const mirrored = async () => {
    const files: Record<string, string> = {}
    for (const path of await readdir(folder, { recursive: true })) {
      if (!/^[^.].*\.(png|md)$/.test(path)) continue
      const text = await readFile(join(folder, path), 'utf8').catch(() => '')
      files[path.replaceAll('\\', '/')] = text.trim().split('\n').at(-1)
    }
    return files
  }
  value(await laptop.mirror.choose(folder))
  await soon(mirrored).toHaveProperty(['c.png'])
  await rename(laptop, 'a.png', 'Maps/rome.png')
  await takeName(laptop, 'b.png', 'a.png')
  await trash(laptop, 'c.png')
  const body = '![](Maps/rome.png) ![](a.png)'
  const expected = { 'Maps/rome.png': 'Map', 'a.png': 'Soup', 'Trip.md': body }
  await soon(mirrored).toEqual(expected)

  const zip = Object.entries(unzipSync(await buffer(laptop.transfer.exportZip())))
    .filter(([path]) => /\.(png|md)$/.test(path))
    .map(([path, bytes]) => [path, String(Buffer.from(bytes)).trim().split('\n').at(-1)])
  expect(Object.fromEntries(zip)).toEqual(expected)

  // The mirror's text has the new names. An edit there must not bring them in, because `a.png` still means the map.
  const mirroredNote = join(folder, 'Trip.md')
  const edited = (await readFile(mirroredNote, 'utf8')).replace(body, `Rome\n\n${body}`)
  await writeFile(mirroredNote, edited)
  const shown = async () => (await laptop.member()).documents.get(id)?.text
  await soon(shown).toBe('Rome\n\n![](a.png) ![](b.png)')

  const desktop = await startDesktop()
  await soon(() => listed(desktop)).toEqual(['Maps/rome.png', 'a.png'])
  await soon(() => textOf(desktop, id)).toBe(`Rome\n\n${body}`)
  await until('the mirror is up to date', () => laptop.mirror.status.isUpToDate)
  await soon(mirrored).toEqual(expected)
  expect(await listed(laptop)).toEqual(['Maps/rome.png', 'a.png'])
})

test('a backup has the new names, and its links find the files by any of their names', async () => {
  const { laptop, id } = await alone()
  await rename(laptop, 'a.png', 'd.png')
  await rename(laptop, 'd.png', 'Maps/rome.png')
  await takeName(laptop, 'b.png', 'a.png')
  const { name } = value(await laptop.files.add(id, 'image.png', [Buffer.from('Dog')]))
  await rename(laptop, name, 'dog.png')
  const { path } = value(await backupsOn(laptop).create(await house.newDir()))
  const restored = await house.start('Restored', undefined, { restoreFrom: path })
  await committed(restored)
  expect(await listed(restored)).toEqual(['Maps/rome.png', 'a.png', 'c.png', 'dog.png'])
  await soon(() => textOf(restored, id)).toBe('![](Maps/rome.png) ![](a.png)')
  const found = await restored.files.resolveLinks(id, ['a.png', 'b.png', 'd.png', name])
  const contents = await Promise.all(found.map((file) => fileText(restored, file.path)))
  expect(contents).toEqual(['Soup', 'Soup', 'Map', 'Dog'])
})

test('a backup has the waiting trashings and restorings, and the rename of a replaced file', async () => {
  const { laptop, id } = await alone(['b.png'])
  value(await run(laptop, 'files/mark', { path: 'b.png', as: 'kept', queue: true }))
  await trash(laptop, 'c.png')
  value(await laptop.files.put('a.png', [Buffer.from('New map')], { ms: 0 }, true))
  await rename(laptop, 'a.png', 'rome.png')
  const later = value(await laptop.notes.create({ body: '![](rome.png)' }, { ms: 0 })).id
  // As a join leaves a file that it has brought from Trash.
  const { name } = value(await laptop.files.add(null, 'dog.png', [Buffer.from('Dog')]))
  const { attachments } = await laptop.member()
  await attachments.pending.trash.add([attachments.at(name)])
  const { path } = value(await backupsOn(laptop).create(await house.newDir()))

  const restored = await house.start('Restored', undefined, { restoreFrom: path })
  await committed(restored)
  expect((await listed(restored)).toSorted()).toEqual(['b.png', 'rome.png'])
  expect(await fileText(restored, 'rome.png')).toBe('New map')
  expect((await restored.member()).attachments.at('c.png').state).toBe('trashed')

  const other = await house.start('Other')
  value(await other.backup.restore(path, [id, later]))
  expect((await listed(other)).toSorted()).toEqual(['a.png', 'b.png', 'rome.png'])
  for (const name of ['a.png', 'rome.png']) expect(await fileText(other, name)).toBe('New map')
})

test('a backup has the waiting replacements as such, also of a file that is new or was deleted afterwards', async () => {
  const { laptop, id } = await alone()
  const replace = async (path: string, text: string) =>
    value(await laptop.files.put(path, [Buffer.from(text)], { ms: 0 }, true))
  for (const text of ['Second map', 'Third map']) await replace('a.png', text)
  await replace('c.png', 'Secret cat')
  await trash(laptop, 'c.png')
  const { name } = value(await laptop.files.add(null, 'dog.png', [Buffer.from('Dog')]))
  await replace(name, 'Old dog')
  const { path } = value(await backupsOn(laptop).create(await house.newDir()))

  const restored = await house.start('Restored', undefined, { restoreFrom: path })
  await committed(restored)
  const contentsOn = async (device) =>
    Promise.all((await listed(device)).toSorted().map((each) => fileText(device, each)))
  expect(await contentsOn(restored)).toEqual(['Third map', 'Soup', 'Old dog'])
  const trashed = [...(await restored.member()).attachments.records()]
    .filter(({ state }) => state === 'trashed')
    .map(({ size }) => size)
  const former = ['Map', 'Second map', 'Cat', 'Secret cat', 'Dog']
  expect(trashed.toSorted()).toEqual(former.map(({ length }) => length).toSorted())

  // A group that has the former content keeps it, and the restored note shows the new one.
  const other = await house.start('Other')
  value(await other.files.put('a.png', [Buffer.from('Map')], wait))
  value(await other.backup.restore(path, [id]))
  await soon(() => textOf(other, id)).toContain('b.png')
  const [, link] = /\((.*?)\)/.exec(await textOf(other, id))
  expect([await fileText(other, link), await fileText(other, 'a.png')]).toEqual([
    'Third map',
    'Map',
  ])
})

test('importing a vault again finds a file that was renamed, and restores one that was deleted', async () => {
  const { laptop, startDesktop } = await alone()
  const vault = (map: string) => ({
    'Rome.md': '![[x.png]] ![[y.png]]',
    'x.png': map,
    'y.png': 'Y',
  })
  await importVault(laptop, vault('X'))
  await rename(laptop, 'Vault/x.png', 'Vault/z.png')
  await trash(laptop, 'Vault/y.png')
  expect((await importVault(laptop, vault('New X'))).refused).toEqual([])
  const files = ['Vault/y.png', 'Vault/z.png', 'a.png', 'b.png', 'c.png']
  expect([await listed(laptop), await fileText(laptop, 'Vault/z.png')]).toEqual([files, 'New X'])
  const desktop = await startDesktop()
  await committed(laptop)
  await soon(() => listed(desktop)).toEqual(files)
  await soon(() => fileText(desktop, 'Vault/z.png')).toBe('New X')
})
