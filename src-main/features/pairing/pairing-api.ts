/** The calls for both sides of pairing, which share the peer port and must exclude each other. */

import { fail, type Outcome, ok } from '../../../src-shared/basics/outcome.ts'
import { sentences, type Text, textField, userError } from '../../../src-shared/i18n/fields.ts'
import { message } from '../../../src-shared/i18n/message.ts'
import type { Nearby, PairingState } from '../../../src-shared/ipc/devices.ts'
import type { DiscoveryState } from '../../core/cluster/discovery/discovery-state.ts'
import type { LocalMember } from '../../core/cluster/local-member.ts'
import { type ApiError, failWith, type Result } from '../../core/requests/errors.ts'
import type { Credential } from '../../network/identity/credential.ts'
import { cleanName } from '../../network/identity/name.ts'
import type { Side } from '../../network/identity/pairing.ts'
import type { Announcement } from '../../network/mdns/discovery.ts'
import type { ChannelOf } from '../../network/transport/channel.ts'
import { type AddResult, Attempt, WindowAttempts } from './attempt.ts'
import type { NewGroup } from './bringing/groups.ts'
import type { CodePorts } from './code-ports.ts'
import { Hosting } from './hosting.ts'
import { type AddChoices, type InvitingPorts, invite } from './inviting.ts'
import { stillQueuedMessage } from './join-messages.ts'
import { Joiner } from './joiner.ts'
import { hasNotes } from './joiner-info.ts'
import { Listening, type PortChoice } from './listening.ts'
import type { ActiveJoin, JoinRequest, PairingMember } from './pairing-member.ts'
import { AdditionQueue, type AdditionQueuePorts } from './queue/addition-queue.ts'
import { joinerObstacle, Stalls } from './stalls.ts'

export interface AddDevice extends AddChoices {
  /** Give either `ref` (from `nearby`) or `address` ("HOST:PORT"). */
  readonly ref: string | null
  readonly address: string | null
}

type Member = PairingMember &
  Pick<NewGroup, 'machine' | 'documents'> & { readonly self: LocalMember; isAlone(): boolean }

interface Memberships extends Pick<InvitingPorts, 'parent'> {
  readonly current: Member
  /** The membership that is catching up with a new group beside the current one; null if no join is in progress. */
  readonly entering: (ActiveJoin & { readonly member: Member }) | null
  /** Resolves to the current membership, after any switch to another has finished. */
  settled(): Promise<Member>
  readonly isSwitching: boolean
  readonly isClosed: boolean
  abandonJoin(): Promise<void>
}

export interface PairingPorts
  extends Omit<CodePorts, 'addresses' | 'member' | 'onChange' | 'side'>,
    Pick<AdditionQueuePorts, 'disk' | 'onQueueChange' | 'redirectJoin'>,
    PortChoice {
  readonly version: string
  /** Null: the collection has no name. */
  collectionName(): string | null
  readonly channel: ChannelOf
  readonly memberships: Memberships
  join(joining: JoinRequest): Promise<Outcome<null, Text>>
  recover(): Promise<Outcome<unknown, Text>>
  readonly discovery: DiscoveryState
}

const beingAdded: ApiError = userError(
  'not-now',
  message(
    'pairing.busy-joining',
    'This device is joining another group right now. Try again when that is done.',
  ),
)

/** Passes each call to the joining or the adding side, and chooses the key for the peer port. */
export class PairingApi {
  readonly queue: AdditionQueue
  readonly attempts = new WindowAttempts()
  readonly #ports: PairingPorts
  readonly #joiner: Joiner
  readonly #hosting: Hosting
  readonly #listening: Listening
  readonly #stalls: Stalls
  /** The number of typed codes and admissions in progress. */
  #additionCount = 0

