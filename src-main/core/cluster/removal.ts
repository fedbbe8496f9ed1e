/** Whether a device can be removed, and what that would mean for the user. */
import {
  englishOf,
  listOf,
  quoteName,
  sentences,
  type Text,
} from '../../../src-shared/i18n/fields.ts'
import { type Message, message } from '../../../src-shared/i18n/message.ts'
import type { Consequences } from '../../../src-shared/ipc/devices.ts'
import {
  type MemberView,
  majority,
  nameList,
  offlineSentence,
  someOf,
  unsyncedSentence,
  updateAdvice,
} from './status-sentence.ts'

export interface RemovalView {
  readonly members: readonly MemberView[]
  readonly targetId: string
  readonly leaderId: string | null
  /** Number of notes whose last change only the target is known to hold. */
  readonly heldNowhereElse: number
  readonly pending: number
  /** Names of files whose bytes no other device is known to have. */
  readonly filesNowhereElse: readonly string[]
  /** Whether the member leaves large attachments to others. */
  isSkipping?(id: string): boolean
}

/** Most file names listed in one sentence. */
export const filesNamedMax = 5

const onlyDevice = message(
  'removal.only-device',
  'This is the only device, so there is no group to leave.',
)

/** A device that has recovered looks offline to its old group. */
const followAdvice = message(
  'removal.follow',
  'If you have recovered on another device, you needn’t leave first: show a code here under Devices, Advanced, and enter it there.',
)

/** Null lines are left out. */
export function consequences(allowed: boolean, lines: readonly (Text | null)[]): Consequences {
  const linesI18n = lines.filter((line) => line !== null)
  return { allowed, lines: linesI18n.map(englishOf), linesI18n }
}

/** What removing a device would mean. Not allowed if too few voters would remain to commit. */
export function removalConsequences(view: RemovalView): Consequences {
  const target = view.members.find((member) => member.id === view.targetId)
  if (target === undefined) {
    return consequences(false, [
      message('removal.not-member', 'That device is no longer in the group.'),
    ])
  }
  const others = view.members.filter((member) => member !== target)
  const error = others.length === 0 ? onlyDevice : removalBlocker(view, target)
  const move = voteMoveBefore(view, target)
  if (error !== null && move === null)
    return consequences(false, [
      updateAdvice(view.members),
      target.isSelf && !others.every(isOnline) ? followAdvice : null,
      error,
    ])
  const learners = others.filter(({ role, online }) => role === 'learner' && online === true)
  const oneRemains = message('removal.one-remains', 'Your notes will then be on one device only.')
  return consequences(true, [
    ...(target.isSelf ? leaveLines(view) : removeLines(target)),
    ...(move === null ? [] : moveLines(view, move)),
    target.role === 'voter' ? replacementLine(target, learners, move) : null,
    others.length === 1 ? oneRemains : null,
    lostNotesLine(view.heldNowhereElse),
    lostFilesLine(view.filesNowhereElse),
    skippingLine(view, target, others),
  ])
}

/** In a larger group, a device fetches by itself what has too few holders left. */
function skippingLine(
  view: RemovalView,
  target: MemberView,
  others: readonly MemberView[],
): Message | null {
  const isScarce = others.length <= 2 || view.filesNowhereElse.length > 0
  const concerned = [...(target.isSelf ? [target] : []), ...(isScarce ? others : [])]
  const skipping = concerned.filter(({ id }) => view.isSkipping?.(id))
  if (skipping.length === 0) return null
  return message(
    'removal.skipping',
    'Large attachments are skipped on {names}. To keep a copy there, first choose All under Settings, Attachments, and let it sync.',
    { names: nameList(skipping) },
  )
}

/** A move takes one of the learners first. */
function replacementLine(
  { name }: MemberView,
  learners: readonly MemberView[],
  move: VoteMove | null,
): Message | null {
  if (learners.length <= (move === null ? 0 : 1)) return null
  if (move === null)
    return message('removal.replacement', '{names} will vote in its place.', {
      names: someOf(learners, 1),
    })
  return message('removal.second-replacement', 'Another of them then gets the vote of {name}.', {
    name,
  })
}

function moveLines({ members, targetId }: RemovalView, { from, to }: VoteMove): (Message | null)[] {
  const remaining = members.filter(({ id }) => id !== targetId && id !== from.id)
  const isThirdAgain = to.length === 1 && members.filter(isVoter).length === 3
  return [
    message('removal.moves-vote', '{name} is offline, so its vote first moves to {names}.', {
      name: from.name,
      names: someOf(to, 1),
    }),
    isThirdAgain
      ? message(
          'removal.vote-returns',
          '{name} must then meet {next} and sync. It gets a vote again when {voters} are next online together after that.',
          {
            name: from.name,
            next: nameList(to),
            voters: nameList([...remaining.filter(isVoter), ...to]),
          },
        )
      : null,
  ]
}

