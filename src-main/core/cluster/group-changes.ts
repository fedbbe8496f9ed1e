/** The leader's side of all membership changes: their preconditions, and the steps that each one takes. */

import { z } from 'zod'
import type { DeviceId } from '../../../src-shared/basics/ids.ts'
import { Lock } from '../../../src-shared/basics/lock.ts'
import { fail, type Outcome, ok } from '../../../src-shared/basics/outcome.ts'
import { type Message, message } from '../../../src-shared/i18n/message.ts'
import {
  addressesMax,
  addressLengthMax,
  copyRemover,
  type MemberEntry,
} from '../../../src-shared/members/member.ts'
import { isDeviceName } from '../../logic/replicated/members/context.ts'
import type { ConditionWaiter } from '../../logic/scheduling/condition-waiter.ts'
import { deviceIdSchema } from '../../network/identity/schemas.ts'
import type { PeerReply, Peers } from '../../network/transport/peer-requests.ts'
import { failWith } from '../requests/errors.ts'
import { AwaitedMembers } from './awaited-members.ts'
import { LeaderSteps, type LeaderStepsPorts, notLeader } from './leader-steps.ts'
import { removalBlocker, type VoteMove, voteMoveBefore } from './removal.ts'
import { changeToVote, type GroupRoles, nextRoleChange, replacementFor, stepsIn } from './roles.ts'
import type { MemberView } from './status-sentence.ts'

/** What both sides of a group change need. */
export interface GroupAccess {
  readonly selfId: DeviceId
  /** Null: none is known now. */
  leaderId(): DeviceId | null
  /** Present members with their roles, as the last applied configuration has them. */
  members(): readonly MemberView[]
  record(id: DeviceId): MemberEntry | undefined
  /** Members send their change requests to the leader through this. */
  readonly peers: Peers
  /** Notified when the leader, the configuration or the member table changes. */
  readonly conditions: ConditionWaiter
  /** Records that the user wants this voter to vote. */
  choose(id: DeviceId): void
}

export interface GroupChangesPorts extends GroupAccess, LeaderStepsPorts {
  /** Resolves ok once a majority has confirmed that this member leads, and all it committed is applied. */
  read(ticksMax: number): Promise<Outcome<unknown, unknown>>
}

/** How long a majority may take to confirm that a change can commit, in ticks. */
const confirmTicks = 20
/** A learner that was chosen to vote, and seems not ready, is looked at again so often, after so long. */
const readinessChecksMax = 4
export const readinessCheckMs = 400
/** The most devices in one group. Messages, tables and quorums are sized for a household, not for a data center. */
export const membersMax = 31

const joinerSchema = z.strictObject({
  id: deviceIdSchema,
  name: z.string().refine(isDeviceName),
  addresses: z.array(z.string().max(addressLengthMax)).max(addressesMax),
  pin: z.string(),
})

const memberSchema = z.strictObject({ id: deviceIdSchema })
const removalSchema = z.strictObject({
  id: deviceIdSchema,
  /** The learner that replaces the member as voter; null: the leader chooses. */
  successor: deviceIdSchema.nullable().default(null),
  /** A copy of the member's files has turned up [E12]. */
  isCopied: z.boolean().default(false),
})

export type NewMember = z.infer<typeof joinerSchema>

/**
 * Runs membership changes on the leader, one at a time (thesis §4.1). Only the leader proposes them, because only the leader has
 * the facts to check their preconditions.
 */
export class GroupChanges {
  readonly #ports: GroupChangesPorts
  readonly #steps: LeaderSteps
  readonly #awaited = new AwaitedMembers()
  readonly #lock = new Lock()
  /** Changes queued or in progress. A role change decided meanwhile would be out of date when its turn came. */
  #pending = 0

