import type { DeviceId } from '../../../../src-shared/basics/ids.ts'
import { addressOf } from '../../../../src-shared/files/file.ts'
import { type Text, textField } from '../../../../src-shared/i18n/fields.ts'
import { msg } from '../../../../src-shared/i18n/translate.ts'
import type { Consequences } from '../../../../src-shared/ipc/devices.ts'
import type {
  DeviceRole,
  Diagnostics,
  DisplayStatus,
  MemberStatus,
  Status,
  WaitingContent,
} from '../../../../src-shared/ipc/status.ts'
import { copyRemover } from '../../../../src-shared/members/member.ts'
import { waitsForGroup } from '../../../core/attachments/errors.ts'
import { failureText } from '../../../core/cluster/failure.ts'
import { type Missing, missingLines } from '../../../core/cluster/missing-here.ts'
import { removalConsequences } from '../../../core/cluster/removal.ts'
import { type GroupView, sentence } from '../../../core/cluster/status-sentence.ts'
import { votingOf } from '../../../core/cluster/voting.ts'
import type { Parent } from '../../../core/data-dir/parent-file.ts'
import { type UpgradeNotice, upgradeMessage } from '../../../features/upgrade/upgrade-notice.ts'
import {
  currentMembers,
  sortedMembers,
  voterLimitOf,
} from '../../../logic/replicated/members/table.ts'
import { cleanName } from '../../../network/identity/name.ts'
import { diagnosticLines, diagnosticsOf } from './diagnostics.ts'
import { countCarried, countUnsentFiles, onlyHereSince, sharingIds } from './sharing.ts'
import type { StatusParts } from './status-parts.ts'
import { waitingChangesOf } from './waiting.ts'

export interface StatusInput {
  readonly member: StatusParts
  readonly name: string
  readonly version: string
  /** "HOST:PORT" of our peer listener. */
  readonly peerAddress: string
  readonly dataDir: string
  readonly parent: Parent | null
  readonly caution: Text | null
  readonly loss: Text | null
  readonly upgrade?: UpgradeNotice | null
  /** This device is being added to another group. */
  readonly isJoining?: boolean
  /** Whether the key is that of a queued addition, whose device dials before it is a member. */
  isQueuedKey?(pin: string): boolean
  /** The members on which the user has marked this one as lost. */
  markersOf?(id: DeviceId): readonly DeviceId[]
  /** Whether the member is running but unreachable. */
  isUnreachable(id: DeviceId): boolean
}

/** A membership's status reports. */
export interface Reports {
  status(device: Omit<StatusInput, 'member'>): Status
  groupView(isUnreachable: StatusInput['isUnreachable']): GroupView
  /** The consequences of removing this member. */
  removal(id: DeviceId): Consequences
  /** What other devices are known to have, and this one lacks. */
  missing(): readonly Text[]
}

export function createReports(member: StatusParts): Reports {
  const pending = () => pendingOf(member)
  return {
    status: (device) => statusOf({ ...device, member }),
    groupView: (isUnreachable) => groupView({ member, isUnreachable }, pending()),
    removal: (id) =>
      removalConsequences({
        members: member.roster.members(),
        targetId: id,
        leaderId: member.self.leaderId,
        heldNowhereElse: id === member.selfId ? member.progress.listHeldOnlyHere().length : 0,
        pending: id === member.selfId ? pending() - countCarried(member) : 0,
        filesNowhereElse: member.attachments.whereabouts.onlyOn(id),
        isSkipping: (each) => member.attachments.holders.isSkipping(each),
      }),
    missing: () => missingLines(missingOf(member)),
  }
}

function missingOf(member: StatusParts): Missing {
  const { roster, replication, memberReports, files, attachments } = member
  const others = roster.members().filter(({ isSelf }) => !isSelf)
  return {
    files: attachments.whereabouts.missingHere(),
    others: others.map(({ id, name }) => ({
      name,
      ahead: Math.max(0, (replication.heldIndex(id) ?? 0) - files.storage.lastIndex()),
      waiting: memberReports.of(id)?.waiting ?? 0,
    })),
  }
}

/** What the user is told of: a changed attachment counts as one edit. */
function pendingOf(member: StatusParts): number {
  return member.proposer.sizes.commands + countUnsentFiles(member)
}

