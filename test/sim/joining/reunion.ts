/** The final phase: all devices are paired into one group, as a user would do it, and every word must be there. */

import type { Status } from '../../../src-shared/ipc/status.ts'
import { membersOn } from '../../app/support/operations.ts'
import type { Machine } from './machine.ts'
import { statusOf } from './rejoin.ts'
import type { JoiningWorld } from './world.ts'

const triesMax = 6
/** A failed addition is revoked after two minutes; until then it blocks a new one. */
const againMs = 30_000
const settleMsMax = 120_000

export async function reunite(world: JoiningWorld): Promise<void> {
  const [first, ...others] = world.remaining
  if (first === undefined) return
  for (const other of others) {
    for (let tries = 0; !(await areTogether(world, first, other)); tries++) {
      if (world.violations.length > 0) return
      if (tries === triesMax) {
        return world.accuse('all come together', `${other.name} does not come to ${first.name}`)
      }
      await leave(world, other)
      const isAdded = await world.ask(world.pair(first, other), 120_000)
      await world.run(isAdded ? 1_000 : againMs)
    }
  }
  await checkWordsPresent(world, first)
}

function lists({ members }: Status, { device }: Status): boolean {
  return members.some(({ id, removed }) => id === device.id && !removed)
}

async function areTogether(world: JoiningWorld, one: Machine, other: Machine): Promise<boolean> {
  const a = await statusOf(world, one.device)
  const b = await statusOf(world, other.device)
  // A copy has the id of its original.
  if (a === null || b === null || a.device.id === b.device.id) return false
  return a.cluster.id === b.cluster.id && lists(a, b) && lists(b, a)
}

/** A device that is in a group with others leaves it first. */
async function leave(world: JoiningWorld, { device, name }: Machine): Promise<void> {
  const status = await statusOf(world, device)
  const members = status?.members.filter(({ removed }) => !removed) ?? []
  if (status === null || members.length < 2 || status.device.role === 'removed') return
  // Where something was lost its former name may stand there forever; a person takes it out.
  // So may a joiner that gave up its join at the last moment: the refusal to leave says to remove it.
  const ghosts = members.filter(
    ({ isSelf, online, role }) => (world.isMaimed || role === 'learner') && !isSelf && !online,
  )
  for (const { id } of ghosts) await world.ask(device && membersOn(device).remove(id), 60_000)
  const left = await world.ask(device && membersOn(device).remove(status.device.id), 60_000)
  world.log(`${name} leaves: ${left?.ok ? 'done' : left?.error.message}`)
}

async function checkWordsPresent(world: JoiningWorld, { device }: Machine): Promise<void> {
  const isMissing = async (): Promise<readonly string[]> => {
    const bodies: string[] = []
    for (const { id } of (await world.ask(device?.notes.all(), 5_000)) ?? []) {
      const read = await world.ask(device?.notes.read(id, { linearizable: false }), 5_000)
      if (read?.ok === true) bodies.push(read.value.body)
    }
    const all = bodies.join('\n')
    const owed = world.words.filter(({ isForgiven }) => !isForgiven)
    return owed.filter(({ text }) => !all.includes(text)).map(({ text }) => text)
  }
  const until = world.schedule.now + 1_000 * settleMsMax
  let missing = await isMissing()
  while (missing.length > 0 && world.schedule.now < until && world.violations.length === 0) {
    await world.run(5_000)
    missing = await isMissing()
  }
  if (missing.length > 0) world.accuse('no word is lost', missing.join(' '))
}
