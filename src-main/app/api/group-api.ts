import { join } from 'node:path'
import type { DeviceId } from '../../../src-shared/base/ids.ts'
import { fail, type Outcome, ok } from '../../../src-shared/base/outcome.ts'
import { causeOf } from '../../../src-shared/i18n/fields.ts'
import { message } from '../../../src-shared/i18n/message.ts'
import type {
  Consequences,
  DestructiveAction,
  DoctorReport,
  Reached,
  Unsent,
} from '../../../src-shared/ipc/devices.ts'
import type { MaxVoters } from '../../../src-shared/members/member.ts'
import type { DiscoveryState } from '../../core/cluster/discovery/discovery-state.ts'
import { diagnose } from '../../core/cluster/discovery/network-diagnosis.ts'
import { consequences, removalConsequences } from '../../core/cluster/removal.ts'
import { type ApiError, failWith } from '../../core/requests/errors.ts'
import { erasing, ifConfirmed, recovering, unsentOf } from '../../features/pairing/recovery.ts'
import { cleanName } from '../../network/identity/name.ts'
import type { CurrentMembership } from '../membership/current-membership.ts'
import type { Membership } from '../membership/membership.ts'
import { eraseDevice, recoverGroup } from '../membership/start-over.ts'
import type { Access } from './access.ts'
import { groupView } from './status.ts'

/** Before a recovery, the device waits this long in case the old group still elects a leader. */
export const recoveryWaitMs = 3_000

export interface GroupApiPorts extends Access {
  readonly dataDir: string
  readonly memberships: CurrentMembership
  readonly discovery: DiscoveryState
  /** This device's name. */
  name(): string
  /** The peer port; null: not listening. */
  port(): number | null
}

type ChangeResult = Promise<Outcome<null, ApiError>>

/** The API for managing the group's members, and for leaving the group. */
export class GroupApi {
  readonly #ports: GroupApiPorts

  constructor(ports: GroupApiPorts) {
    this.#ports = ports
  }

  /** Tries to reach a member at "HOST:PORT", remembers the address, and describes the result. */
  reach(id: DeviceId, address: string): Promise<Outcome<Reached, ApiError>> {
    return this.#allowed((member) => member.memberAddresses.at(id, address))
  }

  rename(id: DeviceId, name: string): ChangeResult {
    const clean = cleanName(name)
    return this.#allowed(async ({ group }) =>
      clean === ''
        ? failWith('malformed', message('group.name-empty', 'Enter a name for the device.'))
        : group.rename(id, clean),
    )
  }

  async consequences(id: DeviceId): Promise<Consequences> {
    const member = await this.#ports.member()
    const members = member.roster.members()
    const isSelf = id === member.selfId
    return removalConsequences({
      members,
      targetId: id,
      leaderId: member.self.leaderId,
      heldNowhereElse: isSelf ? member.progress.heldOnlyHere() : 0,
      pending: isSelf ? member.proposer.sizes.commands : 0,
      filesNowhereElse: member.attachments.onlyOn(id),
    })
  }

  /** Removes a member, or this device, for ever. A learner replaces a voter in the same change: `successor`, or the best one. */
  remove(id: DeviceId, successor: DeviceId | null = null): ChangeResult {
    return this.#allowed(({ group }) => group.remove(id, successor))
  }

  lead(id: DeviceId): ChangeResult {
    return this.#allowed(({ group }) => group.lead(id))
  }

  /** Promotes a learner. At the limit of voters, it replaces the voter with the least uptime. */
  letVote(id: DeviceId): ChangeResult {
    return this.#allowed(({ group }) => group.letVote(id))
  }

  /** Sets the maximum number of voters. */
  setVoterLimit(maxVoters: MaxVoters): ChangeResult {
    return this.#allowed(({ group }) => group.setVoterLimit(maxVoters))
  }

  /** Diagnoses the connections to the other members. Takes some seconds if one is unreachable. */
  async doctor(): Promise<DoctorReport> {
    const { clock, discovery, port } = this.#ports
    await discovery.search()
    const member = await this.#ports.member()
    const known = { loss: member.files.loss, notices: member.notices() }
    return diagnose(member, { clock, port: port(), ...known, ...discovery.findings() })
  }

  async recovering(): Promise<DestructiveAction> {
    const member = await this.#ports.member()
    const error = recoveryBlocker(member)
    const name = this.#ports.name()
    if (error?.kind === 'stopped') {
      return { ...consequences(false, [causeOf(error)]), confirm: name }
    }
    const view = this.#view(member)
    // In a dispute a leader is of no use: no member accepts anything.
    return recovering(
      member.self.failure?.kind === 'disputed' ? { ...view, leaderId: null } : view,
      name,
    )
  }

  /** Founds a new group of one with this device's data, under a new id. `backup`: the path of the old files. */
  async recover(confirm: string): Promise<Outcome<{ readonly backup: string }, ApiError>> {
    const member = await this.#ports.member()
    const error = recoveryBlocker(member)
    if (error !== null) return fail(error)
    // A device that was just started, or has just resumed from sleep, may not have connected to the others yet.
    if ((await this.recovering()).allowed) {
      await member.conditions.until(() => member.self.leaderId !== null, recoveryWaitMs)
    }
    const would = await this.recovering()
    const { memberships, dataDir } = this.#ports
    const recovered = await ifConfirmed(would, confirm, () => recoverGroup(memberships))
    return recovered.ok ? ok({ backup: join(dataDir, recovered.value.backup) }) : recovered
  }

  async erasing(): Promise<DestructiveAction> {
    return erasing(this.#view(await this.#ports.member()), this.#ports.name())
  }

  async erase(confirm: string): ChangeResult {
    const would = await this.erasing()
    return ifConfirmed(would, confirm, () => eraseDevice(this.#ports.memberships))
  }

  /** Notes with edits that only this device has. */
  async unsent(): Promise<readonly Unsent[]> {
    return unsentOf((await this.#ports.member()).view)
  }

  async #allowed<T>(
    action: (member: Membership) => Promise<Outcome<T, ApiError>>,
  ): Promise<Outcome<T, ApiError>> {
    const member = await this.#ports.member()
    const error = member.self.writeBlocker()
    return error === null ? action(member) : fail(error)
  }

  #view(member: Membership) {
    const { isUnreachable } = this.#ports.discovery
    return groupView({ member, isUnreachable }, member.proposer.sizes.commands)
  }
}

function recoveryBlocker(member: Membership): ApiError | null {
  const error = member.self.writeBlocker()
  const needsRecovery = member.self.isFenced || member.self.failure?.kind === 'disputed'
  return error?.kind === 'stopped' && needsRecovery ? null : error
}
