import { assert } from '../../../src-shared/base/assert.ts'
import { type DeviceId, type NoteId, newDeviceId } from '../../../src-shared/base/ids.ts'
import { fail, type Outcome, ok } from '../../../src-shared/base/outcome.ts'
import type { GuestBadge } from '../../../src-shared/ipc/guest.ts'
import { removeFiles } from '../../core/data-dir/layout.ts'
import type { RecoverError } from '../../core/data-dir/recover.ts'
import { badgeOf } from '../../features/guests/badge.ts'
import type { Brought } from '../../features/guests/guest-table.ts'
import { moveUnsent } from '../../features/guests/moving.ts'
import {
  carryingRequests,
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
import {
  damaged,
  groupDirs,
  otherDir,
  readGuest,
  type StoredGuest,
  writeGuest,
} from './guest-file.ts'
import type { GuestMembership } from './guest-membership.ts'
import {
  dropSurplus,
  type GuestPorts,
  type GuestWiring,
  openEmpty,
  openStored,
} from './guest-storage.ts'

/** A guest that is connected, but does not follow its host's group yet, greets it again after this long. */
const greetAgainMs = 1_000
const greetingMs = 10_000
/** More versions than a membership's documents reach in one run [D3]. */
export const versionFloorStep = 2 ** 32

interface Link {
  readonly channel: RequestChannel
  /** Null until the host has answered a greeting. */
  hostId: DeviceId | null
}

/** The membership that is prepared in the host's new group. */
interface Next {
  readonly stored: StoredGuest
  readonly member: GuestMembership
  readonly index: number
  readonly brought: Brought
}

/** A guest through all its connections and groups. It holds the current membership, and replaces it when the host has another. */
export class Guest {
  readonly #ports: GuestPorts
  #stored: StoredGuest
  #member: GuestMembership | null = null
  #next: Next | null = null
  #link: Link | null = null
  #approaching: Promise<void> | null = null
  #switching: Promise<unknown> | null = null
  #stopClock: () => void = () => undefined
  readonly #wiring: GuestWiring = {
    channelTo: (hostId) => (this.#link?.hostId === hostId ? this.#link.channel : null),
    isCurrent: (hostId) => this.#member?.hostId === hostId,
  }

  private constructor(ports: GuestPorts, stored: StoredGuest) {
    this.#ports = ports
    this.#stored = stored
  }

  /** Makes a guest of this host, on a disk that holds none. Its id is new, or comes from a pairing that was just made [V16]. */
  static async create(
    ports: GuestPorts,
    pairing: Pick<Greeting, 'hostId' | 'clusterId'> & { readonly id?: DeviceId },
  ): Promise<Outcome<Guest, RecoverError>> {
    const found = await Guest.#read(ports)
    if (!found.ok) return found
    assert(found.value === null, '[V17] a guest is not created over another')
    const { id = newDeviceId(ports.random), hostId, clusterId } = pairing
    const stored = { id, hostId, clusterId, dir: 'group-a' } as const
    const guest = new Guest(ports, stored)
    const opened = await openEmpty(ports, stored, guest.#wiring)
    if (!opened.ok) return opened
    await writeGuest(ports.disk, stored)
    return ok(await guest.#start(opened.value))
  }

  /** Needs no network. Null: the disk holds no guest. */
  static async open(ports: GuestPorts): Promise<Outcome<Guest | null, RecoverError>> {
    const found = await Guest.#read(ports)
    if (!found.ok) return found
    if (found.value === null) return ok(null)
    const guest = new Guest(ports, found.value)
    const opened = await openStored(ports, found.value, guest.#wiring)
    if (!opened.ok) return opened
    await guest.#removeOther()
    return ok(await guest.#start(opened.value))
  }

  /** Edits without a record must not pass for an empty disk [V17]. */
  static async #read({ disk }: GuestPorts): ReturnType<typeof readGuest> {
    const found = await readGuest(disk)
    if (!found.ok || found.value !== null) return found
    for (const dir of groupDirs) {
      if ((await disk.names(`${dir}/outbox`)).length > 0) return fail(damaged('guest.json'))
    }
    return found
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

  /** It is connected, and in the same group as its host. */
  get isFollowing(): boolean {
    return this.#link?.hostId === this.#stored.hostId
  }

  badge(id: NoteId): GuestBadge {
    return badgeOf(this.current, id)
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
        this.current.lifecycle.disconnected()
      },
    })
    this.#link = { channel, hostId: null }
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
    await this.#next?.member.lifecycle.close()
    await this.current.lifecycle.close()
  }

  async #start(member: GuestMembership): Promise<Guest> {
    await member.lifecycle.start()
    await dropSurplus(this.#ports, member)
    member.lifecycle.takeOver()
    this.#member = member
    this.#stopClock = this.#ports.clock.every(greetAgainMs, () => this.#approach())
    return this
  }

  #answer(name: string, body: unknown): PeerReply | Promise<PeerReply> {
    if (!carryingRequests.has(name)) return fail(notAllowed)
    if (!this.isFollowing) return fail(notNow)
    return this.current.peers.handleFromPeer(this.#stored.hostId, name, body)
  }

  /** Takes the next step towards following the host. */
  #approach(): void {
    const link = this.#link
    if (link === null || this.isFollowing || this.#approaching !== null) return
    if (this.current.self.isLeaving) return
    this.#approaching = this.#greet(link)
      .catch((error: unknown) => this.#ports.log.warn(`app: cannot follow the host yet: ${error}`))
      .finally(() => {
        this.#approaching = null
      })
  }

  async #greet(link: Link): Promise<void> {
    const follows = this.#stored.hostId
    const hello = { follows, reads: commandVersion }
    const response = await link.channel.request(helloRequest, hello, greetingMs)
    const greeting = response.ok ? greetingSchema.safeParse(response.value).data : undefined
    if (greeting === undefined || link !== this.#link) return
    const { hostId, clusterId, move } = greeting
    link.hostId = hostId
    if (hostId === follows) return this.current.lifecycle.connected()
    if (this.#next?.stored.hostId !== hostId) await this.#dropNext()
    if (this.#next === null && move !== null) {
      const stored = { ...this.#stored, hostId, clusterId, dir: otherDir(this.#stored) }
      const versionFloor = this.current.documents.versionFloor + versionFloorStep
      const opened = await openEmpty({ ...this.#ports, versionFloor }, stored, this.#wiring)
      if (!opened.ok) throw new Error(opened.error.message)
      this.#next = { stored, member: opened.value, ...move }
      await opened.value.lifecycle.start()
    }
    const next = this.#next
    if (next === null) return
    if (next.member.self.failure?.kind === 'halted') return this.#dropNext()
    if (next.member.machine.index < next.index) return
    const switching = this.#switchTo(next).finally(() => {
      this.#switching = null
    })
    this.#switching = switching.catch(() => undefined) // `#approach` reports the error
    await switching
    await this.#removeOther()
  }

  /** A crash before the record is written leaves the former membership as it was, and the move begins anew. */
  async #switchTo({ stored, member, brought }: Next): Promise<void> {
    const before = this.current
    before.self.isLeaving = true
    let isWriting = false
    try {
      await moveUnsent(before, member, brought)
      for (const { noteId } of before.documents.handover()) await member.texts.load(noteId)
      assert(!member.proposer.isStopped, 'the next membership has saved the edits')
      isWriting = true
      await writeGuest(this.#ports.disk, stored)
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
    if (this.#link !== null) this.#link.hostId = null
    this.#stored = stored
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
