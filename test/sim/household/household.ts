/** The computers that a person uses, and what that person knows about them. */
import type { Computer, Site } from './computer.ts'
import type { HouseholdWorld } from './world.ts'

export const sites: readonly Site[] = ['work', 'home']

export class Household {
  readonly world: HouseholdWorld
  /** Those that belong in the group. */
  computers: Computer[]
  /** Those that are gone or given away, and may turn up again. */
  readonly former: Computer[] = []
  /** It is used until its successor is a member. */
  leaving: Computer | null = null
  /** The group in which the person wants all computers. */
  groupId: string | undefined

  constructor(world: HouseholdWorld) {
    const { dice, routes } = world
    this.world = world
    const third = world.buy(dice.pick(['Laptop', 'Server']), 'home')
    this.computers = [third, world.buy('Work', 'work'), world.buy('Home', 'home')]
    if (third.role === 'Server') routes.server = third
    const guarded = dice.pick(this.computers)
    guarded.isFirewalled = guarded.role !== 'Server' && dice.chance(50)
  }

  /** The laptop or the server, which alone connects the two desktops. */
  get carrier(): Computer {
    return this.computers.find(isCarrier) as Computer
  }

  get present(): Computer[] {
    return this.computers.filter(({ isOn }) => isOn)
  }

  /** Those that are on while the person is at this site. */
  at(site: Site): Computer[] {
    return this.computers.filter((each) => isCarrier(each) || each.site === site)
  }

  /** Neither itself nor another member says that it is out. */
  isMember(computer: Computer): boolean {
    const isIn = (each: Computer) => each.status?.cluster.id === this.groupId && !each.isStopped
    const hasRemovedIt = ({ status }: Computer) =>
      status?.members.some(({ id, removed }) => id === computer.id && removed)
    return isIn(computer) && !computer.awaited && !this.computers.filter(isIn).some(hasRemovedIt)
  }

  /** The forwarded port goes to the successor of a server. */
  retire(computer: Computer): void {
    this.computers = this.computers.filter((each) => each !== computer)
    this.former.push(computer)
    this.leaving = null
    if (computer.role === 'Server') this.world.routes.server = this.carrier
  }

  /** Of the members among these, the one that has come furthest in the log. */
  newestOf(computers: readonly Computer[]): Computer | undefined {
    const applied = ({ status }: Computer) => status?.cluster.appliedIndex ?? 0
    const members = computers.filter((each) => this.isMember(each))
    return members.sort((a, b) => applied(b) - applied(a))[0]
  }

  /** By what they know themselves, or by what the `informed` will tell them. */
  areMajority(computers: readonly Computer[], informed = computers): boolean {
    const voters = this.newestOf(informed)?.members.filter(({ role }) => role === 'voter') ?? []
    const here = computers.filter(
      (each) => this.isMember(each) && voters.some(({ id }) => id === each.id),
    )
    return 2 * here.length > voters.length
  }

  /** The group has lost so much that no majority meets at either site. */
  get isStuck(): boolean {
    return !sites.some((site) => this.areMajority(this.at(site), this.computers))
  }

  /** All computers are members, and each lists exactly these. */
  get isWhole(): boolean {
    const { computers } = this
    const listsAll = (each: Computer) =>
      each.members.length === computers.length && computers.every((other) => each.lists(other))
    return computers.every((each) => this.isMember(each) && listsAll(each))
  }

  /** The computer gets a new id, so no address counts that was typed on it or for it. */
  forgetAddresses(computer: Computer): void {
    computer.typed.clear()
    for (const { typed } of this.world.machines) typed.delete(computer)
  }

  areLinked(one: Computer, other: Computer): boolean {
    const isOnline = (from: Computer, { id }: Computer) =>
      this.world.raft.memberOn(from)?.network.isOnline(id) === true
    return isOnline(one, other) && isOnline(other, one)
  }

  /** The pairs of members that are on, and have no connection. */
  get unlinked(): (readonly [Computer, Computer])[] {
    const members = this.present.filter((each) => this.isMember(each))
    const pairs = members.flatMap((one, at) =>
      members.slice(at + 1).map((other) => [one, other] as const),
    )
    return pairs.filter(([one, other]) => !this.areLinked(one, other))
  }
}

export function isCarrier({ role }: Computer): boolean {
  return role === 'Laptop' || role === 'Server'
}

/** What the sidebar and the Devices page say. */
export function textsOn({ status }: Computer): string {
  const details = status?.queuedAdditions?.map(({ detail }) => detail) ?? []
  return [status?.trouble ?? status?.sentence, ...details].join(' ')
}

/** One line for a failure: what each computer says. */
export function describe(computers: readonly Computer[]): string {
  const roles = ({ members }: Computer) => members.map(({ id, role }) => `${id} ${role}`).join(', ')
  return computers.map((each) => `${each.name} (${roles(each)}): "${textsOn(each)}"`).join(' | ')
}
