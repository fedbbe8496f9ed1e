/** Creates and wires the parts of a membership that deal with notes. */

import type { NoteId } from '../../../src-shared/base/ids.ts'
import type { Note } from '../../../src-shared/notes/replicated/note.ts'
import { Attachments } from '../../attachments/attachments.ts'
import { FormatNotice } from '../../cluster/format-notice.ts'
import { notesDir } from '../../data-dir/recover.ts'
import { markUnsent } from '../../data-dir/unsent-mark.ts'
import { PastFetcher } from '../../history/history-fetcher.ts'
import { PastView } from '../../history/history-view.ts'
import { History } from '../../history/storage/history.ts'
import { Documents } from '../../notes/editing/documents.ts'
import { longMerges } from '../../notes/editing/long-merges.ts'
import { PresenceExchange } from '../../notes/editing/presence.ts'
import { Courier } from '../../notes/editing/proposer.ts'
import { Steady } from '../../notes/reading/debounced-status.ts'
import { FirstRows } from '../../notes/reading/first-rows.ts'
import { NotesView } from '../../notes/reading/notes-view.ts'
import { DigestRecount } from '../../state/digest-recount.ts'
import { RestingTexts } from '../../state/text-eviction.ts'
import { refusalOf } from '../api/access.ts'
import type { Inside } from './context.ts'
import type { Member } from './membership.ts'
import { makeProposalGate } from './rename-parts.ts'

/** How long a close writes notes to their files; what is left is rebuilt at the next start. */
export const storeCloseMs = 300

export function makeSteady(member: Member, inside: Inside): Steady {
  const { events, clock } = inside.options
  return new Steady({
    clock,
    byIndex: member.byIndex,
    applied: () => member.machine.index,
    pending: () => member.courier.pending,
    notes: (ids) => events.notes(ids),
    status: () => events.status(),
  })
}

export function makeView(member: Member, inside: Inside): NotesView {
  const { machine, documents, holdings, steady } = member
  return new NotesView({
    state: () => machine.state,
    documents,
    holdings,
    clock: inside.options.clock,
    group: () => ({ members: member.roster.memberIds(), applied: machine.index }),
    steady,
    hasFiles: (id) => member.attachments.hasFiles(id),
    inlineTags: (id) => member.links.index.get(id)?.text?.tags ?? [],
  })
}

export function makeFetcher(member: Member, inside: Inside): PastFetcher {
  const { clock, log } = inside.options
  return new PastFetcher({
    history: member.history,
    clock,
    log,
    peers: member.peers,
  })
}

export function makeCourier(member: Member, inside: Inside): Courier {
  return new Courier({
    outbox: inside.files.outbox,
    clock: inside.options.clock,
    offload: inside.options.offload,
    propose: (entry) => member.replica.propose(entry),
    gate: makeProposalGate(member),
    blocked: (why) => {
      inside.blocked('outbox', why)
      inside.options.events.notes(member.courier.noteIds)
    },
    failed: (error) => member.halt(error),
    idle: (open) => member.documents.letGo(open),
  })
}

export function makeFormatNotice(member: Member, inside: Inside): FormatNotice {
  return new FormatNotice({
    selfId: member.selfId,
    clock: inside.options.clock,
    own: () => member.machine.state.members.get(member.selfId),
    isLed: () => member.leaderId !== null && !member.isRemoved,
    // A refused or lost proposal is retried.
    propose: (entry) => void member.replica.propose(entry),
  })
}

export function makeDocuments(member: Member, inside: Inside): Documents {
  const { identity, clock, random, log, offload, events, versionFloor } = inside.options
  const ports = {
    client: identity.nodeId,
    state: () => member.machine.state,
    courier: member.courier,
    contact: member.contact,
    clock,
    random,
    longMerges: longMerges(offload),
    stepped: events.stepped,
    changed: (id: NoteId) => {
      member.ticker.wake()
      inside.views().changed(id, 'pending')
      member.presence.moved(id)
    },
    gaveUp: (id: NoteId, reason: string) => log.warn(`app: note ${id}: ${reason}`),
    notPurged: (note: Note) => member.keptNotes.add(note),
  }
  return new Documents(ports, Math.max(versionFloor, identity.bootCounter * 2 ** 32))
}

