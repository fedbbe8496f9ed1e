import type { Clock } from '../../../src-shared/basics/clock.ts'
import type { DeviceId } from '../../../src-shared/basics/ids.ts'
import { majority } from './status-sentence.ts'

/** A device that was online this recently may only be restarting. */
export const absenceMs = 60_000

export interface MajorityWatchPorts {
  readonly selfId: DeviceId
  readonly clock: Pick<Clock, 'wall'>
  voters(): readonly DeviceId[]
  leaderId(): DeviceId | null
  isLinked(id: DeviceId): boolean
  /** When this device last had a link to the member, in this run or an earlier one. */
  lastSeen(id: DeviceId): string | null
  /** No leader for longer than connecting and electing one take, as after a start. */
  isCutOff(): boolean
}

/** Tells those who would wait for a commit whether one can come. */
export class MajorityWatch {
  readonly #ports: MajorityWatchPorts

  constructor(ports: MajorityWatchPorts) {
    this.#ports = ports
  }

  /** Too few voters are online now. */
  get isMissing(): boolean {
    const { selfId, leaderId, isLinked } = this.#ports
    const leader = leaderId()
    if (leader !== null && leader !== selfId && isLinked(leader)) return false
    return !this.#isMajority(isLinked)
  }

  /** Too few have been online for `absenceMs`. */
  get isLongMissing(): boolean {
    const { clock, lastSeen, isCutOff } = this.#ports
    const now = Date.parse(clock.wall())
    const wasJustHere = (id: DeviceId): boolean => {
      const seen = lastSeen(id)
      // The clock may have been set back since.
      return seen !== null && Math.abs(now - Date.parse(seen)) < absenceMs
    }
    return this.isMissing && isCutOff() && !this.#isMajority(wasJustHere)
  }

  #isMajority(counts: (id: DeviceId) => boolean): boolean {
    const voters = this.#ports.voters()
    const present = voters.filter((id) => id === this.#ports.selfId || counts(id))
    return present.length >= majority(voters.length)
  }
}
