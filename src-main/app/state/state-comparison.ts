import { z } from 'zod'
import type { DeviceId } from '../../../src-shared/base/ids.ts'
import { ok } from '../../../src-shared/base/outcome.ts'
import type { Peers } from '../member/peers.ts'
import {
  type HashesOf,
  type HashesVerdict,
  hashesKept,
  judgeHashes,
  newestKept,
  type StateHash,
} from './state-hashes.ts'

/** After the start, in ticks of 100 ms: the others have been met by then, where they are there. */
export const firstCompareTicks = 50
/** While nobody could be asked, somebody who is there gave no answer, or a difference is not settled. */
export const compareAgainTicks = 600
export const compareEveryTicks = 36_000
/** An answer is made of what is in memory. */
const answerMs = 2_000

export const hashesAsk = 'state/hashes'
export const differsAsk = 'state/differs'

export interface StateComparisonPorts {
  readonly selfId: DeviceId
  /** Of the app: another one may sum the state up in another way. */
  readonly version: string
  hashes(): readonly StateHash[]
  readonly peers: Peers
  wall(): string
  judged(verdict: HashesVerdict): void
}

/** When the hash of the state was last compared, at which index, and with whom it agreed. */
export interface Compared {
  readonly at: string
  readonly index: number
  readonly verdict: Exclude<HashesVerdict['kind'], 'alone'>
  readonly with: readonly DeviceId[]
}

const nothingShape = z.null()
const answerShape = z.strictObject({
  version: z.string().max(64),
  hashes: z
    .array(z.strictObject({ index: z.int().positive(), hash: z.string().length(64) }))
    .max(hashesKept + newestKept + 1),
})

/**
 * The same log makes the same state on every device, unless memory, disk or a fault of ours changed one of them. So they
 * compare a hash of it: soon after each start, every hour, and at once when somebody finds a difference.
 */
export class StateComparison {
  readonly #ports: StateComparisonPorts
  #ticksLeft = firstCompareTicks
  #isUnderWay = false
  #isFirstDone = false
  #last: Compared | null = null
  #toldOf: HashesVerdict['kind'] = 'agreed'

  constructor(ports: StateComparisonPorts) {
    this.#ports = ports
    const { peers } = ports
    peers.on(hashesAsk, nothingShape, () => ok({ version: ports.version, hashes: ports.hashes() }))
    peers.on(differsAsk, nothingShape, () => {
      this.hurry()
      return ok(null)
    })
  }

  /** In this run, with whomever was there; until then nobody knows whether what is here can be built on. */
  get isFirstDone(): boolean {
    return this.#isFirstDone
  }

  /** Null: not yet in this run. */
  get last(): Compared | null {
    return this.#last
  }

  /** 100 ms have passed. */
  tick(ticks = 1): void {
    this.#ticksLeft -= ticks
    if (this.#ticksLeft > 0 || this.#isUnderWay) return
    void this.compare()
  }

  /** A member is there: who was not compared with is, soon. */
  met(id: DeviceId): void {
    if (this.#last?.with.includes(id) !== true) this.hurry()
  }

  /** Something changed that makes a comparison worth while. */
  hurry(): void {
    this.#ticksLeft = Math.min(this.#ticksLeft, 1)
  }

  async compare(): Promise<void> {
    if (this.#isUnderWay) return
    const { selfId, hashes, peers, judged, wall } = this.#ports
    this.#isUnderWay = true
    const asked = peers.online()
    const answers = await Promise.all(asked.map((id) => this.#askOne(id)))
    const heard = answers.filter((answer) => answer !== null)
    const verdict = judgeHashes({ id: selfId, hashes: hashes() }, heard)
    const isSettled = verdict.kind === 'agreed' || verdict.kind === 'confirmed'
    const isWhole = isSettled && heard.length === asked.length
    this.#ticksLeft = isWhole ? compareEveryTicks : compareAgainTicks
    this.#isUnderWay = false
    this.#isFirstDone = true
    if (verdict.kind === 'alone') return judged(verdict)
    const others = verdict.kind === 'agreed' ? verdict.with : verdict.others
    this.#last = { at: wall(), index: verdict.index, verdict: verdict.kind, with: others }
    if (this.#isNews(verdict.kind) && verdict.kind !== 'agreed') this.#tell(others)
    judged(verdict)
  }

  /** They find the same difference when they compare, and would tell us again. */
  #isNews(kind: HashesVerdict['kind']): boolean {
    const isNews = this.#toldOf !== kind
    this.#toldOf = kind
    return isNews
  }

  /** Who differs from us should find it out soon, not within the hour. An answer that is lost costs just that. */
  #tell(others: readonly DeviceId[]): void {
    for (const id of others) void this.#ports.peers.ask(id, differsAsk, null, answerMs)
  }

  /** Null: it is not there any more, or runs another version. */
  async #askOne(id: DeviceId): Promise<HashesOf | null> {
    const asked = await this.#ports.peers.ask(id, hashesAsk, null, answerMs)
    const answer = asked.ok ? answerShape.safeParse(asked.value) : null
    if (answer?.success !== true || answer.data.version !== this.#ports.version) return null
    return { id, hashes: answer.data.hashes }
  }
}
