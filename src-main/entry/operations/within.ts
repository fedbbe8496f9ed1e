/** The parameter that limits a request to some notebooks. A route that declares it must pass its caller's `within` on. */

import type { NoteId } from '../../../src-shared/basics/ids.ts'
import { fail } from '../../../src-shared/basics/outcome.ts'
import { validateNotebook } from '../../../src-shared/notes/fields.ts'
import type { NotesDevice } from '../../app/guest/notes-device.ts'
import { noSuchNote } from '../../core/requests/errors.ts'
import {
  allowsNote,
  allowsNotebook,
  beyondLimit,
  limitNotebooksMax,
  type NotebookLimit,
} from '../../core/requests/notebook-limit.ts'
import { invalid, noteWrite, type Parameter } from './parameters.ts'
import { unwrap } from './problem.ts'

export const within: Parameter<NotebookLimit> = {
  schema: { type: 'array', items: { type: 'string' }, maxItems: limitNotebooksMax },
  read: (request, name) => {
    const notebooks = request.queries(name)
    if (notebooks === undefined) return undefined
    const isValid =
      notebooks.length <= limitNotebooksMax &&
      notebooks.every((each) => validateNotebook(each) === null)
    return isValid ? notebooks : invalid(name, `up to ${limitNotebooksMax} names of notebooks`)
  },
}

/** For a write that touches only the note in its path. The router checks that one. */
export const limitedWrite = { ...noteWrite, within }

/** Ends the route as for a missing note. */
export async function requireNote(
  device: NotesDevice,
  limit: NotebookLimit,
  id: NoteId,
): Promise<void> {
  const { view } = await device.member()
  if (!allowsNote(limit, view.metadata(id))) unwrap(fail(noSuchNote))
}

/** For the notebook that a note is put into. */
export function requireNotebook(limit: NotebookLimit, notebook: string | null): void {
  if (!allowsNotebook(limit, notebook)) unwrap(fail(beyondLimit('The note would be')))
}

/** For a parameter whose results cannot be limited. */
export function requireNoLimit(limit: NotebookLimit, parameter: string): void {
  if (limit !== undefined) invalid('within', `either this or ${parameter}`)
}
