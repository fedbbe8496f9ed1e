/** The status sentences, as pure functions. They avoid "quorum", "term" and "learner". */
import { alternativesOf, listOf, sentences, type Text } from '../../../src-shared/i18n/fields.ts'
import { type Message, message } from '../../../src-shared/i18n/message.ts'
import type { RoomShortage } from '../../../src-shared/ipc/status.ts'
import { roomSentence } from './room-sentence.ts'

export interface MemberView {
  readonly id: string
  readonly name: string
  readonly role: 'voter' | 'learner'
  readonly isSelf: boolean
  /** Null: unknown. */
  readonly online: boolean | null
  /** The member holds the last change of every note; null if unknown. */
  readonly holdsAll: boolean | null
  /** The member returned with an older copy of its files, so its id no longer counts. */
  readonly isFenced?: boolean
  /** Discovery sees the member, but no link can be established. */
  readonly isUnreachable?: boolean
  /** The member is being added, and may be without links for a moment. */
  readonly isJoining?: boolean
  /** See `MemberStatus.isSharing`. */
  readonly isSharing?: boolean
  /** The member is offline, and lacks the bytes of a file. */
  readonly lacksFiles?: boolean
  /** The disk space that the member lacks. */
  readonly lacksRoom?: RoomShortage | null
  /** Whole hours without contact. */
  readonly awayHours?: number
  /** The member has not heard of this device, and may never do so without a code. */
  readonly needsCode?: boolean
  /** The user made it a voter. */
  readonly isChosen?: boolean
  /** Its release is refused, so it counts as offline until it is updated [N19]. */
  readonly needsUpdate?: boolean
}

export interface GroupView {
  readonly members: readonly MemberView[]
  readonly leaderId: string | null
  /** Edits here that the group has not committed. */
  readonly pending: number
  /** Those of them that another device holds too. */
  readonly carried?: number | undefined
  /** Reports pending edits without their count, which would flicker while the user types. */
  readonly isWaiting?: boolean
  /** Some device that is not offline lacks the bytes of a picture or another file. */
  readonly isFileReplicating?: boolean
  /** It is not known of some device which files it has. */
  readonly isFileInDoubt?: boolean
  /** Some device leaves large attachments to the others. */
  readonly isFileSkipped?: boolean
  /** A device that this one does not know keeps asking for a link. */
  readonly isCalledByUnknown?: boolean
  /** A sentence for each device on which changes wait for a majority. */
  readonly waiting?: readonly Text[]
  /** This device's phones that are refused until they are updated. */
  readonly phonesToUpdate?: readonly { readonly name: string }[]
  readonly failure: Text | null
  /** Set once this device is removed. `by`: name of the device that removed it, if known. `hasLeft`: it removed itself. */
  readonly removed: {
    readonly by: string | null
    readonly hasLeft?: boolean
    readonly isRemovedForCopy?: boolean
  } | null
}

/** The sidebar suggests recovery only after this many hours without a majority: recovering too early splits a group. */
export const recoverAfterHours = 24

/** The one sentence of the sidebar. */
export function sentence(group: GroupView): Text {
  const isSyncing = group.failure === null && group.removed === null
  const update = isSyncing ? updateAdvice(group.members, group.phonesToUpdate) : null
  const first = update === null ? syncSentence(group) : sentences(update, syncSentence(group))
  const shortages = group.members.flatMap((member) =>
    member.lacksRoom && group.removed === null ? [roomSentence(member, member.lacksRoom)] : [],
  )
  const advice = codeAdvice(group)
  const rest = [...(advice === null ? [] : [advice]), ...(group.waiting ?? []), ...shortages]
  return rest.length === 0 ? first : sentences(first, ...rest)
}

