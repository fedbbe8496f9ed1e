/** Runs one seed: a year of a household whose two desktops are never on together. */
import { reportOf } from '../joining/run.ts'
import { runTraveling } from '../joining/traveling.ts'
import type { Report } from '../run.ts'
import { Changes } from './changes.ts'
import type { Site } from './computer.ts'
import { events, inviteBystander, restoreAfterLastMoment, type Scene } from './events.ts'
import { describe, Household, isCarrier, sites } from './household.ts'
import { Meetings } from './meetings.ts'
import { HouseholdWorld, Violated } from './world.ts'

const daysPerYear = 365
const eventsPerYear = [2, 2, 2, 3]
/** A round is a day at each site. A recovery takes three, and a kill or a cancellation one more each. */
const roundsToMendMax = 8
/** After so many rounds, pairings are no longer killed or canceled. */
const unluckyRounds = 3
const roundsToVoteMax = 3
/** One seed in so many ends with an event that needs exact timing. */
const lastMomentSeeds = 6

/** `npm run sim -- traveling`: the year, and then the seed's short story of an addition that waits. */
export async function runYearAndStory(seed: number, log?: (line: string) => void): Promise<Report> {
  const year = await runYear(seed, log)
  if (year.violations.length > 0) return year
  log?.('---- the short story')
  const story = await runTraveling(seed, log)
  return {
    ...year,
    hash: (year.hash ^ story.hash) >>> 0,
    events: year.events + story.events,
    crashRestarts: year.crashRestarts + story.crashRestarts,
    acknowledged: year.acknowledged + story.acknowledged,
    violations: story.violations,
  }
}

export async function runYear(seed: number, log?: (line: string) => void): Promise<Report> {
  const lines: string[] = []
  const world = new HouseholdWorld(seed, log && ((line) => lines.push(line)))
  await new Year(world)
    .play(seed % lastMomentSeeds === 0 ? [restoreAfterLastMoment] : [])
    .catch((error: unknown) => {
      if (!(error instanceof Violated)) world.accuse('nothing throws', String(error?.stack))
    })
  // Only now is it known whose each id is.
  for (const line of lines) log?.(world.named(line))
  return {
    ...reportOf(seed, world),
    acknowledged: world.counts.sentences ?? 0,
    counts: world.counts,
  }
}

class Year implements Scene {
  readonly household: Household
  readonly changes: Changes
  readonly meetings: Meetings
  readonly #world: HouseholdWorld

  constructor(world: HouseholdWorld) {
    this.#world = world
    this.household = new Household(world)
    this.changes = new Changes(world)
    this.meetings = new Meetings(this.household, this.changes)
  }

  async play(lastEvents: typeof events): Promise<void> {
    const world = this.#world
    const { dice } = world
    // Drawn before any device runs, so that a seed keeps its events when the code changes.
    const planned = Array.from({ length: dice.pick(eventsPerYear) }, () => dice.pick(events))
    planned.push(...lastEvents)
    const { name } = this.household.carrier
    world.log(`a year with ${name}: ${planned.map((event) => event.name).join(', ')}`)
    await this.#mend()
    for (const [at, event] of planned.entries()) {
      const left = planned.length - at
      // The next event may come before the last desktop has its vote.
      if (dice.chance(70)) await this.#awaitVotes()
      world.day += dice.below(Math.max(1, Math.floor((daysPerYear - world.day) / left) - 20))
      if (dice.chance(40)) await this.#hurry()
      await event(this)
      await this.#mend()
    }
    await this.#awaitVotes()
    world.day = Math.max(world.day, daysPerYear - 4)
    await this.#finish()
  }

  /** The person goes on to the other site. */
  async #travel(): Promise<void> {
    const { household, meetings } = this
    const site = sites.find((each) => each !== meetings.site) as Site
    if (meetings.isWriting && household.isWhole && this.#world.dice.chance(15))
      inviteBystander(this)
    await meetings.hold(site)
  }

  /** A short visit, or a desktop that is used alone. */
  async #hurry(): Promise<void> {
    const { dice } = this.#world
    const site = dice.pick(sites)
    const isAlone = dice.chance(30)
    const computers = this.household.at(site).filter((each) => !isAlone || !isCarrier(each))
    await this.meetings.holdBriefly(site, computers)
  }

  /** The person travels, and does as told, until all computers are members and know it. */
  async #mend(): Promise<void> {
    const { household, meetings } = this
    const world = this.#world
    // Trouble may show only at the second site.
    for (let days = 0; days < 2 || !household.isWhole; days++) {
      if (days === 2 * roundsToMendMax)
        world.fail('the household becomes whole', describe(household.computers))
      meetings.upkeep.isUnlucky = days < 2 * unluckyRounds
      if (meetings.upkeep.isUnlucky && days > 0 && world.dice.chance(12)) await this.#hurry()
      // A holiday outlasts an addition that waits.
      if (meetings.upkeep.isUnlucky && world.dice.chance(4)) world.day += 35
      await this.#travel()
    }
    world.raft.onHealed()
  }

  async #awaitVotes(): Promise<void> {
    const { household } = this
    const knowsOfThree = ({ members }) =>
      members.filter(({ role }) => role === 'voter').length === 3
    for (let days = 0; !household.computers.every(knowsOfThree); days++) {
      if (days === 2 * roundsToVoteMax)
        this.#world.fail('three devices vote after three meetings', describe(household.computers))
      await this.#travel()
    }
  }

  /** Nobody writes any more. What still waits gets the devices that it names: all are carried to one site. */
  async #finish(): Promise<void> {
    const { household, meetings } = this
    meetings.isWriting = false
    await this.#travel()
    await this.#travel()
    if (sites.some((site) => !household.areMajority(household.at(site)))) {
      for (const computer of household.computers) computer.site = 'home'
      this.#world.count('gatherings')
      await meetings.hold('home')
    }
    meetings.judge.checkAllArrived()
  }
}
