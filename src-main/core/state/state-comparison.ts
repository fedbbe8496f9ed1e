import { z } from 'zod'
import type { DeviceId } from '../../../src-shared/basics/ids.ts'
import { ok } from '../../../src-shared/basics/outcome.ts'
import type { Peers } from '../../network/transport/peer-requests.ts'
import {
  type HashesOf,
  type HashesVerdict,
  hashesRetained,
  judgeHashes,
  newestRetained,
  type StateHash,
} from './state-hashes.ts'

/** Delay after a start, in ticks of 100 ms: enough to connect to the members that are online. */
export const firstCompareTicks = 50
/** Retry interval while no member is online, a member did not answer, or a difference is unresolved. */
export const compareAgainTicks = 600
export const compareEveryTicks = 36_000
/** Short, because a member answers from memory. */
const responseTimeoutMs = 2_000

const hashesRequest = 'state/hashes'
const differsRequest = 'state/differs'

export interface StateComparisonPorts {
  readonly selfId: DeviceId
  /** The app's version: another version may compute the hash differently. */
  readonly version: string
  /** The peer has the same log. A state that differs because the logs do is no damage. */
  isMatched(id: DeviceId): boolean
  hashes(): readonly StateHash[]
  readonly peers: Peers
  wall(): string
  judged(verdict: HashesVerdict): void
}

/** The last comparison: its time, index, result and the members concerned. */
export interface Compared {
  readonly at: string
  readonly index: number
  readonly verdict: Exclude<HashesVerdict['kind'], 'alone'>
  readonly with: readonly DeviceId[]
}

const emptySchema = z.null()
const responseSchema = z.strictObject({
  version: z.string().max(64),
  hashes: z
    .array(z.strictObject({ index: z.int().positive(), hash: z.string().length(64) }))
    .max(hashesRetained + newestRetained + 1),
})

/**
 * The same log gives the same state on every device, unless bad memory, a bad disk or a bug changed it. So members compare state
 * hashes: soon after each start, every hour, and at once when one of them finds a difference.
 */
export class StateComparison {
  readonly #ports: StateComparisonPorts
  #ticksLeft = firstCompareTicks
  #isRunning = false
  #isFirstDone = false
  #last: Compared | null = null

  constructor(ports: StateComparisonPorts) {
    this.#ports = ports
    const { peers } = ports
    peers.on(hashesRequest, emptySchema, () =>
      ok({ version: ports.version, hashes: ports.hashes() }),
    )
    peers.on(differsRequest, emptySchema, () => {
      this.hurry()
      return ok(null)
    })
  }

  /** Whether a comparison has run since the start. Until then the local state is unverified. */
  get isFirstDone(): boolean {
    return this.#isFirstDone
  }

  /** Null: not yet in this run. */
  get last(): Compared | null {
    return this.#last
  }

  /** `ticks`: the time passed, in units of 100 ms. */
  tick(ticks = 1): void {
    this.#ticksLeft -= ticks
    if (this.#ticksLeft > 0 || this.#isRunning) return
    void this.compare()
  }

  /** A member connected: compare soon, unless the last comparison included it. */
  onConnected(id: DeviceId): void {
    if (this.#last?.with.includes(id) !== true) this.hurry()
  }

  /** Compares at the next tick. */
  hurry(): void {
    this.#ticksLeft = Math.min(this.#ticksLeft, 1)
  }

  async compare(): Promise<void> {
    if (this.#isRunning) return
    const { selfId, hashes, peers, judged, wall } = this.#ports
    this.#isRunning = true
    const peerIds = peers.online()
    const responses = await Promise.all(peerIds.map((id) => this.#fetchHashes(id)))
    const received = responses.filter((response) => response !== null)
    const verdict = judgeHashes({ id: selfId, hashes: hashes() }, received)
    const isSettled = verdict.kind === 'agreed' || verdict.kind === 'confirmed'
    const isWhole = isSettled && received.length === peerIds.length
    this.#ticksLeft = isWhole ? compareEveryTicks : compareAgainTicks
    this.#isRunning = false
    this.#isFirstDone = true
    if (verdict.kind === 'alone') return judged(verdict)
    const others = verdict.kind === 'agreed' ? verdict.with : verdict.others
    const isChanged = this.#last?.verdict !== verdict.kind
    this.#last = { at: wall(), index: verdict.index, verdict: verdict.kind, with: others }
    // Report each verdict once, or two members would keep triggering each other's comparison.
    if (isChanged && verdict.kind !== 'agreed') this.#notify(others)
    judged(verdict)
  }

  /** Asks the members that differ to compare now. If the request is lost, they find out within the hour. */
  #notify(others: readonly DeviceId[]): void {
    for (const id of others)
      void this.#ports.peers.request(id, differsRequest, null, responseTimeoutMs)
  }

  /** Null: the member gave no valid answer, runs another version, or may have another log. */
  async #fetchHashes(id: DeviceId): Promise<HashesOf | null> {
    if (!this.#ports.isMatched(id)) return null
    const response = await this.#ports.peers.request(id, hashesRequest, null, responseTimeoutMs)
    const reply = response.ok ? responseSchema.safeParse(response.value) : null
    if (reply?.success !== true || reply.data.version !== this.#ports.version) return null
    return { id, hashes: reply.data.hashes }
  }
}
