import type { Clock } from '../../../src-shared/basics/clock.ts'
import {
  paceBytesMax,
  paceBytesMin,
  paceBytesStart,
  paceIdleMs,
  paceMs,
  partBytesMax,
} from './limits.ts'

/** Factor for a send window whose delivery took `tookMs`, given the target `slowMs`. */
export function widening(tookMs: number, slowMs: number): number {
  return tookMs < slowMs / 2 ? 2 : tookMs > slowMs ? 0.5 : 1
}

/**
 * Send window for the non-urgent frames of one link. Kernel buffers hold more than a slow link carries in a second, and a
 * heartbeat queued behind them causes an election. So a numbered ping follows the data, its pong acknowledges the data, and
 * only one window may be unacknowledged. The window doubles on quick pongs and halves on slow ones.
 */
export class SendWindow {
  readonly #clock: Clock
  #window = paceBytesStart
  #sent = 0
  #arrived = 0
  #arrivedAt: number
  /** Unanswered pings: the byte count and the time at which each was sent. */
  #marks: { readonly sent: number; readonly at: number }[] = []

  constructor(clock: Clock) {
    this.#clock = clock
    this.#arrivedAt = clock.now()
  }

  /** A window that has shrunk may be full of bytes that no ping follows. No pong would ever open it, so one more frame may go. */
  get hasRoom(): boolean {
    return this.#marks.length === 0 || this.#sent - this.#arrived < this.#window
  }

  /** Longer frames are split into parts of this size, so that urgent frames can pass between them. */
  get partBytes(): number {
    return Math.min(this.#window, partBytesMax)
  }

  /** Counts sent bytes. Returns the number to send in a ping now, or null if no ping is due. */
  recordSent(bytes: number): number | null {
    this.#forget()
    this.#sent += bytes
    const marked = this.#marks.at(-1)?.sent ?? this.#arrived
    if (this.#sent - marked < this.#window / 2) return null
    this.#marks.push({ sent: this.#sent, at: this.#clock.now() })
    return this.#sent
  }

  /** Handles a pong. A number that we never sent is ignored. */
  onPong(sent: number): void {
    const mark = this.#marks.find((each) => each.sent === sent)
    if (mark === undefined) return
    this.#marks = this.#marks.filter((each) => each.sent > sent)
    this.#arrived = sent
    this.#arrivedAt = this.#clock.now()
    const tookMs = this.#clock.now() - mark.at
    const window = this.#window * widening(tookMs, paceMs)
    this.#window = Math.max(paceBytesMin, Math.min(paceBytesMax, window))
  }

  /** The bandwidth estimate of an idle link is out of date. */
  #forget(): void {
    const isIdle = this.#sent === this.#arrived && this.#clock.now() - this.#arrivedAt >= paceIdleMs
    if (isIdle) this.#window = Math.min(this.#window, paceBytesStart)
  }
}
