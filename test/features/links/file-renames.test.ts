/** Renaming attachments, canvases and bases on real devices. */
import { readdir, readFile, writeFile } from 'node:fs/promises'
import { join } from 'node:path'
import { afterEach, expect, test } from 'vitest'
import { applied, errorOf, Household, textOf, value, wait } from '../../app/support/devices.ts'
import { backupsOn, linksOn, run } from '../../app/support/operations.ts'
import { canvasText, card, fileCard } from '../../support/canvases.ts'
import { addDataNote, fileText, noteAt } from '../../support/data-notes.ts'
import { holdConversion, releaseConversion } from '../../support/held-conversion.ts'
import { importVault } from '../import/vault.ts'

const house = new Household()
afterEach(() => house.close())

const soon = (read: () => unknown) => expect.poll(read, { timeout: wait.ms })
const rename = (device, path: string, to: string) => run(device, 'files/rename', { path, to })
const put = async (device, path: string, text: string) =>
  value(await device.files.put(path, [Buffer.from(text)], wait, true)).info
const create = async (device, body: string, more = {}) =>
  applied(await device.notes.create({ title: 'Trip', body, ...more }, wait)).id

async function listed(device): Promise<readonly string[]> {
  const files = await device.files.list({ note: null, unused: null })
  return files.filter(({ isTrashed }) => !isTrashed).map(({ path }) => path)
}

/** What an earlier release would list. */
async function inTable(device): Promise<readonly string[]> {
  const records = [...(await device.member()).machine.state.files.values()]
  return records
    .filter(({ state }) => state === 'active')
    .map(({ path }) => path)
    .sort()
}

const boardWith = (file: string) =>
  canvasText([
    fileCard('a', file),
    card('b', { text: `"See"\n![](${file})` }),
    { id: 'g', type: 'group', background: file, label: '[[a.png]]' },
  ])

test.each([false, true])(
  'links, cards and former paths follow each rename (canvas not converted: %s)',
  async (isHeld) => {
    const device = await house.start('Laptop')
    if (isHeld) holdConversion()
    await put(device, 'a.png', 'Map')
    await (isHeld ? put : addDataNote)(device, 'Board.canvas', boardWith('a.png'))
    const id = await create(device, '![](a.png)')
    const paths = ['a.png']
    for (const to of ['b.png', 'Pics/c.png', 'a.png', 'A.png', 'Pics/d.png']) {
      const response = await run(device, 'PATCH /v1/files/{+path}', { path: paths.at(-1), to })
      expect(response).toMatchObject({ path: to, updated: [id] })
      paths.push(to)
      await soon(() => textOf(device, id)).toBe(`![](${to})`)
      expect(await fileText(device, 'Board.canvas')).toBe(boardWith(to))
      expect(await listed(device)).toEqual(['Board.canvas', to].sort())
      expect(await device.files.resolveLinks(id, paths)).toMatchObject(
        paths.map(() => ({ path: to })),
      )
      if (to === 'b.png')
        await soon(() => inTable(device)).toEqual(isHeld ? ['Board.canvas', to] : [to])
    }
    expect((await put(device, 'b.png', 'New map')).path).toBe('Pics/d.png')
    for (const path of paths) expect(await fileText(device, path)).toBe('New map')
    expect(value(await device.files.mark('a.png', 'trashed')).path).toBe('Pics/d.png')
    value(await device.files.mark('b.png', 'purged'))
    for (const path of paths) expect(await fileText(device, path)).toBe(null)
    expect(await inTable(device)).toEqual(isHeld ? ['Board.canvas'] : [])
  },
)

