import { z } from 'zod'
import type { DeviceId } from '../../../src-shared/basics/ids.ts'
import { fail, type Outcome, ok } from '../../../src-shared/basics/outcome.ts'
import { causeOf, userError } from '../../../src-shared/i18n/fields.ts'
import { message } from '../../../src-shared/i18n/message.ts'
import type { MaxVoters, VoterLimitSetting } from '../../../src-shared/members/member.ts'
import { encodeCommand } from '../../logic/replicated/command-codec.ts'
import type { RenameDevice, SetVoterLimit } from '../../logic/replicated/members/command.ts'
import { hasSpoken } from '../../logic/replicated/members/table.ts'
import { deviceIdSchema } from '../../network/identity/schemas.ts'
import type { PeerError } from '../../network/transport/member-messages.ts'
import type { PeerReply } from '../../network/transport/peer-requests.ts'
import { type ApiError, failWith } from '../requests/errors.ts'
import { type GroupAccess, type NewMember, tooFewOnline } from './group-changes.ts'
import { changeMs, notLeader, transferMs } from './leader-steps.ts'

export interface GroupPorts extends GroupAccess {
  /** The user's limit on the number of voters; null if never set. */
  voterLimit(): VoterLimitSetting | null
  /** Sends an entry to the leader. Success is known only when the entry is applied. */
  proposeEntry(entry: Uint8Array): Outcome<unknown, unknown>
  /** The log says that this member is removed. */
  isRemoved(): boolean
  /** Called when the leader confirms this member's removal. */
  left(): void
  wall(): string
}

/** Timeout of one request to the leader; long enough to include a leadership transfer. */
const requestTimeoutMs = 12_000
/** How long a leaving member that got no reply waits to see its removal in the log. */
const removedMs = 1_000
/** Attempts to propose a device's command, and the wait for each. */
const renameTries = 4
const renameMs = 2_000
/** Most leaders that one request is sent to. */
const leadersTried = 4
/** Asks a member to request a removal from its leader. */
const passRemovalRequest = 'group/pass-removal'

type ChangeResult = Promise<Outcome<null, ApiError>>

/** The requesting side of group changes. Sends each request to the leader, and retries if the leader changes. */
export class Group {
  readonly #ports: GroupPorts

  constructor(ports: GroupPorts) {
    this.#ports = ports
    ports.peers.on(passRemovalRequest, z.strictObject({ id: deviceIdSchema }), ({ id }) =>
      this.#removeForPeer(id),
    )
  }

  /** Whether a change could commit now. Has no side effects. */
  async canChange(): ChangeResult {
    const response = await this.#requestFromLeader('group/can-change', null)
    return response.ok ? ok(null) : response
  }

  /** Resolves once the addition is committed and applied on this device. */
  async add(member: NewMember): ChangeResult {
    const response = await this.#requestFromLeader('group/add', member)
    return this.#whenApplied(response, () => this.#isMember(member.id))
  }

  /** Announces the format of a member that is not there to do it, so that no leader removes it as silent [E32]. */
  async announceFor(id: DeviceId, reads: number): ChangeResult {
    const { conditions, record, proposeEntry, wall } = this.#ports
    const entries = encodeCommand({ kind: 'device.reads', client: id, reads, at: wall() })
    const isDone = () => hasSpoken(record(id)) || !this.#isMember(id)
    for (let tries = 0; entries.ok && tries < renameTries; tries++) {
      proposeEntry(entries.value[0])
      if (await conditions.until(isDone, renameMs)) return ok(null)
    }
    return failWith('not-now', tooFewOnline)
  }

  /** `successor`: the learner that becomes a voter in the same change; null: the leader picks one if needed. */
  async remove(id: DeviceId, successor: DeviceId | null): ChangeResult {
    if (!this.#isMember(id)) return fail(unknownDevice)
    const response = await this.#requestFromLeader('group/remove', { id, successor })
    if (id === this.#ports.selfId) {
      // The removal closes the link, so the reply may be lost. In that case wait to see the removal itself.
      const { conditions, isRemoved, left } = this.#ports
      if (response.ok) left()
      return response.ok || (await conditions.until(isRemoved, removedMs)) ? ok(null) : response
    }
    return this.#whenApplied(response, () => !this.#isMember(id))
  }

  /** For a member without a leader: its peers may have one that it cannot reach, such as the device to be removed [E49]. */
  async removeThroughPeers(id: DeviceId): Promise<void> {
    const { peers } = this.#ports
    for (const peer of peers.online().filter((each) => each !== id)) {
      if ((await peers.request(peer, passRemovalRequest, { id }, requestTimeoutMs)).ok) return
    }
  }

  async #removeForPeer(id: DeviceId): Promise<PeerReply> {
    const { leaderId, selfId } = this.#ports
    if (leaderId() === null) return fail(notLeader)
    // As the leader, it would count the peer as offline, and refuse for lack of a majority.
    if (leaderId() === id) await this.lead(selfId)
    return this.remove(id, null)
  }

  /** Removes another member because a copy of its files has turned up [E12]. */
  async retire(id: DeviceId): ChangeResult {
    const response = await this.#requestFromLeader('group/remove', { id, isCopied: true })
    return this.#whenApplied(response, () => !this.#isMember(id))
  }

