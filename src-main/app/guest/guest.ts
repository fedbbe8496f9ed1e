import { assert } from '../../../src-shared/basics/assert.ts'
import { type DeviceId, type NoteId, newDeviceId } from '../../../src-shared/basics/ids.ts'
import { fail, type Outcome, ok } from '../../../src-shared/basics/outcome.ts'
import type { GuestBadge } from '../../../src-shared/ipc/guest.ts'
import { removeFiles } from '../../core/data-dir/layout.ts'
import type { RecoverError } from '../../core/data-dir/recover-errors.ts'
import { badgeOf } from '../../features/guests/badge.ts'
import {
  carryingRequests,
  erasedRequest,
  type Greeting,
  greetingSchema,
  helloRequest,
  notAllowed,
  notNow,
} from '../../features/guests/protocol.ts'
import {
  type MessageSocket,
  RequestChannel,
  type SocketListener,
} from '../../features/guests/request-channel.ts'
import { commandVersion } from '../../logic/replicated/command-codec.ts'
import type { PeerReply } from '../../network/transport/peer-requests.ts'
import { isTransient } from '../../storage/disk/durable.ts'
import { appVersion } from '../version.ts'
import { findGuest, otherDir, type StoredGuest, writeGuest } from './guest-file.ts'
import type { GuestMembership } from './guest-membership.ts'
import {
  dropSurplus,
  type GuestPorts,
  type GuestWiring,
  openEmpty,
  openStored,
} from './guest-storage.ts'
import { logCopyOf, Move, servedCopy, type Target } from './move.ts'
import { hostReplaced, KeptStanding, type Standing, standingIn } from './standing.ts'

/** A guest that is connected, but does not follow its host's group yet, greets it again after this long. */
const greetAgainMs = 1_000
/** One that follows it does so at this interval, to compare their states and to hear of a removal. */
const checkAgainMs = 5_000
const greetingMs = 10_000
/** More versions than a membership's documents reach in one run [D3]. */
export const versionFloorStep = 2 ** 32

interface Link {
  readonly channel: RequestChannel
  /** The copy of the log that the host serves, according to its last greeting. */
  copy: string | null
  greetedAt: number
  /** What the next membership must reach. A later connection may be to a host with another log. */
  target: Target | null
}

/** A guest through all its connections and groups. It holds the current membership, and replaces it when the host has another. */
export class Guest {
  readonly #ports: GuestPorts
  readonly #standing: KeptStanding
  #stored: StoredGuest
  #member: GuestMembership | null = null
  #next: Move | null = null
  #link: Link | null = null
  #approaching: Promise<void> | null = null
  #switching: Promise<unknown> | null = null
  #stopClock: () => void = () => undefined
  readonly #wiring: GuestWiring = {
    channelFor: (copy) => (this.#link?.copy === copy ? this.#link.channel : null),
    isCurrent: (copy) => this.#member !== null && this.#stored.copy === copy,
  }

  private constructor(ports: GuestPorts, stored: StoredGuest) {
    this.#ports = ports
    this.#stored = stored
    this.#standing = new KeptStanding(ports)
  }