  constructor(ports: GroupChangesPorts) {
    this.#ports = ports
    this.#steps = new LeaderSteps(ports)
    this.#on('group/can-change', z.null(), () => this.#confirm())
    this.#on('group/add', joinerSchema, (member, from) => this.#add(member, from))
    this.#on('group/remove', removalSchema, (going, from) =>
      this.#remove(going, going.isCopied ? copyRemover : from),
    )
    this.#on('group/vote', memberSchema, ({ id }, from) => this.#letVote(id, from))
    this.#on('group/lead', memberSchema, async ({ id }) => {
      if (await this.#steps.handOverTo(id)) return ok(null)
      return failWith(
        'not-now',
        message(
          'group.transfer-timeout',
          'That device didn’t take over as leader in time. Try again.',
        ),
      )
    })
  }

  /** Registers a request handler that refuses unless this member is the leader. */
  #on<Body>(
    name: string,
    schema: z.ZodType<Body>,
    handler: (body: Body, from: DeviceId) => Promise<PeerReply>,
  ): void {
    const { peers, leaderId, selfId } = this.#ports
    peers.on(name, schema, (body, from) =>
      leaderId() === selfId ? handler(body, from) : fail(notLeader),
    )
  }

  /**
   * Promotes, demotes or swaps members to reach the wanted roles, and removes added devices that stay silent. Called once per
   * tick; does nothing while a change is in progress.
   */
  settleRoles(): void {
    const roles = this.#ports.roles()
    if (roles === null || this.#pending > 0) return
    const { selfId } = this.#ports
    const silent = this.#awaited.tick(roles.members)
    if (silent !== null)
      return void this.#oneAtATime(() => this.#steps.removeMember(silent, selfId))
    const change = nextRoleChange(roles)
    if (change !== null) void this.#oneAtATime(() => this.#steps.changeRole(change, selfId))
  }

  #add(member: NewMember, by: DeviceId): Promise<PeerReply> {
    return this.#oneAtATime(async () => {
      const confirmed = await this.#confirm()
      if (!confirmed.ok) return confirmed
      if (this.#steps.isMember(member.id)) return ok(null)
      if (this.#ports.record(member.id) !== undefined) {
        return failWith(
          'removed',
          message('group.rejoin', 'That device was removed. Add it again with a new code.'),
        )
      }
      if (this.#ports.members().length >= membersMax) return failWith('not-now', groupFull)
      return this.#steps.addLearner({ ...member, by })
    })
  }

  #remove({ id, successor }: z.infer<typeof removalSchema>, by: DeviceId): Promise<PeerReply> {
    return this.#oneAtATime(async () => {
      const { selfId } = this.#ports
      // Checked twice: first for a message that names the offline devices, then against the confirmed state.
      const before = this.#removalBlocker(id)
      if (before !== null && this.#voteMoveBefore(id) === null) return failWith('not-now', before)
      const confirmed = await this.#confirm()
      if (!confirmed.ok) return confirmed
      if (!this.#steps.isMember(id)) return ok(null)
      const moved = await this.#moveVoteBefore(id, successor)
      if (!moved.ok) return moved
      const reason = this.#removalBlocker(id)
      if (reason !== null) return failWith('not-now', reason)
      const members = this.#ports.members()
      if (members.length === 1)
        return failWith('not-now', message('group.only-device', 'This is the only device.'))
      if (id === selfId) return this.#steps.handOver()
      const next = await this.#whenReady(successor, (roles) => stepsIn(roles, id, successor))
      if (successor !== null && next === null && !this.#steps.votes(successor)) {
        return failWith('not-now', this.#promotionBlocker(successor))
      }
      return next === null
        ? this.#steps.removeMember(id, by)
        : this.#steps.replace({ id, next, by })
    })
  }

  /** Gives an offline voter's vote to a learner, if the removal needs that. It is not the user's choice, so it can move again. */
  async #moveVoteBefore(going: DeviceId, successor: DeviceId | null): Promise<PeerReply> {
    const move = this.#voteMoveBefore(going)
    if (move === null) return ok(null)
    const { id } = move.from
    const chosen = successor ?? (move.to.length === 1 ? (move.to[0]?.id ?? null) : null)
    const next = await this.#whenReady(chosen, (roles) => replacementFor(roles, id, chosen))
    if (next !== null) return this.#steps.exchange({ id, next, by: this.#ports.selfId })
    return chosen === null ? ok(null) : failWith('not-now', this.#promotionBlocker(chosen))
  }

  #voteMoveBefore(id: DeviceId): VoteMove | null {
    const members = this.#ports.members()
    const target = members.find((member) => member.id === id)
    return target ? voteMoveBefore({ members, leaderId: this.#ports.selfId }, target) : null
  }

  /** Promotes at the user's request: the user may know better than the uptime record which device will be on. */
  #letVote(id: DeviceId, by: DeviceId): Promise<PeerReply> {
    return this.#oneAtATime(async () => {
      const confirmed = await this.#confirm()
      const result =
        !confirmed.ok || this.#steps.votes(id) ? confirmed : await this.#promote(id, by)
      if (result.ok) this.#ports.choose(id)
      return result
    })
  }

  async #promote(id: DeviceId, by: DeviceId): Promise<PeerReply> {
    const change = await this.#whenReady(id, (roles) => changeToVote(roles, id))
    if (change !== null) return this.#steps.changeRole(change, by)
    return failWith('not-now', this.#choiceBlocker(id) ?? this.#promotionBlocker(id))
  }

  /** Names the offline voter that only the user's earlier choice keeps from being replaced by `id`. */
  #choiceBlocker(id: DeviceId): Message | null {
    const roles = this.#ports.roles()
    if (roles === null) return null
    const members = roles.members.map((member) => ({ ...member, chosenAt: undefined }))
    const change = changeToVote({ ...roles, members }, id)
    const name = this.#ports.members().find((member) => member.id === change?.id)?.name
    if (name === undefined) return null
    return message(
      'group.chosen-offline',
      '{name} is offline and would lose the vote that you gave it. Try again when it is back.',
      { name },
    )
  }

  /**
   * What `choose` finds. Raft forgets at every quorum check who is active, until each member has answered again. So a learner
   * that is online is not passed over at the first look.
   */
  async #whenReady<T>(
    chosen: DeviceId | null,
    choose: (roles: GroupRoles) => T | null,
  ): Promise<T | null> {
    const { roles, members, conditions } = this.#ports
    for (let checks = 0; ; checks++) {
      const now = roles()
      const found = now === null ? null : choose(now)
      if (now === null || found !== null || checks === readinessChecksMax) return found
      const online = members().filter((member) => member.online === true)
      const learners = online.filter(({ role }) => role === 'learner')
      const isInactive = ({ id }: { readonly id: DeviceId }): boolean =>
        now.members.some((member) => member.id === id && !member.active)
      const mayChange =
        chosen === null
          ? learners.length > 0 && online.some(isInactive)
          : learners.some(({ id }) => id === chosen)
      if (!mayChange) return null
      await conditions.until(() => false, readinessCheckMs)
    }
  }

  #removalBlocker(id: DeviceId): Message | null {
    const members = this.#ports.members()
    const target = members.find((member) => member.id === id)
    if (target === undefined) return null
    return removalBlocker({ members, leaderId: this.#ports.selfId }, target)
  }

  #promotionBlocker(id: DeviceId): Message {
    const member = this.#ports.members().find((each) => each.id === id)
    if (member === undefined)
      return message('group.replacement-unknown', 'The replacement device isn’t in this group.')
    const { name, online } = member
    if (online === false)
      return message('group.replacement-offline', '{name} is offline. Try again when it is back.', {
        name,
      })
    return message(
      'group.replacement-behind',
      '{name} is still catching up. Try again when it is up to date.',
      { name },
    )
  }

  /**
   * A linearizable read proves that a majority is reachable, so a proposal can commit. It also ensures that all committed
   * entries are applied: the member table of a leader that has just started may still be empty.
   */
  async #confirm(): Promise<PeerReply> {
    const read = await this.#ports.read(confirmTicks)
    return read.ok ? ok(null) : failWith('not-now', tooFewOnline)
  }

  #oneAtATime(change: () => Promise<PeerReply>): Promise<PeerReply> {
    this.#pending++
    return this.#lock.run(change).finally(() => this.#pending--)
  }
}

export const groupFull = message('group.full', 'A group can have at most {max} devices.', {
  max: membersMax,
})

export const tooFewOnline = message(
  'group.too-few-online',
  'Not enough devices are online to make this change. Try again when more of them are back.',
)
