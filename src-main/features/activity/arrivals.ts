/** Collects what other devices did, as the log is applied. This is on the write path: it only fills maps. */

import type { DeviceId, NoteId } from '../../../src-shared/basics/ids.ts'
import type { FileRecord } from '../../../src-shared/files/file.ts'
import type { NoteKind } from '../../../src-shared/ipc/activity.ts'
import { isTrashRecord } from '../../../src-shared/notes/edited-in-trash.ts'
import type { HeldNote } from '../../../src-shared/notes/evicted-text.ts'
import type { NoteCommand } from '../../../src-shared/notes/replicated/command.ts'
import { hasMarks } from '../../core/attachments/data-notes/merge-marks.ts'
import { isRenameMarker } from '../../core/attachments/former-paths.ts'
import { authorIn } from '../../logic/edits/parcels/authors.ts'
import type { Stamp } from '../../logic/edits/parcels/parcel.ts'
import type { PendingNote } from '../../logic/edits/pending.ts'
import { unsealedOf } from '../../logic/edits/queue.ts'
import type { Applied } from '../../logic/replicated/apply-entry.ts'
import type { NotesState } from '../../logic/replicated/state.ts'
import { conflictCopiesSince, occurrenceOfCopy } from './conflict-copies.ts'
import type { Occurrence } from './event-list.ts'

export interface ArrivalParts {
  readonly selfId: DeviceId
  readonly machine: { readonly index: number; readonly state: NotesState }
  readonly documents: { get(id: NoteId): { readonly pending: PendingNote } | undefined }
}

interface Batch {
  readonly kind: NoteKind | 'attachments'
  readonly device: DeviceId | null
  /** The last log index for each note, or for each attachment. */
  readonly indexes: Map<string, number>
}

const kindsOfCommands: Partial<Record<NoteCommand['kind'], NoteKind>> = {
  'note.trash': 'trashed',
  'note.purge': 'deleted',
  'note.forget': 'versions-deleted',
}

/** Begins at the present index, so that the entries which a start has replayed are not reported. */
export class Arrivals {
  readonly #parts: ArrivalParts
  readonly #batches = new Map<string, Batch>()
  /** The conflict copies that replacements have left, by their log index. */
  readonly #conflictCopies = new Map<number, FileRecord>()
  #index: number

  constructor(parts: ArrivalParts) {
    this.#parts = parts
    this.#index = parts.machine.index
  }

  get isEmpty(): boolean {
    return this.#batches.size === 0 && this.#conflictCopies.size === 0
  }

  /** Collects the conflict copies that this membership may not have reported: those made during its join or its start, or just before a crash. */
  recallCopies(): void {
    const { selfId, machine } = this.#parts
    this.#collectCopiesSince(machine.state.members.get(selfId)?.addedAt ?? machine.index)
  }

  /** Call before the pending edits are merged with the entry. A bundle's command has an earlier index than the entry that applies it. */
  onApplied(applied: Applied, commandIndex: number): void {
    const { index } = this.#parts.machine
    this.#index = index
    const { selfId } = this.#parts
    if (applied.kind === 'files' && applied.result.kind === 'applied') {
      const { command, result } = applied
      if (command.kind === 'files.mark') return
      const [, former] = result.changed
      if (command.kind === 'files.replace' && former?.state === 'active')
        this.#conflictCopies.set(index, former)
      const author = this.#authorOf(command)
      if (author === selfId) return
      const added = result.changed.filter((file) => !isRenameMarker(file))
      const count = command.kind === 'files.add' ? added.length : 1
      for (let n = 0; n < count; n++) this.#add('attachments', author, `${index} ${n}`, index)
    }
    if (applied.kind !== 'note' || applied.result.kind !== 'applied') return
    const { command, note } = applied
    const { noteId } = command
    const client = this.#authorOf(command)
    if (note !== null && note.index !== commandIndex) return // it changed nothing
    if (isTrashRecord(command)) return
    // A converted canvas or view spec was reported when it arrived as a file.
    if (command.kind === 'note.create' && hasMarks(note?.fields ?? {})) return
    if (client !== selfId) {
      this.#add(kindsOfCommands[command.kind] ?? 'arrived', client, noteId, index)
      if (
        note !== null &&
        isTextEdit(command) &&
        this.#hasTextToMerge(note, { client, at: command.at })
      )
        this.#add('merged', client, noteId, index)
    }
    if (note?.conflicts.at(-1)?.index === commandIndex) this.#add('conflict', null, noteId, index)
  }

