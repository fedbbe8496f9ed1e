import { expect, test } from 'vitest'
import { check } from '../../../shared/merging/repeating/routines.ts'
import { invitePhone } from '../../../support/phones.ts'
import { until, value } from '../../support/devices.ts'
import { add, Home, importZip, notesOf, replace, saveAll } from './home.ts'

const base = '- [ ] Pills 🔁 every day 📅 2027-03-01\n'
const once = check(base)
const twice = check(once, 2)
const thrice = check(twice, 3)

test('[M6] a phone’s checks merge with its host’s: after a fork, offline, and from a saved copy', async () => {
  const home = await Home.open()
  const id = await add(home.host, base)
  const phone = await home.pair()
  const connect = async () => {
    const { origin } = await invitePhone(home.host)
    value(await phone.call('guest/reconnect', { address: origin }))
  }
  const write = (device, text: string) => replace(device, id, /.*/s, text)
  const noteWith = async (words: string) => {
    await until('the merge', async () => (await notesOf(home.host))[id].body.includes(words))
    return (await notesOf(home.host))[id]
  }
  const putBack = await home.copyFolder()
  await connect()
  await write(phone, once)
  await home.synced(phone)
  await home.house.stop(home.host)
  home.host = await putBack()
  await write(home.host, check(check(base, 2), 2))
  await connect()
  expect(await noteWith('✅ 2027-03-01')).toMatchObject({ body: twice, conflicts: 0 })

  await home.synced(phone)
  const restore = await home.backUp()
  await home.host.phones.turnOff()
  await write(phone, thrice)
  const zip = await saveAll(phone)
  await write(home.host, check(twice, 4))
  await connect()
  expect(await noteWith('✅ 2027-03-03')).toMatchObject({ body: thrice, conflicts: 0 })

  const restored = await restore()
  await write(restored, check(twice, 4))
  await importZip(restored, zip)
  expect((await notesOf(restored))[id]).toMatchObject({ body: thrice, conflicts: 0 })
})
