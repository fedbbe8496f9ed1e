/** The reunion itself: the visits and the meeting of all, on slow disks and links, and with the plan's faults. */
import { unsettled } from '../../guests/checks.ts'
import { type Circle, castOf, type Fault } from './plan.ts'
import { showTheSame } from './screens.ts'
import type { ReunionWorld } from './world.ts'

const visitMsMax = 40_000
/** Then disks and links are fast again, so that a seed stays cheap. */
const slowMeetingMsMax = 120_000

export class Meetings {
  readonly #world: ReunionWorld
  #due: Fault[] = []
  #flushesBefore = 0
  #faultsUnderWay = 0
  #hasLeft = false

  constructor(world: ReunionWorld) {
    this.#world = world
  }

  /** Call after each event. */
  strikeWhatIsDue(): void {
    const flushes = this.#world.flushes - this.#flushesBefore
    this.#due = this.#due.flatMap((fault) => {
      if (flushes < fault.flushes) return fault
      if (fault.events > 0) return { ...fault, events: fault.events - 1 }
      this.#strike(fault)
      return []
    })
  }

  /** Resolves when all that are left have the same state, and nothing is pending. */
  async play(ids: readonly string[]): Promise<void> {
    const world = this.#world
    const { roles, visits = [] } = castOf(world.plan)
    world.isSlow = true
    for (const [meeting, circle] of visits.entries()) {
      this.#begin(meeting, circle)
      const isOver = async () => this.#hasLeft || (await showTheSame(world, circle, ids))
      await world.until(isOver, visitMsMax)
      await world.run(world.dice.pick([0, 3_000]))
    }
    this.#begin(visits.length, roles)
    const isSettled = async () =>
      this.#faultsUnderWay === 0 && (await unsettled(world, world.remaining[0])) === null
    const hasNoMajority = () => world.lost.has('laptop') && !roles.includes('server')
    const isOver = async () => hasNoMajority() || (await isSettled())
    if (!(await world.until(isOver, slowMeetingMsMax))) world.count('sped-up')
    this.#due = []
    world.isSlow = false
    await world.desk.waitFor('the end of the faults', () => this.#faultsUnderWay === 0)
    if (hasNoMajority()) await world.recover()
    await world.desk.waitFor('a settled group', isSettled)
  }

  #begin(meeting: number, circle: Circle): void {
    const world = this.#world
    this.#due = world.plan.faults.filter((fault) => fault.meeting === meeting)
    this.#flushesBefore = world.flushes
    this.#hasLeft = false
    world.onlyWithin(circle, castOf(world.plan).home ?? [])
  }

  #strike(fault: Fault): void {
    const world = this.#world
    world.count(fault.kind)
    if (fault.kind === 'leave') {
      world.onlyWithin(castOf(world.plan).home ?? [])
      this.#hasLeft = true
      return
    }
    this.#faultsUnderWay++
    void world.strike(fault).then(() => this.#faultsUnderWay--)
  }
}
