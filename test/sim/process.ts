/** One incarnation of a member: the app's own membership on the simulator's disk, clock and network. */

import type { MemberParts } from '../../src-main/app/membership/assembly.ts'
import type { WholeMembership } from '../../src-main/app/membership/membership.ts'
import { openMembership } from '../../src-main/app/membership/membership.ts'
import type { MemberLimits } from '../../src-main/app/membership/membership-options.ts'
import type { MemoryStorage } from '../../src-main/consensus/raft/log/memory-storage.ts'
import type { Message } from '../../src-main/consensus/raft/message.ts'
import type { Log, Recovered } from '../../src-main/consensus/replica/ports.ts'
import type { Recovery } from '../../src-main/core/data-dir/recover.ts'
import { Writes } from '../../src-main/core/notes/writes/writes.ts'
import type { Applied } from '../../src-main/logic/replicated/apply-entry.ts'
import { digestHex } from '../../src-main/logic/replicated/digest.ts'
import { createIdentity, openIdentity } from '../../src-main/network/identity/identity.ts'
import { fileVault } from '../../src-main/network/identity/vault.ts'
import type { ByeReason } from '../../src-main/network/transport/hello.ts'
import { Contents } from '../../src-main/storage/contents/contents.ts'
import type { Outbox } from '../../src-main/storage/outbox/outbox.ts'
import type { NoteStore } from '../../src-main/storage/store/note-store.ts'
import { withRoom } from '../../src-main/storage/wal/reserve.ts'
import { assert, InvariantBroken } from '../../src-shared/basics/assert.ts'
import type { Clock } from '../../src-shared/basics/clock.ts'
import { fail, type Outcome, ok } from '../../src-shared/basics/outcome.ts'
import type { Random } from '../../src-shared/basics/random.ts'
import type { MemberRecord } from '../../src-shared/members/member.ts'
import { slowOffload } from '../support/slow-offload.ts'
import type { Incarnation } from './agenda.ts'
import { identityFor, memberContext } from './devices.ts'
import { Links } from './links.ts'
import type { Member } from './member.ts'
import type { Network } from './network.ts'
import type { Profile } from './profile.ts'
import { watchCatchUp, watchMachine, watchReadys } from './watched.ts'
import { witnessed } from './witnessed-journal.ts'

export interface ProcessOptions {
  readonly member: Member
  readonly incarnation: Incarnation
  readonly clock: Clock
  readonly random: Random
  readonly profile: Profile
  readonly network: Network
  /** Who founds the group together; empty for a joiner. */
  readonly founders: readonly number[]
  /** Whom it knows before its log says so. */
  readonly seeds: readonly MemberRecord[]
  /** Drawn anew for each life. */
  readonly session: string
  /** A life of another member has introduced itself, and was welcome. */
  onConnected(session: string): void
  /** The process can go no further: its disk, or a bug. */
  halted(error: unknown): void
  /** A member said that this one is removed, or that another uses its identity: it says nothing more. */
  silenced(reason: ByeReason): void
  /** Whether that member's log is durable up to this index. */
  isHeld(id: number, index: number): boolean
  applied(id: number, applied: Applied, index: number): void
  /** Names of pictures and attachments, or who has which, have changed. */
  files(contents: Contents): void
}

export interface Process
  extends Pick<
    WholeMembership,
    | 'machine'
    | 'replica'
    | 'proposer'
    | 'documents'
    | 'texts'
    | 'roster'
    | 'group'
    | 'attachments'
    | 'ticker'
    | 'contact'
    | 'renames'
    | 'peers'
    | 'replication'
  > {
  readonly links: Links
  readonly writes: Writes
  readonly storage: MemoryStorage
  readonly store: NoteStore
  readonly outbox: Outbox
  /** 0: nobody is known to lead. */
  readonly leader: bigint
  /** What was agreed before is applied, what was pending is taken up again: it takes part. */
  readonly isOpen: boolean
  /** For stories: as if it had come from another member. */
  receive(message: Message): void
}

const quiet: Log = {
  debug: () => undefined,
  info: () => undefined,
  warn: () => undefined,
  error: () => undefined,
}

