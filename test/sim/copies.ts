/**
 * Copies data directories and starts the copies: beside the device, or in its place, as from a backup. Members that have seen a
 * later incarnation reject a copy, so it has no effect; the device rejoins under a new id.
 */
import { invite } from './churn.ts'
import type { Member } from './member.ts'
import type { World } from './world.ts'

/** Interval between checks whether a copy can start, and between requests to remove a lost device. */
const pollMs = 200
const requestTimeoutMs = 1_500

export function copySomebody(world: World): void {
  const { dice, schedule } = world
  const original = dice.pick(world.all)
  const image = original.disk.copy()
  const boot = bootIn(image.files())
  if (original.incarnation?.isAlive !== true || boot === null) return
  world.log(`the directory of ${original.id} is copied in life ${boot}`)
  world.crash(original)
  const poll = (): void => {
    if (!world.injectsFaults || original.standing === 'gone') return
    const others = world.all.filter((each) => each !== original && each.standing !== 'gone')
    const isKnown = others.every((each) => (bootKnownTo(each, original.id) ?? 0) > boot)
    if (!isKnown) return schedule.after(1_000 * pollMs, 'looks', null, poll)
    if (dice.chance(50) && mayLose(world, original)) lose(world, original)
    world.startCopy(original, image)
  }
  schedule.after(1_000 * pollMs, 'looks', null, poll)
}

/** Whether a device may be lost: only one at a time, and only if the remaining voters can commit its removal. */
export function mayLose(world: World, member: Member): boolean {
  const conf = world.leader()?.confState()
  if (world.profile.churn === 'bare' || world.lost !== null || conf === undefined) return false
  const isThere = (id: bigint): boolean => world.member(Number(id)).process?.isOpen === true
  const others = conf.voters.filter((id) => {
    return id !== BigInt(member.id) && !world.leaving.has(Number(id))
  })
  return conf.votersOutgoing.length === 0 && others.length > 1 && others.every(isThere)
}

/** Destroys a device. Its owner requests its removal until that succeeds, and then adds a new one. */
export function lose(world: World, member: Member): void {
  world.log(`${member.id} is lost`)
  world.end(member)
  member.standing = 'gone'
  world.lost = member
  const id = String(member.id)
  const request = (): void => {
    const host = world.running.find(({ process }) => {
      return process?.isOpen === true && process.roster.memberIds().includes(id)
    })
    if (host === undefined || host.process === null) {
      const isOver = world.running.some(({ process }) => (process?.leader ?? 0n) !== 0n)
      if (!isOver) return world.schedule.after(1_000 * requestTimeoutMs, 'asks', null, request)
      world.lost = null
      const [first] = world.running
      if (world.injectsFaults && first !== undefined) invite(world, first)
      return
    }
    host.process.group
      .remove(id, null)
      .then((outcome) => world.log(`${id} is ${outcome.ok ? 'removed' : 'not removed yet'}`))
      .catch((error: unknown) => world.accuse('an ask does not throw', String(error)))
    world.schedule.after(1_000 * requestTimeoutMs, 'asks', null, request)
  }
  world.schedule.after(1_000 * requestTimeoutMs, 'asks', null, request)
}

function bootIn(files: ReadonlyMap<string, Buffer>): number | null {
  const file = files.get('identity/identity.json')
  return file === undefined ? null : JSON.parse(file.toString()).identity.bootCounter
}

/** How often a member was started, as another will know whatever becomes of it. */
function bootKnownTo({ disk }: Member, id: number): number | null {
  const file = disk
    .crash(() => false)
    .files()
    .get('identity/met.json')
  return file === undefined ? null : (JSON.parse(file.toString()).met[id]?.[0] ?? null)
}
