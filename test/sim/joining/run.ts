/** Runs one seed: devices are added by code while everyday faults occur. */
import { membersOn } from '../../app/support/operations.ts'
import type { Report } from '../run.ts'
import type { Machine } from './machine.ts'
import { rejoin } from './rejoin.ts'
import { reunite } from './reunion.ts'
import { addressOf, port } from './wires.ts'
import { JoiningWorld } from './world.ts'

/** Changes of their disks that a joiner and its host make until both are members, with a few to spare. */
const joiningChanges = 200
const addingChanges = 70

export async function runJoining(seed: number, log?: (line: string) => void): Promise<Report> {
  const world = new JoiningWorld(seed, log)
  await playJoining(world)
  return reportOf(seed, world)
}

export async function playJoining(world: JoiningWorld): Promise<void> {
  const { dice } = world
  for (let count = dice.pick([2, 2, 3]); count > 0; count--) world.add(undefined, dice.chance(25))
  await world.run(2_000)
  for (const machine of world.machines) world.write(machine)
  await world.run(1_000)
  if (dice.chance(40)) await beginTogether(world)
  for (let actions = 1 + dice.below(4); actions > 0 && world.violations.length === 0; actions--) {
    await action(world)
    await world.run(dice.below(dice.pick([200, 5_000, 40_000])))
  }
  await heal(world)
  await rejoin(world)
  if (world.violations.length === 0) await reunite(world)
}

export function reportOf(seed: number, world: JoiningWorld): Report {
  const { schedule, violations, words, crashes, cuts } = world
  return {
    seed,
    hash: schedule.hash,
    events: schedule.events,
    crashRestarts: crashes,
    partitions: cuts,
    exchanged: 0,
    acknowledged: words.length,
    reads: 0,
    undecided: 0,
    entries: 0,
    violations,
  }
}

async function beginTogether(world: JoiningWorld): Promise<void> {
  const [first, second] = world.machines as [Machine, Machine]
  await world.ask(world.pair(first, second), 60_000)
  await world.run(3_000)
  for (const machine of world.machines) world.write(machine)
}

/** Somebody adds a device, or two add each other; then something may happen to those two. */
async function action(world: JoiningWorld): Promise<void> {
  const { dice, remaining } = world
  const host = dice.pick(remaining)
  const joiner = dice.pick(remaining.filter((each) => each !== host))
  if (joiner === undefined) return
  const pair = (one: Machine, other: Machine): void => {
    world.pair(one, other).catch((error: unknown) => world.log(`pairing threw: ${error}`))
  }
  pair(host, joiner)
  if (dice.chance(25)) pair(joiner, host)
  if (dice.chance(70)) {
    if (dice.chance(70)) joiner.changesLeft = dice.below(joiningChanges)
    else host.changesLeft = dice.below(addingChanges)
  }
  if (dice.chance(30)) {
    const cut = (): void => world.isolate(dice.pick(remaining))
    world.schedule.after(1_000 * dice.below(3_000), 'cut', null, cut)
  }
  if (dice.chance(50)) world.write(dice.pick(remaining))
  if (dice.chance(20)) world.startBeside(dice.pick(remaining))
  if (dice.chance(10)) await world.lose(dice.pick(remaining))
  if (dice.chance(15)) await world.copy(dice.pick(remaining))
}

/** Ends all faults, and brings back every device that still exists. */
async function heal(world: JoiningWorld): Promise<void> {
  world.log('healed')
  world.injectsFaults = false
  world.wires.heal()
  for (const machine of world.machines) machine.changesLeft = Number.POSITIVE_INFINITY
  const pausedUntil = Math.max(
    ...world.remaining.map(({ incarnation }) => incarnation?.pausedUntil ?? 0),
  )
  await world.run(100 + Math.max(0, pausedUntil - world.schedule.now) / 1_000)
  for (const machine of world.remaining) world.start(machine)
  await introduceMoved(world)
}

/** This world has no discovery. Of devices that have each moved to another computer, a person types the new addresses. */
async function introduceMoved(world: JoiningWorld): Promise<void> {
  const moved = world.remaining.filter(({ host, number }) => host !== addressOf(number))
  if (moved.length < 2) return
  await world.run(20_000) // a start on a share takes that long
  for (const { device } of moved) {
    for (const other of moved) {
      if (other.device === null || other.device === device) continue
      await world.ask(
        device && membersOn(device).reach(other.device.id, `${other.host}:${port}`),
        30_000,
      )
    }
  }
}