/** Starts a member from its files. Fails if the disk is damaged or failing. */
export async function startProcess(options: ProcessOptions): Promise<Outcome<null, string>> {
  const { member, incarnation, clock, random, profile } = options
  const { disk } = member
  const known = await withRoom(disk, () => openIdentity(disk, fileVault))
  if (!known.ok) return fail(`identity: ${known.error.message}`)
  const identity = known.value ?? (await createIdentity(disk, fileVault, identityFor(member.id)))
  const self = { ...identity, version: '1', isJoining: false }
  const { session, network: transport, onConnected } = options
  const link = {
    incarnation,
    transport,
    self,
    session,
    pin: identity.credential.pin,
    log: quiet,
    clock,
    onConnected,
  }
  const made: { files?: Recovery; links?: Links } = {}
  let poll = (): void => undefined
  const contents = new Contents({ disk, warn: () => undefined })
  await contents.removeInterrupted()
  const opened = await openMembership(
    {
      disk,
      contents,
      clock,
      random,
      log: quiet,
      offload: slowOffload(clock),
      version: self.version,
      identity,
      addresses: () => [],
      beginning: { kind: 'join', members: options.seeds },
      network: (wiring) => {
        made.links = new Links({ ...link, ...wiring })
        return made.links
      },
      isPresenceOn: () => false,
      versionFloor: 0,
      notices: [],
      tickMs: profile.tickMs,
      limits: limitsOf(profile),
      events: {
        notes: () => undefined,
        status: () => poll(),
        stepped: () => undefined,
        applied: () => undefined,
        presence: () => undefined,
        files: () => options.files(contents),
        removed: () => options.silenced('removed'),
      },
    },
    (parts) => {
      made.files = parts.files
      return watched(parts, options)
    },
  )
  if (!opened.ok) return fail(`${opened.error.kind}: ${opened.error.message}`)
  const app = opened.value
  const { files, links } = made
  assert(files !== undefined && links !== undefined, 'an open member has files and a network')
  const { storage, store, outbox, isLogTruncated } = files
  if (isLogTruncated) return fail('behind-its-mark: it lost what it had promised')
  const { applied } = app.machineEvents
  app.machineEvents.applied = (what, at) => {
    options.applied(member.id, what, at.index)
    applied(what, at)
  }
  if (profile.churn === 'bare') app.changes.settleRoles = () => undefined
  watchCatchUp(app, member, options.isHeld)
  poll = () => reportFailure(app, options)
  const { machine, replica, proposer, documents, texts, roster, group, attachments } = app
  member.process = {
    machine,
    replica,
    proposer,
    documents,
    texts,
    roster,
    group,
    attachments,
    storage,
    store,
    outbox,
    ticker: app.ticker,
    contact: app.contact,
    renames: app.renames,
    peers: app.peers,
    replication: app.replication,
    links,
    writes: new Writes({
      offload: slowOffload(clock),
      load: (id) => texts.load(id),
      documents,
      clock,
      writeBlocker: () => null,
    }),
    get leader() {
      return BigInt(app.self.leaderId ?? 0)
    },
    get isOpen() {
      return links.isStarted
    },
    receive: (message) => replica.receive(message),
  }
  await app.lifecycle.start()
  return ok(null)
}

/** The checkers look at everything that goes in and out below the member. */
function watched({ machine, files, raw }: MemberParts, options: ProcessOptions): MemberParts {
  const { member, founders, profile } = options
  if (files.isLogTruncated) return { machine, files, raw } // it takes part in nothing
  member.recovered(recoveredFrom(files))
  if (files.applied > 0) member.settled(files.applied, digestHex(machine.state.digest))
  // The stored state may be ahead of the snapshot.
  const { confState } = files.storage.initialState()
  if (files.applied > profile.founders) member.configured(files.applied, confState, false)
  raw.bootstrap(founders.map((id) => ({ id: BigInt(id), context: memberContext(id, id) })))
  watchReadys(raw, member)
  watchMachine(machine, member, profile.founders)
  const journal = witnessed(files.journal, {
    saving: (saving) => member.saving.push(saving),
    saved: (saving) => member.saved(saving),
    refused: () => undefined,
    snapshotSaved: ({ index }) => {
      member.durable.snapshot = Math.max(member.durable.snapshot, index)
    },
  })
  return { machine, files: { ...files, journal }, raw }
}

function recoveredFrom({ storage }: Recovery): Recovered {
  const { hardState } = storage.initialState()
  const snapshot = storage.snapshotMetadata()
  const first = storage.firstIndex()
  const last = storage.lastIndex()
  const entries = first > last ? ok([]) : storage.entries(first, last + 1, Number.MAX_SAFE_INTEGER)
  assert(entries.ok, 'the log that was just read is there')
  return { hardState, snapshot: snapshot.index === 0 ? null : snapshot, entries: entries.value }
}

/** A member whose state has diverged counts as failed, like one that throws. */
function reportFailure(
  { self: { failure } }: WholeMembership,
  { halted, silenced }: ProcessOptions,
): void {
  if (failure === null || failure.kind === 'full' || failure.kind === 'read-only') return
  if (failure.kind === 'clone' || failure.kind === 'forgetful') return silenced(failure.kind)
  halted(failure.cause ?? new InvariantBroken(failure.message))
}

function limitsOf(profile: Profile): MemberLimits {
  const { hourMs, segmentBytes, snapshotEntries, trailingEntries, textsIdleMs } = profile
  return {
    hourMs,
    putOffMs: 200,
    saveMs: 300,
    segmentBytes,
    outboxGarbageBytes: 4_096,
    snapshots: {
      entries: snapshotEntries,
      bytes: 1_000_000,
      trailingEntries,
      trailingBytes: 1_000_000,
    },
    // 0: as in the app, which is longer than any world lasts.
    texts:
      textsIdleMs === 0 ? null : { pollMs: textsIdleMs, idleMs: textsIdleMs, loadedLengthMax: 0 },
  }
}
