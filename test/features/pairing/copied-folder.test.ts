/** A migration assistant has copied a laptop's data folder to a new computer, and both machines are opened. */
import { cp } from 'node:fs/promises'
import { afterEach, expect, test } from 'vitest'
import type { Device } from '../../../src-main/app/device/open-device.ts'
import { filesOf } from '../../app/guest/saved/home.ts'
import {
  applied,
  errorOf,
  Household,
  textOf,
  until,
  value,
  wait,
} from '../../app/support/devices.ts'
import { membersOn, notesOn } from '../../app/support/operations.ts'

let house = new Household()

afterEach(async () => {
  await house.close()
  house = new Household()
})

const atOnce = { ms: 0 }
const list = 'Shopping\n\nmilk\n\nbread\n\ntea\n'

async function copyOf(device: Device): Promise<string | undefined> {
  return (await device.status()).copy
}

async function replace(device: Device, id: string, from: string, to: string): Promise<void> {
  const { body, draft } = value(await device.notes.read(id, { linearizable: false }))
  const text = { body: (draft ?? body).replace(from, to), baseRev: null }
  value(await device.notes.putText(id, text, atOnce))
}

/** The new computer has synced and is off. The old one was then opened, and is refused; it has an unsent edit. */
async function copiedLaptop(...names: string[]) {
  const dirs = await Promise.all(names.map(() => house.newDir()))
  const startGroup = () => Promise.all(names.map((name, at) => house.start(name, dirs[at])))
  const oldDir = await house.newDir()
  const newDir = await house.newDir()
  let group = await startGroup()
  let old = await house.start('Laptop', oldDir)
  for (const device of [...group.slice(1), old]) await house.pair(group[0], device)
  await house.settled([...group, old])
  const { id } = applied(await old.notes.create({ body: list }, wait))
  await house.stop(old)
  await cp(oldDir, newDir, { recursive: true })
  // It starts twice, so that the old laptop is behind however the starts are counted.
  await house.stop(await house.start('Laptop', newDir))
  const daily = await house.start('Laptop', newDir)
  await house.settled([...group, daily])
  const body = list.replace('milk', 'oat milk')
  applied(await daily.notes.putText(id, { body, baseRev: null }, wait))
  for (const device of [daily, ...group]) await house.stop(device)
  old = await house.start('Laptop', oldDir, { collectionName: () => 'Work' })
  await replace(old, id, 'tea', 'green tea')
  group = await startGroup()
  await until('the old laptop is refused', async () => (await copyOf(old)) === 'older')
  await until('the desk knows', async () =>
    (await group[0].status()).members.some(({ isCopied }) => isCopied),
  )
  return { group, desk: group[0], old, newDir, id }
}

async function expectEverywhere(devices: readonly Device[], id: string): Promise<void> {
  await house.settled(devices)
  const all = 'Shopping\n\noat milk\n\nrye bread\n\ngreen tea\n'
  for (const device of devices) {
    await until('it has every edit once', async () => (await textOf(device, id)) === all)
    expect(await copyOf(device)).toBeUndefined()
  }
  expect(new Set(devices.map((device) => device.id)).size).toBe(devices.length)
}

test.each([[['Desk']], [['Desk', 'NAS']]])(
  'with %j, the new computer stays writable, says why, and both come back with their edits',
  async (names) => {
    const { group, desk, old, newDir, id } = await copiedLaptop(...names)
    const retired = old.id
    expect((await old.status()).sentence).toMatch(/older copy.*new code/)
    let daily = await house.start('Laptop', newDir)
    await until('it is told', async () => (await copyOf(daily)) === 'current')
    await replace(daily, id, 'bread', 'brown bread')
    await house.stop(daily)

    daily = await house.start('Laptop', newDir)
    await replace(daily, id, 'brown', 'rye')
    const status = await daily.status()
    expect(status).toMatchObject({ device: { role: 'removed' }, copy: 'current', trouble: null })
    expect(status.sentence).toMatch(/another computer with an older copy.*saved here.*new code/)
    expect((await daily.notes.all()).map(({ durability }) => durability.state)).toEqual(['saved'])
    expect(errorOf(await daily.pairing.host()).kind).toBe('removed')
    expect(errorOf(await membersOn(daily).remove(desk.id)).kind).toBe('removed')

    await house.pair(desk, daily, true)
    await house.pair(desk, old, true)
    await expectEverywhere([...group, daily, old], id)
    expect([daily.id, old.id]).not.toContain(retired)
  },
)

test('in a group of two, the old laptop is added before the new computer has started, which is told later', async () => {
  const { desk, old, newDir, id } = await copiedLaptop('Desk')
  const group = (await desk.status()).cluster.id
  expect((await desk.status()).sentence).toMatch(/older copy.*add it with a new code/)
  const { code, address } = value(await old.pairing.open())
  const request = { ref: null, address, code: code ?? '', bring: true, recover: true }
  const wrongCode = code === '000000' ? '000001' : '000000'
  for (const refused of [{ code: wrongCode }, { bring: false }, { checkCollections: true }]) {
    expect((await desk.pairing.add({ ...request, ...refused })).ok).toBe(false)
    expect((await desk.status()).cluster.id).toBe(group)
  }
  const unasked = await desk.pairing.add({ ...request, recover: false })
  expect(errorOf(unasked)).toMatchObject({
    kind: 'not-now',
    message: expect.stringContaining('--recover'),
  })
  const { deviceId } = value(await desk.pairing.add(request))
  await until('it has joined', () => old.id === deviceId)

  const daily = await house.start('Laptop', newDir)
  await until('it is told', async () => (await copyOf(daily)) === 'current')
  await replace(daily, id, 'bread', 'rye bread')
  await house.pair(desk, daily, true)
  await expectEverywhere([desk, daily, old], id)
})

test('what the new computer deletes, renames and attaches while it is out comes along', async () => {
  const { desk, newDir, id } = await copiedLaptop('Desk', 'NAS')
  const daily = await house.start('Laptop', newDir)
  await until('it is told', async () => (await copyOf(daily)) === 'current')
  value(await daily.notes.create({ body: 'Plan', tags: ['home'] }, atOnce))
  value(await daily.notes.edit(id, { tags: ['home'] }, atOnce))
  value(await notesOn(daily).renameAll({ what: 'tag', from: 'home', to: 'flat' }, atOnce))
  await notesOn(daily).trash(id, atOnce)
  await notesOn(daily).purge(id, atOnce)
  value(await daily.files.put('map.txt', [Buffer.from('map')], atOnce))
  await house.pair(desk, daily, true)
  await until('the desk has it all', async () => {
    const notes = (await desk.notes.all()).map(({ title, tags }) => `${title}: ${tags}`)
    return notes.join() === 'Plan: flat' && (await filesOf(desk)).length === 1
  })
})

test('a device that the user removes still turns read-only', async () => {
  const [desk, laptop] = await house.group('Desk', 'Laptop')
  value(await membersOn(desk).remove(laptop.id))
  await until('it knows', async () => (await laptop.status()).device.role === 'removed')
  expect(await copyOf(laptop)).toBeUndefined()
  expect(errorOf(await laptop.notes.create({ body: list }, atOnce)).kind).toBe('removed')
})
