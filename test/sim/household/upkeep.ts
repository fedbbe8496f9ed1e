/** What a person does to keep all computers in one group: only what their texts and the manual say. */
import { membersOn } from '../../app/support/operations.ts'
import type { Changes } from './changes.ts'
import { enterCode, waitUntilFree } from './codes.ts'
import type { Computer } from './computer.ts'
import { describe, type Household, isCarrier, textsOn } from './household.ts'
import { type HouseholdWorld, patienceMs } from './world.ts'

interface Chore {
  /** How long the person first watches whether it is needed. */
  readonly afterMs: number
  run(): Promise<void>
}

/** Longer than the longest pause between two dials. */
const linkMs = 7_000
/** Longer than two devices of a waiting addition take to tell each other that it has ended. */
const queueMs = 25_000
/** A refusal may only say to try again. */
const refusalsMax = 3
const recoveringChanges = 120

export class Upkeep {
  readonly #household: Household
  readonly #world: HouseholdWorld
  readonly #changes: Changes
  /** The id that each joiner was promised, until it has that id or the person has heard why not. */
  readonly #promised = new Map<Computer, { readonly id: string; readonly host: Computer }>()
  /** What was left for another day at this meeting. */
  readonly #postponed = new Set<Computer | string>()
  #refusals = 0
  #attempts = 0
  #recoversFirst = false
  /** Pairings are killed and canceled. */
  isUnlucky = true

  constructor(household: Household, changes: Changes) {
    this.#household = household
    this.#world = household.world
    this.#changes = changes
  }

  onMeeting(): void {
    this.#postponed.clear()
    this.#refusals = 0
    this.#attempts = 0
    this.#recoversFirst = this.#world.dice.chance(50)
  }

  /** The computer has lost its data, and its promises with it. */
  onLoss(computer: Computer): void {
    for (const [joiner, { host }] of this.#promised)
      if (joiner === computer || host === computer) this.#promised.delete(joiner)
  }

  next(): Chore | null {
    const recovery = this.#recovery()
    if (recovery !== null && this.#recoversFirst) return recovery
    const pairing = this.#cancellation() ?? this.#addition() ?? this.#arrival()
    return pairing ?? recovery ?? this.#link() ?? this.#removal()
  }

  get #members(): Computer[] {
    return this.#household.present.filter((each) => this.#household.isMember(each))
  }

  // ---- adding ------------------------------------------------------------------------------------------------------

  /** A computer that stays at its site adds another only where a majority meets, or where the person is going to recover. */
  #addition(): Chore | null {
    const household = this.#household
    const members = this.#members.filter((each) => each !== household.leaving)
    const mayStay = household.areMajority(household.present) || household.isStuck
    const host = members.find(isCarrier) ?? (mayStay ? members[0] : undefined)
    const joiner = household.present.find(
      (each) => !household.isMember(each) && !each.awaited && !this.#postponed.has(each),
    )
    if (host === undefined || joiner === undefined) return null
    return { afterMs: 2_000, run: () => this.#add(host, joiner) }
  }

  async #add(host: Computer, joiner: Computer): Promise<void> {
    const world = this.#world
    const household = this.#household
    await waitUntilFree(household, [host, joiner])
    await world.readStatus(joiner)
    if (household.isMember(joiner)) return
    await this.#checkFailureIsStated(joiner)
    household.forgetAddresses(joiner)
    this.#changes.onJoin()
    const answer = await enterCode(household, { host, joiner }, this.#killPercent())
    await this.#followRecovery(host)
    if (answer.kind === 'refused') return this.#onRefusal(host, joiner, answer.message)
    if (answer.kind === 'unknown') return world.run(5_000)
    this.#promised.set(joiner, { id: answer.id, host })
    await world.readStatus(joiner)
    if (!joiner.awaited || !this.isUnlucky || !world.dice.chance(15)) return
    await this.#cancel(world.dice.pick([host, joiner]), joiner, answer.id)
    this.#postponed.add(joiner)
  }

  /** Only the first pairing or recovery of a day may be killed. */
  #killPercent(): number {
    return this.isUnlucky && this.#attempts++ === 0 ? 35 : 0
  }

