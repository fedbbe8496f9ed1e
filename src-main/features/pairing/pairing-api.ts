/** The calls for both sides of pairing, which share the peer port and must exclude each other. */

import { fail, type Outcome, ok } from '../../../src-shared/base/outcome.ts'
import { type Text, userError } from '../../../src-shared/i18n/fields.ts'
import { message } from '../../../src-shared/i18n/message.ts'
import type { Nearby, PairingState } from '../../../src-shared/ipc/devices.ts'
import type { DiscoveryState } from '../../core/cluster/discovery/discovery-state.ts'
import type { LocalMember } from '../../core/cluster/local-member.ts'
import { type ApiError, failWith, type Result } from '../../core/requests/errors.ts'
import type { Credential } from '../../network/identity/credential.ts'
import type { Announcement } from '../../network/mdns/discovery.ts'
import type { ChannelOf } from '../../network/transport/channel.ts'
import type { CodePorts } from './code-ports.ts'
import { Hosting } from './hosting.ts'
import { type Added, type InvitingPorts, invite } from './inviting.ts'
import { Joiner } from './joiner.ts'
import { Listening } from './listening.ts'
import { hasNotes } from './migration/migrate-notes.ts'
import type { NewGroup } from './migration/new-group.ts'
import type { Entering, Joining, PairingMember } from './pairing-member.ts'

export interface AddDevice {
  /** Give either `ref` (from `nearby`) or `address` ("HOST:PORT"). */
  readonly ref: string | null
  readonly address: string | null
  readonly code: string
  readonly bring: boolean
}

type Member = PairingMember &
  Pick<NewGroup, 'machine' | 'documents'> & { readonly self: LocalMember; isAlone(): boolean }

interface Memberships extends Pick<InvitingPorts, 'parent'> {
  readonly current: Member
  readonly entering: (Entering & { readonly member: Member }) | null
  /** Waits while another membership takes over. */
  settled(): Promise<Member>
  abandonJoin(): Promise<void>
}

export interface PairingPorts extends Omit<CodePorts, 'addresses' | 'member' | 'changed'> {
  /** The user has named no peer port. */
  readonly isPortAutomatic: boolean
  portChanged(): void
  readonly channel: ChannelOf
  readonly memberships: Memberships
  join(joining: Joining): Promise<Outcome<null, Text>>
  readonly discovery: DiscoveryState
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
    const { memberships, discovery } = ports
    const member = () => memberships.current
    const shared: CodePorts = {
      ...ports,
      member,
      addresses: () => discovery.localAddresses(),
      changed: () => {
        this.refresh()
        discovery.announce()
      },
    }
    this.#joiner = new Joiner({
      ...shared,
      firewallCommand: () => discovery.firewall()?.command ?? null,
      hasNotes: () => hasNotes(member()),
      isAdding: () => this.#adding > 0,
      addsAnother: () => this.#adding > 1,
      join: ports.join,
      entering: () => memberships.entering,
    })
    this.#hosting = new Hosting({
      ...shared,
      inviting: () => this.#inviting(member()),
      asAdding: (work) => this.#asAdding(work),
    })
    this.#listening = new Listening({
      ...ports,
      credential: () => this.#listenCredential(),
      moved: () => discovery.announce(),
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

  /** This device is being added to a group. */
  get isJoining(): boolean {
    return this.#joiner.state.state === 'joining'
  }

  async state(): Promise<PairingState> {
    return this.#hosting.state.state === 'closed' ? this.#joiner.state : this.#hosting.state
  }

  /** Shows a code, with which a member adds this device. */
  async open(): Result<PairingState> {
    await this.#ports.memberships.settled()
    this.#hosting.close()
    return this.#listenFor(() => this.#joiner.open())
  }

  /** Opens the port for a code that is shown, or withdraws the code. */
  async #listenFor(open: () => Outcome<PairingState, ApiError>): Result<PairingState> {
    const opened = open()
    if (!opened.ok) return opened
    const isListening = await this.#listening.hurry()
    // The code was on the screen meanwhile, and may have been hidden or replaced.
    const now = await this.state()
    if (isListening || now.code !== opened.value.code) return ok(now)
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
    return failWith(
      'not-now',
      message(
        'pairing.port-taken',
        'Another program is using the port at {address}. Quit it and try again.',
        { address: at },
      ),
    )
  }

  async close(): Promise<PairingState> {
    this.stop()
    return this.state()
  }

  /** Shows a code on a member, for a new device that cannot be reached; `respond` admits the device that entered it. */
  async host(): Result<PairingState> {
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
  async add({ ref, address, code, bring }: AddDevice): Promise<Added> {
    const { discovery } = this.#ports
    if (discovery.isDiscovering) await discovery.search()
    const member = await this.#ports.memberships.settled()
    // A device that its group rejects may still type a member's code; `invite` refuses it any other.
    const isRejected = (member.self.isRemoved || member.self.isFenced) && !member.self.isLeaving
    const error = isRejected ? null : member.self.writeBlocker()
    if (error !== null) return fail(error)
    const found = discovery.addressesOf(ref, address)
    if (!found.ok) return found
    const addresses = found.value
    return this.#asAdding(() => {
      const discoveredName = discovery.nameAt(addresses)
      return invite(this.#inviting(member), { addresses, code, bring, discoveredName })
    })
  }

  /** While `work` runs, nobody else can add this device. */
  async #asAdding<T>(work: () => Result<T>): Result<T> {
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

  #inviting(member: Member): InvitingPorts {
    const { listener, memberships, name } = this.#ports
    return {
      ...this.#ports,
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
