/** What the user is told at each step of shutting lost devices out. Pure. */
import type { DeviceId } from '../../../../src-shared/basics/ids.ts'
import type { Text } from '../../../../src-shared/i18n/fields.ts'
import { type Message, message } from '../../../../src-shared/i18n/message.ts'
import type { Consequences, LossAnswers, LossPlan } from '../../../../src-shared/ipc/devices.ts'
import { isOnline, isVoter } from '../../../core/cluster/removal.ts'
import {
  type GroupView,
  type MemberView,
  majority,
  nameList,
  someOf,
  subjectParameters,
  updateAdvice,
} from '../../../core/cluster/status-sentence.ts'
import { missingOrNothing, startsNewGroup } from '../recovery.ts'
import { type LossStep, lostOf, nextLossStep } from './next-step.ts'

export interface LossFacts {
  readonly group: Pick<GroupView, 'members' | 'leaderId'>
  removal(id: DeviceId): Consequences
  /** What other devices are known to have, and this one lacks. */
  missing(): readonly Text[]
}

type Members = readonly MemberView[]
type Lines = readonly (Text | null)[]

export function planLoss(facts: LossFacts, answers: LossAnswers): LossPlan {
  const { group } = facts
  const step = nextLossStep(group, answers)
  const lost = lostOf(group, answers)
  const others = group.members.filter((member) => !member.isSelf && !lost.includes(member))
  const plan = (lines: Lines, after: Lines = []): LossPlan => ({
    step: step.kind,
    asked: step.kind === 'ask' ? step.asked.map(({ id }) => id) : [],
    lines: lines.filter((line) => line !== null),
    after: after.filter((line) => line !== null),
  })
  switch (step.kind) {
    case 'ask':
      return plan([])
    case 'done':
      return plan([], [notErased, stillTrusting(others.filter((member) => !isOnline(member)))])
    case 'remove': {
      const removal = facts.removal(step.next.id)
      const rest = lost.filter((member) => member !== step.next)
      return plan([...(removal.linesI18n ?? []), alsoRemoved(rest), phonesLine(lost)])
    }
    case 'wait':
      return plan([...waitLines(step, lost), ...facts.missing(), phonesLine(lost)])
    case 'recover':
      return plan(
        [
          updateAdvice(others),
          majorityElsewhere(group.members, others),
          startsNewGroup([...lost, ...others]),
          ...missingOrNothing(facts.missing()),
          ...editsElsewhere(lost, others),
        ],
        [shutOut(lost), ...followLines(others, answers), phonesLine(lost)],
      )
  }
}

const notErased = message(
  'lost.not-erased',
  'The notes on it are not erased, so change any passwords that they hold.',
)

function stillTrusting(offline: Members): Message | null {
  if (offline.length === 0) return null
  return message(
    'lost.not-told',
    'Bring {names} online soon. Until {count, plural, one {it has} other {they have}} met one of your other devices, a lost device can still sync with {count, plural, one {it} other {them}}.',
    subjectParameters(offline),
  )
}

function alsoRemoved(rest: Members): Message | null {
  if (rest.length === 0) return null
  return message(
    'lost.also-removed',
    '{names} {count, plural, one {is} other {are}} removed next.',
    subjectParameters(rest),
  )
}

/** Only its host knows of a phone. */
function phonesLine(lost: Members): Message {
  return message(
    'lost.phones',
    'If a phone synced through {names}, it stops syncing. Keep its app until you have saved its notes and imported them here.',
    { names: someOf(lost, 1) },
  )
}

function waitLines({ awaited, needed }: LossStep & { kind: 'wait' }, lost: Members): Lines {
  return [
    updateAdvice(awaited),
    needed === 0
      ? message(
          'lost.waits-for-leader',
          'Quire removes {names} as soon as your devices are ready.',
          {
            names: nameList(lost),
          },
        )
      : message(
          'lost.waits',
          'Quire removes {names} as soon as this device is online together with {partners}. Your other devices need no new code.',
          { names: nameList(lost), partners: someOf(awaited, needed) },
        ),
    message(
      'lost.keeps-waiting',
      'You can close this dialog and keep writing. If you quit Quire, the wait goes on at the next start.',
    ),
    message(
      'lost.until-then',
      'Until then, this device doesn’t sync with a lost one. Your other devices stop too, as soon as they hear of the loss.',
    ),
  ]
}

function majorityElsewhere(members: Members, others: Members): Message | null {
  const voters = others.filter((member) => isVoter(member) && !member.isFenced)
  if (voters.length < majority(members.filter(isVoter).length)) return null
  return message(
    'lost.majority-elsewhere',
    '{names} {count, plural, one {is} other {are}} a majority without this device. If you can, choose “This device is lost” there instead. Then no device needs a new code.',
    subjectParameters(voters),
  )
}

function editsElsewhere(lost: Members, others: Members): Lines {
  return [
    message('lost.edits-gone', 'Edits that were only on {names} can’t be recovered.', {
      names: someOf(lost, 1),
    }),
    others.length === 0
      ? null
      : message(
          'lost.edits-later',
          'Edits that are only on {names} arrive when you add {count, plural, one {it} other {them}} again.',
          subjectParameters(others),
        ),
  ]
}

function shutOut(lost: Members): Message {
  return message(
    'lost.shut-out',
    '{names} can no longer sync with this device. The notes there are not erased, so change any passwords that they hold.',
    { names: nameList(lost) },
  )
}

const onlyCopy = message(
  'lost.only-copy',
  'Your notes are now only on this device. To have a second copy, add a device or turn on daily backups.',
)

/** What the user should do after a recovery, with each device that remains. */
function followLines(others: Members, answers: LossAnswers): Lines {
  if (others.length === 0) return [onlyCopy]
  const apart = others.filter((member) => answers[member.id] === 'apart' && !isOnline(member))
  const near = others.filter((member) => !apart.includes(member))
  return [
    updateAdvice(others),
    near.length === 0
      ? null
      : message(
          'lost.follow-here',
          'On {names}, choose “Show a code” under Devices, Advanced. Enter each code here under Add a device, and choose “Add and merge notes”. No edit is lost.',
          { names: nameList(near) },
        ),
    apart.length === 0
      ? null
      : message(
          'lost.follow-elsewhere',
          'On {names}, choose “Show a code” under Devices, Advanced. Enter each code on any device of the new group that is in reach, and choose “Add and merge notes”. No edit is lost.',
          { names: nameList(apart) },
        ),
    message(
      'lost.follow-soon',
      'Do that soon. A lost device can still sync with those that have not followed.',
    ),
  ]
}
