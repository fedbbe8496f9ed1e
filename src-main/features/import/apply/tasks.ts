/** Files imported concurrently: enough to share fsyncs, few enough to fit in memory. */
export const importConcurrencyMax = 256
/** The same while the user types. Notes that share an fsync are also applied in one turn, for which a key would wait. */
export const typingConcurrencyMax = 32

/** Runs at most `importConcurrencyMax` tasks at once. */
export class Tasks {
  readonly #running = new Set<Promise<void>>()
  readonly #failures: unknown[] = []
  readonly #isUserTyping: () => boolean
  #freed = (): void => undefined

  constructor(isUserTyping = (): boolean => false) {
    this.#isUserTyping = isUserTyping
  }

  /** Resolves when there is room for another task, and rejects if one has failed. */
  async add(task: Promise<void>): Promise<void> {
    const running = task
      .catch((cause: unknown) => void this.#failures.push(cause))
      .then(() => {
        this.#running.delete(running)
        this.#freed()
      })
    this.#running.add(running)
    const runningMax = this.#isUserTyping() ? typingConcurrencyMax : importConcurrencyMax
    while (this.#running.size >= runningMax)
      await new Promise<void>((resolve) => {
        this.#freed = resolve
      })
    if (this.#failures.length > 0) throw this.#failures[0]
  }

  /** Resolves when all have ended, and rejects then if one has failed. */
  async end(): Promise<void> {
    await Promise.all(this.#running)
    if (this.#failures.length > 0) throw this.#failures[0]
  }
}
