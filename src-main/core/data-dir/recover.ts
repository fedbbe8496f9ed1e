import { assert } from '../../../src-shared/basics/assert.ts'
import type { DeviceId } from '../../../src-shared/basics/ids.ts'
import { fail, type Outcome, ok } from '../../../src-shared/basics/outcome.ts'
import { userError } from '../../../src-shared/i18n/fields.ts'
import type { Message } from '../../../src-shared/i18n/message.ts'
import type { MemberRecord } from '../../../src-shared/members/member.ts'
import type { ConfState } from '../../consensus/raft/entry.ts'
import { copyEntries } from '../../consensus/raft/log/copy-entries.ts'
import { emptyConfState, MemoryStorage } from '../../consensus/raft/log/memory-storage.ts'
import type { Journal, Recovered } from '../../consensus/replica/ports.ts'
import type { Offload } from '../../logic/scheduling/offload.ts'
import { type Disk, DiskFailed } from '../../storage/disk/disk.ts'
import { advices } from '../../storage/framing/errors.ts'
import { type Outbox, type OutboxOpened, openOutbox } from '../../storage/outbox/outbox.ts'
import { NoteStore } from '../../storage/store/note-store.ts'
import { StateFile } from '../../storage/store/state-file.ts'
import { nothingRecovered } from '../../storage/wal/recovered.ts'
import { type Choices, readChosenVoters } from '../cluster/chosen-voters.ts'
import { AddressHints } from '../cluster/discovery/address-hints.ts'
import { type LogSample, readLogSamples } from '../cluster/forks/log-samples.ts'
import { type ReportsById, readMemberReports } from '../cluster/member-reports.ts'
import { PeerRecords, peerRecordsFile } from '../cluster/peer-records.ts'
import { ConfirmedFile } from '../cluster/replication/confirmed-file.ts'
import { readUnconfirmed } from '../cluster/unconfirmed-members.ts'
import { readInformed } from '../cluster/unmet-members.ts'
import { hourMs, Uptime } from '../cluster/uptime.ts'
import type { HostPorts } from '../ports/host-ports.ts'
import { SnapshotUnreadable, type StateMachine } from '../state/machine.ts'
import { closedJournal, loadReadOnly } from '../state/read-only-log.ts'
import { fileError, logError, newerFile, outboxError, type RecoverError } from './recover-errors.ts'
import { openWithState } from './restore-state.ts'
import { forgetUnsentMark, lossMessage, unsentMissing } from './unsent-mark.ts'

export const notesDir = 'notes'

/** A membership's opened files and the state read from them. */
export interface Recovery {
  readonly journal: Journal
  readonly storage: MemoryStorage
  readonly outbox: Outbox
  readonly pending: OutboxOpened['pending']
  readonly committed: OutboxOpened['committed']
  readonly store: NoteStore
  readonly stateFile: StateFile
  readonly peerRecords: PeerRecords
  readonly hints: AddressHints
  readonly hours: Uptime
  readonly confirmedFile: ConfirmedFile
  readonly chosenVoters: Choices
  readonly unconfirmed: readonly MemberRecord[]
  readonly informed: readonly DeviceId[]
  readonly memberReports: ReportsById
  readonly logSamples: readonly LogSample[]
  /** Index and configuration of the restored state; 0 and empty if the whole log is to be replayed. */
  readonly applied: number
  readonly confState: ConfState
  /** The log has lost acknowledged entries. The membership is read-only and takes no part in Raft. */
  readonly isLogTruncated: boolean
  /** Repairs to report to the user. The journal may append more later. */
  readonly notices: readonly string[]
  /** Message for the user about outbox edits that cannot be read; null if none are missing. */
  readonly loss: Message | null
}

/** Default: the production limits. */
export interface StorageLimits {
  /** Length of an hour in the uptime statistics. */
  readonly hourMs: number
  /** How long the store delays writing note files while edits keep coming. */
  readonly putOffMs: number
  /** Delay before the state is stored, and the interval between fsyncs of the history, which it waits for. */
  readonly saveMs?: number
  readonly segmentBytes: number
  readonly outboxGarbageBytes: number
}

export interface RecoverOptions extends HostPorts<'disk' | 'clock' | 'random' | 'log'> {
  readonly machine: StateMachine
  /** Of the app. */
  readonly version: string
  readonly offload?: Offload
  readonly limits?: Partial<StorageLimits>
  /** False: no note gets a file. Texts are then read from the snapshot, and leave memory only by a restart [E15]. */
  readonly hasNoteFiles?: boolean | undefined
}

