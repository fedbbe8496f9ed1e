/** What happens to a household in the course of a year. */
import type { Changes } from './changes.ts'
import type { Computer } from './computer.ts'
import { type Household, isCarrier, sites } from './household.ts'
import type { Meetings } from './meetings.ts'

export interface Scene {
  readonly household: Household
  readonly changes: Changes
  readonly meetings: Meetings
}

type HouseholdEvent = (scene: Scene) => Promise<void>

/** The successor is added where a majority meets, and the old one is removed there. */
async function replaceCarrier(scene: Scene): Promise<void> {
  const { household, meetings } = scene
  const { world, carrier } = household
  const places = carrier.role === 'Server' ? (['home'] as const) : sites
  const site = world.dice.pick(places.filter((each) => household.areMajority(household.at(each))))
  if (site === undefined) return die(scene, carrier)
  const successor = world.buy(carrier.role, site)
  world.log(`${successor.name} is bought to replace ${carrier.name}`)
  household.computers.push(successor)
  household.leaving = carrier
  await meetings.hold(site)
  // The other desktop has not heard of it, and may yet see the old one.
  const other = sites.find((each) => each !== site)
  if (carrier.role === 'Laptop' && world.dice.chance(30))
    await meetings.holdBriefly(other, [carrier, ...household.at(other).filter(isDesktop)])
}

async function die(scene: Scene, victim = victimIn(scene)): Promise<void> {
  const { household, changes, meetings } = scene
  const { world } = household
  await world.switchOff(victim)
  world.log(`${victim.name} dies`)
  world.count('deaths')
  if (victim.role !== 'Spare') {
    const successor = world.buy(victim.role, victim.site)
    successor.isFirewalled = victim.isFirewalled
    household.computers.push(successor)
  }
  household.retire(victim)
  changes.onLoss(victim, household.computers)
  meetings.upkeep.onLoss(victim)
}

/** The whole data folder comes from a backup of the system. `age`: how many of its days ago that was made. */
async function restore(scene: Scene, victim = victimIn(scene), age?: number): Promise<void> {
  const { household, changes, meetings } = scene
  const { world } = household
  const { backups } = victim
  const backup = age === undefined ? world.dice.pick(backups) : backups.at(-1 - age)
  if (backup === undefined) return
  await world.switchOff(victim)
  world.log(`${victim.name} is put back to day ${backup.day}`)
  world.count('restores')
  changes.onLoss(victim, [backup, ...household.computers.filter((each) => each !== victim)])
  meetings.upkeep.onLoss(victim)
  world.raft.onRestored(victim)
  household.forgetAddresses(victim)
  victim.formerlyListed = household.computers.filter((each) => victim.lists(each))
  victim.disk = backup.disk.copy()
  victim.notes = backup.notes
  victim.status = backup.status
}

/** The carrier forgets what it has agreed at one site, and goes on to the other, where nobody can tell. */
async function restoreBetweenMajorities(scene: Scene): Promise<void> {
  const { household, meetings } = scene
  const [one, other] = household.world.dice.pick([sites, sites.toReversed()])
  await meetings.hold(other)
  await meetings.hold(one)
  await restore(scene, household.carrier, 1)
  await meetings.hold(other)
}

/** The same, but the first site never learns that the last edit was agreed, and the other goes on in a later term. */
export async function restoreAfterLastMoment(scene: Scene): Promise<void> {
  const { household, meetings } = scene
  const [one, other] = household.world.dice.pick([sites, sites.toReversed()])
  await meetings.hold(other)
  await meetings.holdUntilCommit(one)
  await restore(scene, household.carrier, 1)
  // Only after more starts than it has forgotten does the carrier pass for itself.
  meetings.isWriting = false
  await meetings.hold(other)
  meetings.isWriting = true
  await meetings.hold(other)
}

/** A router gives a computer another address, or the provider gives home one. */
async function changeAddress({ household }: Scene): Promise<void> {
  const { world, carrier } = household
  const { dice, routes } = world
  world.count('changes of address')
  if (carrier.role === 'Server' && dice.chance(60)) {
    routes.changePublicHost()
    world.log(`home gets another public address, and is reached at ${routes.publicAddress}`)
    return world.switchOff(carrier)
  }
  const computer = dice.pick(household.computers)
  await world.switchOff(computer)
  computer.hostNumber += 20
  world.log(`${computer.name} gets the address ${routes.localHost(computer)}`)
}

async function addSpare(scene: Scene): Promise<void> {
  const { household } = scene
  const { world } = household
  const spare = household.computers.find(({ role }) => role === 'Spare')
  if (spare !== undefined) return die(scene, spare)
  const bought = world.buy('Spare', world.dice.pick(sites))
  world.log(`${bought.name} is bought for ${bought.site}`)
  world.count('fourth devices')
  household.computers.push(bought)
}

/** A former computer is switched on again. Or somebody else's has an address that the household's still dial. */
export function inviteBystander({ household, meetings }: Scene): void {
  const { world, former } = household
  if (former.length > 0 && world.dice.chance(70)) {
    meetings.bystander = world.dice.pick(former)
    return
  }
  const neighbor = world.routes.formerAddressOwner ?? world.buy('Neighbor', 'work')
  const absent = household.computers.filter(isDesktop).map(({ hostNumber }) => hostNumber)
  neighbor.hostNumber = world.dice.pick([household.carrier.hostNumber, ...absent])
  world.routes.formerAddressOwner = neighbor
  meetings.bystander = neighbor
}

function victimIn({ household }: Scene): Computer {
  return household.world.dice.pick([household.carrier, ...household.computers])
}

function isDesktop(computer: Computer): boolean {
  return !isCarrier(computer)
}

/** Each is as likely as it is frequent here. */
export const events: readonly HouseholdEvent[] = [
  replaceCarrier,
  replaceCarrier,
  die,
  die,
  restore,
  restoreBetweenMajorities,
  changeAddress,
  changeAddress,
  addSpare,
  addSpare,
]
