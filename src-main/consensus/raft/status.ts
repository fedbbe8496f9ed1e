import { type HardState, type NodeId, nobody } from './entry.ts'
import { hardStateOf, type Raft } from './raft.ts'
import { type SoftState, softStateOf } from './ready.ts'
import type { Configuration } from './tracker/configuration.ts'
import { copyProgress, type Progress } from './tracker/progress.ts'

export interface BasicStatus {
  readonly id: NodeId
  readonly hardState: HardState
  readonly softState: SoftState
  /** The last index that is in the state machine. */
  readonly applied: number
  /** The last index that is known to be on this member's own disk. A new leader's own `match` may be ahead of it. */
  readonly durable: number
  /** The end of the log, durable or not. */
  readonly lastIndex: number
  readonly leadTransferee: NodeId
  /** Elections started since startup. */
  readonly campaigns: number
}

export interface RaftStatus {
  readonly basic: BasicStatus
  /** `autoLeave` is always false here. */
  readonly configuration: Configuration
  /** A copy of the leader's progress of each member, by ascending id. Empty on other members. */
  readonly progress: ReadonlyMap<NodeId, Progress>
}

export function basicStatusOf(raft: Raft): BasicStatus {
  return {
    id: raft.id,
    hardState: hardStateOf(raft),
    softState: softStateOf(raft),
    applied: raft.log.applied,
    lastIndex: raft.log.lastIndex(),
    durable: raft.log.unstable.offset - 1,
    leadTransferee: raft.role.kind === 'leader' ? raft.role.transferee : nobody,
    campaigns: raft.campaigns,
  }
}

export function statusOf(raft: Raft): RaftStatus {
  const known = raft.role.kind === 'leader' ? raft.role.tracker.progress : []
  const progress = new Map<NodeId, Progress>()
  for (const [id, each] of known) progress.set(id, copyProgress(each))
  return {
    basic: basicStatusOf(raft),
    configuration: { ...raft.configuration, autoLeave: false },
    progress,
  }
}
