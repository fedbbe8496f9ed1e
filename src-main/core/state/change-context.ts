import { unreachable } from '../../../src-shared/basics/assert.ts'
import { type DeviceId, isDeviceId } from '../../../src-shared/basics/ids.ts'
import { fail, type Outcome, ok } from '../../../src-shared/basics/outcome.ts'
import type { MemberTable } from '../../../src-shared/members/member.ts'
import type { ConfChangeV2 } from '../../consensus/raft/entry.ts'
import { decodeMemberContext, type MemberContext } from '../../logic/replicated/members/context.ts'
import type { MemberChange } from '../../logic/replicated/members/table.ts'

export const noContext: MemberContext = { id: '0', name: null, addresses: null, pin: null, by: '0' }

/** Fails with the version of a newer context. A missing or malformed one refers to no device, so that all members apply the change alike. */
export function contextOf({ context: bytes }: ConfChangeV2): Outcome<MemberContext, number> {
  if (bytes === null || bytes.length === 0) return ok(noContext)
  const decoded = decodeMemberContext(bytes)
  if (decoded.ok) return decoded
  return decoded.error.kind === 'newer' ? fail(decoded.error.version) : ok(noContext)
}

/** Who a configuration change adds, removes and keeps, given the table before it. */
export function memberChangeOf(change: ConfChangeV2, table: MemberTable): MemberChange {
  const added: DeviceId[] = []
  const removed: DeviceId[] = []
  const kept: DeviceId[] = []
  for (const { type, nodeId } of change.changes) {
    const id = String(nodeId)
    if (!isDeviceId(id)) continue // a rejected change has no device id
    switch (type) {
      case 'ConfChangeAddNode':
      case 'ConfChangeAddLearnerNode':
        if (table.has(id)) kept.push(id)
        else added.push(id)
        break
      case 'ConfChangeRemoveNode':
        removed.push(id)
        break
      case 'ConfChangeUpdateNode':
        kept.push(id)
        break
      default:
        unreachable(type)
    }
  }
  return { added, removed, kept }
}
