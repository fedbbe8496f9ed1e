/** Restorations that meet other devices' edits and notes, on real devices. */
import { readFile, writeFile } from 'node:fs/promises'
import { join } from 'node:path'
import { afterEach, expect, test } from 'vitest'
import type { Device } from '../../../src-main/app/device/open-device.ts'
import {
  applied,
  errorOf,
  Household,
  textOf,
  until,
  value,
  wait,
} from '../../app/support/devices.ts'
import { backupsOn, notesOn, run, versionsOf } from '../../app/support/operations.ts'
import { atRest, changesOn, listOn, restoreOn, steppedClock } from './past/support.ts'

let household = new Household()
const clock = steppedClock()
const saved = { ms: 0 }

afterEach(async () => {
  await household.close()
  household = new Household()
})

const start = (name: string, dir?: string) => household.start(name, dir, { clock })
const create = async (device: Device, body: string) =>
  applied(await device.notes.create({ body }, wait)).id
const outcomeOf = async (device: Device, id: string) => ({
  text: await textOf(device, id),
  conflicts: value(await versionsOf(device).reviews(id)).length,
})

async function replace(device: Device, id: string, from: string, to: string, patience = wait) {
  const { draft, body } = value(await device.notes.read(id, { linearizable: false }))
  const request = { body: (draft ?? body).replace(from, to), baseRev: null }
  value(await device.notes.putText(id, request, patience))
}

async function pairedDevices() {
  const dirs = [await household.newDir(), await household.newDir()]
  const laptop = await start('Laptop', dirs[0])
  let desktop = await start('Desktop', dirs[1])
  await household.pair(laptop, desktop)
  await household.settled([laptop, desktop])
  /** Each works while the other is off. Resolves to both, after they have synced. */
  const workApart = async (onLaptop, onDesktop): Promise<Device[]> => {
    await atRest(laptop, desktop)
    await household.stop(laptop)
    await onDesktop(desktop)
    await household.stop(desktop)
    const restarted = await start('Laptop', dirs[0])
    await onLaptop(restarted)
    desktop = await start('Desktop', dirs[1])
    await atRest(restarted, desktop)
    return [restarted, desktop]
  }
  return { laptop, desktop, dirs, workApart }
}

const plumber = 'The plumber comes at nine.\n'
const chores = `${plumber}\nBuy paint for the hall.\n\nThe key is with Anna.\n`
const house = `House\n\n${chores}`
const edited = house.replace('nine', 'ten').replace('Anna', 'Ben')

test('[H15] an undo does not bring back a sentence beside its offline edit', async () => {
  const { laptop: first, workApart } = await pairedDevices()
  const ids = [await create(first, 'House\n'), await create(first, 'House\n')]
  const index = await atRest(first)
  for (const id of ids) await replace(first, id, 'House\n', house)
  await replace(first, ids[1], house, 'House\n')
  let undo = ''
  const [laptop, desktop] = await workApart(
    async (device) => {
      undo = value(await restoreOn(device, index)).undo
    },
    async (device) => {
      await replace(device, ids[0], 'nine', 'ten', saved)
      await replace(device, ids[1], '\n', '\n\nThe plumber comes at ten.\n', saved)
    },
  )
  value(await run(laptop, 'past/undo', { undo }))
  value(await run(laptop, 'notes/revert', { id: ids[1], from: 2, to: 3 }))
  await atRest(laptop, desktop)
  const expected = { text: house.replace('nine', 'ten'), conflicts: 0 }
  for (const id of ids) expect.soft(await outcomeOf(desktop, id)).toEqual(expected)
})

test('[H15] a similar sentence that the restoring device wrote itself stays beside the old one', async () => {
  const device = await start('Laptop')
  const id = await create(device, 'House\n')
  const index = await atRest(device)
  await replace(device, id, '\n', `\n${plumber}`)
  const { undo } = value(await restoreOn(device, index))
  await replace(device, id, '\n', '\nThe painter comes at nine.\n')
  value(await run(device, 'past/undo', { undo }))
  await atRest(device)
  const text = `House\nThe painter comes at nine.\n${plumber}`
  expect(await outcomeOf(device, id)).toEqual({ text, conflicts: 1 })
})

test('[D7] a note that two devices restore apart and edit has its text once, however it is restored', async () => {
  const { laptop, workApart } = await pairedDevices()
  const fromBackup = async (device, id) =>
    value(await device.backup.restore(path, [id], { wait: saved })).restored[0].id
  const ways = {
    version: (device, id) =>
      run(device, 'POST /v1/notes/{id}/history/{rev}/restore', { id, rev: 1 }, saved),
    window: (device, id) => run(device, 'notes/restore-version', { id, rev: 1 }),
    revert: (device, id) => run(device, 'notes/revert', { id, from: 1, to: 2 }, saved),
    putBack: (device, id) => run(device, 'history/put-back', { id, query: 'plumber' }),
    past: (device, id) => restoreOn(device, index, { kind: 'note', id }),
    trash: (device, id) => notesOn(device).restore(id, saved),
    backup: fromBackup,
    purged: fromBackup,
  }
  const ids: Record<string, string> = {}
  for (const way of Object.keys(ways)) ids[way] = await create(laptop, house)
  const index = await atRest(laptop)
  const { path } = value(await backupsOn(laptop).create(await household.newDir()))
  for (const [way, id] of Object.entries(ids)) {
    if (way === 'trash') applied(await notesOn(laptop).trash(id, wait))
    else if (way === 'purged') applied(await notesOn(laptop).purge(id, wait))
    else await replace(laptop, id, chores, '')
  }
  const restoredIds = { ...ids }
  const work = (from: string, to: string) => async (device: Device) => {
    for (const [way, restore] of Object.entries(ways)) {
      const result = await restore(device, ids[way])
      if (way === 'purged') restoredIds[way] = result
      await replace(device, restoredIds[way], from, to, saved)
    }
  }
  const [device] = await workApart(work('nine', 'ten'), work('Anna', 'Ben'))
  for (const [way, id] of Object.entries(restoredIds))
    expect.soft(await outcomeOf(device, id), way).toEqual({ text: edited, conflicts: 0 })
  expect(await device.notes.all()).toHaveLength(Object.keys(ways).length)
})

