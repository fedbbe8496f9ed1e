import { z } from 'zod'
import type { DeviceId } from '../../../src-shared/basics/ids.ts'
import { fail, ok } from '../../../src-shared/basics/outcome.ts'
import type { Log } from '../../consensus/replica/ports.ts'
import type { ConditionWaiter } from '../../logic/scheduling/condition-waiter.ts'
import type { PeerError } from '../../network/transport/member-messages.ts'
import type { PeerReply, Peers } from '../../network/transport/peer-requests.ts'

export const sendRequest = 'state/send'
/** Request timeout: the leader must first commit an entry and take a snapshot. */
const sendMs = 60_000
/** The wait for a snapshot ends when none is on its way after this long. Nobody sends it again, and appends are held meanwhile. */
export const arrivalMs = 60_000
/** Long enough for a working group to commit an entry. */
export const aheadMs = 5_000
/** Delay after a failed attempt, in ticks of 100 ms. */
export const repairRetryTicks = 300

export interface StateRepairPorts {
  readonly selfId: DeviceId
  /** A majority has another state than this device. */
  isNeeded(): boolean
  /** Null: none is known. */
  leaderId(): DeviceId | null
  /** Transfers leadership. Resolves on success or timeout. */
  handOver(): Promise<void>
  /** Last index of the local log. */
  lastIndex(): number
  /** Saves a copy of the notes as shown now, in case the user misses something after the repair. */
  quarantine(): Promise<void>
  /** While held, the replica ignores the leader's appends. */
  hold(isHeld: boolean): void
  /** A snapshot is on its way here. */
  isReceiving(): boolean
  readonly peers: Peers
  onRepaired(): void
  /** On the leader: gets the applied index beyond `index`; false on timeout. */
  reach(index: number, ms: number): Promise<boolean>
  /** This member leads, and its own state is not in doubt. */
  canSend(): boolean
  send(to: DeviceId): Promise<void>
  readonly conditions: ConditionWaiter
  readonly log: Log
}

const requestSchema = z.strictObject({ above: z.int().nonnegative() })

/**
 * Replaces an outvoted device's state with the leader's. The device ignores appends, so that it falls behind. The leader sends a
 * snapshot beyond the end of the device's log, and raft installs it as for any member that is far behind (paper §7). Pending
 * edits stay in the outbox.
 */
export class StateRepair {
  readonly #ports: StateRepairPorts
  #ticksLeft = 0
  #isRunning = false
  #isQuarantined = false
  #restoredTo = 0

  constructor(ports: StateRepairPorts) {
    this.#ports = ports
    ports.peers.on(sendRequest, requestSchema, ({ above }, from) => this.#send(above, from))
  }

  tick(): void {
    if (this.#ticksLeft > 0) this.#ticksLeft -= 1
    const { isNeeded, leaderId, log } = this.#ports
    if (!isNeeded() || this.#isRunning || this.#ticksLeft > 0) return
    const leader = leaderId()
    if (leader === null) return
    this.#isRunning = true
    if (leader === this.#ports.selfId) return this.#stepDown()
    this.#repair(leader)
      .catch((error: unknown) => log.warn(`app: state repair failed: ${String(error)}`))
      .finally(() => {
        this.#isRunning = false
        this.#ticksLeft = repairRetryTicks
      })
  }

  /** The whole state was replaced by another member's. */
  onRestored(index: number): void {
    this.#restoredTo = index
    this.#ports.conditions.check()
  }

  async #send(above: number, to: DeviceId): Promise<PeerReply> {
    const { canSend, reach, send, conditions } = this.#ports
    // The requester may have compared just before us, so the doubt about our own state may be about to end.
    if (!(await conditions.until(canSend, aheadMs))) return fail(notNow)
    if (!(await reach(above, aheadMs)) || !canSend()) return fail(notNow)
    await send(to)
    return ok(null)
  }

  /** This member may have been elected after it was outvoted, and a leader cannot receive a snapshot. */
  #stepDown(): void {
    const { handOver, log } = this.#ports
    handOver()
      .catch((error: unknown) => log.warn(`app: leadership transfer failed: ${String(error)}`))
      .finally(() => {
        this.#isRunning = false
      })
  }

  async #repair(leader: DeviceId): Promise<void> {
    const { quarantine, hold, lastIndex, leaderId, peers, conditions, onRepaired, log } =
      this.#ports
    if (!this.#isQuarantined) await quarantine()
    this.#isQuarantined = true
    hold(true)
    try {
      const above = lastIndex()
      const response = await peers.request(leader, sendRequest, { above }, sendMs)
      if (!response.ok) return log.warn(`app: state repair failed: ${response.error.kind}`)
      // An append that was already in flight, or a change of leader, means that the snapshot will not be installed.
      const isInVain = (): boolean => lastIndex() > above || leaderId() !== leader
      const isOver = (): boolean => this.#restoredTo > above || isInVain()
      // One more wait after the last bytes, for the installation.
      for (let wasReceiving = false; !(await conditions.until(isOver, arrivalMs));) {
        if (!wasReceiving && !this.#ports.isReceiving()) break
        wasReceiving = this.#ports.isReceiving()
      }
      if (this.#restoredTo <= above)
        return log.warn('app: state repair failed: no snapshot was installed')
    } finally {
      hold(false)
    }
    log.warn(`app: replaced the state with a snapshot from ${leader}, at index ${this.#restoredTo}`)
    this.#isQuarantined = false
    onRepaired()
  }
}

const notNow: PeerError = { kind: 'not-now', message: 'This device cannot send its state now.' }
