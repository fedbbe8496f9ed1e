import { fail, type Outcome, ok } from '../../src-shared/base/outcome.ts'
import type { Drastic } from '../../src-shared/ipc/contract.ts'
import { notNow, type Refused } from '../app/api/device-api.ts'
import type { Memberships } from '../app/membership/current-membership.ts'
import type { Member } from '../app/membership/membership.ts'
import { are, type GroupView, nameList } from '../cluster/status-sentence.ts'

/** The user confirms an irreversible action by typing this device's name. */
function isConfirmed(typed: string, name: string): boolean {
  return typed.normalize().trim() === name.normalize().trim()
}

/** Whether "Recover with this copy" is allowed, and its consequences. */
export function recovering(
  { members, leaderId, pending, removed }: GroupView,
  name: string,
): Drastic {
  const others = members.filter(({ isSelf }) => !isSelf)
  const refuse = (line: string): Drastic => ({ allowed: false, lines: [line], confirm: name })
  if (removed !== null) {
    return refuse('This device was removed. Add it to a group with a code, or erase it.')
  }
  if (others.length === 0) {
    return refuse('This is the only device: there is nothing to recover from.')
  }
  if (leaderId !== null) {
    return refuse(
      'Enough of your devices are awake to agree with one another. One that is lost can be removed instead.',
    )
  }
  const edits =
    pending === 1
      ? 'The 1 edit that is only on this device so far comes along.'
      : `The ${pending} edits that are only on this device so far come along.`
  const lines = [
    `A new group begins here, with all notes of this device. ${nameList(others)} ${are(others)} not in it.`,
    ...(pending === 0 ? [] : [edits]),
    'What was written on the others and never reached this device is missing. They can be added again with a code, and bring it then; from a device that is lost for good it is lost.',
    'When enough of them may still wake, wait for that instead: nothing is missing then.',
    'Everything as it is now is set aside first, whole, on this device.',
  ]
  return { allowed: true, lines, confirm: name }
}

export function erasing({ pending, removed }: GroupView, name: string): Drastic {
  if (removed === null) {
    const line =
      'Only a device that was removed from its group is erased here. Let it leave its group first.'
    return { allowed: false, lines: [line], confirm: name }
  }
  const lines = [
    'All notes on this device are deleted, with their history, its keys and what was set aside earlier. This cannot be undone.',
    ...(pending === 0
      ? []
      : [
          `${pending === 1 ? '1 edit' : `${pending} edits`} that never reached the others ${pending === 1 ? 'is' : 'are'} lost.`,
        ]),
    'Your other devices keep their notes. This one starts afresh, empty, and can be added with a code.',
  ]
  return { allowed: true, lines, confirm: name }
}

interface Asked {
  readonly memberships: Memberships
  readonly would: Drastic
  readonly confirm: string
}

export async function recoverHere(
  asked: Asked,
): Promise<Outcome<{ readonly backup: string }, Refused>> {
  const refused = refusal(asked)
  if (refused !== null) return fail(refused)
  const recovered = await asked.memberships.recover()
  return recovered.ok ? recovered : fail(notNow(recovered.error))
}

export async function eraseHere(asked: Asked): Promise<Outcome<null, Refused>> {
  const refused = refusal(asked)
  if (refused !== null) return fail(refused)
  const erased = await asked.memberships.erase()
  return erased.ok ? ok(null) : fail(notNow(erased.error))
}

function refusal({ would, confirm }: Asked): Refused | null {
  if (!would.allowed) return notNow(would.lines.join(' '))
  if (isConfirmed(confirm, would.confirm)) return null
  const message = `To confirm, give the name of this device: ${would.confirm}`
  return { kind: 'malformed', message }
}

/** Notes with edits that never reached the others. */
export function unsentOf(member: Member) {
  return member.view
    .all()
    .filter(({ pending }) => pending > 0)
    .map(({ id, title, pending, updatedAt }) => ({ id, title, pending, updatedAt }))
}
