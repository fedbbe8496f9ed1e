/** What each of the two devices says about a queued addition. */
import { sentences, textField } from '../../../../src-shared/i18n/fields.ts'
import { type Message, message } from '../../../../src-shared/i18n/message.ts'
import type { QueuedAddition } from '../../../../src-shared/ipc/status.ts'
import { type MemberView, majority, nameList } from '../../../core/cluster/status-sentence.ts'
import { queuedMessage } from '../join-messages.ts'
import type { PairingMember } from '../pairing-member.ts'
import { hasRecoveredSince } from './next-step.ts'
import { isLive, waitingDaysMax } from './queue-entries.ts'
import type { QueueEntry } from './queue-file.ts'

export function listQueued(
  entries: readonly QueueEntry[],
  member: PairingMember,
): readonly QueuedAddition[] {
  return entries.flatMap((entry) => {
    const detail = describe(entry, member)
    if (detail === null) return []
    const { id, peer, stage, expiresAt } = entry
    const state = stage === 'waiting' || stage === 'added' ? stage : 'ended'
    const expiry = state === 'waiting' ? expiresAt : null
    return [{ id, name: peer.name, state, expiresAt: expiry, ...textField('detail', detail) }]
  })
}

function describe(entry: QueueEntry, member: PairingMember): Message | null {
  const { name } = entry.peer
  if (!isLive(entry)) return describeEnding(entry)
  if (entry.hostId === null) return queuedMessage(name)
  if (entry.stage === 'added') {
    return message(
      'queue.added',
      '{name} was added. It gets your notes when it is online together with one of your devices.',
      { name },
    )
  }
  const voters = member.roster.members().filter(({ role }) => role === 'voter')
  if (hasRecoveredSince(entry, member)) {
    return message(
      'queue.waits-for-joiner',
      '{name} will be added when it is online together with this device.',
      { name },
    )
  }
  const outlook = describeMajority(name, voters)
  return member.self.leaderId === null ? sentences(outlook, lastResort) : outlook
}

/** In a household that is never on together, waiting is the usual way. */
const lastResort = message(
  'queue.last-resort',
  'A device that is only switched off needs no recovery. Only if one is gone for good, choose “This device is lost” on its card.',
)

function describeMajority(name: string, voters: readonly MemberView[]): Message {
  const names = nameList(voters)
  const count = majority(voters.length)
  if (count === voters.length) {
    return message(
      'queue.waits-for-all',
      '{name} will be added when {names} are online together.',
      {
        name,
        names,
      },
    )
  }
  return message(
    'queue.waits-for-some',
    '{name} will be added when this device is online together with a majority: {count, number} of {names}.',
    { name, count, names },
  )
}

function describeEnding({ notice, peer: { name } }: QueueEntry): Message | null {
  switch (notice) {
    case null:
      return null
    case 'lapsed':
      return message(
        'queue.lapsed',
        'Pairing with {name} didn’t finish within {days, number} days, and was canceled. Show a new code to try again.',
        { name, days: waitingDaysMax },
      )
    case 'canceled-by-peer':
      return message(
        'queue.canceled-by-peer',
        '{name} canceled the pairing. No notes were changed.',
        { name },
      )
    case 'host-left':
      return message(
        'queue.host-left',
        '{name} wasn’t added, because this device left its group or started a new one. Show a new code there to try again.',
        { name },
      )
  }
}
