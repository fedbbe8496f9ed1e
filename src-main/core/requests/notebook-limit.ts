/** A request may be limited to some notebooks. It then treats every other note as if that did not exist. */

import { fieldsWithDefaults } from '../../../src-shared/notes/fields.ts'
import type { FieldMap } from '../../../src-shared/notes/replicated/field-map.ts'
import { isInNotebook } from '../../../src-shared/notes/scope.ts'
import type { ApiError } from './errors.ts'

/** Includes the notebooks nested in these. Undefined: there is no limit. */
export type NotebookLimit = readonly string[] | undefined

export const limitNotebooksMax = 32

export function allowsNotebook(limit: NotebookLimit, notebook: string | null): boolean {
  return limit === undefined || limit.some((each) => isInNotebook(notebook, each))
}

export function allowsNote(
  limit: NotebookLimit,
  note: { readonly fields: FieldMap } | null,
): boolean {
  if (limit === undefined) return true
  return note !== null && allowsNotebook(limit, fieldsWithDefaults(note.fields).notebook)
}

/** `subject` must not name anything beyond the limit. */
export function beyondLimit(subject: string): ApiError {
  return {
    kind: 'outside-notebooks',
    message: `${subject} outside the allowed notebooks, so nothing was changed.`,
  }
}
