/** Lists the connections, shows what they changed, and takes that back. */

import { crc32 } from 'node:zlib'
import { pushTo } from '../../../src-shared/basics/collections.ts'
import { compareCodeUnits } from '../../../src-shared/basics/compare.ts'
import { dataKindOf } from '../../../src-shared/basics/data-kind.ts'
import type { NoteId } from '../../../src-shared/basics/ids.ts'
import { fail, ok } from '../../../src-shared/basics/outcome.ts'
import { userError } from '../../../src-shared/i18n/fields.ts'
import { message } from '../../../src-shared/i18n/message.ts'
import { type ActivityEvent, activityNotesMax } from '../../../src-shared/ipc/activity.ts'
import {
  type ChangedNote,
  type ConnectionChanges,
  isReplacement,
  type NoteDifference,
  type NoteSide,
  type UndoneChanges,
  type UndoResult,
} from '../../../src-shared/ipc/assistants.ts'
import type { NameTable } from '../../../src-shared/links/name-table.ts'
import { isSamePath, type NoteNames } from '../../../src-shared/links/note-names.ts'
import { fieldsIn } from '../../../src-shared/notes/fields.ts'
import { displayTitleOf } from '../../../src-shared/notes/title.ts'
import type { Edit } from '../../core/notes/writes/planned-edit.ts'
import { type ApiError, noSuchNote, type Result } from '../../core/requests/errors.ts'
import type { Wait } from '../../core/requests/wait.ts'
import type { Content } from '../../core/undoing/contents.ts'
import { revertInPlace, revertInTurn } from '../../core/undoing/reverted-texts.ts'
import { rewritesIn } from '../../logic/edits/rewrites/records.ts'
import { offloadFor } from '../../logic/scheduling/offload.ts'
import { type NoteRecord, runsOf } from './note-record.ts'
import type { AssistantsPorts, RecordedNotes } from './ports.ts'
import type { RecordKey, Summary } from './record-store.ts'
import { Records } from './records.ts'
import { lengthOf, textChangesOf, undoEdit, withoutRuns } from './undo-edit.ts'
import { setsFields } from './unseen-edits.ts'

/** Notes that are taken back at a time. They share their writes to the outbox. */
const batchSize = 64
/** Above the ids of the activity log's own events. */
const eventIdMin = 2 ** 32

interface UndoRequest {
  /** An id, or `latest` for the latest assistant. */
  readonly connection: string
  /** Absent: all. */
  readonly notes?: readonly NoteId[] | undefined
}

export class Review {
  readonly records: Records
  readonly #ports: AssistantsPorts

  constructor(ports: AssistantsPorts) {
    this.#ports = ports
    this.records = new Records(ports)
  }

  /** The latest change first. */
  async list(): Promise<readonly ConnectionChanges[]> {
    await this.records.sweep()
    const { view } = await this.#ports.member()
    const byConnection = new Map<string, Summary[]>()
    for (const summary of await this.records.inTurn((store) => store.summaries()))
      if (view.metadata(summary.id) !== null) pushTo(byConnection, summary.connection, summary)
    return Array.from(byConnection, ([id, summaries]) => {
      const { client, at } = summaries[0] as Summary
      summaries.sort((a, b) => compareCodeUnits(a.since, b.since))
      const notes = summaries.map(({ id, isCreated, undo }) => ({
        id,
        title: view.summary(id)?.title ?? '',
        isCreated,
        undo,
      }))
      return { id, client, since: summaries[0]?.since ?? at, at, notes }
    })
  }

  async events(): Promise<readonly ActivityEvent[]> {
    return (await this.list()).map(({ id, client, since, at, notes }) => ({
      id: eventIdMin + crc32(id),
      kind: isReplacement({ id }) ? 'replaced' : 'assistant',
      since,
      at,
      device: null,
      reason: null,
      count: notes.length,
      notes: notes.slice(0, activityNotesMax).map((note) => note.id),
      assistant: { id, client },
    }))
  }

  async difference(key: RecordKey): Result<NoteDifference> {
    await this.records.sweep()
    const { view, offload } = await this.#ports.member()
    const record = await this.records.inTurn((store) => store.read(key))
    const note = view.metadata(key.id)
    const runs = record === null ? [] : runsOf(record)
    const after = runs.at(-1)?.after
    if (after === undefined || note === null) return fail(noChanges)
    const sideOf = (content: Content): NoteSide => {
      const { title, text, tags, trashed } = content
      const shown = displayTitleOf({ title, origin: note.origin, fields: note.fields }, text)
      return { title: shown, text, tags, trashed, ...fieldsIn(content) }
    }
    if (record?.isCreated) return ok({ before: null, after: sideOf(after) })
    const reverted = await offloadFor(offload, lengthOf(runs)).run(
      revertInTurn,
      textChangesOf(runs),
      after.text,
      rewritesIn(note.fields),
      dataKindOf(note.fields),
    )
    return ok({ before: sideOf(withoutRuns(after, runs, reverted)), after: sideOf(after) })
  }

