/** The changes that no other device can carry, and what they wait for. Pure. */
import { quoteName, type Text } from '../../../src-shared/i18n/fields.ts'
import { type Message, message } from '../../../src-shared/i18n/message.ts'
import { type MemberView, majority, nameList, someOf } from './status-sentence.ts'

export type WaitingChange =
  | { readonly kind: 'purge' | 'forget' | 'trash' | 'restore' | 'replace'; readonly name: string }
  | { readonly kind: 'rename'; readonly name: string; readonly to: string }

export function describeChange(change: WaitingChange): Message {
  const name = change.name === '' ? untitled : quoteName(change.name)
  switch (change.kind) {
    case 'purge':
      return message('waiting.purge', 'Delete {name} permanently', { name })
    case 'forget':
      return message('waiting.forget', 'Delete older versions of {name}', { name })
    case 'trash':
      return message('waiting.trash', 'Delete {name}', { name })
    case 'restore':
      return message('waiting.restore', 'Restore {name}', { name })
    case 'replace':
      return message('waiting.replace', 'Replace {name}', { name })
    case 'rename':
      return message('waiting.rename', 'Rename {name} to {to}', { name, to: quoteName(change.to) })
  }
}

const untitled = message('waiting.untitled', 'an untitled note')

/** Says that `count` changes on a member wait, and which devices must be on together. */
export function waitingSentence(
  members: readonly MemberView[],
  { id, name, role, isSelf }: MemberView,
  count: number,
): Text {
  const voters = members.filter((member) => member.role === 'voter')
  const others = voters.filter((voter) => voter.id !== id)
  const needed = majority(voters.length) - Number(role === 'voter')
  const names = nameList(others)
  const isThirdVoter = role === 'learner' && voters.length === 2 && members.length === 3
  if (isThirdVoter) {
    return isSelf
      ? message(
          'waiting.vote-here',
          '{count, plural, one {# change waits} other {# changes wait}} until this device gets its vote, when {names} are next online together.',
          { count, names },
        )
      : message(
          'waiting.vote-there',
          '{count, plural, one {# change on {name} waits} other {# changes on {name} wait}} until it gets its vote, when {names} are next online together.',
          { count, name, names },
        )
  }
  const partners = someOf(others, needed)
  return isSelf
    ? message(
        'waiting.here',
        '{count, plural, one {# change waits} other {# changes wait}} until this device is online together with {partners}.',
        { count, partners },
      )
    : message(
        'waiting.there',
        '{count, plural, one {# change on {name} waits} other {# changes on {name} wait}} until it is online together with {partners}.',
        { count, name, partners },
      )
}
