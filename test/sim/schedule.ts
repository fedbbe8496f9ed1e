import { crc32 } from 'node:zlib'
import { Agenda, type Incarnation } from './agenda.ts'

/** Some ten milliseconds of the real clock. */
const eventsPerTurn = 200

/** The event scheduler in virtual time, with a running hash of the events that identifies a run. */
export class Schedule {
  readonly #agenda = new Agenda()
  #now = 0
  #events = 0
  #hash = 0

  /** Microseconds since the beginning. */
  get now(): number {
    return this.#now
  }

  get events(): number {
    return this.#events
  }

  get hash(): number {
    return this.#hash
  }

  after(
    microseconds: number,
    what: string,
    incarnation: Incarnation | null,
    run: () => void,
  ): void {
    this.#agenda.plan(this.#now + microseconds, what, incarnation, run)
  }

  /** Something of a run that must be the same in the next run of the same seed. */
  note(text: string | Uint8Array): void {
    this.#hash = crc32(text, this.#hash)
  }

  /** A step of FNV-1a, by words: cheaper than a text for each event. */
  #mix(value: number): void {
    this.#hash = Math.imul(this.#hash ^ value, 0x01000193) >>> 0
  }

  /**
   * Lets the next thing happen and all that follows from it at once; false when nothing is left. The next tick comes only when
   * no promise waits to go on any more, so what a run does depends on no clock but this one. A turn of the event loop
   * does as well, but asks the system each time whether anything else has happened: it comes now and then, for whoever waits.
   * And after the first event, for only from within a promise does the next tick wait for all the others: whoever begins a
   * run may stand elsewhere, and a seed that failed in a worker must fail in front of us too.
   */
  async step(): Promise<boolean> {
    const next = this.#agenda.next()
    if (next === undefined) return false
    const { incarnation } = next
    if (incarnation !== null && !incarnation.isAlive) return true
    this.#now = Math.max(this.#now, next.at)
    if (incarnation !== null && incarnation.pausedUntil > this.#now) {
      this.#agenda.putOff(next, incarnation.pausedUntil)
      return true
    }
    this.#events++
    this.#mix(this.#now)
    this.#mix(next.order)
    next.run()
    const goOn = this.#events % eventsPerTurn === 1 ? setImmediate : process.nextTick
    await new Promise<void>((resolve) => void goOn(resolve))
    return true
  }
}
