/** What checkers see of a member, and when they are called. */
import type {
  ConfState,
  Entry,
  HardState,
  SnapshotMetadata,
} from '../../../src-main/consensus/raft/entry.ts'
import type { Message } from '../../../src-main/consensus/raft/message.ts'
import type { BasicStatus } from '../../../src-main/consensus/raft/raw-node.ts'
import type { Ready } from '../../../src-main/consensus/raft/ready.ts'
import type { Recovered } from '../../../src-main/consensus/replica/ports.ts'
import type { LogModel } from './log-model.ts'

/** A journal write that was requested and is not known to be durable. */
export type Saving =
  | {
      readonly kind: 'save'
      readonly hardState: HardState | null
      readonly entries: readonly Entry[]
    }
  | { readonly kind: 'install'; readonly metadata: SnapshotMetadata }

/** What the checkers know of a member, across all its incarnations. */
export interface Witnessed {
  readonly id: number
  /** What raft believes its log to be, whether it is on disk or not. */
  readonly believed: LogModel
  /** What the journal has said to be durable. */
  readonly durable: { hardState: HardState; readonly log: LogModel; snapshot: number }
  /** Of this life, in order. */
  readonly saving: readonly Saving[]
  readonly isLeader: boolean
  readonly term: number
  /** Null while it is down. */
  status(): BasicStatus | null
  confState(): ConfState
  /** Up to where the files of the notes say that they have everything. */
  filesIndex(): number
  /** A bit of its disk has flipped: it may have lost a snapshot, but no entry. */
  readonly isRotten: boolean
}

/** Checks one invariant. Each method is called after its event, once the member's models are updated. */
export interface Checker {
  recovered?(member: Witnessed, recovered: Recovered): void
  /** Before the models move. */
  willReady?(member: Witnessed, ready: Ready): void
  ready?(member: Witnessed, ready: Ready): void
  saved?(member: Witnessed, saving: Saving): void
  /** It leaves the member. */
  sent?(member: Witnessed, message: Message): void
  applied?(member: Witnessed, entries: readonly Entry[]): void
  /** The configuration as of an index is in force; `isStep`: the one before it was in force until now. */
  configured?(
    member: Witnessed,
    now: { readonly index: number; readonly confState: ConfState; readonly isStep: boolean },
  ): void
  /** A run of entries is in the state, or a snapshot has replaced it. */
  settled?(member: Witnessed, state: { readonly index: number; readonly digest: string }): void
}

/** Reports a violated invariant. The run stops after this event. */
export type Accuse = (rule: string, what: string) => void
