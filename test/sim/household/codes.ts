/** A person shows a code on one computer and types it on another, while either may be killed. */
import { joiningMs } from '../../../src-main/network/identity/pairing.ts'
import type { Computer } from './computer.ts'
import { describe, type Household } from './household.ts'
import { patienceMs } from './world.ts'

/** Changes of their disks that a joiner and its host make until both are members, with a few to spare. */
const joiningChanges = 200
const addingChanges = 60
const stalledMs = 8_000

/** `unknown`: a kill came before the answer. */
type Answer =
  | { readonly kind: 'accepted'; readonly id: string }
  | { readonly kind: 'refused'; readonly message: string }
  | { readonly kind: 'unknown' }

/** Adds the joiner with its notes, or connects two members. The code is shown on the one that the other can dial. */
export async function enterCode(
  household: Household,
  { host, joiner }: { readonly host: Computer; readonly joiner: Computer },
  killPercent: number,
): Promise<Answer> {
  const { world } = household
  const { dice, routes } = world
  const directions = [
    [host, joiner],
    [host, joiner],
    [joiner, host],
  ]
  const [typist, shower] = dice.pick(directions.filter(([from, to]) => routes.addressFor(from, to)))
  const address = routes.addressFor(typist, shower)
  await waitUntilFree(household, [host, joiner])
  const shown = await world.call(shower, ({ pairing }) =>
    shower === joiner ? pairing.open() : pairing.host(true),
  )
  if (shown?.ok !== true) return answerOf(household, shower, shown)
  world.log(`${shower.name} shows a code, and it is typed on ${typist.name} with ${address}`)
  const way = routes.hasTunnel ? 'codes through the tunnel' : 'codes through the port'
  world.count(address === routes.publicAddress ? way : 'codes')
  if (dice.chance(killPercent)) {
    if (dice.chance(60)) joiner.changesLeft = dice.below(dice.pick([20, joiningChanges]))
    else host.changesLeft = dice.below(dice.pick([10, addingChanges]))
  }
  const { crashes } = world
  let isAnswered = false
  // After a kill, the other side may take two minutes to give up. Most people restart Quire before that.
  if (dice.chance(80)) {
    world.schedule.after(stalledMs * 1_000, 'a person gives up', typist.incarnation, () => {
      if (!isAnswered && world.crashes > crashes) world.crash(typist)
    })
  }
  const stopApproving = host.device?.subscribe(
    ({ event }) => {
      const approve = () => void host.device?.pairing.respond(true)
      if (event.state === 'asking')
        world.schedule.after(200_000, 'a person approves', host.incarnation, approve)
    },
    ['pairing'],
  )
  const request = { ref: null, address, code: shown.value.code, bring: true, queue: true }
  const added = await world.call(
    typist,
    ({ pairing }) => pairing.add({ ...request, recover: true }),
    joiningMs + 2 * patienceMs,
  )
  isAnswered = true
  stopApproving?.()
  for (const each of [host, joiner]) each.changesLeft = Number.POSITIVE_INFINITY
  const answer = answerOf(household, typist, added)
  if (answer.kind === 'accepted') typist.typed.set(shower, address)
  if (world.crashes > crashes) world.count('kills in pairing')
  await world.switchOn([host, joiner])
  await world.call(shower, ({ pairing }) => pairing.close())
  return answer.kind === 'refused' && world.crashes > crashes ? { kind: 'unknown' } : answer
}

function answerOf({ world }: Household, { name }: Computer, outcome): Answer {
  if (outcome === null) return { kind: 'unknown' }
  if (!outcome.ok) {
    world.log(`${name} says: ${outcome.error.message}`)
    return { kind: 'refused', message: outcome.error.message }
  }
  world.log(`${name} says: ${outcome.value.queued ? 'the addition waits' : 'done'}`)
  if (outcome.value.queued) world.count('waiting additions')
  return { kind: 'accepted', id: outcome.value.deviceId }
}

/** No code is shown or typed until an attempt whose other side went silent has timed out. */
export async function waitUntilFree(
  { world }: Household,
  computers: readonly Computer[],
): Promise<void> {
  for (const computer of computers) {
    const isFree = async () =>
      (await world.call(computer, ({ pairing }) => pairing.state()))?.state !== 'joining'
    if (!(await world.until(isFree, joiningMs + patienceMs)))
      world.fail('a code ends in a member or a stated failure', describe([computer]))
  }
}