export function makeTexts(member: Member, inside: Inside): RestingTexts {
  const { clock, log } = inside.options
  const { store, journal, storage } = inside.files
  const { machine, documents } = member
  const texts = new RestingTexts({
    machine,
    store,
    journal,
    snapshotIndex: () => storage.snapshotMetadata().index,
    isOpen: (id) => documents.get(id) !== undefined,
    failed: (error) => member.halt(error),
    clock,
    log,
    limits: inside.options.limits?.texts ?? undefined,
  })
  machine.restIn(texts)
  return texts
}

export function makeAttachments(member: Member, inside: Inside): Attachments {
  const { disk, contents, clock, log, events } = inside.options
  return new Attachments({
    ...{
      disk,
      contents,
      clock,
      log,
      selfId: member.selfId,
      conditions: member.conditions,
      peers: member.peers,
    },
    pipes: member.network,
    isBeside: inside.options.isBeside ?? false,
    isClosed: () => member.isClosed,
    refusal: () => refusalOf(member),
    state: () => member.machine.state,
    applied: () => member.machine.index,
    pending: () => member.documents.withPending(),
    savedCommit: () => member.replica.savedCommit,
    logged: () => inside.files.storage.lastIndex(),
    memberIds: () => member.roster.memberIds(),
    isLed: () => inside.mayPropose() && !member.isRemoved,
    propose: (entry) => member.replica.propose(entry),
    changed: () => {
      events.files()
      events.status()
      // A note's badge also depends on which devices hold its attachments.
      events.notes(member.attachments.links.noteIds())
    },
  })
}

export function makePresence(member: Member, inside: Inside): PresenceExchange {
  return new PresenceExchange({
    clock: inside.options.clock,
    isOn: inside.options.isPresenceOn,
    document: (id) => member.documents.get(id),
    peers: member.peers,
    changed: () => inside.options.events.presence(),
  })
}

export function makeFirstRows(member: Member, inside: Inside): FirstRows {
  const { disk, clock, log } = inside.options
  return new FirstRows({
    disk,
    dir: notesDir,
    clock,
    log,
    rows: (among) => member.view.first(among),
  })
}

/** The last step of closing. A failure in one file does not stop the others from closing. */
export async function closeFiles(member: Member, inside: Inside): Promise<void> {
  const { disk, log } = inside.options
  const { journal, store, outbox, peerRecords, hints, hours } = inside.files
  const closed = (what: string, closing: Promise<void>): Promise<void> =>
    closing.catch((error: unknown) => {
      log.error(`app: closing the ${what}: ${error instanceof Error ? error.message : error}`)
    })
  await peerRecords.close()
  await hints.close()
  await hours.close()
  await Promise.all([member.renames.settled(), member.keptNotes.settled()])
  await Promise.all([
    closed('history', member.history.close(storeCloseMs)),
    closed('outbox', outbox.close()),
    closed('notes', store.close(storeCloseMs)),
    closed('list', inside.firstRows().close()),
    closed('journal', journal.close()),
  ])
  await closed('mark of the outbox', markUnsent(disk, outbox.sizes().commands))
}

export function makeHistory({ options: { disk, clock, log, offload } }: Inside): History {
  return new History(disk, {
    clock,
    offload,
    dir: 'history',
    failed: (error) => log.error(`history: ${String(error)}; it is fetched from another device`),
  })
}

export function makePast(
  { texts, documents, history, fetcher }: Member,
  { options: { offload } }: Inside,
): PastView {
  return new PastView({ note: (id) => texts.note(id), documents, history, fetcher, offload })
}

export function makeRecount(member: Member, { options: { clock } }: Inside): DigestRecount {
  const recount = () => member.machine.recount()
  return new DigestRecount({ clock, recount, failed: (error) => member.halt(error) })
}
