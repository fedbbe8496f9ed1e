/** Maps a client id in the log, which may be an alias, to its device. */
import type { DeviceId } from '../../../../src-shared/base/ids.ts'
import type { MemberTable } from '../../../../src-shared/members/member.ts'
import { keyOf, type Stamp } from './parcel.ts'
import { aliasOf } from './slots.ts'

export type AuthorOf = (stamp: Pick<Stamp, 'client' | 'at'>) => DeviceId

/** A displaced parcel's alias hashes the seq that it lost. Each try is a hash, so only this many of a device's seqs are tried. */
export const displacedSeqsMax = 64

const cachedMax = 1_000
const authors = new WeakMap<MemberTable, Map<DeviceId, DeviceId>>()

/** An id that is neither a member's nor a known alias stays as it is. */
export function authorIn(members: MemberTable): AuthorOf {
  const known = authors.get(members) ?? new Map<DeviceId, DeviceId>()
  authors.set(members, known)
  return ({ client, at }) => {
    if (members.has(client)) return client
    const author = known.get(client) ?? search([...members.keys()], client, at) ?? client
    if (known.size >= cachedMax) known.clear()
    known.set(client, author)
    return author
  }
}

function search(ids: readonly DeviceId[], alias: DeviceId, at: string): DeviceId | undefined {
  const ofOneCommand = (client: DeviceId): string[] => [
    ...['tags', 'title', 'restore'].map((what) => `${keyOf({ client, seq: 1, at })} ${what}`),
    ...Array.from({ length: displacedSeqsMax }, (_, n) => keyOf({ client, seq: n + 1, at })),
  ]
  return (
    ids.find((id) => aliasOf(id) === alias) ??
    ids.find((id) => ofOneCommand(id).some((name) => aliasOf(name) === alias))
  )
}
