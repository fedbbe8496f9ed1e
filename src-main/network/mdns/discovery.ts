/**
 * Finds other devices on the local network. Multicast responses can be forged, so they are only hints: a name to show and an
 * address to dial; the handshake identifies the peer. The table of found devices is bounded, and its entries expire.
 */

import { z } from 'zod'
import { assert } from '../../../src-shared/basics/assert.ts'
import type { Clock } from '../../../src-shared/basics/clock.ts'
import type { ClusterId } from '../../../src-shared/basics/ids.ts'
import type { Random } from '../../../src-shared/basics/random.ts'
import { withinBytes } from '../../../src-shared/basics/utf8.ts'
import type { Log } from '../../consensus/replica/ports.ts'
import { cleanName } from '../identity/name.ts'
import { clusterIdSchema, lenient } from '../identity/schemas.ts'
import { formatAddress, isLinkLocal, isLoopback, parseAddress } from '../transport/address.ts'
import type { Multicast, MulticastFailure, MulticastSession, Seen } from './multicast.ts'

export const foundMax = 64
export const foundPerSenderMax = 4
export const txtBytesMax = 256
/** The query interval while somebody watches, or an answer is missing. A device that misses three queries is forgotten. */
export const questionMs = 10_000
export const forgetMs = 2.5 * questionMs
/** Otherwise the interval begins at a second, and doubles up to an hour (RFC 6762 §5.2). New and returning devices announce themselves. */
const intervalMsMin = 1_000
export const intervalMsMax = 3_600_000
/** A goodbye can be forged, so the device gets this long to answer a new query. */
export const goodbyeMs = 3_000
/** After an interval this long, the sockets are reopened too, in case one has failed or left the multicast group. */
const sessionMs = 60_000

/** An announcement's TXT record: version, cluster id, state, name, and the host if that is a loopback address. */
const txtSchema = z.object({
  v: z.literal('1'),
  c: clusterIdSchema,
  s: z.enum(['waiting', 'host', 'other']),
  n: z.string().transform(cleanName).pipe(z.string().min(1)),
  a: lenient(z.string()),
})

type AnnouncedState = z.infer<typeof txtSchema>['s']

/** What this device advertises about itself. */
export interface Announcement {
  readonly clusterId: ClusterId
  /** waiting: shows a code in order to join; host: shows a code so that others can join. */
  readonly state: AnnouncedState
  readonly name: string
  /** Host of the peer listener. Only devices on this machine use a loopback host. */
  readonly host: string
  readonly port: number
}

export interface FoundDevice {
  /** Identifies the device until its entry expires. */
  readonly ref: string
  readonly name: string
  readonly clusterId: ClusterId
  readonly state: AnnouncedState
  /** "HOST:PORT", the likeliest first, at least one. */
  readonly addresses: readonly string[]
}

export interface DiscoveryOptions {
  readonly multicast: Multicast
  readonly clock: Clock
  readonly random: Random
  readonly log: Log
  /** Called when a device is new or its announcement has changed. */
  readonly found: (found: FoundDevice) => void
  /** Called when the result of `list()` has changed. */
  readonly changed: () => void
}

/**
 * Whether a found device may be added to our group: it is in another group, or it is waiting to join. Members never wait; a
 * removed device does, and still announces its old group. `mayJoin`: this device is out of its group, so a member that offers to let
 * one in counts too.
 */
export function isJoinable(found: FoundDevice, local: ClusterId, mayJoin: boolean): boolean {
  const { clusterId, state } = found
  return clusterId !== local || state === 'waiting' || (state === 'host' && mayJoin)
}

/** One device as it was seen from one address. */
interface Entry {
  readonly found: FoundDevice
  readonly instance: string
  readonly sender: string
  /** Infinite, unless a query is unanswered. */
  forgetAt: number
}

export class Discovery {
  readonly #options: DiscoveryOptions
  /** Random, so that it reveals no host name or user name. */
  readonly #instance: string
  /** Keyed by sender and instance, so that one sender cannot overwrite another's entry. */
  readonly #entries = new Map<string, Entry>()
  readonly #stops: (() => void)[] = []
  /** Source addresses of our own announcements, that is, this machine's addresses. */
  readonly #localSenders = new Set<string>()
  #announcement: Announcement | null = null
  #session: MulticastSession | null = null
  #nextRef = 1
  #intervalMs = intervalMsMin
  /** When the doubling interval ends. */
  #dueAt = 0
  #queriedAt = 0
  #watchedUntil = 0
  /** Keyed by interface and error code: IPv4 and IPv6 may fail for different reasons. */
  readonly #failures = new Map<string, MulticastFailure>()
  /** A goodbye has arrived. One query follows within a second, however many goodbyes arrive. */
  #hasGoodbye = false

