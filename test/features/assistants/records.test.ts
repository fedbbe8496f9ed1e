import { randomUUID } from 'node:crypto'
import { afterEach, expect, test } from 'vitest'
import { actingFor } from '../../../src-main/app/device/acting-device.ts'
import { lateSweepMs } from '../../../src-main/features/assistants/assistants.ts'
import { RecordStore, recordLimits } from '../../../src-main/features/assistants/record-store.ts'
import { systemClock } from '../../../src-main/storage/host/system-clock.ts'
import { errorOf, Household, textOf, until, value, wait } from '../../app/support/devices.ts'
import { linksOn, membersOn, run, versionsOf } from '../../app/support/operations.ts'
import { ManualClock } from '../../network/transport/manual-clock.ts'
import { canvasText, fileCard } from '../../support/canvases.ts'
import { fileText } from '../../support/data-notes.ts'
import { holdConversion } from '../../support/held-conversion.ts'
import { LyingDisk } from '../../support/lying-disk.ts'
import fixture from './fixtures/version-1.json' with { type: 'json' }
import { create, now, shown, undo } from './support.ts'

let house = new Household()
afterEach(async () => {
  await house.close()
  house = new Household()
})

async function startOn(disk = new LyingDisk(), clock = systemClock) {
  const device = await house.start('Laptop', undefined, {
    disk: Object.assign(disk, { close: async () => undefined }),
    clock,
  })
  return { disk, device, assistant: actingFor(device, { id: randomUUID(), client: 'Claude' }) }
}

const recordsOn = (disk: LyingDisk) =>
  [...disk.files()]
    .filter(([name]) => name.startsWith('assistants/'))
    .map(([, bytes]) => String(bytes))

test('a record of version 1 is undone, a damaged one is passed over, and a start reads neither', async () => {
  const first = await startOn()
  const id = await create(first.device, '- tea\n- rice\n- jam\n')
  await house.stop(first.device)
  const { disk } = first
  await disk.makeDir('assistants')
  const text = JSON.stringify(fixture)
  for (const each of [text, text.replace('[6,', '[7,')])
    await disk.write(`assistants/${randomUUID()}.${id}.json`, 0, Buffer.from(each))
  const touched: string[] = []
  disk.fault = ({ name }) => {
    if (name.startsWith('assistants')) touched.push(name)
    return null
  }
  const { device } = await startOn(disk)
  value(await device.notes.appendText(id, '- oil\n', wait))
  expect(touched).toEqual([])
  expect((await run(device, 'assistants/list', null)).connections).toHaveLength(1)
  expect(await undo(device)).toEqual({ [id]: 'undone' })
  expect(await shown(device, id)).toMatchObject({ text: '- tea\n- jam\n- oil\n', notebook: 'Home' })
})

test('after a power cut during the changes or their undo, an undo gives the notes of before [AS1] [AS3]', async () => {
  const { disk, device, assistant } = await startOn()
  const log = await create(device, '- ran\n', { title: 'Log' })
  const index = await create(device, 'See [[Log]].', { title: 'Index' })
  const before = [await shown(device, log), await shown(device, index)]
  const images: LyingDisk[] = []
  disk.fault = ({ verb, name }) => {
    if (verb.startsWith('sync') && /^(assistants|outbox)/.test(name))
      images.push(disk.crash(() => false))
    return null
  }
  value(await assistant.notes.appendText(log, '- ran\n', now))
  value(await assistant.notes.appendText(log, '- swam\n', now))
  value(await linksOn(assistant).rename(log, 'Sport'))
  await create(assistant, 'Summary')
  await undo(device)
  await house.stop(device)
  expect(images.length).toBeGreaterThan(10)
  for (const image of images) {
    const { device } = await startOn(image)
    const undone = await run(device, 'assistants/undo', { connection: 'latest' })
    expect(JSON.stringify(undone)).not.toContain('conflict')
    expect([await shown(device, log), await shown(device, index)]).toEqual(before)
    expect((await device.notes.all()).filter(({ trashed }) => !trashed)).toHaveLength(2)
    await house.stop(device)
  }
})

test('if the disk refuses records, no change is made, and an undo is still made only once [AS1] [AS3]', async () => {
  const { disk, device, assistant } = await startOn()
  const id = await create(device, '- ran\n')
  value(await assistant.notes.appendText(id, '- ran\n', now))
  value(await device.notes.appendText(id, '- ran\n', now))
  disk.fault = ({ verb, name }) =>
    verb === 'write' && name.startsWith('assistants') ? { kind: 'fail', failure: 'full' } : null
  expect(errorOf(await assistant.notes.appendText(id, 'More', now)).kind).toBe('stopped')
  expect(errorOf(await assistant.notes.create({ body: 'New' }, now)).kind).toBe('stopped')
  await undo(device)
  await undo(device)
  expect(await device.notes.ids()).toEqual([id])
  expect((await shown(device, id)).text).toBe('- ran\n- ran\n')
})

