/**
 * One membership: this device in one group. `close` stops the parts in the reverse order of their creation. Over 300 lines, to
 * keep the whole life cycle in one place. group-parts.ts and note-parts.ts create the parts.
 */

import type { Clock } from '../../../src-shared/base/clock.ts'
import { ConditionWaiter } from '../../../src-shared/base/condition-waiter.ts'
import type { DeviceId } from '../../../src-shared/base/ids.ts'
import type { Offload } from '../../../src-shared/base/offload.ts'
import type { Message } from '../../../src-shared/i18n/message.ts'
import { hasSpoken } from '../../../src-shared/members/table.ts'
import type { Attachments } from '../../attachments/attachments.ts'
import { CommitExchange } from '../../cluster/commit-exchange.ts'
import { isAloneIn, othersIn, removalIn } from '../../cluster/conf-state.ts'
import type { Reaching } from '../../cluster/discovery/member-addresses.ts'
import {
  clone,
  forgetful,
  haltedBy,
  isDifference,
  isLeftBehind,
  type Trouble,
} from '../../cluster/failure.ts'
import { type Disowned, keepDisowned, readDisowned } from '../../cluster/fenced-file.ts'
import type { Group } from '../../cluster/group.ts'
import type { GroupChanges } from '../../cluster/group-changes.ts'
import { Health } from '../../cluster/health.ts'
import type { OutdatedMembers } from '../../cluster/outdated-members.ts'
import { NotesByIndex } from '../../cluster/replication/notes-by-index.ts'
import type { ProgressReports } from '../../cluster/replication/progress-reports.ts'
import { Holdings } from '../../cluster/replication/replication-status.ts'
import type { Roster } from '../../cluster/roster.ts'
import { tickMs } from '../../cluster/timing/raft-settings.ts'
import type { Ticker } from '../../cluster/timing/ticker.ts'
import type { Recovery } from '../../data-dir/recover.ts'
import type { PastFetcher } from '../../history/history-fetcher.ts'
import type { PastView } from '../../history/history-view.ts'
import type { History } from '../../history/storage/history.ts'
import type { Identity } from '../../identity/identity.ts'
import type { Bye } from '../../net/hello.ts'
import type { Peers } from '../../net/peer-requests.ts'
import type { Documents } from '../../notes/editing/documents.ts'
import { GroupContact } from '../../notes/editing/group-contact.ts'
import type { KeptNotes } from '../../notes/editing/kept-notes.ts'
import type { PresenceExchange } from '../../notes/editing/presence.ts'
import type { Courier } from '../../notes/editing/proposer.ts'
import type { NoteObserver } from '../../notes/note-observer.ts'
import type { Steady } from '../../notes/reading/debounced-status.ts'
import type { FirstRows } from '../../notes/reading/first-rows.ts'
import type { NotesView } from '../../notes/reading/notes-view.ts'
import type { Renames } from '../../notes/renaming/renames.ts'
import type { ConfState } from '../../raft/entry.ts'
import type { Replica } from '../../replica/replica.ts'
import type { DigestRecount } from '../../state/digest-recount.ts'
import type { MachineEvents, StateMachine } from '../../state/machine.ts'
import type { StateComparison } from '../../state/state-comparison.ts'
import type { HashesVerdict } from '../../state/state-hashes.ts'
import type { StateRepair } from '../../state/state-repair.ts'
import type { RestingTexts } from '../../state/text-eviction.ts'
import type { Inside } from './context.ts'
import { awakeNotes, derivedViews } from './derived-views.ts'
import {
  makeChanges,
  makeComparison,
  makeGroup,
  makeNetwork,
  makeOutdated,
  makePeers,
  makeProgress,
  makeReaching,
  makeRepair,
  makeReplica,
  makeRoster,
  takeVerdict,
} from './group-parts.ts'
import { type Links, makeLinks } from './link-parts.ts'
import { machineEvents } from './machine-events.ts'
import type { MemberNetwork, MemberOptions, Removal } from './membership-options.ts'
import {
  closeFiles,
  makeAttachments,
  makeCourier,
  makeDocuments,
  makeFetcher,
  makeFirstRows,
  makeHistory,
  makePast,
  makePresence,
  makeRecount,
  makeSteady,
  makeTexts,
  makeView,
} from './note-parts.ts'
import type { MemberParts } from './open-membership.ts'
import { makeKeptNotes, makeRenames } from './rename-parts.ts'
import { makeTicker } from './ticks.ts'

