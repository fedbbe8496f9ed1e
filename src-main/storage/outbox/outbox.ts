/** Opens the outbox, the log of this device's edits that the group has not committed yet, and reports any damage in it. */
import type { NoteId } from '../../../src-shared/basics/ids.ts'
import { fail, type Outcome, ok } from '../../../src-shared/basics/outcome.ts'
import type { PendingNote } from '../../logic/edits/pending.ts'
import { type Disk, DiskFailed } from '../disk/disk.ts'
import { rewrite, syncFound, unlessTransient } from '../disk/durable.ts'
import { LoggedOutbox, type LogOptions } from './logged-outbox.ts'
import { type LogFiles, listLogs } from './outbox-files.ts'
import { emptyLog, type OutboxRead, readLog } from './outbox-reader.ts'
import type { Leftover } from './outbox-writer.ts'
import type { CommitPosition } from './update.ts'

export type Outbox = LoggedOutbox

export interface OutboxOptions extends LogOptions {
  /** Make durable what is found, because it will be sent or shown as saved. Not for callers that only inspect. */
  readonly isSynced?: boolean
}

export interface OutboxOpened {
  readonly outbox: Outbox
  /** In the order in which the notes became pending. */
  readonly pending: readonly PendingNote[]
  /** The raft log is committed up to this entry. The journal stores the commit index slightly later than the outbox. */
  readonly committed: CommitPosition
  /** Problems to show to the user; empty after a clean stop and after most crashes. */
  readonly notices: readonly OutboxNotice[]
}

/** torn: the last write before a crash did not arrive whole. damaged: records that were once acknowledged are unreadable. */
interface OutboxNotice {
  readonly kind: 'torn' | 'damaged'
  readonly file: string
  /** Offset of the first unreadable byte. */
  readonly offset: number
  /** The file's name after the first write of this run. A damaged file is never deleted. */
  readonly quarantinedAs: string
  /** Notes whose newest state could not be recovered. */
  readonly behind: readonly NoteId[]
  readonly message: string
}

/** newer: written by a later version. unreadable: the machine could not read it. Nothing was changed. */
export type OutboxError =
  | { readonly kind: 'newer'; readonly file: string; readonly version: number }
  | { readonly kind: 'unreadable'; readonly file: string; readonly message: string }

/** Reads what is pending. Needs to write nothing, so that it works on a full or read-only disk. */
export async function openOutbox(
  disk: Disk,
  options: OutboxOptions,
): Promise<Outcome<OutboxOpened, OutboxError>> {
  try {
    return await open(disk, options)
  } catch (failure) {
    if (!(failure instanceof DiskFailed)) throw failure
    return fail({ kind: 'unreadable', file: failure.file, message: failure.message })
  }
}

async function open(
  disk: Disk,
  options: OutboxOptions,
): Promise<Outcome<OutboxOpened, OutboxError>> {
  const { dir, isSynced } = options
  const files = await listLogs(disk, dir)
  const [newest] = files.logs
  if (isSynced && newest !== undefined) await syncFound(disk, dir, newest.name)
  const read = newest === undefined ? emptyLog : await readLog(disk, newest)
  const name = newest?.name ?? ''
  if ('version' in read) return fail({ kind: 'newer', file: name, version: read.version })
  const { pending, committed, state } = read
  // After a failed fsync the last frame may be in the page cache only, so write it again. A full or read-only disk must still open.
  if (isSynced && pending.length > 0) await unlessTransient(rewrite(disk, name, ...read.lastFrame))
  const outbox = new LoggedOutbox(disk, options, {
    current: newest === undefined ? null : { name, state },
    size: newest?.size ?? 0,
    leftovers: leftoversOf(files, state === 'damaged' ? 'damaged' : read.before),
    pending,
    committed,
    logged: read.logged,
    highestGeneration: files.highestGeneration,
  })
  return ok({ outbox, pending, committed, notices: noticesOf(name, read) })
}

function leftoversOf(files: LogFiles, older: Leftover['state']): Leftover[] {
  const staleFiles: Leftover[] = files.staleFiles.map((name) => ({ name, state: 'sound' }))
  return [...staleFiles, ...files.logs.slice(1).map(({ name }) => ({ name, state: older }))]
}

function noticesOf(file: string, { state, offset, behind }: OutboxRead): OutboxNotice[] {
  if (state === 'sound') return []
  const quarantinedAs = `${file}.${state}`
  const message =
    state === 'torn'
      ? 'The last write before Quire stopped is incomplete. It was never reported as saved. The file is kept.'
      : 'Some unsynced edits are unreadable. The others were recovered, and the file is kept.'
  return [{ kind: state, file, offset, quarantinedAs, behind, message }]
}
