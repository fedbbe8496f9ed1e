/** What the notices say after notes were organized. */
import { t } from '../../src-shared/i18n/translate.ts'
import type { NoteSummary } from '../../src-shared/ipc/contract.ts'
import type { Scope } from '../../src-shared/notes/scope.ts'

export function pinnedText(count: number, pinned: boolean): string {
  return pinned
    ? t('{count, plural, =1 {Pinned to the top.} other {Pinned # notes to the top.}}', { count })
    : t('{count, plural, =1 {Unpinned.} other {Unpinned # notes.}}', { count })
}

export function archivedText(count: number): string {
  return t('{count, plural, =1 {Archived.} other {Archived # notes.}}', { count })
}

export function unarchivedText(count: number): string {
  return t('{count, plural, =1 {Unarchived.} other {Unarchived # notes.}}', { count })
}

export function restoredText(count: number): string {
  return t('{count, plural, one {Restored.} other {Restored # notes.}}', { count })
}

export function putBackText(count: number): string {
  return t(
    '{count, plural, =1 {The note is back where it was.} other {# notes are back where they were.}}',
    { count },
  )
}

export function untaggedText(count: number, tag: string): string {
  return t('Removed “{tag}” from {count, plural, one {# note} other {# notes}}.', { tag, count })
}

export function movedText(count: number, notebook: string | null): string {
  return notebook === null
    ? t(
        '{count, plural, =1 {Moved out of the notebook.} other {Moved # notes out of the notebook.}}',
        { count },
      )
    : t('{count, plural, =1 {Moved to “{notebook}”.} other {Moved # notes to “{notebook}”.}}', {
        count,
        notebook,
      })
}

/** `notes`: as they were before they were dropped on `to`. */
export function broughtText(notes: readonly NoteSummary[], to: Scope): string {
  const trashed = notes.filter((note) => note.trashed).length
  const archived = notes.filter((note) => note.archived && !note.trashed).length
  const sentences = [
    trashed > 0 && restoredText(trashed),
    archived > 0 && unarchivedText(archived),
    to.kind === 'archive' && archivedText(notes.length),
    to.kind === 'pinned' && pinnedText(notes.length, true),
    to.kind === 'notebook' && movedText(notes.length, to.notebook),
  ]
  return sentences.filter(Boolean).join(' ')
}
