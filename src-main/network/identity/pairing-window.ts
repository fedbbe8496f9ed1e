import type { Clock } from '../../../src-shared/basics/clock.ts'
import type { Outcome } from '../../../src-shared/basics/outcome.ts'
import type { Random } from '../../../src-shared/basics/random.ts'
import { englishOf, type Text } from '../../../src-shared/i18n/fields.ts'
import {
  describeUnfinishedJoin,
  pairingErrorMessages,
  updateFirst,
  wrongInvitation,
} from './error-messages.ts'
import { Turns } from './fair-turns.ts'
import { sendInvitation } from './pair-with.ts'
import {
  type CodeCheck,
  codeDigits,
  type Host,
  type Invitation,
  type JoinerInfo,
  type JoinRequest,
  joiningMs,
  longCodeDigits,
  longTryMs,
  type PairingErrorKind,
  type PairingLink,
  type PairingWindowState,
  type PendingJoin,
  provenMs,
  type Relinker,
  type Side,
  stepMs,
  triesMax,
  windowMs,
} from './pairing.ts'
import { PairingSession } from './pairing-session.ts'
import { isFromOldRelease } from './releases.ts'

export interface OpenPairing {
  readonly random: Random
  readonly clock: Clock
  readonly check: CodeCheck
  /** Pin of this device's key. */
  readonly pin: string
  /** The code before this one was used up by wrong tries. */
  readonly isLong: boolean
  /** Why this device cannot be added now, shown to the other device's user; null if it can. The code stays valid. */
  readonly pairingBlocker: () => string | null
  /** Describes this device after a correct code. The id must stay the same while the window is open. */
  readonly describe: () => JoinerInfo
  /** Our addition is committed or queued: start the new membership. The error is for the person at the member. */
  readonly join: (invitation: Invitation, host: Host) => Promise<Outcome<null, Text>>
  /** Another member of this device's group has typed the code. After an error, which is for its user, the code stays valid. */
  readonly relink?: (host: Host, from: Relinker) => Promise<Outcome<null, Text>>
  /** A join that fails because this device quits is not reported: the host would remove it, and it continues at the next start. */
  isQuitting?(): boolean
  readonly changed: (state: PairingWindowState) => void
  /** Set only on a member that admits others: handles a join request after a correct code. Resolves when the exchange ends. */
  readonly admit?: (request: PendingJoin) => Promise<void>
}

/**
 * The side that shows the code. A code is valid for two minutes and for one use. It fails closed: any deviation from the
 * protocol counts against a short code or invalidates it. A long code allows any number of tries, at a limited rate.
 */
export class PairingWindow {
  readonly #options: OpenPairing
  readonly #code: string
  readonly #expiresAt: string
  readonly #stopExpiry: () => void
  readonly #sessions = new Set<PairingSession>()
  readonly #turns: Turns
  #state: PairingWindowState
  /** Incremented when a try starts, decremented if its code was correct. */
  #tries = 0
  /** Hosts whose tries count. */
  readonly #hosts = new Set<string>()
  /** Exchanges that are being checked, or had the correct code and wait for the confirmation. */
  readonly #current = new Set<PairingSession>()
  #isPastTime = false
  #outdated: string | null = null
  #postponedBy: Side | undefined

