/** The household of `traveling.ts`, whose laptop is replaced at work. The desktop at home has never heard of the new one. */
import type { AddResult } from '../../../src-main/features/pairing/attempt.ts'
import { membersOn } from '../../app/support/operations.ts'
import type { Machine } from './machine.ts'
import { statusOf } from './rejoin.ts'
import { Travels } from './traveling.ts'
import type { JoiningWorld } from './world.ts'

export class Replacement {
  readonly world: JoiningWorld
  readonly travels: Travels
  readonly home: Machine
  readonly work: Machine
  readonly oldLaptop: Machine
  readonly laptop: Machine

  constructor(world: JoiningWorld) {
    this.world = world
    this.travels = new Travels(world)
    this.home = this.travels.home
    this.work = this.travels.atWork[0] as Machine
    this.oldLaptop = this.travels.laptop
    this.laptop = world.add()
  }

  /** Ends at work, with the new laptop added. The old one is still a member, and on. */
  async begin(): Promise<void> {
    const { world, travels, work, laptop, oldLaptop } = this
    await travels.begin()
    await travels.queue()
    await travels.go('work', 6_000)
    await travels.go('home', 6_000)
    await this.only([work, oldLaptop, laptop])
    await this.until('a leader', async () => (await this.status(work)).cluster.leaderId !== null)
    if (!(await world.ask(world.pair(work, laptop), 60_000))) throw new Error('it was not added')
    await world.run(2_000)
  }

  async remove(machine: Machine, id = machine.device?.id): Promise<void> {
    const removed = await this.world.ask(membersOn(this.work.device).remove(id), 30_000)
    if (!removed?.ok) throw new Error(`${machine.name} stays: ${JSON.stringify(removed)}`)
    await this.world.run(1_000)
  }

  /** Restarts these, and switches the others off. */
  async only(machines: readonly Machine[], ms = 4_000): Promise<void> {
    const { world } = this
    for (const machine of world.machines)
      if (machine.incarnation?.isAlive) world.end(machine, false)
    for (const machine of machines) world.start(machine)
    await world.run(ms)
  }

  /** `host`: the code is shown as a member shows one for a new device. The user there agrees, if asked. */
  async enterCode(
    typist: Machine,
    shower: Machine,
    { host = false, approves = true, bring = false } = {},
  ): Promise<(AddResult & { readonly wasAsked: boolean }) | null> {
    const { world } = this
    const pairing = shower.device?.pairing
    const shown = await world.ask(host ? pairing?.host(true) : pairing?.open(), 5_000)
    if (!shown?.ok) return null
    const { address, code } = shown.value
    const choices = { bring, queue: true, checkCollections: true, checkLeaving: true }
    const adding = typist.device?.pairing.add({ ref: null, address, code: code ?? '', ...choices })
    const early = await world.ask(adding, 1_000)
    const wasAsked = (await shower.device?.pairing.state())?.state === 'asking'
    if (wasAsked) await pairing?.respond(approves)
    const added = early ?? (await world.ask(adding, 25_000))
    return added && { ...added, wasAsked }
  }

  async status({ device, name }: Machine) {
    const status = await statusOf(this.world, device)
    if (status === null) throw new Error(`${name} is off`)
    return status
  }

  /** Waits until both show every word that was written on the `writers`, once. */
  async level(machines: readonly Machine[], writers = this.world.machines): Promise<void> {
    const words = this.world.words.filter(({ writer }) => writers.includes(writer))
    const expected = String(words.map(({ text }) => text).sort())
    for (const machine of machines) {
      const hasAll = async () => String(await this.travels.bodiesOn(machine)) === expected
      await this.until(`every word on ${machine.name}`, hasAll)
    }
  }

  async until(what: string, isMet: () => Promise<boolean>): Promise<void> {
    for (let seconds = 0; !(await isMet()); seconds++) {
      if (seconds === 60) throw new Error(`not in time: ${what} ${this.world.violations}`)
      await this.world.run(1_000)
    }
  }
}
