/** The part of the status about edits that devices exchange directly, without a leader. */
import type { DeviceId } from '../../../../src-shared/basics/ids.ts'
import { isEditedInQuire } from '../../../../src-shared/files/media.ts'
import { majority } from '../../../core/cluster/status-sentence.ts'
import { carriedCount, firstUncarriedAt } from '../../../core/notes/carrying/carrier-rules.ts'
import { currentMembers } from '../../../logic/replicated/members/table.ts'
import type { StatusParts } from './status-parts.ts'

/** This device and the connected ones that exchange edits with it. None while a majority is online, even during an election. */
export function sharingIds({ self, selfId, roster }: StatusParts): readonly DeviceId[] {
  if (self.leaderId !== null || self.writeBlocker() !== null) return []
  const members = roster.members()
  const voters = members.filter(({ role }) => role === 'voter')
  const present = voters.filter(({ isSelf, online }) => isSelf || online === true)
  if (present.length >= majority(voters.length)) return []
  const partners = members.filter(({ id, isSelf }) => !isSelf && roster.versionOf(id) !== null)
  return partners.length === 0 ? [] : [selfId, ...partners.map(({ id }) => id)]
}

/** The number of pending edits that another member also holds. */
export function countCarried({
  machine,
  proposer,
  selfId,
}: Pick<StatusParts, 'machine' | 'proposer' | 'selfId'>): number {
  const ids = currentMembers(machine.state.members).map(({ id }) => id)
  const others = ids.filter((id) => id !== selfId)
  let count = 0
  for (const { document } of proposer.pending) count += carriedCount(document.pending, others)
  return count
}

/** The number of new and changed files that only this device has. An unsent edit stands for the new attachments, to which it usually links. */
export function countUnsentFiles(member: StatusParts): number {
  const { whereabouts } = member.attachments
  const hasUnsentEdit = member.proposer.sizes.commands > countCarried(member)
  const added = hasUnsentEdit ? [] : whereabouts.unsentAdditions
  return whereabouts.unsentCount + added.filter((file) => !isEditedInQuire(file)).length
}

/** When the oldest edit, new file or change of a file was made that no other member holds; null if there is none. */
export function onlyHereSince(member: StatusParts): string | null {
  const { roster, proposer, attachments, selfId } = member
  const others = roster.memberIds().filter((id) => id !== selfId)
  const times = [
    ...Array.from(proposer.pending, ({ document }) => firstUncarriedAt(document.pending, others)),
    ...attachments.pending.replacements.pending.map(({ at }) => at),
    ...Array.from(attachments.pending.changes.waiting(), ([, { at }]) => at),
    ...madeApartAt(member, others),
  ]
  return times.filter((at) => at !== null).sort()[0] ?? null
}

/** An imported note or file has an older date, but is no older here than the last contact. */
function madeApartAt(member: StatusParts, others: readonly DeviceId[]): readonly string[] {
  const contacts = others.flatMap((id) => member.confirmed.lastSeen(id) ?? [])
  const lastContact = contacts.sort().at(-1) ?? ''
  const dates = [
    ...member.attachments.whereabouts.unsentAdditions.map(({ at }) => at),
    ...committedAloneAt(member),
  ]
  // The files of one import share their date.
  return Array.from(new Set(dates), (at) => (at > lastContact ? at : lastContact))
}

/** A sole voter commits without the others. */
function committedAloneAt({ replica, progress, machine }: StatusParts): readonly string[] {
  if (replica.confState.voters.length > 1) return []
  return progress.listHeldOnlyHere().flatMap((id) => machine.state.notes.get(id)?.updatedAt ?? [])
}
