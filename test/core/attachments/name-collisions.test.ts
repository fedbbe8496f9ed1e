/** Two devices that are apart give one name to different files. Both are kept, and the activity log says so. */
import { expect, test } from 'vitest'
import { Pair } from './changes/pair.ts'

const { group } = await Pair.prepare({}, '')

/** Each device acts while the other is off. `isShared`: the second has met a peer without a majority, so its name is a carried one. */
async function addApart(contents: readonly string[], isShared: boolean): Promise<Pair> {
  const world = await Pair.on(group)
  await world.switchOff()
  await world.put('scan.png', contents[0])
  if (isShared) await world.done((await world.memberOf(world.host)).attachments.naming.share())
  await world.switchOff(world.host)
  await world.switchOn(world.other)
  await world.put('scan.png', contents[1], world.other)
  if (isShared) await world.done((await world.memberOf(world.other)).attachments.naming.share())
  await world.reunite()
  return world
}

const problemsOfBoth = async (world: Pair) => [
  ...(await world.problems()),
  ...(await world.problems(world.other)),
]

test.each([false, true])(
  'the file that gets another name is reported (carried: %s)',
  async (isShared) => {
    const world = await addApart(['Gas', 'Rent'], isShared)
    const files = await world.files()
    expect(Object.values(files).sort()).toEqual(['Gas', 'Rent'])
    const renamed = Object.keys(files).find((path) => path !== 'scan.png')
    expect(new Set(await problemsOfBoth(world))).toEqual(
      new Set([
        `Two devices gave one name to different files, so one is now “${renamed}”. Quire corrects the links that were written for it`,
      ]),
    )
    await world.run(10_000)
    const logs = world.machines.map(({ disk }) => disk.files().get('activity/events.log')).join('')
    expect(logs).toMatch(/"version":3[^\n]*file-name-taken/)
    expect(logs).not.toContain('.png')
  },
)

test.each([false, true])('the same file on both is no problem (carried: %s)', async (isShared) => {
  const world = await addApart(['Gas', 'Gas'], isShared)
  expect(await world.files()).toEqual({ 'scan.png': 'Gas' })
  expect(await problemsOfBoth(world)).toEqual([])
})

test('when both devices have replaced a file, Activity names the conflict copy on both', async () => {
  const world = await Pair.on(group)
  await world.put('scan.png', 'First')
  await world.put('scan.png', 'Second')
  await world.settle()
  await world.switchOff()
  await world.put('scan.png', 'Gas')
  await world.switchOff(world.host)
  await world.switchOn(world.other)
  await world.put('scan.png', 'Rent', world.other)
  await world.reunite()
  await world.run(10_000)
  await world.restart()
  await world.settle()
  const copy = Object.keys(await world.files()).find((path) => path !== 'scan.png')
  const sentence = `A file was replaced in two places. The other version is kept as “${copy}”`
  expect(await world.problems()).toEqual([sentence])
  expect(await world.problems(world.other)).toEqual([sentence])
})
