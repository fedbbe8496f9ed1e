import type { DeviceId } from '../../../src-shared/basics/ids.ts'
import type { MemberRecord } from '../../../src-shared/members/member.ts'
import { onOurLinks, parseAddress } from './address.ts'
import type { Hello } from './hello.ts'
import { addressesPerPeerMax } from './limits.ts'
import type { PeerLink } from './link.ts'
import type { PeerListener } from './listener.ts'

export interface PeerAddressesPorts {
  readonly listener: Pick<PeerListener, 'advertised' | 'zones'>
  /** The other members that are not removed. */
  others(): readonly MemberRecord[]
  isOnline(id: DeviceId): boolean
  lastingAddresses(id: DeviceId): readonly string[]
}

/** Addresses at which members were reached or that they advertise. Only hints: the handshake identifies the peer. */
export class PeerAddresses {
  readonly #ports: PeerAddressesPorts
  /** Newest first. */
  readonly #lastAddresses = new Map<DeviceId, readonly string[]>()
  /** Addresses of each member's current run. They are not dialed in search of other members. */
  readonly #current = new Map<DeviceId, { readonly session: string; readonly at: Set<string> }>()

  constructor(ports: PeerAddressesPorts) {
    this.#ports = ports
  }

  onConnected(link: PeerLink, { id, session, addresses: advertised }: Hello): void {
    const addresses = link.isDialed
      ? [link.address, ...advertised]
      : sortSeenFirst(link.address, advertised)
    const known = new Set([...addresses, ...(this.#lastAddresses.get(id) ?? [])])
    const usable = [...known].filter((text) => parseAddress(text).ok)
    this.#lastAddresses.set(id, usable.slice(0, addressesPerPeerMax))
    const before = this.#current.get(id)
    const at = before?.session === session ? before.at : new Set<string>()
    for (const text of addresses) if (at.size < addressesPerPeerMax) at.add(text)
    this.#current.set(id, { session, at })
  }

  of(id: DeviceId): readonly string[] {
    return this.#lastAddresses.get(id) ?? []
  }

  /** Candidate addresses of the offline members; null: all are online. The dialer drops the last ones if there are too many [N17]. */
  candidates(): readonly string[] | null {
    const { others, isOnline, lastingAddresses, listener } = this.#ports
    const missing = others().filter(({ id }) => !isOnline(id))
    if (missing.length === 0) return null
    const texts = new Set([
      ...missing.flatMap(({ id }) => lastingAddresses(id)),
      ...missing.flatMap(({ id, addresses }) => [...this.of(id), ...addresses]),
    ])
    const { zones } = listener
    return [...texts].flatMap((text) => onOurLinks(text, zones))
  }

  /** Whether the address belongs to this device or to an online member. */
  isTaken(text: string): boolean {
    const { others, isOnline, listener } = this.#ports
    if (listener.advertised.includes(text)) return true
    return others().some(({ id }) => isOnline(id) && this.#current.get(id)?.at.has(text))
  }
}

/** Sorts a peer's advertised addresses so that the host it connected from comes first. */
function sortSeenFirst(from: string, addresses: readonly string[]): readonly string[] {
  const host = hostOf(from)?.replace(/^::ffff:/, '')
  const isSeen = (text: string) => Number(hostOf(text) === host)
  return [...addresses].sort((a, b) => isSeen(b) - isSeen(a))
}

function hostOf(text: string): string | null {
  const parsed = parseAddress(text)
  return parsed.ok ? parsed.value.host : null
}