/** How long a start waits for the committed log to be replayed, before it shows the state reached so far. */
export const replayMs = 30_000
/** How long a leader that closes waits for its successor. */
export const handOverMs = 1_000

export class Member {
  readonly #options: MemberOptions
  readonly #files: Recovery
  readonly #tickMs: number
  readonly changes: GroupChanges
  readonly machine: StateMachine
  readonly machineEvents: MachineEvents
  /** Another membership is taking over, so writes are refused. */
  isLeaving = false
  readonly replica: Replica
  readonly network: MemberNetwork
  /** Requests to and from the other members. */
  readonly peers: Peers
  readonly holdings: Holdings
  readonly roster: Roster
  readonly progress: ProgressReports
  readonly steady: Steady
  readonly contact: GroupContact
  readonly clock: Clock
  readonly offload: Offload
  readonly courier: Courier
  readonly ticker: Ticker
  readonly documents: Documents
  readonly renames: Renames
  readonly keptNotes: KeptNotes
  readonly presence: PresenceExchange
  readonly group: Group
  readonly outdatedMembers: OutdatedMembers
  readonly agreement: CommitExchange
  readonly reaching: Reaching
  readonly comparison: StateComparison
  readonly history: History
  readonly fetcher: PastFetcher
  readonly past: PastView
  readonly texts: RestingTexts
  readonly attachments: Attachments
  readonly view: NotesView
  readonly links: Links
  readonly #views: NoteObserver
  readonly #firstRows: FirstRows
  readonly conditions: ConditionWaiter
  readonly byIndex = new NotesByIndex()
  readonly #repair: StateRepair
  readonly #recount: DigestRecount
  readonly #inside: Inside
  readonly #health = new Health()
  #leader: DeviceId | null = null
  #mayPropose = false
  #removal: Removal | null = null
  /** Stays offline: a member confirmed this device's removal [E8], or it must not take part for another reason. */
  #isSilent = false
  /** The note store has been reconciled with the state, and now gets each change. */
  #isStoreBased = false
  #isJoint = false
  #isClosed = false
  #keepingDisowned: Promise<void> | null = null

