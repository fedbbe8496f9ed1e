import { type DeviceId, newPhoneId } from '../../../../src-shared/basics/ids.ts'
import { Lock } from '../../../../src-shared/basics/lock.ts'
import { fail, type Outcome, ok } from '../../../../src-shared/basics/outcome.ts'
import { causeOf, englishOf, type Text, textField } from '../../../../src-shared/i18n/fields.ts'
import { message } from '../../../../src-shared/i18n/message.ts'
import type {
  PhoneListenerOptions,
  PhonePort,
  PhonesState,
} from '../../../../src-shared/ipc/phones.ts'
import { failWith, type Result } from '../../../core/requests/errors.ts'
import { Coalesced } from '../../../logic/scheduling/coalesce.ts'
import { type GuestHost, guestsMax, type HostingMember } from '../guest-host.ts'
import type { GuestRecord } from '../guest-table.ts'
import type { Pairing } from '../link-protocol.ts'
import { Invitation } from './invitation.ts'
import type { ListenerError, ListenerPorts, PhoneListener, StartListener } from './listener-port.ts'
import { checkName, freeName } from './phone-names.ts'
import { PhoneSession, type PhoneSocket } from './phone-session.ts'
import type { ListenerSettings, StoredPhones } from './phones-file.ts'
import { storedPorts, usualPorts } from './port-choice.ts'
import {
  busy,
  describeSaveFailure,
  fileProblem,
  full,
  neverOn,
  noCertificate,
  noSuchPhone,
  notReplaced,
} from './problems.ts'
import { hashOfToken, newToken } from './tokens.ts'

/** How often the listener looks for new addresses, or tries a busy port again. */
export const refreshEveryMs = 15_000
/** The least time between two notices to the phones that the log has grown. */
const newsGapMs = 100

export interface PhonesPorts extends ListenerPorts {
  readonly stored: StoredPhones
  readonly guests: GuestHost
  /** Absent in a command that opens a stopped device. */
  readonly startListener: StartListener | undefined
  /** The peer listener's address. Null: all. */
  readonly peerHost: string | null
  member(): Promise<HostingMember>
  name(): string
  changed(): void
  /** The user has revoked a phone, which the other members are to learn [V58]. */
  revoked?(): void
  record(event: { readonly kind: 'added' | 'removed'; readonly device: DeviceId }): void
}

/** Adds, lists and revokes a device's phones, and runs their listener while it is turned on. */
export class Phones {
  readonly #ports: PhonesPorts
  readonly #invitation: Invitation
  readonly #sessions = new Set<PhoneSession>()
  readonly #news: Coalesced
  #listener: PhoneListener | null = null
  #error: ListenerError | null = null
  #stopRefreshing: () => void = () => undefined
  readonly #lock = new Lock()
  #isClosed = false

