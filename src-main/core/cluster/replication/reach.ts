import type { DeviceId } from '../../../../src-shared/basics/ids.ts'
import { majority } from '../status-sentence.ts'

export interface Connections {
  readonly selfId: DeviceId
  readonly leaderId: DeviceId | null
  readonly members: readonly DeviceId[]
  readonly voters: readonly DeviceId[]
  isLinked(id: DeviceId): boolean
  /** What the leader has last reported; null: nothing. */
  isReportedOnline(id: DeviceId): boolean | null
  isDiskFull(id: DeviceId): boolean
}

/**
 * The members that get an edit which is made here now, as far as this device knows. Empty if the group cannot commit it. Raft notices
 * the loss of a leader or a majority only after a timeout, but a link closes at once.
 */
export function membersInReach(connections: Connections): readonly DeviceId[] {
  const { selfId, leaderId, members, voters, isLinked, isReportedOnline, isDiskFull } = connections
  const isLeader = leaderId === selfId
  if (leaderId === null || !(isLeader || isLinked(leaderId))) return []
  const isOnline = (id: DeviceId): boolean =>
    id === selfId || (isLeader ? isLinked(id) : (isReportedOnline(id) ?? isLinked(id)))
  const reached = members.filter((id) => isOnline(id) && !isDiskFull(id))
  const votes = voters.filter((id) => reached.includes(id)).length
  return votes >= majority(voters.length) ? reached : []
}
