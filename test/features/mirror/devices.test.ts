/** The mirror together with conflicts, attachments, backups and a second mirror, on real devices and folders. */

import * as fs from 'node:fs'
import { dirname, join } from 'node:path'
import { setTimeout as sleep } from 'node:timers/promises'
import { afterEach, beforeEach, expect, test } from 'vitest'
import { applied, Household, textOf, until, value, wait } from '../../app/support/devices.ts'
import { FastClock } from '../../app/support/fast-clock.ts'
import { backupsOn, notesOn, versionsOf } from '../../app/support/operations.ts'
import { fileText } from '../../support/data-notes.ts'
import { agreed } from '../import/vault.ts'

let house: Household
beforeEach(() => {
  house = new Household()
})
afterEach(() => house.close())

const soon = (read) => expect.poll(read, { timeout: 120_000, interval: 20 })
const filesIn = (dir) =>
  fs
    .readdirSync(dir, { recursive: true })
    .filter((path) => !path.startsWith('.') && fs.statSync(join(dir, path)).isFile())
    .sort()
const write = (dir, path, text) => {
  fs.mkdirSync(dirname(join(dir, path)), { recursive: true })
  fs.writeFileSync(join(dir, path), text)
}
const read = (dir, path) => fs.readFileSync(join(dir, path), 'utf8')
const settled = (device) => until('the mirror', () => device.mirror.status.isUpToDate)
const mirrored = async (device, folder?: string) => {
  const dir = folder ?? (await house.newDir())
  value(await device.mirror.choose(dir))
  await settled(device)
  return dir
}
const alone = async (options = {}) => {
  const clock = new FastClock()
  const device = await house.start('Laptop', undefined, { clock, ...options })
  clock.hurry(8)
  return device
}
const create = async (device, body) => applied(await device.notes.create({ body }, wait)).id
const live = async (device) =>
  (await device.notes.all()).filter(({ trashed }) => !trashed).map(({ id }) => id)

test('the conflict of an untouched stale buffer shows the removed line, and brings it back', async () => {
  const device = await alone()
  const id = await create(device, 'List\n\nMilk\n')
  const dir = await mirrored(device)
  applied(await device.notes.appendText(id, 'Tea', wait))
  await soon(() => read(dir, 'List.md')).toContain('Tea')
  write(dir, 'List.md', 'List\n\nMilk\n')
  const review = await until(
    'the conflict',
    async () => value(await versionsOf(device).reviews(id))[0],
  )
  expect(review.places).toMatchObject([{ mine: '', theirs: 'Tea\n' }])
  value(await versionsOf(device).resolve(id, { review: review.id, as: 'theirs' }, wait))
  await soon(() => read(dir, 'List.md')).toBe('List\n\nMilk\nTea\n')
})

test('attachments keep their names, and stay in a folder that is moved', async () => {
  const clock = new FastClock()
  const device = await house.start('Laptop', undefined, { clock })
  const dir = await house.newDir()
  const text = '![map](./map.png)\n'
  write(dir, 'Trip/a.md', text)
  for (const name of ['map.png', 'Why?.pdf']) write(dir, `Trip/${name}`, name)
  await mirrored(device, dir)
  clock.hurry(8)
  fs.renameSync(join(dir, 'Trip'), join(dir, 'Japan'))
  await soon(async () => (await device.notes.all()).map(({ notebook }) => notebook)).toEqual([
    'Japan',
  ])
  await settled(device)
  expect([filesIn(dir), read(dir, 'Japan/a.md')]).toEqual([
    ['Japan/Why?.pdf', 'Japan/a.md', 'Japan/map.png'],
    text,
  ])
})

test.each(['on', 'off'])(
  '[I17] a new picture at the path of a moved one is shown only by its own note (mirroring: %s)',
  async (state) => {
    const clock = new FastClock()
    const device = await house.start('Laptop', undefined, { clock })
    const dir = await house.newDir()
    const addDay = (day: string) => {
      write(dir, 'Trip/image.png', `Picture of ${day}`)
      write(dir, `Trip/${day}.md`, `${day} ![](image.png)`)
    }
    addDay('Monday')
    await mirrored(device, dir)
    clock.hurry(3)
    if (state === 'off') value(await device.mirror.choose(null))
    fs.renameSync(join(dir, 'Trip'), join(dir, 'Japan'))
    if (state === 'on') {
      await soon(() => device.notes.all()).toMatchObject([{ notebook: 'Japan' }])
      await settled(device)
    }
    addDay('Friday')
    value(await device.mirror.choose(dir))
    await soon(() => live(device)).toHaveLength(2)
    await settled(device)
    for (const { id, title, notebook } of await device.notes.all()) {
      const linkIn = (text: string) => /\((.*)\)/.exec(text)[1]
      const [file] = await device.files.resolveLinks(id, [
        linkIn(await until('the text', () => textOf(device, id))),
      ])
      const inFolder = read(join(dir, notebook), linkIn(read(dir, `${notebook}/${title}.md`)))
      const picture = `Picture of ${title}`
      expect([await fileText(device, file.path), inFolder]).toEqual([picture, picture])
    }
  },
)

