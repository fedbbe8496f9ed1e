/** Works out the names that a rename or a move gives to notes, without changing anything. */

import type { NoteId } from '../../../../src-shared/basics/ids.ts'
import type { Renamed } from '../../../../src-shared/ipc/links.ts'
import { invertRewrites, type LinkRewrite } from '../../../../src-shared/links/link-repair.ts'
import { numberedName } from '../../../../src-shared/links/link-spelling.ts'
import type { NameTable } from '../../../../src-shared/links/name-table.ts'
import {
  droppingName,
  type FormerName,
  isSamePath,
  type NoteNames,
  type NotePath,
  namesOf,
  pathOf,
  remembering,
  renamedField,
} from '../../../../src-shared/links/note-names.ts'
import type { Edit } from '../../../../src-shared/markdown/edits.ts'
import type { MarkdownLink } from '../../../../src-shared/markdown/links.ts'
import { type FieldSetting, withField } from '../../../../src-shared/notes/replicated/field-map.ts'
import type { Origin } from '../../../../src-shared/notes/replicated/note.ts'
import { isSameName } from '../../../../src-shared/notes/scope.ts'
import { derivedTitle } from '../../../../src-shared/notes/title.ts'
import type { IndexedNotes } from '../../../core/link-index/indexed-notes.ts'
import type { LinkIndex } from '../../../core/link-index/link-index.ts'
import type { NameRequest, Renaming } from '../../../core/link-index/name-changes.ts'
import type { ReadNote } from '../../../core/link-index/note-reader.ts'
import type { PathChange, RenamePlan, Repair } from '../../../core/notes/renaming/rename-job.ts'
import { settingEdit } from '../../../core/notes/writes/metadata-edit.ts'

export interface LinkRepair {
  readonly id: NoteId
  readonly rewrites: readonly LinkRewrite[]
}

export type PlannedRepair = Repair & {
  /** Saves a second parse if the text is still this one. It is not stored. */
  readonly ready?: { readonly text: string; readonly edits: readonly Edit[] }
}

export interface NotesPlan extends RenamePlan, Pick<Renamed, 'unchangedQueries'> {
  /** The requests that reverse the plan. */
  readonly undo: readonly NameRequest[]
  readonly renaming: Renaming
}

/** Earlier link repairs that affect a new one; see `RepairContext`. */
export interface Precedents {
  readonly preferred?: readonly LinkRepair[] | undefined
}

/** Called after each note. */
export type OnProgress = (done: number, total: number) => void

export interface PlanPorts extends IndexedNotes {
  now(): string
  isFile(link: MarkdownLink, origin: Origin | null): boolean
}

interface Step {
  readonly note: ReadNote
  readonly request: NameRequest
  readonly before: NoteNames
  readonly after: NoteNames
  readonly settings: readonly FieldSetting[]
}

/** A larger move records the new path only where it is taken: each record is one more command. */
const recordedMovesMax = 20

/** Only the notes' own names. The index must be current. */
export async function planRename(
  ports: PlanPorts,
  requests: readonly NameRequest[],
): Promise<NotesPlan> {
  const { index } = ports
  const steps: Step[] = []
  for (const request of requests) {
    const step = await stepOf(ports, request)
    if (step !== null) steps.push(step)
  }
  const listed = steps.filter(({ note }) => !note.trashed)
  const placed = index.names.with(listed.map(({ after }) => after))
  // A number that is recorded takes the links from the note that had it before.
  const names = index.names.with(
    listed.map(({ after }) => ({
      ...after,
      formerNames: [...numberedName(after, placed), ...after.formerNames],
    })),
  )
  const isFew = steps.length <= recordedMovesMax
  const changes = steps.map((step) => changeOf(index, step, names, isFew))
  const undo = steps.map(({ note, request, before }) => ({
    id: note.id,
    since: before.since,
    ...(request.notebook === undefined ? {} : { notebook: before.folder || null }),
    ...(request.naming === undefined
      ? {}
      : { naming: { title: note.explicitTitle, isRenamed: note.fields[renamedField] === true } }),
  }))
  const notes = listed.map(({ before }) => before)
  const renaming = { notes, before: index.names.with(notes), after: names }
  return { changes, repairs: [], files: [], undo, renaming }
}

/** The inverse of the repairs of links among these. */
export function undoing(repairs: readonly Repair[]): readonly LinkRepair[] {
  return repairs.flatMap((each) =>
    each.kind === 'links' ? { id: each.id, rewrites: invertRewrites(each.rewrites) } : [],
  )
}

async function stepOf(ports: PlanPorts, request: NameRequest): Promise<Step | null> {
  const { id, naming, notebook } = request
  const note = ports.notes.note(id)
  const before = ports.index.get(id)?.names
  if (note === null || before === undefined) return null
  const settings: FieldSetting[] = []
  if (notebook !== undefined) settings.push({ field: 'notebook', value: notebook })
  if (naming !== undefined && note.origin !== null) {
    settings.push({ field: renamedField, value: naming.isRenamed || null })
  }
  const explicitTitle = naming === undefined ? note.explicitTitle : naming.title
  const isUnchanged = explicitTitle === note.explicitTitle && request.text === undefined
  const text = async () => request.text ?? (await ports.notes.text(id)) ?? ''
  const title = isUnchanged
    ? note.title
    : (explicitTitle ?? derivedTitle(await text(), note.origin?.path))
  const fields = settings.reduce(withField, note.fields)
  const names = namesOf({ ...note, title, fields }, before)
  const isMoved = !isSameName(pathOf(before), pathOf(names))
  const since = request.since ?? (isMoved ? ports.now() : before.since)
  return { note, request, before, after: { ...names, since }, settings }
}

/** [ER1] Such a name is not remembered: it is part of the text, and must go with the older versions. */
function leavesUnusedFirstLine(index: LinkIndex, { before, after }: Step): boolean {
  const isRetyped = before.isDerived && after.isDerived && before.name !== after.name
  return isRetyped && !index.mayBeLinked([before, after])
}

function changeOf(index: LinkIndex, step: Step, names: NameTable, isFew: boolean): PathChange {
  const { note, request, before, after, settings } = step
  const rivals = names.at(after, after.ending).flatMap(({ id }) => (id === note.id ? [] : id))
  const records: FormerName[] = []
  const dropped: FieldSetting[] = []
  if (leavesUnusedFirstLine(index, step)) {
    dropped.push(...droppingName(note.fields, before.name))
    if (rivals.length > 0) records.push(after)
  } else if (!isSamePath(before, after) || after.since !== before.since) {
    records.push(before)
    if (isFew || rivals.length > 0 || before.name !== after.name) records.push(after)
  }
  records.push(...numberedName(after, names))
  const added = remembering(dropped.reduce(withField, note.fields), records)
  const edits: PathChange['wishes'] = [...dropped, ...added, ...settings].map(settingEdit)
  const { naming, titleBefore } = request
  const seen = titleBefore === undefined ? {} : { before: titleBefore }
  if (naming !== undefined) edits.push({ kind: 'title', title: naming.title, ...seen })
  const path = ({ folder, name }: NotePath) => ({ folder, name })
  return { id: note.id, from: path(before), to: path(after), wishes: edits, rivals }
}