  constructor(ports: PairingPorts) {
    this.#ports = ports
    const { memberships, discovery } = ports
    const member = () => memberships.current
    this.#stalls = new Stalls(ports.clock, () => ports.emit(this.state()))
    const shared: CodePorts = {
      ...ports,
      emit: (state) => ports.emit(this.#withStall(state)),
      member,
      side: () => this.#side(),
      addresses: () => discovery.shownAddresses(),
      onChange: () => {
        this.refresh()
        discovery.announce()
      },
    }
    this.queue = new AdditionQueue({
      ...ports,
      redirectJoin: (...request) => this.#joiner.whileRedirecting(ports.redirectJoin(...request)),
      onQueueChange: () => {
        ports.onQueueChange()
        shared.onChange()
      },
    })
    this.#joiner = new Joiner({
      ...shared,
      queue: this.queue,
      firewallCommand: () => discovery.firewall()?.command ?? null,
      hasNotes: () => hasNotes(member()),
      isQuitting: () => memberships.isClosed,
      isAdding: () => this.#additionCount > 0,
      hasSecondAddition: () => this.#additionCount > 1,
      join: (request) => this.#join(request),
      activeJoin: () => memberships.entering,
    })
    this.#hosting = new Hosting({
      ...shared,
      invitingPorts: () => this.#invitingPorts(member(), new Attempt()),
      runAddition: (work) => this.#runAddition(work),
    })
    this.#listening = new Listening({
      ...ports,
      credential: () => this.#listenCredential(),
      onChange: () => discovery.announce(),
    })
  }

  /** Resumes an interrupted join, and opens the peer port if it is needed. */
  async start(): Promise<void> {
    await this.queue.start()
    this.#joiner.resume()
    await this.#listening.start()
  }

  /** The peer port is open, or should be. */
  get expectsPeers(): boolean {
    return this.#listening.expectsPeers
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
  announcement(): Pick<Announcement, 'name' | 'state'> | null {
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

  state(): PairingState {
    const isHosting = this.#hosting.state.state !== 'closed'
    return this.#withStall(isHosting ? this.#hosting.state : this.#joiner.state)
  }

  #withStall(state: PairingState): PairingState {
    const stall = this.#stalls.current
    return stall === null ? state : { ...state, ...textField('stall', stall) }
  }

  async #join(request: JoinRequest): Promise<Outcome<null, Text>> {
    const { memberships, join } = this.#ports
    const { result, stall } = await this.#stalls.watch(join(request), () => {
      const { entering, isSwitching } = memberships
      return entering === null || isSwitching ? null : joinerObstacle(entering.member, request.host)
    })
    if (!result.ok) return fail(sentences(result.error, stall))
    await this.queue.dismissEnded(null)
    return result
  }

  /** Shows a code, with which a member adds this device. */
  async open(): Result<PairingState> {
    await this.#ports.memberships.settled()
    this.#hosting.close()
    return this.#listenFor(() => this.#joiner.open())
  }

  /** Shows a code with `open`, and opens the peer port for it. Withdraws the code if no port can be opened. */
  async #listenFor(open: () => Outcome<PairingState, ApiError>): Result<PairingState> {
    const opened = open()
    if (!opened.ok) return opened
    const isListening = await this.#listening.refreshNow()
    // The code was on the screen meanwhile, and may have been hidden or replaced.
    const now = this.state()
    if (isListening || now.code !== opened.value.code) return ok(now)
    // Another program has taken the port since startup. A device without peers can switch ports, because nobody relies on its address.
    if (this.#ports.memberships.current.isAlone() && (await this.#listening.switchPort())) {
      // The address that is shown with the code has changed, so show a new code. Its new key needs the port to be reopened.
      const reopened = open()
      if (!reopened.ok || (await this.#listening.refreshNow())) return reopened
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
  async host(mayQueue = false): Result<PairingState> {
    const error = (await this.#ports.memberships.settled()).self.groupBlocker()
    if (error !== null) return fail(error)
    if (this.#joiner.close().state === 'joining') return fail(beingAdded)
    return this.#listenFor(() => this.#hosting.open(mayQueue))
  }

  async respond(isApproved: boolean): Promise<PairingState> {
    return this.#hosting.respond(isApproved)
  }

  /**
   * Pairs with the device at `ref` (from `nearby`) or at an address. Resolves when its addition is committed. If that device shows
   * its code as a member (see `host`), this one joins it instead. `signal` cancels it [E48].
   */
  add(request: AddDevice, signal?: AbortSignal): Promise<AddResult> {
    const attempt = new Attempt(signal)
    return attempt.race(this.#add(request, attempt))
  }

  async #add(request: AddDevice, attempt: Attempt): Promise<AddResult> {
    const { ref, address, ...choices } = request
    const { discovery } = this.#ports
    if (discovery.isDiscovering) await discovery.search()
    const member = await this.#ports.memberships.settled()
    // A removed or fenced device may still type a member's code to join again. `invite` keeps it from adding a device.
    const isRejected = (member.self.isRemoved || member.self.isFenced) && !member.self.isLeaving
    const error = isRejected ? null : member.self.groupBlocker()
    if (error !== null) return fail(error)
    const found = discovery.addressesOf(ref, address)
    if (!found.ok) return found
    const addresses = found.value
    return this.#runAddition(async () => {
      await this.#listening.replaceTakenPort()
      const discoveredName = discovery.nameAt(addresses)
      return invite(this.#invitingPorts(member, attempt), { ...choices, addresses, discoveredName })
    })
  }

  /** While `work` runs, nobody else can add this device. */
  async #runAddition<T>(work: () => Result<T>): Result<T> {
    this.#additionCount += 1
    try {
      const busy = await this.#addBlocker()
      return busy === null ? await work() : fail(busy)
    } finally {
      this.#additionCount -= 1
    }
  }

  /**
   * Why this device may not add another, or null. If it is joining another group, it would leave the new member behind. A join in which
   * no leader has responded is abandoned instead, unless it is queued.
   */
  async #addBlocker(): Promise<ApiError | null> {
    const { memberships } = this.#ports
    const { entering } = memberships
    const hasResponded = entering !== null && entering.member.self.leaderId !== null
    if (this.#joiner.state.state === 'joining' || hasResponded) return beingAdded
    const { awaitedHost } = this.queue
    if (awaitedHost !== null) return userError('not-now', stillQueuedMessage(awaitedHost))
    if (entering !== null) await memberships.abandonJoin()
    return null
  }

  /** Cleaned as the other side cleans it, so that equal names stay equal. */
  #side(): Side {
    const collection = cleanName(this.#ports.collectionName() ?? '')
    const { name, version } = this.#ports
    return { name: name(), version, ...(collection !== '' && { collection }) }
  }

  #invitingPorts(member: Member, attempt: Attempt): InvitingPorts {
    const { listener, memberships } = this.#ports
    return {
      ...this.#ports,
      member,
      attempt,
      queue: this.queue,
      stalls: this.#stalls,
      side: this.#side(),
      addresses: listener.advertised,
      parent: memberships.parent,
      joinByCode: (entry) => {
        this.#hosting.close()
        return this.#joiner.joinByCode(entry)
      },
      recoverAndInvite: async (request) => {
        const recovered = await this.#ports.recover()
        if (!recovered.ok) return failWith('not-now', recovered.error)
        return invite(this.#invitingPorts(memberships.current, attempt), {
          ...request,
          recover: false,
        })
      },
    }
  }

  /** The credential to listen with: the pairing's while a code is shown, else the member's. Null: no peer is expected. */
  #listenCredential(): Credential | null {
    if (this.#joiner.credential !== null) return this.#joiner.credential
    const { current, entering } = this.#ports.memberships
    if (entering !== null && this.queue.awaitedHost !== null)
      return entering.member.identity.credential
    const { identity, roster } = current
    const { isRemoved, isSilent } = current.self
    const isAlone = roster.memberIds().length <= 1 && !isRemoved
    if (!isSilent && (!isAlone || this.#hosting.needsPort || this.queue.needsPort))
      return identity.credential
    return entering?.member.identity.credential ?? null
  }
}
