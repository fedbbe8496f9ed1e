import type { DeviceId } from '../../../../src-shared/basics/ids.ts'
import type { ConfState } from '../../../consensus/raft/entry.ts'
import type { MessageOf } from '../../../consensus/raft/message.ts'
import type { Committed, Taking } from '../../../consensus/raft/take-committed.ts'
import { decodeMessage } from '../../../consensus/raft/wire/message.ts'
import type { Journal } from '../../../consensus/replica/ports.ts'
import type { Replica } from '../../../consensus/replica/replica.ts'
import type { ConditionWaiter } from '../../../logic/scheduling/condition-waiter.ts'
import { judgeMessage } from '../../../network/transport/hello-verdict.ts'
import type { PeersPorts } from '../../../network/transport/peer-requests.ts'
import type { HostPorts } from '../../ports/host-ports.ts'
import { AnsweringPeers } from '../answering-peers.ts'
import { logRequest } from './log-server.ts'
import { SnapshotFetcher } from './snapshot-fetcher.ts'

/** Ticks between two rounds of requests. A peer that has a leader keeps committing, and does not report it. */
const pollTicks = 10
/** A request can be lost when a link is replaced, so the wait is short. After a timeout it is long, until the two are level. */
const logRequestMs = 2_000
const slowRequestMs = 30_000
/** The wait for one response to be applied. After it, the next round continues. */
const appliedMs = 5_000
/** How long a peer is left alone after an unusable response, unless it reconnects. */
const backOffMs = 30_000

export interface LogFetcherPorts extends HostPorts<'clock' | 'log'> {
  readonly selfId: DeviceId
  readonly replica: Pick<
    Replica,
    'applied' | 'term' | 'basicStatus' | 'takeEntries' | 'takeSnapshot' | 'forgetAnnouncedCommit'
  >
  readonly journal: Pick<Journal, 'receiveSnapshot'>
  /** `online`: the connected devices that this one may take from. */
  readonly peers: PeersPorts
  readonly conditions: ConditionWaiter
  /** No leader is in reach, and this member is fit to take entries. */
  isNeeded(): boolean
  /** Whether raft would take a snapshot with this configuration. Absent: it takes any. */
  accepts?(confState: ConfState): boolean
  /** Whether the peer's log has all that is applied here. Absent: it has. */
  mayReplaceFrom?(id: DeviceId): Promise<boolean>
  /** The peer has given the log up to `index`, so it holds that much. */
  taken(from: DeviceId, index: number): void
  /** The peer has nothing more. */
  caughtUp?(): void
  broken(error: unknown): void
}

/** A member without a leader fetches committed entries from its peers. Each is asked separately, so a silent one delays nothing. */
export class LogFetcher {
  readonly #ports: LogFetcherPorts
  readonly #answering: AnsweringPeers
  readonly #snapshots: SnapshotFetcher
  /** The peers that are being asked, and whether to ask again afterwards. */
  readonly #fetching = new Map<DeviceId, boolean>()
  readonly #backOffUntil = new Map<DeviceId, number>()
  readonly #slow = new Set<DeviceId>()
  #ticksAlone = 0
  #isLevel = false

