import type { HostAddress } from '../../../src-shared/ipc/guest.ts'

/** Beside the installed one: for home, a VPN and one more. A dead address may delay the next by `dialMsMax`. */
export const keptOriginsMax = 3

/** What a phone stores. An origin is "https://HOST:PORT". */
export interface StoredOrigins {
  /** Where the host answered last. Version 0.5.0 stored whatever was typed. */
  readonly origin: string
  /** The typed ones at which the host has answered, the latest first. */
  readonly keptOrigins: readonly string[]
}

/** Where a phone looks for its host [V28]. */
export class HostAddresses {
  readonly #installed: string
  #stored: StoredOrigins
  /** Dialed first, until the host answers anywhere. */
  #onTrial: string | null = null
  /** Listed also after that, so that the user sees how it went. */
  #typed: string | null = null
  readonly #states = new Map<string, HostAddress['state']>()

  constructor(installed: string, { origin, keptOrigins }: StoredOrigins) {
    this.#installed = installed
    this.#stored = { origin, keptOrigins }
  }

  get stored(): StoredOrigins {
    return this.#stored
  }

  /** In the order of dialing. */
  round(): string[] {
    const { origin, keptOrigins } = this.#stored
    return [...new Set([this.#onTrial ?? origin, origin, this.#installed, ...keptOrigins])]
  }

  list(): HostAddress[] {
    const origins = new Set([this.#installed, ...this.round(), this.#typed ?? this.#installed])
    return [...origins].map((origin) => ({
      origin,
      state: this.#states.get(origin) ?? 'idle',
      isNew: origin === this.#typed && !this.#isKept(origin),
    }))
  }

  /** Whether the token has been sent there before. */
  isKnown(origin: string): boolean {
    return origin === this.#stored.origin || this.#isKept(origin)
  }

  add(typed: string): void {
    this.#typed = typed
    this.#onTrial = typed
  }

  /** A failure stays in sight while that address is dialed again. */
  dialing(origin: string): void {
    if (!this.#states.has(origin)) this.#states.set(origin, 'dialing')
  }

  recordFailure(origin: string, state: 'unreachable' | 'refused'): void {
    this.#states.set(origin, state)
  }

  recordSuccess(origin: string): void {
    const others = this.#stored.keptOrigins.filter((each) => each !== origin)
    const kept = origin === this.#installed ? others : [origin, ...others]
    this.#stored = { origin, keptOrigins: kept.slice(0, keptOriginsMax) }
    this.#onTrial = null
    this.#states.set(origin, 'connected')
  }

  /** A typed address that has had its turn leaves the list. */
  forgetStates(): void {
    this.#states.clear()
    this.#typed = this.#onTrial
  }

  #isKept(origin: string): boolean {
    return origin === this.#installed || this.#stored.keptOrigins.includes(origin)
  }
}
