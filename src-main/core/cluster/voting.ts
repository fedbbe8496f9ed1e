import { sentences, textField } from '../../../src-shared/i18n/fields.ts'
import { type Message, message } from '../../../src-shared/i18n/message.ts'
import type { Voting } from '../../../src-shared/ipc/status.ts'
import type { MaxVoters } from '../../../src-shared/members/member.ts'
import type { HoursOn } from '../../network/transport/member-messages.ts'
import { dayHours } from './roles.ts'
import { type MemberView, majority, nameList, subjectParameters } from './status-sentence.ts'
import { isAlwaysOn } from './uptime.ts'

type Voter = Pick<MemberView, 'name' | 'role' | 'isChosen'> & {
  /** Null: no uptime reported yet. */
  readonly hours: HoursOn | null
}

/** Tells the user which devices vote and why. */
export function votingOf(members: readonly Voter[], voterLimit: MaxVoters | null): Voting {
  const text = members.length <= 3 ? null : votingSentence(members)
  return { most: voterLimit ?? 3, ...textField('sentence', text) }
}

function votingSentence(members: readonly Voter[]): Message {
  const voters = members.filter(({ role }) => role === 'voter')
  const copies = members.filter(({ role }) => role === 'learner')
  if (copies.length === 0) {
    return message('voting.all', 'All {count} devices vote, so {needed} of them must be online.', {
      count: voters.length,
      needed: majority(voters.length),
    })
  }
  const chosen = voters.filter(({ isChosen }) => isChosen)
  const automatic = voters.filter(({ isChosen }) => !isChosen)
  if (chosen.length === 0) return uptimeSentence(automatic, copies)
  return sentences(
    message(
      'voting.chosen',
      '{names} {count, plural, one {votes because you chose it} other {vote because you chose them}}.',
      subjectParameters(chosen),
    ),
    automatic.length === 0 ? null : uptimeSentence(automatic, copies, true),
  )
}

function uptimeSentence(
  voters: readonly Voter[],
  copies: readonly Voter[],
  followsChosen = false,
): Message {
  const always = voters.filter(({ hours }) => hours !== null && isAlwaysOn(hours))
  const others = voters.filter((voter) => !always.includes(voter))
  const max = Math.max(dayHours, ...copies.map(hoursOf))
  const haveHighestUptime = others.every((voter) => hoursOf(voter) >= max)
  const rest = haveHighestUptime
    ? message(
        'voting.online-most',
        '{names} {count, plural, one {votes because it is} other {vote because they are}} online most often.',
        subjectParameters(others),
      )
    : followsChosen
      ? message('voting.automatic', 'Quire picked {names} to vote as well.', {
          names: nameList(others),
        })
      : message(
          'voting.voters',
          '{names} {count, plural, one {votes} other {vote}}.',
          subjectParameters(others),
        )
  if (always.length === 0) return rest
  return sentences(
    message(
      'voting.always-online',
      '{names} {count, plural, one {votes because it is} other {vote because they are}} always online.',
      subjectParameters(always),
    ),
    others.length === 0 ? null : rest,
  )
}

function hoursOf({ hours }: Voter): number {
  return hours?.on ?? 0
}
