/**
 * Keeps the edits in log entries that Raft replaces [E38]. Their authors nearly always send them again, but one that was put back from
 * a backup has forgotten them. What the group then lacks becomes parcels on this device.
 */
import { z } from 'zod'
import type { Clock } from '../../../../src-shared/basics/clock.ts'
import { type DeviceId, isNoteId, type NoteId } from '../../../../src-shared/basics/ids.ts'
import { ok } from '../../../../src-shared/basics/outcome.ts'
import { diff } from '../../../../src-shared/merging/diff.ts'
import type { Replica } from '../../../consensus/replica/replica.ts'
import type { ParcelList } from '../../../logic/edits/parcels/parcel.ts'
import { isTombstoned } from '../../../logic/replicated/members/table.ts'
import { copyState } from '../../../logic/replicated/state.ts'
import type { Peers } from '../../../network/transport/peer-requests.ts'
import type { History } from '../../../storage/history-files/history.ts'
import type { StateMachine } from '../../state/machine.ts'
import type { TextEviction } from '../../state/text-eviction.ts'
import { appliedIndexOf, decodeParcels, encodeParcels } from '../carrying/parcel-codec.ts'
import { type NoteSide, sideOf } from '../diverged/note-side.ts'
import type { Documents } from '../documents/documents.ts'
import { lackingEdits } from './lacking-edits.ts'
import {
  OverwrittenFile,
  type OverwrittenFilePorts,
  type OverwrittenNote,
} from './overwritten-file.ts'
import { editsIn } from './tail-edits.ts'

/** Answers with the ids of the notes that have pending edits. */
const pendingRequest = 'notes/pending'
const pendingSchema = z.array(z.string().refine(isNoteId))
const requestMs = 5_000
/** The pause after a round that left something undecided. It doubles each time. */
const retryMsMin = 500
const retryMsMax = 60_000

export interface OverwrittenEditsPorts extends OverwrittenFilePorts {
  readonly selfId: DeviceId
  readonly clock: Clock
  readonly peers: Peers
  readonly machine: Pick<StateMachine, 'state' | 'index'>
  readonly replica: Pick<Replica, 'logAfter'>
  readonly texts: Pick<TextEviction, 'note' | 'whole'>
  readonly history: Pick<History, 'frames'>
  readonly documents: Pick<Documents, 'pending' | 'withPending' | 'carried'>
  /** Tries to complete the note's history from the other members. */
  fetchHistory(id: NoteId): Promise<unknown>
  /** Resolves to true when this device has applied all that is committed; without a leader, all that its peers have. */
  catchUp(): Promise<boolean>
  /** Null: unknown, as without a leader. */
  isOnline(id: DeviceId): boolean | null
  /** This device takes edits, and has a leader or a peer to pass them to. */
  mayDecide(): boolean
}

/** The notes that have pending edits on a member. `away`: it cannot say. `unknown`: it may yet. */
type Pending = ReadonlySet<NoteId> | 'away' | 'unknown'

export class OverwrittenEdits {
  readonly #ports: OverwrittenEditsPorts
  readonly #file: OverwrittenFile
  #isDeciding = false
  #retryMs = retryMsMin
  #retryAt = Number.NEGATIVE_INFINITY

  constructor(ports: OverwrittenEditsPorts) {
    this.#ports = ports
    this.#file = new OverwrittenFile(ports)
    ports.peers.on(pendingRequest, z.null(), () =>
      ok(Array.from(ports.documents.withPending(), ({ noteId }) => noteId)),
    )
  }

  /** Resolves when the edits in the stored entries from index `first` on are durable outside the log. */
  async keep(first: number): Promise<void> {
    const { machine, replica, texts } = this.#ports
    const edits = await editsIn({
      state: copyState(machine.state),
      entries: replica.logAfter(machine.index),
      first,
      whole: (note) => texts.whole(note),
    })
    if (edits.length > 0) await this.#file.add(edits)
  }