test('a taken or unusable name is refused, a former one is free, and a rename can be undone', async () => {
  const device = await house.start('Laptop')
  for (const name of ['a.png', 'b.png']) await put(device, name, name)
  const id = await create(device, '![[a.png]] ![[b.png]]')
  expect(errorOf(await rename(device, 'a.png', 'B.png')).kind).toBe('name-taken')
  expect(errorOf(await rename(device, 'x.png', 'y.png')).kind).toBe('no-such-file')
  for (const to of [
    '../a.png',
    'a?.png',
    '.git/a.png',
    'a',
    'a.md',
    'a.canvas',
    `${'long/'.repeat(202)}a.png`,
  ])
    expect(errorOf(await rename(device, 'a.png', to)).kind, to).toBe('malformed')
  value(await rename(device, 'a.png', 'c.png'))
  expect(value(await device.files.add(id, 'a.png', [Buffer.from('Pasted')])).name).toBe('a-2.png')
  const { undo } = value(await rename(device, 'b.png', 'a.png'))
  await soon(() => textOf(device, id)).toBe('![[c.png]] ![[a.png]]')
  expect(await fileText(device, 'a.png')).toBe('b.png')
  value(await linksOn(device).undo(undo))
  await soon(() => textOf(device, id)).toBe('![[c.png]] ![[b.png]]')
})

test('a canvas that was renamed as an attachment becomes one note', async () => {
  const device = await house.start('Laptop')
  holdConversion()
  await put(device, 'Plan.canvas', canvasText([fileCard('a', 'Plan.canvas')]))
  value(await rename(device, 'Plan.canvas', 'Work/Board.canvas'))
  releaseConversion()
  const note = await noteAt(device, 'Work/Board.canvas')
  expect(await listed(device)).toEqual(['Work/Board.canvas'])
  expect(await fileText(device, 'Plan.canvas')).toBe(
    canvasText([fileCard('a', 'Work/Board.canvas')]),
  )
  expect(await device.files.resolveLinks(note, ['[[Plan.canvas]]'])).toMatchObject([{ note }])
})

test('every way to rename or move a canvas repairs the links to it, and its own', async () => {
  const device = await house.start('Laptop')
  for (const path of ['Work/a.png', 'Home/a.png']) await put(device, path, path)
  await create(device, 'Text', { title: 'Board', notebook: 'Work' })
  const own = (folder: string) =>
    canvasText([card('a', { text: `[x](${folder}Board.md) ![](${folder}a.png)` })])
  const note = await addDataNote(device, 'Work/Plan.canvas', own(''))
  await addDataNote(device, 'Other.canvas', boardWith('Work/Plan.canvas'))
  const id = await create(device, '![[Work/Plan.canvas]] [[Plan]]')
  const steps = {
    'Work/Board.canvas': () => linksOn(device).rename(note, 'Board'),
    'Home/Board.canvas': () => device.notes.edit(note, { notebook: 'Home' }, wait),
    'House/Board.canvas': () =>
      run(device, 'names/rename', { what: 'notebook', from: 'Home', to: 'House' }),
    'Old/Ideas.canvas': () => rename(device, 'Work/Plan.canvas', 'Old/Ideas.canvas'),
  }
  for (const [path, step] of Object.entries(steps)) {
    value(await step())
    await soon(() => textOf(device, id)).toBe(`![[${path}]] [[Plan]]`)
    expect(await fileText(device, 'Other.canvas')).toBe(boardWith(path))
    expect(await fileText(device, path)).toBe(own(path.startsWith('Work') ? '' : '../Work/'))
  }
  const paths = ['Plan.canvas', ...Object.keys(steps)]
  expect(await device.files.resolveLinks(id, paths)).toMatchObject(paths.map(() => ({ note })))
})

test('the rename of a tag, and its undo, change only tags in cards and filters', async () => {
  const device = await house.start('Laptop')
  const board = (tag: string) =>
    `\ufeff${JSON.stringify({ nodes: [card('a', { text: `x\n#${tag} \`#fade\``, color: '#fade', own: ' #fade' })] }, null, 4)}`
  const base = (tag: string) => `filters: file.hasTag("${tag}") #fade\n`
  await addDataNote(device, 'A.canvas', board('fade'))
  await addDataNote(device, 'A.base', base('fade'))
  const change = { what: 'tag', from: 'fade', to: 'fade/old' }
  const texts = async () => [await fileText(device, 'A.canvas'), await fileText(device, 'A.base')]
  value(await run(device, 'names/rename', change))
  expect(await texts()).toEqual([board('fade/old'), base('fade/old')])
  const { allRenames } = (await device.member()).links
  value(await allRenames.restoreInlineTags())
  value(await allRenames.restoreNamers(change))
  expect(await texts()).toEqual([board('fade'), base('fade')])
})

