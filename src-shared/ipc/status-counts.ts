/** A status counts data notes apart from the others. The window adds them, and so does a script that asks for them. */
import type { DataNotesOption } from '../basics/data-kind.ts'
import type { MemberStatus, Status } from './status.ts'

export function countNotes(status: Status, option: DataNotesOption): Status {
  const { dataNotes, ...rest } = status
  if (!option.dataNotes || dataNotes === undefined) return status
  const members = status.members.map((member) => countHeldNotes(member, option))
  return { ...rest, members, notes: { total: status.notes.total + dataNotes } }
}

export function countHeldNotes(member: MemberStatus, option: DataNotesOption): MemberStatus {
  const { dataNotes = 0, ...rest } = member
  return option.dataNotes && rest.holds !== null
    ? { ...rest, holds: rest.holds + dataNotes }
    : member
}
