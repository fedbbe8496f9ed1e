/** Reads a data directory of release 7101224 into today's state. It writes nothing there. */
import type { ClusterId, DeviceId } from '../../../src-shared/basics/ids.ts'
import { fail, type Outcome, ok } from '../../../src-shared/basics/outcome.ts'
import type { Entry } from '../../consensus/raft/entry.ts'
import { confChangeOf } from '../../consensus/replica/conf-change.ts'
import { contextOf, memberChangeOf, noContext } from '../../core/state/change-context.ts'
import type { PendingNote } from '../../logic/edits/pending.ts'
import { applyNote } from '../../logic/replicated/apply.ts'
import { applyMembers } from '../../logic/replicated/apply-entry.ts'
import type { LogPosition } from '../../logic/replicated/chain.ts'
import { isNoteCommand } from '../../logic/replicated/command-tuple.ts'
import { applyDeviceCommand } from '../../logic/replicated/members/table.ts'
import {
  type NotesState,
  newState,
  putMembers,
  putNote,
  putPurged,
} from '../../logic/replicated/state.ts'
import { readFirstIdentity } from '../../network/identity/identity.ts'
import type { Disk } from '../../storage/disk/disk.ts'
import { encodeFrames } from '../../storage/history-files/frames.ts'
import { noFile } from '../../storage/history-files/history-file.ts'
import type { HistoryFiles } from '../../storage/history-files/history-files.ts'
import { LogTail } from '../../storage/history-files/log-tail.ts'
import { chainRecords } from '../../storage/snapshot/chain.ts'
import { toRecovered } from '../../storage/wal/recovered.ts'
import { type Salvage, salvage } from '../../storage/wal/salvage.ts'
import { scanDirectory } from '../../storage/wal/scan.ts'
import { OldEntries } from './old-commands.ts'
import { convertHistory } from './old-history.ts'
import { readOldOutbox } from './old-outbox.ts'
import { type OldSnapshot, readOldSnapshot } from './old-snapshot.ts'
import { keepTitles } from './old-titles.ts'

export interface OldNotes {
  /** After the whole log: a leader may have committed more than this device knew. */
  readonly state: NotesState
  /** Under the old device id. Some of these commands may be applied already. */
  readonly pending: readonly PendingNote[]
  readonly isOutboxDamaged: boolean
}

export interface OldDirectory extends OldNotes {
  readonly clusterId: ClusterId
  readonly selfId: DeviceId
  /** The last index known to be committed. */
  readonly committedIndex: number
  readonly logEnd: LogPosition
  /** The log ends before entries that it once had. */
  readonly isLogCut: boolean
}

/** A message for the user that names the file. */
export interface Unreadable {
  readonly kind: 'damaged' | 'disk'
  readonly message: string
}

/** Writes the converted histories to `histories`, unsynced. Rejects what that release did not start on. */
export async function readOldDirectory(
  disk: Disk,
  histories: HistoryFiles,
): Promise<Outcome<OldDirectory, Unreadable>> {
  const identity = await readFirstIdentity(disk)
  if (!identity.ok) return failDamaged(`${identity.error.file}: ${identity.error.message}.`)
  const log = await readLog(disk)
  if (!log.ok) return log
  const snapshot = await readOldSnapshot(log.value.records)
  if (snapshot === null) return failDamaged('snap: its records cannot be read.')
  const { entries, index, term, committedIndex, isLogCut } = log.value
  const notes = await notesFrom(disk, { snapshot, entries }, histories)
  const last = entries.at(-1) ?? { index, term }
  const logEnd = { index: last.index, term: last.term }
  const { clusterId, nodeId: selfId } = identity.value
  return ok({ ...notes, clusterId, selfId, committedIndex, logEnd, isLogCut })
}

/** Reads what it can, without histories, also from a damaged directory. */
export async function salvageOldDirectory(disk: Disk): Promise<OldNotes> {
  const { records, entries } = await salvage(disk)
  const snapshot = (await readOldSnapshot(records)) ?? emptySnapshot
  return notesFrom(disk, { snapshot, entries }, null)
}

