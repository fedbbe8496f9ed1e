/**
 * Finds the device that wrote a command in the log. A parcel is committed under an alias if its author was removed or its seq was taken
 * (slots.ts). An alias is a hash, so the author is found by computing each member's possible aliases.
 */
import type { DeviceId } from '../../../../src-shared/basics/ids.ts'
import type { MemberTable } from '../../../../src-shared/members/member.ts'
import { fieldNames } from '../../../../src-shared/notes/fields.ts'
import { keyOf, type Stamp } from './parcel.ts'
import { aliasOf } from './slots.ts'

export type AuthorOf = (stamp: Pick<Stamp, 'client' | 'at'>) => DeviceId

/** If a parcel's seq was taken, its alias depends on that seq. Each guess costs a hash, so only the seqs up to this one are tried. */
export const displacedSeqsMax = 64

const cachedMax = 1_000
const authors = new WeakMap<MemberTable, Map<DeviceId, DeviceId>>()

/** The returned function leaves an id unchanged if it is neither a member's nor a known alias. */
export function authorIn(members: MemberTable): AuthorOf {
  const known = authors.get(members) ?? new Map<DeviceId, DeviceId>()
  authors.set(members, known)
  return ({ client, at }) => {
    if (members.has(client)) return client
    const author = known.get(client) ?? findAuthor([...members.keys()], client, at) ?? client
    if (known.size >= cachedMax) known.clear()
    known.set(client, author)
    return author
  }
}

function findAuthor(ids: readonly DeviceId[], alias: DeviceId, at: string): DeviceId | undefined {
  const aliasNamesOf = (client: DeviceId): string[] => [
    // The aliases of `convertLateCreation` in proposal.ts.
    ...['tags', 'title', 'restore', ...fieldNames].map(
      (what) => `${keyOf({ client, seq: 1, at })} ${what}`,
    ),
    ...Array.from({ length: displacedSeqsMax }, (_, n) => keyOf({ client, seq: n + 1, at })),
  ]
  return (
    ids.find((id) => aliasOf(id) === alias) ??
    ids.find((id) => aliasNamesOf(id).some((name) => aliasOf(name) === alias))
  )
}
