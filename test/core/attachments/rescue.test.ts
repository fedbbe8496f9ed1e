import { afterEach, expect, test } from 'vitest'
import { applied, Household, textOf, until, value, wait } from '../../app/support/devices.ts'
import { notesOn } from '../../app/support/operations.ts'

const house = new Household()
afterEach(() => house.close())

const now = { ms: 0 }

test('an offline edit rescues the files that it links to, and those of a note that it rescues', async () => {
  const dirs = await Promise.all([1, 2, 3].map(() => house.newDir()))
  const start = (at) => house.start('ABC'[at], dirs[at])
  let [a, b, c] = await Promise.all([0, 1, 2].map(start))
  await house.pair(a, b)
  await house.pair(a, c)
  await house.settled([a, b, c])
  const names = ['linked.png', 'of-gone.png', 'unused.png']
  for (const name of names) value(await a.files.put(name, [Buffer.from(name)], wait))
  const note = applied(await a.notes.create({ body: 'Kept\n' }, wait))
  const purged = applied(await a.notes.create({ body: '![](of-gone.png)\n' }, wait))
  for (const name of names) await until(name, async () => (await c.files.open(name)).ok)
  await until('the notes', () => textOf(c, purged.id))

  await Promise.all([house.stop(a), house.stop(b)])
  value(await c.notes.putText(note.id, { body: 'Kept\n![[linked.png]]\n', baseRev: null }, now))
  value(await c.notes.putText(purged.id, { body: '![](of-gone.png)\nmore\n', baseRev: null }, now))
  await house.stop(c)
  ;[a, b] = await Promise.all([0, 1].map(start))
  applied(await notesOn(a).purge(purged.id, wait))
  for (const name of names) value(await a.files.mark(name, 'purged'))

  c = await start(2)
  await until('the edits have arrived', async () => {
    return (await a.notes.all()).length === 2 && (await c.status()).outbox.pending === 0
  })
  const paths = async (device) =>
    (await device.files.list({ note: null, unused: null })).map(({ path }) => path)
  // A rescue takes a moment; a file that is not rescued never comes back.
  await expect.poll(() => paths(a), { timeout: 60_000 }).toEqual(['linked.png', 'of-gone.png'])
  for (const name of await paths(a))
    await until(`${name} on A`, async () => (await a.files.open(name)).ok)
})
