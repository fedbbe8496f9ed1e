/**
 * The devices that the user has marked as lost, here or on another member. Each gets no link. One that was marked here is removed as soon as
 * a majority allows it, also in a later run [E49].
 */
import type { DeviceId } from '../../../../src-shared/basics/ids.ts'
import { Lock } from '../../../../src-shared/basics/lock.ts'
import { ok } from '../../../../src-shared/basics/outcome.ts'
import { causeOf } from '../../../../src-shared/i18n/fields.ts'
import type { LossAnswers } from '../../../../src-shared/ipc/devices.ts'
import type { LostMarks } from '../../../core/cluster/lost-exchange.ts'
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
import { findSame, type Marks, marksOfAnswers, mergeMarks } from './marks.ts'
import { nextLossStep } from './next-step.ts'

/** A majority may last only seconds. */
const checkMs = 1_000

export interface LostDevicesPorts extends Pick<CodePorts, 'clock' | 'log'> {
  readonly disk: Disk
  /** Waits while the membership is being replaced. */
  member(): Promise<PairingMember>
  changed(): void
}

export class LostDevices implements LostMarks {
  readonly #ports: LostDevicesPorts
  readonly #writing = new Lock()
  #marks: Marks = []
  /** The devices that were online when they were marked here, while removals succeed. A removal may need their vote. */
  #spared: readonly DeviceId[] = []
  #stopChecks: (() => void) | null = null
  #isChecking = false
  #isClosed = false

  constructor(ports: LostDevicesPorts) {
    this.#ports = ports
  }

  /** Call before the network starts. */
  async load(selfId: DeviceId): Promise<void> {
    const stored = await readJsonFileOrNull(this.#ports.disk, lostFile)
    this.#marks = stored?.marks.map((mark) => ({ ...mark, by: mark.by ?? selfId })) ?? []
  }

  start(): void {
    this.#scheduleChecks()
  }

  async close(): Promise<void> {
    this.#isClosed = true
    this.#stopChecks?.()
    await this.#writing.settled()
  }

  has(id: DeviceId): boolean {
    return this.markersOf(id).length > 0
  }

  /** The members on which the user has marked it. */
  markersOf(id: DeviceId): readonly DeviceId[] {
    return this.#standing.filter((mark) => mark.id === id).map(({ by }) => by)
  }

  isShutOut(id: DeviceId): boolean {
    return this.has(id) && !this.#spared.includes(id)
  }

  /** Marks the devices that are `lost`, and takes the marks from each that `meets` this one. Resolves when that is durable. */
  async mark(answers: LossAnswers): Result<null> {
    try {
      await this.#store(answers)
    } catch (error) {
      return failWith('not-now', causeOf(error))
    }
    this.#checkInBackground()
    return ok(null)
  }

  marksFor(peer: DeviceId): Marks {
    return this.has(peer) ? [] : this.#marks.filter(({ id }) => !this.#spared.includes(id))
  }

  /** The links close before the marks are durable, because the sender's notes follow at once. */
  async receive(marks: Marks, from: DeviceId): Promise<void> {
    const member = await this.#ports.member()
    if (this.#isClosed || this.has(from)) return
    const own = this.#markedBy(member.selfId)
    const others = member.roster.otherRecords().map(({ id }) => id)
    const trusted = [member.selfId, ...others.filter((id) => !own.includes(id))]
    const accepted = ofMembers(marks, member).filter(
      (mark) =>
        trusted.includes(mark.by) ||
        (mark.isTakenBack && findSame(this.#marks, mark) !== undefined),
    )
    const merged = mergeMarks(this.#marks, accepted)
    if (merged === this.#marks) return
    this.#marks = merged
    this.#onChanged(member)
    await this.#writing.run(() => this.#write(this.#marks)).catch((error) => this.#warn(error))
  }

  get #standing(): Marks {
    return this.#marks.filter(({ isTakenBack }) => !isTakenBack)
  }

  #markedBy(author: DeviceId): readonly DeviceId[] {
    return this.#standing.filter(({ by }) => by === author).map(({ id }) => id)
  }

  /** Also drops the marks of devices that are no members any more. */
  #store(answers: LossAnswers): Promise<void> {
    return this.#writing.run(async () => {
      const member = await this.#ports.member()
      const { selfId, network, roster } = member
      if (this.#isClosed) return
      const now = Date.parse(this.#ports.clock.wall())
      const changes = marksOfAnswers(this.#marks, answers, selfId, now)
      // More marks may be received during the write.
      const merged = () => ofMembers(mergeMarks(this.#marks, changes), member)
      await this.#write(merged())
      const linked = roster.memberIds().filter((id) => !this.isShutOut(id) && network.isOnline(id))
      this.#marks = merged()
      this.#spared = this.#markedBy(selfId).filter((id) => linked.includes(id))
      this.#onChanged(member)
    })
  }

  #write(marks: Marks): Promise<void> {
    const { disk } = this.#ports
    if (marks.length === 0) return removeJsonFile(disk, lostFile)
    return writeJsonFile(disk, lostFile, { marks })
  }

  #onChanged({ network, lostExchange }: PairingMember): void {
    this.#scheduleChecks()
    network.membersChanged()
    lostExchange.sendToAll()
    this.#ports.changed()
  }

  #scheduleChecks(): void {
    this.#stopChecks?.()
    const isDue = this.#standing.length > 0 && !this.#isClosed
    this.#stopChecks = isDue
      ? this.#ports.clock.every(checkMs, () => this.#checkInBackground())
      : null
  }

  #checkInBackground(): void {
    if (this.#isChecking || this.#standing.length === 0) return
    this.#isChecking = true
    this.#check()
      .catch((error: unknown) => this.#warn(error))
      .finally(() => {
        this.#isChecking = false
      })
  }

  /** A removal that fails is tried again at the next check. Only a mark that was made here leads to a removal. */
  async #check(): Promise<void> {
    const member = await this.#ports.member()
    const { self, selfId, group } = member
    const mayChange = self.groupBlocker() === null
    if (mayChange && ofMembers(this.#marks, member).length < this.#marks.length)
      await this.#store({})
    if (mayChange && (await this.#removeNext(member))) return
    if (this.#spared.length > 0) {
      this.#spared = []
      this.#onChanged(member)
    }
    if (!mayChange || self.leaderId !== null) return
    for (const id of this.#markedBy(selfId)) if (this.has(id)) await group.removeThroughPeers(id)
  }

  /** Whether a device was removed. */
  async #removeNext({ roster, self, selfId, group }: PairingMember): Promise<boolean> {
    const answers = Object.fromEntries(this.#markedBy(selfId).map((id) => [id, 'lost' as const]))
    const step = nextLossStep({ members: roster.members(), leaderId: self.leaderId }, answers)
    return step.kind === 'remove' && (await group.remove(step.next.id, null)).ok
  }

  #warn(error: unknown): void {
    this.#ports.log.warn(`app: ${lostFile.path}: ${String(error)}`)
  }
}

/** The marks of the other devices that may still get a link. */
function ofMembers(marks: Marks, { roster }: PairingMember): Marks {
  const others = roster.otherRecords().map(({ id }) => id)
  return marks.filter(({ id }) => others.includes(id))
}