/** Opens a membership's log, snapshot, outbox and note files, and restores the state machine. */
export async function recover(options: RecoverOptions): Promise<Outcome<Recovery, RecoverError>> {
  const { disk, clock, random, log, machine, offload, version: appVersion } = options
  const notices: string[] = []
  const onNotice = ({ file, message }: { file: string; message: string }) => {
    log.warn(`journal: ${file}: ${message}`)
    notices.push(`${file}: ${message}`)
  }
  const stateFile = new StateFile({ disk, dir: notesDir, clock, offload, appVersion })
  const segmentBytesMax = options.limits?.segmentBytes
  const opened = await openWithState(
    disk,
    { clock, random, onNotice, segmentBytesMax },
    { machine, file: stateFile },
  )
  if (!opened.ok) {
    const { kind, file, message } = opened.error
    const mayBeRead = kind === 'behind-its-mark' && (await loadReadOnly(disk, machine))
    if (mayBeRead)
      return openFiles(options, { ...nothingLogged, stateFile, notices: [`${file}: ${message}`] })
    const as = kind === 'newer-format' ? 'newer' : kind === 'disk' ? 'disk' : 'damaged'
    return fail(userError(as, logError(file, message, advices[kind])))
  }
  const { id, journal, recovered, restore } = opened.value
  try {
    await restore()
  } catch (cause) {
    if (cause instanceof DiskFailed)
      return closing(journal, userError('disk', fileError(cause.file, cause.message)))
    if (!(cause instanceof SnapshotUnreadable)) throw cause
    if (cause.error.kind === 'newer') return closing(journal, newerFile('snap'))
    return closing(journal, userError('damaged', fileError('snap', cause.message)))
  }
  assert(machine.index >= (recovered.snapshot?.index ?? 0), 'the log goes on from the state')
  const files = await openFiles(options, {
    journal,
    recovered,
    stateFile,
    isLogTruncated: false,
    notices,
  })
  if (files.ok) {
    const { storage } = files.value
    stateFile.follow({ logId: id, snapshotIndex: () => storage.snapshotMetadata().index })
  }
  return files
}

/** The result of opening the journal. */
interface Logged extends Pick<Recovery, 'journal' | 'stateFile' | 'isLogTruncated'> {
  readonly recovered: Recovered
  readonly notices: string[]
}

const nothingLogged: Omit<Logged, 'notices' | 'stateFile'> = {
  journal: closedJournal,
  recovered: nothingRecovered,
  isLogTruncated: true,
}

/** Opens all files of the membership other than the journal. */
async function openFiles(
  { disk, clock, log, limits, offload, machine, hasNoteFiles }: RecoverOptions,
  { journal, recovered, stateFile, isLogTruncated, notices }: Logged,
): Promise<Outcome<Recovery, RecoverError>> {
  const peerRecords = await PeerRecords.open({ disk, clock, log })
  if (!peerRecords.ok) return closing(journal, newerFile(peerRecordsFile.path))
  const outbox = await openOutbox(disk, {
    dir: 'outbox',
    isSynced: true,
    offload,
    garbageBytesMax: limits?.outboxGarbageBytes,
  })
  if (!outbox.ok) return closing(journal, outboxError(outbox.error))
  const store = new NoteStore(disk, {
    isOff: hasNoteFiles === false,
    putOffMs: limits?.putOffMs,
    clock,
    dir: notesDir,
    offload,
    failed: (failure) => log.error(`store: ${failure.message}; it is rebuilt at the next start`),
  })
  const loss = await lossOf(disk, outbox.value)
  if (loss !== null) log.error(`outbox: ${loss.text}`)
  notices.push(...outbox.value.notices.map(describeNotice))
  const storage = new MemoryStorage()
  const { snapshot, hardState, entries } = recovered
  if (snapshot !== null) storage.applySnapshot({ data: null, metadata: snapshot })
  const { index: applied, confState } = isLogTruncated
    ? { index: 0, confState: emptyConfState }
    : machine.state
  storage.setHardState({ ...hardState, commit: Math.max(hardState.commit, applied) })
  storage.setInitialConfState(confState)
  // As read, the payloads are views that keep the log's whole read buffers alive.
  storage.append(copyEntries(entries))
  return ok({
    journal,
    storage,
    outbox: outbox.value.outbox,
    pending: outbox.value.pending,
    committed: outbox.value.committed,
    store,
    stateFile,
    peerRecords: peerRecords.value,
    hints: await AddressHints.open({ disk, clock, log }),
    hours: await Uptime.open({ disk, clock, log, hourMs: limits?.hourMs ?? hourMs }),
    confirmedFile: await ConfirmedFile.open({ disk, clock, log }),
    chosenVoters: await readChosenVoters(disk),
    unconfirmed: await readUnconfirmed(disk),
    informed: await readInformed(disk),
    memberReports: await readMemberReports(disk),
    logSamples: await readLogSamples(disk),
    applied,
    confState,
    isLogTruncated,
    notices,
    loss,
  })
}

async function lossOf(disk: Disk, { pending, notices }: OutboxOpened): Promise<Message | null> {
  const missing = await unsentMissing(disk, pending)
  await forgetUnsentMark(disk)
  const damaged = notices.filter(({ kind }) => kind === 'damaged')
  const files = damaged.map(({ quarantinedAs }) => quarantinedAs)
  return lossMessage(missing, files)
}

async function closing(
  journal: Journal,
  error: RecoverError,
): Promise<Outcome<never, RecoverError>> {
  await journal.close()
  return fail(error)
}

function describeNotice(notice: OutboxOpened['notices'][number]): string {
  const { kind, file, offset, quarantinedAs, behind } = notice
  if (kind === 'torn') return `${file}: the last write before a crash was cut off at ${offset}.`
  return `${file}: unreadable from byte ${offset} on; ${behind.length} notes may lack pending edits. Set aside as ${quarantinedAs}.`
}
