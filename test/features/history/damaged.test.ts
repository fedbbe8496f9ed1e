/** A flipped bit in a history file, on real devices. */
import { readFileSync, rmSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, onTestFinished, test } from 'vitest'
import type { Device } from '../../../src-main/app/device/open-device.ts'
import { checkDirectory } from '../../../src-main/entry/cli/engine/doctor.ts'
import { recentChangesMax } from '../../../src-shared/notes/replicated/limits.ts'
import { applied, errorOf, Household, until, value, wait } from '../../app/support/devices.ts'
import { backupsOn, notesOn, run, versionsOf } from '../../app/support/operations.ts'
import { filesIn } from '../backup/support.ts'

const newest = recentChangesMax + 12
const textOf = (rev: number): string => `# Diary\n\nDay ${rev}.`

async function withDiary() {
  const house = new Household()
  onTestFinished(() => house.close())
  const dir = await house.newDir()
  const device = await house.start('Laptop', dir)
  const { id } = applied(await device.notes.create({ body: textOf(1) }, wait))
  for (let rev = 2; rev <= newest; rev++)
    applied(await device.notes.putText(id, { body: textOf(rev), baseRev: null }, wait))
  /** Stops the device, and flips a bit in the change that made revision 5. */
  const damage = async (): Promise<Buffer> => {
    const frames = await (await device.member()).history.frames(id)
    await house.stop(device)
    const file = join(dir, 'history', `${id}.hist`)
    const bytes = readFileSync(file)
    bytes[bytes.indexOf(`{"i":${frames[4].index},`) + 30] ^= 1
    writeFileSync(file, bytes)
    return bytes
  }
  const doctor = async () => {
    const report = value(await checkDirectory({ dataDir: dir, isRepair: false, exportTo: null }))
    return { verdict: report.verdict, text: report.lines.join('\n') }
  }
  return { house, dir, device, id, damage, doctor }
}

async function emptyLog(device: Device): Promise<void> {
  const { id } = applied(await device.notes.create({ body: 'The PIN is 4711' }, wait))
  applied(await notesOn(device).trash(id, wait))
  applied(await notesOn(device).purge(id, wait))
  value(await run(device, 'deleted-data/erase', null))
}

const listOn = async (device: Device, id: string) =>
  value(await versionsOf(device).list(id, { limit: 500, cursor: null }))

test('[H21] on the only device, all other versions are served, and the loss is told with the backups', async () => {
  const { house, dir, device: first, id, damage, doctor } = await withDiary()
  const usb = await house.newDir()
  value(await backupsOn(first).create(usb))
  await emptyLog(first)
  const bytes = await damage()
  const before = await doctor()
  expect(before.verdict).toBe('damaged')
  expect(before.text).toContain('Neither the log nor another device has 1 version of “Diary”.')
  expect(before.text).toContain(`An earlier backup in ${usb} may have them.`)
  expect(before.text).not.toContain('Nothing that was saved is missing')

  const device = await house.start('Laptop', dir)
  applied(await device.notes.putText(id, { body: textOf(newest + 1), baseRev: null }, wait))
  const page = await listOn(device, id)
  expect(page).toMatchObject({ complete: false, loss: expect.stringContaining(usb) })
  expect(page.versions).toHaveLength(newest)
  for (const { rev } of page.versions)
    expect(value(await versionsOf(device).read(id, rev)).text).toBe(textOf(rev))
  expect(errorOf(await versionsOf(device).read(id, 5)).message).toBe(page.loss)

  const [copy, ...others] = await run(device, 'deleted-data/copies', null)
  expect([copy, others]).toMatchObject([{ kind: 'damaged-history', mayBeOnlyCopy: true }, []])
  const copies = () => filesIn(join(dir, 'history/aside')).map((file) => readFileSync(file))
  expect(copies()).toEqual([bytes])
  value(await run(device, 'deleted-data/delete-copies', { confirm: [copy.id] }))
  expect(copies()).toEqual([])
  await house.stop(device)
  expect(await doctor()).toMatchObject({ verdict: 'sound', text: expect.stringContaining(usb) })
})

test('the log supplies the version if it still has it', async () => {
  const { house, dir, id, damage, doctor } = await withDiary()
  await damage()
  expect(await doctor()).toMatchObject({
    verdict: 'repairable',
    text: expect.stringContaining('open the version history of “Diary”'),
  })
  const device = await house.start('Laptop', dir)
  expect(await listOn(device, id)).toMatchObject({ complete: true })
  expect(value(await versionsOf(device).read(id, 5)).text).toBe(textOf(5))
  expect(await (await device.member()).history.lacking(1)).toEqual([])
})

test.each([
  ['a bit has flipped', (file, bytes) => writeFileSync(file, bytes)],
  ['the file is gone', (file) => rmSync(file)],
])('[ER2] erasing first repairs a history from the log if %s', async (_how, harm) => {
  const { house, dir, id, damage } = await withDiary()
  harm(join(dir, 'history', `${id}.hist`), await damage())
  const device = await house.start('Laptop', dir)
  await emptyLog(device)
  expect((await listOn(device, id)).versions).toHaveLength(newest)
  expect(value(await versionsOf(device).read(id, 5)).text).toBe(textOf(5))
})

test('[H5] a repair from the log brings no forgotten version back', async () => {
  const { house, dir, device, id } = await withDiary()
  const write = async (body) =>
    applied(await device.notes.putText(id, { body, baseRev: null }, wait))
  for (const body of ['wombat', 'Fresh', 'Fresh start']) await write(body)
  value(await versionsOf(device).forget(id, newest + 2, wait))
  await house.stop(device)
  rmSync(join(dir, 'history', `${id}.hist`))
  const again = await house.start('Laptop', dir)
  value(await run(again, 'deleted-data/erase', null))
  expect(value(await versionsOf(again).read(id, newest + 2)).text).toBe('Fresh')
  const files = filesIn(join(dir, 'history')).map((file) => readFileSync(file, 'latin1'))
  expect([files.join().includes('start'), /wombat|Diary/.test(files.join())]).toEqual([true, false])
})

test('nothing is called lost while another device is offline, and that device repairs the file', async () => {
  const { house, dir, device: first, id, damage, doctor } = await withDiary()
  const desktopDir = await house.newDir()
  const desktop = await house.start('Desktop', desktopDir)
  await house.pair(first, desktop)
  await house.settled([first, desktop])
  await until('the history', async () => (await listOn(desktop, id)).complete)
  await emptyLog(first)
  await house.stop(desktop)
  await damage()
  expect((await doctor()).text).toContain('which only your other devices may have')

  const device = await house.start('Laptop', dir)
  const page = await until(
    'the note',
    async () => (await listOn(device, id)).versions.length > 0 && listOn(device, id),
  )
  expect([page.complete, page.loss]).toEqual([false, undefined])
  expect(errorOf(await versionsOf(device).read(id, 5)).message).toContain('offline')
  await house.start('Desktop', desktopDir)
  const { history } = await device.member()
  await until('the repair', async () => (await history.lacking(1)).length === 0)
  expect(value(await versionsOf(device).read(id, 5)).text).toBe(textOf(5))
})
