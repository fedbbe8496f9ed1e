/** Keeps one folder up to date with the notes, in both directions, until it is stopped. README.md has the rules. */

import type { NoteId } from '../../../src-shared/basics/ids.ts'
import { Lock } from '../../../src-shared/basics/lock.ts'
import { type Text, textField } from '../../../src-shared/i18n/fields.ts'
import { message } from '../../../src-shared/i18n/message.ts'
import type { MirrorStatus } from '../../../src-shared/ipc/backups.ts'
import { readChosenEncoding, saveChosenEncoding } from '../../core/data-dir/chosen-encodings.ts'
import { offerEncodings, systemLanguage } from '../../core/note-files/reading/encoding-choices.ts'
import type { HostPorts } from '../../core/ports/host-ports.ts'
import { DeletedFiles } from './deleted-files.ts'
import {
  blankDeletedTexts,
  deletedAmong,
  removeDeletedAttachments,
  removeDeletedTexts,
} from './deleted-texts.ts'
import { foldDuplicates } from './duplicates.ts'
import { MirrorError, messageOf } from './errors.ts'
import type { FileSystem } from './file-system.ts'
import type { MirrorFolder } from './folder.ts'
import { isGitBusy } from './git.ts'
import type { GroupMarks, OwnGroup } from './group-marks.ts'
import { Incoming } from './incoming.ts'
import { loadRecords } from './interrupted-writes.ts'
import { KeptFiles } from './kept-files.ts'
import type { MirroredNotes } from './mirrored-notes.ts'
import { writeChanges } from './outgoing.ts'
import { OverdueFiles, unwrittenFiles } from './overdue-files.ts'
import { Records } from './records.ts'
import { ScanSchedule, settleMs } from './scan-schedule.ts'
import { Session } from './session.ts'
import type { MirrorSettings } from './settings.ts'
import { FolderWatcher } from './watcher.ts'

const retryMs = 3_000
/** After a start or a join, the notes of the records get this long to arrive. Otherwise their files become new notes. */
const foreignNotesMs = 30_000
const skippedListedMax = 1_000

const gitBusy = message(
  'mirror.git-busy',
  'Git has a detached HEAD, or a rebase or bisect under way. The mirror continues when Git is back on a branch.',
)

const runaway = (count: number): Text =>
  message(
    'mirror.runaway',
    '{count, plural, one {# file} other {# files}} in the mirror folder would create or change notes at once. Import them if that’s what you want, or undo the change in the folder.',
    { count },
  )

export interface MirrorPorts extends HostPorts<'disk' | 'clock'> {
  readonly folder: MirrorFolder
  readonly marks: GroupMarks
  readonly files: FileSystem
  readonly settings: MirrorSettings
  notes(): Promise<MirroredNotes>
  group(): Promise<OwnGroup>
  changed(): void
  /** The files that the folder had when it was chosen are taken in. */
  adopted(): Promise<void>
  /** Collects the existing notes that were matched with a file of the folder. */
  readonly found?: Set<NoteId>
}

interface Open {
  readonly session: Session
  readonly incoming: Incoming
  readonly overdue: OverdueFiles
  readonly since: number
}

export class Mirror {
  readonly #found: Set<NoteId>
  readonly #ports: MirrorPorts
  readonly #stopping = new AbortController()
  readonly #watcher: FolderWatcher
  readonly #schedule: ScanSchedule
  readonly #running: Promise<void>
  /** Whoever holds it may change the records. */
  readonly #lock = new Lock()
  #open: Open | null = null
  #encoding: string | null = null
  #resets = 0
  #isAdopting: boolean
  /** The user has accepted the runaway that the mirror stopped at. */
  #isConfirmed = false
  /** Notes that may have been deleted for good, in whole or in part. */
  readonly #unchecked = new Set<NoteId>()
  #areFilesUnchecked = true
  #error: Text | null = null
  #warning: Text | null = null
  /** As last reported. */
  #reported = ''
  #isBehind = true
  #hasNews = false
  #wake: () => void = () => undefined

  constructor(ports: MirrorPorts) {
    this.#ports = ports
    this.#found = ports.found ?? new Set()
    this.#isAdopting = ports.settings.state === 'adopting'
    this.#watcher = new FolderWatcher(ports.folder, ports.clock, () => this.#wake())
    this.#schedule = new ScanSchedule(this.#watcher, ports.clock)
    this.#running = this.#run()
  }

