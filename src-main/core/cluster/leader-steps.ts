/** The steps of a membership change: a conf change, or a transfer of leadership. `group-changes.ts` decides which are allowed. */

import type { DeviceId } from '../../../src-shared/basics/ids.ts'
import { fail, type Outcome, ok } from '../../../src-shared/basics/outcome.ts'
import { message } from '../../../src-shared/i18n/message.ts'
import type { ConfChangeSingle, ConfChangeType, ConfChangeV2 } from '../../consensus/raft/entry.ts'
import { encodeMemberContext, type MemberContext } from '../../logic/replicated/members/context.ts'
import type { ConditionWaiter } from '../../logic/scheduling/condition-waiter.ts'
import type { PeerError } from '../../network/transport/member-messages.ts'
import type { PeerReply } from '../../network/transport/peer-requests.ts'
import { failWith } from '../requests/errors.ts'
import type { GroupRoles, RoleChange } from './roles.ts'
import type { MemberView } from './status-sentence.ts'

export interface LeaderStepsPorts {
  readonly selfId: DeviceId
  readonly conditions: ConditionWaiter
  leaderId(): DeviceId | null
  members(): readonly MemberView[]
  /** Only while this member leads. */
  roles(): GroupRoles | null
  propose(change: ConfChangeV2): Promise<Outcome<unknown, { readonly kind: string }>>
  transferTo(id: DeviceId): void
}

/** Timeout from proposing a change until it is applied. */
export const changeMs = 5_000
export const transferMs = 3_000
/** Attempts at a leadership transfer, and the wait for each. The wait exceeds the leader's election timeout. */
const transferTries = 3
export const transferTryMs = 1_200

export const notLeader: PeerError = { kind: 'not-leader', message: 'This device isn’t the leader.' }

/** The device that a change is about, and the one that asked for it. */
type Subject = Pick<MemberContext, 'id' | 'by'> & Partial<MemberContext>

/** `next` replaces `id` as voter, at the request of `by`. */
interface Exchange {
  readonly id: DeviceId
  readonly next: DeviceId
  readonly by: DeviceId
}

/** Each step resolves when its effect shows here. */
export class LeaderSteps {
  readonly #ports: LeaderStepsPorts

  constructor(ports: LeaderStepsPorts) {
    this.#ports = ports
  }

  addLearner(member: Subject): Promise<PeerReply> {
    const steps = [step('ConfChangeAddLearnerNode', member.id)]
    return this.#propose(steps, member, () => this.isMember(member.id))
  }

  changeRole(change: RoleChange, by: DeviceId): Promise<PeerReply> {
    const { id, kind } = change
    if (kind === 'hand-over') return this.handOver()
    if (kind === 'exchange') return this.exchange({ id, next: change.by, by })
    const isPromoted = kind === 'promote'
    const type = isPromoted ? 'ConfChangeAddNode' : 'ConfChangeAddLearnerNode'
    const isDone = () => this.isMember(id) && this.votes(id) === isPromoted
    return this.#propose([step(type, id)], { id, by }, isDone)
  }

  removeMember(id: DeviceId, by: DeviceId): Promise<PeerReply> {
    return this.#propose([step('ConfChangeRemoveNode', id)], { id, by }, () => !this.isMember(id))
  }

  replace(how: Exchange): Promise<PeerReply> {
    return this.#replaceVoter(how, 'ConfChangeRemoveNode', () => !this.isMember(how.id))
  }

  /** The replaced voter stays in the group as a learner. */
  exchange(how: Exchange): Promise<PeerReply> {
    return this.#replaceVoter(how, 'ConfChangeAddLearnerNode', () => !this.votes(how.id))
  }

  /** One joint change (thesis §4.3): at no moment are there fewer voters than before. */
  #replaceVoter(
    { id, next, by }: Exchange,
    type: ConfChangeType,
    isRemoved: () => boolean,
  ): Promise<PeerReply> {
    // Done when the joint configuration is left again: until then nothing else can be changed.
    const isDone = () => isRemoved() && this.votes(next) && this.#ports.roles() !== null
    return this.#propose([step('ConfChangeAddNode', next), step(type, id)], { id, by }, isDone)
  }

  votes(id: DeviceId): boolean {
    return this.#ports.members().some((member) => member.id === id && member.role === 'voter')
  }

  isMember(id: DeviceId): boolean {
    return this.#ports.members().some((member) => member.id === id)
  }

  /** A leader that is to lose its vote transfers leadership first, to avoid an election timeout. The new leader makes the change. */
  async handOver(): Promise<PeerReply> {
    const roles = this.#ports.roles()
    const best = roles?.members
      .filter((each) => each.role === 'voter' && each.active && each.id !== this.#ports.selfId)
      .sort((a, b) => b.match - a.match)[0]
    if (best === undefined)
      return failWith(
        'not-now',
        message('group.no-successor', 'No other device can take over as leader right now.'),
      )
    if (await this.handOverTo(best.id)) return fail(notLeader)
    return failWith(
      'not-now',
      message('group.successor-timeout', 'No other device took over as leader in time. Try again.'),
    )
  }

  /** Retries, because Raft aborts a transfer after an election timeout and a new voter may not know its role yet. */
  async handOverTo(id: DeviceId): Promise<boolean> {
    const hasMoved = () => this.#ports.leaderId() !== this.#ports.selfId
    for (let tries = 0; tries < transferTries; tries++) {
      this.#ports.transferTo(id)
      if (await this.#ports.conditions.until(hasMoved, transferTryMs)) return true
    }
    return false
  }

  async #propose(
    changes: ConfChangeSingle[],
    subject: Subject,
    isDone: () => boolean,
  ): Promise<PeerReply> {
    // The proposal must not be forwarded to another leader, which has not made these checks.
    if (this.#ports.leaderId() !== this.#ports.selfId) return fail(notLeader)
    const context = encodeMemberContext({ name: null, addresses: null, pin: null, ...subject })
    const transition = 'ConfChangeTransitionAuto'
    const proposed = await this.#ports.propose({ kind: 'v2', transition, changes, context })
    if (!proposed.ok) return fail(notLeader)
    if (await this.#ports.conditions.until(isDone, changeMs)) return ok(null)
    return failWith(
      'not-now',
      message('group.change-timeout', 'Your devices didn’t confirm the change in time. Try again.'),
    )
  }
}

function step(type: ConfChangeType, id: DeviceId): ConfChangeSingle {
  return { type, nodeId: BigInt(id) }
}
