import type { Outcome } from '../../../src-shared/base/outcome.ts'
import { diff } from '../../../src-shared/notes/editing/diff.ts'
import type { Document } from '../../../src-shared/notes/editing/document.ts'
import { merge } from '../../../src-shared/notes/editing/merging/merge.ts'
import { raisesRev } from '../../../src-shared/notes/editing/queue.ts'
import { textHash } from '../../../src-shared/notes/replicated/forgetting.ts'
import { takenLengthMax } from '../../../src-shared/notes/replicated/limits.ts'
import type { Taken } from '../../../src-shared/notes/replicated/note.ts'
import { weightOf } from '../../../src-shared/notes/replicated/splice.ts'
import type { Refused } from '../api/device-api.ts'
import { withTextAt } from './based-edit.ts'

/** The current content of a file that a note was imported from. */
export interface TakenFile {
  readonly source: string
  readonly path: string
  readonly bom: boolean
  readonly text: string
  /** The file's text at the previous import; null: unknown. */
  readonly base: string | null
}

/** The document with what changed in its file, merged with what the screen shows. */
export function withFileText(
  document: Document,
  { base, text }: TakenFile,
  at: string,
): Outcome<Document, Refused> {
  const body = merge(base ?? '', document.text, text).text
  return withTextAt(document, { baseRev: null, body, isLive: () => true }, at)
}

/** Records how to rebuild the file's text from the note's history. `after`: the document after the import. */
export function takenAt(document: Document, after: Document, file: TakenFile): Taken {
  const { source, text } = file
  const taken = { source, text: textHash(text) }
  const { base, commands } = after.pending
  if (after.text === text) {
    return { ...taken, rev: Math.max(1, base + commands.filter(raisesRev).length) }
  }
  const { note } = document
  if (note === null) return { ...taken, rev: 1, changes: null }
  const changes = diff(note.body, text)
  const isShort = weightOf(changes) <= takenLengthMax
  return { ...taken, rev: note.rev, changes: isShort ? changes : null }
}
