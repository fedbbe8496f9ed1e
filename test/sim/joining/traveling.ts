/** Runs one seed: a laptop travels between work and home, and adds the desktop at home, which is never on together with the others. */
import { waitingDaysMax } from '../../../src-main/features/pairing/queue/queue-entries.ts'
import { joiningMs } from '../../../src-main/network/identity/pairing.ts'
import { dayMs } from '../../../src-shared/time/local-time.ts'
import { membersOn } from '../../app/support/operations.ts'
import type { Report } from '../run.ts'
import type { Machine } from './machine.ts'
import { statusOf } from './rejoin.ts'
import { reportOf } from './run.ts'
import { JoiningWorld } from './world.ts'

/** Longer than a leader waits for a silent newcomer. */
const longStayMs = 130_000
const stayMs = 12_000
const tightSnapshots = { entries: 6, bytes: 2 ** 20, trailingEntries: 2, trailingBytes: 2 ** 20 }

type Place = 'home' | 'work'

export class Travels {
  readonly world: JoiningWorld
  readonly laptop: Machine
  readonly home: Machine
  readonly atWork: readonly Machine[]
  place: Place = 'work'

  constructor(world: JoiningWorld, machinesAtWork = 1) {
    this.world = world
    this.laptop = world.add()
    this.home = world.add()
    this.atWork = Array.from({ length: machinesAtWork }, () => world.add())
  }

  get present(): readonly Machine[] {
    return [this.laptop, ...(this.place === 'home' ? [this.home] : this.atWork)]
  }

  /** The group is set up at work, and each device has a note. */
  async begin(): Promise<void> {
    const { world } = this
    await world.run(1_000)
    for (const machine of world.machines) world.write(machine)
    for (const machine of this.atWork) await world.ask(world.pair(this.laptop, machine), 60_000)
    await world.run(2_000)
    await this.go('home', 4_000)
  }

  /** What is at the other place is switched off. */
  async go(place: Place, ms = stayMs): Promise<void> {
    const { world } = this
    this.place = place
    world.log(`the laptop is at ${place}`)
    for (const machine of world.machines) {
      if (this.present.includes(machine)) world.start(machine)
      else if (machine.incarnation?.isAlive) world.end(machine, false)
    }
    await world.run(ms)
  }

  /** The id that the desktop at home will have; null if the pairing failed. */
  async queue(): Promise<string | null> {
    const shown = await this.world.ask(this.home.device?.pairing.open(), 5_000)
    if (shown?.ok !== true) return null
    const { address, code } = shown.value
    const request = { ref: null, address, code: code ?? '', bring: true, queue: true }
    const added = await this.world.ask(this.laptop.device?.pairing.add(request), 8_000)
    this.world.log(`the laptop is told: ${JSON.stringify(added)}`)
    return added?.ok === true && added.value.queued ? added.value.deviceId : null
  }

  async bodiesOn({ device }: Machine): Promise<string[]> {
    const bodies: string[] = []
    for (const { id } of (await this.world.ask(device?.notes.all(), 5_000)) ?? []) {
      const read = await this.world.ask(device?.notes.read(id, { linearizable: false }), 5_000)
      if (read?.ok === true) bodies.push(read.value.draft ?? read.value.body)
    }
    return bodies.sort()
  }

  async queuedOn({ device }: Machine) {
    return (await statusOf(this.world, device))?.queuedAdditions ?? []
  }

  async memberIdsOn({ device }: Machine): Promise<string[]> {
    const members = (await statusOf(this.world, device))?.members ?? []
    return members.filter(({ removed }) => !removed).map(({ id }) => id)
  }
}

export async function runTraveling(seed: number, log?: (line: string) => void): Promise<Report> {
  const world = new JoiningWorld(seed, log)
  const { dice } = world
  if (dice.chance(40)) world.optionsOf = () => ({ limits: { snapshots: tightSnapshots } })
  const travels = new Travels(world, dice.pick([1, 1, 1, 2]))
  await travels.begin()
  const id = await pairDespiteKills(travels)
  if (id === null) world.accuse('a code is accepted without a majority', 'it was not')
  else await travel(travels, id)
  return reportOf(seed, world)
}

