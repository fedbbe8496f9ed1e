/** Real devices that edit offline, meet without a majority, and then rejoin the group. */
import { expect, test } from 'vitest'
import { create, edit, get } from '../features/upgrade/observe.ts'
import { onlyWithin, separable } from '../support/circles.ts'
import { startGroup, until } from '../support/headless-device.ts'
import { atOnce, reunited, shows, textOn, votersOf } from '../support/meetings.ts'

const tea = '- [ ] tea\n'

test('two of four change a dose and add one item, and one then deletes the item', async (context) => {
  const group = await startGroup(['A', 'B', 'C', 'D'], separable)
  context.onTestFinished(group.close)
  const home = (await votersOf(group)).slice(0, 2)
  const [x, y] = group.devices.filter((each) => !home.includes(each))
  const dose = await create(x, { body: 'Take 5 mg\n' })
  const list = await create(x, { body: tea })
  await reunited(group)
  await onlyWithin(group, home, [x], [y])
  await edit(x, dose, () => 'Take 15 mg\n', atOnce)
  await edit(y, dose, () => 'Take 50 mg\n', atOnce)
  for (const device of [x, y]) await edit(device, list, () => `${tea}- [ ] milk\n`, atOnce)

  await onlyWithin(group, home, [x, y])
  await shows(x, dose, 'Take 50 mg')
  await shows(y, dose, 'Take 15 mg')
  const both = await textOn(x, dose)
  expect(both.trim().split('\n').sort()).toEqual(['Take 15 mg', 'Take 50 mg'])
  for (const device of [x, y]) {
    await until('the other to hold the item', async () => {
      return (await get(device, `/v1/notes/${list}`)).durability.carriedBy?.length === 1
    })
  }
  await edit(x, list, () => tea, atOnce)
  await until('the item to go', async () => (await textOn(y, list)) === tea)

  expect(await reunited(group)).toEqual({ [dose]: both, [list]: tea })
  expect((await get(home[0], `/v1/notes/${dose}/receipts`)).receipts).toHaveLength(1)
  expect((await get(home[0], `/v1/notes/${list}/receipts`)).receipts).toEqual([])
})
