/** A device that starts from its stored state, with every text out of memory. */
import { readFile, rm, writeFile } from 'node:fs/promises'
import { join } from 'node:path'
import { afterEach, expect, test, vi } from 'vitest'
import { Replica } from '../../src-main/consensus/replica/replica.ts'
import { isLoaded } from '../../src-shared/notes/evicted-text.ts'
import { applied, Household, textOf, until, value, wait } from './support/devices.ts'
import { notesOn, versionsOf } from './support/operations.ts'

let house = new Household()
afterEach(async () => {
  vi.restoreAllMocks()
  await house.close()
  house = new Household()
})

const png = Buffer.from('89504e470d0a1a0a0000000d49484452000000010000000108060000001f15c489', 'hex')
const create = async (device, body) => applied(await device.notes.create({ body }, wait)).id
const stateFile = (dir) => join(dir, 'notes/state.db')
const stateOf = (dir) => readFile(stateFile(dir), 'utf8').catch(() => '')

/** Takes a snapshot, and starts again from the stored state. */
async function restarted(device, dir) {
  const { replica, history } = await device.member()
  await replica.snapshot()
  await history.flush()
  await house.stop(device)
  const again = await house.start('Laptop', dir)
  await until('it leads', async () => (await again.status()).cluster.leaderId)
  return again
}

async function begin() {
  const dir = await house.newDir()
  return { dir, device: await house.start('Laptop', dir) }
}

/** A slow close gives up on the state, so this tries until a start has found it. */
async function evicted(first, dir) {
  let device = first
  return until('a start from the stored state', async () => {
    device = await restarted(device, dir)
    const { machine } = await device.member()
    return ![...machine.state.notes.values()].some(isLoaded) && device
  })
}

test('the list, attachments, history and editing are the same without the texts in memory', async () => {
  const { dir, device } = await begin()
  const { hash } = value(await device.files.put('lake.png', [png], wait)).info
  const id = await create(device, '---\ntags: [trip]\n---\n# Lake\nA day out ![](lake.png)')
  const before = await device.notes.all()
  const again = await evicted(device, dir)
  expect(await again.notes.all()).toEqual(before)
  expect(await again.files.thumbnails([id])).toEqual([{ hash, type: 'image/png' }])
  expect(await versionsOf(again).read(id, 1)).toMatchObject({ ok: true })
  applied(await notesOn(again).changeText(id, { baseRev: 1, changes: [[0, 'x'], 51] }, wait))
  expect(await textOf(again, id)).toMatch(/^x---.*lake\.png\)$/s)
})

test('a link to a file without an ending is found in a text that is out of memory', async () => {
  const { dir, device } = await begin()
  value(await device.files.put('Makefile', [Buffer.from('all:')], wait))
  const id = await create(device, 'See [[Makefile]]')
  const { attachments } = await (await evicted(device, dir)).member()
  const [file] = await until('the link', () => {
    const files = attachments.links.filesOf(id)
    return files.length > 0 && files
  })
  expect(file.path).toBe('Makefile')
})

test('an offline edit of an evicted note is there after a restart, and reaches the group', async () => {
  const dir = await house.newDir()
  const otherDir = await house.newDir()
  const laptop = await house.start('Laptop', dir)
  const desktop = await house.start('Desktop', otherDir)
  await house.pair(laptop, desktop)
  await house.settled([laptop, desktop])
  const id = await create(laptop, 'one')
  await house.stop(desktop)
  await (await laptop.member()).replica.snapshot()
  value(await notesOn(laptop).changeText(id, { baseRev: 1, changes: [3, [0, ' two']] }, { ms: 0 }))
  await house.stop(laptop)
  const again = await house.start('Laptop', dir)
  expect(value(await again.notes.read(id, { linearizable: false })).draft).toBe('one two')
  const other = await house.start('Desktop', otherDir)
  await until('the edit', async () => (await textOf(other, id)) === 'one two')
})

test('a note stays open in its window when the device moves to a group whose snapshot has it', async () => {
  const { device } = await begin()
  const id = await create(device, 'one')
  const { version } = value(await device.windows.open(id, 'page-1'))
  const { stop } = Replica.prototype
  vi.spyOn(Replica.prototype, 'stop').mockImplementation(async function () {
    await this.snapshot()
    return stop.call(this)
  })
  await house.pair(await house.start('Desktop'), device, true)
  const steps = [{ author: 'page-1', changes: [3, [0, ' two']] }]
  value(await device.windows.push({ id, version, steps }, 'page-1'))
  await until('the edit', async () => (await textOf(device, id)) === 'one two')
})

test('a permanently deleted note leaves the stored state at once', async () => {
  const { dir, device } = await begin()
  const id = await create(device, 'Secret plan')
  const again = await evicted(device, dir)
  expect(await stateOf(dir)).toContain('Secret plan')
  applied(await notesOn(again).trash(id, wait))
  applied(await notesOn(again).purge(id, wait))
  await until('its title is gone', async () => !(await stateOf(dir)).includes('Secret plan'))
  await house.stop(again)
  expect(await stateOf(dir)).not.toContain('Secret plan')
})

test.each([
  ['a damaged stored state', (dir) => writeFile(stateFile(dir), 'damaged')],
  ['a lost note file', (dir, id) => rm(join(dir, `notes/${id}.json`), { force: true })],
])('after %s the hash and the search results are the same', async (_, damage) => {
  const { dir, device } = await begin()
  const id = await create(device, `Lake\n\n${'words '.repeat(50)}heron`)
  await create(device, 'Other')
  const stored = await evicted(device, dir)
  const { hash } = (await stored.member()).machine.hashes.at(-1)
  await house.stop(stored)
  await damage(dir, id)
  const again = await house.start('Laptop', dir)
  expect((await again.member()).machine.hashes.at(-1).hash).toBe(hash)
  const { hits } = await again.notes.search({ query: 'heron', limit: 10 })
  expect(hits.map((hit) => hit.id)).toEqual([id])
})

test('restarts from the stored state do not postpone the next snapshot', async () => {
  const { dir, device } = await begin()
  let current = device
  for (const count of [2_600, 2_600]) {
    const { replica, conditions, machine } = await current.member()
    await until('it leads', async () => (await current.status()).cluster.leaderId)
    const last = machine.index + count
    for (let entry = 0; entry < count; entry++) value(replica.propose(new Uint8Array(0)))
    await conditions.until(() => machine.index >= last, wait.ms)
    await house.stop(current)
    current = await house.start('Laptop', dir)
  }
  const { files } = await current.member()
  await until('a snapshot', () => files.storage.snapshotMetadata().index >= 5_000)
})
