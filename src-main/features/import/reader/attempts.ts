/** The attempts at one job of a reader. Each that exceeds a limit is followed by one that refuses the step where it did. */
import { type Message, message } from '../../../../src-shared/i18n/message.ts'
import type { Reason } from '../../../core/note-files/reading/report-lines.ts'
import type { ReaderLimits } from '../limits.ts'
import type { ReaderEnded } from './reader-process.ts'

export const noReader = message(
  'import.no-reader',
  'Quire couldn’t start reading it. Restart Quire and try again.',
)

export class Attempts {
  readonly refusals = new Map<number, Reason>()
  readonly #limits: ReaderLimits
  /** Null: the reader has begun none, or the device has got something of it. */
  #step: number | null = null

  constructor(limits: ReaderLimits) {
    this.#limits = limits
  }

  setStep(number: number | null): void {
    this.#step = number
  }

  /** Returns the step that the next attempt refuses; null if another attempt would not help. Steps before `fromStep` have passed. */
  refuse(ended: ReaderEnded, fromStep = 0): number | null {
    const step = this.#step
    this.#step = null
    if (step === null || step < fromStep || this.refusals.has(step)) return null
    // The later steps may get other numbers now.
    for (const later of this.refusals.keys()) if (later > step) this.refusals.delete(later)
    if (this.refusals.size >= this.#limits.refusalsMax) return null
    this.refusals.set(step, this.reasonFor(ended))
    return step
  }

  reasonFor({ reason }: ReaderEnded): Message {
    const { stepMsMax, memoryBytesMax } = this.#limits
    switch (reason) {
      case 'time':
        return message(
          'import.too-slow',
          'Reading it takes longer than {seconds, number} seconds. Split it into smaller files.',
          { seconds: stepMsMax / 1_000 },
        )
      case 'memory':
        return message(
          'import.too-much-memory',
          'Reading it takes more than {max, number} MiB of memory. Split it into smaller files.',
          { max: memoryBytesMax / 2 ** 20 },
        )
      case 'start':
        return noReader
    }
  }
}
