/** One visit to a site: its computers and the laptop or the server are on, and people write, until all is done or the day is over. */
import type { Changes } from './changes.ts'
import type { Computer, Site } from './computer.ts'
import { describe, type Household, isCarrier, sites } from './household.ts'
import { Judge, sentencesOn } from './judge.ts'
import { Upkeep } from './upkeep.ts'
import { type HouseholdWorld, patienceMs, pollMs } from './world.ts'

/** A person does not close the lid in the very moment in which the last badge turns. */
const lingerMs = 300
const choresMax = 20
const startChanges = 80

export class Meetings {
  readonly upkeep: Upkeep
  readonly judge: Judge
  /** A computer that does not belong, and is on at the next meeting. */
  bystander: Computer | null = null
  isWriting = true
  /** Where the last whole day was spent. */
  site: Site
  readonly #household: Household
  readonly #world: HouseholdWorld
  readonly #changes: Changes

  constructor(household: Household, changes: Changes) {
    this.#household = household
    this.#world = household.world
    this.#changes = changes
    this.site = this.#world.dice.pick(sites)
    this.upkeep = new Upkeep(household, changes)
    this.judge = new Judge(household, changes)
  }

  /** Lasts until the judge has no complaint and the person no chore. */
  async hold(site: Site, computers = this.#household.at(site)): Promise<void> {
    const world = this.#world
    const { bystander } = this
    this.bystander = null
    this.site = site
    await this.#begin(`a day at ${site}`, site, computers)
    const allowed = bystander && (await this.#admit(bystander, site))
    await this.#edit(computers)
    await this.#settle()
    await world.run(bystander === null ? lingerMs : 6_000)
    if (bystander !== null) await world.switchOff(bystander)
    if (allowed) this.judge.checkGotNothing(bystander, allowed)
    world.count('meetings')
    await this.#end()
  }

  /** Over at any moment, and maybe with a kill. Nothing has to arrive. */
  async holdBriefly(site: Site, computers = this.#household.at(site)): Promise<void> {
    const world = this.#world
    const { dice } = world
    await this.#begin(`a moment at ${site}`, site, computers)
    if (dice.chance(60)) dice.pick(computers).changesLeft = dice.below(startChanges)
    await world.run(dice.below(2_500))
    await this.#edit(computers)
    await world.run(dice.below(dice.pick([100, 3_000])))
    await this.#end()
  }

  /** The carrier writes, and the others lose power in the moment in which it has applied that. */
  async holdUntilCommit(site: Site): Promise<void> {
    const world = this.#world
    const { carrier } = this.#household
    const computers = this.#household.at(site)
    await this.#begin(`a last moment at ${site}`, site, computers)
    await this.#settle()
    await world.run(pollMs)
    const applied = () => world.raft.memberOn(carrier)?.machine.index
    const before = applied()
    await this.#changes.write(carrier)
    await world.until(() => applied() !== before, pollMs, 1)
    for (const computer of computers.filter((each) => each !== carrier)) {
      world.log(`${computer.name} loses power, and stays off`)
      computer.isOn = false
      world.end(computer, true)
    }
    world.count('last moments')
    await this.#end()
  }

  async #begin(what: string, site: Site, computers: readonly Computer[]): Promise<void> {
    const world = this.#world
    world.day++
    world.log(
      `---- day ${world.day}: ${what}, with ${computers.map(({ name }) => name).join(', ')}`,
    )
    for (const computer of this.#household.present)
      if (!computers.includes(computer)) await world.switchOff(computer)
    for (const computer of computers) if (computer.role === 'Laptop') computer.site = site
    await world.switchOn(computers)
    for (const computer of computers) await world.readNotes(computer)
    this.#household.groupId ??= world.dice.pick(computers).status?.cluster.id
    this.upkeep.onMeeting()
  }

  /** Resolves to the sentences that it may have in the end. Null: a computer here has not heard of its removal. */
  async #admit(bystander: Computer, site: Site): Promise<ReadonlySet<string> | null> {
    const world = this.#world
    const isKnown = this.#household.present.every((each) => !each.lists(bystander))
    bystander.site = site
    world.log(`${bystander.name} is on too`)
    world.count(bystander.role === 'Neighbor' ? 'strangers' : 'returns of former devices')
    await world.switchOn([bystander])
    await world.readNotes(bystander)
    // A device that is alone listens only while it shows a code.
    if (bystander.role === 'Neighbor') await world.call(bystander, ({ pairing }) => pairing.open())
    return isKnown ? new Set(sentencesOn(bystander)) : null
  }

  async #edit(computers: readonly Computer[]): Promise<void> {
    if (!this.isWriting) return
    const { dice } = this.#world
    const household = this.#household
    for (const computer of computers.filter((each) => household.computers.includes(each))) {
      if (dice.chance(isCarrier(computer) ? 35 : 70)) await this.#changes.write(computer)
      if (!household.isMember(computer)) continue
      if (dice.chance(20)) await this.#changes.purge(computer)
      if (dice.chance(20)) await this.#changes.rename(computer, household.computers)
    }
  }

  async #settle(): Promise<void> {
    const world = this.#world
    const household = this.#household
    let since = world.schedule.now
    for (let chores = 0; ;) {
      await world.run(pollMs)
      for (const computer of household.present) await world.readStatus(computer)
      await this.#retireReplaced()
      const waitedMs = (world.schedule.now - since) / 1_000
      const chore = this.upkeep.next()
      if (chore === null) {
        const complaint = await this.judge.complaint()
        if (complaint === null) return
        if (waitedMs > patienceMs) world.fail(...complaint)
      } else if (waitedMs >= chore.afterMs) {
        if (++chores > choresMax)
          world.fail('the advice leads somewhere', describe(household.present))
        await chore.run()
        since = world.schedule.now
      }
    }
  }

  /** Once it is removed, a replaced computer goes into a drawer. */
  async #retireReplaced(): Promise<void> {
    const household = this.#household
    const { leaving } = household
    if (leaving === null || household.isMember(leaving)) return
    await this.#world.switchOff(leaving)
    household.retire(leaving)
    this.#world.count('replacements')
  }

  /** A server stays on. */
  async #end(): Promise<void> {
    const world = this.#world
    for (const computer of world.machines.filter(({ isOn }) => isOn)) {
      computer.changesLeft = Number.POSITIVE_INFINITY
      if (computer === world.routes.server) await world.readNotes(computer)
      else await world.switchOff(computer)
      this.judge.checkScreen(computer)
      this.#changes.onSeen(computer)
      const { disk, notes, status } = computer
      computer.backups.push({ day: world.day, disk: disk.copy(), notes, status })
    }
  }
}