  /** The code is valid from now on. */
  constructor(options: OpenPairing) {
    this.#options = options
    const { random, clock } = options
    this.#turns = new Turns(clock, longTryMs)
    const digits = options.isLong ? longCodeDigits : codeDigits
    this.#code = Array.from({ length: digits }, () => random.below(10)).join('')
    this.#expiresAt = new Date(Date.parse(clock.wall()) + windowMs).toISOString()
    this.#state = this.#waiting()
    this.#stopExpiry = clock.after(windowMs, () => {
      this.#isPastTime = true
      // An exchange that started in time may finish.
      if (this.#state.kind === 'waiting' && this.#current.size === 0) {
        this.#become({ kind: 'expired' })
      }
    })
  }

  /** Whether an attacker may be guessing, so that the next code must be a long one. */
  get isGuessedAt(): boolean {
    return this.#state.kind === 'burnt' || (this.#options.isLong && this.#tries > 0)
  }

  get state(): PairingWindowState {
    return this.#state
  }

  accept(link: PairingLink): void {
    const session = new PairingSession(link, this.#options.clock)
    this.#sessions.add(session)
    void this.#serve(session).finally(() => {
      this.#current.delete(session)
      this.#sessions.delete(session)
      this.#settleWaiting()
      session.close()
    })
  }

  /** The user closed the window. A confirmed join continues: the code is spent and the member relies on us. */
  close(): void {
    if (this.#state.kind === 'waiting') this.#become({ kind: 'closed' })
  }

  async #serve(session: PairingSession): Promise<void> {
    const attempt = await session.next(stepMs)
    if (!attempt.ok || attempt.value.kind !== 'try') return
    const host = hostOf(session)
    if (this.#options.isLong) await this.#turns.next(host, session.closed)
    if (session.isOver) return // it has learned nothing, and may not have waited for its turn
    const error = this.#pairingBlocker()
    if (error !== null) return this.#reject(session, error)
    // Count before responding, so that disconnecting after our share costs a try like a wrong guess.
    this.#tries += 1
    const wasWrong = this.#hosts.has(host)
    this.#hosts.add(host)
    this.#current.add(session)
    this.#notify()
    const { check, pin } = this.#options
    const responder = check.responder(this.#code, {
      typedPin: session.link.pin,
      shownPin: pin,
      exported: (label, length) => session.link.exported(label, length),
    })
    const share = responder.respond(attempt.value.share)
    if (share === null) return this.#reject(session, 'wrong-code')
    session.send({ kind: 'share', share })
    const response = await session.next(stepMs)
    if (!response.ok || response.value.kind !== 'proof') return
    const proof = responder.check(response.value.proof)
    if (proof === null) return this.#reject(session, 'wrong-code')
    this.#tries -= 1 // A correct code does not use up a try.
    if (!wasWrong) this.#hosts.delete(host)
    session.link.proven()
    this.#notify()
    if (this.#rejectIfBlocked(session)) return
    const joiner = this.#options.describe()
    session.send({ kind: 'welcome', proof, joiner, keepAlive: true })
    await this.#awaitConfirmation(session, joiner)
  }

  async #awaitConfirmation(session: PairingSession, joiner: JoinerInfo): Promise<void> {
    const response = await session.next(provenMs)
    if (!response.ok || this.#rejectIfBlocked(session)) return
    if (response.value.kind === 'abandon') {
      this.#postponedBy = response.value.from
      return this.#notify()
    }
    const { admit } = this.#options
    if (response.value.kind === 'join-request' && admit !== undefined) {
      const {
        joiner: { name, version },
        keepAlive,
      } = response.value
      if (isFromOldRelease({ version, keepAlive })) return this.#rejectOldRelease(session, name)
      session.keepAlive()
      return this.#onJoinRequest(session, response.value, admit)
    }
    if (admit !== undefined) return
    if (response.value.kind === 'linked') return this.#onLinked(session, response.value)
    if (response.value.kind !== 'confirm') return
    const { host } = response.value
    this.#become({ kind: 'joining', host })
    session.send({ kind: 'confirmed' })
    const invited = await session.next(joiningMs)
    if (!invited.ok || invited.value.kind !== 'invitation') {
      return this.#become({ kind: 'failed', reason: describeUnfinishedJoin(host.name) })
    }
    await this.#join(session, { host, joiner, invitation: invited.value.invitation })
  }

  /** The code stays valid, so that it can be typed again after the update. */
  #rejectOldRelease(session: PairingSession, name: string): void {
    this.#outdated = name
    this.#reject(session, 'not-allowed', updateFirst(name).text)
    this.#notify()
  }

  async #onLinked(
    session: PairingSession,
    { host, from }: { readonly host: Host; readonly from?: Relinker | undefined },
  ): Promise<void> {
    const { relink } = this.#options
    if (from !== undefined && relink !== undefined) {
      const relinked = await relink(host, from)
      if (!relinked.ok) return this.#reject(session, 'not-allowed', englishOf(relinked.error))
      session.send({ kind: 'confirmed' })
      // The state change may close the port, so first wait until the peer has read that and disconnects.
      await session.next(stepMs)
    }
    if (this.#state.kind === 'waiting') this.#become({ kind: 'linked', host })
  }

  async #onJoinRequest(
    session: PairingSession,
    { joiner, bring }: JoinRequest,
    admit: NonNullable<OpenPairing['admit']>,
  ): Promise<void> {
    // The joiner must join with the key that it proved on this connection.
    if (joiner.pin !== session.link.pin) return this.#reject(session, 'malformed')
    this.#become({ kind: 'asked', joiner })
    await admit({
      joiner,
      bring,
      closed: session.closed,
      complete: (invitation) => sendInvitation(session, invitation),
      linked: (host) => session.send({ kind: 'linked', host }),
      reject: (message) => this.#reject(session, 'not-allowed', message),
    })
  }

  async #join(
    session: PairingSession,
    proven: { host: Host; joiner: JoinerInfo; invitation: Invitation },
  ): Promise<void> {
    const { host, joiner, invitation } = proven
    if (invitation.id !== joiner.id || invitation.bring !== host.bring) {
      this.#become({ kind: 'failed', reason: wrongInvitation(host.name) })
      return this.#reject(session, 'malformed')
    }
    const joined = await this.#options.join(invitation, host)
    if (joined.ok) {
      this.#become({ kind: invitation.queueToken === undefined ? 'joined' : 'queued', host })
      session.send({ kind: 'joined' })
      return
    }
    if (this.#options.isQuitting?.()) return session.close()
    this.#reject(session, 'failed', englishOf(joined.error))
    // The state change may close the port, so first wait until the peer has read the error and disconnects.
    await session.next(stepMs)
    this.#become({ kind: 'failed', reason: joined.error })
  }

  /** After a correct code: tells the peer the reason if pairing is not possible now. */
  #rejectIfBlocked(session: PairingSession): boolean {
    if (this.#state.kind !== 'waiting') {
      this.#reject(session, this.#pairingBlocker() ?? 'closed')
      return true
    }
    const reason = this.#options.pairingBlocker()
    if (reason !== null) this.#reject(session, 'not-allowed', reason)
    return reason !== null
  }

  /** Why no try is allowed now; null if one is. */
  #pairingBlocker(): PairingErrorKind | null {
    switch (this.#state.kind) {
      case 'waiting':
        // Only exchanges that began in time keep the code waiting.
        if (this.#isPastTime) return 'expired'
        // All remaining tries are in progress, and one of them may still succeed.
        return this.#triesLeft() === 0 ? 'busy' : null
      case 'joining':
      case 'asked':
        return 'busy'
      case 'burnt':
      case 'expired':
        return this.#state.kind
      default:
        return 'closed'
    }
  }

  #reject(
    session: PairingSession,
    error: PairingErrorKind,
    text = pairingErrorMessages[error].text,
  ): void {
    const triesLeft = error === 'wrong-code' ? this.#triesLeft() : null
    session.send({ kind: 'refused', refused: error, message: text, triesLeft })
  }

  /** Null: wrong tries do not use the code up. */
  #triesLeft(): number | null {
    return this.#options.isLong ? null : triesMax - this.#tries
  }

  /** After an exchange that did not spend the code: checks whether the code is burnt or expired. */
  #settleWaiting(): void {
    if (this.#state.kind !== 'waiting' || this.#current.size > 0) return
    if (this.#triesLeft() === 0) this.#become({ kind: 'burnt', hosts: [...this.#hosts].sort() })
    else if (this.#isPastTime) this.#become({ kind: 'expired' })
  }

  #waiting(): PairingWindowState {
    const triesLeft = this.#triesLeft()
    const outdated = this.#outdated === null ? {} : { outdated: this.#outdated }
    const postponed = this.#postponedBy && { postponedBy: this.#postponedBy }
    const expiresAt = this.#expiresAt
    return { kind: 'waiting', code: this.#code, expiresAt, triesLeft, ...outdated, ...postponed }
  }

  #notify(): void {
    if (this.#state.kind === 'waiting') this.#become(this.#waiting())
  }

  #become(state: PairingWindowState): void {
    this.#state = state
    if (state.kind !== 'waiting') this.#stopExpiry()
    if (state.kind === 'closed' || state.kind === 'burnt' || state.kind === 'expired') {
      for (const session of this.#sessions) {
        if (!this.#current.has(session)) session.close()
      }
    }
    this.#options.changed(state)
  }
}

function hostOf({ link: { address } }: PairingSession): string {
  return address.slice(0, address.lastIndexOf(':'))
}