test('pictures that are added while the other device is off keep the names that notes link to', async () => {
  const laptopDir = await house.newDir()
  const desktopDir = await house.newDir()
  let laptop = await house.start('Laptop', laptopDir)
  let desktop = await house.start('Desktop', desktopDir)
  await house.pair(laptop, desktop)
  await house.settled([laptop, desktop])
  const id = await create(laptop, 'Taxes\n')
  const here = await mirrored(laptop)
  const there = await mirrored(desktop)
  const links = ['[[scan.png]]', 'bill.png', 'Papers/form.png']
  const shown = async (device) => {
    const files = await device.files.resolveLinks(id, links)
    return Promise.all(files.map((file) => file && fileText(device, file.path)))
  }
  const pictures = ['Scan', 'Bill', 'Form']
  const text = 'Taxes\n![[scan.png]] ![](bill.png) ![](Papers/form.png)\n'

  await house.stop(desktop)
  write(here, 'scan.png', 'Scan')
  write(here, 'bill.png', 'Bill')
  write(here, 'Papers/form.png', 'Form')
  write(here, 'photo.png', 'Photo from the laptop')
  write(here, 'Taxes.md', text)
  await soon(async () => (await laptop.member()).attachments.naming.pending).toHaveLength(4)
  await settled(laptop)
  expect(await shown(laptop)).toEqual(pictures)

  await house.stop(laptop)
  desktop = await house.start('Desktop', desktopDir)
  write(there, 'photo.png', 'Photo from the desktop')
  await soon(async () => (await desktop.member()).attachments.naming.pending).toHaveLength(1)
  laptop = await house.start('Laptop', laptopDir)
  for (const [device, dir] of [
    [laptop, here],
    [desktop, there],
  ]) {
    await soon(() => shown(device)).toEqual(pictures)
    // Only one photo gets the name, and both are kept.
    await soon(() =>
      filesIn(dir)
        .map((path) => read(dir, path))
        .sort(),
    ).toEqual([...pictures, 'Photo from the desktop', 'Photo from the laptop', text].sort())
  }
})

test('a restored device resumes its old folder, with what was written after the backup', async () => {
  const first = await alone()
  const text = '# Books\n\nDune, Emma, Ulysses and Walden\n'
  const id = await create(first, text)
  const dir = await mirrored(first)
  const { path } = value(await backupsOn(first).create(await house.newDir()))
  applied(await first.notes.appendText(id, 'Middlemarch', wait))
  await create(first, 'Later\n')
  await soon(() => [filesIn(dir), read(dir, 'Books.md')]).toEqual([
    ['Books.md', 'Later.md'],
    `${text}Middlemarch\n`,
  ])
  await house.stop(first)
  const restored = await alone({ restoreFrom: path })
  await mirrored(restored, dir)
  await soon(() => textOf(restored, id)).toBe(`${text}Middlemarch\n`)
  expect([(await live(restored)).length, filesIn(dir)]).toEqual([2, ['Books.md', 'Later.md']])
})

test('a note that is purged and restored at once gets its file back', async () => {
  const device = await house.start('Laptop')
  const id = await create(device, 'Plan\n\nDig the beds\n')
  const dir = await mirrored(device)
  const { path } = value(await backupsOn(device).create(await house.newDir()))
  applied(await notesOn(device).trash(id, wait))
  applied(await notesOn(device).purge(id, wait))
  value(await device.backup.restore(path, [id]))
  const [restored] = await live(device)
  applied(await device.notes.appendText(restored, 'Sow', wait))
  await soon(() => filesIn(dir).map((name) => [name, read(dir, name)])).toEqual([
    ['Plan.md', 'Plan\n\nDig the beds\nSow\n'],
  ])
})

test('two mirrors that another tool keeps in sync give one note for a file, even if it arrives before its note', async () => {
  const [one, two] = await Promise.all([house.start('Laptop'), house.start('Desktop')])
  const here = await mirrored(one)
  const there = await mirrored(two)
  // The other disk rounds times down, as FAT does.
  const copy = (path) => {
    const seconds = Math.floor(fs.statSync(join(here, path)).mtimeMs / 1_000)
    fs.copyFileSync(join(here, path), join(there, path))
    fs.utimesSync(join(there, path), seconds, seconds)
  }
  const id = await create(one, 'Plan\n\nDig the beds\n')
  write(here, 'Outside.md', 'From an editor\n')
  await soon(async () => [(await live(one)).length, filesIn(here)]).toEqual([
    2,
    ['Outside.md', 'Plan.md'],
  ])
  for (const path of filesIn(here)) copy(path)
  await soon(() => live(two)).toHaveLength(2)
  await house.pair(one, two, true)
  await create(two, 'Joined\n')
  for (const [device, dir] of [
    [one, here],
    [two, there],
  ]) {
    await soon(async () => [(await live(device)).length, filesIn(dir)]).toEqual([
      3,
      ['Joined.md', 'Outside.md', 'Plan.md'],
    ])
    expect(await live(device)).toContain(id)
  }
})

