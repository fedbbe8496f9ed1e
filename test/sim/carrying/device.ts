import { Carrier } from '../../../src-main/core/notes/carrying/carrier.ts'
import { parcelDelayOf } from '../../../src-main/core/notes/carrying/carrier-rules.ts'
import { Documents } from '../../../src-main/core/notes/documents/documents.ts'
import { GroupContact } from '../../../src-main/core/notes/documents/group-contact.ts'
import { longMerges } from '../../../src-main/core/notes/documents/long-merges.ts'
import { ProposalGate } from '../../../src-main/core/notes/documents/proposal-gate.ts'
import { Proposer } from '../../../src-main/core/notes/documents/proposer.ts'
import { Writes } from '../../../src-main/core/notes/writes/writes.ts'
import { shownNoteOf } from '../../../src-main/logic/edits/document.ts'
import { isTombstoned } from '../../../src-main/logic/replicated/members/table.ts'
import { loadedNote, type NotesState } from '../../../src-main/logic/replicated/state.ts'
import { noOffload, type Offload } from '../../../src-main/logic/scheduling/offload.ts'
import { Peers } from '../../../src-main/network/transport/peer-requests.ts'
import { openOutbox } from '../../../src-main/storage/outbox/outbox.ts'
import type { Clock } from '../../../src-shared/basics/clock.ts'
import { fail, ok } from '../../../src-shared/basics/outcome.ts'
import { splice } from '../../../src-shared/notes/replicated/splice.ts'
import { ManualClock } from '../../network/transport/manual-clock.ts'
import type { LyingDisk } from '../../support/lying-disk.ts'
import { seededRandom } from '../../support/seeded-random.ts'
import type { GroupLog } from './group-log.ts'

export interface Surroundings {
  readonly log: GroupLog
  /** Never the same twice, so that it identifies an edit. */
  wall(): string
  online(id: string): readonly string[]
  request: (from: string) => Peers['request']
  propose(entry: Uint8Array): void
  failed(error: unknown): void
}

/** Copies, as a thread does, and takes a few turns. */
const thread: Offload = {
  ...noOffload,
  run: async (work, ...args) => {
    for (let turn = 0; turn < 30; turn++) await null
    return structuredClone(work(...structuredClone(args)))
  },
}

