/** Runs pure functions in another thread, so that work on a long text does not hold up other calls. */
export interface Offload {
  /** Work on less than this, in UTF-16 units or bytes, stays in the calling thread. */
  readonly lengthMin: number
  /** Arguments and result are copied as by `structuredClone`. Rejects with what `work` throws. */
  run<A extends readonly unknown[], R>(work: (...args: A) => R, ...args: A): Promise<R>
  /** Resolves after the calls that wait have had their turn. */
  pause(): Promise<void>
}

/** Does all work in the calling thread. */
export const noOffload: Offload = {
  lengthMin: Number.POSITIVE_INFINITY,
  run: async (work, ...args) => work(...args),
  pause: async () => undefined,
}

/** The offload for work of this size. */
export function offloadFor(offload: Offload, length: number): Offload {
  return length < offload.lengthMin ? noOffload : offload
}

/** How much text may be copied in one event loop turn, in UTF-16 units. */
export function turnLengthMax({ lengthMin }: Offload): number {
  return 8 * lengthMin
}
