import type { DeviceId } from '../../../../src-shared/basics/ids.ts'
import type { MemoryStorage } from '../../../consensus/raft/log/memory-storage.ts'
import { RawNode } from '../../../consensus/raft/raw-node.ts'
import type { Log } from '../../../consensus/replica/ports.ts'
import { RepeatedLines } from '../../../consensus/replica/repeated-lines.ts'
import type { HostPorts } from '../../ports/host-ports.ts'

/** Length of one raft tick, in ms. */
export const tickMs = 100
/** An election after 1 to 2 s of silence; five heartbeats fit into the shorter. */
export const electionTicks = 10
export const heartbeatTicks = 2
/** Encoded size of the entries in one append message. */
export const appendBytesMax = 256 * 1024
const committedBytesMax = 1024 * 1024
/** Limit of a leader's uncommitted entries: enough for the largest command from several devices at once. */
const uncommittedBytesMax = 64 * 1024 * 1024
const appendsInFlightMax = 256
const bytesInFlightMax = 4 * 1024 * 1024

/**
 * Raft logs this when a write completes whose entries a later write already covered. With asynchronous storage writes that is
 * harmless and happens on one keystroke in ten, so it would flood the log files.
 */
const overtaken = /^entry at index \d+ missing from unstable log; ignoring$/

/** A pre-candidate is not among them: without a majority, a member becomes one again at each timeout. */
const newRole = / became (follower|candidate|leader) /

/** Logs a line once for each role and term. */
export function raftLog(log: Log): Log {
  const lines = new RepeatedLines()
  const once = (level: 'debug' | 'info') => (line: string) => {
    if (newRole.test(line)) lines.forget()
    if (!overtaken.test(line) && lines.isNew(line)) log[level](line)
  }
  return { ...log, debug: once('debug'), info: once('info') }
}

export interface RaftOptions extends HostPorts<'random' | 'log'> {
  readonly id: DeviceId
  readonly storage: MemoryStorage
  /** Applied index of the restored state. */
  readonly applied: number
  /** The founder's encoded member record, used only if no group is founded yet; null when joining. */
  readonly founder: Uint8Array | null
  /** A guest copies the log from outside the group. */
  readonly isGuest?: boolean
}

/** Raft as this app runs it. A founder with an empty log is a group of one. */
export function makeRaft(options: RaftOptions): RawNode {
  const { storage, applied, random, log, founder } = options
  const id = BigInt(options.id)
  const raw = new RawNode({
    id,
    electionTick: electionTicks,
    heartbeatTick: heartbeatTicks,
    storage,
    random,
    logger: raftLog(log),
    applied,
    asyncStorageWrites: true,
    maxSizePerMsg: appendBytesMax,
    maxCommittedSizePerReady: committedBytesMax,
    maxUncommittedEntriesSize: uncommittedBytesMax,
    maxInflightMsgs: appendsInFlightMax,
    maxInflightBytes: bytesInFlightMax,
    checkQuorum: true,
    preVote: true,
    stepDownOnRemoval: true,
    isObserver: options.isGuest ?? false,
  })
  // Has no effect if the log belongs to a group already.
  if (founder !== null) raw.bootstrap([{ id, context: founder }])
  return raw
}
