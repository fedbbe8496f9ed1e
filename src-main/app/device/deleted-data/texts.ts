/** What the user is told of erasing, and of the copies. */
import type { Text } from '../../../../src-shared/i18n/fields.ts'
import { type Message, message } from '../../../../src-shared/i18n/message.ts'
import type { CopyKind } from '../../../../src-shared/ipc/deleted-data.ts'
import { nameList } from '../../../core/cluster/status-sentence.ts'
import type { NotErased } from '../../../core/erasing/eraser.ts'

type Named = readonly { readonly name: string }[]

export const notErased: Readonly<Record<NotErased, Message>> = {
  'no-room': message(
    'deleted.no-room',
    'Not erased yet: the disk is too full, or read-only. Your notes are unchanged. Free up some space and try again.',
  ),
  busy: message(
    'deleted.busy',
    'Not erased yet: Quire is busy syncing or renaming. Try again in a moment.',
  ),
  stopped: message(
    'deleted.stopped',
    'Not erased yet: this device has stopped syncing, or can’t write its files. Check its status in Devices.',
  ),
}

export function deletionsWait(count: number): Message {
  return message(
    'deleted.waiting',
    'Not erased yet: {count, plural, one {# deletion is} other {# deletions are}} waiting to sync with your other devices. Everything else is erased.',
    { count },
  )
}

export function outOfReach(offline: Named): readonly Message[] {
  const lines = [
    offline.length > 0 &&
      message(
        'deleted.offline',
        '{count, plural, one {{names} is offline, and erases after it has synced.} other {{names} are offline, and erase after they have synced.}}',
        { count: offline.length, names: nameList(offline) },
      ),
    message('deleted.outside', 'Backups, exports and removed devices keep what they have.'),
    message('deleted.file-names', 'The name of a deleted attachment stays on all devices.'),
    message(
      'deleted.former-names',
      'A note remembers its earlier titles until you choose Delete older versions on its current version. One that a link uses stays.',
    ),
    message(
      'deleted.other-notes',
      'Links to a note follow its title, so an earlier title stays in the versions of other notes until you delete those too.',
    ),
    message(
      'deleted.free-blocks',
      'The disk’s free space isn’t overwritten, so recovery tools may find text there.',
    ),
  ]
  return lines.filter((line) => line !== false)
}

interface CopyFacts {
  readonly title: Message
  readonly mayBeOnlyCopy: boolean
}

export const copyKinds: Readonly<Record<CopyKind, CopyFacts>> = {
  'former-group': {
    title: message('copy.former-group', 'Notes from before this device joined a group'),
    mayBeOnlyCopy: false,
  },
  'before-recovery': {
    title: message('copy.before-recovery', 'Notes from before a recovery'),
    mayBeOnlyCopy: false,
  },
  'before-restore': {
    title: message('copy.before-restore', 'The empty collection that a backup has replaced'),
    mayBeOnlyCopy: false,
  },
  'before-upgrade': {
    title: message('copy.before-upgrade', 'Notes from before an update'),
    mayBeOnlyCopy: false,
  },
  'before-repair': {
    title: message('copy.before-repair', 'Notes from before a repair'),
    mayBeOnlyCopy: true,
  },
  'damaged-log': {
    title: message('copy.damaged-log', 'Unreadable parts of the sync log'),
    mayBeOnlyCopy: true,
  },
  // The notes were rebuilt from the log.
  'damaged-notes': {
    title: message('copy.damaged-notes', 'Unreadable files of notes'),
    mayBeOnlyCopy: false,
  },
  'damaged-history': {
    title: message('copy.damaged-history', 'Damaged version histories'),
    mayBeOnlyCopy: true,
  },
  'damaged-attachments': {
    title: message('copy.damaged-attachments', 'Damaged attachments'),
    mayBeOnlyCopy: true,
  },
  'damaged-edits': {
    title: message('copy.damaged-edits', 'Damaged edits that hadn’t synced'),
    mayBeOnlyCopy: true,
  },
  'interrupted-edits': {
    title: message('copy.interrupted-edits', 'Edits whose saving was interrupted'),
    mayBeOnlyCopy: true,
  },
  'unsaved-texts': {
    title: message('copy.unsaved-texts', 'Texts that the quire command couldn’t save'),
    mayBeOnlyCopy: true,
  },
  'unsaved-draft': {
    title: message('copy.unsaved-draft', 'An unsaved draft'),
    mayBeOnlyCopy: true,
  },
}

/** How many characters of a draft its row shows. */
export const draftExcerptLengthMax = 200

export function draftTitle(draft: string): Message {
  const characters = [...draft.replace(/\s+/g, ' ').trim()]
  const isCut = characters.length > draftExcerptLengthMax
  const text = characters.slice(0, draftExcerptLengthMax).join('') + (isCut ? '…' : '')
  return message('copy.draft-text', 'Unsaved draft: “{text}”', { text })
}

export const copiesChanged = message(
  'copy.changed',
  'The copies have changed, so nothing was deleted. Check the list and confirm again.',
)

export const quitting = message('copy.quitting', 'Quire is closing. Delete the rest later.')

export function copyInUse(path: string): Message {
  return message(
    'copy.in-use',
    'The notes in {path} are still being taken over, so nothing was deleted. Try again when this device has synced.',
    { path },
  )
}

export function copyNotDeleted(cause: Text): Message {
  return message('copy.not-deleted', 'Some files couldn’t be deleted ({cause}).', { cause })
}
