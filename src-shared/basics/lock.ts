/** Runs asynchronous jobs one at a time, in the order of their arrival. A job must not wait for a later job of the same lock. */
export class Lock {
  #last: Promise<void> = Promise.resolve()

  /** A job's error goes only to its caller, and the next job still runs. */
  run<T>(job: () => T | PromiseLike<T>): Promise<T> {
    const result = this.#last.then(job)
    this.#last = result.then(ignore, ignore)
    return result
  }

  /** Resolves when the jobs queued so far have ended. Never rejects. */
  settled(): Promise<void> {
    return this.#last
  }
}

function ignore(): void {
  // The caller of `run` has the result.
}
