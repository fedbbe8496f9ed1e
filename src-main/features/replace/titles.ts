/** What the hits of a note do to its title. */

import type { DataKind } from '../../../src-shared/basics/data-kind.ts'
import type { NoteId } from '../../../src-shared/basics/ids.ts'
import type { TitleProblem } from '../../../src-shared/ipc/replace.ts'
import { type NoteNames, namesOf, pathOf } from '../../../src-shared/links/note-names.ts'
import { applyEdits } from '../../../src-shared/markdown/edits.ts'
import { fieldsUnder, frontMatterOf } from '../../../src-shared/markdown/front-matter.ts'
import type { Span } from '../../../src-shared/markdown/span.ts'
import { validateTitle } from '../../../src-shared/notes/replicated/command-check.ts'
import { foldName } from '../../../src-shared/notes/scope.ts'
import { derivedTitle, startBehindTitle } from '../../../src-shared/notes/title.ts'
import type { IndexedNotes } from '../../core/link-index/indexed-notes.ts'
import type { NameRequest } from '../../core/link-index/name-changes.ts'
import type { ReadNote } from '../../core/link-index/note-reader.ts'
import type { Hit } from './hits.ts'

/** A note as it was previewed, with all its hits or with the chosen ones. */
export interface NoteHits {
  readonly id: NoteId
  readonly kind: DataKind | null
  readonly title: string
  readonly text: string
  /** Empty if the text holds the title. */
  readonly inTitle: readonly Hit[]
  readonly inText: readonly Hit[]
}

export interface Rename extends NameRequest {
  readonly before: NoteNames
  readonly name: string
}

/** The first line or the property that gives the note its title. Null: the title is its own, or its file's. */
export function titleSpanOf(note: ReadNote, kind: DataKind | null, text: string): Span | null {
  if (note.explicitTitle !== null || kind !== null) return null
  const matter = frontMatterOf(text)
  const values = matter === null ? [] : fieldsUnder(matter, 'title').map(({ value }) => value)
  const property = values.find((value) => value.kind === 'scalar' && value.text.trim() !== '')
  if (property !== undefined || note.origin !== null) return property ?? null
  return { from: matter?.end ?? 0, to: startBehindTitle(text, note.title) }
}

/** Null: the note keeps the name that links use, or it has another title by now. */
export function renameOf({ notes }: IndexedNotes, hits: NoteHits): Rename | null {
  const { id, title, text, inTitle, inText } = hits
  const note = notes.note(id)
  if (note === null || note.title !== title) return null
  const before = namesOf(note)
  if (inTitle.length > 0) {
    const name = applyEdits(title, inTitle).trim()
    return { id, before, name, naming: { title: name, isRenamed: true } }
  }
  if (hits.kind !== null || !before.isDerived) return null
  const after = applyEdits(text, inText)
  const name = derivedTitle(after, note.origin?.path)
  return name === title ? null : { id, before, name, text: after }
}

/** The renames that cannot be made. Notes that share their name already may share the new one. The index must be current. */
export function titleProblemsOf(
  { index }: IndexedNotes,
  renames: readonly Rename[],
): ReadonlyMap<NoteId, TitleProblem> {
  const problems = new Map<NoteId, TitleProblem>()
  const oldPaths = new Map<string, string>()
  for (const { id, before, name, naming } of renames) {
    const path = { folder: before.folder, name }
    const oldPath = foldName(pathOf(before))
    const key = foldName(pathOf(path) + before.ending)
    const holders = [
      ...(before.dataKind ? [] : index.names.at(path)),
      ...index.names.at(path, before.ending),
    ]
    const others = holders.map((other) => foldName(pathOf(other)))
    others.push(oldPaths.get(key) ?? oldPath)
    if (naming !== undefined && validateTitle(name) !== null) problems.set(id, 'invalid')
    else if (name !== '' && others.some((other) => other !== oldPath)) problems.set(id, 'taken')
    else oldPaths.set(key, oldPath)
  }
  return problems
}