  get status(): MirrorStatus {
    const leftOut = [...(this.#open?.incoming.scanner.leftOut ?? [])]
    const failed = [...(this.#open?.session.skipped.all ?? [])]
    const hasErrors = failed.length > 0 || leftOut.some(([, { isError }]) => isError)
    // Other files may only wait for one that has failed.
    const overdue = hasErrors ? [] : (this.#open?.overdue.listed ?? [])
    const isComplete = !hasErrors && overdue.length === 0
    const held = this.#isConfirmed ? null : (this.#open?.incoming.held ?? null)
    const excerpts = this.#open?.session.skipped.excerpts() ?? []
    const offer = offerEncodings('texts', excerpts, systemLanguage(), this.#encoding)
    const deleted = this.#open?.session.deleted.listedIn(this.#open.session.layout) ?? []
    return {
      folder: this.#ports.folder.root,
      isUpToDate: isComplete && !this.#isBehind && !this.#hasNews && this.#error === null,
      ...textField('error', this.#error ?? (held && runaway(held.notes))),
      ...(this.#warning === null ? {} : textField('warning', this.#warning)),
      ...(held === null ? {} : { unconfirmed: held.notes }),
      ...(offer.choices.length === 0 ? {} : { encoding: offer }),
      ...(deleted.length === 0 ? {} : { deleted }),
      skipped: [...new Map([...failed, ...overdue, ...leftOut])]
        .slice(0, skippedListedMax)
        .map(([path, { reason }]) => ({ path, ...textField('reason', reason) })),
    }
  }

  /** Null: the attachments have changed. */
  onChanged(ids: readonly NoteId[] | null): void {
    const layout = this.#open?.session.layout
    if (ids === null) layout?.filesChanged()
    else for (const id of ids) layout?.noteChanged(id)
    for (const id of ids ?? []) this.#unchecked.add(id)
    this.#areFilesUnchecked ||= ids === null
    this.#hasNews = true
    // A window may be sent the status in between, so the next round reports even an equal one.
    this.#reported = ''
    this.#wake()
  }

  confirm(): void {
    this.#isConfirmed = Boolean(this.#open?.incoming.held)
    this.#schedule.scanNow()
    this.onChanged([])
  }

  /** For the files that are not UTF-8, now and later. */
  chooseEncoding(encoding: string): Promise<void> {
    const { disk, settings } = this.#ports
    return this.#lock.run(async () => {
      await saveChosenEncoding(disk, ['mirror', settings.token], encoding)
      this.#encoding = encoding
      this.#open?.session.skipped.encodingChanged()
      this.#schedule.scanNow()
      this.onChanged([])
    })
  }

  /** The user keeps the notes of these deleted files. */
  async keep(paths: ReadonlySet<string>): Promise<void> {
    await this.#lock.run(async () => this.#open?.session.deleted.drop((path) => paths.has(path)))
  }

  /** Waits until the folder is taken in. If that fails, any note may have a file there. */
  async foundFiles(): Promise<(id: NoteId) => boolean> {
    const { signal } = this.#stopping
    while (this.#isAdopting && this.#error === null && !signal.aborted)
      await new Promise<void>((resolve) => this.#ports.clock.after(settleMs, resolve))
    return (id) => this.#isAdopting || this.#found.has(id)
  }

  /** The note that the file at this path has been written from or taken into. */
  noteAt(path: string): NoteId | null {
    return this.#open?.session.records.contents.get(path)?.noteId ?? null
  }

  /** Says in the folder which group mirrors it, and looks for other groups. */
  async checkGroups(): Promise<void> {
    const { marks, group } = this.#ports
    const own = await group()
    await marks.renew(own)
    this.#warning = await marks.warning(own)
  }

  /** The device has changed groups. */
  reset(): void {
    this.#resets += 1
    this.#open = null
  }

  /** [I9] Resolves when the records hold no deleted text, even if the folder is out of reach. Rejects as the disk does. */
  eraseDeleted(): Promise<void> {
    const { disk, clock, notes } = this.#ports
    const recorded = async () =>
      this.#open?.session ?? {
        notes: await notes(),
        records: await new Records(disk, clock).load(),
      }
    return this.#lock.run(async () => {
      const before = await recorded()
      const deleted = deletedAmong(before, before.records.noteIds())
      if (deleted.length === 0) return
      // A record names its file, so that has to go first.
      this.onChanged(deleted)
      await this.#tryRound()
      await blankDeletedTexts(await recorded())
    })
  }

  async stop(): Promise<void> {
    this.#stopping.abort()
    this.#wake()
    await this.#running
    await this.#lock.settled()
    this.#watcher.close()
  }

  async #run(): Promise<void> {
    const { clock, changed } = this.#ports
    const { signal } = this.#stopping
    while (!signal.aborted) {
      const waitMs = await this.#lock.run(() => this.#tryRound())
      if (signal.aborted) return
      const status = JSON.stringify(this.status)
      if (status !== this.#reported) changed()
      this.#reported = status
      const began = clock.now()
      const isUrgent = () => (this.#hasNews || this.#schedule.hasReports) && this.#error === null
      const leftMs = () => began + (isUrgent() ? Math.min(waitMs, settleMs) : waitMs) - clock.now()
      for (let ms = leftMs(); ms > 0 && !signal.aborted; ms = leftMs()) await this.#sleep(ms)
    }
  }

  async #tryRound(): Promise<number> {
    try {
      this.#stopping.signal.throwIfAborted()
      const waitMs = await this.#round()
      this.#error = null
      return waitMs
    } catch (error) {
      // The next round starts from the records, as after a crash.
      this.#open = null
      this.#watcher.close()
      if (!this.#stopping.signal.aborted) this.#error = messageOf(error, this.#ports.folder.root)
      return retryMs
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
    const { folder, files, settings } = this.#ports
    this.#isBehind ||= this.#hasNews
    this.#hasNews = false
    const ensureAvailable = () => folder.ensureAvailable(settings.fileSystem, settings.token)
    await ensureAvailable()
    if (await isGitBusy(files, folder.root)) throw new MirrorError(gitBusy)
    const isFirst = this.#open === null
    const open = this.#open ?? (await this.#begin())
    const { session, incoming } = open
    session.beginRound(this.#isAdopting)
    const pause = () => session.pause()
    await session.layout.update(pause)
    const hasForeign = await this.#dropForeign(open)
    if (await this.#schedule.isDue(incoming)) {
      await this.checkGroups()
      // That has waited for a change of groups to end, and these are the notes of the former one.
      if (this.#open !== open) return 0
      const isConfirmed = this.#isConfirmed
      await this.#schedule.poll(incoming, isConfirmed || this.#isAdopting)
      if (isConfirmed) this.#isConfirmed = false
      // If the disk went away during the scan, its files only seemed deleted.
      await ensureAvailable()
      await session.records.expire()
      await session.layout.update(pause)
      // What the first scan finds is taken in by the second.
      const hasMoreToAdopt = isFirst && incoming.hasDoubts
      if (this.#isAdopting && !hasMoreToAdopt) await this.#ports.adopted()
      this.#isAdopting &&= hasMoreToAdopt
    }
    // The files that are there may be these very notes, under other names.
    const isWaiting = incoming.held !== null || (isFirst && incoming.hasDoubts)
    const changing = incoming.changingNotes()
    // No note may enter the layout between this check and the writing.
    while (!isWaiting && (await foldDuplicates(session, changing)))
      await session.layout.update(pause)
    const { scanner } = incoming
    const isInDoubt = (path: string) => scanner.doubts.has(path) || scanner.isUnreadable(path)
    const hasMore = !isWaiting && (await writeChanges(session, isInDoubt, changing))
    await this.#removeDeleted(session)
    if (!isWaiting && !hasMore) await open.overdue.update(scanner)
    const { layout } = session
    await session.deleted.drop((path) => !layout.has(path))
    this.#isBehind =
      hasMore ||
      hasForeign ||
      incoming.hasDoubts ||
      layout.dirty.size > 0 ||
      session.unownedPaths().length > 0 ||
      unwrittenFiles(session).length > 0
    this.#schedule.setAtRest(!this.#isBehind && scanner.isAtRest)
    return hasMore ? 0 : this.#schedule.waitMs
  }

  /** Returns whether records of unknown notes are left. */
  async #dropForeign({ session, since }: Open): Promise<boolean> {
    const { records, notes } = session
    const foreign = session.unownedPaths().filter((path) => {
      const noteId = records.contents.get(path)?.noteId
      return noteId && notes.isForeign(noteId)
    })
    if (this.#ports.clock.now() - since < foreignNotesMs) return foreign.length > 0
    for (const path of foreign) await records.write({ path, now: null, past: [] })
    return foreign.length > 0
  }

  /** A note stays unchecked until its file is up to date, because the replaced file is kept too. */
  async #removeDeleted(session: Session): Promise<void> {
    const { records, layout, folder, skipped } = session
    if (skipped.waits(folder.ownDir, null)) return
    const ids = [...this.#unchecked]
    const isCurrent = (id: NoteId) =>
      !layout.dirty.has(id) &&
      records
        .pathsOf(id)
        .every((path) => records.contents.get(path)?.noteId !== id || layout.noteAt(path) === id)
    if (!this.#hasNews) for (const id of ids.filter(isCurrent)) this.#unchecked.delete(id)
    await session.attempt(folder.ownDir, null, async () => {
      await removeDeletedTexts(session, ids)
      if (!this.#areFilesUnchecked) return
      this.#areFilesUnchecked = this.#hasNews
      await removeDeletedAttachments(session)
    })
    if (!skipped.has(folder.ownDir)) return
    // Another program holds a kept file.
    for (const id of ids) this.#unchecked.add(id)
    this.#areFilesUnchecked = true
  }

  async #begin(): Promise<Open> {
    const { folder, disk, clock } = this.#ports
    const { signal } = this.#stopping
    const resets = this.#resets
    this.#encoding = await readChosenEncoding(disk, ['mirror', this.#ports.settings.token])
    const notes = await this.#ports.notes()
    const records = await loadRecords(new Records(disk, clock), folder, signal)
    const deleted = await new DeletedFiles(disk, this.#ports.settings.token).load(records)
    if (resets !== this.#resets) return this.#begin() // These are the notes of the former group.
    for (const id of records.noteIds()) this.#unchecked.add(id)
    const kept = new KeptFiles(folder, clock)
    const encoding = () => this.#encoding
    const session = new Session({
      folder,
      records,
      notes,
      kept,
      deleted,
      found: this.#found,
      clock,
      signal,
      encoding,
    })
    const overdue = new OverdueFiles(session, clock)
    const incoming = new Incoming(session, clock, this.#watcher)
    this.#open = { session, incoming, overdue, since: clock.now() }
    this.#schedule.scanNow()
    return this.#open
  }
}