  constructor(ports: LogFetcherPorts) {
    this.#ports = ports
    const { journal, peers, clock, log } = ports
    this.#answering = new AnsweringPeers(peers, clock)
    this.#snapshots = new SnapshotFetcher({
      journal,
      log,
      peers: this.#answering,
      isWanted: (from, index) => this.#mayTakeFrom(from) && index > this.#commit,
    })
  }

  /** The peer that responded last had nothing more. */
  get isLevel(): boolean {
    return this.#isLevel
  }

  /** The peer may have been updated or repaired. */
  onConnected(id: DeviceId): void {
    this.#backOffUntil.delete(id)
    this.#slow.delete(id)
  }

  /** Asks the peer now, and not at the next round. */
  hurry(id: DeviceId): void {
    this.#start(id)
  }

  /** A peer has reported that it applied the log up to `index`. */
  onReport(from: DeviceId, index: number): void {
    if (index <= this.#commit) return
    if (this.#fetching.has(from)) this.#fetching.set(from, true)
    else this.#start(from)
  }

  /** Call once per tick. */
  tick(): void {
    const { isNeeded, peers } = this.#ports
    if (!isNeeded()) {
      this.#ticksAlone = 0
      this.#snapshots.discard()
    } else if (this.#ticksAlone++ % pollTicks === 0) {
      for (const id of peers.online()) this.#start(id)
    }
  }

  get #commit(): number {
    return this.#ports.replica.basicStatus()?.hardState.commit ?? Number.POSITIVE_INFINITY
  }

  #mayTakeFrom(id: DeviceId): boolean {
    return this.#ports.isNeeded() && this.#ports.peers.online().includes(id)
  }

  #isBackingOff(from: DeviceId): boolean {
    return this.#ports.clock.now() < (this.#backOffUntil.get(from) ?? Number.NEGATIVE_INFINITY)
  }

  #start(from: DeviceId): void {
    if (this.#fetching.has(from) || this.#isBackingOff(from)) return
    this.#fetchAll(from)
      .catch(this.#ports.broken)
      .finally(() => this.#fetching.delete(from))
  }

  async #fetchAll(from: DeviceId): Promise<void> {
    const { replica, conditions } = this.#ports
    // Waiting for the apply bounds the memory, also while the disk is full or an entry needs a newer app.
    const isApplied = (): boolean => replica.applied >= this.#commit
    do {
      this.#fetching.set(from, false)
      if (!this.#mayTakeFrom(from) || this.#isBackingOff(from)) return
      if (!isApplied() && !(await conditions.until(isApplied, appliedMs))) return
    } while ((await this.#fetch(from)) || this.#fetching.get(from))
  }

  /** True: the peer may have more. */
  async #fetch(from: DeviceId): Promise<boolean> {
    const { replica } = this.#ports
    const after = replica.applied
    const ms = this.#slow.has(from) ? slowRequestMs : logRequestMs
    const response = await this.#answering.request(from, logRequest, { after }, ms)
    if (!response.ok) {
      if (response.error.kind === 'timed-out') this.#slow.add(from)
      return false
    }
    this.#isLevel = response.value === null
    if (response.value === null) {
      this.#slow.delete(from)
      replica.forgetAnnouncedCommit()
      this.#ports.caughtUp?.()
      return false
    }
    if (!this.#mayTakeFrom(from)) return false
    const committed = this.#decode(from, response.value)
    if (committed === null) return this.#backOff(from, 'its response is malformed')
    const taking =
      committed.type === 'MsgApp'
        ? replica.takeEntries(committed)
        : await this.#fetchSnapshot(from, committed)
    if (taking === 'forked') return this.#backOff(from, 'its log contradicts this one')
    if (taking === 'failed') return this.#backOff(from, 'its snapshot was not stored')
    const last = committed.snapshot?.metadata.index ?? committed.index + committed.entries.length
    if (taking !== 'ignored') this.#ports.taken(from, last)
    return this.#commit > after
  }

  async #fetchSnapshot(from: DeviceId, offer: MessageOf<'MsgSnap'>): Promise<Taking | 'failed'> {
    if (offer.snapshot === null) return 'failed'
    // One from before this device was added is of no use to it.
    if (this.#ports.accepts?.(offer.snapshot.metadata.confState) === false) return 'failed'
    if ((await this.#ports.mayReplaceFrom?.(from)) === false) return 'ignored'
    const staged = await this.#snapshots.fetch(from, offer.snapshot.metadata)
    if (staged === 'interrupted') return 'ignored'
    if (staged === 'failed') return staged
    if (this.#mayTakeFrom(from)) return this.#ports.replica.takeSnapshot(offer, staged)
    await staged.discard()
    return 'ignored'
  }

  /** Checked as a leader's message would be [N2]. */
  #decode(from: DeviceId, value: unknown): Committed | null {
    const { selfId, replica } = this.#ports
    const decoded = value instanceof Uint8Array ? decodeMessage(value) : null
    if (decoded?.ok !== true) return null
    const message = decoded.value
    const between = { self: BigInt(selfId), peer: BigInt(from), term: replica.term }
    if (judgeMessage(message, between) !== null) return null
    return message.type === 'MsgApp' || message.type === 'MsgSnap' ? message : null
  }

  #backOff(from: DeviceId, reason: string): false {
    const { clock, log } = this.#ports
    log.warn(`app: cannot catch up from ${from}: ${reason}`)
    this.#backOffUntil.set(from, clock.now() + backOffMs)
    return false
  }
}
