import type { Entry } from '../../../src-main/consensus/raft/entry.ts'
import { Documents } from '../../../src-main/core/notes/documents/documents.ts'
import { GroupContact } from '../../../src-main/core/notes/documents/group-contact.ts'
import type { LongMerges } from '../../../src-main/core/notes/documents/long-merges.ts'
import { ProposalGate } from '../../../src-main/core/notes/documents/proposal-gate.ts'
import { Proposer } from '../../../src-main/core/notes/documents/proposer.ts'
import { Writes } from '../../../src-main/core/notes/writes/writes.ts'
import { StateMachine } from '../../../src-main/core/state/machine.ts'
import { decodeEntry } from '../../../src-main/logic/replicated/command-codec.ts'
import { ConditionWaiter } from '../../../src-main/logic/scheduling/condition-waiter.ts'
import { noOffload, type Offload } from '../../../src-main/logic/scheduling/offload.ts'
import {
  type Outbox,
  type OutboxOpened,
  openOutbox,
} from '../../../src-main/storage/outbox/outbox.ts'
import { fail, ok } from '../../../src-shared/basics/outcome.ts'
import type { StepBatch } from '../../../src-shared/ipc/contract.ts'
import { ManualClock } from '../../network/transport/manual-clock.ts'
import { LyingDisk } from '../../support/lying-disk.ts'
import { seededRandom } from '../../support/seeded-random.ts'
import { value } from './devices.ts'

/** A group's log as one array: whatever is appended counts as committed. */
export class FakeLog {
  readonly entries: Entry[] = []

  add(data: Uint8Array): void {
    this.entries.push({ type: 'EntryNormal', term: 1, index: this.entries.length + 1, data })
  }
}

/** Each has dice of its own: no id is given twice. */
let incarnations = 0

/** One device's editing layer without a group: documents, proposer and a real outbox, on a simulated disk and clock. */
export class Desk {
  readonly clock = new ManualClock()
  readonly contact = new GroupContact(this.clock)
  /** Called for each applied command, also for those within a bundle. */
  onApplied: (applied) => void = () => undefined
  readonly machine: StateMachine
  readonly proposer: Proposer
  readonly documents: Documents
  readonly writes: Writes
  readonly disk: LyingDisk
  readonly conditions = new ConditionWaiter(this.clock)
  /** What left this device. */
  readonly sent: Uint8Array[] = []
  readonly steps: StepBatch[] = []
  readonly blocked: (string | null)[] = []
  readonly failures: unknown[] = []
  readonly gaveUp: string[] = []
  readonly notPurged: string[] = []
  /** False: nobody takes a proposal. */
  hasLeader = true
  /** False: it is cut off, whether or not it has noticed. */
  isInReach = true
  /** How far it has heard that the log is committed. */
  commitInSight = 0
  /** Null: long merges are made in one turn. */
  longMerges: LongMerges | null = null
  /** For the machine, the proposer and the writes. */
  offload = noOffload
  readonly outbox: Outbox

  private constructor(client: string, disk: LyingDisk, { outbox }: OutboxOpened) {
    this.disk = disk
    const desk = this
    const offload: Offload = {
      get lengthMin() {
        return desk.offload.lengthMin
      },
      run: (work, ...args) => this.offload.run(work, ...args),
      pause: noOffload.pause,
    }
    this.machine = new StateMachine(
      {
        applied: (applied, at) => {
          this.outbox.recordApplied({ index: at.index, term: at.term })
          this.documents.log.onApplied(applied)
          this.onApplied(applied)
        },
        settled: () => this.documents.log.finishBatch(),
        members: () => undefined,
        restored: () => this.documents.log.onRestored(),
        outdated: () => undefined,
      },
      offload,
    )
    this.outbox = outbox
    this.proposer = new Proposer({
      outbox,
      offload,
      clock: this.clock,
      propose: (entry) => {
        if (!this.hasLeader) return fail('no leader')
        this.sent.push(entry)
        return ok(undefined)
      },
      gate: new ProposalGate({
        state: () => this.machine.state,
        catchUp: async () => true,
        reachMajority: async () => this.isInReach,
        isContactProven: () => this.contact.isProven,
        isRenaming: () => false,
      }),
      isRemoved: () => false,
      parcelDelayMs: () => 0,
      blocked: (reason) => this.blocked.push(reason),
      failed: (error) => this.failures.push(error),
      idle: (open) => this.documents.release(open),
    })
    this.documents = new Documents(
      {
        client,
        state: () => this.machine.state,
        proposer: this.proposer,
        contact: this.contact,
        clock: this.clock,
        random: seededRandom(++incarnations),
        get longMerges() {
          return desk.longMerges
        },
        offload,
        load: () => null,
        history: async () => [],
        logProgress: () => ({ applied: this.machine.index, committed: this.commitInSight }),
        failed: (error) => this.failures.push(error),
        stepped: (steps) => this.steps.push(steps),
        changed: () => undefined,
        onEditRejected: (_id, reason) => this.gaveUp.push(reason),
        onPurgeWithdrawn: ({ id }) => this.notPurged.push(id),
      },
      0,
    )
    const { documents, clock } = this
    this.writes = new Writes({
      load: () => null,
      offload,
      documents,
      clock,
      writeBlocker: () => null,
    })
  }

  /** Its own log knows the group's to be agreed up to `known`, and its outbox may know more. */
  static async open(
    client: string,
    disk = new LyingDisk(),
    log = new FakeLog(),
    known = log.entries.length,
  ): Promise<Desk> {
    const opened = await openOutbox(disk, { dir: 'outbox' })
    if (!opened.ok) throw new Error(JSON.stringify(opened.error))
    const desk = new Desk(client, disk, opened.value)
    const committed = Math.max(known, opened.value.committed.index)
    if (committed > 0) await desk.machine.apply(log.entries.slice(0, committed))
    desk.documents.resume(opened.value.pending)
    desk.proposer.setMayPropose(true)
    desk.contact.setHasLeader(true)
    desk.clock.every(100, () => desk.contact.tick())
    return desk
  }

  /** What left since the last time, as commands. */
  drainSent(): object[] {
    return this.sent.splice(0).map((entry) => {
      const decoded = decodeEntry(entry)
      if (!decoded.ok) throw new Error('not an entry')
      return decoded.value.kind === 'part' ? decoded.value.part : decoded.value.command
    })
  }

  /** The group agrees to what this device sent. */
  async commit(log: FakeLog): Promise<void> {
    for (const entry of this.sent.splice(0)) log.add(entry)
    await this.learn(log)
  }

  async learn(log: FakeLog): Promise<void> {
    await this.machine.apply(log.entries.slice(this.machine.index))
    await turns()
  }
}

/** Runs the event loop until all work that needs no timer is done. */
export async function turns(): Promise<void> {
  for (let n = 0; n < 20; n += 1) await new Promise((resume) => setImmediate(resume))
}

/** A device with a note that its group of one has committed. */
export async function deskWithNote(
  body: string,
): Promise<{ desk: Desk; log: FakeLog; id: string }> {
  const desk = await Desk.open('1')
  const log = new FakeLog()
  const note = { title: null, body, tags: [], fields: {}, origin: null }
  const { id } = value(await desk.writes.create(note, { ms: 0 }))
  await turns()
  await desk.commit(log)
  return { desk, log, id }
}
