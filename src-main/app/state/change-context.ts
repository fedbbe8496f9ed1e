import { decodeMemberContext, type MemberContext } from '../../../src-shared/members/context.ts'
import type { ConfChangeV2 } from '../../raft/entry.ts'

type Context =
  | { readonly kind: 'known'; readonly value: MemberContext }
  | { readonly kind: 'newer'; readonly version: number }

/** A missing or malformed context refers to no device, so that all members apply the change alike. */
export function contextOf(change: ConfChangeV2): Context {
  const none: MemberContext = { id: '0', name: null, addresses: null, pin: null, by: '0' }
  const bytes = change.context
  if (bytes === null || bytes.length === 0) return { kind: 'known', value: none }
  const decoded = decodeMemberContext(bytes)
  if (decoded.ok) return { kind: 'known', value: decoded.value }
  if (decoded.error.kind === 'newer') return { kind: 'newer', version: decoded.error.version }
  return { kind: 'known', value: none }
}
