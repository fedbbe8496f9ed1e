import { readdir } from 'node:fs/promises'
import { join } from 'node:path'
import { afterEach, expect, test } from 'vitest'
import type { Device } from '../../../src-main/app/device/open-device.ts'
import { damageNote } from '../../app/support/damage.ts'
import { applied, Household, textOf, until, value, wait } from '../../app/support/devices.ts'

let household = new Household()

afterEach(async () => {
  await household.close()
  household = new Household()
})

async function comparedOf(device: Device) {
  return (await device.status()).diagnostics.stateHash.compared
}

test('a diverged device is repaired from the others, quarantines its old state and keeps its unsent edits', async () => {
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
  const { id } = applied(await a.notes.create({ body: 'one\ntwo\nthree\n' }, wait))
  await until('C has it', async () => (await textOf(c, id)) !== null)
  const voters = [a.id, b.id, c.id]
  for (const device of [c, b, a]) await household.stop(device)
  await damageNote(dirs[2] ?? '', id, voters, (note) => ({ ...note, body: 'one\nrot\n' }))
  c = await start(2)
  expect(await textOf(c, id)).toBe('one\nrot\n')
  value(await c.notes.putText(id, { body: 'zero\none\nrot\n', baseRev: null }, { ms: 0 }))
  await until('it is in the outbox', async () => (await c.status()).outbox.pending === 1)
  a = await start(0)
  b = await start(1)
  await until('C was mended', async () => (await comparedOf(c))?.verdict === 'agreed')
  expect((await c.status()).trouble).toBe(null)
  const text = await until('the unsent words arrive', async () => {
    const texts = await Promise.all([a, b, c].map((device) => textOf(device, id)))
    return texts.every((each) => each === texts[0]) && texts[0]?.includes('zero') && texts[0]
  })
  expect(text).toContain('two\nthree\n')
  const archived = await readdir(join(dirs[2] ?? '', 'old'))
  expect(archived.filter((name) => /^differing-at-\d+\.zip$/.test(name))).toHaveLength(1)
})

test('two diverged devices both report it, reject writes, allow export, and reunite by the suggested steps', async () => {
  const dirs = [await household.newDir(), await household.newDir()]
  let a = await household.start('A', dirs[0])
  let b = await household.start('B', dirs[1])
  await household.pair(a, b)
  const { id } = applied(await a.notes.create({ body: 'sound' }, wait))
  await until('B has it', async () => (await textOf(b, id)) === 'sound')
  await household.settled([a, b])
  const voters = (await a.status()).members
    .filter(({ role }) => role === 'voter')
    .map((member) => member.id)
  for (const device of [b, a]) await household.stop(device)
  await damageNote(dirs[1] ?? '', id, voters, (note) => ({ ...note, body: 'rotten' }))
  a = await household.start('A', dirs[0])
  b = await household.start('B', dirs[1])
  for (const device of [a, b]) {
    const failure = await until('it says so', async () => (await device.status()).trouble)
    expect(failure).toContain('have different notes')
    expect(await device.notes.create({ body: 'x' }, wait)).toMatchObject({
      ok: false,
      error: { kind: 'stopped' },
    })
    let bytes = 0
    for await (const chunk of device.transfer.exportZip()) bytes += chunk.length
    expect(bytes).toBeGreaterThan(100)
  }
  expect([await textOf(a, id), await textOf(b, id)]).toEqual(['sound', 'rotten'])
  // Each hands the lead to the other when it learns of the dispute; meanwhile Recover asks to look again.
  await until('A has recovered', async () => (await a.group.recover('A')).ok)
  await until('B has recovered', async () => (await b.group.recover('B')).ok)
  await household.pair(a, b, true)
  await until('both texts are there', async () => (await textOf(a, id))?.includes('rotten'))
  expect(await textOf(a, id)).toContain('sound')
})