const emptySnapshot: OldSnapshot = { notes: [], members: [], purged: [], series: [] }

type OldLog = Salvage &
  Pick<OldDirectory, 'committedIndex' | 'isLogCut'> & { readonly term: number }

/** The journal's format has not changed since that release. */
async function readLog(disk: Disk): Promise<Outcome<OldLog, Unreadable>> {
  const scanned = await scanDirectory(disk)
  if (!scanned.ok) {
    const { kind, file, message, advice } = scanned.error
    const text = `${file}: ${message} ${advice}`
    if (kind === 'disk') return fail({ kind, message: text })
    if (kind !== 'behind-its-mark') return failDamaged(text)
    // The device gets a new id, so its lost votes do no harm.
    const salvaged = await salvage(disk)
    return ok({ ...salvaged, term: 0, committedIndex: salvaged.index, isLogCut: true })
  }
  if (scanned.value.kind === 'empty') {
    const others = [...(await disk.names('notes')), ...(await disk.names('outbox'))]
    if (others.length > 0)
      return failDamaged('wal is missing. Restore the directory from a backup.')
    const records = chainRecords(disk, [])
    return ok({ index: 0, term: 0, records, entries: [], committedIndex: 0, isLogCut: false })
  }
  const { scan } = scanned.value
  const { snapshot, entries, hardState } = toRecovered(scan)
  const { index, term } = snapshot ?? { index: 0, term: 0 }
  const records = chainRecords(disk, scan.chains[0] ?? [])
  return ok({ index, term, records, entries, committedIndex: hardState.commit, isLogCut: false })
}

async function notesFrom(
  disk: Disk,
  { snapshot, entries }: { readonly snapshot: OldSnapshot; readonly entries: readonly Entry[] },
  histories: HistoryFiles | null,
): Promise<OldNotes> {
  const state = newState()
  putMembers(state, new Map(snapshot.members.map((member) => [member.id, member])))
  for (const purged of snapshot.purged) putPurged(state, purged)
  for (const old of snapshot.notes) {
    const converted = histories === null ? null : await convertHistory(disk, old)
    putNote(state, converted?.note ?? old)
    if (converted === null) continue
    const { frames, walk } = converted
    await histories?.append(old.id, noFile, { bytes: encodeFrames(frames), walk })
  }
  const titleOf = (id: string) => state.notes.get(id)?.title ?? null
  const decoder = new OldEntries(snapshot.series, titleOf)
  const tail = new LogTail(state.notes.values())
  for (const entry of entries) {
    if (entry.type !== 'EntryNormal') applyConfChange(state, entry)
    else if (entry.data !== null) {
      const command = decoder.decode(entry.data)
      if (command === null) continue
      if (isNoteCommand(command)) tail.add({ command, ...applyNote(state, command, entry) }, entry)
      else if (command.kind === 'device.rename' || command.kind === 'device.reads') {
        putMembers(state, applyDeviceCommand(state.members, command, entry.index).table)
      }
    }
  }
  if (histories !== null) await tail.appendTo(histories)
  // The numbers of that release's formats have other meanings today.
  putMembers(state, new Map([...state.members].map(([id, { reads: _, ...rest }]) => [id, rest])))
  const { pending, isDamaged } = await readOldOutbox(disk, titleOf)
  keepTitles(state, pending)
  return { state, pending, isOutboxDamaged: isDamaged }
}

/** Keeps the devices' names for the history, and the removals, after which a device's commands were rejected. */
function applyConfChange(state: NotesState, entry: Entry): void {
  const change = confChangeOf(entry)
  const context = contextOf(change)
  const members = memberChangeOf(change, state.members)
  applyMembers(state, members, context.ok ? context.value : noContext, entry.index)
}

function failDamaged(message: string): Outcome<never, Unreadable> {
  return fail({ kind: 'damaged', message })
}
