/** The identities of a world's devices: keys derived from a number, and their member records. */

import { encodeMemberContext } from '../../src-main/logic/replicated/members/context.ts'
import { type Credential, credentialOf } from '../../src-main/network/identity/credential.ts'
import type { Identity } from '../../src-main/network/identity/identity.ts'
import type { ClusterId } from '../../src-shared/basics/ids.ts'
import type { MemberRecord } from '../../src-shared/members/member.ts'

const clusterId: ClusterId = 'c'.repeat(32)

/** Made once: a signature takes as long as a hundred events. */
const credentials = new Map<number, Credential>()

function credentialFor(id: number): Credential {
  const known = credentials.get(id) ?? credentialOf(new Uint8Array(32).fill(id))
  credentials.set(id, known)
  return known
}

export function identityFor(id: number): Omit<Identity, 'bootCounter'> {
  return { nodeId: String(id), name: `device ${id}`, clusterId, credential: credentialFor(id) }
}

export function memberContext(id: number, by: number): Uint8Array {
  const { nodeId, name, credential } = identityFor(id)
  const { pin } = credential
  return encodeMemberContext({ id: nodeId, name, addresses: [], pin, by: String(by) })
}

/** The member record of a founder, as an invitation would list it. */
export function founderRecord(id: number): MemberRecord {
  const { nodeId, name, credential } = identityFor(id)
  const { pin } = credential
  return { id: nodeId, name, addresses: [], pin, addedAt: 0, removedAt: null, removedBy: null }
}