  async #checkFailureIsStated(joiner: Computer): Promise<void> {
    const promise = this.#promised.get(joiner)
    this.#promised.delete(joiner)
    if (promise === undefined || joiner.ids.has(promise.id)) return
    const both = [joiner, promise.host]
    const pairing = await this.#world.call(joiner, (device) => device.pairing.state())
    const hasNotice = ({ status }: Computer) =>
      status?.queuedAdditions?.some(({ id, state }) => id === promise.id && state === 'ended')
    if (pairing?.state === 'failed' || both.some(hasNotice)) this.#world.count('stated failures')
    else this.#world.fail('a code ends in a member or a stated failure', describe(both))
  }

  async #onRefusal(host: Computer, joiner: Computer, message: string): Promise<void> {
    if (/still in a group|Leave that group/.test(message)) return this.#leave(joiner)
    // Where no majority can ever come, an addition does not wait for one.
    this.#recoversFirst = true
    await this.#world.run(10_000)
    if (++this.#refusals > refusalsMax)
      this.#world.fail('a code works when used as told', `${message} ${describe([host, joiner])}`)
  }

  /** Without a majority, the dialog for leaving points to "This device is lost". */
  async #leave(computer: Computer): Promise<void> {
    const world = this.#world
    const dialog = await this.#removalDialog(computer, computer.id)
    if (dialog?.allowed) {
      world.log(`${computer.name} leaves its group`)
      await world.call(computer, (device) => membersOn(device).remove(device.id))
    } else if (dialog?.lines.join().includes('is lost')) await this.#recover(computer)
  }

  /** A member here lists the computer that waits. If it does not finish today, it may after the next majority. */
  #arrival(): Chore | null {
    const isListed = ({ awaited }: Computer) =>
      this.#members.some(({ members }) => members.some(({ id }) => id === awaited?.id))
    const joiner = this.#household.present.find(
      (each) => isListed(each) && !this.#postponed.has(each),
    )
    if (joiner === undefined) return null
    return { afterMs: queueMs, run: async () => void this.#postponed.add(joiner) }
  }

  /** The host of a waiting computer is gone, or is at hand and knows nothing of it. */
  #cancellation(): Chore | null {
    const household = this.#household
    for (const joiner of household.present) {
      const { awaited } = joiner
      if (awaited === undefined) continue
      const host = household.computers.find(({ name }) => name === awaited.name)
      const run = () => this.#cancel(joiner, joiner, awaited.id)
      if (host === undefined || host.isStopped) return { afterMs: linkMs, run }
      const queued = host.status?.queuedAdditions?.filter(({ state }) => state !== 'ended') ?? []
      const known = [...host.members, ...queued]
      if (!host.isOn || known.some(({ id }) => id === awaited.id)) continue
      return { afterMs: queueMs, run: () => this.#checkFailureIsStated(joiner).then(run) }
    }
    return null
  }

  async #cancel(where: Computer, joiner: Computer, id: string): Promise<void> {
    this.#world.log(`the addition of ${joiner.name} is canceled on ${where.name}`)
    this.#world.count('canceled additions')
    this.#promised.delete(joiner)
    await this.#world.call(where, ({ pairing }) => pairing.queue.cancel(id))
  }

  // ---- recovering --------------------------------------------------------------------------------------------------

  #recovery(): Chore | null {
    const household = this.#household
    if (!household.isStuck) return null
    const stopped = household.newestOf(household.computers) === undefined ? household.present : []
    const [computer] = [...this.#members, ...stopped.filter(({ status }) => status?.trouble)]
    if (computer === undefined) return null
    const run = async (): Promise<void> => {
      if (!(await this.#world.until(() => this.#namesRecovery(computer), patienceMs)))
        this.#world.fail('who has lost its majority says what to do', describe([computer]))
      await this.#recover(computer)
      await this.#followRecovery(computer)
    }
    return { afterMs: linkMs, run }
  }

  async #namesRecovery(computer: Computer): Promise<boolean> {
    await this.#world.readStatus(computer)
    const texts = [textsOn(computer)]
    for (const { id } of computer.members)
      texts.push(...((await this.#removalDialog(computer, id))?.lines ?? []))
    return /recover|is lost/i.test(texts.join())
  }

  async #recover(computer: Computer): Promise<void> {
    const world = this.#world
    if (world.dice.chance(this.#killPercent()))
      computer.changesLeft = world.dice.below(recoveringChanges)
    world.log(`${computer.name} recovers`)
    const recovered = await world.call(computer, ({ group }) => group.recover(computer.name))
    computer.changesLeft = Number.POSITIVE_INFINITY
    await world.switchOn([computer])
    if (recovered?.ok === false) world.log(`${computer.name} says: ${recovered.error.message}`)
    else world.count('recoveries')
    this.#household.forgetAddresses(computer)
    this.#changes.onJoin()
  }

  /** If the computer has started a new group, that is the household's. */
  async #followRecovery(computer: Computer): Promise<void> {
    await this.#world.readStatus(computer)
    if (!computer.isStopped) this.#household.groupId = computer.status?.cluster.id
  }

  // ---- connecting --------------------------------------------------------------------------------------------------

  #link(): Chore | null {
    for (const [one, other] of this.#household.unlinked) {
      if (!one.lists(other)) return { afterMs: linkMs, run: () => this.#relink(other, one) }
      if (!other.lists(one)) return { afterMs: linkMs, run: () => this.#relink(one, other) }
      if (this.#wasTold(one, other) || this.#wasTold(other, one)) continue
      return { afterMs: linkMs, run: () => this.#changeAddress(one, other) }
    }
    return null
  }

  /** Whether the person has typed or named an address that still leads there. Nobody does that twice. */
  #wasTold(from: Computer, to: Computer): boolean {
    const { routes, namesPublicAddress } = this.#world
    const isNamed = namesPublicAddress && !routes.hasPublicAddressChanged
    const addresses = [from.typed.get(to), isNamed ? routes.publicAddress : undefined]
    return addresses.some((address) => address !== undefined && routes.leadsTo(from, address, to))
  }

  async #changeAddress(one: Computer, other: Computer): Promise<void> {
    const world = this.#world
    const [from, to] = world.routes.addressFor(one, other) ? [one, other] : [other, one]
    const address = world.routes.addressFor(from, to)
    const reached = await world.call(from, (device) => membersOn(device).reach(to.id, address))
    const answer = reached?.ok ? reached.value.detail : reached?.error.message
    world.log(`${from.name} is given ${address} for ${to.name}: ${answer}`)
    world.count('typed addresses')
    from.typed.set(to, address)
  }

  async #relink(newcomer: Computer, unaware: Computer): Promise<void> {
    const household = this.#household
    const card = newcomer.members.find(({ id }) => id === unaware.id)
    if (
      !card?.isUnmet &&
      !this.#isForgottenUnheard(newcomer, unaware) &&
      ![newcomer, unaware].some((each) => textsOn(each).includes('show a code'))
    )
      this.#world.fail('who needs a code says so', describe([newcomer, unaware]))
    const both = { host: newcomer, joiner: unaware }
    const answer = await enterCode(household, both, this.#killPercent())
    await this.#world.readStatus(unaware)
    // An older copy is not connected, but added anew.
    if (unaware.awaited) household.forgetAddresses(unaware)
    else if (answer.kind === 'accepted') this.#world.count('relinks')
    if (answer.kind === 'refused') await this.#onRefusal(newcomer, unaware, answer.message)
  }

  /** A backup has made one forget the other and its local address, and its firewall drops the other's dials. So neither can tell. */
  #isForgottenUnheard(newcomer: Computer, unaware: Computer): boolean {
    const isForgotten = unaware.formerlyListed.includes(newcomer)
    return isForgotten && unaware.isFirewalled && unaware.site === newcomer.site
  }

  // ---- removing ----------------------------------------------------------------------------------------------------

  /** Of a device that no computer of the household is or will be, and of one whose successor has been added. */
  #removal(): Chore | null {
    const household = this.#household
    const { computers, leaving } = household
    const [by] = this.#members.filter((each) => each !== leaving)
    if (by === undefined || !household.areMajority(household.present)) return null
    const kept = computers.filter((each) => each !== leaving)
    const isAnyOutside = kept.some((each) => !household.isMember(each))
    const isKept = (id: string) => kept.some((each) => each.id === id)
    const hasExisted = (id: string) => this.#world.machines.some(({ ids }) => ids.has(id))
    const gone = by.members.find(({ id }) => {
      if (isKept(id) || this.#postponed.has(id)) return false
      return !isAnyOutside || (hasExisted(id) && id !== leaving?.id)
    })
    if (gone === undefined || by.status?.cluster.leaderId === null) return null
    return { afterMs: 2_000, run: () => this.#remove(by, gone.id) }
  }

  async #remove(by: Computer, id: string): Promise<void> {
    const world = this.#world
    const dialog = await this.#removalDialog(by, id)
    const removed = dialog?.allowed
      ? await world.call(by, (device) => membersOn(device).remove(id))
      : null
    const answer = removed?.ok ? 'done' : (removed?.error.message ?? dialog?.lines.join(' '))
    world.log(`${by.name} removes ${id}: ${answer}`)
    if (removed?.ok) return world.count('removals')
    const isReplaced = id === this.#household.leaving?.id
    if (!isReplaced) this.#postponed.add(id)
    else if (++this.#refusals > refusalsMax)
      world.fail('a replaced device can be removed', `${answer} ${describe([by])}`)
  }

  #removalDialog(computer: Computer, id: string) {
    return this.#world.call(computer, (device) => membersOn(device).consequences(id))
  }
}
