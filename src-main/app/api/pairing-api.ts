/** The calls for both sides of pairing, which share the peer port and must exclude each other. */
import type { Clock } from '../../../src-shared/base/clock.ts'
import type { DeviceId } from '../../../src-shared/base/ids.ts'
import { fail, type Outcome } from '../../../src-shared/base/outcome.ts'
import type { Random } from '../../../src-shared/base/random.ts'
import { userError } from '../../../src-shared/i18n/fields.ts'
import { message } from '../../../src-shared/i18n/message.ts'
import type { Nearby, PairingState } from '../../../src-shared/ipc/contract.ts'
import type { DiscoveryState } from '../../cluster/discovery/discovery-state.ts'
import type { Credential } from '../../identity/credential.ts'
import type { ChannelOf } from '../../net/channel.ts'
import type { Announcement } from '../../net/discovery.ts'
import type { PeerListener } from '../../net/listener.ts'
import { Hosting } from '../../pairing/hosting.ts'
import { type InvitingPorts, invite } from '../../pairing/inviting.ts'
import { Joiner } from '../../pairing/joiner.ts'
import { Listening } from '../../pairing/listening.ts'
import { hasNotes } from '../../pairing/migration/migrate-notes.ts'
import type { Log } from '../../replica/ports.ts'
import type { ApiError } from '../../requests/errors.ts'
import type { CurrentMembership } from '../membership/current-membership.ts'
import { joinGroup } from '../membership/join.ts'
import type { Membership } from '../membership/membership.ts'

export interface AddDevice {
  /** Give either `ref` (from `nearby`) or `address` ("HOST:PORT"). */
  readonly ref: string | null
  readonly address: string | null
  readonly code: string
  readonly bring: boolean
}

export interface PairingPorts {
  /** The user has named no peer port. */
  readonly isPortAutomatic: boolean
  portChanged(): void
  readonly clock: Clock
  readonly random: Random
  readonly log: Log
  readonly listener: PeerListener
  readonly channel: ChannelOf
  readonly memberships: CurrentMembership
  readonly discovery: DiscoveryState
  name(): string
  /** Whether code guessing was detected on this device; survives restarts. */
  isGuessedAt(): boolean
  guessedAt(isGuessedAt: boolean): void
  /** Emits the `pairing` event. */
  emit(state: PairingState): void
}

const beingAdded: ApiError = userError(
  'not-now',
  message(
    'pairing.busy-joining',
    'This device is joining another group right now. Try again when that is done.',
  ),
)

/** The API for both sides of pairing. Also decides when the peer port is open. */
export class PairingApi {
  readonly #ports: PairingPorts
  readonly #joiner: Joiner
  readonly #hosting: Hosting
  readonly #listening: Listening
  /** The number of typed codes and admissions in progress. */
  #adding = 0

