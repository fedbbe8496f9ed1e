import { fail, type Outcome, ok } from '../../../src-shared/basics/outcome.ts'
import type { LockAttempt } from './file-lock.ts'
import type { OwnerRecord } from './owner-record.ts'

/** Without a system lock: how long a second process waits for the owner's heartbeat, in ms. */
export const signMsMax = 10_000
/** Interval at which the owner reads its record, and checks for heartbeat requests. */
const pollMs = 1_000
/** An owner that was suspended for longer may have been presumed dead. */
const pausedMsMax = 2_000
/** Two processes that start together have both written their record after this time; the later write wins. */
const settleMs = 500

/**
 * Keeps a second process out of a data directory. Where possible it uses a system lock, which the operating system releases
 * exactly when the process ends.
 *
 * Some network shares have no such locks. There a record names the owner, which writes a heartbeat on request or is presumed
 * dead. An owner that was only suspended finds the new record before it does anything else, and exits. Its writes in progress
 * go to files that have been replaced.
 */
export interface DirectoryLock {
  /** To be called before anything is written, sent or answered. */
  check(): void
  release(): Promise<void>
}

export interface DirectoryInUse {
  readonly kind: 'in-use'
  /** The owner's process id; null if unknown. */
  readonly pid: number | null
}

/** Access to the data directory, its system lock and the time. The simulator has its own implementation. */
export interface SharedDirectory {
  guard(): Promise<LockAttempt>
  /** Null if the record is missing or unreadable. */
  record(): OwnerRecord | null
  /** True if the record is missing, not merely out of reach. */
  isRecordMissing(): boolean
  /** False if the write failed. */
  write(record: OwnerRecord): Promise<boolean>
  remove(): Promise<void>
  /** Whether another process is waiting for the owner's heartbeat. */
  isHeartbeatRequested(): boolean
  requestHeartbeat(isRequested: boolean): Promise<void>
  /** Creates this process's record, which is new at each start. */
  createRecord(isLocked: boolean): Promise<OwnerRecord>
  /** Reliable only if both processes share a pid namespace. */
  isRunning(record: OwnerRecord): Promise<boolean>
  /** Fencing: replaces each file with a copy, so that writes through the old owner's descriptors have no effect. */
  renewFiles(): Promise<void>
  now(): number
  wait(ms: number): Promise<unknown>
  every(ms: number, call: () => void): () => void
}

/** `lost` is called if another process takes the directory over; with null if that one has ended since. */
export async function acquireOwnership(
  directory: SharedDirectory,
  lost: (pid: number | null) => void,
): Promise<Outcome<DirectoryLock, DirectoryInUse>> {
  const guard = await directory.guard()
  const before = directory.record()
  if (guard === 'taken') return fail({ kind: 'in-use', pid: before?.pid ?? null })
  const isLocked = guard !== 'none'
  const release = async (): Promise<void> => {
    if (guard !== 'none') await guard.release()
  }
  // Unless this process holds the system lock that the last owner held, that one may only be silent.
  const isInDoubt = before !== null && !(isLocked && before.isLocked)
  // Older versions held other locks than this one.
  if (
    before !== null &&
    ((await directory.isRunning(before)) ||
      (isInDoubt && (await sendsHeartbeat(directory, before))))
  ) {
    await release()
    return fail({ kind: 'in-use', pid: before.pid })
  }
  const ourRecord = await directory.createRecord(isLocked)
  // On a full or read-only disk the last record stays, and the notes can still be read.
  const written = (await directory.write(ourRecord)) ? ourRecord : before
  const isOurs = ({ owner }: OwnerRecord) => owner === ourRecord.owner || owner === written?.owner
  if (!isLocked || isInDoubt) {
    // An owner that woke up just before this record has seen it by then.
    await directory.wait(isInDoubt ? pausedMsMax + pollMs : settleMs)
    const now = directory.record()
    if (now !== null && now.owner !== ourRecord.owner) {
      await release()
      return fail({ kind: 'in-use', pid: now.pid })
    }
  }
  const lock = holdLock(directory, ourRecord, {
    release,
    lost,
    isOurs,
    hasRecord: written !== null,
  })
  // Last, because it takes long: only one process may do it, and the old owner must not write meanwhile.
  if (isInDoubt) {
    await directory.renewFiles().catch(async (error: unknown) => {
      await lock.release()
      throw error
    })
  }
  return ok(lock)
}

interface Holding {
  release(): Promise<void>
  lost(pid: number | null): void
  /** False: this process's record could not be written, and there was none before. */
  readonly hasRecord: boolean
  isOurs(record: OwnerRecord): boolean
}

function holdLock(
  directory: SharedDirectory,
  ourRecord: OwnerRecord,
  { release, lost, isOurs, hasRecord }: Holding,
): DirectoryLock {
  let seenAt = directory.now()
  /** Like `seenAt`, but only when the share answered. */
  let readAt = seenAt
  let { beat } = ourRecord
  const isOwner = (): boolean => {
    seenAt = directory.now()
    const record = directory.record()
    if (record === null && !(hasRecord && directory.isRecordMissing())) return true
    // A successor removes the record when it ends. If there was no time for a takeover, somebody has deleted it by hand.
    const isHeld = record === null ? seenAt - readAt < signMsMax : isOurs(record)
    readAt = seenAt
    if (!isHeld) lost(record?.pid ?? null)
    else if (record === null) void directory.write({ ...ourRecord, beat })
    return isHeld
  }
  let isReleased = false
  const check = (): void => {
    if (!isReleased && Math.abs(directory.now() - seenAt) > pausedMsMax) isOwner()
  }
  // Also without a pause: the share may have been out of reach.
  const stop = directory.every(pollMs, () => {
    if (!isOwner() || !directory.isHeartbeatRequested()) return
    beat += 1
    void directory.requestHeartbeat(false).then(() => directory.write({ ...ourRecord, beat }))
  })
  return {
    check,
    release: async () => {
      isReleased = true
      stop()
      await directory.remove()
      await release()
    },
  }
}

async function sendsHeartbeat(directory: SharedDirectory, before: OwnerRecord): Promise<boolean> {
  await directory.requestHeartbeat(true)
  const until = directory.now() + signMsMax
  while (directory.now() < until) {
    await directory.wait(pollMs / 4)
    const now = directory.record()
    if (now === null) break // the owner has exited cleanly
    if (now.owner !== before.owner || now.beat !== before.beat) return true
  }
  await directory.requestHeartbeat(false)
  return false
}