  constructor(options: DiscoveryOptions) {
    this.#options = options
    this.#instance = options.random.bytes(8).toHex()
  }

  start(): void {
    this.#renew()
    this.#stops.push(this.#options.clock.every(1_000, () => this.#tick()))
  }

  /** Null stops the announcement. */
  announce(announcement: Announcement | null): void {
    if (same(this.#announcement, announcement)) return
    this.#announcement = announcement
    this.#advertise()
  }

  /** Recently seen devices in order of discovery. A device seen from several addresses is listed once. */
  list(): readonly FoundDevice[] {
    const byRef = Map.groupBy(this.#entries.values(), ({ found }) => found.ref)
    return [...byRef.values()].map((entries) => this.#mergeEntries(entries))
  }

  /** Whether we have received one of our own announcements since the start. */
  get receivesOwnPackets(): boolean {
    return this.#localSenders.size > 0
  }

  /** Socket errors since the sockets were last reopened. */
  get failures(): readonly MulticastFailure[] {
    return [...this.#failures.values()]
  }

  /** The network has changed, or the machine woke. */
  renew(): void {
    if (this.#session !== null) this.#renew()
  }

  /** Somebody relies on the list: for this long, queries are regular, so that a device that is gone leaves it. */
  watch(ms: number): void {
    this.#watchedUntil = Math.max(this.#watchedUntil, this.#options.clock.now() + ms)
  }

  /** Sends an mDNS goodbye. */
  async close(): Promise<void> {
    for (const stop of this.#stops.splice(0)) stop()
    const session = this.#session
    this.#session = null
    await session?.close(true)
  }

  #renew(): void {
    this.#startInterval(intervalMsMin)
    this.#reopen()
  }

  #startInterval(ms: number): void {
    this.#intervalMs = ms
    this.#dueAt = this.#options.clock.now() + ms
  }

  #reopen(): void {
    const { multicast, log } = this.#options
    const before = this.#session
    this.#failures.clear()
    this.#session = multicast.open((failure) => this.#onFailure(failure))
    before?.close(false).catch((error: unknown) => log.info(`net: multicast: ${String(error)}`))
    this.#advertise()
    this.#query()
  }

  #onFailure(failure: MulticastFailure): void {
    const { on, code } = failure
    const key = `${on} ${code}`
    if (this.#failures.has(key)) return
    this.#failures.set(key, failure)
    this.#options.log.info(`net: multicast on ${on}: ${code}`)
  }

  #advertise(): void {
    const announced = this.#announcement
    if (announced === null) return this.#session?.advertise(null)
    const txt = { v: '1', c: announced.clusterId, s: announced.state, n: shortName(announced.name) }
    this.#session?.advertise({
      instance: this.#instance,
      port: announced.port,
      txt: isLoopback(announced.host) ? { ...txt, a: announced.host } : txt,
    })
  }

  #query(): void {
    this.#hasGoodbye = false
    this.#queriedAt = this.#options.clock.now()
    for (const entry of this.#entries.values())
      entry.forgetAt = Math.min(entry.forgetAt, this.#queriedAt + forgetMs)
    this.#session?.browse({
      seen: (seen) => this.#onSeen(seen),
      onGoodbye: (instance) => this.#onGoodbye(instance),
    })
  }

  #onSeen(seen: Seen): void {
    if (seen.instance === this.#instance) return this.#onLocalAnnouncement(seen.sender)
    const read = readSeen(seen, this.#localSenders.has(seen.sender))
    if (read === null) return
    const key = `${seen.sender} ${seen.instance}`
    const forgetAt = Number.POSITIVE_INFINITY
    const before = this.#entries.get(key)
    if (before === undefined && !this.#hasRoomFor(seen.sender)) return
    const ref = before?.found.ref ?? this.#refOf(seen.instance, read) ?? `found-${this.#nextRef++}`
    const found: FoundDevice = { ref, ...read }
    this.#entries.set(key, { found, instance: seen.instance, sender: seen.sender, forgetAt })
    if (before !== undefined && same(before.found, found)) return
    this.#options.found(found)
    this.#options.changed()
  }

  /** The ref of the same device seen from another address; null if there is none. */
  #refOf(instance: string, { name, clusterId }: Omit<FoundDevice, 'ref'>): string | null {
    for (const { instance: known, found } of this.#entries.values()) {
      const isSame = found.name === name && found.clusterId === clusterId
      if (known === instance && isSame) return found.ref
    }
    return null
  }

  /** Takes the fields of the first fresh entry and the addresses of all entries, sender addresses first. */
  #mergeEntries(entries: readonly Entry[]): FoundDevice {
    const now = this.#options.clock.now()
    // An entry that missed the last query may be unreachable now.
    const isLate = ({ forgetAt }: Entry) => Number(forgetAt - now < forgetMs - questionMs / 2)
    const sorted = [...entries].sort((a, b) => isLate(a) - isLate(b)).map(({ found }) => found)
    const [first, ...others] = sorted
    assert(first !== undefined, 'a device that is listed has an entry')
    if (others.length === 0) return first
    const nearby = sorted.flatMap(({ addresses }) => addresses.slice(0, 1))
    const announced = sorted.flatMap(({ addresses }) => addresses.slice(1))
    const isSix = (text: string) => Number(text.startsWith('['))
    const all = [...nearby.sort((a, b) => isSix(a) - isSix(b)), ...announced]
    return { ...first, addresses: [...new Set(all)] }
  }

