/** Turns the user's metadata changes into queued commands. */
import { type Outcome, ok } from '../../../src-shared/basics/outcome.ts'
import { mergeRuleOf, validateField } from '../../../src-shared/notes/fields.ts'
import type { DateNote, NoteCommand } from '../../../src-shared/notes/replicated/command.ts'
import { validateCommand } from '../../../src-shared/notes/replicated/command-check.ts'
import { type FieldSetting, withField } from '../../../src-shared/notes/replicated/field-map.ts'
import { forgetting, oldestRetainedRev } from '../../../src-shared/notes/replicated/forgetting.ts'
import { tagsMax } from '../../../src-shared/notes/replicated/limits.ts'
import type { Note, Origin } from '../../../src-shared/notes/replicated/note.ts'
import { editedTags } from '../replicated/apply.ts'
import {
  type Document,
  type EditError,
  isPurged,
  nextHeader,
  reject,
  shownNoteOf,
} from './document.ts'
import { addCommand, textOf, withCommands } from './queue.ts'
import { unreviewedOf } from './resolving.ts'
import { restorationRecord } from './restorations/records.ts'
import type { ShownNote } from './shown-note.ts'

type Dates = Pick<DateNote, 'createdAt' | 'updatedAt'>

/** A requested change to a note, other than to its text. */
export type MetadataEdit =
  /** `before`: the title that the author saw; by default, the present one. */
  | { readonly kind: 'title'; readonly title: string | null; readonly before?: string | null }
  | ({ readonly kind: 'set' } & FieldSetting)
  | { readonly kind: 'origin'; readonly origin: Origin }
  | ({ readonly kind: 'dates' } & Dates)
  | { readonly kind: 'tags'; readonly add: readonly string[]; readonly remove: readonly string[] }
  | { readonly kind: 'forget'; readonly before: number; readonly text: string }
  | { readonly kind: 'trash' }
  | { readonly kind: 'restore' }
  | { readonly kind: 'purge' }

/** Queues a command for the change. Returns the same document if the change has no effect. */
export function applyMetadataEdit(
  document: Document,
  edit: MetadataEdit,
  at: string,
): Outcome<Document, EditError> {
  const shown = shownNoteOf(document)
  if (shown === null || isPurged(document)) return reject('the note was deleted')
  if (changesNothing(shown, edit, document.note)) return ok(document)
  const command = commandFor(document, edit, { at, title: shown.title })
  const error =
    validateCommand(command) ?? validateSetting(command) ?? validateForget(document, command)
  if (error !== null) return reject(error)
  if (edit.kind === 'tags' && exceedsTagLimit(shown, edit)) {
    return reject(`a note holds at most ${tagsMax} tags`)
  }
  const { pending } = document
  if (edit.kind === 'purge' && pending.base === 0 && pending.sentCount === 0) {
    // The creation was never sent, so the purge need not be sent either.
    return ok({ ...document, pending: withCommands(pending, []), text: '' })
  }
  const after = addCommand(pending, command)
  return ok({ ...document, pending: after, text: textOf(after) })
}

/** Field values are validated here, because the state machine does not know their types. */
function validateSetting(command: NoteCommand): string | null {
  if (command.kind !== 'note.set' || command.value === null) return null
  return validateField(command.field, command.value)
}

function validateForget(document: Document, command: NoteCommand): string | null {
  const { note } = document
  if (command.kind !== 'note.forget') return null
  if (note === null) return 'the note has no versions yet'
  const patch = forgetting({ ...note, conflicts: unreviewedOf(note, document) }, command)
  return typeof patch === 'string' ? patch : null
}

function changesNothing(shown: ShownNote, edit: MetadataEdit, note: Note | null): boolean {
  switch (edit.kind) {
    case 'title':
      return shown.title === edit.title
    case 'set':
      return withField(shown.fields, edit) === shown.fields
    case 'origin':
      return JSON.stringify(shown.origin) === JSON.stringify(edit.origin)
    case 'dates':
      return (
        (edit.createdAt ?? shown.createdAt) === shown.createdAt &&
        (edit.updatedAt ?? shown.updatedAt) === shown.updatedAt
      )
    case 'trash':
      return shown.trashed
    case 'restore':
      return !shown.trashed
    case 'tags':
      return editedTags(shown.tags, edit).join('\n') === shown.tags.join('\n')
    case 'forget':
      return note !== null && edit.before <= oldestRetainedRev(note)
    case 'purge':
      return false
  }
}

function exceedsTagLimit(
  shown: ShownNote,
  edit: Pick<Extract<MetadataEdit, { kind: 'tags' }>, 'add' | 'remove'>,
) {
  const tags = editedTags(shown.tags, edit)
  return tags.length > tagsMax && tags.length > shown.tags.length
}

function commandFor(
  document: Document,
  edit: MetadataEdit,
  seen: { readonly at: string; readonly title: string | null },
): NoteCommand {
  const header = { ...nextHeader(document), at: seen.at }
  switch (edit.kind) {
    case 'title': {
      const { title, before = seen.title } = edit
      return { kind: 'note.title', ...header, title, before }
    }
    case 'set': {
      const { field, value } = edit
      return { kind: 'note.set', ...header, field, value, merge: mergeRuleOf(field) }
    }
    case 'origin':
      return { kind: 'note.origin', ...header, origin: edit.origin }
    case 'dates': {
      const { kind: _kind, ...dates } = edit
      return { kind: 'note.dates', ...header, ...dates }
    }
    case 'forget':
      return { kind: 'note.forget', ...header, before: edit.before, text: edit.text }
    case 'tags':
      return { kind: 'note.tags', ...header, add: edit.add, remove: edit.remove }
    default:
      return { kind: `note.${edit.kind}`, ...header }
  }
}

/** The edit that records that the next one restores `text` [D7]. It goes first, so that no device gets the text without it. */
export function restorationMark(document: Document, text: string, at: string): MetadataEdit {
  const fields = shownNoteOf(document)?.fields ?? {}
  return { kind: 'set', ...restorationRecord(fields, document.client, text, at) }
}
