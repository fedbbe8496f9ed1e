/** Devices meet in pairs, away from the others: on a trip, or in an office. */
import type { Member } from './member.ts'
import type { World } from './world.ts'

/** A pause, and then a request that was lost in it, can take this long together. */
const levelMsMax = 70_000

/** From now on only members that share a circle reach each other. */
export function meet(world: World, ...circles: readonly (readonly Member[])[]): void {
  world.log(`meetings: ${circles.map((circle) => circle.map(({ id }) => id).join('+')).join(' ')}`)
  const ways = world.all.flatMap((from) => world.all.map((to) => [from, to] as const))
  const isOpen = (from: Member, to: Member): boolean =>
    circles.some((circle) => circle.includes(from) && circle.includes(to))
  for (const [from, to] of ways) if (!isOpen(from, to)) world.network.cut(from.id, to.id)
  for (const [from, to] of ways) if (isOpen(from, to)) world.network.heal(from.id, to.id)
}

/** Partitions two members from the others. Sometimes one of the two can reach the others as well. */
export function regroup(world: World): void {
  const { dice } = world
  world.partitions++
  const one = dice.pick(world.all)
  const other = dice.pick(world.all.filter((each) => each !== one))
  const rest = world.all.filter((each) => each !== one && each !== other)
  meet(world, [one, other], dice.chance(30) ? [one, ...rest] : rest)
}

/** After the faults have stopped, the member that is furthest behind meets the one furthest ahead, and must catch up with it. */
export async function lastMeeting(world: World): Promise<void> {
  world.injectsFaults = false
  for (const { disk } of world.all) disk.capacity = Number.POSITIVE_INFINITY
  const members = world.running
    .filter(({ process, skipsCatchUp }) => process?.isOpen === true && !skipsCatchUp)
    .sort((a, b) => appliedAt(a) - appliedAt(b))
  const giver = members.at(-1)
  const taker = members.find((each) => giver !== undefined && arePartners(each, giver))
  if (giver === undefined || taker === undefined || taker === giver) return
  const index = appliedAt(giver)
  meet(world, [taker, giver])
  const isOver = (): boolean => appliedAt(taker) >= index || !arePartners(taker, giver)
  if ((await world.until(isOver, levelMsMax)) || world.violations.length > 0) return
  const what = `${taker.id} stays at ${appliedAt(taker)}, ${giver.id} had ${index}`
  world.accuse('two that meet become level', what)
}

export function appliedAt({ process }: Member): number {
  return process?.replica.applied ?? 0
}

/** Both run and have applied their own addition, and each takes both for members. */
function arePartners(one: Member, other: Member): boolean {
  return [one, other].every(({ id: self, process }) => {
    if (process === null || !process.roster.memberIds().includes(String(self))) return false
    const book = process.roster.addressBook()
    return [String(one.id), String(other.id)].every(
      (id) =>
        book.some((record) => record.id === id && record.removedAt === null) &&
        (process.machine.state.members.get(id)?.removedAt ?? null) === null,
    )
  })
}
