/** Reports how far a joining device has caught up with its new group, and detects a stalled transfer. */
import type { Clock } from '../../../src-shared/basics/clock.ts'
import type { JoiningProgress } from '../../../src-shared/ipc/devices.ts'
import type { ReplicationStatus } from '../../core/cluster/replication/replication-status.ts'
import type { StateMachine } from '../../core/state/machine.ts'
import type { PeerNetwork } from '../../network/transport/peer-network.ts'

/** The parts of the new membership from which progress is read. */
export interface JoiningMember {
  readonly network: Pick<PeerNetwork, 'incoming'>
  readonly replication: Pick<ReplicationStatus, 'commit'>
  readonly machine: Pick<StateMachine, 'index'>
}

/** Interval between progress updates. */
export const progressIntervalMs = 250

export interface JoinProgressPorts {
  readonly clock: Clock
  /** Resolves when the join has succeeded or failed. */
  readonly over: Promise<unknown>
  /** Timeout without progress. There is no overall timeout, so that a slow link can finish. */
  readonly idleMs: number
  progress(): JoiningProgress | null
  emit(progress: JoiningProgress): void
}

/** Reports progress while a joining device catches up. Resolves to false if the transfer stalls. */
export function reportJoinProgress(ports: JoinProgressPorts): Promise<boolean> {
  const { clock, over, idleMs, emit } = ports
  return new Promise((resolve) => {
    let seen = ''
    const end = (isOver: boolean): void => {
      stopPolling()
      stopIdleTimer()
      resolve(isOver)
    }
    const startIdleTimer = () => clock.after(idleMs, () => end(false))
    let stopIdleTimer = startIdleTimer()
    const stopPolling = clock.every(progressIntervalMs, () => {
      const progress = ports.progress()
      const now = JSON.stringify(progress)
      if (progress === null || now === seen) return
      seen = now
      stopIdleTimer()
      stopIdleTimer = startIdleTimer()
      emit(progress)
    })
    void over.then(() => end(true))
  })
}

/** Catch-up progress; null until the total is known. */
export function joinProgressOf(member: JoiningMember): JoiningProgress | null {
  const { network, replication, machine } = member
  const { incoming } = network
  if (incoming !== null) return { unit: 'bytes', ...incoming }
  const total = replication.commit
  if (total === 0) return null
  return { unit: 'changes', done: Math.min(machine.index, total), total }
}