  #onLocalAnnouncement(sender: string): void {
    if (this.#localSenders.size >= localSendersMax) this.#localSenders.clear()
    this.#localSenders.add(sender)
  }

  /** Only shortens the expiry: a device that is still there will answer the next query. */
  #onGoodbye(instance: string): void {
    const soon = this.#options.clock.now() + goodbyeMs
    for (const entry of this.#entries.values()) {
      if (entry.instance !== instance) continue
      entry.forgetAt = Math.min(entry.forgetAt, soon)
      this.#hasGoodbye = true
    }
  }

  #tick(): void {
    this.#forget()
    const now = this.#options.clock.now()
    if (now >= this.#dueAt) {
      const isSessionOld = this.#intervalMs >= sessionMs
      this.#startInterval(Math.min(2 * this.#intervalMs, intervalMsMax))
      return isSessionOld ? this.#reopen() : this.#query()
    }
    const lacksAnswer = this.#entries.values().some(({ forgetAt }) => Number.isFinite(forgetAt))
    const isRegular = lacksAnswer || now < this.#watchedUntil
    if (this.#hasGoodbye || (isRegular && now - this.#queriedAt >= questionMs)) this.#query()
  }

  #forget(): void {
    const now = this.#options.clock.now()
    const before = this.#entries.size
    for (const [key, { forgetAt }] of this.#entries) {
      if (forgetAt <= now) this.#entries.delete(key)
    }
    if (this.#entries.size !== before) this.#options.changed()
  }

  #hasRoomFor(sender: string): boolean {
    if (this.#entries.size >= foundMax) return false
    const ofSender = [...this.#entries.values()].filter((entry) => entry.sender === sender)
    return ofSender.length < foundPerSenderMax
  }
}

const instancePattern = /^[0-9a-f]{16}$/

/** Null if the response is not a valid Quire announcement or is too large. */
function readSeen(seen: Seen, isLocalMachine: boolean): Omit<FoundDevice, 'ref'> | null {
  if (!instancePattern.test(seen.instance) || seen.txtBytes > txtBytesMax) return null
  const txt = txtSchema.safeParse(seen.txt)
  if (!txt.success) return null
  const { c: clusterId, s: state, n: name, a: loopback } = txt.data
  // Another machine's loopback is not ours.
  if (loopback !== undefined && !(isLocalMachine && isLoopback(loopback))) return null
  const addresses = loopback === undefined ? addressesOf(seen) : usable([loopback], seen.port)
  return addresses.length === 0 ? null : { name, clusterId, state, addresses }
}

/** Addresses to dial. The packet's sender comes first, because it is known to be connected to our network. */
function addressesOf({ sender, addresses, port }: Seen): readonly string[] {
  // A link-local address means the link on which the packet came.
  const [, zone = ''] = /^fe[89ab][^%]*(%.+)$/i.exec(sender) ?? []
  const hosts = addresses.map((host) => (isLinkLocal(host) ? `${host}${zone}` : host))
  const rest = hosts.filter((host) => host !== sender && !isLoopback(host))
  return usable(hosts.includes(sender) ? [sender, ...rest] : rest, port)
}

function usable(hosts: readonly string[], port: number): readonly string[] {
  const texts = hosts.map((host) => formatAddress({ host, port }))
  // A link-local address received over IPv4 has no zone, so it cannot be dialed.
  const isScopeless = (text: string) => /^\[fe[89ab][^%]*$/i.test(text)
  return texts.filter((text) => parseAddress(text).ok && !isScopeless(text)).slice(0, addressesMax)
}

const addressesMax = 4
const localSendersMax = 16

/** A TXT string holds at most 255 bytes, and the name is the only long field. */
function shortName(name: string): string {
  return withinBytes(cleanName(name), nameBytesMax)
}

const nameBytesMax = 96

function same(a: unknown, b: unknown): boolean {
  return JSON.stringify(a) === JSON.stringify(b)
}
