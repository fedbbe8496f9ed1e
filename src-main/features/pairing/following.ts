/** Which groups a device may join without leaving its own first. It *follows* if the other was recovered from its own [E47]. */
import type { ClusterId } from '../../../src-shared/basics/ids.ts'
import { type Message, message } from '../../../src-shared/i18n/message.ts'
import type { JoinerInfo } from '../../network/identity/pairing.ts'
import { mayJoinAny, otherNames } from './joiner-info.ts'
import type { PairingMember } from './pairing-member.ts'

/** The groups from which the host's was recovered. */
type Ancestors = readonly { readonly clusterId: ClusterId }[] | undefined

export function follows(clusterId: ClusterId | undefined, ancestors: Ancestors = []): boolean {
  return ancestors.some((ancestor) => ancestor.clusterId === clusterId)
}

/** On the joiner: why it may not join that group, or null. */
export function mustLeaveFirst(member: PairingMember, ancestors: Ancestors): Message | null {
  if (mayJoinAny(member) || follows(member.identity.clusterId, ancestors)) return null
  return message(
    'joining.leave-first',
    'This device is in a group with {names}. Leave that group before you join another.',
    { names: otherNames(member) },
  )
}

/** The same on the host, which can ask before the code is spent. */
export function joinerMustLeaveFirst(joiner: JoinerInfo, ancestors: Ancestors): Message | null {
  const { name, present } = joiner
  if (present?.hasLeader !== true || follows(present.clusterId, ancestors)) return null
  return message(
    'pairing.leave-first',
    '{name} is in a group with other devices. Leave that group there before you add it.',
    { name },
  )
}
