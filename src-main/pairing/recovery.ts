import { fail, type Outcome, ok } from '../../src-shared/base/outcome.ts'
import type { Text } from '../../src-shared/i18n/fields.ts'
import { userError } from '../../src-shared/i18n/fields.ts'
import { type Message, message } from '../../src-shared/i18n/message.ts'
import type { DestructiveAction } from '../../src-shared/ipc/contract.ts'
import { consequences } from '../cluster/removal.ts'
import { type GroupView, nameList } from '../cluster/status-sentence.ts'
import type { NotesView } from '../notes/reading/notes-view.ts'
import type { ApiError } from '../requests/errors.ts'
import { notNow } from '../requests/errors.ts'

/** The user confirms an irreversible action by typing this device's name. */
function isConfirmed(typed: string, name: string): boolean {
  return typed.normalize().trim() === name.normalize().trim()
}

/** Whether "Recover with this copy" is allowed, and its consequences. */
export function recovering(
  { members, leaderId, pending, removed }: GroupView,
  name: string,
): DestructiveAction {
  const others = members.filter(({ isSelf }) => !isSelf)
  const reject = (line: Message): DestructiveAction => ({
    ...consequences(false, [line]),
    confirm: name,
  })
  if (removed !== null) {
    return reject(
      message(
        'recover.removed',
        'This device was removed. Add it to a group with a code, or erase it.',
      ),
    )
  }
  if (others.length === 0) {
    return reject(
      message('recover.only-device', 'This is the only device, so there is nothing to recover.'),
    )
  }
  if (leaderId !== null) {
    return reject(
      message(
        'recover.not-needed',
        'Enough devices are online, so recovery isn’t needed. Remove a lost device instead.',
      ),
    )
  }
  const lines = [
    message(
      'recover.new-group',
      'This device starts a new group with all its notes, without {names}.',
      { names: nameList(others) },
    ),
    ...(pending === 0
      ? []
      : [
          message(
            'recover.unsynced',
            '{pending, plural, one {# unsynced edit} other {# unsynced edits}} on this device will be kept.',
            { pending },
          ),
        ]),
    message(
      'recover.missing',
      'Edits that never synced to this device will be missing until you add the other devices again. Edits that were only on a lost device can’t be recovered.',
    ),
    message('recover.wait', 'If your other devices may come back online, wait for them instead.'),
    message('recover.backup', 'A copy of the current data is saved on this device first.'),
  ]
  return { ...consequences(true, lines), confirm: name }
}

export function erasing({ pending, removed }: GroupView, name: string): DestructiveAction {
  if (removed === null) {
    const line = message('erase.leave-first', 'Leave the group before you erase this device.')
    return { ...consequences(false, [line]), confirm: name }
  }
  const lines = [
    message(
      'erase.everything',
      'All notes, version history, keys and recovery copies on this device will be deleted. This can’t be undone.',
    ),
    ...(pending === 0
      ? []
      : [
          message(
            'erase.unsynced',
            '{pending, plural, one {# unsynced edit} other {# unsynced edits}} will be lost.',
            { pending },
          ),
        ]),
    message(
      'erase.others-keep',
      'Your other devices keep their notes. You can add this device again later.',
    ),
  ]
  return { ...consequences(true, lines), confirm: name }
}

interface RecoveryRequest {
  readonly would: DestructiveAction
  readonly confirm: string
}

export async function recoverHere(
  request: RecoveryRequest,
  recover: () => Promise<Outcome<{ readonly backup: string }, Text>>,
): Promise<Outcome<{ readonly backup: string }, ApiError>> {
  const error = checkConfirmation(request)
  if (error !== null) return fail(error)
  const recovered = await recover()
  return recovered.ok ? recovered : fail(notNow(recovered.error))
}

export async function eraseHere(
  request: RecoveryRequest,
  erase: () => Promise<Outcome<null, Text>>,
): Promise<Outcome<null, ApiError>> {
  const error = checkConfirmation(request)
  if (error !== null) return fail(error)
  const erased = await erase()
  return erased.ok ? ok(null) : fail(notNow(erased.error))
}

function checkConfirmation({ would, confirm }: RecoveryRequest): ApiError | null {
  if (!would.allowed) return notNow(would.linesI18n?.[0] ?? would.lines.join(' '))
  if (isConfirmed(confirm, would.confirm)) return null
  return userError(
    'malformed',
    message('recover.confirm', 'To confirm, type the name of this device: {name}', {
      name: would.confirm,
    }),
  )
}

/** Notes with edits that never reached the others. */
export function unsentOf(view: Pick<NotesView, 'all'>) {
  return view
    .all()
    .filter(({ pending }) => pending > 0)
    .map(({ id, title, pending, updatedAt }) => ({ id, title, pending, updatedAt }))
}
