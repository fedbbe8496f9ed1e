import { expect, test } from 'vitest'
import { create } from '../features/upgrade/observe.ts'
import { onlyWithin, separable } from '../support/circles.ts'
import { type HeadlessDevice, leaderOf, startGroup, until } from '../support/headless-device.ts'
import { atOnce, hasFile, putFile, reunited, shows, votersOf } from '../support/meetings.ts'

/** Every pair once, in rounds of pairs that have no device in common. */
function roundsOf<T>(items: readonly T[]): [T, T][][] {
  const count = items.length % 2 === 0 ? items.length - 1 : items.length
  return Array.from({ length: count }, (_, round) => {
    const pairs = Array.from({ length: (count - 1) / 2 }, (_, step): [T, T] => [
      items[(round + step + 1) % count],
      items[(round + count - step - 1) % count],
    ])
    return count < items.length ? [...pairs, [items[round], items[count]]] : pairs
  })
}

test.concurrent.for([4, 5])(
  'in a group of %i, every pair alone exchanges a new note, a missed one and an attachment',
  async (size, { onTestFinished }) => {
    const group = await startGroup(['A', 'B', 'C', 'D', 'E'].slice(0, size), separable)
    onTestFinished(group.close)
    const voters = await votersOf(group)
    const written: Record<string, string> = {}
    const files = new Map<string, Buffer>()
    const write = async (device: HeadlessDevice, body: string) => {
      const id = await create(device, { body }, atOnce)
      written[id] = body
      return id
    }
    const met = new Set<string>()
    for (const [round, unordered] of roundsOf(group.devices).entries()) {
      // The second of each pair misses a commit, so it is a learner if possible.
      const pairs = unordered.map((pair) => (voters.includes(pair[0]) ? pair : pair.toReversed()))
      const home = group.devices.filter((each) => pairs.every(([, away]) => away !== each))
      await onlyWithin(group, home)
      const missed = await write(await leaderOf(home), `Missed in round ${round}`)
      for (const device of home) {
        await until('the commit', async () => {
          const { body } = await device.call<{ rev: number }>('GET', `/v1/notes/${missed}`)
          return body.rev === 1
        })
      }
      for (const [, away] of pairs) {
        expect((await away.call('GET', `/v1/notes/${missed}`)).status).toBe(404)
      }
      await onlyWithin(group, ...pairs)
      const exchange = async ([one, other]: HeadlessDevice[]) => {
        const bytes = Buffer.alloc(5_000, one.name + other.name)
        const name = await putFile(one, `${one.name}-${other.name}.png`, bytes)
        files.set(name, bytes)
        const id = await write(one, `From ${one.name} ![](${name})`)
        await shows(other, id, written[id])
        await hasFile(other, name, bytes)
        await shows(other, missed, written[missed])
        met.add(`${one.name}${other.name}`)
      }
      await Promise.all(pairs.flatMap((pair) => [pair, pair.toReversed()]).map(exchange))
    }
    expect(met.size).toBe(size * (size - 1))
    expect(await reunited(group)).toEqual(written)
    for (const device of group.devices) {
      for (const [name, bytes] of files) await hasFile(device, name, bytes)
    }
  },
)
