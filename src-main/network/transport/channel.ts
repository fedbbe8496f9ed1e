import type { Server, ServerOptions } from 'node:http'
import type { Duplex } from 'node:stream'
import type { Outcome } from '../../../src-shared/basics/outcome.ts'
import type { Credential } from '../identity/credential.ts'

/**
 * Encrypts the traffic between two devices and proves that the peer holds the key behind `pin`. The rest of this module knows
 * nothing of certificates.
 */
export interface SecureChannel {
  /** Returns a server that is not listening yet. The implementation must apply `options`. */
  createServer(options: ServerOptions): Server
  /**
   * The peer's proof for an accepted socket. Called during the upgrade, before any response: a socket that was destroyed
   * earlier can still reach the upgrade, so only an ok result may let it pass.
   */
  accepted(socket: Duplex): Outcome<ChannelProof, string>
  /** The IP addresses of a host name, best first; at least one. */
  resolve(name: string): Promise<Outcome<readonly string[], string>>
  /**
   * `host` is an IP address. Resolves after the handshake, or fails after `ms` on the channel's clock. If `onData` is given, it
   * receives all incoming bytes in one reused buffer, and the socket emits none.
   */
  connect(
    host: string,
    port: number,
    ms: number,
    onData?: (bytes: Uint8Array) => void,
  ): Promise<Outcome<Connected, string>>
}

export type ChannelOf = (credential: Credential) => SecureChannel

export interface Connected {
  readonly socket: Duplex
  readonly proof: ChannelProof
}

export interface ChannelProof {
  /** SHA-256 of the other end's key (DER SubjectPublicKeyInfo), hex. */
  readonly pin: string
  /** Bytes that only the two ends of this channel can know (RFC 5705, RFC 8446 §7.5). */
  exported(label: string, length: number): Uint8Array
}
