import type { NoteId } from '../../src-shared/base/ids.ts'
import { noOffload, type Offload } from '../../src-shared/base/offload.ts'
import { fail, type Outcome, ok } from '../../src-shared/base/outcome.ts'
import type { BaseChange, PendingNote } from '../../src-shared/notes/editing/pending.ts'
import { type Disk, DiskFailed } from '../disk/disk.ts'
import { isTransient, rewrite, syncFound } from '../disk/durable.ts'
import { garbageBytesMax, LoggedOutbox, type OutboxSizes } from './logged-outbox.ts'
import { type LogFiles, listLogs } from './outbox-files.ts'
import { nowhere, type OutboxRead, readLog } from './outbox-reader.ts'
import type { Leftover } from './outbox-writer.ts'
import type { CommitPosition } from './update.ts'

/** This device's edits that the group has not agreed to yet. Survives a restart. One per data directory. */
export interface Outbox {
  /**
   * Replaces the note's whole pending state and resolves when it is durable. Exception: a put that only clears sent commands
   * may resolve at once and be written at the next `settle`. Calls during a write share the next fsync, and the last put per
   * note wins. Rejects with `DiskFailed`: after `full` and `read-only` the note is unchanged and the caller may retry; any
   * other failure is final, also for later calls.
   *
   * `change` led to the note's base text, and is written in its place. Without it the old and the new text are compared.
   */
  put(pending: PendingNote, change?: BaseChange | null): Promise<void>
  /** Call when typing pauses: removes agreed commands from the log, unless another write has done so. */
  settle(): void
  /** Reports an applied entry. Later puts may depend on it, so they also record that it is committed. */
  applied(at: CommitPosition): void
  sizes(): OutboxSizes
  /** Waits for earlier puts. A put after closing is a bug. */
  close(): Promise<void>
}

export interface OutboxOptions {
  /** Make durable what is found, because it will be sent or shown as saved. Not for those who only look. */
  readonly isSynced?: boolean
  /** Relative to the disk's root, without a slash at the end. */
  readonly dir: string
  /** How much garbage the log may hold before it is written anew; `garbageBytesMax` of logged-outbox.ts when not given. */
  readonly garbageBytesMax?: number
  /** Encodes long updates. */
  readonly offload?: Offload
}

export interface OutboxOpened {
  readonly outbox: Outbox
  /** In the order in which the notes became pending. */
  readonly pending: readonly PendingNote[]
  /** The raft log is committed up to this entry. The journal stores the commit index slightly later than the outbox. */
  readonly agreed: CommitPosition
  /** Problems to show to the user; empty after a clean stop and after most crashes. */
  readonly notices: readonly OutboxNotice[]
}

/** torn: the last write before a crash did not arrive whole. damaged: records that were once acknowledged are unreadable. */
export interface OutboxNotice {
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
    return await open(disk, {
      dir: options.dir,
      garbageBytesMax: options.garbageBytesMax ?? garbageBytesMax,
      offload: options.offload ?? noOffload,
      isSynced: options.isSynced ?? false,
    })
  } catch (failure) {
    if (!(failure instanceof DiskFailed)) throw failure
    return fail({ kind: 'unreadable', file: failure.file, message: failure.message })
  }
}

async function open(
  disk: Disk,
  location: Required<OutboxOptions>,
): Promise<Outcome<OutboxOpened, OutboxError>> {
  const files = await listLogs(disk, location.dir)
  const [newest] = files.logs
  const { highestGeneration } = files
  if (newest === undefined) {
    const found = { current: null, size: 0, leftovers: leftoversOf(files, 'sound') }
    const replay = { pending: [], agreed: nowhere }
    const outbox = new LoggedOutbox(disk, location, { ...found, ...replay, highestGeneration })
    return ok({ outbox, ...replay, notices: [] })
  }
  if (location.isSynced) await syncFound(disk, location.dir, newest.name)
  const read = await readLog(disk, newest)
  if ('version' in read) return fail({ kind: 'newer', file: newest.name, version: read.version })
  const { pending, agreed, state } = read
  if (location.isSynced && pending.length > 0) {
    await rewrite(disk, newest.name, ...read.lastFrame).catch((cause: unknown) => {
      if (!isTransient(cause)) throw cause // a full or read-only disk must open
    })
  }
  const outbox = new LoggedOutbox(disk, location, {
    current: { name: newest.name, state },
    size: newest.size,
    leftovers: leftoversOf(files, state === 'damaged' ? 'damaged' : read.before),
    pending,
    agreed,
    highestGeneration,
  })
  return ok({ outbox, pending, agreed, notices: noticesOf(newest.name, read) })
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
