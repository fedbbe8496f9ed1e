/** "Delete older versions". On the current version it also erases what the note has recorded of its past beside its texts [H30]. */

import type { NoteId } from '../../../src-shared/basics/ids.ts'
import { fail, ok } from '../../../src-shared/basics/outcome.ts'
import type { Draft } from '../../../src-shared/ipc/drafts.ts'
import type { ForgetPreview, HistoryRemains } from '../../../src-shared/ipc/history.ts'
import {
  droppingPath,
  type FormerName,
  isFormerField,
  isPresentPath,
  namesOf,
  pathOf,
} from '../../../src-shared/links/note-names.ts'
import type { NoteCommand } from '../../../src-shared/notes/replicated/command.ts'
import type { FieldMap } from '../../../src-shared/notes/replicated/field-map.ts'
import type { Note, Origin } from '../../../src-shared/notes/replicated/note.ts'
import type { LinkIndex } from '../../core/link-index/link-index.ts'
import { judgeFormerNames, type NameUse } from '../../core/link-index/needed-names.ts'
import { type ReadNote, readDocument } from '../../core/link-index/note-reader.ts'
import { keepDate, settingEdit, withMetadataEdits } from '../../core/notes/writes/metadata-edit.ts'
import type { Edited } from '../../core/notes/writes/planned-edit.ts'
import type { Written } from '../../core/notes/writes/write-requests.ts'
import type { Writes } from '../../core/notes/writes/writes.ts'
import { noSuchNote, type Result } from '../../core/requests/errors.ts'
import type { Wait } from '../../core/requests/wait.ts'
import { type Document, nextHeader } from '../../logic/edits/document.ts'
import { forgetRequestsIn, repeatRequestSetting } from '../../logic/edits/forget-requests.ts'
import type { MetadataEdit } from '../../logic/edits/metadata-edits.ts'
import { addRepeatedVersion, raisesRev, revAfter } from '../../logic/edits/queue.ts'
import { mirrorSource } from '../../logic/matching/mirrored-files.ts'
import { isDraftOfDeletedText } from './deleted-drafts.ts'
import type { HistoryView, VersionOption } from './history-view.ts'

export interface ForgettingPorts {
  readonly historyView: HistoryView
  readonly links: {
    readonly index: LinkIndex
    readonly titles: { left(id: NoteId): Promise<unknown> }
  }
  readonly machine: {
    readonly state: { readonly notes: ReadonlyMap<NoteId, Pick<Note, 'fields'>> }
  }
  readonly conditions: { until(isMet: () => boolean, ms: number): Promise<boolean> }
  writes(): Pick<Writes, 'editMetadata' | 'forget'>
}

interface DraftPorts {
  readonly drafts: {
    list(): Promise<readonly Draft[]>
    discard(id: string): Promise<unknown>
  }
}

type Forgotten = Written & { readonly remains: HistoryRemains }

interface Records extends NameUse {
  readonly note: ReadNote
  /** Something is to be erased that lies in the current version, or behind it in the history. */
  readonly hasRecords: boolean
}

export async function previewForgetting(ports: ForgettingPorts, id: NoteId): Result<ForgetPreview> {
  const records = await recordsOf(ports, id)
  if (records === null) return fail(noSuchNote)
  const { note, hasRecords, needed, unneeded, linkers } = records
  return ok({
    hasRecords,
    erasedNames: unneeded.map(pathOf),
    neededNames: needed.map(pathOf),
    importedFrom: importedPathOf(note.origin),
    linkers: unneeded.length === 0 ? [] : linkers.map(({ title }) => title),
  })
}

export async function forgetOlderVersions(
  ports: ForgettingPorts & DraftPorts,
  id: NoteId,
  { before, ...option }: { readonly before: number } & VersionOption,
  wait: Wait,
): Result<Forgotten> {
  const { historyView, writes, drafts } = ports
  const edit = await historyView.toForget(id, before, option)
  if (!edit.ok) return edit
  const shown = await historyView.read(id, { pending: true })
  const records = shown?.history?.note.rev === before ? await recordsOf(ports, id) : null
  const written = records?.hasRecords
    ? await erase(ports, records, edit.value, wait)
    : await writes().editMetadata(id, edit.value, wait)
  if (!written.ok) return written
  for (const draft of await drafts.list()) {
    const history = draft.note === id ? shown?.history : null
    if (history && isDraftOfDeletedText(draft, history, before)) await drafts.discard(draft.id)
  }
  const document = await historyView.document(id)
  const note = document && readDocument(document)
  return note === null ? fail(noSuchNote) : ok({ ...written.value, remains: remainsOf(note) })
}