/** Null if nobody needs an update. It comes before any advice to recover, which would split the group for nothing. */
export function updateAdvice(
  members: readonly Pick<MemberView, 'name' | 'needsUpdate'>[],
  phones: GroupView['phonesToUpdate'] = [],
): Message | null {
  const old = [...members.filter(({ needsUpdate }) => needsUpdate), ...phones]
  if (old.length === 0) return null
  return message(
    'status.update',
    'Update Quire on {names} to sync with {count, plural, one {it} other {them}} again.',
    subjectParameters(old),
  )
}

/** Both of two members that do not know each other say what to do [E35]. */
function codeAdvice(group: GroupView): Message | null {
  const { members, leaderId, failure, removed, isCalledByUnknown } = group
  if (failure !== null || removed !== null) return null
  const unmet = members.filter(({ needsCode, needsUpdate }) => needsCode && !needsUpdate)
  if (unmet.length > 0) {
    return message(
      'status.unmet',
      '{names} {count, plural, one {hasn’t} other {haven’t}} met this device yet. If they don’t connect, show a code there under Devices, Advanced, and enter it here under Add a device.',
      subjectParameters(unmet),
    )
  }
  if (!isCalledByUnknown || leaderId !== null || members.length <= 1) return null
  return message(
    'status.unknown-caller',
    'An unknown device is trying to connect. If you have added it to your group, show a code here under Devices, Advanced, and enter it there.',
  )
}

function syncSentence(group: GroupView): Text {
  if (group.failure !== null) return group.failure
  const joining = group.members.filter(({ isJoining }) => isJoining)
  if (joining.some(({ isSelf }) => isSelf)) return message('status.joining', 'Joining…')
  if (group.removed !== null) return removedSentence(group.removed, onlyHere(group))
  if (group.members.length <= 1) return savedHere
  if (isStoppedByFullDisks(group)) return editsSavedSentence(group.pending)
  if (group.leaderId === null) return leaderlessSentence(group)
  const away = group.members.filter(
    (member) =>
      !member.isSelf && member.online === false && !member.isJoining && !member.needsUpdate,
  )
  const offline = away.filter(({ isUnreachable }) => !isUnreachable)
  return sentences(
    safetySentence(group),
    group.isFileReplicating ? filesSentence(group) : null,
    joining.length === 0
      ? null
      : message(
          'status.others-joining',
          '{names} {count, plural, one {is} other {are}} joining…',
          subjectParameters(joining),
        ),
    offline.length === 0
      ? null
      : message(
          'status.will-sync',
          '{names} {count, plural, one {is} other {are}} offline and will sync later.',
          subjectParameters(offline),
        ),
    firewallSentence(away),
  )
}

const savedHere = message('status.saved-here', 'All notes are saved on this device.')

/** The voters that are online would be a majority, but too few of them can store an edit. */
function isStoppedByFullDisks({ members }: GroupView): boolean {
  const voters = members.filter(({ role }) => role === 'voter')
  const online = voters.filter((voter) => voter.online === true)
  const writing = online.filter(({ lacksRoom }) => lacksRoom?.isFull !== true)
  return online.length >= majority(voters.length) && writing.length < majority(voters.length)
}

/** Attachments that have no room are not syncing; `roomSentence` tells of those. */
function filesSentence({ members }: GroupView): Text | null {
  if (members.some(({ lacksRoom }) => (lacksRoom?.files ?? 0) > 0)) return null
  return message('status.files-syncing', 'Attachments are still syncing.')
}

/** About members that are running but unreachable; null if there are none. */
function firewallSentence(members: readonly MemberView[]): Message | null {
  const blocked = members.filter(({ isUnreachable }) => isUnreachable)
  if (blocked.length === 0) return null
  return message(
    'status.firewall',
    'A firewall is blocking {names}. See Devices to troubleshoot.',
    { names: nameList(blocked) },
  )
}

