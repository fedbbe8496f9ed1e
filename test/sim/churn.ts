/** Membership changes: requested through the app, or proposed to raft directly. */
import type { ConfChangeSingle, ConfChangeV2 } from '../../src-main/consensus/raft/entry.ts'
import { identityFor, memberContext } from './devices.ts'
import type { Member } from './member.ts'
import type { World } from './world.ts'

/** Devices of one run, the removed included. */
const devicesMax = 9

/** Asks the app to add or remove a device, or to change the leader or the voters. The app decides whether and how. */
export function requestChange(world: World): void {
  const { dice } = world
  const host = dice.pick(world.all)
  const { process } = host
  if (process?.isOpen !== true || (host.incarnation?.pausedUntil ?? 0) > world.schedule.now) return
  const { group, roster } = process
  const ids = roster.memberIds()
  const id = ids.length === 0 ? String(host.id) : dice.pick(ids)
  const what = dice.pick(['add', 'add', 'remove', 'lead', 'vote', 'wish', 'rename'] as const)
  // Who was just lost still counts as here for a moment: with another gone as well nobody could agree on anything.
  if (what === 'remove' && world.lost !== null) return
  if (what === 'add') return invite(world, host)
  if (what === 'remove') world.leaving.add(Number(id))
  world.log(`${host.id} asks to ${what} ${id}`)
  const actions = {
    remove: () => group.remove(id, null),
    lead: () => group.lead(id),
    vote: () => group.letVote(id),
    wish: () => group.setVoterLimit(dice.pick([3, 5, 'all'] as const)),
    rename: () => group.rename(id, `device ${id} of ${world.schedule.now}`),
  }[what]()
  actions
    .then((outcome) => world.log(`${host.id} is told: ${outcome.ok ? 'done' : outcome.error.kind}`))
    .catch((error: unknown) => world.accuse('an ask does not throw', String(error)))
}

/** Adds a device that is in no group yet. A removed device comes back under a new id. */
export function invite(world: World, host: Member): void {
  const { process } = host
  if (process === null) return
  const ids = new Set(process.roster.memberIds())
  const isFree = (each: Member): boolean => !each.isFounder && each.standing !== 'gone'
  const free = world.all.find((each) => isFree(each) && !ids.has(String(each.id)))
  if (free === undefined && world.all.length >= devicesMax) return
  const joiner = free ?? world.newDevice()
  const { nodeId: id, name, credential } = identityFor(joiner.id)
  world.log(`${host.id} asks to add ${id}`)
  joiner.seeds = process.roster.addressBook()
  if (joiner.incarnation === null) world.start(joiner)
  process.group
    .add({ id, name, addresses: [], pin: credential.pin })
    .then((outcome) => world.log(`${host.id} is told: ${outcome.ok ? 'done' : outcome.error.kind}`))
    .catch((error: unknown) => world.accuse('an ask does not throw', String(error)))
}

/** The leader proposes any change that raft accepts, simple or joint. That covers more than the app ever requests. */
export function changeBare(world: World): void {
  const { dice } = world
  const leader = world.leader()
  const replica = leader?.process?.replica
  const status = replica?.status()
  if (leader === undefined || replica === undefined || status === null || status === undefined) {
    return
  }
  const { voters, learners } = replica.confState
  const changes: ConfChangeSingle[] = []
  /** A change says of one device only which key it has, so it may bring in one at most. */
  let joiner: bigint | null = null
  const how = dice.chance(30) ? 2 : 1
  for (let n = 0; n < how; n++) {
    const member = dice.pick(world.all)
    const nodeId = BigInt(member.id)
    const isGoing = member.standing === 'gone' || world.removing === member.id
    if (isGoing || changes.some((each) => each.nodeId === nodeId)) continue
    if (learners.includes(nodeId)) changes.push({ type: 'ConfChangeAddNode', nodeId })
    else if (voters.includes(nodeId)) {
      const type = mayRemove(world, member) ? 'ConfChangeRemoveNode' : 'ConfChangeAddLearnerNode'
      if (voters.length > 1) changes.push({ type, nodeId })
    } else if (joiner === null) {
      joiner = nodeId
      changes.push({ type: 'ConfChangeAddLearnerNode', nodeId })
    }
  }
  const [first] = changes
  if (first === undefined) return
  const change: ConfChangeV2 = {
    kind: 'v2',
    transition: 'ConfChangeTransitionAuto',
    changes,
    context: memberContext(Number(joiner ?? first.nodeId), leader.id),
  }
  for (const { nodeId } of changes) {
    const member = world.member(Number(nodeId))
    if (member.standing === 'down' && member.incarnation === null) world.start(member)
  }
  const description = changes.map(({ type, nodeId }) => `${type} ${nodeId}`).join(', ')
  world.log(`${leader.id} proposes ${description}`)
  replica.proposeConfChange(change).catch((error: unknown) => {
    world.accuse('a change does not throw', String(error))
  })
}

/** One removal per run: two at once could leave the remaining members without a majority. */
function mayRemove(world: World, member: Member): boolean {
  if (world.removing !== null && world.removing !== member.id) return false
  if (!world.dice.chance(15)) return false
  // Without an invitation a joiner knows only the founders, and listens to nobody else.
  const isSoleFounder = member.isFounder && world.profile.founders === 1
  if (isSoleFounder && world.all.some(({ durable }) => durable.log.last === 0)) return false
  world.removing = member.id
  return true
}
