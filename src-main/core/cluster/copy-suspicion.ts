/** Tells a removed device whether its id was retired because of a copy of its files. It then keeps taking edits [E12]. */
import type { DeviceId } from '../../../src-shared/base/ids.ts'
import { copyRemover, type MemberTable } from '../../../src-shared/members/member.ts'
import { isTombstoned } from '../../logic/replicated/members/table.ts'
import type { KnownIncarnation } from '../../network/transport/hello-verdict.ts'
import type { Removal } from './conf-state.ts'

/** `possible`: a release up to 0.6.0 is in the group. Its removals of a copy look like those that a user asks for. */
export type CopySuspicion = 'certain' | 'possible'

export interface RemovedMember {
  readonly selfId: DeviceId
  readonly members: MemberTable
  /** The last run of each device that this one has met. */
  readonly met: ReadonlyMap<DeviceId, KnownIncarnation>
}

/** Null: a user asked for the removal. */
export function suspectCopy(
  { by }: Removal,
  { selfId, members, met }: RemovedMember,
): CopySuspicion | null {
  if (by === copyRemover) return 'certain'
  if (by === null || by === selfId) return null
  const hasOlder = [...met].some(([id, run]) => !run.namesCopies && !isTombstoned(members, id))
  return hasOlder ? 'possible' : null
}
