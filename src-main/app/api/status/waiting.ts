/** The part of the status about changes that only a majority can take. */
import { addressOf } from '../../../../src-shared/files/file.ts'
import { textField } from '../../../../src-shared/i18n/fields.ts'
import type { WaitingChanges } from '../../../../src-shared/ipc/status.ts'
import { headOfHeld } from '../../../../src-shared/notes/evicted-text.ts'
import { majority } from '../../../core/cluster/status-sentence.ts'
import {
  describeChange,
  type WaitingChange,
  waitingSentence,
} from '../../../core/cluster/waiting-changes.ts'
import type { StatusParts } from './status-parts.ts'

/** Emptying Trash makes one change for each note. */
export const listedChangesMax = 20

type OwnParts = Pick<StatusParts, 'self' | 'roster' | 'proposer' | 'renames' | 'attachments'>

/** This device first. */
export function waitingChangesOf(member: StatusParts): readonly WaitingChanges[] {
  const { self, roster, memberReports } = member
  if (self.isRemoved || self.isFenced) return []
  const members = roster.members()
  const selfFirst = members.toSorted((a, b) => Number(b.isSelf) - Number(a.isSelf))
  return selfFirst.flatMap((each) => {
    const own = each.isSelf ? listWaitingHere(member) : []
    const isSyncing = self.leaderId !== null && each.online === true
    const count = each.isSelf ? own.length : (memberReports.of(each.id)?.waiting ?? 0)
    if (count === 0 || isSyncing) return []
    const changes = own.slice(0, listedChangesMax).map(describeChange)
    return {
      id: each.id,
      count,
      ...textField('detail', waitingSentence(members, each, count)),
      changes: changes.map((change) => textField('detail', change)),
    }
  })
}

/** Empty unless this device can meet others, and still lack a majority. Otherwise all its edits wait alike. */
export function listWaitingHere(member: OwnParts): readonly WaitingChange[] {
  if (member.self.leaderId !== null) return []
  const members = member.roster.members()
  const voters = members.filter(({ role }) => role === 'voter')
  const needed = majority(voters.length)
  if (voters.filter(({ online }) => online === true).length >= needed) return []
  const isPairEnough = needed <= (voters.some(({ isSelf }) => isSelf) ? 2 : 1)
  const isMeeting = members.some(({ isSelf, online }) => !isSelf && online === true)
  if (isPairEnough && !isMeeting) return []
  return [...listRenames(member), ...listDeletions(member), ...listFileChanges(member)]
}

function listRenames({ renames }: OwnParts): WaitingChange[] {
  return renames.unsent.map(({ what, from, to }) => {
    const prefix = what === 'tag' ? '#' : ''
    return { kind: 'rename', name: prefix + from, to: prefix + to }
  })
}

function listDeletions({ proposer }: OwnParts): WaitingChange[] {
  return [...proposer.pending].flatMap(({ document: { note, pending } }) => {
    const has = (kind: string) => pending.commands.some((command) => command.kind === kind)
    if (!has('note.purge') && !has('note.forget')) return []
    const name = note === null ? '' : headOfHeld(note).title
    return { kind: has('note.purge') ? 'purge' : 'forget', name }
  })
}

function listFileChanges({ attachments }: OwnParts): WaitingChange[] {
  const { changes, replacements } = attachments.pending
  return [
    ...changes.pending.map(({ action, paths }) => ({ ...action, name: paths[0] ?? '' })),
    ...replacements.latest.map((file) => ({ kind: 'replace' as const, name: addressOf(file) })),
  ]
}
