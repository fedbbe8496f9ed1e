import { assert } from '../../../../src-shared/basics/assert.ts'

/** Flow control for applying: tracks the applied index, and limits the bytes handed to the driver but not yet applied. */
export class Applying {
  readonly #sizeMax: number
  #applied: number
  #handedOut: number
  #size = 0
  #paused = false

  constructor(applied: number, sizeMax: number) {
    this.#applied = applied
    this.#handedOut = applied
    this.#sizeMax = sizeMax
  }

  /** The last index that is in the state machine. */
  get applied(): number {
    return this.#applied
  }

  /** The last index handed to the driver for applying. No entry is handed out twice. */
  get handedOut(): number {
    return this.#handedOut
  }

  /** Bytes on the wire that may still be handed out. */
  get room(): number {
    const room = this.#sizeMax - this.#size
    assert(room > 0, 'entries are handed out only while there is room for them')
    return room
  }

  get paused(): boolean {
    return this.#paused
  }

  /** Pauses if the limit is reached, or if the next entry did not fit (`isCut`). */
  handOut(last: number, size: number, isCut: boolean): void {
    this.#handedOut = last
    this.#size += size
    this.#paused = this.#size >= this.#sizeMax || isCut
  }

  applyTo(index: number, size: number): void {
    assert(index >= this.#applied, '[L3] the state machine never goes back')
    this.#applied = index
    this.#handedOut = Math.max(this.#handedOut, index)
    // Around a snapshot, more bytes may be released than were counted.
    this.#size = Math.max(0, this.#size - size)
    this.#paused = this.#size >= this.#sizeMax
  }
}
