/** The warning that is shown on quitting with edits that no other device has. */
import { type Message, message } from '../../../src-shared/i18n/message.ts'
import { type MemberView, majority, nameList } from './status-sentence.ts'

/** Warning on quit about edits that only this device has; null if none is needed. */
export function quitWarning(pending: number, members: number): string | null {
  if (pending === 0 || members <= 1) return null
  return `${pending} ${pending === 1 ? 'edit is' : 'edits are'} only on this device.`
}

/** Shown after `quitWarning`: the devices that this one needs for a majority. */
export function leavingDetail({ device, members }: LeavingStatus): Message {
  if (device.role === 'removed')
    return message(
      'quit.removed',
      'They are saved here. To sync them, add this device to its group again.',
    )
  const voters = members.filter(({ role, removed }) => role === 'voter' && !removed)
  const others = voters.filter(({ isSelf }) => !isSelf)
  const needed = majority(voters.length) - (voters.length - others.length)
  const names = nameList(others)
  if (needed === 0)
    return message('quit.needs-none', 'They are saved here and will sync the next time Quire runs.')
  if (needed === others.length)
    return message(
      'quit.needs-all',
      'They are saved here and will sync the next time Quire connects to {names}.',
      { names },
    )
  return message(
    'quit.needs-some',
    'They are saved here and will sync the next time Quire connects to {needed, plural, one {one} other {#}} of {names}.',
    { needed, names },
  )
}

interface LeavingStatus {
  readonly device: { readonly role: string }
  readonly members: readonly (Pick<MemberView, 'name' | 'role' | 'isSelf'> & {
    readonly removed: boolean
  })[]
}