function safetySentence(group: GroupView): Message {
  const { members, pending, isWaiting, isFileReplicating, isFileInDoubt } = group
  if (isWaiting)
    return message('status.syncing', 'Your latest edits are saved on this device and are syncing.')
  if (pending > 0) {
    return message(
      'status.syncing-count',
      '{pending, plural, one {# edit is} other {# edits are}} saved on this device and syncing.',
      { pending },
    )
  }
  const total = members.length
  const holding = members.filter((member) => member.holdsAll === true).length
  const isTextOnly =
    isFileReplicating || isFileInDoubt || members.some((each) => each.holdsAll && each.lacksFiles)
  if (holding === total && group.isFileSkipped && !isTextOnly) {
    return message(
      'status.on-all-but-large',
      'All notes are on {total, plural, =2 {both} other {all #}} devices, apart from some large attachments.',
      { total },
    )
  }
  if (holding === total) {
    return isTextOnly
      ? message(
          'status.text-on-all',
          'The text of all notes is on {total, plural, =2 {both} other {all #}} devices.',
          { total },
        )
      : message(
          'status.on-all',
          'All notes are on {total, plural, =2 {both} other {all #}} devices.',
          { total },
        )
  }
  if (holding >= 2) {
    return isTextOnly || group.isFileSkipped
      ? message('status.text-safe', 'The text of all notes is safe ({holding} of {total}).', {
          holding,
          total,
        })
      : message('status.safe', 'All notes are safe ({holding} of {total}).', { holding, total })
  }
  const behind = members.filter(
    (member) => member.holdsAll === false && member.online !== false && !member.isJoining,
  )
  if (behind.length === 0) return savedHere
  return message(
    'status.catching-up',
    'All notes are saved here. {names} {count, plural, one {is} other {are}} catching up.',
    subjectParameters(behind),
  )
}

/** Mentions only voters, because learners have no effect on an election. */
function leaderlessSentence({ members, pending }: GroupView): Message {
  const voters = members.filter(({ role }) => role === 'voter')
  const missing = voters.filter((member) => !member.isSelf && member.online !== true)
  const needed = majority(voters.length) - (voters.length - missing.length)
  const fenced = missing.filter(({ isFenced }) => isFenced)
  const awaited = missing.filter(({ isFenced }) => !isFenced)
  const offline = awaited.filter(({ isUnreachable, needsUpdate }) => !isUnreachable && !needsUpdate)
  const recent = awaited.filter(
    ({ awayHours = 0, needsUpdate }) => needsUpdate || awayHours < recoverAfterHours,
  )
  const [first, ...others] = [
    fenced.length === 0
      ? null
      : message(
          'status.older-copy',
          '{names} reconnected with an older copy of the notes and can no longer sync.',
          { names: nameList(fenced) },
        ),
    offline.length === 0 ? null : offlineSentence(offline),
    firewallSentence(awaited),
  ].filter((part) => part !== null)
  const partners = members.filter(({ isSharing, isSelf }) => isSharing && !isSelf)
  const isSharing = partners.length > 0 && needed > 0
  const outlook = isSharing
    ? safeLaterSentence(needed, awaited.length)
    : outlookSentence(pending, needed, awaited.length)
  // Only members that need an update are missing, and `updateAdvice` names them.
  if (first === undefined) return needed > 0 ? editsSavedSentence(pending) : outlook
  if (needed > 0 && fenced.length === members.length - 1)
    return sentences(first, editsSavedSentence(pending), deadlockAdvice)
  const isRecoverOffered = recent.length < needed && awaited.length >= needed
  const rest = [...others, outlook, isRecoverOffered ? recoverOffer : null]
  if (!isSharing) return sentences(first, ...rest)
  const sharing = message('status.sharing', 'Sharing edits with {names}.', {
    names: nameList(partners),
  })
  return sentences(sharing, first, ...rest)
}

const recoverOffer = message(
  'status.recover-offer',
  'If a device is gone for good, choose “This device is lost” on its card under Devices.',
)

function safeLaterSentence(needed: number, awaited: number): Message {
  if (awaited < needed) return resumeSentence(needed, awaited)
  if (awaited === 1) return message('status.safe-with-it', 'Edits become safe when it is back.')
  return message(
    'status.safe-with-some',
    'Edits become safe when {needed, plural, one {one of them is} other {# of them are}} back.',
    { needed },
  )
}

