/** Reads the intact part of damaged data, and lists what is lost. [K7] */

import { dataKindField } from '../../../src-shared/basics/data-kind.ts'
import type { NoteId } from '../../../src-shared/basics/ids.ts'
import { readCanvas } from '../../../src-shared/canvas/canvas.ts'
import type { MissingPart } from '../../../src-shared/ipc/backups.ts'
import type { NoteCommand } from '../../../src-shared/notes/replicated/command.ts'
import { withField } from '../../../src-shared/notes/replicated/field-map.ts'
import { pendingCreation } from '../../logic/edits/creation.ts'
import type { PendingNote } from '../../logic/edits/pending.ts'
import { withCommands } from '../../logic/edits/queue.ts'
import { type ShownNote, withPendingCommands } from '../../logic/edits/shown-note.ts'
import { sha256 } from '../../storage/contents/content-file.ts'
import { headerBytes } from '../../storage/history-files/frames.ts'
import { beginning, walkFrames } from '../../storage/history-files/walk.ts'
import { dataFile } from './data-file.ts'
import { checksumError } from './errors.ts'
import { type BackedUpState, readState } from './read-state.ts'
import { contentHashOf, type IndexEntry } from './record-index.ts'
import { type DataRecord, decodeRecord, type ReadData, type RecordWithOffset } from './records.ts'

export interface Salvaged extends BackedUpState {
  readonly missing: readonly MissingPart[]
  records(): AsyncIterable<RecordWithOffset>
}

type Entries = Partial<Record<DataRecord['kind'], IndexEntry>>

export async function salvage(entries: readonly IndexEntry[], read: ReadData): Promise<Salvaged> {
  const recordAt = async (entry: IndexEntry | undefined): Promise<DataRecord | null> => {
    if (entry === undefined) return null
    const { kind, from, length, hash, copy } = entry
    const bytes = copy === undefined ? await read(from, from + length) : Buffer.from(copy, 'base64')
    return sha256(bytes) === hash ? decodeRecord(kind, bytes) : null
  }
  const lost = new Set<IndexEntry | undefined>()
  const byNote = new Map<NoteId, Entries>()
  for (const entry of entries) {
    if ((await recordAt(entry)) === null) lost.add(entry)
    if (entry.id !== undefined)
      byNote.set(entry.id, { ...byNote.get(entry.id), [entry.kind]: entry })
  }
  async function* records(): AsyncGenerator<RecordWithOffset> {
    for (const entry of entries) {
      // What belongs to a lost record is of use only for rebuilding its note.
      if (lost.has(entry) || lost.has(byNote.get(entry.id ?? '')?.state)) continue
      const record = await recordAt(entry)
      if (record === null) throw checksumError(dataFile)
      yield [record, entry.from]
    }
  }
  const intact = await readState(records(), false)
  const missing = [] as MissingPart[]
  const rebuilt = [] as PendingNote[]
  for (const [id, { state, pending, history }] of byNote) {
    const name = state?.title ?? pending?.title ?? ''
    const report = (kind: MissingPart['kind']) => missing.push({ kind, id, name })
    if (state === undefined || !lost.has(state)) {
      if (lost.has(pending)) report(state === undefined ? 'note' : 'edits')
      if (lost.has(history)) report('history')
      continue
    }
    const commands = commandsOf(id, await recordAt(history), state)
    const edits = await recordAt(pending)
    const shown = replayedNote(id, commands, edits?.kind === 'pending' ? edits.pending : null)
    if (shown === null) report('note')
    if (shown === null || shown.purged) continue
    rebuilt.push(creationOf(id, commands === null ? withGuessedKind(shown, name) : shown))
    if (commands === null) report('details')
    if (lost.has(pending)) report('edits')
    report('history')
  }
  return { ...intact, pending: [...intact.pending, ...rebuilt], missing, records }
}

/** The commands in a history, if they give exactly the content that the lost record had. */
function commandsOf(
  id: NoteId,
  history: DataRecord | null,
  lost: IndexEntry,
): readonly NoteCommand[] | null {
  if (history?.kind !== 'history' || !history.isComplete) return null
  const { frames } = walkFrames(beginning, history.bytes.subarray(headerBytes))
  const commands = frames.flatMap((frame) => (frame.kind === 'step' ? [frame.command] : []))
  const shown = replayedNote(id, commands, null)
  return shown !== null && contentHashOf(shown) === lost.contentHash ? commands : null
}

/** Pending edits carry the text that they are based on, but nothing else of the note. */
function replayedNote(
  noteId: NoteId,
  commands: readonly NoteCommand[] | null,
  pending: PendingNote | null,
): ShownNote | null {
  const edited = withPendingCommands(null, pending)
  if (commands === null) return edited
  const replay = (all: readonly NoteCommand[], text: string | null) =>
    withPendingCommands(null, { noteId, base: 0, baseText: '', sentCount: 0, commands: all }, text)
  if (pending === null || edited === null) return replay(commands, null)
  const shown = replay([...commands, ...pending.commands], edited.text)
  return shown && { ...shown, text: edited.text }
}

/** The field that marks a canvas is lost with the other details, but its text is unmistakable. */
function withGuessedKind(shown: ShownNote, title: string): ShownNote {
  if (!readCanvas(shown.text)?.nodes.length) return shown
  const fields = withField(shown.fields, { field: dataKindField, value: 'canvas' })
  return { ...shown, title: shown.title ?? (title || null), fields }
}

/** The note comes back like one that was written offline. The restore gives the commands their device. */
function creationOf(noteId: NoteId, shown: ShownNote): PendingNote {
  const { title, text: body, tags, fields, origin, createdAt, updatedAt: at } = shown
  const head = { noteId, client: '0', seq: 1, at }
  const content = { title, body, tags, fields, origin, createdAt }
  const creation = pendingCreation({ kind: 'note.create', ...head, ...content })
  const trashing = shown.trashed ? [{ kind: 'note.trash', ...head } as const] : []
  return withCommands(creation, [...creation.commands, ...trashing], 1)
}