/** A person who sees a failure cancels what is left of it, and tries again. */
async function pairDespiteKills(travels: Travels): Promise<string | null> {
  const { world, laptop, home } = travels
  const victim = world.dice.pick([home, home, laptop, null, null, null])
  if (victim !== null) victim.changesLeft = world.dice.below(victim === home ? 50 : 12)
  const first = await travels.queue()
  if (first !== null) return first
  await restartAll(travels)
  // No code is shown until an attempt whose host went silent has timed out.
  const pairing = await world.ask(home.device?.pairing.state(), 1_000)
  if (pairing?.state === 'joining') await world.run(joiningMs)
  for (const machine of [home, laptop]) {
    for (const { id } of await travels.queuedOn(machine))
      await world.ask(machine.device?.pairing.queue.cancel(id), 5_000)
  }
  return travels.queue()
}

/** Ends the faults, and starts what a kill has stopped. */
async function restartAll(travels: Travels): Promise<void> {
  for (const machine of travels.world.machines) machine.changesLeft = Number.POSITIVE_INFINITY
  await travels.go(travels.place, 2_000)
}

async function travel(travels: Travels, id: string): Promise<void> {
  const { world, home, atWork } = travels
  const { dice } = world
  await checkNothingArrived(travels)
  const trips = 1 + dice.below(3)
  const endsAt = dice.chance(35) ? dice.below(trips) : -1
  let mayBeEnded = false
  for (let trip = 0; trip < trips; trip++) {
    const { crashes } = world
    await travels.go(trip % 2 === 0 ? 'work' : 'home', 0)
    const victim = dice.pick(travels.present)
    if (dice.chance(60)) victim.changesLeft = dice.below(victim === home ? 220 : 50)
    await world.run(dice.below(4_000))
    if (trip === endsAt) mayBeEnded = await end(travels, id)
    for (const machine of travels.present) if (dice.chance(70)) world.write(machine)
    await world.run(dice.pick([500, 500, stayMs, stayMs, stayMs, stayMs, stayMs, longStayMs]))
    // The others lead without the laptop, and remove a newcomer for which it was killed too early to speak.
    if (atWork.length > 1 && world.crashes > crashes) mayBeEnded = true
  }
  await restartAll(travels)
  for (const place of ['home', 'work', 'home', 'work'] as const) await travels.go(place)
  await checkOutcome(travels, id, mayBeEnded)
}

async function checkNothingArrived({ world, home }: Travels): Promise<void> {
  await world.run(world.dice.below(6_000))
  const files = [...home.disk.files().values()]
  for (const { text, writer } of world.words) {
    if (writer !== home && files.some((file) => file.includes(text)))
      world.accuse('a newcomer gets no note before the commit', text)
  }
}

/** Somebody cancels, or a month passes on one of the two. */
async function end({ world, laptop, home, present }: Travels, id: string): Promise<boolean> {
  const { device, incarnation, name } = present.includes(home)
    ? world.dice.pick([laptop, home, home])
    : laptop
  if (device === null || incarnation === null) return false
  if (world.dice.chance(25)) {
    world.log(`a month passes on ${name}`)
    incarnation.aheadMs += waitingDaysMax * dayMs
    return true
  }
  const canceled = await world.ask(device.pairing.queue.cancel(id), 20_000)
  world.log(`${name} cancels: ${JSON.stringify(canceled)}`)
  return canceled?.ok !== false
}

/** The laptop is at work, and has been to each place twice without a fault. */
async function checkOutcome(travels: Travels, id: string, mayBeEnded: boolean): Promise<void> {
  const { world, laptop, home, atWork } = travels
  const [work] = atWork as [Machine]
  const ids = await travels.memberIdsOn(work)
  const inGroup = await travels.bodiesOn(work)
  await travels.go('home')
  const status = await statusOf(world, home.device)
  const isMember = status?.device.id === id && status.device.role !== 'removed'
  if (!isMember && !mayBeEnded) world.accuse('a queued addition finishes', `${status?.sentence}`)
  if (ids.length !== 1 + atWork.length + Number(isMember))
    world.accuse('the group lists only devices that exist', ids.join(' '))
  for (const machine of [laptop, home]) {
    for (const { state, detail } of await travels.queuedOn(machine))
      if (state !== 'ended') world.accuse('nobody waits for ever', `${machine.name}: ${detail}`)
  }
  const atHome = await travels.bodiesOn(home)
  for (const { text, writer } of world.words) {
    const owed = isMember ? [inGroup, atHome] : [writer === home ? atHome : inGroup]
    if (owed.some((bodies) => bodies.filter((body) => body === text).length !== 1))
      world.accuse('every word is there once', text)
  }
  if (isMember || status?.device.role === 'removed') return
  const left = await world.ask(home.device && membersOn(home.device).unsent(), 1_000)
  if (left?.length !== 0) world.accuse('who did not join works on', JSON.stringify(left))
}