  /** Makes a guest of this host, on a disk that holds none. Its id is new, or comes from a pairing that was just made [V16]. */
  static async create(
    ports: GuestPorts,
    pairing: Pick<Greeting, 'hostId' | 'clusterId'> & { readonly id?: DeviceId },
  ): Promise<Outcome<Guest, RecoverError>> {
    const found = await findGuest(ports.disk)
    if (!found.ok) return found
    assert(found.value === null, '[V17] a guest is not created over another')
    const { id = newDeviceId(ports.random), hostId, clusterId } = pairing
    const stored = { id, hostId, clusterId, dir: 'group-a', copy: hostId, mergedAt: null } as const
    const guest = new Guest(ports, stored)
    const opened = await openEmpty(ports, stored, guest.#wiring)
    if (!opened.ok) return opened
    await writeGuest(ports.disk, stored)
    return ok(await guest.#start(opened.value))
  }

  /** Needs no network. Null: the disk holds no guest. */
  static async open(ports: GuestPorts): Promise<Outcome<Guest | null, RecoverError>> {
    const found = await findGuest(ports.disk)
    if (!found.ok) return found
    if (found.value === null) return ok(null)
    const guest = new Guest(ports, found.value)
    const opened = await openStored(ports, found.value, guest.#wiring)
    if (!opened.ok) return opened
    await guest.#standing.load()
    await guest.#removeOther()
    return ok(await guest.#start(opened.value))
  }

  get id(): DeviceId {
    return this.#stored.id
  }

  /** For read-only use: this membership may be about to be replaced. */
  get current(): GuestMembership {
    assert(this.#member !== null, 'a membership is open')
    return this.#member
  }

  /** The membership to work with: waits while another one takes over. */
  async member(): Promise<GuestMembership> {
    while (this.#switching !== null) await this.#switching
    return this.current
  }

  /** It is connected, and has the same log as its host. */
  get isFollowing(): boolean {
    return this.#link?.copy === this.#stored.copy
  }

  get standing(): Standing {
    return this.#standing.of(this.#stored.copy)
  }

  /** See `PairedGuest`. */
  get mergedAt(): string | null {
    return this.#stored.mergedAt
  }

  badge(id: NoteId): GuestBadge {
    return badgeOf(this.current, id, this.standing.shared)
  }

  /** The host was erased, or does not know this guest any more. No note counts as synced until it answers a greeting again [V23]. */
  onForgotten(): void {
    this.#standing.set(this.#stored.copy, hostReplaced)
  }

  /** Talks to the host over this socket, in place of the former one. */
  connect(socket: MessageSocket): SocketListener {
    const { clock, log } = this.#ports
    this.#link?.channel.close()
    const channel = new RequestChannel({
      socket,
      clock,
      log,
      answer: (name, body) => this.#answer(name, body),
      closed: () => {
        this.#link = null
        this.current.lifecycle.onDisconnected()
      },
    })
    this.#link = { channel, copy: null, greetedAt: 0, target: null }
    this.#approach()
    return channel
  }

  /** Fetches new entries now, instead of at the next poll. */
  catchUp(): void {
    if (this.isFollowing) this.current.lifecycle.catchUp()
  }

  async close(): Promise<void> {
    this.#stopClock()
    this.#link?.channel.close()
    await this.#approaching
    await this.#standing.settled()
    await this.#next?.member.lifecycle.close()
    await this.current.lifecycle.close()
  }

  async #start(member: GuestMembership): Promise<Guest> {
    await member.lifecycle.start()
    if (this.standing.shared === null) await dropSurplus(this.#ports, member)
    member.lifecycle.takeOver()
    this.#member = member
    this.#stopClock = this.#ports.clock.every(greetAgainMs, () => this.#approach())
    return this
  }

  #answer(name: string, body: unknown): PeerReply | Promise<PeerReply> {
    if (name === erasedRequest) {
      this.onForgotten()
      return ok(null)
    }
    if (!carryingRequests.has(name)) return fail(notAllowed)
    if (!this.isFollowing) return fail(notNow)
    return this.current.peers.handleFromPeer(this.#stored.hostId, name, body)
  }

  /** Takes the next step towards following the host. */
  #approach(): void {
    const link = this.#link
    if (link === null || this.#approaching !== null) return
    if (this.isFollowing && this.#ports.clock.now() - link.greetedAt < checkAgainMs) return
    if (this.current.self.isLeaving) return
    this.#approaching = this.#greet(link)
      .catch((error: unknown) => this.#ports.log.warn(`app: cannot follow the host yet: ${error}`))
      .finally(() => {
        this.#approaching = null
      })
  }

  async #greet(link: Link): Promise<void> {
    const copies = [logCopyOf(this.#stored, this.current)]
    if (this.#next !== null) copies.push(logCopyOf(this.#next.stored, this.#next.member))
    const hasPending = [...this.current.documents.withPending()].length > 0
    const hello = {
      follows: this.#stored.hostId,
      version: appVersion,
      reads: commandVersion,
      copies,
      hasPending,
    }
    const response = await link.channel.request(helloRequest, hello, greetingMs)
    const greeting = response.ok ? greetingSchema.safeParse(response.value).data : undefined
    if (greeting === undefined || link !== this.#link) return
    const wasFollowing = this.isFollowing
    link.copy = servedCopy(copies, greeting)
    link.greetedAt = this.#ports.clock.now()
    link.target ??= greeting.move
    this.#standing.set(this.#stored.copy, standingIn(greeting))
    if (this.isFollowing && !wasFollowing) this.current.lifecycle.onConnected()
    if (this.#next?.stored.copy !== link.copy) await this.#dropNext()
    if (this.isFollowing) link.target = null
    if (link.target === null) return
    if (this.#next !== null) return this.#advance(this.#next, link.target)
    const versionFloor = this.current.documents.versionFloor + versionFloorStep
    const from = { stored: this.#stored, member: this.current }
    const next = await Move.open({ ...this.#ports, versionFloor }, this.#wiring, from, greeting)
    this.#next = next
    await next.member.lifecycle.start()
  }

  async #advance(next: Move, target: Target): Promise<void> {
    if (next.member.self.failure?.kind === 'halted') return this.#dropNext()
    if (!(await next.prepare(target, this.standing.shared))) return
    const switching = this.#switchTo(next, target).finally(() => {
      this.#switching = null
    })
    this.#switching = switching.catch(() => undefined) // `#approach` reports the error
    await switching
    await this.#removeOther()
  }

  /** A crash before the record is written leaves the former membership as it was, and the move begins anew. */
  async #switchTo(next: Move, target: Target): Promise<void> {
    const { member } = next
    const before = this.current
    before.self.isLeaving = true
    let isWriting = false
    try {
      const stored = await next.takeFrom(before, target, this.standing.shared)
      isWriting = true
      await writeGuest(this.#ports.disk, stored)
      this.#stored = stored
    } catch (error) {
      // After a failed sync it is unknown which membership a restart finds, so both must stay as they are.
      if (isWriting && !isTransient(error)) before.lifecycle.halt(error)
      else {
        before.self.isLeaving = false
        await this.#dropNext()
      }
      throw error
    }
    // The host does not know yet that the guest follows it.
    if (this.#link !== null) Object.assign(this.#link, { copy: null, target: null })
    this.#member = member
    this.#next = null
    member.lifecycle.takeOver()
    this.#ports.events.replaced(before, member)
    member.documents.takeOver(before.documents.handover())
    await before.lifecycle.close()
  }

  async #dropNext(): Promise<void> {
    const next = this.#next
    this.#next = null
    await next?.member.lifecycle.close()
  }

  /** Removes a former membership, or what an interrupted move has left. */
  #removeOther(): Promise<void> {
    const { disk, log } = this.#ports
    return removeFiles(disk, otherDir(this.#stored)).catch((error: unknown) =>
      log.warn(`app: cannot remove a former group's files: ${error}`),
    )
  }
}
