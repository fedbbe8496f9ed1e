import type { DeviceId } from '../../../src-shared/basics/ids.ts'
import { type Digest, digestHex } from '../../logic/replicated/digest.ts'

/** The state hash is kept at the last `hashesRetained` multiples of this index. */
export const hashEvery = 128
export const hashesRetained = 64
/** It is also kept at this many of the newest indices: members of a quiet group are seldom further apart. */
export const newestRetained = 64

/** Hash of the whole state after the entry at `index`. */
export interface StateHash {
  readonly index: number
  readonly hash: string
}

export interface HashesOf {
  readonly id: DeviceId
  /** Ascending by index. */
  readonly hashes: readonly StateHash[]
}

interface DigestAtIndex {
  readonly index: number
  readonly digest: Digest
}

/** Recent state hashes. All devices keep them at the same indices, so that two devices have one to compare. */
export class StateHashes {
  #sparse: DigestAtIndex[] = []
  #newest: DigestAtIndex[] = []

  /** Records the digest after the entry at `index`; idempotent. Copies the digest, because the state mutates it. */
  recordDigest(index: number, digest: Digest): void {
    if (index === 0 || this.#newest.at(-1)?.index === index) return
    const entry = { index, digest: digest.slice() }
    this.#newest.push(entry)
    if (this.#newest.length > newestRetained) this.#newest.shift()
    if (index % hashEvery !== 0) return
    this.#sparse.push(entry)
    if (this.#sparse.length > hashesRetained) this.#sparse.shift()
  }

  /** Called when the state is replaced. */
  clear(): void {
    this.#sparse = []
    this.#newest = []
  }

  /** Ascending by index. */
  get all(): readonly StateHash[] {
    const from = this.#newest[0]?.index ?? Number.POSITIVE_INFINITY
    const older = this.#sparse.filter(({ index }) => index < from)
    return [...older, ...this.#newest].map(({ index, digest }) => ({
      index,
      hash: digestHex(digest),
    }))
  }
}

/**
 * Only members that share an index with this device count. alone: there are none. agreed: all hashes match. outvoted: a majority
 * has another hash. disputed: no hash has a majority. confirmed: this device's hash has a majority, and `others` differ.
 */
export type HashesVerdict =
  | { readonly kind: 'alone' }
  | { readonly kind: 'agreed'; readonly index: number; readonly with: readonly DeviceId[] }
  | {
      readonly kind: 'outvoted' | 'disputed' | 'confirmed'
      readonly index: number
      readonly others: readonly DeviceId[]
    }

/** Compares at the newest of the indices that most members share. Each device has one vote, this one included. */
export function judgeHashes(local: HashesOf, responses: readonly HashesOf[]): HashesVerdict {
  let best: { index: number; peers: readonly HashesOf[] } | null = null
  for (const { index } of local.hashes) {
    const received = responses.filter(({ hashes }) => hashAt(hashes, index) !== null)
    if (received.length > 0 && received.length >= (best?.peers.length ?? 0))
      best = { index, peers: received }
  }
  if (best === null) return { kind: 'alone' }
  const { index, peers } = best
  const ours = hashAt(local.hashes, index)
  const others = peers.filter(({ hashes }) => hashAt(hashes, index) !== ours).map(({ id }) => id)
  if (others.length === 0) return { kind: 'agreed', index, with: peers.map(({ id }) => id) }
  const total = peers.length + 1
  if (2 * (total - others.length) > total) return { kind: 'confirmed', index, others }
  const theirs = peers.map(({ hashes }) => hashAt(hashes, index)).filter((hash) => hash !== ours)
  const isOutvoted = theirs.some(
    (hash) => 2 * theirs.filter((each) => each === hash).length > total,
  )
  return { kind: isOutvoted ? 'outvoted' : 'disputed', index, others }
}

function hashAt(hashes: readonly StateHash[], index: number): string | null {
  return hashes.find((each) => each.index === index)?.hash ?? null
}
