/** [P17] One random story on a single device, and on one of two with the other off. The second is killed at any write. `RUNS=200` tries more. */
import { expect, test } from 'vitest'
import { run } from '../../../app/support/operations.ts'
import { Dice } from '../../../sim/editing/dice.ts'
import { firstSeed, scaledList, seedRange } from '../../../support/volume.ts'
import { Pair } from './pair.ts'

const names = ['image.png', 'Image.png', 'a.png', 'b.png', 'Pics/image.png', 'Pics/c.png']
const line = '![](image.png) ![[a.png]] ![[Pics/c.png]]'
const { note, single, group } = await Pair.prepare(
  { 'image.png': 'Cat', 'a.png': 'Map', 'Pics/c.png': 'Soup' },
  `${line}\n\n${line}`,
)

const shownOn = async (world: Pair, on = world.host) => ({
  files: await world.files(on),
  embeds: await world.embeds(note, on),
})

/** Lets time pass until the host has made so many changes to its disk and crashed, or has nothing to change. */
async function crashAfter(world: Pair, changes: number): Promise<void> {
  const { crashes } = world
  const end = world.schedule.now + 15_000_000
  world.host.changesLeft = changes
  while (world.crashes === crashes && world.schedule.now < end && (await world.step()));
  world.host.changesLeft = Number.POSITIVE_INFINITY
  await world.switchOn(world.host)
}

/** In these, a name passes from one file to another, or a file leaves it to a namesake in another folder. */
const clashingSeeds = [52_200_491, 52_200_636, 52_200_843, 341_351_276]

test.each([...clashingSeeds, ...seedRange(8)])(
  'files, embeds and at last the links agree (seed %i)',
  async (seed) => {
    const dice = new Dice(seed)
    const reference = await Pair.on(single, seed)
    const world = await Pair.on(group, seed)
    await world.switchOff()
    for (let step = 0; step < 10; step++) {
      const path = dice.pick(Object.keys(await reference.files()).sort())
      if (dice.chance(15)) {
        for (const each of [reference, world]) await each.put(path, `Version ${step}`)
      } else {
        const [name, input] = dice.chance(65)
          ? ['files/rename', { path, to: dice.pick(names) }]
          : ['files/mark', { path, as: dice.pick(['trashed', 'kept']) }]
        const expected = await reference.call(name, input)
        const queued = await world.call(name, { ...input, queue: true })
        const isReused = expected.ok && queued.error?.message.includes('Choose another name')
        if (isReused) await world.takeName(path, input.to)
        else expect(queued.error?.kind, JSON.stringify(input)).toBe(expected.error?.kind)
      }
      await reference.settle()
      if (dice.chance(20)) await world.restart()
      expect(await shownOn(world), `step ${step}`).toEqual(await shownOn(reference))
    }
    const expected = await shownOn(reference)
    world.start(world.other)
    for (let kill = 0; kill < 4; kill++) {
      await crashAfter(world, dice.below(60))
      expect((await shownOn(world)).embeds, `kill ${kill}`).toEqual(expected.embeds)
    }
    await world.settle()
    await world.run(10_000)
    for (const machine of world.machines) expect(await shownOn(world, machine)).toEqual(expected)
    const { names: files } = (await world.computer()).attachments
    for (const link of (await world.body(note)).match(/\[\[.*?\]\]|(?<=\().*?(?=\))/g))
      expect(files.match(link, { source: '', folder: '' }).isFormer, link).toBeUndefined()
    expect([await world.problems(), world.queueFiles]).toEqual([[], []])
  },
)

test(`a kill at any write of a request leaves it whole or absent, and whole once it is answered (seed ${firstSeed()})`, async () => {
  for (const point of scaledList([0, 1, 2, 3, 4, 5, 6, 7], 3)) {
    const world = await Pair.on(group, firstSeed() + point)
    await world.switchOff()
    let isAnswered = false
    const request = { path: 'a.png', to: 'b.png', queue: true }
    world.host.changesLeft = point
    void run(world.host.device, 'files/rename', request).then(() => (isAnswered = true))
    await crashAfter(world, point)
    await world.restart()
    const { files, embeds } = await shownOn(world)
    expect(embeds.slice(0, 3)).toEqual(['Cat', 'Map', 'Soup'])
    const paths = Object.keys(files).filter((path) => files[path] === 'Map')
    expect(isAnswered ? [['b.png']] : [['a.png'], ['b.png']]).toContainEqual(paths)
  }
})

test(`a change of case alone leaves one file, under no temporary name, wherever its commit is killed (seed ${firstSeed()})`, async () => {
  const dice = new Dice(firstSeed())
  for (const from of scaledList([0, 10, 20, 30, 40, 50])) {
    const world = await Pair.on(group, firstSeed() + from)
    await world.switchOff()
    await world.rename('image.png', 'Image.png')
    world.start(world.other)
    await crashAfter(world, from + dice.below(10))
    await world.settle()
    const files = { 'Image.png': 'Cat', 'a.png': 'Map', 'Pics/c.png': 'Soup' }
    expect(await world.files(world.other)).toEqual(files)
    expect(await world.body(note, world.other)).toContain('![](Image.png) ![[a.png]]')
  }
})
