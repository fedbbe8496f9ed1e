/** The devices of a reunion by their roles, with the links between them and the faults that can strike them. */
import { GuestsWorld } from '../../guests/world.ts'
import type { Member } from '../../guests/writing.ts'
import type { Machine } from '../../joining/machine.ts'
import { Desk } from '../desk.ts'
import { settle } from '../run.ts'
import { type Circle, castOf, type Fault, type Plan, type Role } from './plan.ts'

const usPerMs = 1_000
/** A host that recovers hangs up at once. */
const redialMs = 250

export class ReunionWorld extends GuestsWorld {
  readonly plan: Plan
  readonly desk: Desk
  readonly lost = new Set<Role>()
  /** How many have begun, on all devices. */
  flushes = 0
  isSlow = false
  /** Called after each event. */
  afterStep: () => Promise<void> = async () => undefined
  readonly #computers: Circle
  readonly #cutOff = new Set<Role>()
  #circles: readonly Circle[]
  #redialAt = 0

  constructor(seed: number, plan: Plan, log?: (line: string) => void) {
    super(seed, log)
    const { roles } = castOf(plan)
    this.plan = plan
    this.desk = new Desk(this, this.host)
    this.#computers = roles.filter((role) => role !== 'phone')
    this.#circles = [roles]
    // The app's own limits, as in the stories of ../run.ts.
    this.optionsOf = (machine) => (machine === this.host ? { guestTable: this.guestTable } : {})
    const roleOf = (isIt: (machine: Machine) => boolean) =>
      this.#computers[this.machines.findIndex(isIt)] ?? 'phone'
    const extraUs = (msMax: number) => (this.isSlow ? this.dice.below(msMax * usPerMs + 1) : 0)
    this.wallOffMs = (name) => plan.wallOffMs[roleOf((each) => each.name === name)] ?? 0
    this.extraFlushUs = () => {
      this.flushes++
      return extraUs(plan.flushMsMax)
    }
    this.wires.extraDelayUs = () => extraUs(plan.delayMsMax)
    this.wires.areApart = (one, other) =>
      !this.#areLinked(
        roleOf(({ host }) => host === one),
        roleOf(({ host }) => host === other),
      )
  }

  /** Pairs the computers, and then the phone. */
  async assemble(): Promise<void> {
    await this.desk.waitFor('the first start', () => this.mayPropose())
    while (this.machines.length < this.#computers.length) {
      await this.join(this.host, await this.addComputer())
      if (this.machines.length <= 3) await settle(this.desk, this.machines)
    }
    if (castOf(this.plan).roles.includes('phone')) await this.addPhone()
  }

  override async step(): Promise<boolean> {
    const isMore = await super.step()
    const [phone] = this.phones
    const isDue = phone !== undefined && !phone.cable?.isUp && this.schedule.now >= this.#redialAt
    if (isDue && this.#areLinked('desk', 'phone') && this.host.device !== null) {
      this.#redialAt = this.schedule.now + redialMs * usPerMs
      phone.connect()
    }
    await this.afterStep()
    return isMore
  }

  get survivors(): Circle {
    return castOf(this.plan).roles.filter((role) => !this.lost.has(role))
  }

  /** Undefined for the phone. */
  machineOf(role: Role): Machine | undefined {
    return this.machines[this.#computers.indexOf(role)]
  }

  /** Null while the device is off, starts or switches. */
  async memberAs(role: Role): Promise<Member | null> {
    if (role !== 'phone') return this.memberOf(this.machineOf(role))
    return this.phones[0].guest?.current ?? null
  }

  /** From now on two devices reach each other only if one circle has both. */
  onlyWithin(...circles: readonly Circle[]): void {
    this.log(`circles: ${JSON.stringify(circles)}`)
    this.#circles = circles
    this.#relink()
  }

  /** Nothing runs on any device. */
  async sleep(ms: number): Promise<void> {
    for (const { incarnation } of [...this.machines, ...this.phones])
      incarnation.pausedUntil = this.schedule.now + ms * usPerMs
    await this.run(ms)
  }

  /** Resolves when its time is over. */
  strike({ kind, victim, ms }: Pick<Fault, 'kind' | 'victim' | 'ms'>): Promise<void> {
    this.log(`${kind}: ${victim}`)
    if (kind === 'cut') this.#cutOff.add(victim)
    else this.#end(victim, kind !== 'kill')
    if (kind === 'loss') this.#lose(victim)
    this.#relink()
    return new Promise((resolve) =>
      this.schedule.after(ms * usPerMs, 'a fault ends', null, () => {
        if (kind === 'cut') this.#cutOff.delete(victim)
        else if (victim === 'phone') this.phones[0].start()
        else this.start(this.machineOf(victim))
        this.#relink()
        resolve()
      }),
    )
  }

  #end(role: Role, isPower: boolean): void {
    if (role === 'phone') this.phones[0].crash(isPower)
    else this.end(this.machineOf(role), isPower)
  }

  #lose(role: Role): void {
    this.lost.add(role)
    if (role === 'phone') this.phones[0].isEvicted = true
    else this.machineOf(role).isLost = true
  }

  #areLinked(one: Role, other: Role): boolean {
    if (this.#cutOff.has(one) || this.#cutOff.has(other)) return false
    return this.#circles.some((circle) => circle.includes(one) && circle.includes(other))
  }

  #relink(): void {
    this.wires.heal()
    const cable = this.phones[0]?.cable
    if (!cable || (cable.isUp && this.#areLinked('desk', 'phone'))) return
    cable.isSilent = true
    cable.close()
  }
}