test('[D7] two devices restore a note from one backup, edit it, and are paired afterward', async () => {
  const [lost, laptop, desktop] = await Promise.all(['Lost', 'A', 'B'].map((name) => start(name)))
  const id = await create(lost, house)
  const { path } = value(await backupsOn(lost).create(await household.newDir()))
  for (const device of [laptop, desktop]) value(await device.backup.restore(path, [id], { wait }))
  await replace(laptop, id, 'nine', 'ten')
  await replace(desktop, id, 'Anna', 'Ben')
  await household.pair(laptop, desktop, true)
  await atRest(laptop, desktop)
  expect(await outcomeOf(laptop, id)).toEqual({ text: edited, conflicts: 0 })
})

test('[D7] [H16] a device returns to a recovered group with the same restoration, and with a new note', async () => {
  const { laptop, desktop: first, dirs } = await pairedDevices()
  const id = await create(laptop, house)
  await replace(laptop, id, chores, '')
  await atRest(laptop, first)
  await household.stop(first)
  const recoverAndRestore = async (device: Device, name: string, from: string, to: string) => {
    await until('it may recover', async () => (await device.group.recovering()).allowed)
    value(await device.group.recover(name))
    applied(await versionsOf(device).revert(id, 1, wait))
    await replace(device, id, from, to)
  }
  await recoverAndRestore(laptop, 'Laptop', 'nine', 'ten')
  const desktop = await start('Desktop', dirs[1])
  await recoverAndRestore(desktop, 'Desktop', 'Anna', 'Ben')
  const recipes = await create(desktop, 'Recipes')
  const index = await atRest(laptop)
  await household.pair(laptop, desktop, true)
  await atRest(laptop, desktop)
  expect(await outcomeOf(laptop, id)).toEqual({ text: edited, conflicts: 0 })
  const scope = { kind: 'note', id: recipes } as const
  expect(await changesOn(laptop, index, scope)).toMatchObject([{ arrivedLater: true }])
})

test('[I12] a line that a restoration removed is typed into the mirror again, and its review can delete it', async () => {
  const folder = await household.newDir()
  const device = await household.start('Laptop', undefined, { mirror: folder })
  const file = join(folder, 'List.md')
  const isWritten = (text: string) => async () =>
    (await readFile(file, 'utf8').catch(() => '')) === text
  const list = 'List\n- milk\n'
  const id = await create(device, list)
  const index = await atRest(device)
  await replace(device, id, list, `${list}- eggs\n`)
  await until('the file has eggs', isWritten(`${list}- eggs\n`))
  value(await restoreOn(device, index))
  await until('the file is restored', isWritten(list))
  await writeFile(file, `${list}- eggs\n- jam\n`)
  await until('the save is merged', async () => (await textOf(device, id))?.includes('jam'))
  expect(await textOf(device, id)).toBe(`${list}- eggs\n- jam\n`)
  const [review] = value(await versionsOf(device).reviews(id))
  expect(review).toMatchObject({ isReturn: true, places: [{ now: '- eggs\n', theirs: '' }] })
  applied(await versionsOf(device).resolve(id, { review: review.id, as: 'theirs' }, wait))
  expect(await outcomeOf(device, id)).toEqual({ text: `${list}- jam\n`, conflicts: 0 })
})

test.for(['idle', 'busy'])(
  '[H16] the notes that a device brought into a group that was %s are marked and left alone',
  async (kind) => {
    const laptop = await start('Laptop')
    const desktop = await start('Desktop')
    const own = await create(laptop, 'Own')
    const brought = [await create(desktop, 'Recipes'), await create(desktop, 'Diary')]
    await replace(desktop, brought[1], 'Diary', 'Diary\nMonday')
    const at = clock.wall()
    const index = await atRest(laptop)
    if (kind === 'busy') await replace(laptop, own, 'Own', 'Changed')
    await household.pair(laptop, desktop, true)
    await household.settled([laptop, desktop])
    const paired = await atRest(laptop, desktop)
    const later = await create(desktop, 'Later')
    await atRest(laptop, desktop)
    for (const device of [laptop, desktop]) {
      const { notes, complete } = await listOn(device, kind === 'busy' ? { at } : { index })
      expect([complete, notes.map(({ title, history }) => `${title} ${history}`)]).toEqual([
        false,
        ['Diary missing', 'Recipes missing', 'Own undefined'],
      ])
    }
    expect(errorOf(await run(laptop, 'past/note', { index, id: brought[0] })).kind).toBe('not-now')
    expect((await listOn(laptop, { index: paired })).complete).toBe(true)
    // A moment may also lie among the versions that were brought.
    for (let position = index; position <= paired; position++) {
      const changes = await changesOn(laptop, position)
      const touched = changes.filter(({ id, kind }) => brought.includes(id) && kind !== 'missing')
      expect(touched).toEqual([])
    }
    value(await restoreOn(desktop, index))
    await atRest(laptop, desktop)
    expect((await laptop.notes.all()).filter(({ trashed }) => trashed)).toMatchObject([
      { id: later },
    ])
    expect([await textOf(laptop, own), await textOf(laptop, brought[1])]).toEqual([
      'Own',
      'Diary\nMonday',
    ])
  },
)