/** With a leader, the sentence reports attachments by itself, and a count would flicker at each save. */
function waitingFilesOf(member: StatusParts): number {
  return member.self.leaderId === null || member.self.isRemoved ? countUnsentFiles(member) : 0
}

/** The group's status for a window. Unknown numbers are null, never estimated. */
function statusOf(input: StatusInput): Status {
  const { member, name, version, caution, loss } = input
  const replacements = replacementsOf(member)
  const basic = member.replica.basicStatus()
  const { commands, oldest } = member.proposer.sizes
  const carried = countCarried(member)
  const files = countUnsentFiles(member)
  const dataNotes = member.byIndex.dataNotesHeldAt() + member.view.uncreatedDataNotes
  const failure = failureText(member.self.failure)
  const diagnostics = diagnosticsOf(member)
  const unindexedNotes = member.derived.backlog.roughSize
  const missingFiles = member.attachments.holders.countMissing()
  const waitingChanges = waitingChangesOf(member)
  const { hardState } = basic ?? { hardState: { term: 0, commit: member.machine.index } }
  return {
    device: { id: member.selfId, name, role: roleOf(member) },
    cluster: {
      id: member.identity.clusterId,
      term: hardState.term,
      leaderId: member.self.leaderId,
      commitIndex: hardState.commit,
      appliedIndex: member.machine.index,
    },
    members: memberStatuses(input),
    voting: votingStatus(member),
    notes: { total: member.view.total - dataNotes },
    ...(dataNotes > 0 && { dataNotes }),
    outbox: {
      pending: commands,
      ...(carried > 0 && { carried }),
      ...(files > 0 && { files }),
      oldest,
    },
    ...textField('trouble', failure),
    ...copyField(member),
    ...textField('caution', caution),
    ...textField('loss', loss),
    ...(input.upgrade ? textField('upgrade', upgradeMessage(input.upgrade)) : {}),
    ...(replacements.length > 0 && { replacements }),
    ...(waitingChanges.length > 0 && { waitingChanges }),
    ...(unindexedNotes > 0 && { unindexedNotes }),
    ...(missingFiles > 0 && { missingFiles }),
    keptNotes: member.keptNotes.all,
    renamesStamp: member.renames.stamp,
    ...textField('sentence', sentence(groupView(input, commands + waitingFilesOf(member)))),
    steady: displayStatusOf(input),
    version,
    details: detailsOf(input, hardState, diagnostics),
    diagnostics,
  }
}

function copyField({ self }: StatusParts): Pick<Status, 'copy'> {
  if (self.failure?.kind === 'forked') return { copy: 'forked' }
  if (self.isFenced) return { copy: 'older' }
  return self.isRemovedForCopy ? { copy: 'current' } : {}
}

/** The files whose new content waits. To a script, a canvas or a view spec is such a file even if it is a note. */
function replacementsOf({ attachments, proposer }: StatusParts): readonly WaitingContent[] {
  const { replacements } = attachments.pending
  const lines = new Map<string, WaitingContent>()
  for (const { document } of attachments.dataFiles.size === 0 ? [] : proposer.pending) {
    const file = attachments.dataFiles.of(document.noteId)
    if (file === null || !document.pending.commands.some(({ kind }) => kind === 'note.change'))
      continue
    const path = addressOf(file)
    lines.set(path, { path, ...textField('reason', waitsForGroup(path)), noteId: file.note })
  }
  for (const file of replacements.latest) {
    const path = addressOf(file)
    lines.set(path, { path, ...textField('reason', waitsForGroup(path)) })
  }
  return [...lines.values()]
}

function votingStatus({ roster, machine }: StatusParts): Status['voting'] {
  const members = roster.members().map((each) => ({
    ...each,
    hours: roster.hoursOf(each.id),
  }))
  return votingOf(members, voterLimitOf(machine.state.members)?.maxVoters ?? null)
}

type GroupInput = Pick<StatusInput, 'member' | 'isUnreachable' | 'isJoining' | 'isQueuedKey'>

function joiningOf({ member, isJoining }: GroupInput): readonly DeviceId[] {
  return [...member.arrivals.joining, ...(isJoining ? [member.selfId] : [])]
}

