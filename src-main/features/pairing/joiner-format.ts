import { userError } from '../../../src-shared/i18n/fields.ts'
import type { ApiError } from '../../core/requests/errors.ts'
import { dataNotesFormat } from '../../logic/replicated/format.ts'
import { updateFirst } from '../../network/identity/error-messages.ts'
import type { JoinerInfo } from '../../network/identity/pairing.ts'
import type { PairingMember } from './pairing-member.ts'

/** Why the joiner must be updated before it can join; null if it reads the format that the group uses. */
export function checkJoinerFormat(
  { machine, attachments }: PairingMember,
  { name, reads = 1, outdatedPhone }: Pick<JoinerInfo, 'name' | 'reads' | 'outdatedPhone'>,
): ApiError | null {
  // A group may hold a canvas or a view spec as a note before the entry that raises its format is applied.
  const format = Math.max(
    machine.state.format,
    attachments.dataFiles.size > 0 ? dataNotesFormat : 1,
  )
  return reads >= format ? null : userError('not-now', updateFirst(outdatedPhone ?? name))
}
