/** [MV5] A daily or weekly note that was moved to another collection stays in Trash. */
import { afterEach, beforeEach, expect, test } from 'vitest'
import { withMetadataEdits } from '../../../src-main/core/notes/writes/metadata-edit.ts'
import { periodicNoteId } from '../../../src-main/logic/periodic/periodic-notes.ts'
import { until, value, wait } from '../../app/support/devices.ts'
import { run } from '../../app/support/operations.ts'
import type { LyingDisk } from '../../support/lying-disk.ts'
import { scaledList } from '../../support/volume.ts'
import { type Collection, Collections } from './collections.ts'

let all: Collections
let home: Collection
let work: Collection

beforeEach(async () => {
  all = new Collections()
  home = await all.open()
  work = await all.open()
  for (const title of ['Daily', 'Weekly'])
    await home.add('## Plans', { title, notebook: 'Templates' })
})
afterEach(() => all.close())

const date = '2026-05-04'
const now = { ms: 0 }
const open = async ({ device }: Collection, period = 'day') =>
  value(await run(device, 'daily/open', { date, time: '08:15', period }))
const mark = async (as: 'trash' | 'restore', id: string) =>
  value(await home.device.notes.mark(as, id, wait))
const move = async (id: string, isCopy = false) =>
  value((await home.send(work.target, [id], isCopy)).result)

async function write(text: string, period = 'day', side = home): Promise<string> {
  const { id } = await open(side, period)
  value(await side.device.notes.appendText(id, text, now))
  return id
}

async function pairedDesktop(): Promise<Collection> {
  const desktop = await all.open()
  await all.house.pair(home.device, desktop.device)
  await all.house.settled([home.device, desktop.device])
  return desktop
}

test.each(['day', 'week'] as const)(
  'each move of a %s’s note makes room for a new one',
  async (period) => {
    for (const [attempt, text] of ['Morning', 'Evening'].entries()) {
      const id = await write(text, period)
      expect(id).toBe(periodicNoteId(period, date, attempt))
      await move(id)
      const next = await open(home, period)
      expect(next).toMatchObject({
        id: periodicNoteId(period, date, attempt + 1),
        state: 'created',
      })
      expect(await home.read(next.id)).toMatchObject({ text: '## Plans' })
      expect(await home.read(id)).toMatchObject({ trashed: true, text: `## Plans\n${text}` })
    }
    expect(await work.texts()).toEqual(['## Plans\nEvening', '## Plans\nMorning'])
  },
)

test('the API creates the next note, and restores that one from Trash', async () => {
  await move(await write('Diary'))
  const id = periodicNoteId('day', date, 1)
  expect(await open(home)).toMatchObject({ id, state: 'created' })
  await mark('trash', id)
  expect(value(await run(home.device, 'POST /v1/daily', { date }))).toMatchObject({
    id,
    state: 'restored',
  })
})

test('a copied note stays the day’s note, and is restored from Trash', async () => {
  const id = await write('Diary')
  await move(id, true)
  expect(await open(home)).toMatchObject({ id, state: 'found' })
  await mark('trash', id)
  expect(await open(home)).toMatchObject({ id, state: 'restored' })
})

test.each(['this', 'an earlier'])(
  'an original that %s release restores is like any other',
  async (release) => {
    const id = await write('Diary')
    await move(id)
    const writes = (await home.device.member()).writes()
    const keepingMark = (document, at) => withMetadataEdits(document, [{ kind: 'restore' }], at)
    if (release === 'this') await mark('restore', id)
    else value(await writes.change(id, keepingMark, wait))
    expect(await open(home)).toMatchObject({ id, state: 'found' })
    await mark('trash', id)
    expect(await open(home)).toMatchObject({ id, state: 'restored' })
  },
)

test('the new note stays the day’s note when the original is deleted permanently', async () => {
  const id = await write('Diary')
  await move(id)
  const next = await write('Later')
  value(await home.device.notes.mark('purge', id, wait))
  expect(await open(home)).toMatchObject({ id: next, state: 'found' })
})

test('two devices that are apart start the same new note', async () => {
  const id = await write('Diary')
  let desktop = await pairedDesktop()
  await move(id)
  await until('the original is in Trash', async () => (await desktop.read(id)).trashed)
  await home.close()
  const next = await write('Desk', 'day', desktop)
  await desktop.close()
  home = await all.open(home.disk)
  expect(await write('Lap')).toBe(next)
  desktop = await all.open(desktop.disk)
  await until('both lines', async () => /(\s(Desk|Lap)){2}/.test((await desktop.read(next)).text))
  expect((await desktop.texts()).join()).not.toContain('Diary')
})

test('what a device writes that has not heard of the move is kept and marked in Trash', async () => {
  const id = await write('Diary')
  let desktop = await pairedDesktop()
  await desktop.close()
  await move(id)
  expect(await open(home)).toMatchObject({ state: 'created' })
  await home.close()
  desktop = await all.open(desktop.disk)
  expect(await write('Late', 'day', desktop)).toBe(id)
  home = await all.open(home.disk)
  await until('the edit is marked', async () => (await desktop.read(id)).editedInTrash)
  expect((await desktop.read(id)).text).toContain('Late')
  expect((await open(desktop)).id).toBe(periodicNoteId('day', date, 1))
})

test('after a kill or a power cut at any sync of the move, the original is not restored', async () => {
  const id = await write('Diary')
  const disks: LyingDisk[] = []
  home.disk.fault = ({ verb }) => {
    if (verb === 'sync')
      disks.push(
        home.disk.copy(),
        home.disk.crash(() => false),
      )
    return null
  }
  await move(id)
  const last = home.disk.crash(() => false)
  await home.close()
  const states: string[] = []
  for (const disk of [...scaledList(disks), last]) {
    const restarted = await all.open(disk)
    states.push((await open(restarted)).state)
    await restarted.close()
  }
  expect(states).not.toContain('restored')
  expect(states.at(-1)).toBe('created')
})

test.each(['day', 'week'])(
  'a moved note does not become the target’s note of this %s, or of a later one',
  async (period) => {
    for (const when of [{}, { date: '2999-05-04' }]) {
      const openOn = async ({ device }: Collection) =>
        value(await run(device, 'daily/open', { ...when, period }))
      const { id } = await openOn(home)
      const { title } = await home.read(id)
      const { copies } = await home.send(work.target, [id, await home.add(`See\n\n[[${title}]]`)])
      expect(await openOn(work)).toMatchObject({ state: 'created' })
      expect(await work.linksOf(copies[1])).toEqual([copies[0]])
    }
  },
)

test('a past day’s note keeps its title, unless the target has a note of that day', async () => {
  const first = (await home.send(work.target, [await write('Morning')])).copies[0]
  const second = (await home.send(work.target, [await write('Evening')])).copies[0]
  expect(await work.read(first)).toMatchObject({ title: date })
  expect(await work.read(second)).toMatchObject({ title: `${date} 2` })
  expect(await open(work)).toMatchObject({ id: first, state: 'found' })
})
