/** Formats an event of the activity log as a sentence. Names and titles are looked up now, because the log holds only ids. */

import { type DeviceId, isPhoneId, type NoteId } from '../basics/ids.ts'
import { quoteName, type Text } from '../i18n/fields.ts'
import { type Message, message } from '../i18n/message.ts'
import { type ActivityEvent, type ActivityReason, isNoteKind } from './activity.ts'

export interface ActivityNames {
  /** Null: it belonged to an earlier group, or is another device's phone. */
  device(id: DeviceId): string | null
  /** Null: the note was deleted permanently. */
  title(id: NoteId): string | null
}

export function activitySentence(event: ActivityEvent, names: ActivityNames): Message {
  const { kind, count } = event
  const name = event.device === null ? null : names.device(event.device)
  const device =
    name ??
    (isOfPhone(event)
      ? message('activity.phone', 'Phone')
      : message('activity.former-device', 'Unknown device'))
  const what = sentenceOf(event, device, notesOf(event, names))
  if (count === 1 || isNoteKind(kind) || kind === 'attachments') return what
  return message('activity.repeated', '{what} ({count, number} times)', { what, count })
}

function isOfPhone({ device }: ActivityEvent): boolean {
  return device !== null && isPhoneId(device)
}

function notesOf({ count, notes: [first] }: ActivityEvent, names: ActivityNames): Message {
  const title = count === 1 && first !== undefined ? names.title(first) : null
  return title
    ? quoteName(title)
    : message('activity.notes', '{count, plural, one {# note} other {# notes}}', { count })
}

function fileOf({ path }: ActivityEvent): Message {
  return path === undefined ? message('activity.attachment', 'An attachment') : quoteName(path)
}

function sentenceOf(event: ActivityEvent, device: Text, notes: Text): Message {
  const { kind, count, reason } = event
  switch (kind) {
    case 'arrived':
      return message('activity.arrived', '{notes} arrived from {device}', { notes, device })
    case 'arrived-directly':
      return message('activity.direct', 'Edits to {notes} arrived directly from {device}', {
        notes,
        device,
      })
    case 'merged':
      return message('activity.merged', 'Merged your edits with {device}’s in {notes}', {
        notes,
        device,
      })
    case 'conflict':
      return message('activity.conflict', 'Kept both versions of conflicting edits in {notes}', {
        notes,
      })
    case 'trashed':
      return message('activity.trashed', '{device} moved {notes} to Trash', { notes, device })
    case 'deleted':
      return message('activity.deleted', '{device} permanently deleted {notes}', { notes, device })
    case 'versions-deleted':
      return message('activity.versions-deleted', '{device} deleted older versions of {notes}', {
        notes,
        device,
      })
    case 'notes-restored':
      return message('activity.notes-restored', 'Restored {notes} from a backup', { notes })
    case 'kept-both':
      return message(
        'activity.kept-both',
        'The group had a different canvas or base with the same name. Kept both, and added a number: {notes}',
        { notes },
      )
    case 'revived':
      return message(
        'activity.revived',
        'Deleted permanently on another device, but kept for the edits made here: {notes}. If those may be older than the deletion, the note is in Trash.',
        { notes },
      )
    case 'link-changed':
      return event.link === undefined
        ? message(
            'activity.gone-link-changed',
            'A link in {notes} no longer opened what it was written for',
            { notes },
          )
        : message(
            'activity.link-changed',
            'The link “{link}” in {notes} may no longer open what it was written for. Check it',
            { link: event.link, notes },
          )
    case 'assistant':
      return message('activity.assistant', '{client} changed {notes}', {
        client: event.assistant?.client || message('activity.unnamed-assistant', 'An assistant'),
        notes,
      })
    case 'replaced':
      return message('activity.replaced', 'Text was replaced in {notes}', { notes })
    case 'attachments':
      return message(
        'activity.attachments',
        '{device} added, renamed or replaced {count, plural, one {# attachment} other {# attachments}}',
        { count, device },
      )
    case 'file-not-renamed':
      return withReason(
        message('activity.file-not-renamed', '{file} wasn’t renamed', { file: fileOf(event) }),
        reason,
      )
    case 'file-not-trashed':
      return withReason(
        message('activity.file-not-trashed', '{file} wasn’t deleted', { file: fileOf(event) }),
        reason,
      )
    case 'file-not-restored':
      return withReason(
        message('activity.file-not-restored', '{file} wasn’t restored', { file: fileOf(event) }),
        reason,
      )
    case 'file-name-taken':
      if (event.reason === 'file-changed') {
        return message(
          'activity.file-replaced-twice',
          'A file was replaced in two places. The other version is kept as {file}',
          { file: fileOf(event) },
        )
      }
      return message(
        'activity.file-name-taken',
        'Two devices gave one name to different files, so one is now {file}. Quire corrects the links that were written for it',
        { file: fileOf(event) },
      )
    case 'online':
      return message('activity.online', '{device} came online', { device })
    case 'offline':
      return message('activity.offline', '{device} went offline', { device })
    case 'added':
      return isOfPhone(event)
        ? message('activity.phone-added', '{device} was paired with this device', { device })
        : message('activity.added', '{device} was added to the group', { device })
    case 'removed':
      return isOfPhone(event)
        ? message('activity.phone-revoked', '{device} can no longer connect to this device', {
            device,
          })
        : message('activity.removed', '{device} was removed from the group', { device })
    case 'voter':
      return message('activity.voter', '{device} became a voting device', { device })
    case 'non-voter':
      return message('activity.non-voter', '{device} became a non-voting device', { device })
    case 'joined':
      return message('activity.joined', 'This device joined a group')
    case 'recovered':
      return message('activity.recovered', 'This device started a new group with its own copy')
    case 'restored':
      return message('activity.restored', 'This device was restored from a backup')
    case 'backup':
      return message('activity.backup', 'Made and verified a backup')
    case 'backup-failed':
      return withReason(message('activity.backup-failed', 'A backup failed'), reason)
    case 'trouble':
      return withReason(troubleOf(reason), reason)
    case 'trouble-ended':
      return message('activity.trouble-ended', 'This device works normally again')
    case 'edits-lost':
      return message('activity.edits-lost', 'Some unsynced edits couldn’t be read at the start')
    case 'older-copy':
      return message(
        'activity.older-copy',
        'This device’s data seems to be an older copy. A phone sends back what is missing',
      )
    case 'mirror-failed':
      return withReason(message('activity.mirror-failed', 'The mirror paused'), reason)
    case 'mirror-skipped':
      return message('activity.mirror-skipped', 'The mirror skipped some files')
    case 'mirror-resumed':
      return message('activity.mirror-resumed', 'The mirror resumed')
  }
}

