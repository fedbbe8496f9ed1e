/** Keeps one folder up to date with the notes, in both directions, until it is stopped. README.md has the rules. */
import type { Clock } from '../../src-shared/base/clock.ts'
import type { NoteId } from '../../src-shared/base/ids.ts'
import { causeOf, type Text, textField } from '../../src-shared/i18n/fields.ts'
import { message } from '../../src-shared/i18n/message.ts'
import type { MirrorStatus } from '../../src-shared/ipc/backup-calls.ts'
import type { Disk } from '../disk/disk.ts'
import { MirrorError, type MirrorFolder } from './folder.ts'
import { isGitBusy } from './git.ts'
import { Incoming } from './incoming.ts'
import type { MirroredNotes } from './mirrored-notes.ts'
import { writeChanges } from './outgoing.ts'
import { PastFiles } from './past-files.ts'
import { Records } from './records.ts'
import { Session } from './session.ts'
import { loadStopped } from './stopped.ts'

/** From an edit to its file, and between two checks of a file that is changing. */
export const settleMs = 500
/** The folder is scanned this often, or more seldom if that would take over a fiftieth of the time. */
export const scanMs = 1_500
const scanMsMax = 15_000
const scanShare = 50
const retryMs = 3_000
export const skippedListedMax = 1_000

const gitBusy = message(
  'mirror.git-busy',
  'Git has a detached HEAD, or a rebase or bisect under way. The mirror continues when Git is back on a branch.',
)

export interface MirrorPorts {
  readonly folder: MirrorFolder
  /** The id of the folder's file system when it was chosen. */
  readonly fileSystem: number
  readonly disk: Disk
  readonly clock: Clock
  notes(): Promise<MirroredNotes>
  changed(): void
}

export class Mirror {
  /** Existing notes that were matched with a file of the folder. */
  readonly found = new Set<NoteId>()
  readonly #ports: MirrorPorts
  readonly #stopping = new AbortController()
  readonly #past: PastFiles
  readonly #running: Promise<void>
  #open: { readonly session: Session; readonly incoming: Incoming } | null = null
  #error: Text | null = null
  /** Replaced attachments that the group does not have yet. */
  #pending: readonly (readonly [string, { readonly reason: Text }])[] = []
  /** As last reported. */
  #reported = ''
  #isBehind = true
  #hasNews = false
  #scanAt = 0
  #wake: () => void = () => undefined

  constructor(ports: MirrorPorts) {
    this.#ports = ports
    this.#past = new PastFiles(ports.clock)
    this.#running = this.#run()
  }