test('files that are saved one by one into two mirrors that another tool keeps in sync give one note each', async () => {
  const devices = await house.group('Laptop', 'Desktop')
  const dirs = await Promise.all(devices.map((device) => mirrored(device)))
  const names = Array.from({ length: Number(process.env.FILES ?? 10) }, (_, at) => `Day ${at}.md`)
  for (const [at, name] of names.entries()) {
    for (const dir of dirs) write(dir, name, `- call mum\n- walk ${at} miles\n`)
    // Spreads the saves over the mirrors' scans.
    await sleep(Number(process.env.GAP_MS ?? 300))
  }
  await soon(async () => (await live(devices[0])).length).toBeGreaterThanOrEqual(names.length)
  await agreed(...devices)
  for (const device of devices) await settled(device)
  await soon(() => live(devices[0])).toHaveLength(names.length)
  await soon(() => dirs.map(filesIn)).toEqual([names.toSorted(), names.toSorted()])
})

/** Two paired devices with a mirror each. `alone` runs one without the other, and `meet` starts both. */
async function twoApart() {
  const names = ['Laptop', 'Desktop']
  const dataDirs = [await house.newDir(), await house.newDir()]
  const start = (at: number) => house.start(names[at], dataDirs[at])
  const meet = () => Promise.all([start(0), start(1)])
  const devices = await meet()
  await house.pair(devices[0], devices[1])
  await house.settled(devices)
  const dirs = await Promise.all(devices.map((device) => mirrored(device)))
  for (const device of devices) await house.stop(device)
  const alone = async (at: number, work: (device, dir: string) => Promise<unknown>) => {
    const device = await start(at)
    await work(device, dirs[at])
    await settled(device)
    await house.stop(device)
  }
  return { dirs, alone, meet }
}

const template = '# Meeting\n\nWrite down who came, and what was agreed on.\n\n'
const shownText = async (device, id) => {
  const { draft, body } = value(await device.notes.read(id, { linearizable: false }))
  return draft ?? body
}
const liveTexts = async (device) =>
  (await Promise.all((await live(device)).map((id) => shownText(device, id)))).sort()
const textsIn = (dir) => Object.fromEntries(filesIn(dir).map((path) => [path, read(dir, path)]))
const save = async (device, dir, path, text) => {
  write(dir, path, text)
  await soon(() => liveTexts(device)).toEqual([text])
}

test('[I10] files from one template, which are renamed and filled in on two devices apart, stay two notes', async () => {
  const { dirs, alone, meet } = await twoApart()
  const files = {
    'Meetings/Holiday.md': `${template}Book the ferry.\n`,
    'Meetings/Taxes.md': `${template}Find the receipts.\n`,
  }
  for (const [at, [path, text]] of Object.entries(files).entries()) {
    await alone(at, async (device, dir) => {
      await save(device, dir, 'Meetings/Untitled.md', template)
      fs.renameSync(join(dir, 'Meetings/Untitled.md'), join(dir, path))
      await save(device, dir, path, text)
    })
  }
  for (const [at, device] of (await meet()).entries()) {
    await soon(() => textsIn(dirs[at])).toEqual(files)
    expect(await liveTexts(device)).toEqual(Object.values(files))
    expect((await device.notes.all()).map(({ title }) => title).sort()).toEqual([
      'Holiday',
      'Taxes',
    ])
  }
})

test('[I10] a file that another tool has synced is one note, with what both devices wrote apart', async () => {
  const { dirs, alone, meet } = await twoApart()
  const path = 'Meetings/Untitled.md'
  const synced = `${template}Ann and Bo came.\n\nWe agreed on June.\n`
  const edits = [
    (text: string) => text.replace('Ann and Bo', 'Ann, Bo and Cy'),
    (text: string) => `${text}\nBook the ferry.\n`,
  ]
  for (const [at, edit] of edits.entries()) {
    await alone(at, async (device, dir) => {
      for (const text of [template, synced, edit(synced)]) await save(device, dir, path, text)
    })
  }
  const both = edits[0](edits[1](synced))
  for (const [at, device] of (await meet()).entries()) {
    await soon(() => liveTexts(device)).toEqual([both])
    await soon(() => textsIn(dirs[at])).toEqual({ [path]: both })
  }
})