async function recordsOf(
  { historyView, links }: ForgettingPorts,
  id: NoteId,
): Promise<Records | null> {
  // While its first line is being typed, links still find the note by the old one.
  await links.titles.left(id)
  const committed = await historyView.commands(id)
  const document = await historyView.document(id)
  const note = document && readDocument(document)
  if (document === null || note === null) return null
  const use = await judgeFormerNames(links.index, namesOf(note))
  const commands = [...committed, ...document.pending.commands]
  const hasRecords =
    use.unneeded.length > 0 ||
    Boolean(note.origin?.imported.changes) ||
    commands.slice(commands.findLastIndex(raisesRev) + 1).some((it) => tellsOfPast(it, note.fields))
  return { ...use, note, hasRecords }
}

/** Whether the command may hold a name or a line that the note no longer has. */
function tellsOfPast(command: NoteCommand, fields: FieldMap): boolean {
  if (command.kind === 'note.origin') return Boolean(command.origin.imported.changes)
  if (command.kind === 'note.set')
    return isFormerField(command.field) && fields[command.field] === undefined
  return command.kind === 'note.title'
}

/** A caller that waits for the group also waits for the request, which `forgetter.ts` carries out. */
async function erase(
  { writes, machine, conditions }: ForgettingPorts,
  { note: { id }, unneeded }: Records,
  deletion: MetadataEdit,
  wait: Wait,
): Result<Written> {
  const edit = (document: Document, at: string): Edited => {
    const unset = withMetadataEdits(document, unsettingEdits(document, unneeded), at)
    return unset.ok ? withRepeatedVersion(unset.value, deletion, at) : unset
  }
  const written = await writes().forget(id, edit, wait)
  const isDone = () => forgetRequestsIn(machine.state.notes.get(id)?.fields).length === 0
  if (written.ok && written.value.state === 'applied') await conditions.until(isDone, wait.ms)
  return written
}

function unsettingEdits(document: Document, names: readonly FormerName[]): readonly MetadataEdit[] {
  const note = readDocument(document)
  if (note === null) return []
  // The note may have got one of them back since they were chosen.
  const former = names.filter((each) => !isPresentPath(namesOf(note), each))
  const edits = former.map(droppingPath).map(settingEdit)
  const origin = note.origin && originAfter(note.origin, revAfter(document.pending))
  return origin === null ? edits : [...edits, { kind: 'origin', origin }]
}

/** A file that equals the current version `rev` stays the base of the next import, through the version that repeats it. */
function originAfter(origin: Origin, rev: number): Origin {
  const { changes, ...imported } = origin.imported
  if (changes === null) return origin
  return { ...origin, imported: imported.rev === rev ? { ...imported, rev: rev + 1 } : imported }
}

/** A history begins at a version, so the commands behind the current one go only if a new version follows them. */
function withRepeatedVersion(document: Document, deletion: MetadataEdit, at: string): Edited {
  const { field, value } =
    deletion.kind === 'set' ? deletion : repeatRequestSetting(document.client, at)
  const request = {
    kind: 'note.set',
    ...nextHeader(document),
    at,
    field,
    value,
    merge: 'last',
  } as const
  const repeated = { ...document, pending: addRepeatedVersion(document.pending, request) }
  const dated = keepDate(document, ok(repeated), at)
  return dated.ok ? withMetadataEdits(dated.value, [deletion], at) : dated
}

function remainsOf(note: ReadNote): HistoryRemains {
  const names = namesOf(note)
  const formerNames = names.formerNames.filter((each) => !isPresentPath(names, each)).map(pathOf)
  return { formerNames, importedFrom: importedPathOf(note.origin) }
}

function importedPathOf(origin: Origin | null): string | null {
  if (origin === null) return null
  const { source } = origin.imported
  return pathOf({ folder: source === mirrorSource ? '' : source, name: origin.path })
}
