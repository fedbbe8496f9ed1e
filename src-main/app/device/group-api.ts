import type { Clock } from '../../../src-shared/basics/clock.ts'
import type { DeviceId } from '../../../src-shared/basics/ids.ts'
import { fail, ok } from '../../../src-shared/basics/outcome.ts'
import { causeOf } from '../../../src-shared/i18n/fields.ts'
import { message } from '../../../src-shared/i18n/message.ts'
import type {
  DestructiveAction,
  DoctorReport,
  LossAnswers,
  LossPlan,
} from '../../../src-shared/ipc/devices.ts'
import type { DiscoveryState } from '../../core/cluster/discovery/discovery-state.ts'
import { diagnose } from '../../core/cluster/discovery/network-diagnosis.ts'
import { consequences } from '../../core/cluster/removal.ts'
import { type ApiError, failWith, type Result } from '../../core/requests/errors.ts'
import { planLoss } from '../../features/pairing/lost/loss-plan.ts'
import {
  describeErasure,
  describeRecovery,
  runIfConfirmed,
} from '../../features/pairing/recovery.ts'
import { cleanName } from '../../network/identity/name.ts'
import type { CurrentMembership } from '../membership/current-membership.ts'
import type { Membership } from '../membership/membership.ts'
import { eraseDevice, type recoverGroup } from '../membership/start-over.ts'

/** Before a recovery, the device waits this long in case the old group still elects a leader. */
const recoveryWaitMs = 3_000

export interface GroupApiPorts {
  readonly clock: Clock
  /** The whole path of a name in the data folder. */
  pathOf(name: string): string
  readonly memberships: CurrentMembership
  readonly discovery: DiscoveryState
  /** This device's name. */
  name(): string
  /** The peer port; null: not listening. */
  port(): number | null
  recover(): ReturnType<typeof recoverGroup>
  mirrorFolder(): Promise<string | null>
}

/** Operations on the device's group: changing it, diagnosing it, and replacing the membership by recovering or erasing. */
export class GroupApi {
  readonly #ports: GroupApiPorts

  constructor(ports: GroupApiPorts) {
    this.#ports = ports
  }

  /** Runs a change of the group, unless this device refuses writes or is removed. */
  async change<T>(action: (member: Membership) => Result<T>): Result<T> {
    const member = await this.#ports.memberships.settled()
    const error = member.self.groupBlocker()
    return error === null ? action(member) : fail(error)
  }

  rename(id: DeviceId, name: string): Result<null> {
    const clean = cleanName(name)
    return this.change(async ({ group }) =>
      clean === ''
        ? failWith('malformed', message('group.name-empty', 'Enter a name for the device.'))
        : group.rename(id, clean),
    )
  }

  /** Diagnoses the connections to the other members. Takes some seconds if one is unreachable. */
  async doctor(): Promise<DoctorReport> {
    const { clock, discovery, port } = this.#ports
    await discovery.search()
    const member = await this.#ports.memberships.settled()
    const known = { loss: member.files.loss, notices: member.notices() }
    return diagnose(member, { clock, port: port(), ...known, ...discovery.findings() })
  }

  async lossPlan(answers: LossAnswers): Promise<LossPlan> {
    const member = await this.#ports.memberships.settled()
    return planLoss({ ...member.reports, group: this.#view(member) }, answers)
  }

  async recovering(): Promise<DestructiveAction> {
    const member = await this.#ports.memberships.settled()
    const error = recoveryBlocker(member)
    const name = this.#ports.name()
    if (error?.kind === 'stopped') {
      return { ...consequences(false, [causeOf(error)]), confirm: name }
    }
    const view = this.#view(member)
    // In a dispute a leader is of no use: no member accepts anything.
    return describeRecovery(
      member.self.failure?.kind === 'disputed' ? { ...view, leaderId: null } : view,
      name,
      member.reports.missing(),
    )
  }

  /** Founds a new group of one with this device's data, under a new id. `backup`: the path of the old files. */
  async recover(confirm: string): Result<{ readonly backup: string }> {
    const member = await this.#ports.memberships.settled()
    const error = recoveryBlocker(member)
    if (error !== null) return fail(error)
    // A device that was just started, or has just resumed from sleep, may not have connected to the others yet.
    if ((await this.recovering()).allowed) {
      await member.conditions.until(() => member.self.leaderId !== null, recoveryWaitMs)
    }
    const would = await this.recovering()
    const { recover, pathOf } = this.#ports
    const recovered = await runIfConfirmed(would, confirm, recover)
    return recovered.ok ? ok({ backup: pathOf(recovered.value.backup) }) : recovered
  }

  async erasing(): Promise<DestructiveAction> {
    const { memberships, name, mirrorFolder } = this.#ports
    const folder = await mirrorFolder()
    return describeErasure(this.#view(await memberships.settled()), name(), folder)
  }

  async erase(confirm: string): Result<null> {
    const would = await this.erasing()
    return runIfConfirmed(would, confirm, () => eraseDevice(this.#ports.memberships))
  }

  #view(member: Membership) {
    return member.reports.groupView((id) => this.#ports.discovery.isUnreachable(id))
  }
}

function recoveryBlocker(member: Membership): ApiError | null {
  const error = member.self.writeBlocker()
  const needsRecovery = member.self.isFenced || member.self.failure?.kind === 'disputed'
  return error?.kind === 'stopped' && needsRecovery ? null : error
}
