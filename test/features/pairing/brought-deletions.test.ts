import { afterAll, expect, test } from 'vitest'
import { applied, Household, textOf, until, value, wait } from '../../app/support/devices.ts'
import { notesOn, run } from '../../app/support/operations.ts'

const house = new Household()
afterAll(() => house.close())

async function alone(name: string, dataDir: string) {
  const device = await house.start(name, dataDir)
  value(await device.group.recover(name))
  return device
}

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

test('[E25] the attachments that it deleted permanently go to the trash, unless the others have changed or used them', async () => {
  const dirOfA = await house.newDir()
  const dirOfB = await house.newDir()
  const a = await house.start('A', dirOfA)
  const b = await house.start('B', dirOfB)
  await house.pair(a, b)
  await house.settled([a, b])
  const put = async (device, name: string, text = name) =>
    value(await device.files.put(`${name}.png`, [Buffer.from(text)], wait, true))
  const mark = async (device, name: string, as: string) =>
    value(await device.files.mark(`${name}.png`, as))
  const committed = (device) =>
    until('all is committed', async () => !(await device.member()).attachments.pending.hasAny)
  const purged = ['plain', 'updated', 'linked', 'restored', 'replaced']
  for (const name of [...purged, 'moved', 'renamed']) await put(a, name)
  await mark(a, 'restored', 'trashed')
  const { id } = applied(await a.notes.create({ body: '![](plain.png)\n' }, wait))
  await until('B has the note', () => textOf(b, id))
  await until('B has the bytes', async () => (await b.member()).attachments.here.size === 7)
  await Promise.all([house.stop(a), house.stop(b)])

  const home = await alone('A', dirOfA)
  await put(home, 'replaced', 'At home')
  await mark(home, 'restored', 'active')
  applied(await home.notes.create({ body: '![](linked.png)\n' }, wait))
  await committed(home)
  await house.stop(home)

  const away = await alone('B', dirOfB)
  await put(away, 'updated', 'Away')
  value(await run(away, 'files/rename', { path: 'moved.png', to: 'gone.png', queue: true }))
  value(await run(away, 'files/rename', { path: 'renamed.png', to: 'kept.png', queue: true }))
  await committed(away)
  for (const name of [...purged, 'gone']) await mark(away, name, 'purged')
  const { attachments } = await away.member()
  await until('the leftovers are purged', () => attachments.unchanged.paths.leftovers.length === 0)
  await house.pair(await house.start('A', dirOfA), away, true)
  await committed(away)
  const files = await away.files.list({ note: null, unused: null })
  const paths = (isTrashed: boolean) =>
    files.flatMap((file) => (file.isTrashed === isTrashed ? file.path : [])).toSorted()
  expect(paths(false)).toEqual(['kept.png', 'linked.png', 'replaced.png', 'restored.png'])
  expect(paths(true)).toEqual(expect.arrayContaining(['moved.png', 'plain.png', 'updated.png']))
})
