import { type Message, message } from '../i18n/message.ts'
import type { LeftOutPart, MissingPart } from './backups.ts'

/** An item of a list. */
export function describeMissing(part: MissingPart): Message {
  const name = part.name || message('backup.missing-untitled', 'Untitled')
  switch (part.kind) {
    case 'note':
      return message('backup.missing-note', 'the note “{name}”', { name })
    case 'edits':
      return message('backup.missing-edits', 'the unsynced edits of “{name}”', { name })
    case 'details':
      return message('backup.missing-details', 'the title, tags and notebook of “{name}”', { name })
    case 'history':
      return message('backup.missing-history', 'the version history of “{name}”', { name })
    case 'attachment':
      return message('backup.missing-attachment', 'the attachment “{name}”', { name })
  }
}

/** An item of a list of what was not restored. */
export function describeLeftOut(part: LeftOutPart): Message {
  const name = part.name || message('backup.missing-untitled', 'Untitled')
  switch (part.reason) {
    case 'not-backed-up':
      return message('backup.left-absent', 'the attachment “{name}”, which isn’t in the backup', {
        name,
      })
    case 'not-linked':
      return message('backup.left-unlinked', 'the attachment “{name}”, which no note links to', {
        name,
      })
    case 'history-too-large':
      return message('backup.left-history', 'the version history of “{name}”, which is too large', {
        name,
      })
  }
}

/** A line for a terminal or a log. */
export function missingLine(part: MissingPart): string {
  return `Damaged in the backup, and not restored: ${describeMissing(part).text}`
}
