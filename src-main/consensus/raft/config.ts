import { assert } from '../../../src-shared/basics/assert.ts'
import type { Random } from '../../../src-shared/basics/random.ts'
import { type NodeId, nobody } from './entry.ts'
import type { Storage } from './log/storage.ts'
import type { Logger } from './logger.ts'
import { isStorageThread } from './message.ts'

/**
 * How a leader makes sure that it still leads before it answers a read. `safe`: it asks a quorum
 * (thesis §6.4). `lease-based`: it trusts that ticks pass equally fast everywhere (§6.4.1).
 */
type ReadOnlyOption = 'safe' | 'lease-based'

/** Sizes and counts may be Infinity: no limit. */
export interface Config {
  /** Must not be 0 or the id of a storage thread. */
  readonly id: NodeId
  /**
   * Ticks without a leader until an election: drawn anew from [electionTick, 2·electionTick − 1].
   */
  readonly electionTick: number
  /** Ticks between the heartbeats of a leader; less than `electionTick`, best a tenth. */
  readonly heartbeatTick: number
  readonly storage: Storage
  readonly random: Pick<Random, 'below'>
  readonly logger: Logger
  /** The last index that is in the state machine already, at a restart. Default: the snapshot's. */
  readonly applied?: number
  /** Writes and applies as messages to the storage threads, instead of one Ready at a time. */
  readonly asyncStorageWrites?: boolean
  /** Bytes of entries on the wire in one append. 0: one entry in each. */
  readonly maxSizePerMsg: number
  /** Limit on the encoded bytes of entries handed out but not yet applied. Default: `maxSizePerMsg`. */
  readonly maxCommittedSizePerReady?: number
  /** Limit on a leader's unapplied payload bytes; further proposals are dropped. Default: no limit. */
  readonly maxUncommittedEntriesSize?: number
  /** Limit on appends in flight to one peer; at least 1. */
  readonly maxInflightMsgs: number
  /** Limit on payload bytes in flight to one peer; at least `maxSizePerMsg`. Default: no limit. */
  readonly maxInflightBytes?: number
  /** A leader that hears from no quorum for an election timeout steps down (thesis §6.2). */
  readonly checkQuorum?: boolean
  /** A candidate asks first whether it could win, so that it disturbs nobody (thesis §9.6). */
  readonly preVote?: boolean
  /** Default: safe. Lease-based needs `checkQuorum`. */
  readonly readOnlyOption?: ReadOnlyOption
  /** Only the leader itself takes proposals. */
  readonly disableProposalForwarding?: boolean
  /** Accepts every proposed configuration change, for a driver that validates them when it applies them. */
  readonly disableConfChangeValidation?: boolean
  /** A leader that a change removed or made a learner becomes a follower once it is applied. */
  readonly stepDownOnRemoval?: boolean
  /** It copies the committed log without ever being in a configuration, so it takes snapshots that do not name it. */
  readonly isObserver?: boolean
}

/** A validated config with all defaults filled in. */
export type FullConfig = Required<Config>

const noLimit = Number.POSITIVE_INFINITY

/** Fills in the defaults, and throws if the config is invalid. */
export function settingsOf(config: Config): FullConfig {
  const maxCommitted = config.maxCommittedSizePerReady || config.maxSizePerMsg
  const settings: FullConfig = {
    ...config,
    applied: config.applied ?? 0,
    asyncStorageWrites: config.asyncStorageWrites ?? false,
    // A limit of 0 would block all applies; one byte lets one entry through at a time.
    maxCommittedSizePerReady: Math.max(1, maxCommitted),
    maxUncommittedEntriesSize: config.maxUncommittedEntriesSize || noLimit,
    maxInflightBytes: config.maxInflightBytes || noLimit,
    checkQuorum: config.checkQuorum ?? false,
    preVote: config.preVote ?? false,
    readOnlyOption: config.readOnlyOption ?? 'safe',
    disableProposalForwarding: config.disableProposalForwarding ?? false,
    disableConfChangeValidation: config.disableConfChangeValidation ?? false,
    stepDownOnRemoval: config.stepDownOnRemoval ?? false,
    isObserver: config.isObserver ?? false,
  }
  checkConfig(settings)
  return settings
}

const counted = [
  'applied',
  'maxSizePerMsg',
  'maxCommittedSizePerReady',
  'maxUncommittedEntriesSize',
] as const satisfies readonly (keyof Config)[]

function checkConfig(settings: FullConfig): void {
  const { id, heartbeatTick, electionTick, maxInflightMsgs, maxInflightBytes } = settings
  assert(id !== nobody && !isStorageThread(id), 'id is neither 0 nor that of a storage thread')
  assert(
    Number.isInteger(heartbeatTick) && heartbeatTick > 0,
    'heartbeatTick is a whole number above 0',
  )
  assert(
    Number.isInteger(electionTick) && electionTick > heartbeatTick,
    'electionTick is a whole number above the heartbeat tick',
  )
  assert(settings.storage !== undefined && settings.storage !== null, 'storage is given')
  assert(maxInflightMsgs > 0, 'maxInflightMsgs is above 0')
  assert(maxInflightBytes >= settings.maxSizePerMsg, 'maxInflightBytes is one append at least')
  assert(
    settings.readOnlyOption !== 'lease-based' || settings.checkQuorum,
    'readOnlyOption is lease-based only with checkQuorum, which grants the lease',
  )
  for (const field of counted) assert(settings[field] >= 0, `${field} is a number not below 0`)
}
