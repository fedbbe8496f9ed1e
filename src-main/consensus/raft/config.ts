import { fail, type Outcome, ok } from '../../../src-shared/basics/outcome.ts'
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

export interface ConfigError {
  readonly field: keyof Config
  /** The violated requirement. */
  readonly claim: string
}

const noLimit = Number.POSITIVE_INFINITY

/** Fills in the defaults, and validates the config. The error names the first violated rule. */
export function settingsOf(config: Config): Outcome<FullConfig, ConfigError> {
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
  const error = validateConfig(settings)
  return error === null ? ok(settings) : fail(error)
}

function validateConfig(settings: FullConfig): ConfigError | null {
  const { id, heartbeatTick, electionTick, maxInflightMsgs, maxInflightBytes } = settings
  if (id === nobody) return configError('id', 'a member has an id other than 0')
  if (isStorageThread(id))
    return configError('id', 'a member has another id than the storage threads')
  if (!Number.isInteger(heartbeatTick) || heartbeatTick <= 0) {
    return configError('heartbeatTick', 'the heartbeat tick is a whole number above 0')
  }
  if (!Number.isInteger(electionTick) || electionTick <= heartbeatTick) {
    return configError(
      'electionTick',
      'the election tick is a whole number above the heartbeat tick',
    )
  }
  if (settings.storage === undefined || settings.storage === null) {
    return configError('storage', 'there is a storage')
  }
  if (!(maxInflightMsgs > 0)) {
    return configError('maxInflightMsgs', 'one append at least may be in flight')
  }
  if (!(maxInflightBytes >= settings.maxSizePerMsg)) {
    return configError('maxInflightBytes', 'the bytes in flight hold one append at least')
  }
  if (settings.readOnlyOption === 'lease-based' && !settings.checkQuorum) {
    return configError(
      'readOnlyOption',
      'lease-based reads need checkQuorum: it is what grants the lease',
    )
  }
  return validateSizes(settings)
}

const counted = [
  'applied',
  'maxSizePerMsg',
  'maxCommittedSizePerReady',
  'maxUncommittedEntriesSize',
] as const satisfies readonly (keyof Config)[]

function validateSizes(settings: FullConfig): ConfigError | null {
  const wrong = counted.find((field) => !(settings[field] >= 0))
  return wrong === undefined ? null : configError(wrong, `${wrong} is a number not below 0`)
}

function configError(field: keyof Config, claim: string): ConfigError {
  return { field, claim }
}