test('the mirror has a renamed file once, also if a link uses its former path', async () => {
  const device = await house.start('Laptop')
  const folder = await house.newDir()
  const pictures = async () =>
    (await readdir(folder, { recursive: true })).filter((path) => /^[^.].*\.png$/.test(path))
  await writeFile(join(folder, 'a.png'), 'Map')
  value(await device.mirror.choose(folder))
  await soon(() => listed(device)).toHaveLength(1)
  const [address] = await listed(device)
  // A file that is listed may still be on its way into the log, and is not renamed until then.
  const { attachments } = await device.member()
  await soon(() => attachments.isCommitted(address)).toBe(true)
  for (const to of ['A.png', 'Pics/b.png']) {
    value(await rename(device, address, to))
    await soon(pictures).toEqual([join(to)])
  }
  await create(device, '![](a.png)')
  await soon(() => readFile(join(folder, 'Trip.md'), 'utf8').catch(() => '')).toContain(
    '![](Pics/b.png)',
  )
  expect(await pictures()).toEqual([join('Pics/b.png')])
  expect(await listed(device)).toHaveLength(1)
})

test('former paths come along in a join; two renames at once leave one file; none works without a majority', async () => {
  const desktop = await house.start('Desktop')
  const laptop = await house.start('Laptop')
  await put(laptop, 'a.png', 'Map')
  const id = await create(laptop, 'See ![[a.png]] here')
  for (const to of ['b.png', 'c.png']) value(await rename(laptop, 'a.png', to))
  await house.pair(desktop, laptop, true)
  await house.settled([desktop, laptop])
  for (const path of ['a.png', 'b.png']) await soon(() => fileText(desktop, path)).toBe('Map')
  await soon(() => textOf(desktop, id)).toBe('See ![[c.png]] here')
  await Promise.all([rename(desktop, 'c.png', 'd.png'), rename(laptop, 'c.png', 'e.png')])
  await soon(() => inTable(desktop)).toHaveLength(1)
  const [path] = await inTable(desktop)
  await soon(() => listed(laptop)).toEqual([path])
  await soon(async () => (await textOf(laptop, id)) !== null).toBe(true)
  await soon(() => textOf(desktop, id)).toMatch(/^See !\[\[[de]\.png\]\] here$/)
  expect(await desktop.files.resolveLinks(id, ['d.png', 'e.png'])).toMatchObject([
    { path },
    { path },
  ])
  await house.stop(laptop)
  expect(errorOf(await rename(desktop, path, 'f.png')).kind).toBe('not-now')
  expect(await listed(desktop)).toEqual([path])
})

test('importing the vault again finds a renamed file, and does not take its new content back', async () => {
  const device = await house.start('Laptop')
  const bring = async (text: string) => {
    const { refused } = await importVault(device, { 'Trip.md': '![[a.png]]', 'a.png': text })
    expect([refused, await listed(device)]).toEqual([[], ['Vault/Pics/b.png']])
    return fileText(device, 'Vault/a.png')
  }
  await importVault(device, { 'Trip.md': '![[a.png]]', 'a.png': 'Map' })
  await soon(() => inTable(device)).toEqual(['a.png'])
  value(await rename(device, 'Vault/a.png', 'Vault/Pics/b.png'))
  expect(await bring('Map')).toBe('Map')
  expect(await bring('New map')).toBe('New map')
  await soon(async () => (await device.member()).attachments.pending.hasAny).toBe(false)
  expect(await bring('Map')).toBe('New map')
})

test('a note from a backup finds its renamed file, whether the backup is older than the rename or newer', async () => {
  const device = await house.start('Laptop')
  const backUp = async () => value(await backupsOn(device).create(await house.newDir())).path
  await put(device, 'a.png', 'Map')
  const id = await create(device, '![](a.png)')
  const older = await backUp()
  value(await rename(device, 'a.png', 'b.png'))
  const expectRestored = async (on, backup: string) => {
    value(await on.backup.restore(backup, [id], { wait }))
    await soon(() => on.files.resolveLinks(id, ['a.png'])).toMatchObject([{ path: 'b.png' }])
    expect(await listed(on)).toEqual(['b.png'])
  }
  await expectRestored(device, older)
  await soon(() => textOf(device, id)).toBe('![](a.png)')
  await expectRestored(await house.start('Desktop'), await backUp())
})
