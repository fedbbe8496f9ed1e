import { type DeviceId, isPhoneId } from '../../../../src-shared/basics/ids.ts'
import { type Revocations, revocationsMax } from '../../../core/cluster/revocation-exchange.ts'
import type { GuestHost } from '../guest-host.ts'
import type { GuestRecord } from '../guest-table.ts'
import type { StoredPhones } from './phones-file.ts'

interface Ports {
  readonly stored: StoredPhones
  readonly guests: Pick<GuestHost, 'revoke'>
  /** A revocation was new to this device. */
  changed(): void
}

/** Keeps the revocations of all hosts in this device's table, so that a host that has lost one gets it back [V58]. */
export function revokedPhones({ stored, guests, changed }: Ports): Revocations {
  const list = (): readonly DeviceId[] =>
    stored.all().flatMap(({ id, isRevoked }) => (isRevoked && isPhoneId(id) ? id : []))
  const receive = (ids: readonly DeviceId[]): void => {
    // A table that cannot be read admits no phone, and a write would replace its file.
    if (stored.error !== null) return
    const known = new Set(list())
    const news = [...new Set(ids).difference(known)]
    const own = news.filter((id) => stored.get(id) !== undefined)
    const room = Math.max(0, revocationsMax - known.size)
    const others = news.filter((id) => stored.get(id) === undefined).slice(0, room)
    const writes = own.map((id) => guests.revoke(id))
    if (others.length > 0) writes.push(stored.putAll(others.map(recordOfOtherHost)))
    void Promise.allSettled(writes) // the table repeats its write
    if (writes.length > 0) changed()
  }
  return { list, receive }
}

/** Only its host knows a phone's name. No token has an empty hash. */
function recordOfOtherHost(id: DeviceId): GuestRecord {
  return { id, name: '', tokenHash: '', lastContact: null, isRevoked: true, brought: {} }
}
