/** Records each change before it is made [AS1], and removes the records of what was deleted permanently [AS4]. */

import { isDeepStrictEqual } from 'node:util'
import { type NoteId, newEpoch } from '../../../src-shared/basics/ids.ts'
import { Lock } from '../../../src-shared/basics/lock.ts'
import { fail, ok } from '../../../src-shared/basics/outcome.ts'
import type { AssistantConnection } from '../../../src-shared/ipc/assistants.ts'
import type { Confirm, NoteChange } from '../../core/notes/writes/recorder.ts'
import { failWith, notNow, type Result } from '../../core/requests/errors.ts'
import { type Document, isPurged } from '../../logic/edits/document.ts'
import { cleanName } from '../../network/identity/name.ts'
import { DiskFailed } from '../../storage/disk/disk.ts'
import { type NoteRecord, type Step, stepOf, withoutUnmade, withStep } from './note-record.ts'
import type { AssistantsPorts, RecordedNotes } from './ports.ts'
import { type RecordKey, RecordStore } from './record-store.ts'
import { earlierUndo } from './undo-edit.ts'

export class Records {
  readonly #ports: AssistantsPorts
  /** Notes that have a record, but do not exist yet. */
  readonly #creating = new Set<NoteId>()
  #store: RecordStore | null = null
  readonly #lock = new Lock()

  constructor(ports: AssistantsPorts) {
    this.#ports = ports
  }

  inTurn<T>(work: (store: RecordStore) => Promise<T>): Promise<T> {
    return this.#lock.run(async () => {
      this.#store ??= await RecordStore.open(this.#ports.disk)
      return work(this.#store)
    })
  }

  /** Resolves after the turns that wait now. What they have staged is written then, all together. */
  settled(): Promise<void> {
    return this.#lock.run(() => this.#store?.flush())
  }

  /** For `work` that may stage a record. Resolves when that is durable. */
  async gathered<T extends { readonly written?: Promise<void> }>(
    work: (store: RecordStore) => Promise<T>,
  ): Promise<T> {
    const result = await this.inTurn(work)
    await Promise.all([result.written, this.settled()])
    return result
  }

  async record(connection: AssistantConnection, planned: NoteChange): Result<Confirm> {
    if (isPermanent(planned))
      return failWith('not-now', 'An assistant cannot delete anything permanently.')
    const step = stepOf(planned)
    if (step === null) return ok(async () => undefined)
    try {
      const { confirm } = await this.gathered((store) =>
        this.#add(store, connection, planned, step),
      )
      return confirm === undefined ? fail(tooManyChanges) : ok(confirm)
    } catch (error) {
      this.#creating.delete(planned.after.noteId)
      if (!(error instanceof DiskFailed)) throw error
      this.#ports.warn(error)
      return failWith('stopped', 'Couldn’t write to the disk. Nothing was changed.')
    }
  }

  async sweep(): Promise<void> {
    const notes = await this.#ports.member()
    await this.inTurn(async (store) => {
      const { keys } = store
      for (const key of keys) if (await this.#isErased(store, notes, key)) await store.remove(key)
      if (store.keys.length < keys.length) this.#ports.changed()
    })
  }

  /** Gives nothing if the connection is at a limit. */
  async #add(
    store: RecordStore,
    connection: AssistantConnection,
    planned: NoteChange,
    step: Step,
  ): Promise<{ readonly confirm?: Confirm; readonly written?: Promise<void> }> {
    const { clock, changed, warn } = this.#ports
    const key = { connection: connection.id, id: planned.after.noteId }
    const at = planned.after.pending.commands.at(-1)?.at ?? clock.wall()
    const stored = await store.read(key)
    const continues =
      stored !== null && planned.before !== null && earlierUndo(stored, planned.before) === null
    const base = continues
      ? withoutUnmade(stored, step.before)
      : this.#newRecord(connection, planned, at)
    const record = withStep(base, step, at)
    if (!(await store.makeRoom(key, record))) return {}
    const { written } = await store.stage(key, record)
    if (planned.before === null) this.#creating.add(key.id)

    const correct = async (made: Step | null): Promise<void> => {
      if ((await store.summary(key)) === null) return // erased meanwhile
      const corrected = made === null ? stored : withStep(base, made, at)
      await (corrected === null ? store.remove(key) : store.write(key, corrected))
    }
    const confirm: Confirm = async (change) => {
      this.#creating.delete(key.id)
      const made = change && stepOf(change)
      if (!isDeepStrictEqual(made, step)) await this.inTurn(() => correct(made)).catch(warn)
      changed()
    }
    return { confirm, written }
  }

  #newRecord(
    { client }: AssistantConnection,
    { before, after }: NoteChange,
    at: string,
  ): NoteRecord {
    return {
      token: newEpoch(this.#ports.random),
      client: cleanName(client),
      since: at,
      at,
      rev: after.pending.base,
      index: after.note?.index ?? 0,
      device: after.client,
      isCreated: before === null,
      undo: null,
      steps: [],
    }
  }

  async #isErased(store: RecordStore, notes: RecordedNotes, key: RecordKey): Promise<boolean> {
    const { id } = key
    const { state } = notes.machine
    if (notes.view.metadata(id) === null) {
      if (state.purged.has(id) || notes.documents.pending(id) !== null) return true
      // A note that never reached the group is deleted without a trace. Any other that is unknown may still arrive.
      return !this.#creating.has(id) && (await store.summary(key))?.rev === 0
    }
    const oldest = state.notes.get(id)?.historyStart?.rev
    if (oldest === undefined) return false
    const summary = await store.summary(key)
    return summary !== null && (summary.device !== notes.selfId || summary.rev < oldest)
  }
}

function isPermanent({ before, after }: NoteChange): boolean {
  const forgetting = (document: Document | null) =>
    document?.pending.commands.filter(({ kind }) => kind === 'note.forget').length ?? 0
  return isPurged(after) || forgetting(after) > forgetting(before)
}

const tooManyChanges = notNow(
  'This connection has made as many changes as can be taken back, so nothing was changed. Ask the user to review them and to reconnect.',
)
