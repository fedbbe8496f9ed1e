/** Runs the jobs that take pending changes to the group. A job works in rounds: one at a time, and `proposeAgainMs` apart. */
import type { Clock } from '../../../../src-shared/basics/clock.ts'
import type { Log } from '../../../consensus/replica/ports.ts'

/** Retry interval for an uncommitted command. Retrying is safe because the commands are idempotent. */
export const proposeAgainMs = 2_000

export interface Job {
  /** What the job does, for the log. */
  readonly activity: string
  /** Whether a round can achieve anything now. */
  isDue(): boolean
  /** Reads its work from the state, so it also finishes a round that failed or was interrupted. */
  runRound(): Promise<void>
}

export class Scheduler {
  readonly #ports: { readonly clock: Clock; readonly log: Log }
  /** The earliest time of each job's next round. */
  readonly #nextRoundAt = new Map<Job, number>()
  readonly #running = new Set<Job>()

  constructor(ports: { readonly clock: Clock; readonly log: Log }) {
    this.#ports = ports
  }

  /** Adds the job, or lets its next round begin without a pause. */
  schedule(job: Job): void {
    this.#nextRoundAt.set(job, Number.NEGATIVE_INFINITY)
  }

  /** Begins the job's pause anew. Otherwise it counts from the start of a round. */
  postpone(job: Job): void {
    this.#nextRoundAt.set(job, this.#ports.clock.now() + proposeAgainMs)
  }

  tick(): void {
    for (const job of this.#nextRoundAt.keys()) this.runIfDue(job)
  }

  runIfDue(job: Job): void {
    const { clock, log } = this.#ports
    const isPausing = clock.now() < (this.#nextRoundAt.get(job) ?? 0)
    if (this.#running.has(job) || isPausing || !job.isDue()) return
    this.#running.add(job)
    this.postpone(job)
    void job
      .runRound()
      .catch((error: unknown) => log.warn(`files: ${job.activity}; will retry: ${String(error)}`))
      .finally(() => this.#running.delete(job))
  }
}