  constructor(options: MemberOptions, { machine, files, raw }: MemberParts) {
    this.#options = options
    this.clock = options.clock
    this.offload = options.offload
    this.#tickMs = options.limits?.tickMs ?? tickMs
    this.#files = files
    this.machine = machine
    const { identity, clock } = options
    const selfId = identity.nodeId
    const blocked: Inside['blocked'] = (writer, why) => {
      this.#health.blocked(writer, why)
      options.events.status()
    }
    const inside: Inside = {
      options,
      files,
      tickMs: this.#tickMs,
      replicaEvents: {
        changed: () => this.#lookAround(),
        working: () => this.ticker.wake(),
        blocked: (why) => blocked('log', why),
        halted: (error) => this.halt(error),
      },
      firstRows: () => this.#firstRows,
      views: () => this.#views,
      repair: () => this.#repair,
      isStoreBased: () => this.#isStoreBased,
      membersChanged: (removed, confState) => this.#membersChanged(removed, confState),
      health: this.#health,
      mayPropose: () => this.#mayPropose,
      blocked,
      compared: (verdict) => this.#compared(verdict),
      handOver: () => this.#handOver(),
      removalInLog: () => this.#removalInLog(),
      refused: (bye, known) => this.#refused(bye, known),
      markForgetful: ({ isProven }) =>
        isProven ? this.#disownForGood('forgetful') : this.#disown('forgetful'),
    }
    this.#inside = inside
    this.machineEvents = machineEvents(this, inside)
    this.conditions = new ConditionWaiter(clock)
    this.holdings = new Holdings(selfId)
    this.roster = makeRoster(this, inside)
    this.progress = makeProgress(this, inside)
    this.network = makeNetwork(this, inside)
    this.peers = makePeers(this)
    this.history = makeHistory(inside)
    this.fetcher = makeFetcher(this, inside)
    this.replica = makeReplica(this, inside, raw)
    this.contact = new GroupContact(clock)
    this.courier = makeCourier(this, inside)
    this.ticker = makeTicker(this, inside)
    this.documents = makeDocuments(this, inside)
    this.presence = makePresence(this, inside)
    this.changes = makeChanges(this)
    this.group = makeGroup(this, inside)
    this.outdatedMembers = makeOutdated(this, inside)
    this.agreement = new CommitExchange({ replica: this.replica, peers: this.peers })
    this.reaching = makeReaching(this, inside)
    this.comparison = makeComparison(this, inside)
    this.#repair = makeRepair(this, inside)
    this.#recount = makeRecount(this, inside)
    this.texts = makeTexts(this, inside)
    this.attachments = makeAttachments(this, inside)
    this.renames = makeRenames(this, inside)
    this.keptNotes = makeKeptNotes(this, inside)
    this.past = makePast(this, inside)
    this.steady = makeSteady(this, inside)
    this.view = makeView(this, inside)
    this.#firstRows = makeFirstRows(this, inside)
    this.links = makeLinks(this, inside)
    this.#views = derivedViews(this, inside)
    this.byIndex.reset(machine.state.notes.values())
    this.history.begin(awakeNotes(this.machine))
    this.attachments.links.reset()
    this.#removal = this.#removalInLog()
  }

