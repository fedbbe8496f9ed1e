import { z } from 'zod'
import type { DeviceId } from '../../../../src-shared/basics/ids.ts'
import { ok } from '../../../../src-shared/basics/outcome.ts'
import type { Message } from '../../../consensus/raft/message.ts'
import { countSchema } from '../../../network/identity/schemas.ts'
import { passedOn } from '../../../network/transport/hello-verdict.ts'
import type { Peers } from '../../../network/transport/peer-requests.ts'
import { contradictsLog, type LogTerms } from './forked-log.ts'
import { contradictsMarks, type LocalLog, markLog, marksSchema } from './log-marks.ts'
import { contradictsSamples, type LogSamples, samplesSchema } from './log-samples.ts'

const compareRequest = 'log/compare'
/** A request can be lost when a link is replaced, so the first wait is short. */
const requestMs = 2_000
const slowRequestMs = 30_000
/** Raft's messages that wait for a comparison. It repeats those that are dropped. */
export const heldMessagesMax = 64

/** The newest are enough: after a fork, all differ. */
export const sentSamplesMax = 64

const backings = ['itself', 'none', 'majority'] as const

const sideSchema = z.object({
  /** The applied index. */
  index: countSchema,
  /** Who stands behind the log now, weakest first. A sole voter whose log differs is an old backup. */
  backing: z.enum(backings),
})
const requestSchema = sideSchema.extend({
  term: countSchema.nullable(),
  marks: marksSchema,
  samples: samplesSchema,
  /** The entries from `index` on. After a loss of power, a device may not know that they were committed. */
  tail: samplesSchema.default([]),
  /** The response is to have the samples from `index` on. */
  isBeforeSnapshot: z.boolean(),
})
const responseSchema = sideSchema.extend({ isForked: z.boolean(), samples: samplesSchema })

type LogSide = z.infer<typeof sideSchema>

export interface LogComparisonPorts {
  readonly selfId: DeviceId
  readonly peers: Peers
  readonly terms: LogTerms
  readonly samples: Pick<LogSamples, 'upTo' | 'tailFrom' | 'hasRivalOf' | 'offer'>
  local(): LocalLog
  backing(): LogSide['backing']
  /** Names the peer's run. */
  sessionOf(id: DeviceId): string | undefined
  /** Passes on a message that was held. */
  deliver(message: Message): void
  /** Entries may pass between this device and the peer from now on. */
  matched(id: DeviceId): void
  /** This device's log has forked from the peer's, and gives way. */
  outvoted(by: DeviceId): void
}

interface Link {
  readonly session: string | undefined
  state: 'unknown' | 'matched' | 'forked'
  isComparing: boolean
  isSlow: boolean
  readonly held: Message[]
}

/**
 * Two members compare their logs whenever they connect, and take nothing from each other before [E34]. Raft would take a forked
 * log for its own, and append to it or replace it with a snapshot.
 */
export class LogComparison {
  readonly #ports: LogComparisonPorts
  readonly #links = new Map<DeviceId, Link>()
  /** Includes members that the log has not named yet. */
  readonly #online = new Set<DeviceId>()

  constructor(ports: LogComparisonPorts) {
    this.#ports = ports
    ports.peers.on(compareRequest, requestSchema, async (other, from) => {
      const local = ports.local()
      const side = { index: local.index, backing: ports.backing() }
      const { index, term } = other
      const hasOtherTerm =
        term !== null && index <= local.index && contradictsLog({ index, term }, ports.terms)
      const own = ports.samples.upTo(local.index)
      const end = term === null ? [] : [[index, term, null] as const]
      const isForked =
        hasOtherTerm ||
        contradictsSamples(own, [...other.samples, ...end]) ||
        ports.samples.hasRivalOf([...other.samples, ...other.tail]) ||
        (await contradictsMarks(local, other))
      if (isForked) this.#onForked(from, side, other)
      const samples = other.isBeforeSnapshot ? own.filter(([each]) => each >= index) : []
      return ok({ ...side, isForked, samples })
    })
  }

