import { formatAddress, parseAddress } from './address.ts'
import type { Address } from './address-syntax.ts'
import {
  addressesMax,
  dialsInFlightMax,
  handshakeMs,
  patienceMsMax,
  redialMsMax,
  redialMsMin,
  redialTooOldMs,
} from './limits.ts'
import type { PeerNetworkOptions } from './network.ts'

/** `too-old`: a member answered, and was refused for its release. */
export type DialResult = 'connected' | 'failed' | 'too-old'

export interface DialerOptions extends Pick<PeerNetworkOptions, 'clock' | 'random'> {
  /** Candidate addresses of the offline members; null: all members are online. */
  readonly candidates: () => readonly string[] | null
  /** Whether the address belongs to this device or to an online member. */
  readonly isTaken: (text: string) => boolean
  /** Whether a member answered at the address within `ms`. */
  readonly dial: (address: Address, ms: number) => Promise<DialResult>
}

interface Attempts {
  readonly address: Address
  failures: number
  /** Clock time of the earliest next attempt. */
  nextAt: number
  isBusy: boolean
}

/**
 * Dials all candidate addresses of offline members in parallel, each with its own back-off. An address is only a hint: the
 * handshake identifies the peer. The back-off grows to a few seconds, with jitter so that two devices do not retry in lockstep.
 */
export class Dialer {
  readonly #options: DialerOptions
  readonly #attempts = new Map<string, Attempts>()
  /** Addresses from discovery or from the user. The oldest is evicted first. */
  readonly #hints = new Set<string>()
  #stopTimer: () => void = () => undefined
  #inFlight = 0
  #isClosed = false

  constructor(options: DialerOptions) {
    this.#options = options
  }

  /** Adds a candidate address and resets its back-off, because a device has just been reported there. */
  hint(text: string): void {
    const parsed = parseAddress(text)
    if (!parsed.ok) return
    const key = formatAddress(parsed.value)
    this.#hints.delete(key)
    this.#hints.add(key)
    for (const oldest of this.#hints) {
      if (this.#hints.size <= addressesMax) break
      this.#hints.delete(oldest)
    }
    const attempts = this.#attempts.get(key)
    if (attempts !== undefined) {
      attempts.failures = 0
      attempts.nextAt = Math.min(attempts.nextAt, this.#options.clock.now() + this.#wait(0))
    }
    this.refresh()
  }

  /** Resets all back-offs. Call after a network change or a wake from sleep. */
  forgetFailures(): void {
    for (const attempts of this.#attempts.values()) {
      attempts.failures = 0
      attempts.nextAt = 0
    }
    this.refresh()
  }

  /** Starts the attempts that are due. Call when a member goes offline or an address may be new. */
  refresh(): void {
    if (this.#isClosed) return
    this.#stopTimer()
    const now = this.#options.clock.now()
    let earliest = Number.POSITIVE_INFINITY
    for (const attempts of this.#candidates(now)) {
      if (attempts.isBusy) continue
      if (attempts.nextAt > now) earliest = Math.min(earliest, attempts.nextAt)
      else if (this.#inFlight < dialsInFlightMax) void this.#try(attempts)
    }
    if (earliest === Number.POSITIVE_INFINITY) return
    this.#stopTimer = this.#options.clock.after(earliest - now, () => this.refresh())
  }

  close(): void {
    this.#isClosed = true
    this.#stopTimer()
  }

  #candidates(now: number): readonly Attempts[] {
    const candidates = this.#options.candidates()
    const texts = candidates === null ? [] : [...candidates, ...this.#hints]
    const chosen = new Map<string, Attempts>()
    for (const text of texts) {
      const parsed = parseAddress(text)
      if (!parsed.ok || chosen.size >= addressesMax) continue
      const key = formatAddress(parsed.value)
      if (this.#options.isTaken(key)) continue
      const known = this.#attempts.get(key)
      chosen.set(key, known ?? { address: parsed.value, failures: 0, nextAt: 0, isBusy: false })
    }
    for (const [key, attempts] of this.#attempts) {
      // Keep a running back-off even for an unwanted address: a link that breaks at once must not be redialed at once.
      if (!chosen.has(key) && !attempts.isBusy && attempts.nextAt <= now) this.#attempts.delete(key)
    }
    for (const [key, attempts] of chosen) this.#attempts.set(key, attempts)
    return [...chosen.values()]
  }

  async #try(attempts: Attempts): Promise<void> {
    attempts.isBusy = true
    this.#inFlight += 1
    const ms = Math.min(patienceMsMax, handshakeMs * 2 ** Math.min(attempts.failures, 16))
    const result = await this.#options.dial(attempts.address, ms)
    this.#inFlight -= 1
    attempts.isBusy = false
    attempts.failures = result === 'failed' ? attempts.failures + 1 : 0
    // The old member accepts our hello before we see its own, so it has a link for a moment each time [N19].
    const waitMs = result === 'too-old' ? redialTooOldMs : this.#wait(attempts.failures)
    attempts.nextAt = this.#options.clock.now() + waitMs
    this.refresh()
  }

  /** Exponential back-off: half fixed, half random. */
  #wait(failures: number): number {
    const whole = Math.min(redialMsMax, redialMsMin * 2 ** Math.min(failures, 16))
    return whole / 2 + this.#options.random.below(Math.floor(whole / 2) + 1)
  }
}
