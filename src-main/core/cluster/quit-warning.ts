/** The warning that is shown on quitting with edits that no other device has. */
import { type Message, message } from '../../../src-shared/i18n/message.ts'
import type { WaitingChanges } from '../../../src-shared/ipc/status.ts'
import { type MemberView, majority, onlyHere, someOf } from './status-sentence.ts'

/** The edits that only this device has. A changed attachment counts as one. */
export function unsentCount(outbox: LeavingStatus['outbox']): number {
  return onlyHere(outbox) + (outbox.files ?? 0)
}

/** Warning on quit about edits that only this device has; null if none is needed. */
export function quitWarning(pending: number, members: number): string | null {
  if (pending === 0 || members <= 1) return null
  return `${pending} ${pending === 1 ? 'edit is' : 'edits are'} only on this device.`
}

/** Shown after `quitWarning`: what the edits wait for. */
export function leavingDetail(status: LeavingStatus): Message {
  const { device, members, outbox, waitingChanges } = status
  const count = unsentCount(outbox)
  if (device.role === 'removed')
    return message(
      'quit.removed',
      '{count, plural, one {It is saved here. To sync it} other {They are saved here. To sync them}}, add this device to its group again.',
      { count },
    )
  const waiting = waitingChanges?.find(({ id }) => id === device.id)
  if (waiting !== undefined)
    return message(
      'quit.waiting',
      '{count, plural, one {It is} other {They are}} saved here. {reason}',
      {
        count,
        reason: waiting.detailI18n ?? waiting.detail,
      },
    )
  const present = members.filter(({ removed }) => !removed)
  const voters = present.filter(({ role }) => role === 'voter')
  const needed = majority(voters.length) - Number(voters.some(({ isSelf }) => isSelf))
  // Where one voter is no majority, `waiting` has all that needs one. Any device carries the rest.
  const partners = (needed === 1 ? voters : present).filter(({ isSelf }) => !isSelf)
  if (needed === 0)
    return message(
      'quit.needs-none',
      '{count, plural, one {It is} other {They are}} saved here and will sync the next time Quire runs.',
      { count },
    )
  return message(
    'quit.needs-all',
    '{count, plural, one {It is} other {They are}} saved here and will sync the next time Quire connects to {names}.',
    { count, names: someOf(partners, 1) },
  )
}

interface LeavingStatus {
  readonly device: { readonly id: string; readonly role: string }
  readonly waitingChanges?: readonly WaitingChanges[] | undefined
  readonly outbox: Parameters<typeof onlyHere>[0] & { readonly files?: number | undefined }
  readonly members: readonly (Pick<MemberView, 'name' | 'role' | 'isSelf'> & {
    readonly removed: boolean
  })[]
}