  /**
   * Resolves when the committed log is replayed. With a confirmed `removal` the member only shows its local data, and stays
   * offline.
   */
  async start(removal: Removal | null = null): Promise<void> {
    this.#removal = removal ?? this.#removal
    this.#isSilent = removal !== null
    if (this.#files.isForgetful) return this.#standStill()
    // The outbox may have dropped commands beyond the commit index that the log stored. Show them from the start [R2].
    this.replica.learnAgreed(this.#files.agreed)
    const agreed = this.replica.basicStatus()?.hardState.commit ?? 0
    this.replica.start()
    await this.conditions.until(
      () => this.machine.index >= agreed || this.trouble !== null,
      replayMs,
    )
    this.documents.resume(this.#files.pending)
    this.#files.store.onFailureChange(() => this.#options.events.status())
    this.#files.store.reconcile(awakeNotes(this.machine), this.machine.index)
    this.#isStoreBased = true
    this.texts.start()
    this.view.searchIndex.start()
    this.#firstRows.start()
    await Promise.all([this.attachments.start(), this.keptNotes.open(), this.renames.open()])
    if (this.isRemoved) this.courier.stop()
    if (this.#isSilent) return
    const disowned = await readDisowned(this.#options.disk)
    if (disowned !== null) return this.#disown(disowned)
    this.network.start()
    this.ticker.start()
    this.fetcher.begin()
    this.attachments.meet()
    for (const id of this.others()) {
      if (this.#files.peerRecords.get(id)?.isDisowned) void this.outdatedMembers.resume(id)
    }
    this.#lookAround()
  }

  /** The log lost entries that this member had acknowledged: stay read-only and offline. */
  async #standStill(): Promise<void> {
    this.#health.stop(forgetful)
    this.#isSilent = true
    this.courier.stop()
    this.documents.resume(this.#files.pending)
    await this.attachments.naming.open() // Recover and joining bring the pending names along.
    this.#options.log.error(`app: ${forgetful.message}`)
    this.#options.events.status()
  }

  get selfId(): DeviceId {
    return this.#options.identity.nodeId
  }

  get identity(): Identity {
    return this.#options.identity
  }

  get leaderId(): DeviceId | null {
    return this.#leader
  }

  get trouble(): Trouble | null {
    return this.#health.trouble
  }

  get isRemoved(): boolean {
    return this.#removal !== null
  }

  /** The group has committed a command from this device, and counts on the device from then on. */
  get isHeard(): boolean {
    return hasSpoken(this.machine.state.members.get(this.selfId))
  }

  /** The group rejects this identity: its files are a copy, or have lost data. */
  get isDisowned(): boolean {
    return isLeftBehind(this.trouble)
  }

  get isSilent(): boolean {
    return this.#isSilent
  }

  /** Null while this device is a member. */
  get removal(): Removal | null {
    return this.#removal
  }

  /** The log indices that the log, the snapshot and the note store cover. */
  get filesExtent() {
    const { storage, store } = this.#files
    return {
      first: storage.firstIndex(),
      last: storage.lastIndex(),
      snapshot: storage.snapshotMetadata().index,
      store: { index: store.durableIndex(), waiting: store.waiting() },
      storeFailure: store.lastFailure(),
    }
  }

  get notices(): readonly string[] {
    return [...this.#options.notices, ...this.#files.notices]
  }

  /** A message about pending edits that were unreadable at this start, if any. */
  get loss(): Message | null {
    return this.#files.loss
  }

  /** A member confirmed this device's removal: go offline, and stay readable. */
  retire(removal: Removal): void {
    if (this.#isSilent) return
    this.#isSilent = true
    this.#markRemoved(removal)
    this.#fallSilent()
    this.#options.events.removed(this.#removal ?? removal)
  }

  /**
   * The log says that this device is removed. It refuses writes, but keeps answering until a member confirms the removal: the
   * remaining members may not know of the commit yet, and may lack a quorum without this device [E8].
   */
  #markRemoved(removal: Removal): void {
    if (this.#removal === null) {
      this.#removal = removal
      this.#options.log.warn(`app: removed from the group at ${removal.index}`)
    }
    this.courier.stop()
    this.#options.events.status()
    this.conditions.check()
  }

  get isClosed(): boolean {
    return this.#isClosed
  }

  /** Stops the member after a fatal error, and reports the reason. */
  halt(error: unknown): void {
    if (this.trouble?.kind === 'halted' || this.#isClosed) return
    const trouble = haltedBy(error)
    this.#health.stop(trouble)
    this.#options.log.error(`app: ${trouble.message}`)
    this.#fallSilent()
    this.#options.events.status()
  }

  /** Before system sleep: flushes edits and transfers leadership. */
  async sleeping(): Promise<void> {
    await this.documents.flush().catch(() => undefined) // the courier has reported the error
    await this.#handOver()
  }

  woke(): void {
    this.contact.woke()
    this.ticker.wake()
    this.network.wake()
  }

  /** Transfers leadership, then stops the parts in reverse order. */
  async close(): Promise<void> {
    if (this.#isClosed) return
    await this.documents.flush().catch(() => undefined) // the courier has reported the error
    await this.#handOver()
    this.#isClosed = true
    this.#fallSilent()
    this.outdatedMembers.close()
    this.conditions.close()
    this.presence.close()
    this.links.index.close()
    this.view.searchIndex.close()
    const stopping = this.replica.stop()
    this.machine.release()
    await stopping
    await this.network.close()
    this.fetcher.close()
    this.attachments.close()
    await this.#keepingDisowned
    await this.links.renames.settled()
    await closeFiles(this, this.#inside)
  }

  // ---- what happens ------------------------------------------------------------------------------------------------

  /** All other voters and learners. */
  others(): readonly DeviceId[] {
    return othersIn(this.replica.confState, this.selfId)
  }

  #membersChanged(removed: readonly DeviceId[], confState: ConfState): void {
    const { clock, events } = this.#options
    this.conditions.check()
    events.status()
    const removal = this.#removalInLog(confState)
    if (removal !== null) this.#markRemoved(removal)
    const wasJoint = this.#isJoint
    this.#isJoint = confState.votersOutgoing.length > 0
    if (removed.length === 0 && !wasJoint) return this.network.membersChanged()
    // Wait a tick before dropping links, so that the requester gets its answer and the others learn of the commit.
    clock.after(this.#tickMs, () => {
      // The removed member may have been the leader, and its last commit index may not have reached the others.
      for (const id of this.others()) this.agreement.met(id)
      this.network.membersChanged()
    })
  }

  #removalInLog(confState = this.replica.confState): Removal | null {
    return removalIn(this.machine.state.members.get(this.selfId), confState)
  }

  /** Leader, role or indices may have moved. */
  #lookAround(): void {
    const status = this.replica.basicStatus()
    const lead = status === null || status.softState.lead === 0n ? null : status.softState.lead
    const leader = lead === null ? null : String(lead)
    if (leader !== this.#leader) {
      this.#leader = leader
      this.#options.log.info(`app: ${leader ?? 'nobody'} leads`)
      if (leader === null) this.holdings.forget()
      this.contact.led(leader !== null)
      if (leader !== null && !this.comparison.isFirstDone) void this.comparison.compare()
      this.#updateMayPropose(true)
    }
    const isIdle = leader === null && status?.softState.raftState === 'StateFollower'
    if (isIdle && !this.isRemoved && this.isAlone()) this.replica.campaign()
    this.conditions.check()
    this.#options.events.status()
  }

  /** Edits are proposed only while there is a leader and the local state is not in doubt. */
  #updateMayPropose(isNewLeader = false): void {
    const isSure = this.comparison.isFirstDone || this.isAlone()
    const mayPropose = this.#leader !== null && isSure && !isDifference(this.trouble)
    if (mayPropose !== this.#mayPropose || isNewLeader) this.courier.led(mayPropose)
    this.#mayPropose = mayPropose
  }

  /** Whether this member is the only voter. */
  isAlone(): boolean {
    return isAloneIn(this.replica.confState, this.selfId)
  }

  #compared(verdict: HashesVerdict): void {
    takeVerdict(this, this.#inside, verdict)
    // Only after the verdict: pending edits may be based on a damaged state.
    this.#updateMayPropose()
  }

  #refused(bye: Bye, known: boolean): void {
    this.#options.log.warn(`app: refused by ${bye.from ?? 'a stranger'}: ${bye.reason}`)
    if (!known) return
    if (bye.reason === 'removed') this.retire({ index: bye.index ?? 0, by: bye.by })
    if (bye.reason === 'clone' || bye.reason === 'forgetful') this.#disownForGood(bye.reason)
  }

  #disownForGood(as: Disowned): void {
    this.#disown(as)
    const { disk, log } = this.#options
    this.#keepingDisowned ??= keepDisowned(disk, as).catch((error: unknown) =>
      log.warn(`app: ${error}`),
    )
  }

  #disown(as: Disowned): void {
    this.#health.stop(as === 'clone' ? clone : forgetful)
    this.#leader = null
    this.#fallSilent()
    this.#options.events.status()
  }

  #fallSilent(): void {
    this.ticker.stop()
    this.#recount.close()
    this.texts.stop()
    this.courier.stop()
    if (this.#isClosed) return
    this.conditions.check()
    const closing = async (): Promise<void> => {
      const stopping = this.replica.stop()
      this.machine.release()
      await stopping
      await this.network.close()
    }
    closing().catch((error: unknown) => this.#options.log.error(`app: closing: ${error}`))
  }

  async #handOver(): Promise<void> {
    const status = this.replica.status()
    if (status === null || this.#leader !== this.selfId) return
    const best = this.roster.successor(status)
    if (best === null) return
    this.replica.transferLeadership(best)
    await this.conditions.until(() => this.#leader !== this.selfId, handOverMs)
  }
}
