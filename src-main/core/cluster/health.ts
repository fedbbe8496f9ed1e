import type { DeviceId } from '../../../src-shared/basics/ids.ts'
import type { TransientFailure } from '../../storage/disk/disk.ts'
import type { HashesVerdict } from '../state/state-hashes.ts'
import {
  type DeviceFailure,
  diskFailures,
  divergenceFailure,
  outdated,
  updateFirst,
} from './failure.ts'

type DiskWriteFailure = TransientFailure | null
/** `deferred`: a guest's writes wait in memory. */
export type DiskWriter = 'log' | 'outbox' | 'deferred'

/** A membership's failures. Each is tracked separately, so that none hides or clears another. */
export class Health {
  #stopped: DeviceFailure | null = null
  #difference: DeviceFailure | null = null
  /** Why the disk currently refuses writes to the log and to the outbox. */
  readonly #diskFailures: Record<DiskWriter, DiskWriteFailure> = {
    log: null,
    outbox: null,
    deferred: null,
  }
  #isOutdated = false

  /** The gravest one. An outdated app is last, because it is the only failure that still allows edits. */
  get failure(): DeviceFailure | null {
    if (this.#stopped !== null) return this.#stopped
    const difference = this.#difference
    if (difference !== null) return this.#isOutdated ? updateFirst(difference) : difference
    const { log, outbox, deferred } = this.#diskFailures
    const error = log ?? outbox ?? deferred
    if (error !== null) return diskFailures[error]
    return this.#isOutdated ? outdated : null
  }

  /** The member takes no part any more in this run. */
  stop(failure: DeviceFailure): void {
    this.#stopped = failure
  }

  /** The log has an entry in a newer format. */
  markOutdated(): void {
    this.#isOutdated = true
  }

  /** The outbox may have space where the log, which needs more, has none. */
  markBlocked(writer: DiskWriter, failure: DiskWriteFailure): void {
    this.#diskFailures[writer] = failure
  }

  /** Takes the result of a state comparison. False: the failure is unchanged. */
  recordVerdict(
    verdict: Exclude<HashesVerdict, { kind: 'alone' }>,
    nameOf: (id: DeviceId) => string,
  ): boolean {
    const isOver = verdict.kind === 'agreed' || verdict.kind === 'confirmed'
    if (this.#stopped !== null || (isOver && this.#difference === null)) return false
    this.#difference = isOver ? null : divergenceFailure(verdict, nameOf)
    return true
  }
}
