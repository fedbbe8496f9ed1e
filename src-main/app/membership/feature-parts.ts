import { dataKindOf } from '../../../src-shared/basics/data-kind.ts'
import type { DeviceId, NoteId } from '../../../src-shared/basics/ids.ts'
import { sleep, timeSlices } from '../../../src-shared/basics/time-slices.ts'
import { asMarkdown } from '../../../src-shared/canvas/projection.ts'
import { Attachments } from '../../core/attachments/attachments.ts'
import type { AttachmentsPorts } from '../../core/attachments/attachments-ports.ts'
import { MajorityWatch } from '../../core/cluster/majority-watch.ts'
import { ConfirmedMemory } from '../../core/cluster/replication/confirmed-memory.ts'
import { membersInReach } from '../../core/cluster/replication/reach.ts'
import { notesDir } from '../../core/data-dir/recover.ts'
import { DerivedCache } from '../../core/derived/derived-cache.ts'
import { homeOfNote } from '../../core/notes/note-home.ts'
import { DebouncedStatus } from '../../core/notes/reading/debounced-status.ts'
import { NotesView } from '../../core/notes/reading/notes-view.ts'
import { AttachmentTexts } from '../../features/attachment-text/attachment-texts.ts'
import { restoreSettings } from '../../features/daily/restored-settings.ts'
import { DeletedSearches } from '../../features/history/deleted/searches.ts'
import { DeletionTimes } from '../../features/history/deletion-times.ts'
import { DisplacementMarker } from '../../features/history/displacement-marker.ts'
import { Forgetter } from '../../features/history/forgetter.ts'
import { HistoryFetcher } from '../../features/history/history-fetcher.ts'
import { HistoryView } from '../../features/history/history-view.ts'
import { LazyPast } from '../../features/history/past/load-past.ts'
import { namesTag, withInlineTags } from '../../features/links/inline-tags.ts'
import { createLinks, type Links } from '../../features/links/links.ts'
import { TaskHistory } from '../../features/tasks/task-history.ts'
import { lazyViews } from '../../features/views/load-views.ts'
import { touchedAt } from '../../logic/replicated/purging.ts'
import { textsBefore } from '../../storage/history-files/note-history.ts'
import { countCarried } from '../api/status/sharing.ts'
import { createNamers } from './namers.ts'
import { catchUpTicks, type NoteParts } from './note-parts.ts'

/** What is built on the notes: the list and search, versions, attachments and links. */
export type FeatureParts = Readonly<ReturnType<typeof createFeatureParts>>

