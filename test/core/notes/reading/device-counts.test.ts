import { afterEach, expect, test } from 'vitest'
import { applied, Household, until, value, wait } from '../../../app/support/devices.ts'
import { membersOn } from '../../../app/support/operations.ts'

let house = new Household()
afterEach(async () => {
  await house.close()
  house = new Household()
})

test('an open window’s device count follows removals and additions at once', async () => {
  const [a, b] = await house.group('A', 'B')
  if (a === undefined || b === undefined) throw new Error('two')
  const { id } = applied(await a.notes.create({ body: 'seen in the list' }, wait))
  const counts: (number | undefined)[] = []
  a.subscribe((event) => {
    if (event.name !== 'notes') return
    counts.push(event.event.changed.find((note) => note.id === id)?.durability.members)
  })
  value(await membersOn(a).remove(b.id))
  await until('one device is counted', () => counts.at(-1) === 1)
  await house.pair(a, await house.start('C'))
  await until('two are', () => counts.at(-1) === 2)
  expect(counts).not.toContain(3)
})