  isMatched(id: DeviceId): boolean {
    return this.#linkTo(id).state === 'matched'
  }

  /** Either log may have gone its own way while the two were apart. */
  onPresence(id: DeviceId, isOnline: boolean): void {
    this.#links.delete(id)
    if (!isOnline) return void this.#online.delete(id)
    this.#online.add(id)
    this.#begin(id)
  }

  /** True: the message must not reach raft now. */
  holds(message: Message): boolean {
    // These go only to a leader that their sender has matched.
    if (passedOn.has(message.type)) return false
    const from = String(message.from)
    if (this.isMatched(from)) return false
    this.#begin(from)
    const { state, held } = this.#linkTo(from)
    if (state === 'unknown' && held.length < heldMessagesMax) held.push(message)
    return state !== 'matched'
  }

  /** Call once per tick. Repeats the comparisons that got no answer. */
  tick(): void {
    for (const id of this.#online) this.#begin(id)
  }

  /** Compares again, because this log may have grown from a third one since. True: the peer's snapshot may replace it. */
  async mayReplaceFrom(id: DeviceId): Promise<boolean> {
    return this.#compare(id, this.#linkTo(id), true)
  }

  #linkTo(id: DeviceId): Link {
    const session = this.#ports.sessionOf(id)
    const known = this.#links.get(id)
    if (known !== undefined && known.session === session) return known
    const link: Link = { session, state: 'unknown', isComparing: false, isSlow: false, held: [] }
    this.#links.set(id, link)
    return link
  }

  #begin(id: DeviceId): void {
    const link = this.#linkTo(id)
    if (link.state !== 'unknown' || link.isComparing) return
    link.isComparing = true
    void this.#compare(id, link).finally(() => {
      link.isComparing = false
    })
  }

  /** False also if there was no answer. */
  async #compare(id: DeviceId, link: Link, isBeforeSnapshot = false): Promise<boolean> {
    const { local, backing, terms, samples, peers } = this.#ports
    const { state, index } = local()
    if (index === 0 && !isBeforeSnapshot) return this.#onMatched(id, link)
    const side = { index, backing: backing() }
    const term = terms.term(index)
    const body = {
      ...side,
      ...markLog(state, index),
      term: term.ok ? term.value : null,
      samples: samples.upTo(index).slice(-sentSamplesMax),
      tail: samples.tailFrom(index),
      isBeforeSnapshot,
    }
    const ms = link.isSlow ? slowRequestMs : requestMs
    const response = await peers.request(id, compareRequest, body, ms)
    if (!response.ok) {
      link.isSlow ||= response.error.kind === 'timed-out'
      return false
    }
    const other = responseSchema.safeParse(response.value).data
    if (other === undefined) return false
    if (!other.isForked && isBeforeSnapshot) samples.offer(other.samples)
    if (!other.isForked) return this.#onMatched(id, link)
    this.#onForked(id, side, other)
    return false
  }

  #onMatched(id: DeviceId, link: Link): boolean {
    if (link !== this.#linkTo(id)) return false
    if (link.state !== 'unknown') return link.state === 'matched'
    link.state = 'matched'
    for (const message of link.held.splice(0)) this.#ports.deliver(message)
    this.#ports.matched(id)
    return true
  }

  /** Both devices decide from the same two sides, so exactly one gives way. */
  #onForked(id: DeviceId, own: LogSide, other: LogSide): void {
    const { selfId, outvoted } = this.#ports
    const link = this.#linkTo(id)
    if (link.state === 'forked') return
    link.state = 'forked'
    const lead =
      backings.indexOf(own.backing) - backings.indexOf(other.backing) ||
      own.index - other.index ||
      Number(selfId) - Number(id)
    if (lead < 0) outvoted(id)
  }
}