/** One run of a device: the app's own documents, proposer, carrier and outbox. Its log is the group's, up to `applied`. */
export class Device {
  readonly id: string
  readonly disk: LyingDisk
  readonly world: Surroundings
  readonly outbox
  readonly #time = new ManualClock()
  readonly contact = new GroupContact(this.#time)
  readonly peers: Peers
  readonly proposer: Proposer
  readonly documents: Documents
  readonly writes: Writes
  readonly carrier: Carrier | null
  /** What the window shows of each note that it has open, from the steps alone. */
  readonly screens = new Map<string, string>()
  state: NotesState
  applied: number
  hasLeader = false
  isStopped = false
  /** The power has failed during a write; the device is about to start again. */
  isCut = false

  private constructor(
    id: string,
    disk: LyingDisk,
    world: Surroundings,
    outbox,
    { applied, carries }: { applied: number; carries: boolean },
  ) {
    this.id = id
    this.disk = disk
    this.world = world
    this.outbox = outbox
    this.applied = applied
    this.state = world.log.stateAt(applied)
    const time = this.#time
    const clock: Clock = {
      now: () => time.now(),
      wall: world.wall,
      after: (ms, call) => time.after(ms, call),
      every: (ms, call) => time.every(ms, call),
    }
    const state = () => this.state
    const isRemoved = (other: string) => isTombstoned(this.state.members, other)
    const failed = (error: unknown) => this.isStopped || this.isCut || world.failed(error)
    const online = () => (this.isStopped ? [] : world.online(id))
    this.peers = new Peers({ online, request: world.request(id) })
    this.proposer = new Proposer({
      outbox,
      clock,
      isRemoved,
      failed,
      offload: noOffload,
      propose: (entry) => ok(void (this.hasLeader && !this.isCut && world.propose(entry))),
      gate: new ProposalGate({
        state,
        catchUp: async () => true,
        reachMajority: async () => true,
        isContactProven: () => true,
        isRenaming: () => false,
      }),
      parcelDelayMs: (carried) => parcelDelayOf(id, online(), carried),
      blocked: () => undefined,
      idle: (open) => this.documents.release(open),
    })
    const { proposer, contact, peers } = this
    this.documents = new Documents(
      {
        client: id,
        state,
        proposer,
        contact,
        clock,
        failed,
        offload: thread,
        random: seededRandom(1),
        longMerges: longMerges(thread),
        load: () => null,
        history: async (noteId) => world.log.historyOf(noteId, this.applied),
        stepped: ({ id: noteId, steps }) => {
          const shown = this.screens.get(noteId) ?? ''
          this.screens.set(
            noteId,
            steps.reduce((text, { changes }) => splice(text, changes), shown),
          )
        },
        changed: () => undefined,
        onEditRejected: () => undefined,
        onPurgeWithdrawn: () => undefined,
      },
      0,
    )
    const { documents } = this
    const writeBlocker = () => null
    this.writes = new Writes({
      documents,
      clock,
      writeBlocker,
      offload: noOffload,
      load: () => null,
    })
    this.carrier = !carries
      ? null
      : new Carrier({
          clock,
          peers,
          isRemoved,
          failed,
          notes: documents.carried,
          pending: () => proposer.pending,
          isCutOff: () => contact.isCutOff,
          mayWrite: () => !isRemoved(id),
          arrived: () => undefined,
        })
  }

  /** `known`: how far its log knows the group's to be committed. The outbox may know more [O3]. `carries`: it takes parcels. */
  static async start(
    id: string,
    disk: LyingDisk,
    world: Surroundings,
    { known, carries }: { known: number; carries: boolean },
  ): Promise<Device> {
    const opened = await openOutbox(disk, { dir: 'outbox', isSynced: true })
    if (!opened.ok) throw new Error(JSON.stringify(opened.error))
    const { outbox, committed, pending } = opened.value
    const applied = Math.max(known, committed.index)
    const device = new Device(id, disk, world, outbox, { applied, carries })
    device.documents.resume(pending)
    return device
  }

  /** Answers as the network would deliver it. */
  async answer(from: string, name: string, body: unknown) {
    const copy = <T>(value: T): T => JSON.parse(JSON.stringify(value))
    const reply = await this.peers.handleFromPeer(from, name, copy(body))
    return reply.ok ? copy(reply) : fail({ kind: 'rejected', error: reply.error })
  }

  tick(ms: number): void {
    this.#time.advance(ms)
    this.contact.tick()
    this.proposer.tick()
    this.carrier?.tick()
  }

  setHasLeader(hasLeader: boolean): void {
    if (hasLeader === this.hasLeader) return
    this.hasLeader = hasLeader
    this.contact.setHasLeader(hasLeader)
    this.proposer.setMayPropose(hasLeader)
  }

  /** Applies the group's entries up to `index` as one batch. */
  learn(index: number): void {
    while (this.applied < index) {
      const reported = this.world.log.applyTo(this.state, ++this.applied)
      this.outbox.recordApplied({ index: this.applied, term: 1 })
      for (const applied of reported) this.documents.log.onApplied(applied)
    }
    this.documents.log.finishBatch()
    if (isTombstoned(this.state.members, this.id)) this.proposer.stop()
  }

  install(index: number): void {
    this.state = this.world.log.stateAt(index)
    this.applied = index
    this.documents.log.onRestored()
    if (isTombstoned(this.state.members, this.id)) this.proposer.stop()
  }

  get noteIds(): string[] {
    const ids = [...this.state.notes.keys()]
    for (const { noteId } of this.documents.pendingCreations()) ids.push(noteId)
    return [...new Set(ids)].filter((id) => this.textOf(id) !== null)
  }

  /** Null: this device shows no such note. */
  textOf(noteId: string): string | null {
    const document = this.documents.pending(noteId)
    if (document === null) return loadedNote(this.state, noteId)?.body ?? null
    return shownNoteOf(document)?.purged === false ? document.text : null
  }

  /** Opens the note in the window, unless it is open. */
  open(noteId: string) {
    const document = this.documents.openFor(noteId, 'window')
    if (document !== null && !this.screens.has(noteId)) this.screens.set(noteId, document.text)
    return document
  }

  close(noteId: string): void {
    this.screens.delete(noteId)
    this.documents.closeFor(noteId, 'window')
  }

  stop(): void {
    this.isStopped = true
    this.hasLeader = false
    this.proposer.stop()
  }
}