const deadlockAdvice = message(
  'status.deadlock-advice',
  'To sync again, add it with a new code under Devices, or choose “Recover with this copy” there.',
)

function editsSavedSentence(pending: number): Message {
  return message(
    'status.edits-saved',
    '{pending, plural, =0 {Your edits are} one {# edit is} other {# edits are}} saved here.',
    { pending },
  )
}

/** What happens to the user's edits while `needed` of the `awaited` voters are missing for a majority. */
function outlookSentence(pending: number, needed: number, awaited: number): Message {
  // One device is enough to sync, but not always for a majority.
  const outlook = needed > 1 ? safeLaterSentence : resumeSentence
  return sentences(editsSavedSentence(pending), outlook(needed, awaited))
}

function resumeSentence(needed: number, awaited: number): Message {
  if (needed <= 0) return message('status.electing', 'Syncing resumes in a moment.')
  if (awaited < needed)
    return message(
      'status.recover-needed',
      'To sync again, choose “Recover with this copy” under Devices, Advanced, then add your other devices again.',
    )
  if (awaited === 1) return message('status.resumes-with-it', 'Syncing resumes when it is back.')
  return message(
    'status.resumes-with-some',
    'Syncing resumes when {needed, plural, one {one of them is} other {# of them are}} back.',
    { needed },
  )
}

function removedSentence(
  { by, hasLeft = false, isRemovedForCopy = false }: NonNullable<GroupView['removed']>,
  pending: number,
): Message {
  if (isRemovedForCopy) return sentences(copied, savedUntilAdded(pending))
  const removed =
    by === null
      ? message('status.removed', 'This device was removed from its group.')
      : message('status.removed-by', '{by} removed this device.', { by })
  return sentences(
    hasLeft ? message('status.left', 'This device left its group.') : removed,
    message('status.still-readable', 'You can still read its notes.'),
    pending === 0 ? null : unsyncedSentence(pending),
  )
}

const copied = message(
  'status.copied',
  'This device stopped syncing because Quire was opened on another computer with an older copy of its data.',
)

function savedUntilAdded(pending: number): Message {
  return message(
    'status.saved-until-added',
    'You can keep writing. {pending, plural, =0 {Your edits are} one {# edit is} other {# edits are}} saved here and will sync when you add this device again with a new code.',
    { pending },
  )
}

export function unsyncedSentence(pending: number): Message {
  return message(
    'status.never-synced',
    '{pending, plural, one {# edit was} other {# edits were}} never synced to your other devices.',
    { pending },
  )
}

/** How many edits no other device is known to hold. */
export function onlyHere({ pending, carried = 0 }: Pick<GroupView, 'pending' | 'carried'>): number {
  return Math.max(0, pending - carried)
}

export function majority(voters: number): number {
  return Math.floor(voters / 2) + 1
}

export function offlineSentence(members: readonly { readonly name: string }[]): Message {
  return message(
    'status.offline',
    '{names} {count, plural, one {is} other {are}} offline.',
    subjectParameters(members),
  )
}

/** The message parameters for a sentence whose subject is these members. */
export function subjectParameters(members: readonly { readonly name: string }[]) {
  return { names: nameList(members), count: members.length }
}

/** "Desktop", "Desktop and ThinkPad", "Desktop, NAS and ThinkPad". */
export function nameList(members: readonly { readonly name: string }[]): Text {
  return listOf(members.map((member) => member.name).sort())
}

/** Any `needed` of the members: "A and B", "A, B or C", "2 of A, B and C". */
export function someOf(members: readonly { readonly name: string }[], needed: number): Text {
  if (needed === 1) return alternativesOf(members.map(({ name }) => name).sort())
  const names = nameList(members)
  if (needed >= members.length) return names
  return message('waiting.some-of', '{needed, number} of {names}', { needed, names })
}
