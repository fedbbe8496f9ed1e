import type { Clock } from '../../../../src-shared/basics/clock.ts'
import type { DeviceId } from '../../../../src-shared/basics/ids.ts'
import { jsonIn } from '../../../../src-shared/basics/json.ts'
import { cleanName } from '../../../network/identity/name.ts'
import { RateLimit } from '../allowance.ts'
import type { GuestHost } from '../guest-host.ts'
import {
  aliveEveryMs,
  type HostMessage,
  phoneMessage,
  proofOf,
  silentMsMax,
} from '../link-protocol.ts'
import type { SocketListener } from '../request-channel.ts'
import type { Applicant, Invitation } from './invitation.ts'
import type { StoredPhones } from './phones-file.ts'
import { isTokenOf } from './tokens.ts'

export const textLengthMax = 1_024
/** Requests above a guest's `Allowance` are refused. Above this rate of any messages, its socket is closed. */
export const messagesAtOnceMax = 4_096
export const messagesPerSecondMax = 1_024

/** A WebSocket of the listener. */
export interface PhoneSocket {
  /** It was not opened by a page of another origin, which could otherwise use up a code's attempts. */
  readonly mayPair: boolean
  send(message: string | Uint8Array): void
  /** It has shown a token or the code, so the limits on strangers no longer apply. */
  proven(): void
  close(): void
}

export interface SessionPorts {
  readonly clock: Clock
  readonly stored: StoredPhones
  readonly invitation: Invitation
  readonly guests: Pick<GuestHost, 'connect'>
  hostName(): string
  /** It has begun or ceased to serve a phone. */
  changed(): void
  closed(session: PhoneSession): void
}

type Stage =
  | { readonly kind: 'new' | 'challenged' | 'saving' | 'closed' }
  | { readonly kind: 'asking'; readonly applicant: Applicant }
  | { readonly kind: 'serving'; readonly id: DeviceId; readonly channel: SocketListener }

/** The host's end of one socket. Anything but a valid first message closes it [V14]. */
export class PhoneSession {
  readonly #ports: SessionPorts
  readonly #socket: PhoneSocket
  readonly #rate: RateLimit
  readonly #stopWatching: () => void
  #stage: Stage = { kind: 'new' }
  #heardAt: number

  constructor(ports: SessionPorts, socket: PhoneSocket) {
    const { clock } = ports
    this.#ports = ports
    this.#socket = socket
    this.#rate = new RateLimit(clock, messagesAtOnceMax, messagesPerSecondMax)
    this.#heardAt = clock.now()
    this.#stopWatching = clock.every(aliveEveryMs, () => {
      if (clock.now() - this.#heardAt >= silentMsMax) this.close()
      else if (!this.#awaitsToken) this.#say({ kind: 'alive' })
    })
  }

  /** The phone that is served. */
  get phoneId(): DeviceId | null {
    return this.#stage.kind === 'serving' ? this.#stage.id : null
  }

  get #awaitsToken(): boolean {
    return this.#stage.kind === 'new' || this.#stage.kind === 'challenged'
  }

  receive(data: string | Uint8Array): void {
    const stage = this.#stage
    if (!this.#rate.take(1)) return this.close()
    this.#heardAt = this.#ports.clock.now()
    if (typeof data !== 'string') {
      return stage.kind === 'serving' ? stage.channel.receive(data) : this.close()
    }
    const message = data.length > textLengthMax ? null : phoneMessage.safeParse(jsonIn(data)).data
    if (stage.kind === 'new' && message?.kind === 'pair') this.#pair(message.code, message.name)
    else if (stage.kind === 'new' && message?.kind === 'challenge')
      this.#prove(message.id, message.nonce)
    else if (this.#awaitsToken && message?.kind === 'connect') {
      this.#connect(message.id, message.token).catch(() => this.close()) // the table repeats its write
    } else if (this.#awaitsToken || message?.kind !== 'alive') this.close()
    else if (stage.kind === 'serving') this.#ports.stored.touch(stage.id)
  }

  /** The log has grown. */
  announce(): void {
    if (this.#stage.kind === 'serving') this.#say({ kind: 'news' })
  }

  close(): void {
    const { stored, invitation } = this.#ports
    const stage = this.#stage
    if (stage.kind === 'closed') return
    if (stage.kind === 'serving' && stored.get(stage.id)?.isRevoked) this.#say({ kind: 'revoked' })
    this.#stage = { kind: 'closed' }
    this.#stopWatching()
    this.#socket.close()
    this.#ports.closed(this)
    if (stage.kind === 'asking') invitation.withdraw(stage.applicant)
    if (stage.kind !== 'serving') return
    stage.channel.close()
    if (this.#ports.clock.now() - this.#heardAt < aliveEveryMs) stored.touch(stage.id)
    this.#ports.changed()
  }

  #pair(code: string, name: string): void {
    if (!this.#socket.mayPair) return this.close()
    const applicant: Applicant = {
      name: cleanName(name) || 'Phone',
      answer: (outcome) =>
        this.#end(
          outcome.ok
            ? { kind: 'paired', pairing: outcome.value }
            : { kind: 'refused', reason: outcome.error },
        ),
    }
    const reason = this.#ports.invitation.apply(code, applicant)
    if (reason !== null) return this.#end({ kind: 'refused', reason })
    this.#stage = { kind: 'asking', applicant }
    this.#socket.proven()
    this.#say({ kind: 'confirming', hostName: this.#ports.hostName() })
  }

  /** A revoked phone gets the proof too, so that it can learn of the revocation. */
  #prove(id: DeviceId, nonce: string): void {
    const record = this.#ports.stored.get(id)
    if (record === undefined) return this.close()
    this.#stage = { kind: 'challenged' }
    this.#say({ kind: 'proof', proof: proofOf(record.tokenHash, nonce) })
  }

  async #connect(id: DeviceId, token: string): Promise<void> {
    const { stored, guests } = this.#ports
    const record = stored.get(id)
    if (record === undefined || !isTokenOf(record.tokenHash, token))
      return this.#end({ kind: 'unknown' })
    if (record.isRevoked) return this.#end({ kind: 'revoked' })
    const saving = { kind: 'saving' } as const
    this.#stage = saving
    await stored.recordConnection(id)
    if (this.#stage !== saving) return
    const channel = guests.connect(id, {
      send: (message) => this.#socket.send(message),
      close: () => this.close(),
    })
    if (channel === null) return
    this.#stage = { kind: 'serving', id, channel }
    this.#socket.proven()
    this.#say({ kind: 'welcome', hostName: this.#ports.hostName() })
    this.#ports.changed()
  }

  #end(last: HostMessage): void {
    this.#say(last)
    this.close()
  }

  #say(message: HostMessage): void {
    if (this.#stage.kind !== 'closed') this.#socket.send(JSON.stringify(message))
  }
}
