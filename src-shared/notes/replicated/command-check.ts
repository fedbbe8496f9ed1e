/** Validation that does not depend on the state. It runs before a device queues a command, and again when members apply it. */
import { fitsInBytes } from '../../basics/utf8.ts'
import type { ChangeNote, ForgetHistory, NoteCommand } from './command.ts'
import type { FieldValue } from './field-map.ts'
import {
  bodyBytesMax,
  bodyMaxLabel,
  conflictRecordLengthMax,
  fieldLengthMax,
  importChangesLengthMax,
  pathLengthMax,
  sectionsMax,
  tagLengthMax,
  tagsMax,
  titleLengthMax,
} from './limits.ts'
import type { ImportState, Origin } from './note.ts'
import { isDigestHex } from './sha256.ts'
import { type Changes, insertsWithin, weightOf } from './splice.ts'

/** Why the command is invalid, or null. The decoder checks types; apply checks that changes fit the text. */
export function validateCommand(command: NoteCommand): string | null {
  switch (command.kind) {
    case 'note.create':
      return (
        validateTitle(command.title) ??
        validateTags(command.tags) ??
        validateOrigin(command.origin) ??
        validateFields(Object.values(command.fields)) ??
        validateBody(command.body)
      )
    case 'note.change':
      return validateChanges(command.changes) ?? validateConflictRecord(command)
    case 'note.title':
      return validateTitle(command.title) ?? validateTitle(command.before ?? null)
    case 'note.set':
      return validateFields([command.value])
    case 'note.origin':
      return validateOrigin(command.origin)
    case 'note.forget':
      return validateForget(command)
    case 'note.tags':
      return validateTags(command.add) ?? validateTags(command.remove)
    default:
      return null
  }
}

function validateForget({ before, text }: ForgetHistory): string | null {
  if (before === 0) return 'versions are numbered from 1'
  return /^[0-9a-f]{64}$/.test(text) ? null : 'the hash of the oldest retained text is invalid'
}

function validateBody(body: string): string | null {
  const isLong = !fitsInBytes(body, bodyBytesMax)
  return validateText(body) ?? (isLong ? `the text is longer than ${bodyMaxLabel}` : null)
}

export function validateText(text: string): string | null {
  return text.isWellFormed() ? null : 'the text contains an unpaired surrogate'
}

// Uses only Unicode categories that never change, because every app version must give the same result.
const breaksOrControls = /[\p{Cc}\u2028\u2029]/u
const spacesOnly = /^ *$/
const outerSpaces = /^ | $/

export function validateTitle(title: string | null): string | null {
  if (title === null) return null
  if (spacesOnly.test(title)) return 'the title is empty'
  if (title.length > titleLengthMax) return `the title is longer than ${titleLengthMax} characters`
  return validateLine(title, 'the title')
}

export function validateTag(tag: string): string | null {
  return validateName(tag, 'a tag', tagLengthMax)
}

/** Checks only the length, so that members which do not know a field give the same result. */
function validateFields(values: readonly (FieldValue | null)[]): string | null {
  const isLong = values.some((value) => String(value).length > fieldLengthMax)
  return isLong ? `a field is longer than ${fieldLengthMax} characters` : null
}

export function validateName(name: string, what: string, lengthMax: number): string | null {
  if (name === '' || outerSpaces.test(name))
    return `${what} is empty or begins or ends with a space`
  if (name.length > lengthMax) return `${what} is longer than ${lengthMax} characters`
  return validateLine(name, what)
}

function validateTags(tags: readonly string[]): string | null {
  if (tags.length > tagsMax) return `more than ${tagsMax} tags`
  for (const tag of tags) {
    const error = validateTag(tag)
    if (error !== null) return error
  }
  return null
}

function validateLine(line: string, what: string): string | null {
  if (breaksOrControls.test(line)) return `${what} contains a line break or a control character`
  return line.isWellFormed() ? null : `${what} contains an unpaired surrogate`
}

function validateOrigin(origin: Origin | null): string | null {
  if (origin === null) return null
  const { path, imported } = origin
  if (path === '' || path.length > pathLengthMax) return 'the path is empty or too long'
  if (!path.isWellFormed()) return 'the path contains an unpaired surrogate'
  return validateImportState(imported)
}

function validateImportState({ source, text, rev, changes }: ImportState): string | null {
  if (source.length > pathLengthMax) return 'the name of the source is too long'
  if (!source.isWellFormed()) return 'the name of the source contains an unpaired surrogate'
  if (!isDigestHex(text) || rev === 0) return 'the hash or revision of the imported text is invalid'
  const isLong = (changes ?? null) !== null && weightOf(changes as Changes) > importChangesLengthMax
  return isLong ? 'the changes from the imported file are too long' : null
}

function validateChanges(changes: Changes): string | null {
  if (changes.length > sectionsMax) return `more than ${sectionsMax} sections`
  for (const section of changes) {
    if (typeof section === 'number') continue
    if (section.every((line) => typeof line === 'number' || line.isWellFormed())) continue
    return 'an insertion contains an unpaired surrogate'
  }
  return insertsWithin(changes, bodyBytesMax) ? null : `it inserts more than ${bodyMaxLabel}`
}

function validateConflictRecord({ base, receipt: conflict }: ChangeNote): string | null {
  if (conflict === undefined) return null
  const [first, last] = conflict.over
  const isOrdered = conflict.base < first && first <= last && last <= base
  if (!isOrdered) return 'the revisions of the merge are out of order'
  const isLong = conflict.changes !== null && weightOf(conflict.changes) > conflictRecordLengthMax
  return isLong ? 'the merge receipt is too long' : null
}