function displayStatusOf(input: GroupInput): DisplayStatus {
  const { member } = input
  const { debounced, progress } = member
  const isWaiting = debounced.waiting > 0 || waitingFilesOf(member) > 0
  const view = groupView(input, member.self.isRemoved ? pendingOf(member) : 0)
  const whole = member.roster.memberIds().filter((id) => {
    const index = debounced.requiredIndex(id, member.byIndex.newest(), debounced.hasPending)
    return index !== null && progress.holdsAll(id, index)
  })
  const members = view.members.map((each) => {
    return { ...each, holdsAll: each.holdsAll === null ? null : whole.includes(each.id) }
  })
  // While a connected device takes each edit, the time would change with every key.
  const isApart = members.length > 1 && members.every(({ isSelf, online }) => isSelf || !online)
  const since = isWaiting || isApart ? onlyHereSince(member) : null
  return {
    ...textField('sentence', sentence({ ...view, members, isWaiting })),
    isWaiting,
    ...(since !== null && { onlyHereSince: since }),
    whole,
  }
}

function groupView(input: GroupInput, pending: number): GroupView {
  const { member, isUnreachable } = input
  const joining = joiningOf(input)
  const sharing = sharingIds(member)
  const away = member.roster.memberIds().filter((id) => member.roster.isOnline(id) === false)
  const { isRemoved, removal, isRemovedForCopy } = member.self
  const { unknownCaller } = member.unmet
  const by = removal?.by ?? null
  const byName = by === null ? null : (member.machine.state.members.get(by)?.name ?? null)
  return {
    members: member.roster.members().map((each) => ({
      ...each,
      isFenced: member.outdatedMembers.has(each.id),
      isUnreachable: isUnreachable(each.id),
      isJoining: joining.includes(each.id),
      isSharing: sharing.includes(each.id),
      lacksFiles: away.includes(each.id) && member.attachments.holders.isLacking(each.id),
      lacksRoom: member.roomReports.of(each.id),
      awayHours: member.roster.awayHours(each.id),
      needsCode: needsCode(member, each.id),
    })),
    leaderId: member.self.leaderId,
    isFileReplicating: member.attachments.isReplicating(away),
    isCalledByUnknown: unknownCaller !== null && input.isQueuedKey?.(unknownCaller) !== true,
    isFileSkipped: member.attachments.holders.isAnySkipping,
    isFileInDoubt: member.attachments.holders.isAnyUnreported,
    pending,
    carried: pending > 0 ? countCarried(member) : 0,
    waiting: waitingChangesOf(member).map(({ detail, detailI18n }) => detailI18n ?? detail),
    phonesToUpdate: member.guests.listTooOld(),
    failure: failureText(member.self.failure),
    removed: isRemoved ? { by: byName, hasLeft: by === member.selfId, isRemovedForCopy } : null,
  }
}

/** With a leader and no removal, the member hears of this device from whichever other it meets. */
function needsCode({ unmet, self }: StatusParts, id: DeviceId): boolean {
  return unmet.has(id) && (self.leaderId === null || unmet.hasLostContact(id))
}

function roleOf(member: StatusParts): DeviceRole {
  if (member.self.isRemoved) return 'removed'
  const self = BigInt(member.selfId)
  const { voters, votersOutgoing } = member.replica.confState
  if (!voters.includes(self) && !votersOutgoing.includes(self)) return 'learner'
  switch (member.replica.basicStatus()?.softState.raftState) {
    case 'StateLeader':
      return 'leader'
    case 'StateCandidate':
      return 'candidate'
    case 'StatePreCandidate':
      return 'precandidate'
    default:
      return 'follower'
  }
}

function lossOf(input: StatusInput, id: DeviceId): Pick<MemberStatus, 'isLost' | 'markedOn'> {
  const { selfId, machine } = input.member
  const markers = input.markersOf?.(id) ?? []
  const [first] = markers
  if (first === undefined) return {}
  if (markers.includes(selfId)) return { isLost: true }
  return { isLost: true, markedOn: cleanName(machine.state.members.get(first)?.name ?? first) }
}

