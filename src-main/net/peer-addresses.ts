import type { DeviceId } from '../../src-shared/base/ids.ts'
import type { MemberRecord } from '../../src-shared/members/member.ts'
import { parseAddress } from './address.ts'
import { whereaboutsMax } from './limits.ts'

export interface Search {
  /** Candidate addresses of the offline members; null: all members are online. */
  readonly candidates: readonly string[] | null
  /** Addresses of the online members. */
  readonly taken: ReadonlySet<string>
}

/** Addresses at which members were reached or that they advertise. Only hints: the handshake identifies the peer. */
export class PeerAddresses {
  /** Newest first. */
  readonly #lastAddresses = new Map<DeviceId, readonly string[]>()
  /** Addresses of each member's current run. They are not dialled in search of other members. */
  readonly #current = new Map<DeviceId, { readonly session: string; readonly at: Set<string> }>()

  onConnected(id: DeviceId, session: string, addresses: readonly string[]): void {
    const known = new Set([...addresses, ...(this.#lastAddresses.get(id) ?? [])])
    const usable = [...known].filter((text) => parseAddress(text).ok)
    this.#lastAddresses.set(id, usable.slice(0, whereaboutsMax))
    const before = this.#current.get(id)
    const at = before?.session === session ? before.at : new Set<string>()
    for (const text of addresses) if (at.size < whereaboutsMax) at.add(text)
    this.#current.set(id, { session, at })
  }

  of(id: DeviceId): readonly string[] {
    return this.#lastAddresses.get(id) ?? []
  }

  search(others: readonly MemberRecord[], isHere: (id: DeviceId) => boolean): Search {
    const taken = new Set<string>()
    const candidates = new Set<string>()
    for (const { id } of others) {
      if (isHere(id)) for (const text of this.#current.get(id)?.at ?? []) taken.add(text)
    }
    const missing = others.filter(({ id }) => !isHere(id))
    for (const { id, addresses } of missing) {
      for (const text of [...this.of(id), ...addresses]) candidates.add(text)
    }
    return { candidates: missing.length === 0 ? null : [...candidates], taken }
  }
}
