import { expect, test } from 'vitest'
import type { Member } from '../member.ts'
import { writeAt } from '../people.ts'
import { endWell, isolate, leaderOf, openStory } from './story.ts'

/** All texts as the screen of that device has them. */
function visibleTexts({ process }: Member): string {
  const ids = [...(process?.machine.state.notes.keys() ?? [])]
  const pending = [...(process?.documents.pendingCreations() ?? [])].map(({ noteId }) => noteId)
  const text = (id: string) =>
    process?.documents.get(id)?.text ?? process?.machine.state.notes.get(id)?.body
  return [...ids, ...pending].map(text).join('\n')
}

test('a device killed at any moment and started alone shows every edit that was reported as applied', async () => {
  const world = await openStory({ deletePercent: 0 })
  for (let round = 0; round < 24; round++) {
    const member = world.dice.pick(world.all)
    await leaderOf(world)
    const word = writeAt(world, member, 20_000)
    expect(await world.until(() => word?.acknowledgement === 'applied', 20_000)).toBe(true)
    await world.run(17 * (round % 12))
    isolate(world, member)
    world.crash(member, 1)
    expect(await world.until(() => member.process?.isOpen === true, 20_000)).toBe(true)
    expect(visibleTexts(member), `round ${round}`).toContain(word?.character)
    world.network.healAll()
  }
  await endWell(world)
})
