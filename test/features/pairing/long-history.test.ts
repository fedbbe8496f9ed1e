import { afterAll, expect, test } from 'vitest'
import { longQueueMin } from '../../../src-main/logic/edits/sending.ts'
import { applied, Household, textOf, until, value, wait } from '../../app/support/devices.ts'
import { versionsOf } from '../../app/support/operations.ts'

const house = new Household()
afterAll(() => house.close())

test('more than `longQueueMin` versions all arrive, across a restart and with an edit on top', async () => {
  const dir = await house.newDir()
  const host = await house.start('Host')
  const lone = await house.start('Lone', dir)
  const { id } = applied(await lone.notes.create({ body: '0' }, wait))
  const last = longQueueMin + 40
  for (let count = 1; count <= last; count++) {
    applied(await lone.notes.putText(id, { body: String(count), baseRev: null }, wait))
  }
  const timesOn = async (device) =>
    value(await versionsOf(device).list(id, { limit: 500, cursor: null })).versions.map(
      ({ at }) => at,
    )
  const times = await timesOn(lone)
  await house.pair(host, lone, true)
  value(await lone.notes.putText(id, { body: `${last} and more`, baseRev: null }, { ms: 0 }))
  await house.stop(lone)
  await house.start('Lone', dir)
  await until('the last version', async () => (await textOf(host, id)) === `${last} and more`)
  expect((await timesOn(host)).slice(1)).toEqual(times)
  expect(value(await versionsOf(host).read(id, 101)).text).toBe('100')
})
