/** Carries out the requests to delete the versions before a pending one, once that is committed (logic/edits/forget-requests.ts). */

import type { DeviceId, NoteId } from '../../../src-shared/basics/ids.ts'
import { ok } from '../../../src-shared/basics/outcome.ts'
import { oldestRetainedRev } from '../../../src-shared/notes/replicated/forgetting.ts'
import type { Note } from '../../../src-shared/notes/replicated/note.ts'
import type { Log } from '../../consensus/replica/ports.ts'
import type { Documents } from '../../core/notes/documents/documents.ts'
import { withMetadataEdits } from '../../core/notes/writes/metadata-edit.ts'
import type { Edit } from '../../core/notes/writes/planned-edit.ts'
import type { Writes } from '../../core/notes/writes/writes.ts'
import { shownNoteOf } from '../../logic/edits/document.ts'
import { type ForgetRequest, forgetRequestsIn } from '../../logic/edits/forget-requests.ts'
import { requestedStart } from './forgotten-versions.ts'
import type { HistoryView } from './history-view.ts'

type NoteFields = Pick<Note, 'id' | 'fields'>

export interface ForgetterPorts {
  readonly selfId: DeviceId
  memberIds(): readonly DeviceId[]
  notes(): Iterable<NoteFields>
  note(id: NoteId): Promise<Note | undefined>
  readonly documents: Pick<Documents, 'pending'>
  readonly historyView: Pick<HistoryView, 'whole' | 'toForget'>
  writes(): Pick<Writes, 'editMetadata' | 'change'>
  readonly log: Log
}

/**
 * A request takes two steps: the `note.forget`, and after that is applied, the removal of the request. So it survives a crash, and a
 * refusal because of a conflict. Each change of the note, and each start, brings another attempt.
 */
export class Forgetter {
  readonly #ports: ForgetterPorts
  #queue: Promise<void> = Promise.resolve()
  readonly #due = new Set<NoteId>()

  constructor(ports: ForgetterPorts) {
    this.#ports = ports
  }

  /** Call at the start, and after a snapshot. */
  checkAll(): void {
    for (const note of this.#ports.notes()) this.check(note)
  }

  /** Call when the note or its pending commands have changed. Returns at once. */
  check(note: NoteFields | undefined): void {
    if (note === undefined || forgetRequestsIn(note.fields).length === 0) return
    if (this.#due.has(note.id)) return
    this.#due.add(note.id)
    this.#queue = this.#queue
      .then(() => this.#attempt(note.id))
      .catch((error: unknown) => {
        this.#ports.log.warn(`app: cannot delete older versions: ${String(error)}`)
      })
  }

  async #attempt(id: NoteId): Promise<void> {
    const { selfId, memberIds, documents, historyView, writes } = this.#ports
    this.#due.delete(id)
    const note = await this.#ports.note(id)
    // The device that has asked knows whether its later edits bring a conflict, which needs the older versions.
    const isOurs = ({ client }: ForgetRequest) => client === selfId || !memberIds().includes(client)
    const request = forgetRequestsIn(note?.fields).find(isOurs)
    if (request === undefined || documents.pending(id) !== null) return
    if (note?.conflicts.some(({ kind }) => kind === 'text')) return
    const history = await historyView.whole(id)
    if (history === null) return
    const before = requestedStart(history, request)
    if (before > oldestRetainedRev(history.note)) {
      const edit = await historyView.toForget(id, before)
      if (edit.ok) await writes().editMetadata(id, edit.value, { ms: 0 })
      return
    }
    // A device that joins brings the request with the note's creation, and the version that it names may still be on its way.
    const isLastWriter = history.note.seqs[selfId]?.index === history.note.index
    if (history.isComplete && (request.client === selfId || isLastWriter))
      await writes().change(id, removalOf(request), { ms: 0 })
  }
}

/** Leaves a newer request in the same field alone. */
function removalOf({ field, value }: ForgetRequest): Edit {
  return (document, at) =>
    shownNoteOf(document)?.fields[field] === value
      ? withMetadataEdits(document, [{ kind: 'set', field, value: null }], at)
      : ok(document)
}