  async lead(id: DeviceId): ChangeResult {
    const target = this.#ports.members().find((member) => member.id === id)
    if (target === undefined) return fail(unknownDevice)
    if (this.#ports.leaderId() === id) return ok(null)
    const { name, role, online } = target
    if (role !== 'voter')
      return failWith(
        'not-now',
        message('group.leader-must-vote', '{name} doesn’t vote, so it can’t be the leader.', {
          name,
        }),
      )
    if (online === false)
      return failWith(
        'not-now',
        message('group.leader-offline', '{name} is offline, so it can’t be the leader.', { name }),
      )
    const response = await this.#requestFromLeader('group/lead', { id })
    if (!response.ok) return response
    const isLeader = () => this.#ports.leaderId() === id
    if (await this.#ports.conditions.until(isLeader, transferMs)) return ok(null)
    return failWith(
      'not-now',
      message('group.leader-timeout', '{name} didn’t take over as leader in time. Try again.', {
        name,
      }),
    )
  }

  /** Makes the member a voter that stays one. At the voter limit, it replaces a voter that the user did not choose. */
  async letVote(id: DeviceId): ChangeResult {
    const votes = () =>
      this.#ports.members().some((member) => member.id === id && member.role === 'voter')
    if (!this.#isMember(id)) return fail(unknownDevice)
    const result = votes()
      ? ok(null)
      : await this.#whenApplied(await this.#requestFromLeader('group/vote', { id }), votes)
    // The leader was not asked if the member voted already.
    if (result.ok) this.#ports.choose(id)
    return result
  }

  rename(id: DeviceId, name: string): ChangeResult {
    const { record, selfId, wall } = this.#ports
    return this.#commit(() => {
      const known = record(id)
      if (known === undefined || known.removedAt !== null) return fail(unknownDevice)
      if (known.name === name) return ok(null)
      const base = known.changedAt
      return { kind: 'device.rename', id, name, base, client: selfId, at: wall() }
    })
  }

  /** Sets the voter limit. The leader then adjusts the roles. */
  setVoterLimit(maxVoters: MaxVoters): ChangeResult {
    const { voterLimit, selfId, wall } = this.#ports
    return this.#commit(() => {
      const known = voterLimit()
      if ((known?.maxVoters ?? 3) === maxVoters) return ok(null)
      const base = known?.index ?? 0
      return { kind: 'device.voters', maxVoters, base, client: selfId, at: wall() }
    })
  }

  /** The change may have committed even if the response was lost, so the applied state decides. */
  async #whenApplied(response: Outcome<unknown, ApiError>, isApplied: () => boolean): ChangeResult {
    if (await this.#ports.conditions.until(isApplied, response.ok ? changeMs : 0)) return ok(null)
    return response.ok ? fail(notSyncedYet) : response
  }

  /** Proposes an ordinary command (any member may) and retries until its effect is visible. */
  async #commit(
    missing: () => RenameDevice | SetVoterLimit | Outcome<null, ApiError>,
  ): ChangeResult {
    const { conditions, proposeEntry } = this.#ports
    for (let tries = 0; tries < renameTries; tries++) {
      const command = missing()
      if ('ok' in command) return command
      const entries = encodeCommand(command)
      if (!entries.ok)
        return failWith(
          'malformed',
          message('group.name-too-long', 'The name is too long. Use a shorter one.'),
        )
      if (!(await conditions.until(() => this.#ports.leaderId() !== null, transferMs))) break
      proposeEntry(entries.value[0])
      const isNews = (): boolean => {
        const now = missing()
        return 'ok' in now || now.base !== command.base
      }
      await conditions.until(isNews, renameMs)
    }
    return failWith('not-now', tooFewOnline)
  }

  /** Sends the request to the leader, and again after each change of leader, up to `leadersTried` times. */
  async #requestFromLeader(name: string, body: unknown): Promise<Outcome<unknown, ApiError>> {
    const { conditions, selfId, leaderId, peers } = this.#ports
    let last: DeviceId | null = null
    for (let tries = 0; tries < leadersTried; tries++) {
      const isNew = () => leaderId() !== null && leaderId() !== last
      if (!(await conditions.until(isNew, transferMs))) break
      const leader = leaderId()
      if (leader === null) continue
      last = leader
      const response =
        leader === selfId
          ? await peers.handle(selfId, name, body)
          : await this.#requestFromPeer(leader, name, body)
      if (response.ok) return response
      if (response.error.kind !== notLeader.kind) return fail(toApiError(response.error))
    }
    return failWith('not-now', tooFewOnline)
  }

  async #requestFromPeer(leader: DeviceId, name: string, body: unknown): Promise<PeerReply> {
    const response = await this.#ports.peers.request(leader, name, body, requestTimeoutMs)
    if (response.ok) return response
    if (response.error.kind === 'rejected') return fail(response.error.error)
    return fail(response.error.kind === 'timed-out' ? silent : notLeader)
  }

  #isMember(id: DeviceId): boolean {
    return this.#ports.members().some((member) => member.id === id)
  }
}

const silent: PeerError = userError(
  'unavailable',
  message('group.leader-silent', 'The leader didn’t respond. Try again.'),
)
const unknownDevice: ApiError = userError(
  'unknown-device',
  message('group.unknown-device', 'That device isn’t in this group.'),
)

const notSyncedYet: ApiError = userError(
  'unavailable',
  message('group.not-synced-yet', 'The change was made, but hasn’t synced to this device yet.'),
)

/** Another version of the app may send error kinds that this version does not know. */
function toApiError(error: PeerError): ApiError {
  const { kind } = error
  return userError(kind === 'removed' || kind === 'unavailable' ? kind : 'not-now', causeOf(error))
}