  get status(): MirrorStatus {
    const leftOut = [...(this.#open?.incoming.leftOut ?? [])]
    const failed = [...(this.#open?.session.skipped ?? []), ...this.#pending]
    const isComplete = failed.length === 0 && !leftOut.some(([, { isError }]) => isError)
    return {
      folder: this.#ports.folder.root,
      isUpToDate: isComplete && !this.#isBehind && !this.#hasNews && this.#error === null,
      ...textField('error', this.#error),
      skipped: [...failed, ...leftOut]
        .slice(0, skippedListedMax)
        .map(([path, { reason }]) => ({ path, ...textField('reason', reason) })),
    }
  }

  /** Null: the attachments have changed. */
  changed(ids: readonly NoteId[] | null): void {
    const layout = this.#open?.session.layout
    if (ids === null) layout?.filesChanged()
    else for (const id of ids) layout?.noteChanged(id)
    this.#hasNews = true
    // A window may be sent the status in between, so the next round reports even an equal one.
    this.#reported = ''
    this.#wake()
  }

  /** The device has changed groups. */
  reset(): void {
    this.#open = null
  }

  async stop(): Promise<void> {
    this.#stopping.abort()
    this.#wake()
    await this.#running
  }

  async #run(): Promise<void> {
    const { clock, changed } = this.#ports
    const { signal } = this.#stopping
    while (!signal.aborted) {
      let waitMs = retryMs
      try {
        waitMs = await this.#round()
        this.#error = null
      } catch (error) {
        if (signal.aborted) return
        // The next round starts from the records, as after a crash.
        this.#open = null
        this.#error = messageOf(error, this.#ports.folder.root)
      }
      const status = JSON.stringify(this.status)
      if (status !== this.#reported) changed()
      this.#reported = status
      const began = clock.now()
      const isDue = () =>
        clock.now() - began >=
        (this.#hasNews && this.#error === null ? Math.min(waitMs, settleMs) : waitMs)
      while (!signal.aborted && !isDue())
        await this.#sleep(Math.min(waitMs, this.#hasNews ? settleMs : waitMs))
    }
  }

  #sleep(ms: number): Promise<void> {
    return new Promise((resolve) => {
      const stop = this.#ports.clock.after(ms, resolve)
      this.#wake = () => {
        stop()
        resolve()
      }
    })
  }

  /** Returns how long to wait for the next one. */
  async #round(): Promise<number> {
    const { folder, fileSystem, clock } = this.#ports
    this.#isBehind ||= this.#hasNews
    this.#hasNews = false
    await folder.ensureAvailable(fileSystem)
    if (await isGitBusy(folder.root)) throw new MirrorError(gitBusy)
    const isFirst = this.#open === null
    const { session, incoming } = this.#open ?? (await this.#begin())
    session.past.expire()
    const pause = () => session.pause()
    await session.layout.update(pause)
    if (clock.now() >= this.#scanAt) {
      const lastScanMs = await incoming.scan()
      // If the disk went away during the scan, its files only seemed deleted.
      await folder.ensureAvailable(fileSystem)
      const idleMs = Math.min(scanMsMax, Math.max(scanMs, scanShare * lastScanMs))
      this.#scanAt = clock.now() + (incoming.hasDoubts ? settleMs : idleMs)
      await session.layout.update(pause)
    }
    if (isFirst && incoming.hasDoubts) {
      // The files that are there may be these very notes, under other names.
      this.#isBehind = true
      return settleMs
    }
    const hasMore = await writeChanges(session, (path) => incoming.isInDoubt(path))
    const { layout, records, notes } = session
    const files = [...layout.files]
    this.#pending = files.flatMap(([path, file]) => {
      const reason = notes.pendingReason(file)
      return reason === null ? [] : [[path, { reason }] as const]
    })
    this.#isBehind =
      hasMore ||
      incoming.hasDoubts ||
      layout.dirty.size > 0 ||
      files.some(([path, { hash }]) => records.contents.get(path)?.hash !== hash)
    return hasMore ? 0 : Math.max(0, this.#scanAt - clock.now())
  }

  async #begin(): Promise<{ session: Session; incoming: Incoming }> {
    const { folder, disk, clock } = this.#ports
    const { signal } = this.#stopping
    const records = new Records(disk)
    await records.load(async ({ path, now, before }) => {
      signal.throwIfAborted()
      if (await folder.isStaged(path, now.hash)) return false
      // A power cut may have undone the rename together with the staging.
      if (before === null || before.hash === now.hash) return true
      return (await folder.find(path))?.stamp !== before.stamp
    })
    await folder.clearStaged()
    const notes = await this.#ports.notes()
    const session = new Session({
      folder,
      records,
      notes,
      past: this.#past,
      found: this.found,
      clock,
      signal,
    })
    this.#open = { session, incoming: new Incoming(session, clock, await loadStopped(disk)) }
    this.#scanAt = 0
    return this.#open
  }
}

export function messageOf(error: unknown, folder: Text): Text {
  if (error instanceof MirrorError) return causeOf(error)
  const { code } = error as NodeJS.ErrnoException
  if (code === 'ENOSPC' || code === 'EDQUOT')
    return message(
      'mirror.disk-full',
      'The disk containing {folder} is full. Free up some space.',
      { folder },
    )
  return message('mirror.failed', '{folder} can’t be updated: {cause}.', {
    folder,
    cause: causeOf(error),
  })
}