  constructor(ports: PhonesPorts) {
    this.#ports = ports
    this.#invitation = new Invitation({
      ...ports,
      admit: (name) => this.#admit(name),
      nameOf: (id) => ports.stored.get(id)?.name,
      revoke: (id) => this.revoke(id),
    })
    this.#news = new Coalesced(ports.clock, newsGapMs, () => {
      for (const session of this.#sessions) session.announce()
    })
  }

  /** Starts the listener in the background, if it is turned on. */
  start(): void {
    void this.#inTurn(() => this.#resume())
  }

  state(): Promise<PhonesState> {
    return this.#inTurn(async () => this.#state())
  }

  /** Null: phones were never turned on. */
  async port(): Promise<PhonePort | null> {
    const listener = await this.#inTurn(async () => this.#ports.stored.listener)
    if (listener === null) return null
    const { port, proxy } = listener
    const others = await storedPorts(this.#ports.otherCollections())
    const [suggested = port] = usualPorts([port, ...others])
    return { port, hasProxy: proxy !== null, others, suggested }
  }

  /** Phone access stays on or off. */
  setPort(port: number): Result<PhonesState> {
    return this.#inTurn(async () => {
      const { listener } = this.#ports.stored
      if (listener === null) return failWith('not-now', neverOn)
      const refusal = await (listener.isOn
        ? this.#turnOn({ port })
        : this.#save({ ...listener, port }))
      this.#ports.changed()
      return refusal === null ? ok(this.#state()) : failWith('not-now', refusal)
    })
  }

  /** Of all phones that were ever added here, revoked ones too. */
  names(): readonly { readonly id: DeviceId; readonly name: string }[] {
    return this.#ports.stored.all().flatMap(({ id, name }) => (name === '' ? [] : { id, name }))
  }

  /** Turns the listener on, and shows a new code. */
  invite(options: PhoneListenerOptions = {}): Result<PhonesState> {
    return this.#inTurn(async () => {
      const refusal = await this.#turnOn(options)
      if (refusal !== null) return failWith('not-now', refusal)
      const known = this.#listAdmitted().filter(({ lastContact }) => lastContact !== null)
      if (known.length >= guestsMax) return failWith('not-now', full())
      this.#invitation.open()
      return ok(this.#state())
    })
  }

  cancel(): Promise<PhonesState> {
    return this.#inTurn(async () => {
      this.#invitation.cancel()
      return this.#state()
    })
  }

  async confirm(isAccepted: boolean): Promise<PhonesState> {
    await this.#invitation.confirm(isAccepted)
    return this.state()
  }

  async rename(id: DeviceId, typed: string): Result<PhonesState> {
    const { stored, changed } = this.#ports
    const record = stored.get(id)
    if (record?.isRevoked !== false) return failWith('unknown-device', noSuchPhone)
    const others = this.#listAdmitted().filter((other) => other.id !== id)
    const name = checkName(typed, others)
    if (!name.ok) return name
    const failure = await stored.put({ ...record, name: name.value }).then(() => null, causeOf)
    changed()
    return failure === null
      ? ok(await this.state())
      : failWith('stopped', describeSaveFailure(failure))
  }

  /** Takes effect at once, even if it cannot be saved yet. */
  async revoke(id: DeviceId): Result<PhonesState> {
    const { stored, guests, changed } = this.#ports
    if (stored.get(id) === undefined) return failWith('unknown-device', noSuchPhone)
    if (guests.isAdmitted(id)) this.#ports.record({ kind: 'removed', device: id })
    const saving = guests.revoke(id).then(() => null, causeOf)
    this.#ports.revoked?.()
    const failure = await saving
    changed()
    return failure === null
      ? ok(await this.state())
      : failWith('stopped', describeSaveFailure(failure))
  }

  /** The phones stay paired, and connect again when it is turned on. */
  turnOff(): Result<PhonesState> {
    return this.#inTurn(async () => {
      const { listener } = this.#ports.stored
      await this.#stop()
      const failure = listener?.isOn ? await this.#save({ ...listener, isOn: false }) : null
      return failure === null ? ok(this.#state()) : failWith('stopped', failure)
    })
  }

  /** The phones stay paired, and connect again once they trust the new root. */
  replaceCertificate(): Result<PhonesState> {
    return this.#inTurn(async () => {
      if (!this.#listener?.state.fingerprint) return failWith('not-now', noCertificate)
      this.#invitation.cancel()
      const failure = await this.#listener.replaceRoot().then(() => null, causeOf)
      return failure === null ? ok(this.#state()) : failWith('stopped', notReplaced(failure))
    })
  }

  /** An entry or a snapshot was applied. */
  logGrew(): void {
    if (this.#sessions.size > 0) this.#news.request()
  }

  /** The device was erased, and its certificates with it. */
  erase(): void {
    void this.#inTurn(async () => {
      await this.#stop()
      await this.#ports.stored.erase()
      this.#ports.changed()
    })
  }

  close(): Promise<void> {
    this.#isClosed = true
    this.#news.close()
    return this.#inTurn(() => this.#stop().then(() => this.#ports.stored.close()))
  }

  #state(): PhonesState {
    const connected = new Set([...this.#sessions].map(({ phoneId }) => phoneId))
    const tooOld = new Set(this.#ports.guests.listTooOld().map(({ id }) => id))
    const { asking } = this.#invitation.state
    return {
      listener: this.#listener?.state ?? null,
      ...textField('problem', fileProblem(this.#ports.stored) ?? this.#error?.message ?? null),
      ...this.#invitation.state,
      asking: asking && { ...asking, collection: this.#ports.collectionName() ?? undefined },
      phones: this.#listAdmitted().map(({ id, name, lastContact }) => {
        const phone = { id, name, lastContact, isConnected: connected.has(id) }
        return tooOld.has(id) ? { ...phone, needsUpdate: true } : phone
      }),
    }
  }

  #listAdmitted(): readonly GuestRecord[] {
    return this.#ports.stored.all().filter(({ isRevoked }) => !isRevoked)
  }

  /** Null: it listens as requested. If it cannot, it listens as before. */
  async #turnOn(options: PhoneListenerOptions): Promise<Text | null> {
    const { stored, startListener, otherCollections } = this.#ports
    if (stored.error?.kind === 'newer') return fileProblem(stored)
    if (startListener === undefined || this.#isClosed) {
      return message('phones.not-running', 'Start Quire first, so that a phone can reach it.')
    }
    const former = stored.listener
    const { proxy = former?.proxy ?? null, port = former?.port } = options
    // An address that was chosen for a proxy, or for none, is not meant for the other.
    const isSameKind = (proxy === null) === (former?.proxy === null)
    const { host = isSameKind ? (former?.host ?? null) : null } = options
    const isSame = proxy === former?.proxy && host === former.host && port === former.port
    if (isSame && this.#listener !== null) return this.#listener.refresh().then(() => null)
    // A root that phones trust is replaced only after `problem` has said what that means [V44].
    const isRootInUse = former?.proxy === null && this.#listAdmitted().length > 0
    const mayMakeRoot = !isRootInUse || this.#error?.kind === 'certificates'
    await this.#stop()
    const ports =
      port === undefined ? [...usualPorts(await storedPorts(otherCollections())), 0] : [port]
    const started = await this.#listen(startListener, { proxy, host, ports, mayMakeRoot })
    if (started.ok) return this.#save({ isOn: true, port: started.value.state.port, proxy, host })
    // Only a listener that is turned on has a problem to show.
    if (isRootInUse && started.error.kind === 'certificates') {
      await this.#save({ ...former, isOn: true })
    }
    await this.#resume()
    return started.error.message
  }

  async #resume(): Promise<void> {
    const { stored, startListener, log, changed } = this.#ports
    if (!stored.listener?.isOn || startListener === undefined || this.#isClosed) return
    if (this.#listener !== null) return // a window has invited while the notes were opening
    const { proxy, host, port } = stored.listener
    const request = { proxy, host, ports: [port], mayMakeRoot: false }
    const started = await this.#listen(startListener, request)
    if (started.ok) return
    const isNew = this.#error === null
    this.#error = started.error
    this.#refreshLater()
    if (!isNew) return
    log.warn(`guests: ${englishOf(started.error.message)}`)
    changed()
  }

  async #listen(
    start: StartListener,
    request: Pick<ListenerSettings, 'proxy' | 'host'> & { ports: number[]; mayMakeRoot: boolean },
  ): ReturnType<StartListener> {
    const { peerHost, changed } = this.#ports
    const host = request.host ?? (request.proxy === null ? peerHost : '127.0.0.1')
    const accept = (socket: PhoneSocket) => this.#accept(socket)
    const started = await start({ ...this.#ports, ...request, host, accept }).catch(
      (error: unknown) => fail({ kind: 'certificates', message: causeOf(error) } as const),
    )
    if (!started.ok) return started
    this.#listener = started.value
    this.#error = null
    this.#refreshLater()
    changed()
    return started
  }

  #refreshLater(): void {
    this.#stopRefreshing()
    this.#stopRefreshing = this.#ports.clock.after(refreshEveryMs, () => {
      void this.#inTurn(async () => {
        if (this.#error?.kind === 'port') return this.#resume()
        if (this.#listener === null) return
        this.#refreshLater()
        await this.#listener.refresh()
      })
    })
  }

  async #stop(): Promise<void> {
    const listener = this.#listener
    const wasOn = listener !== null || this.#error !== null
    this.#stopRefreshing()
    this.#invitation.cancel()
    this.#listener = null
    this.#error = null
    for (const session of [...this.#sessions]) session.close()
    await listener?.close()
    if (wasOn) this.#ports.changed()
  }

  #accept(socket: PhoneSocket): PhoneSession {
    const ports = {
      ...this.#ports,
      invitation: this.#invitation,
      hostName: this.#ports.name,
      closed: (session: PhoneSession) => this.#sessions.delete(session),
    }
    const session = new PhoneSession(ports, socket)
    this.#sessions.add(session)
    return session
  }

  /** The phone is durable here before it gets its token. If that answer is lost, the next pairing drops it. */
  async #admit(name: string): Promise<Outcome<Pairing, Text>> {
    const { guests, random } = this.#ports
    const id = newPhoneId(random)
    const token = newToken(random)
    try {
      const unused = this.#listAdmitted().filter(({ lastContact }) => lastContact === null)
      await Promise.all(unused.map((record) => guests.revoke(record.id)))
      const { selfId: hostId, identity } = await this.#ports.member()
      if (await guests.admit(id, freeName(name, this.#listAdmitted()), hashOfToken(token))) {
        this.#ports.record({ kind: 'added', device: id })
        return ok({
          id,
          token,
          hostId,
          clusterId: identity.clusterId,
          hostName: this.#ports.name(),
        })
      }
      return fail(this.#listAdmitted().length >= guestsMax ? full() : busy)
    } catch (error) {
      await guests.revoke(id).catch(() => undefined) // the table repeats its write
      return fail(describeSaveFailure(causeOf(error)))
    }
  }

  #save(listener: ListenerSettings): Promise<Text | null> {
    return this.#ports.stored.setListener(listener).then(
      () => null,
      (error: unknown) => describeSaveFailure(causeOf(error)),
    )
  }

  #inTurn<T>(work: () => Promise<T>): Promise<T> {
    const mine = this.#lock.run(work)
    mine.catch((error: unknown) => this.#ports.log.warn(`guests: ${String(error)}`))
    return mine
  }
}