function troubleOf(reason: ActivityReason | null): Message {
  switch (reason) {
    case 'note-files':
      return message('activity.note-files', 'The note files on this device couldn’t be updated')
    case 'outdated':
    case 'clone':
    case 'forgetful':
      return message('activity.not-syncing', 'This device stopped syncing')
    default:
      return message('activity.not-saving', 'This device stopped saving')
  }
}

function withReason(what: Message, reason: ActivityReason | null): Message {
  const why = explain(reason)
  return why === null ? what : message('activity.because', '{what}: {why}', { what, why })
}

function explain(reason: ActivityReason | null): Message | null {
  switch (reason) {
    case 'full':
      return message('activity.why-full', 'the disk was full')
    case 'read-only':
      return message('activity.why-read-only', 'the disk was read-only')
    case 'busy':
      return message('activity.why-busy', 'another program was using one of its files')
    case 'halted':
      return message('activity.why-halted', 'an error required a restart')
    case 'outdated':
      return message('activity.why-outdated', 'it needed a newer version of Quire')
    case 'clone':
      return message('activity.why-clone', 'its data was an older copy, or also in use elsewhere')
    case 'forgetful':
      return message('activity.why-forgetful', 'some of its sync data was missing')
    case 'differs':
    case 'disputed':
      return message('activity.why-differs', 'its notes didn’t match another device’s')
    case 'unavailable':
      return message('activity.why-unavailable', 'its folder wasn’t available')
    case 'key':
      return message('activity.why-key', 'the encryption key was missing or locked')
    case 'git':
      return message('activity.why-git', 'Git was not on a branch')
    case 'unconfirmed':
      return message('activity.why-unconfirmed', 'many changed files needed your confirmation')
    case 'name-taken':
      return message('activity.why-name-taken', 'another file had taken the new name')
    case 'file-changed':
      return message('activity.why-file-changed', 'its content had changed on another device')
    case 'file-deleted':
      return message('activity.why-file-deleted', 'it had been deleted on another device')
    case 'note-files':
    case 'other':
    case null:
      return null
  }
}
