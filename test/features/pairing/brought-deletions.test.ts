import { afterAll, expect, test } from 'vitest'
import { applied, Household, textOf, until, value, wait } from '../../app/support/devices.ts'
import { notesOn } from '../../app/support/operations.ts'

const house = new Household()
afterAll(() => house.close())

test('a device that returns from a group of its own deletes what it deleted there, unless the others have edited it', async () => {
  const dirOfA = await house.newDir()
  const dirOfB = await house.newDir()
  const a = await house.start('A', dirOfA)
  const b = await house.start('B', dirOfB)
  await house.pair(a, b)
  await house.settled([a, b])
  const edited = applied(await a.notes.create({ body: 'Edited\n' }, wait)).id
  const untouched = applied(await a.notes.create({ body: 'Untouched\n' }, wait)).id
  await until('B has both', () => textOf(b, untouched))
  const alone = async (name: string, dataDir: string) => {
    const device = await house.start(name, dataDir)
    value(await device.group.recover(name))
    return device
  }
  await Promise.all([house.stop(a), house.stop(b)])
  const home = await alone('A', dirOfA)
  applied(await home.notes.putText(edited, { body: 'Edited\nat home\n', baseRev: null }, wait))
  await house.stop(home)
  const away = await alone('B', dirOfB)
  for (const id of [edited, untouched]) {
    applied(await notesOn(away).trash(id, wait))
    value(await notesOn(away).purge(id, wait))
  }
  await house.pair(await house.start('A', dirOfA), away, true)
  await until('all is sent', async () => (await away.status()).outbox.pending === 0)
  expect(await away.notes.all()).toMatchObject([{ id: edited, trashed: false }])
  expect(await textOf(away, edited)).toBe('Edited\nat home\n')
})