function lostNotesLine(count: number): Message | null {
  if (count === 0) return null
  return message(
    'removal.lost-notes',
    'The latest changes to {count, plural, one {# note} other {# notes}} are only on that device and would be lost.',
    { count },
  )
}

function lostFilesLine(names: readonly string[]): Message | null {
  if (names.length === 0) return null
  return message(
    'removal.lost-files',
    'No other device is known to have {files}, so {count, plural, one {it} other {they}} would be lost.',
    { files: listOf(names.map(quoteName), filesNamedMax), count: names.length },
  )
}

function leaveLines({ pending }: RemovalView): Message[] {
  const leaves = message(
    'removal.leaves',
    'This device will stop syncing with the group. You can still read its notes.',
  )
  return pending > 0 ? [leaves, unsyncedSentence(pending)] : [leaves]
}

function removeLines({ name, online }: MemberView): Message[] {
  return [
    message(
      'removal.removes',
      '{name} will stop syncing with all your devices. To use it again, add it with a new code.',
      { name },
    ),
    online === true
      ? message('removal.keeps-notes', 'Notes already on it are not erased.')
      : message(
          'removal.offline',
          'It is offline, so edits that it has not passed to any other device won’t be included. Notes already on it are not erased.',
        ),
    message(
      'removal.carried',
      'Edits that it has already passed to this or another device still count.',
    ),
  ]
}

/** The first step of a removal: an offline voter becomes a learner, and one of `to` votes in its place. */
export interface VoteMove {
  readonly from: MemberView
  readonly to: readonly MemberView[]
}

/** Null unless the removal is refused as things are, and allowed after the move. A vote that the user gave stays. */
export function voteMoveBefore(
  view: Pick<RemovalView, 'members' | 'leaderId'>,
  target: MemberView,
): VoteMove | null {
  const { members, leaderId } = view
  const voters = members.filter(isVoter)
  const online = voters.filter(isOnline)
  if (online.length < majority(voters.length) || removalBlocker(view, target) === null) return null
  const from = voters.find((voter) => !isOnline(voter) && voter !== target && !voter.isChosen)
  const to = members.filter((member) => !isVoter(member) && isOnline(member) && member !== target)
  if (from === undefined || to.length === 0) return null
  const after = members.map((member): MemberView => {
    if (member === from) return { ...member, role: 'learner' }
    return member === to[0] ? { ...member, role: 'voter' } : member
  })
  if (removalBlocker({ members: after, leaderId }, target) !== null) return null
  return { from, to }
}

/** Whether the leader would remove it now, if need be after moving a vote. */
export function isRemovable(
  view: Pick<RemovalView, 'members' | 'leaderId'>,
  target: MemberView,
): boolean {
  return removalBlocker(view, target) === null || voteMoveBefore(view, target) !== null
}

/** Null when it may be removed: the remaining voters that can be reached are a majority, before the change and after it. */
export function removalBlocker(
  { members, leaderId }: Pick<RemovalView, 'members' | 'leaderId'>,
  target: MemberView,
): Message | null {
  const { name } = target
  const voters = members.filter((member) => member.role === 'voter')
  const missing = voters.filter((member) => !isOnline(member))
  if (leaderId === null || voters.length - missing.length < majority(voters.length)) {
    if (voters.length === 2 && members.length === 2 && !target.isSelf) {
      return message(
        'removal.needs-both',
        '{name} is offline, and a group of two needs both devices for this. If it is gone for good, choose “This device is lost”.',
        { name },
      )
    }
    if (missing.length === 0)
      return message(
        'removal.no-leader',
        'Your devices are choosing a leader. Try again in a moment.',
      )
    return sentences(
      offlineSentence(missing),
      message(
        'removal.no-majority',
        'Try again when more devices are online. If one is gone for good, choose “This device is lost” on its card.',
      ),
    )
  }
  const left = voters.filter((member) => member !== target)
  if (members.length === 1) return onlyDevice
  if (left.length === 0) {
    return message(
      'removal.only-voter',
      '{name} is the only voting device. Wait until another device votes, or remove the others first.',
      { name },
    )
  }
  if (left.filter(isOnline).length >= majority(left.length)) return null
  const away = left.filter((member) => !isOnline(member))
  return message(
    'removal.would-stall',
    'Without {name}, too few devices would be online to sync. Bring {names} online first.',
    { name, names: someOf(away, 1) },
  )
}

export function isVoter({ role }: MemberView): boolean {
  return role === 'voter'
}

export function isOnline(member: MemberView): boolean {
  return member.isSelf || member.online === true
}
