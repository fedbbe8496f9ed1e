import { afterEach, expect, test } from 'vitest'
import type { Device } from '../../../../src-main/app/device/open-device.ts'
import { applied, Household, textOf, until, value, wait } from '../../../app/support/devices.ts'
import { membersOn } from '../../../app/support/operations.ts'
import { fileOf } from './world.ts'

const house = new Household()
afterEach(() => house.close())

const link = `soup-${fileOf('', 'soup').hash.slice(0, 10)}.png`

async function shownIn(device: Device, note: string): Promise<string | null> {
  const { files } = value(await device.notes.read(note, { linearizable: false }))
  const [info] = files
  const opened = info === undefined ? null : await device.files.content(info.hash)
  if (opened === null) return null
  const chunks: Uint8Array[] = []
  for await (const chunk of opened.stream(0, opened.info.size)) chunks.push(chunk)
  return Buffer.concat(chunks).toString()
}

/** Of four devices, the carrier has met the author, who does not vote and is now gone for good. The other two are off. */
async function trip() {
  const dirs = await Promise.all([0, 1, 2, 3].map(() => house.newDir()))
  const all = await Promise.all(dirs.map((dir, at) => house.start('ABCD'[at], dir)))
  for (const [at, device] of all.entries()) {
    if (at > 0) await house.pair(all[0], device)
    await house.settled(all.slice(0, at + 1))
  }
  const { id } = applied(await all[0].notes.create({ body: 'Soup\n' }, wait))
  for (const device of all) await until('the note', () => textOf(device, id))
  const { members } = await all[0].status()
  const author = all.find((each) => members.some((m) => m.id === each.id && m.role !== 'voter'))
  const [carrier, ...home] = all.filter((each) => each !== author)
  const restart = (device: Device) => house.start('', dirs[all.indexOf(device)])
  for (const device of home) await house.stop(device)
  await until('nobody leads', async () => (await author.status()).cluster.leaderId === null)
  const put = value(await author.files.put('soup.png', [Buffer.from('soup')], { ms: 0 }))
  expect(put).toMatchObject({ state: 'saved', info: { path: link } })
  value(await author.notes.putText(id, { body: `Soup\n![](${link})`, baseRev: null }, { ms: 0 }))
  const { durability } = await until('the carrier has it all', async () =>
    (await author.notes.all()).find((note) => note.durability.carriedBy !== undefined),
  )
  expect(durability).toMatchObject({ state: 'saved', carriedBy: [carrier.id] })
  expect(await until('the picture', () => shownIn(carrier, id))).toBe('soup')
  await house.stop(author)
  return { id, author, carrier, home, restart }
}

test('a carrier brings the picture of a removed author to the group, after a restart', async () => {
  const { id, author, carrier, home, restart } = await trip()
  await house.stop(carrier)
  const [one] = await Promise.all(home.map(restart))
  await until('the author is removed', async () => (await membersOn(one).remove(author.id)).ok)
  await restart(carrier)
  expect(await until('the picture', () => shownIn(one, id))).toBe('soup')
  expect(await one.files.list({ note: null, unused: null })).toHaveLength(1)
})

test('a carrier that recovers alone keeps the picture, and the rejoining author does not undo its deletion', async () => {
  const { id, author, carrier, restart } = await trip()
  const { confirm } = await until('it may recover', async () => {
    const recovering = await carrier.group.recovering()
    return recovering.allowed && recovering
  })
  value(await carrier.group.recover(confirm))
  expect(await shownIn(carrier, id)).toBe('soup')
  await until('it is deleted', async () => (await carrier.files.mark(link, 'purged')).ok)
  const back = await restart(author)
  await house.pair(carrier, back, true)
  // A name that the join had brought would be committed before this one.
  value(await back.files.put('later.png', [Buffer.from('later')], wait))
  const files = await back.files.list({ note: null, unused: null })
  expect(files.filter(({ path }) => !path.startsWith('later'))).toEqual([])
})
