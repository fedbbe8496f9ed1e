/** The request that lists notes, its validation, and the responses for a page of notes and for a single one. */

import type { DataNotesOption } from '../../../../src-shared/basics/data-kind.ts'
import { fail, type Outcome, ok } from '../../../../src-shared/basics/outcome.ts'
import type { NoteSummary } from '../../../../src-shared/ipc/contract.ts'
import type { FileInfo } from '../../../../src-shared/ipc/files.ts'
import type { Age } from '../../../../src-shared/notes/list-order.ts'
import { type Condition, queryLengthMax, readQuery } from '../../../../src-shared/notes/query.ts'
import type { SearchRegex } from '../../../../src-shared/notes/search-matches.ts'
import type { ApiError } from '../../requests/errors.ts'
import type { NotebookLimit } from '../../requests/notebook-limit.ts'
import { readCursor } from './page-cursor.ts'

export interface ListNotes extends DataNotesOption {
  readonly query: string | null
  /** The query as a regular expression. */
  readonly regex?: SearchRegex | null
  readonly tag: string | null
  /** Absent or null: no filter by notebook. */
  readonly notebook?: string | null
  readonly notebooks?: NotebookLimit
  /** Null is the same as false. */
  readonly trashed: boolean | null
  /** 1 to `listLimitMax`. */
  readonly limit: number
  /** From an earlier page; null starts. */
  readonly cursor: string | null
}

export function readListRequest({
  cursor,
  query,
  regex,
}: Pick<ListNotes, 'cursor' | 'query' | 'regex'>): Outcome<
  { readonly after: Age | null; readonly conditions: readonly Condition[] },
  ApiError
> {
  const after = cursor === null ? null : readCursor(cursor)
  if (cursor !== null && after === null) {
    return fail({ kind: 'malformed', message: 'cursor: invalid' })
  }
  if ((query ?? '').length > queryLengthMax) {
    return fail({ kind: 'malformed', message: `query: longer than ${queryLengthMax} characters` })
  }
  return ok({ after, conditions: regex ? [] : readQuery(query ?? '') })
}

export const listLimitDefault = 1_000

export const listLimitMax = 10_000

export interface NotePage {
  /** Newest first by `updatedAt`, then by id. */
  readonly notes: readonly NoteSummary[]
  /** Null: this was the last page. */
  readonly cursor: string | null
}

export interface NoteDetail {
  readonly summary: NoteSummary
  /** Exactly the text at `summary.rev`. */
  readonly body: string
  /** What the screen shows while edits are pending here; null when none are. The API sends it under this name. */
  readonly draft: string | null
  readonly pending: number
  /** The attachments that the text on the screen links to. */
  readonly files: readonly FileInfo[]
}
