import { expect, test } from 'vitest'
import { nameLengthMax } from '../../../src-main/network/identity/name.ts'
import { errorOf, value } from '../../app/support/devices.ts'
import { Rig } from './rig.ts'

/** A phone that never connects is dropped by the next pairing. */
async function add(rig: Rig, name?: string): Promise<string> {
  const { id } = await rig.pair(name)
  await rig.stored.recordConnection(id)
  return id
}

test('a second phone of one name gets a number, and a revoked phone frees its name', async () => {
  const rig = await new Rig().start()
  const first = await add(rig)
  await add(rig)
  expect((await rig.phones.state()).detail).toBe('Phone 2 was added.')
  await add(rig, 'phone')
  value(await rig.phones.revoke(first))
  await add(rig)
  expect(await rig.names()).toEqual(['Phone 2', 'phone 3', 'Phone'])
})

test('the number fits into the longest name', async () => {
  const rig = await new Rig().start()
  const name = 'x'.repeat(nameLengthMax)
  await add(rig, name)
  await add(rig, name)
  expect(await rig.names()).toEqual([name, `${name.slice(2)} 2`])
})

test('a phone is renamed durably, but not to the name of another or to none', async () => {
  const rig = await new Rig().start()
  const first = await add(rig)
  const second = await add(rig)
  expect(errorOf(await rig.phones.rename(second, 'PHONE')).kind).toBe('name-taken')
  expect(errorOf(await rig.phones.rename(second, '\u202e')).kind).toBe('malformed')
  value(await rig.phones.rename(first, 'PHONE'))
  value(await rig.phones.rename(second, ' Ada’s\nphone '))
  await rig.crash()
  expect(await rig.names()).toEqual(['PHONE', 'Ada’s phone'])
  value(await rig.phones.revoke(second))
  expect(errorOf(await rig.phones.rename(second, 'Back')).kind).toBe('unknown-device')
})