/** Everybody who is or was in the group, by id. */
function memberStatuses(input: StatusInput): readonly MemberStatus[] {
  const { member, isUnreachable } = input
  const { roster, replication, network, selfId } = member
  const { leaderId } = member.self
  const joining = joiningOf(input)
  const sharing = sharingIds(member)
  const learners = new Set(member.replica.confState.learners.map(String))
  return sortedMembers(member.machine.state.members).map((record) => {
    const { id, name, removedAt } = record
    const isSelf = id === selfId
    const isCopied = record.removedBy === copyRemover || member.outdatedMembers.has(id)
    const matchIndex = replication.heldIndex(id) ?? (isSelf ? member.machine.index : null)
    const knownAddresses = network.addressesOf(id)
    const lacksRoom = removedAt === null ? member.roomReports.of(id) : null
    const version = isSelf ? input.version : roster.versionOf(id)
    return {
      id,
      name: cleanName(name),
      role: learners.has(id) ? 'learner' : 'voter',
      online: removedAt === null ? roster.isOnline(id) : null,
      matchIndex: removedAt === null ? matchIndex : null,
      ...(removedAt === null ? heldNotesOf(member, isSelf, matchIndex) : { holds: null }),
      isLeader: id === leaderId,
      isSelf,
      removed: removedAt !== null,
      ...(isUnreachable(id) ? { isApart: true } : {}),
      ...(joining.includes(id) ? { isJoining: true } : {}),
      ...(sharing.includes(id) ? { isSharing: true } : {}),
      ...(member.unmet.has(id) ? { isUnmet: true } : {}),
      ...(removedAt === null && roster.needsUpdate(id) ? { needsUpdate: true } : {}),
      ...(isCopied ? { isCopied } : {}),
      ...(removedAt === null ? lossOf(input, id) : {}),
      ...(lacksRoom === null ? {} : { lacksRoom }),
      addresses: knownAddresses.length > 0 ? knownAddresses : roster.addressesOf(id),
      lastSeen: member.confirmed.lastSeen(id),
      ...(version === null ? {} : { version }),
    }
  })
}

function heldNotesOf(
  member: StatusParts,
  isSelf: boolean,
  matchIndex: number | null,
): Pick<MemberStatus, 'holds' | 'dataNotes'> {
  const index = isSelf ? Number.POSITIVE_INFINITY : matchIndex
  if (index === null) return { holds: null }
  const dataNotes = member.byIndex.dataNotesHeldAt(index)
  return {
    holds: member.byIndex.countHeldAt(index) - dataNotes,
    ...(dataNotes > 0 && { dataNotes }),
  }
}

/** The command format that each member reads; shows which member holds back a newer one. */
function formatsOf({ machine }: StatusParts): string {
  const members = currentMembers(machine.state.members)
  return members.map(({ name, reads }) => `${name} ${reads ?? 1}`).join(', ')
}

function detailsOf(
  { member, version, peerAddress, dataDir, parent }: StatusInput,
  { term, commit }: { readonly term: number; readonly commit: number },
  diagnostics: Diagnostics,
): Status['details'] {
  const { identity, machine, replica } = member
  const { voters, learners } = replica.confState
  const details: readonly [string, string][] = [
    [msg('Version'), version],
    [msg('Supported formats'), formatsOf(member)],
    [msg('Format in use'), String(machine.state.format)],
    [msg('Device ID'), identity.nodeId],
    [msg('Group ID'), identity.clusterId],
    [
      msg('Recovered from'),
      parent === null ? 'none' : `${parent.clusterId} at ${parent.index}, ${parent.at}`,
    ],
    [msg('Starts'), String(identity.bootCounter)],
    [msg('Leader'), member.self.leaderId ?? 'none'],
    [msg('Term'), String(term)],
    [msg('Committed'), String(commit)],
    [msg('Applied'), String(machine.index)],
    ...diagnosticLines(diagnostics),
    [msg('Voters'), voters.join(', ')],
    [msg('Learners'), learners.join(', ') || 'none'],
    [msg('Peer address'), peerAddress],
    [msg('Data folder'), dataDir],
    [msg('Notices'), member.notices().join(' ') || 'none'],
  ]
  return details.map(([label, value]) => ({ label, value }))
}
