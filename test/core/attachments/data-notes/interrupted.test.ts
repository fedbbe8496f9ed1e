/**
 * [P7] to [P10] on simulated devices that are killed, lose power or are cut off while their files become notes. `RUNS=1000` tries
 * every write, and `SEED` other histories.
 */

import { expect, test } from 'vitest'
import { readText, replaceText } from '../../../../src-main/core/attachments/text-files.ts'
import { readCanvas } from '../../../../src-shared/canvas/canvas.ts'
import { value } from '../../../app/support/devices.ts'
import { Dice } from '../../../sim/editing/dice.ts'
import { Home } from '../../../sim/guests/home.ts'
import { canvasText, card, nodeValues } from '../../../support/canvases.ts'
import { holdConversion, releaseConversion } from '../../../support/held-conversion.ts'
import { firstSeed, runCount, seedRange } from '../../../support/volume.ts'

const runs = runCount(4)
const path = 'Plan.canvas'
const never = Number.POSITIVE_INFINITY

class World extends Home {
  /** The text of each card that must be there in the end. */
  readonly cards = new Map<string, string>()
  #count = 0

  /** A group whose canvas is still an attachment. */
  static async before(seed: number, devices: number): Promise<World> {
    const world = new World(seed)
    await world.waitFor(() => world.mayPropose())
    holdConversion()
    await world.run(1_500)
    const { attachments } = await world.computer()
    value(await world.done(attachments.put({ source: '', path }, [Buffer.from(canvasText([]))])))
    for (let count = 1; count < devices; count++)
      await world.join(world.host, await world.addComputer())
    await world.run(3_000)
    expect((await world.computer()).machine.state.notes.size).toBe(0)
    return world
  }

  override crash(machine, restartMs = this.dice.pick([1, 1, 4_000])): void {
    super.crash(machine, restartMs)
  }

  async convert(): Promise<void> {
    await this.waitFor(async () => (await this.computer()) !== null)
    releaseConversion()
  }

  /** Adds a card, and changes a digit in one of this device's cards or deletes it. */
  async edit(machine): Promise<void> {
    machine.changesLeft = never
    const member = await this.memberOf(machine)
    const file = member && (await this.done(readText(member, path)))
    if (file?.kind !== 'text') return
    const count = ++this.#count
    const added = card(`${machine.number}-${count}`, { x: 300 * count, text: 'Dose 5 mg' })
    const nodes = [...readCanvas(file.text).nodes]
    const at = nodes.findLastIndex(
      ({ id, text }) => id.startsWith(`${machine.number}-`) && this.cards.get(id) === text,
    )
    if (at >= 0 && this.dice.chance(40)) this.cards.delete(nodes.splice(at, 1)[0].id)
    else if (at >= 0) {
      nodes[at] = { ...nodes[at], text: `Dose 5${count} mg` }
      this.cards.set(nodes[at].id, nodes[at].text)
    }
    this.cards.set(added.id, added.text)
    value(
      await this.done(
        replaceText(member, { path, text: canvasText([...nodes, added]), baseHash: file.hash }),
      ),
    )
  }

  async expectOneNote(label: string): Promise<void> {
    const members = () => Promise.all(this.machines.map((machine) => this.memberOf(machine)))
    const isDone = (member, _, [first]) =>
      member?.machine.state.files.get('plan.canvas')?.state === 'purged' &&
      member.self.leaderId !== null &&
      member.machine.index === first.machine.index &&
      !member.attachments.pending.hasAny &&
      member.proposer.sizes.commands === 0
    this.wires.heal()
    await this.waitFor(async () => (await members()).every(isDone))
    for (const { machine, attachments } of await members()) {
      const active = [...attachments.records()].filter(({ state }) => state === 'active')
      expect(
        active.map((file) => file.path),
        label,
      ).toEqual([path])
      expect(
        [...machine.state.notes.values()].map(({ conflicts }) => conflicts),
        label,
      ).toEqual([[]])
      const { nodes } = readCanvas(attachments.dataFiles.textOf(active[0]))
      expect(nodes.map(({ id, text }) => [id, text]).sort(), label).toEqual([...this.cards].sort())
    }
  }
}

/** `killAt` resolves to the number of writes, if it was not killed. */
async function killAtSome(killAt: (point: number) => Promise<number>): Promise<void> {
  const writes = await killAt(10_000)
  expect(writes).toBeGreaterThan(10)
  const step = Math.ceil(writes / runs)
  for (let point = new Dice(firstSeed()).below(step); point < writes; point += step)
    await killAt(point)
}

