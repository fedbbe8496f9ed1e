import type { DeviceId, NoteId } from '../../../src-shared/basics/ids.ts'
import type { AssistantConnection } from '../../../src-shared/ipc/assistants.ts'
import type { WindowId } from '../../../src-shared/ipc/contract.ts'
import { isDifference } from '../../core/cluster/failure.ts'
import type { LinkKeeper } from '../../core/link-keeping/link-keeper.ts'
import type { NoteAccess } from '../../core/note-files/note-outlines.ts'
import { Carrier } from '../../core/notes/carrying/carrier.ts'
import { parcelDelayOf } from '../../core/notes/carrying/carrier-rules.ts'
import { Documents } from '../../core/notes/documents/documents.ts'
import { KeptNotes } from '../../core/notes/documents/kept-notes.ts'
import { longMerges } from '../../core/notes/documents/long-merges.ts'
import type { DocumentsPorts } from '../../core/notes/documents/open-notes.ts'
import { PresenceExchange } from '../../core/notes/documents/presence.ts'
import { ProposalGate } from '../../core/notes/documents/proposal-gate.ts'
import { Proposer } from '../../core/notes/documents/proposer.ts'
import { BulkRenames, type RenamesPorts } from '../../core/notes/renaming/bulk-renames.ts'
import { serveUnlogged } from '../../core/notes/renaming/rename-feed.ts'
import { Writes, type WritesPorts } from '../../core/notes/writes/writes.ts'
import { StateSaver } from '../../core/state/state-saver.ts'
import { TextEviction } from '../../core/state/text-eviction.ts'
import { currentMembers, isTombstoned } from '../../logic/replicated/members/table.ts'
import type { ReplicationParts } from './replication-parts.ts'

/** The parts that hold this device's edits, and propose them to the group. */
export type NoteParts = Readonly<ReturnType<typeof createNoteParts>>

/** None is called before the membership is complete. */
export interface NoteListeners
  extends Required<Pick<WritesPorts, 'amend' | 'revisionOf' | 'checkWithin'>> {
  keeper(): LinkKeeper
  otherNames: RenamesPorts['otherNames']
  /** A note's pending edits have changed. */
  edited(id: NoteId): void
  halt(error: unknown): void
  readonly history: DocumentsPorts['history']
}

/** How long one attempt to catch up waits for a majority, in ticks. */
export const catchUpTicks = 30