export function createFeatureParts(
  parts: NoteParts,
  backupFolders = async (): Promise<readonly string[]> => [],
) {
  const { machine, documents, texts, history, replication, peers, roster, byIndex } = parts
  const { disk, clock, random, log, offload, events } = parts.options
  const host = { disk, clock, random, log, offload }
  const fetcher = new HistoryFetcher({
    ...host,
    history,
    peers,
    room: parts.room,
    otherIds: () => roster.memberIds().filter((id) => id !== parts.selfId),
    backupFolders,
  })
  const historyView = new HistoryView({
    ...host,
    note: (id) => texts.note(id),
    documents,
    history,
    fetcher,
    isGuest: parts.self.isGuest,
  })
  const forgetter = new Forgetter({
    documents,
    historyView,
    log,
    selfId: parts.selfId,
    memberIds: () => roster.memberIds(),
    notes: () => machine.state.notes.values(),
    note: (id) => texts.note(id),
    writes: () => parts.writes(),
  })
  const displacementMarker = new DisplacementMarker({
    historyView,
    log,
    notes: () => machine.state.notes.values(),
    writes: () => parts.writes(),
  })
  const deletionTimes = new DeletionTimes({ disk, log, machine })
  const deletedSearches = new DeletedSearches({
    ...host,
    history,
    fetcher,
    documents,
    texts,
    notes: () => machine.state.notes,
    isClosed: () => parts.self.isClosed,
  })
  const attachments = createAttachments(parts, {
    changed: () => {
      pdfs.filesChanged()
      links.keeper.wake()
    },
    beforeNaming: (files) => links.keeper.beforeNaming(files),
  })
  const pdfs: AttachmentTexts = new AttachmentTexts({
    ...host,
    attachments,
    documents,
    contents: parts.options.contents,
    startProcess: parts.options.isProvisional ? undefined : parts.options.startProcess,
    pictures: parts.options.pictures,
    changed: () => events.files(),
  })
  const debounced = new DebouncedStatus({
    inReach: () => inReachOf(parts),
    clock,
    byIndex,
    applied: () => machine.index,
    pending: () => parts.proposer.pending,
    counts: () => [parts.proposer.sizes.commands, countCarried(parts)],
    notes: (ids) => events.notes(ids),
    status: () => events.status(),
  })
  const logFailure = (error: unknown) => log.warn(`app: the search cache: ${String(error)}`)
  const derived: DerivedCache = new DerivedCache({
    ...host,
    texts,
    failed: logFailure,
    progressed: () => events.status(),
    dir: `${notesDir}/derived`,
    notes: () => machine.state.notes,
    pending: (id) => documents.pending(id),
    dataKind: (id) => view.dataKind(id),
  })
  const view: NotesView = new NotesView({
    documents,
    replication,
    clock,
    debounced,
    derived,
    failed: logFailure,
    state: () => machine.state,
    group: () => ({ members: roster.memberIds(), applied: machine.index }),
    hasFiles: (id) => attachments.whereabouts.hasFiles(id),
    withFilesOf: ({ text, origin, fields }, ids) =>
      attachments.whereabouts.withFilesOf(
        asMarkdown(dataKindOf(fields), text),
        homeOfNote(origin),
        ids,
      ),
    inlineTags: (id) => links.index.get(id)?.text?.tags ?? [],
    cut: (id) => links.index.get(id)?.text?.cut ?? [],
  })
  const daily = { clock, view, documents, writes: () => parts.writes() }
  const links: Links = createLinks({
    ...parts,
    ...host,
    frames: (id) => history.frames(id),
    report: async (report) => void (await events.linkChanged?.(report)),
    outbox: parts.files.outbox,
    isBehind: () => parts.files.storage.lastIndex() > machine.index,
    attachments,
    derived,
    retagged: (id) => events.notes([id]),
    progressed: () => events.status(),
    namers: (ports) => createNamers(ports, daily),
  })
  const taskHistory = new TaskHistory({
    ...links,
    view,
    history: async (id) => (await historyView.read(id, { pending: true }))?.history ?? null,
    now: () => clock.wall(),
  })
  const confirmed = createConfirmedMemory(parts, attachments)
  return {
    ...parts,
    fetcher,
    historyView,
    forgetter,
    displacementMarker,
    deletionTimes,
    deletedSearches,
    attachments,
    pdfs,
    debounced,
    derived,
    view,
    links,
    taskHistory,
    views: lazyViews(() => ({
      ...links,
      doneIn: (id) => taskHistory.doneIn(id),
      attachments,
      offload,
      now: () => clock.wall(),
      storedLength: (id) => machine.state.notes.get(id)?.body.length ?? 0,
    })),
    past: new LazyPast(() => ({
      ...parts,
      attachments,
      deletionTimes,
      fetcher,
      view,
      derived,
      random,
      isClosed: () => parts.self.isClosed,
      prepareSearch: (query) => (namesTag(query) ? links.index.read() : null),
      withInlineTags: (summaries) => withInlineTags(links, summaries),
      mayLinkFiles: (text) => attachments.names.mayBeLinkedFrom(text),
      settle: () => untilCommitted(parts),
      onRestored: (id) => links.keeper.onRestored(id),
      restoreSettings: (then, moves) => restoreSettings({ ...daily, links }, then, moves),
      returningLinks: async (id, rev, surroundings) => {
        const history = await historyView.whole(id)
        return history && links.keeper.returningFrom(history, rev, surroundings)
      },
    })),
    confirmed,
    majority: new MajorityWatch({
      selfId: parts.selfId,
      clock,
      voters: () => parts.replica.confState.voters.map(String),
      leaderId: () => parts.self.leaderId,
      isLinked: (id) => parts.network.isOnline(id),
      lastSeen: (id) => confirmed.lastSeen(id),
      isCutOff: () => parts.contact.isCutOff,
    }),
  }
}

/** Other work gets a turn this often while a history is searched. */
const sliceMs = 8
/** How long edits that are on their way to a leader are waited for, in ms. */
const settleMs = 3_000

function untilCommitted({ conditions, documents, self }: NoteParts): Promise<boolean> {
  const waiting = Array.from(documents.withPending(), ({ noteId }) => noteId)
  const isOver = () => !self.mayPropose || waiting.every((id) => documents.pending(id) === null)
  return conditions.until(isOver, settleMs)
}