  tick(): void {
    if (this.#file.isKnownEmpty || this.#isDeciding) return
    const { clock, log, mayDecide } = this.#ports
    if (!mayDecide()) this.#retryMs = retryMsMin
    if (!mayDecide() || clock.now() < this.#retryAt + this.#retryMs) return
    this.#isDeciding = true
    void this.#decideAll()
      .catch((error: unknown) => log.warn(`app: overwritten edits: ${String(error)}`))
      .finally(() => {
        this.#isDeciding = false
        this.#retryAt = clock.now()
        const doubled = Math.min(retryMsMax, 2 * this.#retryMs)
        this.#retryMs = this.#file.isKnownEmpty ? retryMsMin : doubled
      })
  }

  /** Before this device leaves its group: makes all that is undecided pending, so that it is taken along. */
  async bringAll(): Promise<void> {
    for (const item of await this.#file.read()) {
      const group = await this.#readNote(item.id)
      const list = decodeParcels(item, item.start)
      if (list === null || this.#ports.machine.state.purged.has(item.id)) continue
      await this.#carry(item.id, lackingEdits(list, group, item.index).list, group)
    }
  }

  /** The edits of a purged note are dropped in any case, so they need not wait for another device. */
  eraseDeleted(): Promise<void> {
    return this.#file.erase(({ id }) => this.#ports.machine.state.purged.has(id))
  }

  settled(): Promise<void> {
    return this.#file.settled()
  }

  /** The authors are asked before catching up, so whatever has left their outboxes is applied here. */
  async #decideAll(): Promise<void> {
    const { machine, catchUp, mayDecide } = this.#ports
    const items = await this.#file.read()
    if (items.length === 0) return
    const pending = await this.#askMembers()
    if (!(await catchUp())) return
    const decided = new Set<OverwrittenNote>()
    for (const item of items) {
      if (!mayDecide()) return
      if (machine.state.purged.has(item.id) || (await this.#decide(item, pending)))
        decided.add(item)
    }
    if (mayDecide()) await this.#file.remove(decided)
  }

  /** True: each of the edits is in the group, or durable in the outbox. */
  async #decide(item: OverwrittenNote, pending: ReadonlyMap<DeviceId, Pending>): Promise<boolean> {
    const { documents, fetchHistory, log, mayDecide } = this.#ports
    const { id, index } = item
    const stored = decodeParcels(item, item.start)
    if (stored === null) {
      log.error(`app: note ${id}: its overwritten edits cannot be read`)
      return true
    }
    await fetchHistory(id)
    const group = await this.#readNote(id)
    const { list, isCertain, isRecognizable } = lackingEdits(stored, group, index)
    if (list.parcels.length === 0) return true
    const isLeftToAuthor = (author: DeviceId): boolean => {
      const notes = pending.get(author)
      return notes === 'away' ? !isRecognizable : notes === 'unknown' || notes?.has(id) === true
    }
    if (!isCertain || documents.pending(id) !== null || !mayDecide()) return false
    if (list.parcels.some(({ command }) => isLeftToAuthor(command.client))) return false
    const isCarried = await this.#carry(id, list, group)
    if (isCarried) log.info(`app: note ${id}: carrying ${list.parcels.length} overwritten edits`)
    return isCarried
  }

  /** A phone or a removed device is not asked: its edits are only ever committed by others, as parcels. */
  async #askMembers(): Promise<ReadonlyMap<DeviceId, Pending>> {
    const { machine, selfId } = this.#ports
    const { members } = machine.state
    const others = [...members.keys()].filter((id) => id !== selfId && !isTombstoned(members, id))
    return new Map(await Promise.all(others.map(async (id) => [id, await this.#ask(id)] as const)))
  }

  async #ask(member: DeviceId): Promise<Pending> {
    const { peers, isOnline } = this.#ports
    if (!peers.online().includes(member)) return isOnline(member) === false ? 'away' : 'unknown'
    const response = await peers.request(member, pendingRequest, null, requestMs)
    if (!response.ok) return response.error.kind === 'rejected' ? 'away' : 'unknown'
    const ids = pendingSchema.safeParse(response.value).data
    return ids === undefined ? 'unknown' : new Set(ids)
  }

  async #readNote(id: NoteId): Promise<NoteSide | null> {
    const { texts, history } = this.#ports
    const note = await texts.note(id)
    return note === undefined ? null : sideOf(note, await history.frames(id))
  }

  /** False also if the note has changed since it was read. */
  async #carry(id: NoteId, list: ParcelList, group: NoteSide | null): Promise<boolean> {
    if (list.parcels.length === 0) return true
    const note = group?.note ?? null
    const start = [...diff(note?.body ?? '', list.start)]
    const shipment = { id, index: appliedIndexOf(note), start, parcels: encodeParcels(list) }
    return this.#ports.documents.carried.receive(shipment)
  }
}
