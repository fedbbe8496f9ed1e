import { readdir, readFile } from 'node:fs/promises'
import { join } from 'node:path'
import { afterEach, expect, test, vi } from 'vitest'
import type { Device } from '../../../src-main/app/device/open-device.ts'
import { mismatchWarning } from '../../../src-main/features/pairing/collection-names.ts'
import type { AddDevice } from '../../../src-main/features/pairing/pairing-api.ts'
import { nameLengthMax } from '../../../src-main/network/identity/name.ts'
import { type JoinerInfo, sideSchema } from '../../../src-main/network/identity/pairing.ts'
import { PairingSession } from '../../../src-main/network/identity/pairing-session.ts'
import {
  applied,
  errorOf,
  Household,
  textOf,
  until,
  value,
  wait,
} from '../../app/support/devices.ts'

let house = new Household()
afterEach(async () => {
  vi.restoreAllMocks()
  await house.close()
  house = new Household()
})

const joins = 'The collection “Work” on Laptop joins “Private” on Desktop.'
const joined = 'The collection “Work” on Laptop has joined “Private” on Desktop.'

async function start(name: string, collection: string | null, dir?: string): Promise<Device> {
  const device = await house.start(name, dir, { collectionName: () => collection })
  await until('a leader', async () => (await device.status()).cluster.leaderId !== null)
  return device
}

/** Returns a function that types the code which `showing` shows, as the window does. */
async function typing(device: Device, showing: Device, how: 'open' | 'host' = 'open') {
  const { code, address } = value(await showing.pairing[how]())
  const request = { ref: null, address, code: code ?? '', bring: true, checkCollections: true }
  return (more: Partial<AddDevice> = {}) => device.pairing.add({ ...request, ...more })
}

const shownOn = (device: Device) =>
  until('the names', async () => (await device.pairing.state()).collections)

test.for([
  [undefined, true, undefined, false],
  ['Work', true, 'work', false],
  ['My notes', true, undefined, false],
  [undefined, false, 'Work', false],
  [undefined, true, 'Work', true],
  ['Work', false, undefined, true],
  ['Work', false, 'Private', true],
] as const)(
  '%s (with notes: %s) joins %s: the user is asked: %s',
  ([from, hasNotes, to, isAsked]) => {
    const joiner = { name: 'Laptop', collection: from, hasNotes } as JoinerInfo
    expect(mismatchWarning(joiner, { name: 'Desktop', collection: to }) !== null).toBe(isAsked)
  },
)

test.for([
  ['Work\u202e\n\u001b[2J', 'Work [2J'],
  ['x'.repeat(nameLengthMax), 'x'.repeat(nameLengthMax)],
  ['x'.repeat(nameLengthMax + 1), undefined],
  ['\u200b', undefined],
  [42, undefined],
])('the other side’s name %j is shown as %j', ([collection, shown]) => {
  expect(sideSchema.parse({ name: 'Laptop', collection }).collection).toBe(shown)
})

test('different names are shown on both sides, and nothing changes until the user confirms', async () => {
  const desktop = await start('Desktop', 'Private')
  const laptop = await start('Laptop', 'Work')
  const { id } = applied(await laptop.notes.create({ body: 'Budget' }, wait))
  const add = await typing(desktop, laptop)
  expect(errorOf(await add())).toMatchObject({
    kind: 'to-confirm',
    message: expect.stringContaining(joins),
  })
  expect(await shownOn(laptop)).toBe(joins)
  expect((await desktop.status()).members).toHaveLength(1)
  const unchecked = { checkCollections: undefined }
  expect(errorOf(await add({ ...unchecked, bring: false }))).toMatchObject({
    kind: 'newcomer-has-notes',
    collections: joins,
  })
  expect(value(await add(unchecked)).collections).toBe(joined)
  await until('the laptop says so', async () => (await shownOn(laptop)) === joined)
  await until('its note has arrived', async () => (await textOf(desktop, id)) === 'Budget')
  expect(await laptop.pairing.close()).not.toHaveProperty('collections')
})

test('with a member’s code, the user is asked on both devices', async () => {
  const desktop = await start('Desktop', 'Private')
  const laptop = await start('Laptop', 'Work')
  const add = await typing(laptop, desktop, 'host')
  expect(errorOf(await add()).kind).toBe('to-confirm')
  expect(await shownOn(desktop)).toBe(joins)
  const adding = add({ checkCollections: false })
  await until('the question', async () => (await desktop.pairing.state()).state === 'asking')
  expect(await desktop.pairing.state()).toMatchObject({
    collectionsDiffer: true,
    collections: expect.stringContaining(joins),
  })
  expect(await shownOn(laptop)).toBe(joins)
  await desktop.pairing.respond(true)
  expect(value(await adding).collections).toBe(joined)
})

test('the user is asked before an addition waits for a majority', async () => {
  const desktop = await start('Desktop', 'Private')
  const nas = await start('NAS', null)
  await house.pair(desktop, nas)
  await house.settled([desktop, nas])
  await house.stop(nas)
  await until('no leader', async () => (await desktop.status()).cluster.leaderId === null)
  const laptop = await start('Laptop', 'Work')
  const add = await typing(desktop, laptop)
  expect(errorOf(await add({ queue: true, recover: true })).kind).toBe('to-confirm')
  expect((await desktop.status()).queuedAdditions ?? []).toEqual([])
  expect(value(await add({ queue: true, checkCollections: false }))).toMatchObject({
    queued: true,
    collections: joins,
  })
  await until('it waits', async () => (await laptop.pairing.state()).state === 'queued')
  expect(await shownOn(laptop)).toBe(joins)
})

test('without a name on either side, pairing says nothing of collections', async () => {
  const desktop = await start('Desktop', null)
  const laptop = await start('Laptop', null)
  applied(await laptop.notes.create({ body: 'Budget' }, wait))
  const add = await typing(desktop, laptop)
  expect(Object.keys(value(await add()))).toEqual(['deviceId'])
  expect(await laptop.pairing.state()).not.toHaveProperty('collections')
})

test.for(['open', 'host'] as const)(
  'after %s, a name is neither announced nor sent before the code is proven, and never stored',
  async (how) => {
    const dir = await house.newDir()
    const typist = await start('Desktop', 'Zebra diary', dir)
    const showing = await start('Laptop', 'Zebra work')
    const send = vi.spyOn(PairingSession.prototype, 'send')
    const sent = () => send.mock.calls.map(([each]) => each)
    const add = await typing(typist, showing, how)
    const { code } = await showing.pairing.state()
    const wrong = code === '000000' ? '000001' : '000000'
    expect(errorOf(await add({ code: wrong })).kind).toBe('wrong-code')
    expect(sent().map(({ kind }) => kind)).toEqual(['try', 'share', 'proof', 'refused'])
    expect(showing.pairing.announcement()).toMatchObject({ name: 'Laptop' })
    expect(JSON.stringify([sent(), showing.pairing.announcement()])).not.toContain('Zebra')
    await add()
    const naming = sent().filter((each) => JSON.stringify(each).includes('Zebra'))
    expect(naming.map(({ kind }) => kind)).toEqual(['welcome', 'abandon'])
    if (how === 'open') value(await add({ checkCollections: false }))
    await house.stop(typist)
    for (const file of await readdir(dir, { recursive: true, withFileTypes: true })) {
      const path = join(file.parentPath, file.name)
      if (file.isFile()) expect((await readFile(path)).includes('Zebra'), path).toBe(false)
    }
  },
)
