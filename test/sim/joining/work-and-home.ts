/** A desktop at work, one at home and a laptop that travels, for tests that tell one story. */
import { expect } from 'vitest'
import type { Machine } from './machine.ts'
import { statusOf } from './rejoin.ts'
import { Travels } from './traveling.ts'
import { JoiningWorld } from './world.ts'

export const tightSnapshots = {
  entries: 6,
  bytes: 2 ** 20,
  trailingEntries: 2,
  trailingBytes: 2 ** 20,
}
export const atOnce = { ms: 0 }
export const committed = { ms: 10_000 }
export const stayMs = 8_000

/** The desktop at home has just joined, and the laptop is still there. */
export async function household(options = {}) {
  const world = new JoiningWorld(1)
  world.optionsOf = (machine) => ({
    defaultName: ['Laptop', 'Home', 'Work', 'New'][machine.number - 1],
    ...options,
  })
  const travels = new Travels(world)
  await travels.begin()
  await travels.queue()
  await travels.go('work', stayMs)
  await travels.go('home', stayMs)
  const ask = async (pending) => {
    const response = await world.ask(pending, 60_000)
    expect(response, `${JSON.stringify(response)} ${world.violations}`).toMatchObject({ ok: true })
    return response.value
  }
  const status = ({ device }: Machine) => statusOf(world, device)
  return {
    world,
    travels,
    laptop: travels.laptop,
    home: travels.home,
    work: travels.atWork[0],
    ask,
    status,
    /** Only these are on. */
    meet: async (...present: Machine[]) => {
      for (const machine of world.machines) {
        if (!present.includes(machine) && machine.incarnation?.isAlive) world.end(machine, false)
      }
      for (const machine of present) world.start(machine)
      await world.run(stayMs)
    },
    votersOn: async (machine: Machine) => {
      const { members } = await status(machine)
      const voters = members.filter(({ role, removed }) => role === 'voter' && !removed)
      return voters
        .map(({ name }) => name)
        .sort()
        .join()
    },
    noteOn: async ({ device }: Machine, title: string) => {
      const notes = await world.ask(device.notes.all(), 5_000)
      return notes.find((note) => note.title === title)
    },
  }
}
