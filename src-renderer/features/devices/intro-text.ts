import { t } from '../../../src-shared/i18n/translate.ts'
import type { MemberStatus } from '../../../src-shared/ipc/status.ts'
import { formatList } from '../../ui/number-format.ts'

type Member = Pick<MemberStatus, 'name' | 'role' | 'isSelf' | 'isSharing'>

/** The first paragraph of Devices: how these members sync, and which of them make an edit safe. */
export function introText(members: readonly Member[]): string {
  if (members.length <= 1) {
    return t(
      'Add a device to sync your notes over your own network. Each device keeps a full copy.',
    )
  }
  const partners = members.filter(({ isSharing, isSelf }) => isSharing && !isSelf)
  const rule = safetyRule(members.filter(({ role }) => role === 'voter'))
  return partners.length === 0
    ? t('Each device keeps a full copy of your notes. {rule}', { rule })
    : t('This device shares edits directly with {devices}. {rule}', {
        devices: namesOf(partners),
        rule,
      })
}

function safetyRule(voters: readonly Member[]): string {
  const needed = Math.floor(voters.length / 2) + 1
  const devices = namesOf(voters)
  return needed < voters.length
    ? t('An edit becomes safe when it syncs while {needed} of these are online: {devices}.', {
        needed,
        devices,
      })
    : t(
        'An edit becomes safe when it syncs while {devices} {needed, plural, one {is} other {are}} online.',
        { needed, devices },
      )
}

function namesOf(members: readonly Member[]): string {
  return formatList(members.map(({ name }) => name).sort())
}