  /** A snapshot has replaced the state. Its notes still tell who changed them since. Call before the pending edits are merged. */
  onRestored(): void {
    const { selfId, machine } = this.#parts
    const since = this.#index
    this.#index = machine.index
    this.#collectCopiesSince(since)
    for (const note of machine.state.notes.values()) {
      if (note.index <= since) continue
      for (const [id, { index, at }] of Object.entries(note.seqs)) {
        if (index <= since) continue
        const client = this.#authorOf({ client: id, at })
        if (client === selfId) continue
        this.#add('arrived', client, note.id, index)
        if (this.#hasTextToMerge(note, { client, at })) this.#add('merged', client, note.id, index)
      }
      const conflictIndex = note.conflicts.at(-1)?.index ?? 0
      if (conflictIndex > since) this.#add('conflict', null, note.id, conflictIndex)
    }
    for (const { id, index, client } of machine.state.purged.values())
      if (index > since && client !== selfId) this.#add('deleted', client, id, index)
  }

  /** Empties the collection. Entries up to `reportedIndex` are left out: after a crash, they may be applied a second time. */
  take(reportedIndex: number): Occurrence[] {
    const position = { member: this.#parts.selfId, index: this.#index }
    const batches = [...this.#batches.values()]
    this.#batches.clear()
    const copies = [...this.#conflictCopies]
      .filter(([index]) => index > reportedIndex)
      .map(([, copy]) => ({ ...occurrenceOfCopy(copy), position }))
    this.#conflictCopies.clear()
    const arrived = batches.flatMap(({ kind, device, indexes }): Occurrence[] => {
      const ids = [...indexes].filter(([, index]) => index > reportedIndex).map(([id]) => id)
      if (ids.length === 0) return []
      return [
        {
          kind,
          device,
          position,
          ...(kind === 'attachments' ? { count: ids.length } : { notes: ids }),
        },
      ]
    })
    return [...arrived, ...copies]
  }

  #collectCopiesSince(index: number): void {
    for (const copy of conflictCopiesSince(this.#parts.machine.state.files, index))
      this.#conflictCopies.set(copy.changedAt, copy)
  }

  #authorOf(stamp: Pick<Stamp, 'client' | 'at'>): DeviceId {
    return authorIn(this.#parts.machine.state.members)(stamp)
  }

  #hasTextToMerge({ id, rev, seqs }: HeldNote, edit: Pick<Stamp, 'client' | 'at'>): boolean {
    const { documents, selfId } = this.#parts
    const pending = documents.get(id)?.pending
    if (pending === undefined || rev <= pending.base) return false
    const sealed = pending.carried?.parcels.map(({ command }) => command) ?? []
    // A parcel was merged when it came.
    if (sealed.some(({ client, at }) => client === edit.client && at === edit.at)) return false
    const own = [...sealed.filter(({ client }) => client === selfId), ...unsealedOf(pending)]
    // A document still lists the commands that were applied earlier in this batch.
    const appliedSeq = seqs[selfId]?.seq ?? 0
    return own.some((command) => isTextEdit(command) && command.seq > appliedSeq)
  }

  #add(kind: Batch['kind'], device: DeviceId | null, id: string, index: number): void {
    const key = `${kind} ${device}`
    const batch = this.#batches.get(key) ?? { kind, device, indexes: new Map() }
    this.#batches.set(key, batch)
    batch.indexes.set(id, index)
  }
}

function isTextEdit({ kind }: NoteCommand): boolean {
  return kind === 'note.change' || kind === 'note.create'
}
