/** Interface to DNS-SD over multicast DNS (RFC 6762, RFC 6763), small enough to fake in tests. */
export interface Multicast {
  /** On every interface that is there now. `failed` may be called at any time. */
  open(failed: (failure: MulticastFailure) => void): MulticastSession
}

/** An operating system error on a multicast socket. */
export interface MulticastFailure {
  /** The interface. */
  readonly on: string
  /** Error code, such as ENETUNREACH. */
  readonly code: string
}

export interface MulticastSession {
  /** Replaces the advertised service; null stops advertising. */
  advertise(service: Advertised | null): void
  /** Sends a query. The handlers of earlier queries are not called any more. */
  browse(handlers: { seen(seen: Seen): void; onGoodbye(instance: string): void }): void
  /** A goodbye packet tells other devices at once that the service is gone. */
  close(goodbye: boolean): Promise<void>
}

export interface Advertised {
  readonly instance: string
  readonly port: number
  readonly txt: Readonly<Record<string, string>>
}

/** A response to a query. Every field may be forged, including `sender`. */
export interface Seen {
  readonly instance: string
  readonly addresses: readonly string[]
  readonly port: number
  /** Where the packet came from; a link-local IPv6 address with our interface behind a percent sign. */
  readonly sender: string
  readonly txt: Readonly<Record<string, unknown>>
  readonly txtBytes: number
}