/** The host converts its canvas. Resolves to the device whose writes are counted. */
async function alone(world: World) {
  await world.edit(world.host)
  await world.run(500)
  await world.convert()
  return world.host
}

/** A device returns with saves of the attachment, which has become a note and was edited since. */
async function returning(world: World) {
  const away = world.machines[2]
  await world.edit(away)
  await world.run(2_000)
  world.wires.isolate(away.host)
  for (let count = 0; count < 3; count++) await world.edit(away)
  await world.convert()
  await world.run(8_000)
  await world.edit(world.host)
  world.wires.heal()
  return away
}

test.each([
  ['the leader', 1, alone],
  ['a device that returns with saves', 3, returning],
])('a kill at any write of %s loses and doubles nothing', async (_, devices, begin) => {
  const killAt = async (point: number): Promise<number> => {
    const world = await World.before(firstSeed(), devices)
    const machine = await begin(world)
    machine.changesLeft = point
    for (let count = 0; count < point % 5; count++) world.dice.below(2) // Varies how it crashes.
    await world.expectOneNote(`seed ${firstSeed()}, write ${point}`)
    return point - machine.changesLeft
  }
  await killAtSome(killAt)
})

/** The note arrives between a device's read of its own pending save, and its next save. */
const overtakingSeeds = [812308, 812350]
/** Two leaders convert different contents. */
const twoLeadersSeed = 812352
const seeds = seedRange(4).slice(0, 100)

test.each([...overtakingSeeds, twoLeadersSeed, ...seeds])(
  'three devices edit a canvas through its conversion (seed %i)',
  async (seed) => {
    const world = await World.before(seed, 3)
    const { dice, machines, wires } = world
    const convertAt = 2 + dice.below(8)
    for (let step = 0; step < 20; step++) {
      if (step === convertAt) await world.convert()
      const accident = dice.below(10)
      if (accident === 0) wires.isolate(dice.pick(machines).host)
      if (accident === 1) wires.heal()
      if (accident === 2) dice.pick(machines).changesLeft = dice.below(30)
      await world.run(dice.pick([5, 30, 100, 300, 2_000]))
      await world.edit(dice.pick(machines))
    }
    await world.expectOneNote(`seed ${seed}`)
  },
)

test('[P9] a kill during a join leaves one canvas and one base, with the edits of both sides', async () => {
  const board = (ids: string) =>
    canvasText([...ids].map((id) => card(id, { x: 300 * id.charCodeAt(0) })))
  const books = (limit: number, filter: string) =>
    `filters: ${filter}\nviews:\n  - type: table\n    name: All\n    limit: ${limit}\n`
  const killAt = async (point: number): Promise<number> => {
    const world = new World(firstSeed() + point)
    const joiner = await world.addComputer()
    const write = async (machine, canvas: string, base: string): Promise<void> => {
      const { attachments } = await world.memberOf(machine)
      value(await world.done(attachments.replace(path, [Buffer.from(canvas)])))
      value(await world.done(attachments.replace('Books.base', [Buffer.from(base)])))
      await world.run(3_000)
    }
    await world.waitFor(() => world.mayPropose())
    for (const machine of world.machines) await write(machine, board('ab'), books(5, 'read'))
    await write(world.host, board('abx'), books(50, 'read'))
    await write(joiner, board('by'), books(5, 'lent'))
    joiner.changesLeft = point
    const { clusterId } = (await world.computer()).identity
    const hasJoined = async () => (await world.memberOf(joiner))?.identity.clusterId === clusterId
    // A kill before the invitation is stored ends the attempt, and the user tries again.
    for (let tries = 0; tries < 3 && !(await hasJoined()); tries++) {
      await world.ask(world.pair(world.host, joiner), 30_000)
      await world.until(hasJoined, 120_000)
    }
    const writes = point - joiner.changesLeft
    joiner.changesLeft = never
    await world.run(10_000)
    const member = await world.computer()
    const read = async (name: string) => (await world.done(readText(member, name))).text
    const conflicts = Array.from(member.machine.state.notes.values(), (note) => note.conflicts)
    expect(
      [nodeValues(await read(path)).toSorted(), await read('Books.base'), conflicts],
      `seed ${firstSeed()}, write ${point}`,
    ).toEqual([['b', 'x', 'y'], books(50, 'lent'), [[], []]])
    return writes
  }
  await killAtSome(killAt)
})