function createConfirmedMemory(parts: NoteParts, { holders }: Attachments): ConfirmedMemory {
  const { selfId, replication, files, machine, roster, network } = parts
  return new ConfirmedMemory({
    selfId,
    replication,
    holders,
    file: files.confirmedFile,
    others: () => roster.memberIds().filter((id) => id !== selfId),
    applied: () => machine.index,
    lastIndex: () => files.storage.lastIndex(),
    isFenced: (id) => files.peerRecords.get(id)?.isFenced === true,
    isConnected: (id) => network.isOnline(id),
    lastSeen: (id) => network.lastSeen(id),
  })
}

async function* versionsOf(
  { texts, history, options }: NoteParts,
  id: NoteId,
): AsyncIterable<string> {
  const note = await texts.note(id)
  if (note === undefined) return
  yield note.body
  const slice = timeSlices(options.clock, sliceMs, () => sleep(options.clock))
  for (const text of textsBefore(await history.read(note))) {
    yield text
    await slice()
  }
}

function createAttachments(
  parts: NoteParts,
  { changed, beforeNaming }: Pick<AttachmentsPorts, 'changed' | 'beforeNaming'>,
): Attachments {
  const { options, machine, self, selfId, conditions, peers, replica } = parts
  const { disk, contents, clock, log, events } = options
  const attachments: Attachments = new Attachments({
    disk,
    contents,
    clock,
    log,
    selfId,
    conditions,
    peers,
    carriers: parts.carriers,
    guests: parts.guests,
    pipes: parts.network,
    room: parts.room,
    shortageOf: (id) => parts.roomReports.of(id),
    prefetched: options.prefetched,
    sizeChoice: options.sizeChoice,
    isDistrusted: (id) =>
      parts.replication.isLost(id) || parts.files.peerRecords.get(id)?.isFenced === true,
    isProvisional: options.isProvisional ?? false,
    isClosed: () => self.isClosed,
    writeBlocker: () => self.writeBlocker(),
    maySend: () => self.maySend(),
    proposalBlocker: () => self.proposalBlocker(),
    state: () => machine.state,
    applied: () => machine.index,
    readEvicted: (notes) => parts.texts.readEvicted(notes),
    pending: () => parts.documents.withPending(),
    documents: parts.documents,
    writes: () => parts.writes(),
    versions: (id) => versionsOf(parts, id),
    holdsNote: (member, id) => {
      const note = machine.state.notes.get(id)
      return note !== undefined && parts.replication.holds(member, touchedAt(note), machine.index)
    },
    isLeader: () => self.leaderId === selfId,
    savedCommit: () => replica.savedCommit,
    logged: () => parts.files.storage.lastIndex(),
    memberIds: () => parts.roster.memberIds(),
    mayPropose: () => self.mayPropose && !self.isRemoved,
    isCutOff: () => parts.contact.isCutOff,
    catchUp: async () => (await replica.read(catchUpTicks)).ok,
    propose: (entry) => replica.propose(entry),
    beforeNaming,
    dropped: (change) => events.droppedChange?.(change),
    changed: () => {
      parts.ticker.wakeIfIsolated()
      changed()
      events.files()
      events.status()
      // A note's badge also depends on which devices hold its attachments.
      events.notes(attachments.links.noteIds())
      const carried = [...parts.documents.withPending()].filter(({ pending }) => pending.carried)
      if (carried.length > 0) events.notes(carried.map(({ noteId }) => noteId))
    },
  })
  return attachments
}

function inReachOf(parts: NoteParts): readonly DeviceId[] {
  const { self, selfId, roster, network, replica, replication, roomReports } = parts
  if (self.isRemoved) return []
  const members = roster.memberIds()
  // A guest's edits go to its host, and a lone device waits for nobody.
  if (self.isGuest) return members.some((id) => network.isOnline(id)) ? members : []
  if (members.length === 1) return members
  return membersInReach({
    selfId,
    leaderId: self.leaderId,
    members,
    voters: replica.confState.voters.map(String),
    isLinked: (id) => network.isOnline(id),
    isReportedOnline: (id) => replication.row(id)?.online ?? null,
    isDiskFull: (id) => roomReports.of(id)?.isFull === true,
  })
}
