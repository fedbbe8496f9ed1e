import { cp, rm } from 'node:fs/promises'
import { afterEach, expect, test } from 'vitest'
import type { Device } from '../../../src-main/app/device/open-device.ts'
import { applied, Household, textOf, until, value, wait } from '../../app/support/devices.ts'

let household = new Household()

afterEach(async () => {
  await household.close()
  household = new Household()
})

async function write(device: Device, body: string): Promise<string> {
  return applied(await device.notes.create({ body }, wait)).id
}

async function failureOf(device: Device): Promise<string | null> {
  return (await device.status()).trouble
}

test('[22] a device restored from a backup is rejected under its old id, also by restarted peers, and rejoins with all notes and its unsent edits', async () => {
  const dirs = [await household.newDir(), await household.newDir(), await household.newDir()]
  const names = ['A', 'B', 'C']
  const start = (n: number): Promise<Device> => household.start(names[n] ?? '', dirs[n])
  let a = await start(0)
  let b = await start(1)
  let c = await start(2)
  await household.pair(a, b)
  await household.settled([a, b])
  await household.pair(a, c)
  await household.settled([a, b, c])
  const note = await write(a, 'before the backup')
  await until('C has the note', async () => (await textOf(c, note)) === 'before the backup')
  await household.stop(c)
  const backup = await household.newDir()
  await rm(backup, { recursive: true })
  await cp(dirs[2] ?? '', backup, { recursive: true })
  c = await start(2)
  await household.settled([a, b, c])
  applied(await a.notes.putText(note, { body: 'after the backup', baseRev: null }, wait))
  await until('C has it', async () => (await textOf(c, note)) === 'after the backup')
  const oldId = c.id
  for (const device of [c, b, a]) await household.stop(device)

  await rm(dirs[2] ?? '', { recursive: true })
  await cp(backup, dirs[2] ?? '', { recursive: true })
  c = await start(2)
  expect(c.id).toBe(oldId)
  const unsent = value(
    await c.notes.putText(note, { body: 'before the backup, and more', baseRev: null }, { ms: 0 }),
  )
  expect(unsent.state).toBe('saved')
  // Only now, or they could reject C before its edit.
  a = await start(0)
  b = await start(1)
  await until('C stands still', async () => (await failureOf(c))?.includes('older copy'))
  expect((await c.status()).outbox.pending).toBe(1)
  expect(await c.notes.read(note, { linearizable: false })).toMatchObject({
    ok: true,
    value: { body: 'before the backup', draft: 'before the backup, and more' },
  })
  expect(await c.notes.create({ body: 'x' }, wait)).toMatchObject({ ok: false })

  await until('A leads or follows', async () => (await a.status()).cluster.leaderId !== null)
  const newId = await household.pair(a, c, true)
  expect(newId).not.toBe(oldId)
  await until('C is as the others are', async () => (await failureOf(c)) === null)
  const merged = await until('all three agree', async () => {
    const texts = await Promise.all([a, b, c].map((device) => textOf(device, note)))
    return texts[0] !== 'after the backup' && texts.every((text) => text === texts[0]) && texts[0]
  })
  expect(merged).toBe('after the backup, and more')
})

test('a device restored from a backup can recover alone when the other device is lost', async () => {
  const dirs = [await household.newDir(), await household.newDir()]
  const a = await household.start('A', dirs[0])
  let b = await household.start('B', dirs[1])
  await household.pair(a, b)
  await household.settled([a, b])
  const note = await write(a, 'before the backup')
  await until('B has the note', async () => (await textOf(b, note)) === 'before the backup')
  await household.stop(b)
  const backup = await household.newDir()
  await cp(dirs[1] ?? '', backup, { recursive: true })
  b = await household.start('B', dirs[1])
  await household.settled([a, b])
  applied(await a.notes.putText(note, { body: 'after the backup', baseRev: null }, wait))
  await until('B has it', async () => (await textOf(b, note)) === 'after the backup')
  await household.stop(b)
  await rm(dirs[1] ?? '', { recursive: true })
  await cp(backup, dirs[1] ?? '', { recursive: true })
  b = await household.start('B', dirs[1])
  await until('B stands still', async () => (await failureOf(b))?.includes('older copy'))

  await household.stop(a)
  await until('B may', async () => (await b.group.recovering()).allowed)
  value(await b.group.recover('B'))
  expect(await failureOf(b)).toBe(null)
  applied(await b.notes.putText(note, { body: 'before the backup, and on', baseRev: null }, wait))
})