test('what a person does while the record is written stays theirs', async () => {
  const { disk, device, assistant } = await startOn()
  const meanwhile = (act: () => unknown) => {
    disk.fault = ({ verb, name }) => {
      if (verb !== 'write' || !name.startsWith('assistants')) return null
      disk.fault = () => null
      act()
      return null
    }
  }
  const id = await create(device, 'Tea')
  const { documents, writes } = await device.member()
  const { version } = documents.openFor(id, 'one')
  meanwhile(() =>
    documents.push({ id, version, steps: [{ author: 'one', changes: [3, [0, 'pot']] }] }, 'one'),
  )
  value(await assistant.notes.putText(id, { body: 'Rice', baseRev: null }, now))
  const day = 'd'.repeat(32)
  meanwhile(() =>
    writes().create({ title: null, body: 'Mine', tags: [], fields: {}, origin: null }, now, day),
  )
  expect(await create(assistant, 'Today', { id: day })).toBe(day)
  expect(await undo(device)).toEqual({ [id]: 'undone' })
  expect((await shown(device, id)).text).toBe('Teapot')
})

test('the records go with a note or its versions, on whichever device they are deleted [AS4]', async () => {
  const { disk, device, assistant } = await startOn()
  const desktop = await house.start('Desktop')
  await house.pair(device, desktop)
  await house.settled([device, desktop])
  const [purged, forgotten, pending] = await Promise.all(
    ['pin', 'password', 'code', 'soup'].map(async (word) => {
      const id = await create(device, `The ${word}`)
      value(await assistant.notes.appendText(id, 'Noted', wait))
      value(await assistant.notes.putText(id, { body: 'Removed', baseRev: null }, wait))
      return id
    }),
  )
  const left = (count: number) => until(`${count} records`, () => recordsOn(disk).length === count)
  for (const id of [purged, forgotten])
    await until('the text has arrived', async () => (await textOf(desktop, id)) === 'Removed')
  value(await desktop.notes.mark('purge', purged, wait))
  await left(3)
  value(await versionsOf(desktop).forget(forgotten, 2, wait))
  await left(2)
  await house.stop(desktop)
  await until('no leader', async () => (await device.status()).cluster.leaderId === null)
  for (const id of [pending, await create(assistant, 'Never sent')])
    value(await device.notes.mark('purge', id, now))
  await house.stop(device)
  expect(recordsOn(disk)).toEqual([expect.stringContaining('The soup')])
})

test('a record that outlived its note goes by itself after a start [AS4]', async () => {
  const { disk, device, assistant } = await startOn()
  await create(assistant, 'The soup')
  const id = await create(device, 'The pin')
  value(await device.notes.mark('purge', id, wait))
  await house.stop(device)
  await disk.write(`assistants/${randomUUID()}.${id}.json`, 0, Buffer.from(JSON.stringify(fixture)))
  const late = new ManualClock()
  await startOn(disk, {
    ...systemClock,
    after: (ms, call) => (ms === lateSweepMs ? late : systemClock).after(ms, call),
  })
  late.advance(lateSweepMs)
  await until('the sweep', () => recordsOn(disk).length === 1)
  expect(recordsOn(disk)).toEqual([expect.stringContaining('The soup')])
})

test('erasing a device removes its records', async () => {
  const { disk, device, assistant } = await startOn()
  const desktop = await house.start('Desktop')
  await house.pair(device, desktop)
  await house.settled([device, desktop])
  const { id } = value(await device.notes.create({ body: 'The pin' }, wait))
  value(await assistant.notes.appendText(id, 'Noted', wait))
  value(await membersOn(desktop).remove(device.id))
  await until('it is removed', async () => (await device.status()).device.role === 'removed')
  expect(recordsOn(disk)).toHaveLength(1)
  value(await device.group.erase('Laptop'))
  expect(recordsOn(disk)).toEqual([])
  expect((await run(device, 'assistants/list', null)).connections).toEqual([])
})

test.each([
  ['Board.canvas', canvasText([fileCard('a', 'Trip.md')])],
  ['Linked.base', 'filters: file.hasLink("Trip")\n'],
])('a rename that would rewrite the attachment %s is refused [AS1]', async (path, text) => {
  const { disk, device, assistant } = await startOn()
  holdConversion()
  const id = await create(device, 'Pack', { title: 'Trip' })
  value(await device.files.put(path, [Buffer.from(text)], wait, true))
  expect(errorOf(await linksOn(assistant).rename(id, 'Rome')).kind).toBe('not-now')
  expect((await shown(device, id)).title).toBe('Trip')
  expect(await fileText(device, path)).toBe(text)
  expect(recordsOn(disk)).toEqual([])
  value(await linksOn(device).rename(id, 'Rome'))
  expect(await fileText(device, path)).toContain('Rome')
})

const size = JSON.stringify(fixture).length

// Each letter is a record of that connection, for a new note.
test.each([
  [{ connectionsMax: 2 }, 'abac', 'aac'],
  [{ bytesMax: 3 * size }, 'aab', 'aab'],
  [{ bytesMax: 3 * size - 1 }, 'aab', 'b'],
  [{ bytesMax: 2 * size }, 'aaa', 'aa'],
  [{ notesMax: 2 }, 'aaab', 'aab'],
  [{ stepsMax: 1 }, 'a', 'a'],
  [{ stepsMax: 0 }, 'a', ''],
])('with %o, the records %s leave "%s"', async (limits, added, kept) => {
  const disk = new LyingDisk()
  const open = () => RecordStore.open(disk, { ...recordLimits, ...limits })
  for (const [index, connection] of [...added].entries()) {
    const store = await open()
    const key = { connection, id: String(index) }
    const record = { ...fixture, at: new Date(index).toISOString() }
    if (await store.makeRoom(key, record)) await store.write(key, record)
  }
  expect((await open()).keys.map(({ connection }) => connection).sort()).toEqual([...kept])
})
