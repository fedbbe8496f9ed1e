/**
 * The checks and confirmation texts for two irreversible actions. Recovering starts a new group from this device's copy when the
 * majority is lost. Erasing deletes all data on a device that was removed. The caller carries them out.
 */
import type { Outcome } from '../../../src-shared/basics/outcome.ts'
import type { Text } from '../../../src-shared/i18n/fields.ts'
import { type Message, message } from '../../../src-shared/i18n/message.ts'
import type { DestructiveAction } from '../../../src-shared/ipc/devices.ts'
import type { MemberTable } from '../../../src-shared/members/member.ts'
import { consequences } from '../../core/cluster/removal.ts'
import {
  type GroupView,
  nameList,
  onlyHere,
  updateAdvice,
} from '../../core/cluster/status-sentence.ts'
import type { NotesView } from '../../core/notes/reading/notes-view.ts'
import { failWith, type Result } from '../../core/requests/errors.ts'
import { cleanName } from '../../network/identity/name.ts'

function disallow(name: string, reason: Message): DestructiveAction {
  return { ...consequences(false, [reason]), confirm: name }
}

const nothingMissing = message(
  'recover.none-known',
  'Nothing is known to be missing on this device.',
)

/** What a recovery would miss, as far as that is known. */
export function missingOrNothing(missing: readonly Text[]): readonly Text[] {
  return missing.length > 0 ? missing : [nothingMissing]
}

export function startsNewGroup(without: GroupView['members']): Message {
  return message(
    'recover.new-group',
    'This device starts a new group with all its notes, without {names}.',
    { names: nameList(without) },
  )
}

/** Whether "Recover with this copy" is allowed, and its consequences. `missing`: what this device is known to lack. */
export function describeRecovery(
  { members, leaderId, pending, removed }: GroupView,
  name: string,
  missing: readonly Text[],
): DestructiveAction {
  const others = members.filter(({ isSelf }) => !isSelf)
  if (removed !== null) {
    return disallow(
      name,
      message(
        'recover.removed',
        'This device was removed. Add it to a group with a code, or erase it.',
      ),
    )
  }
  if (others.length === 0) {
    return disallow(
      name,
      message('recover.only-device', 'This is the only device, so there is nothing to recover.'),
    )
  }
  if (leaderId !== null) {
    return disallow(
      name,
      message(
        'recover.not-needed',
        'Enough devices are online, so recovery isn’t needed. Remove a lost device instead.',
      ),
    )
  }
  const unsynced = message(
    'recover.unsynced',
    '{pending, plural, one {# unsynced edit} other {# unsynced edits}} on this device will be kept.',
    { pending },
  )
  const lines = [
    updateAdvice(members),
    ...missingOrNothing(missing),
    startsNewGroup(others),
    pending === 0 ? null : unsynced,
    message(
      'recover.missing',
      'Edits that never synced to this device will be missing until you add the other devices again. Edits that were only on a lost device can’t be recovered.',
    ),
    message('recover.wait', 'If your other devices may come back online, wait for them instead.'),
    message('recover.backup', 'A copy of the current data is saved on this device first.'),
  ]
  return { ...consequences(true, lines), confirm: name }
}

/** Whether erasing this device is allowed, and its consequences. */
export function describeErasure(
  group: GroupView,
  name: string,
  mirrorFolder: string | null,
): DestructiveAction {
  const { removed } = group
  const pending = onlyHere(group)
  if (removed === null)
    return disallow(
      name,
      message('erase.leave-first', 'Leave the group before you erase this device.'),
    )
  const unsynced = message(
    'erase.unsynced',
    '{pending, plural, one {# unsynced edit} other {# unsynced edits}} will be lost.',
    { pending },
  )
  const lines = [
    message(
      'erase.everything',
      'All notes, version history, keys and recovery copies on this device will be deleted. This can’t be undone.',
    ),
    pending === 0 ? null : unsynced,
    mirrorFolder === null
      ? null
      : message(
          'erase.mirror-stays',
          'The notes in the mirror folder {folder} are not deleted. Check that folder before you give this device away.',
          { folder: mirrorFolder },
        ),
    message(
      'erase.others-keep',
      'Your other devices keep their notes. You can add this device again later.',
    ),
  ]
  return {
    ...consequences(true, lines),
    confirm: name,
    ...(mirrorFolder !== null && { mirrorFolder }),
  }
}

/** Runs an irreversible action if it is allowed, and the user has confirmed it by typing this device's name. */
export async function runIfConfirmed<T>(
  { allowed, lines, linesI18n, confirm: name }: DestructiveAction,
  typed: string,
  run: () => Promise<Outcome<T, Text>>,
): Result<T> {
  if (!allowed) return failWith('not-now', linesI18n?.[0] ?? lines.join(' '))
  if (typed.normalize().trim() !== name.normalize().trim()) {
    return failWith(
      'malformed',
      message('recover.confirm', 'To confirm, type the name of this device: {name}', { name }),
    )
  }
  const result = await run()
  return result.ok ? result : failWith('not-now', result.error)
}

/** Lists the notes with uncommitted edits. `alsoOn` names the other devices that hold those edits too. */
export function listUnsent(view: Pick<NotesView, 'all'>, members: MemberTable) {
  return view
    .all()
    .filter(({ pending }) => pending > 0)
    .map(({ id, title, pending, updatedAt, durability, dataKind }) => {
      const alsoOn = durability.carriedBy?.map((each) => cleanName(members.get(each)?.name ?? each))
      return {
        id,
        title,
        pending,
        updatedAt,
        ...(dataKind && { dataKind }),
        ...(alsoOn && { alsoOn: alsoOn.sort() }),
      }
    })
}
