/** The devices that the user has marked as lost. Each gets no link, and is removed as soon as a majority allows it, also in a later run [E49]. */
import type { DeviceId } from '../../../../src-shared/basics/ids.ts'
import { Lock } from '../../../../src-shared/basics/lock.ts'
import { ok } from '../../../../src-shared/basics/outcome.ts'
import { causeOf } from '../../../../src-shared/i18n/fields.ts'
import type { LossAnswers } from '../../../../src-shared/ipc/devices.ts'
import { lostFile } from '../../../core/cluster/lost-file.ts'
import { failWith, type Result } from '../../../core/requests/errors.ts'
import type { Disk } from '../../../storage/disk/disk.ts'
import {
  readJsonFileOrNull,
  removeJsonFile,
  writeJsonFile,
} from '../../../storage/disk/json-file.ts'
import type { CodePorts } from '../code-ports.ts'
import type { PairingMember } from '../pairing-member.ts'
import { nextLossStep } from './next-step.ts'

/** A majority may last only seconds. */
const checkMs = 1_000

export interface LostDevicesPorts extends Pick<CodePorts, 'clock' | 'log'> {
  readonly disk: Disk
  /** Waits while the membership is being replaced. */
  member(): Promise<PairingMember>
  changed(): void
}

export class LostDevices {
  readonly #ports: LostDevicesPorts
  readonly #writing = new Lock()
  #ids: readonly DeviceId[] = []
  /** Those that were online when they were marked, while removals succeed. A removal may need their vote. */
  #spared: readonly DeviceId[] = []
  #stopChecks: (() => void) | null = null
  #isChecking = false
  #isClosed = false

  constructor(ports: LostDevicesPorts) {
    this.#ports = ports
  }

  /** Call before the network starts. */
  async load(): Promise<void> {
    this.#ids = (await readJsonFileOrNull(this.#ports.disk, lostFile))?.lost ?? []
  }

  start(): void {
    this.#set(this.#ids)
  }

  async close(): Promise<void> {
    this.#isClosed = true
    this.#stopChecks?.()
    await this.#writing.settled()
  }

  has(id: DeviceId): boolean {
    return this.#ids.includes(id)
  }

  isShutOut(id: DeviceId): boolean {
    return this.has(id) && !this.#spared.includes(id)
  }

  /** Marks those that are lost, and takes the mark from the others in `answers`. Resolves when that is durable. */
  async mark(answers: LossAnswers): Result<null> {
    try {
      await this.#store(answers)
    } catch (error) {
      return failWith('not-now', causeOf(error))
    }
    this.#checkInBackground()
    return ok(null)
  }

  /** Also drops those that are no members any more. */
  #store(answers: LossAnswers): Promise<void> {
    const { disk, member, changed } = this.#ports
    return this.#writing.run(async () => {
      const { roster, selfId, network } = await member()
      if (this.#isClosed) return
      const isLost = (id: DeviceId) => (id in answers ? answers[id] === 'lost' : this.has(id))
      const lost = roster.memberIds().filter((id) => id !== selfId && isLost(id))
      if (lost.length === 0) await removeJsonFile(disk, lostFile)
      else await writeJsonFile(disk, lostFile, { lost })
      this.#spared = lost.filter((id) => !this.isShutOut(id) && network.isOnline(id))
      this.#set(lost)
      network.membersChanged()
      changed()
    })
  }

  #set(ids: readonly DeviceId[]): void {
    this.#ids = ids
    this.#stopChecks?.()
    const isDue = ids.length > 0 && !this.#isClosed
    this.#stopChecks = isDue
      ? this.#ports.clock.every(checkMs, () => this.#checkInBackground())
      : null
  }

  #checkInBackground(): void {
    if (this.#isChecking || this.#ids.length === 0) return
    this.#isChecking = true
    this.#check()
      .catch((error: unknown) => this.#ports.log.warn(`app: ${lostFile.path}: ${String(error)}`))
      .finally(() => {
        this.#isChecking = false
      })
  }

  /** A removal that fails is tried again at the next check. */
  async #check(): Promise<void> {
    const member = await this.#ports.member()
    const { self, group, network } = member
    const mayChange = self.groupBlocker() === null
    if (mayChange && (await this.#removeNext(member))) return
    if (this.#spared.length > 0) {
      this.#spared = []
      network.membersChanged()
      this.#ports.changed()
    }
    if (!mayChange || self.leaderId !== null) return
    for (const id of this.#ids) if (this.has(id)) await group.removeThroughPeers(id)
  }

  /** Whether a device was removed. */
  async #removeNext({ roster, self, group }: PairingMember): Promise<boolean> {
    const answers = Object.fromEntries(this.#ids.map((id) => [id, 'lost' as const]))
    const step = nextLossStep({ members: roster.members(), leaderId: self.leaderId }, answers)
    if (step.kind === 'done') await this.#store({})
    return step.kind === 'remove' && (await group.remove(step.next.id, null)).ok
  }
}
