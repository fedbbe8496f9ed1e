import { expect, test } from 'vitest'
import { change, confBecomes, endWell, leaderOf, openStory, others, writeThrough } from './story.ts'

test('a connected member that missed an addition follows the added device once that leads', async () => {
  const world = await openStory({ newcomers: 1 })
  const leader = await leaderOf(world)
  await writeThrough(world, leader)
  const [behind, other] = others(world, leader)
  const added = world.member(4)
  const isKept = ({ type, to, from }) =>
    type === 'MsgApp' && to === BigInt(behind.id) && from !== 4n
  world.network.censor = (message) => (isKept(message) ? null : message)
  await change(leader, [['AddNode', 4]])
  world.start(added)
  await confBecomes(world, [leader, other, added], '1 2 3 4 +')
  leader.process.replica.transferLeadership(4n)
  expect(await world.until(() => added.isLeader, 5_000)).toBe(true)
  expect(await world.until(() => behind.process.leader === 4n, 20_000)).toBe(true)
  world.network.censor = (message) => message
  await endWell(world)
})