export function createNoteParts(
  parts: ReplicationParts,
  { edited, halt, history, keeper, otherNames, ...hooks }: NoteListeners,
) {
  const { options, files, machine, self, selfId, replica, peers, conditions } = parts
  const { identity, disk, clock, random, log, offload, events, recorder } = options
  const host = { disk, clock, random, log, offload }
  const state = () => machine.state
  const writeBlocker = () => self.writeBlocker()
  const proposalBlocker = () => self.proposalBlocker()
  const isClosed = () => self.isClosed
  const catchUp = async () => (await replica.read(catchUpTicks)).ok
  const isRemoved = (id: DeviceId) => isTombstoned(machine.state.members, id)
  const logFailure = (error: unknown) => log.warn(`app: carrying edits: ${String(error)}`)
  const proposer: Proposer = new Proposer({
    ...host,
    outbox: files.outbox,
    isRemoved,
    failed: halt,
    parcelDelayMs: (carried) => parcelDelayOf(selfId, peers.online(), carried),
    propose: (entry) => replica.propose(entry),
    gate: new ProposalGate({
      state,
      catchUp,
      reachMajority: () => replica.probe(catchUpTicks),
      isContactProven: () => parts.contact.isProven,
      isRenaming: () => renames.isRenaming,
    }),
    blocked: (reason) => {
      parts.blocked('outbox', reason)
      events.notes(proposer.noteIds)
    },
    idle: (open) => documents.release(open),
  })
  const documents: Documents = new Documents(
    {
      ...host,
      client: selfId,
      outlivesRemoval: () => self.isRemovedForCopy,
      state,
      proposer,
      contact: parts.contact,
      history,
      failed: logFailure,
      load: (id) => texts.load(id),
      longMerges: longMerges(offload),
      stepped: events.stepped,
      changed: (id) => {
        parts.ticker.wake()
        edited(id)
        presence.onTextChanged(id)
      },
      onEditRejected: (id, reason) => log.warn(`app: note ${id}: ${reason}`),
      onPurgeWithdrawn: (note) => keptNotes.add(note),
      logProgress: () => ({ applied: machine.index, committed: replica.commitInSight }),
      isGuest: self.isGuest,
      awaitsRename: (document) => renames.mustPrecede(document),
    },
    Math.max(options.versionFloor, identity.bootCounter * 2 ** 32),
  )
  // While notes are brought to it, a pending note counts as brought already.
  const mayCarry = () => !machine.isWaiting && !options.isProvisional
  const carrier = new Carrier({
    clock,
    peers: parts.carriers,
    isRemoved,
    failed: logFailure,
    mayBring: (from, author) => {
      if (author === parts.selfId) parts.guests.onReturned(from)
      return parts.guests.mayBring(from, author)
    },
    notes: documents.carried,
    pending: () => proposer.pending,
    isCutOff: () => parts.contact.isCutOff,
    mayWrite: () => writeBlocker() === null && mayCarry(),
    maySend: () => self.maySend() && mayCarry(),
    arrived: (from, ids) => events.arrivedDirectly?.(from, ids),
  })
  const presence: PresenceExchange = new PresenceExchange({
    clock,
    peers,
    isOn: options.isPresenceOn,
    document: (id) => documents.get(id),
    changed: () => events.presence(),
  })
  const texts = new TextEviction({
    ...host,
    machine,
    store: files.store,
    journal: files.journal,
    failed: halt,
    snapshotIndex: () => files.storage.snapshotMetadata().index,
    isOpen: (id) => documents.get(id) !== undefined,
    limits: options.limits?.texts ?? undefined,
  })
  machine.restIn(texts)
  files.store.repairFrom((note) => texts.fromSnapshot(note))
  const saver: StateSaver = new StateSaver({
    ...host,
    machine,
    file: files.stateFile,
    afterMs: options.limits?.saveMs,
    needsReplay: () => !parts.history.isDurable || isDifference(self.failure),
  })
  /** `by`: the requesting window, which may undo the writes. `connection`: the assistant for which they are recorded. */
  const writes = (by?: WindowId, connection?: AssistantConnection): Writes =>
    new Writes({
      ...host,
      documents,
      writeBlocker,
      proposalBlocker,
      by,
      ...hooks,
      onWrite: (change, isInBatch) => keeper().onWrite(change, isInBatch),
      inBatch: (work) => keeper().inBatch(work),
      record: connection && recorder && ((planned) => recorder.record(connection, planned)),
      purged: () => recorder?.sweep(),
      isAlone: () =>
        currentMembers(state().members).length < 2 &&
        !self.isGuest &&
        !self.isRemoved &&
        !parts.guests.hasAny(),
      load: (id) => texts.load(id),
    })
  const renames: BulkRenames = new BulkRenames({
    ...host,
    otherNames,
    selfId,
    conditions,
    documents,
    state,
    writeBlocker: () => writeBlocker() ?? proposalBlocker(),
    isClosed,
    catchUp,
    writes: writes(),
    applied: () => machine.index,
    mayPropose: () => self.mayPropose && !self.isRemoved,
    // A refused or lost proposal is retried.
    propose: (entry) => void replica.propose(entry),
    released: () => proposer.proposeHeld(),
  })
  serveUnlogged(peers)
  const keptNotes: KeptNotes = new KeptNotes({ disk, log, isClosed }, () => events.status())
  /** All notes with their pending edits, to be read one at a time. */
  const noteAccess: NoteAccess = {
    ids: () => [
      ...machine.state.notes.keys(),
      ...Array.from(documents.pendingCreations(), ({ noteId }) => noteId),
    ],
    note: (id) => machine.state.notes.get(id),
    pending: (id) => documents.get(id)?.pending,
    whole: (note) => texts.whole(note),
  }
  return {
    ...parts,
    proposer,
    documents,
    carrier,
    presence,
    texts,
    saver,
    renames,
    keptNotes,
    noteAccess,
    writes,
  }
}