  /** Fails with the first error, after it has tried every note. */
  async undo(request: UndoRequest, wait: Wait): Result<UndoneChanges> {
    const member = await this.#ports.member()
    // A rename that a kill has interrupted is still adding to the records.
    await member.links.settled()
    const all = await this.list()
    const found = all.find((each) =>
      request.connection === 'latest' ? !isReplacement(each) : each.id === request.connection,
    )
    if (found === undefined) return fail(noChanges)
    const standing = found.notes.filter(({ undo }) => undo === null)
    const wanted = request.notes && new Set(request.notes)
    const chosen = standing.filter(({ id }) => wanted?.has(id) ?? true)
    const isAlone = chosen.length < standing.length
    const { index, keeper } = member.links
    await index.waitForNames()
    const paths = new Map(chosen.map(({ id }) => [id, index.names.get(id)]))
    const notes: ChangedNote[] = []
    const errors: ApiError[] = []
    await keeper.undoing([...paths.keys()], async () => {
      for (let from = 0; from < chosen.length; from += batchSize) {
        const batch = chosen.slice(from, from + batchSize).map(async (note) => ({
          note,
          result: await this.#undoNote(member, { connection: found.id, id: note.id }, isAlone),
        }))
        for (const { note, result } of await Promise.all(batch)) {
          const title = member.view.summary(note.id)?.title ?? note.title
          if (result.ok) notes.push({ ...note, title, undo: result.value })
          else if (result.error.kind !== 'not-found') errors.push(result.error)
        }
      }
    })
    // Only now, because two notes may have swapped their names.
    await index.waitForNames()
    for (const [at, note] of notes.entries()) {
      if (!isNameTaken(index.names, paths.get(note.id), found.since)) continue
      notes[at] = { ...note, undo: 'conflict' }
      const key = { connection: found.id, id: note.id }
      await this.#mark(key, await this.records.inTurn((store) => store.read(key)), 'conflict')
    }
    this.#ports.changed()
    if (errors[0] !== undefined) return fail(errors[0])
    // An empty edit waits for the note's pending ones.
    if (wait.ms > 0) await Promise.all(notes.map(({ id }) => member.writes().change(id, ok, wait)))
    return ok({ id: found.id, client: found.client, notes })
  }

  async #undoNote(member: RecordedNotes, key: RecordKey, isAlone: boolean): Result<UndoResult> {
    let record = null as NoteRecord | null
    let undo: Edit | undefined
    let result: UndoResult = 'undone'
    const report = (reported: UndoResult): void => {
      result = reported
    }
    const prepare = async (): Promise<void> => {
      record = await this.records.inTurn((store) => store.read(key))
      const renames = member.renames.recent
      const needsHistory = record !== null && (setsFields(record) || renames.length > 0)
      const history = needsHistory ? await member.history.frames(key.id) : []
      const revert = isReplacement({ id: key.connection }) ? revertInPlace : revertInTurn
      const options = { offload: member.offload, revert, isAlone, history, renames, report }
      undo = record === null ? () => fail(noSuchNote) : undoEdit(record, options)
    }
    // The record is read in the note's turn, so that the connection adds no step before the undo.
    const edit: Edit = (document, at) => undo?.(document, at) ?? prepare()
    const written = await member.writes().change(key.id, edit, { ms: 0 })
    if (!written.ok) return written
    await this.#mark(key, record, result)
    return ok(result)
  }

  async #mark(key: RecordKey, record: NoteRecord | null, undo: UndoResult): Promise<void> {
    const marking = this.records.gathered<{ written?: Promise<void> }>(async (store) =>
      record && record.token === (await store.summary(key))?.token
        ? store.stage(key, { ...record, undo })
        : {},
    )
    await marking.catch(this.#ports.warn)
  }
}

/** Whether the undo has given the note a path that another note has got since that time. `before`: its names before the undo. */
function isNameTaken(names: NameTable, before: NoteNames | undefined, since: string): boolean {
  const now = before && names.get(before.id)
  if (before === undefined || now === undefined || isSamePath(before, now)) return false
  return names.at(now, now.ending).some((other) => other.id !== now.id && other.since >= since)
}

const noChanges: ApiError = userError(
  'not-found',
  message('assistants.no-record', 'No changes by an assistant were found on this device.'),
)