  constructor(ports: PairingPorts) {
    this.#ports = ports
    const { clock, random, log, listener, channel, memberships, discovery, name, emit } = ports
    const announce = () => discovery.announce()
    const changed = () => {
      void this.#listening.refresh()
      announce()
    }
    const addresses = () => discovery.localAddresses()
    const member = () => memberships.current
    this.#joiner = new Joiner({
      clock,
      random,
      log,
      listener,
      name,
      addresses,
      opening: () => discovery.firewall()?.command ?? null,
      member,
      hasNotes: () => hasNotes(member()),
      isAdding: () => this.#adding > 0,
      addsAnother: () => this.#adding > 1,
      isGuessedAt: ports.isGuessedAt,
      guessedAt: ports.guessedAt,
      join: (joining) => joinGroup(memberships, joining),
      entering: () => memberships.entering,
      emit,
      changed,
    })
    this.#hosting = new Hosting({
      clock,
      random,
      listener,
      name,
      addresses,
      member,
      inviting: () => this.#inviting(member()),
      asAdding: (work) => this.#asAdding(work),
      emit,
      changed,
      isGuessedAt: ports.isGuessedAt,
      guessedAt: ports.guessedAt,
    })
    const requested = () => this.#listenCredential()
    this.#listening = new Listening({
      clock,
      log,
      listener,
      channel,
      credential: requested,
      moved: announce,
    })
  }

  /** Resumes an interrupted join, and opens the peer port if it is needed. */
  async start(): Promise<void> {
    this.#joiner.resume()
    await this.#listening.refresh()
    // The test at startup sees only loopback, so another program may hold the port on the network after all.
    if (this.expectsPeers && !this.#listening.isOpen && this.#ports.isPortAutomatic)
      await this.#movePort()
  }

  /** False if no port can be opened. */
  async #movePort(): Promise<boolean> {
    this.#ports.listener.forgetPort()
    if (!(await this.#listening.hurry())) return false
    this.#ports.portChanged()
    return true
  }

  /** The peer port is open, or should be. */
  get expectsPeers(): boolean {
    return this.#listening.isOpen || this.#listenCredential() !== null
  }

  /** Invalidates all pairing codes. */
  stop(): void {
    this.#hosting.close()
    this.#joiner.close()
  }

  /** Call last: the goodbye messages to members need the port. */
  closePort(): Promise<void> {
    return this.#listening.close()
  }

  /** Checks again whether the peer port should be open. */
  refresh(): void {
    void this.#listening.refresh()
  }

  /** Null while the listener is closed. */
  get port(): number | null {
    return this.#listening.isOpen ? this.#ports.listener.port : null
  }

  /** This device's discovery announcement; null while it is not listening. */
  announced(): Pick<Announcement, 'name' | 'state'> | null {
    if (!this.#listening.isOpen) return null
    const isHost = this.#hosting.isWaiting
    const state = this.#joiner.isWaiting ? 'waiting' : isHost ? 'host' : 'other'
    return { name: this.#ports.name(), state }
  }

  async nearby(): Promise<readonly Nearby[]> {
    await this.#ports.memberships.settled()
    await this.#ports.discovery.search()
    return this.#ports.discovery.joinableDevices()
  }

  async state(): Promise<PairingState> {
    return this.#hosting.state.state === 'closed' ? this.#joiner.state : this.#hosting.state
  }

  /** Shows a code, with which a member adds this device. */
  async open(): Promise<Outcome<PairingState, ApiError>> {
    await this.#ports.memberships.settled()
    this.#hosting.close()
    return this.#listenFor(() => this.#joiner.open())
  }

  /** Opens the port for a code that is shown, or withdraws the code. */
  async #listenFor(
    open: () => Outcome<PairingState, ApiError>,
  ): Promise<Outcome<PairingState, ApiError>> {
    const opened = open()
    if (!opened.ok || (await this.#listening.hurry())) return opened
    // The port was free at the start, but was not held since. Nobody looks for a device that is alone, so any other will do.
    if (this.#ports.isPortAutomatic && this.#ports.memberships.current.isAlone()) {
      if (await this.#movePort()) {
        // A code is shown with its address, and has a key of its own.
        const reopened = open()
        if (!reopened.ok || (await this.#listening.hurry())) return reopened
      }
    }
    this.stop()
    const at = this.#ports.listener.addresses[0] ?? ''
    return fail(
      userError(
        'not-now',
        message(
          'pairing.port-taken',
          'Another program is using the port at {address}. Quit it and try again.',
          { address: at },
        ),
      ),
    )
  }

  async close(): Promise<PairingState> {
    this.stop()
    return this.state()
  }

  /** Shows a code on a member, for a new device that cannot be reached; `respond` admits the device that entered it. */
  async host(): Promise<Outcome<PairingState, ApiError>> {
    const error = (await this.#ports.memberships.settled()).self.writeBlocker()
    if (error !== null) return fail(error)
    if (this.#joiner.close().state === 'joining') return fail(beingAdded)
    return this.#listenFor(() => this.#hosting.open())
  }

  async respond(isWelcome: boolean): Promise<PairingState> {
    return this.#hosting.respond(isWelcome)
  }

  /**
   * Pairs with the device at `ref` (from `nearby`) or at an address. Resolves when its addition is committed. If that device shows
   * its code as a member (see `host`), this one joins it instead.
   */
  async add(request: AddDevice): Promise<Outcome<{ readonly deviceId: DeviceId }, ApiError>> {
    const { discovery } = this.#ports
    if (discovery.isDiscovering) await discovery.search()
    const member = await this.#ports.memberships.settled()
    // A device that its group rejects may still type a member's code; `invite` refuses it any other.
    const isRejected = (member.self.isRemoved || member.self.isFenced) && !member.self.isLeaving
    const error = isRejected ? null : member.self.writeBlocker()
    if (error !== null) return fail(error)
    const addresses = this.#ports.discovery.addressesOf(request)
    if (!addresses.ok) return addresses
    return this.#asAdding(() => this.#invite(member, request, addresses.value))
  }

  /** While `work` runs, nobody else can add this device. */
  async #asAdding<T>(work: () => Promise<Outcome<T, ApiError>>): Promise<Outcome<T, ApiError>> {
    this.#adding += 1
    try {
      const busy = await this.#addBlocker()
      return busy === null ? await work() : fail(busy)
    } finally {
      this.#adding -= 1
    }
  }

  /** A device that is joining another group would leave the new member behind. An unanswered join is abandoned instead. */
  async #addBlocker(): Promise<ApiError | null> {
    const { memberships } = this.#ports
    const { entering } = memberships
    const hasResponded = entering !== null && entering.member.self.leaderId !== null
    if (this.#joiner.state.state === 'joining' || hasResponded) return beingAdded
    if (entering !== null) await memberships.abandonJoin()
    return null
  }

  #invite(member: Membership, { code, bring }: AddDevice, addresses: readonly string[]) {
    const discoveredName = this.#ports.discovery.nameAt(addresses)
    return invite(this.#inviting(member), { addresses, code, bring, discoveredName })
  }

  #inviting(member: Membership): InvitingPorts {
    const { clock, random, log, listener, channel, memberships, name } = this.#ports
    return {
      clock,
      random,
      log,
      channel,
      member,
      name: name(),
      addresses: listener.addresses,
      parent: memberships.parent,
      enter: (entry) => {
        this.#hosting.close()
        return this.#joiner.enter(entry)
      },
    }
  }

  /** The credential to listen with: the pairing's while a code is shown, else the member's. Null: no peer is expected. */
  #listenCredential(): Credential | null {
    if (this.#joiner.credential !== null) return this.#joiner.credential
    const { current, entering } = this.#ports.memberships
    const { identity, roster } = current
    const { isRemoved, isSilent } = current.self
    const isAlone = roster.memberIds().length <= 1 && !isRemoved
    if (!isSilent && (!isAlone || this.#hosting.needsPort)) return identity.credential
    return entering?.member.identity.credential ?? null
  }
}
