/** Applies what other programs did in the folder to the notes. */

import type { Clock } from '../../../src-shared/basics/clock.ts'
import { pushTo } from '../../../src-shared/basics/collections.ts'
import { dataKindOfPath } from '../../../src-shared/basics/data-kind.ts'
import type { NoteId } from '../../../src-shared/basics/ids.ts'
import { fileNameOf } from '../../../src-shared/basics/paths.ts'
import { mayBeMovedAttachment, takeAttachment } from './attachment-files.ts'
import { MirrorError, Unread } from './errors.ts'
import type { FoundFile } from './folder.ts'
import { identify } from './identify.ts'
import { LateWrites } from './late-writes.ts'
import { makeRoom } from './moved-attachments.ts'
import {
  type Identified,
  type NoteFile,
  readNoteFile,
  recordMove,
  takeNoteFile,
} from './note-files.ts'
import type { Content } from './record-codec.ts'
import { type Difference, Scanner } from './scanner.ts'
import type { Session } from './session.ts'
import type { FolderWatcher } from './watcher.ts'

/** A scan is a runaway if it would create or rewrite more notes than this, and more than half as many as there are. */
export const runawayNotesMin = 200
/** Or more than this. */
export const runawayNotesMax = 1_000

/** How long a missing file may turn out to be one of the files that are still changing. */
const relocationMsMax = 60_000

export function isRunaway(changed: number, total: number): boolean {
  return changed > runawayNotesMax || (changed > runawayNotesMin && changed > total / 2)
}

export class Incoming {
  readonly #session: Session
  readonly #clock: Clock
  readonly #late: LateWrites
  readonly scanner: Scanner
  /** For each missing file that may have moved to an unread one, the paths of those. */
  #moved = new Map<string, readonly string[]>()
  /** For each path that differs from its record, the last file that a scan found there. */
  #lastFound = new Map<string, FoundFile | null>()
  /** The runaway that waits for the user: its number of notes, and the differences that it consists of. */
  held: { readonly notes: number; readonly differences: string } | null = null

  constructor(session: Session, clock: Clock, watcher: FolderWatcher) {
    this.#session = session
    this.#clock = clock
    this.#late = new LateWrites(session)
    this.scanner = new Scanner(session, clock, watcher)
  }

  get hasDoubts(): boolean {
    const paths = [...this.scanner.doubts.keys(), ...this.#late.doubts.keys()]
    return paths.some((path) => !this.#isStuck(path))
  }

  /** The notes whose file differs from its record, and is about to be taken in. */
  changingNotes(): ReadonlySet<NoteId> {
    const { contents } = this.#session.records
    const paths = [...this.scanner.doubts.keys()].filter((path) => !this.#isStuck(path))
    return new Set(paths.flatMap((path) => contents.get(path)?.noteId ?? []))
  }

  #isStuck(path: string): boolean {
    return this.#session.skipped.has(path) || this.#moved.has(path)
  }

  /** Returns how long looking took, in ms. `isConfirmed`: no number of notes is too many. */
  async scan(isConfirmed: boolean): Promise<number> {
    const { records, skipped, deleted } = this.#session
    const began = this.#clock.now()
    const differences = await this.#afterConversions(await this.scanner.scan())
    const lookedMs = this.#clock.now() - began
    this.#lastFound = new Map(
      differences.map(({ path, file }) => [path, file ?? this.#lastFound.get(path) ?? null]),
    )
    const signature = differences.map(({ path, file }) => `${path} ${file?.stamp}`).join('\n')
    if (!isConfirmed && this.held?.differences === signature) return lookedMs
    const missing = differences.flatMap(({ path, file }) => (file === null ? [path] : []))
    const { files, attachments, postponed } = await this.#read(differences, missing)
    const isUnread = (path: string) => skipped.isUnreadable(path) || postponed.has(path)
    const found = await this.#identify(files, differences, isUnread)
    const unreadPlacesOf = this.#movedToUnread(differences, isUnread)
    const mayHaveMoved = (path: string): boolean => unreadPlacesOf(path).length > 0
    const identified = this.#dropUndecided(found, differences).filter(
      ({ file, isRewritten }) => !(isRewritten && mayHaveMoved(file.path)),
    )
    const notes = identified.filter(({ isKnownContent }) => !isKnownContent).length
    const isHeld = !isConfirmed && isRunaway(notes, this.#session.layout.notePaths.size)
    this.held = isHeld ? { notes, differences: signature } : null
    if (isHeld) return lookedMs

    await makeRoom(this.#session, attachments, missing)
    const accepted = await this.#afterMoves(identified)
    const takeAll = async (): Promise<void> => {
      // The attachments go first, so that a link never finds a namesake while its own file is still to come.
      const isStalled = skipped.watchFailures()
      for (const [path, file] of attachments) {
        if (isStalled()) postponed.add(path)
        else
          await this.#take(path, file.stamp, () =>
            takeAttachment(this.#session, path, file, missing),
          )
      }
      this.#session.savedLinks.begin(
        new Map(accepted.map(({ file, noteId }) => [file.path, noteId])),
      )
      for (const each of accepted) {
        await this.#take(each.file.path, each.file.stamp, () => takeNoteFile(this.#session, each))
        if (skipped.isUnreadable(each.file.path)) await recordMove(this.#session, each)
      }
      this.#session.savedLinks.begin(new Map())
    }
    if (accepted.length + attachments.size > 0) await this.#session.notes.inBatch(takeAll)
    this.#moved = new Map(missing.filter(mayHaveMoved).map((path) => [path, unreadPlacesOf(path)]))
    const mayBeRelocating = differences.some(
      ({ path, file }) => file !== null && this.scanner.doubts.has(path) && !skipped.has(path),
    )
    const gone = differences.flatMap(({ path, file, isSettled }) => {
      const mayReturn = (mayBeRelocating && this.#isRecent(path)) || this.#moved.has(path)
      return file === null && isSettled && !mayReturn ? [path] : []
    })
    // The note stays, and its file is written again. A file that has only moved has lost its record by now.
    const saved = new Set([...attachments.keys(), ...accepted.map(({ file }) => file.path)])
    await deleted.drop((path) => saved.has(path))
    await deleted.add(gone.filter((path) => records.contents.has(path)))
    for (const path of gone) await this.#session.forget(path)
    for (const path of missing) if (!records.contents.has(path)) this.scanner.doubts.delete(path)
    await this.#late.scan()
    return lookedMs
  }

  /** No watcher reports a write to a file that has lost its name. */
  scanKeptFiles(): Promise<void> {
    return this.#late.scan()
  }

  /** [I14] While a missing canvas or view spec is about to become a note, the new ones wait, so that this note can follow its file. */
  async #afterConversions(differences: readonly Difference[]): Promise<readonly Difference[]> {
    const { layout, records, notes } = this.#session
    const mayBeMoved = ({ path, file }: Difference): boolean =>
      dataKindOfPath(path) !== null && (file === null || !records.contents.has(path))
    for (const { path, file } of differences.filter(mayBeMoved)) {
      const attachment = file === null && this.#isRecent(path) ? layout.files.get(path) : undefined
      if (attachment !== undefined && (await notes.willConvert(attachment)))
        return differences.map((each) => (mayBeMoved(each) ? { ...each, isSettled: false } : each))
    }
    return differences
  }

  /** Reads the notes among the files that are due. `postponed`: failures have taken too long to try these in this scan. */
  async #read(differences: readonly Difference[], missing: readonly string[]) {
    const session = this.#session
    const files: NoteFile[] = []
    const attachments = new Map<string, FoundFile>()
    const postponed = new Set<string>()
    const isStalled = session.skipped.watchFailures()
    for (const { path, file, isSettled } of differences) {
      if (file === null || !isSettled || session.skipped.waits(path, file.stamp)) continue
      if (isStalled()) postponed.add(path)
      else if (!session.isNotePath(path) || mayBeMovedAttachment(session, path, missing))
        attachments.set(path, file)
      else {
        const read = await session.attempt(path, file.stamp, async () => {
          if (await session.holdsNote(path)) return readNoteFile(session, path, file)
          attachments.set(path, file)
          return null
        })
        if (read !== null) files.push(read)
      }
    }
    return { files, attachments, postponed }
  }

  /** Comparing reads a file again, which may fail now. Like one that is still changing, an unread file decides nothing. */
  async #identify(
    files: readonly NoteFile[],
    differences: readonly Difference[],
    isUnread: (path: string) => boolean,
  ): Promise<readonly Identified[]> {
    const known = differences.map((each) =>
      isUnread(each.path) ? { ...each, isSettled: false } : each,
    )
    try {
      return await identify(this.#session, files, known)
    } catch (error) {
      const failed = files.find(({ path }) => error instanceof Unread && path === error.path)
      if (failed === undefined) throw error
      this.#session.skipped.fail(failed.path, failed.stamp, error)
      const others = files.filter((file) => file !== failed)
      return this.#identify(others, differences, isUnread)
    }
  }

  /**
   * [I15] Returns a search for the unread files at other paths that a recorded file may be: those that have its inode, its size and
   * time, or its name. One that had them at the last scan still counts, because a save may have replaced it since. A save may also
   * have replaced the recorded file before it moved.
   */
  #movedToUnread(
    differences: readonly Difference[],
    isUnread: (path: string) => boolean,
  ): (path: string) => readonly string[] {
    const { contents } = this.#session.records
    const signs = new Map<string, string[]>()
    const signsOf = (path: string, file?: Pick<Content, 'inode' | 'stamp'> | null) =>
      [fileNameOf(path).normalize(), file?.inode, file?.stamp].flatMap((sign) => sign || [])
    for (const { path, file } of differences)
      if (file !== null) for (const sign of signsOf(path, file)) pushTo(signs, sign, path)
    for (const path of this.scanner.leftOut.keys())
      if (!contents.has(path)) for (const sign of signsOf(path)) pushTo(signs, sign, path)
    return (from) => {
      const own = [contents.get(from), this.#lastFound.get(from)].flatMap((file) =>
        signsOf(from, file),
      )
      const alike = own.flatMap((sign) => signs.get(sign) ?? [])
      const places = new Set([...alike, ...(this.#moved.get(from) ?? [])])
      return [...places].filter(
        (to) => to !== from && (isUnread(to) || this.scanner.isUnreadable(to)),
      )
    }
  }

  /** Without the files whose meaning depends on others that are still arriving. */
  #dropUndecided(files: readonly Identified[], all: readonly Difference[]): readonly Identified[] {
    const { records } = this.#session
    const arriving = all.filter(({ path, isSettled }) => !isSettled && !records.contents.has(path))
    // A file with a wholly new text may stand where its note's file was moved away from.
    const isNoteArriving = arriving.some(({ path }) => this.#session.isNotePath(path))
    // That file may also have taken the place of a third one.
    const waitingPaths = new Map(
      all.flatMap(({ path, file, isSettled }) =>
        !isSettled && file?.inode ? [[file.inode, path]] : [],
      ),
    )
    const isWaitingElsewhere = (path: string): boolean =>
      (waitingPaths.get(records.contents.get(path)?.inode ?? '') ?? path) !== path
    // A move of many files is one change, also if they are moved one by one.
    const isStillRelocating =
      arriving.length > 0 && all.some(({ file, isSettled }) => file === null && !isSettled)
    return files.filter(({ file, isRewritten, movedFrom }) => {
      const mayBeSuccessor = isRewritten && (isNoteArriving || isWaitingElsewhere(file.path))
      const waits = mayBeSuccessor || (movedFrom !== null && isStillRelocating)
      return !(waits && this.#isRecent(file.path))
    })
  }

  /** A file that never settles must not keep the deleted ones away forever. */
  #isRecent(path: string): boolean {
    return this.#clock.now() - (this.scanner.doubts.get(path)?.since ?? 0) < relocationMsMax
  }

  /** `work` returns false if the file changed meanwhile. */
  async #take(path: string, stamp: string, work: () => Promise<boolean>): Promise<void> {
    if (await this.#session.attempt(path, stamp, work)) this.scanner.doubts.delete(path)
  }

  /** Moves the notes in one change, and frees their paths. Returns the files without those whose move was rejected. */
  async #afterMoves(identified: readonly Identified[]): Promise<readonly Identified[]> {
    const session = this.#session
    const isConverted = (path: string): boolean =>
      session.layout.has(path) && session.records.contents.get(path)?.address !== undefined
    const moveOf = ({ noteId, file, movedFrom }: Identified) =>
      noteId === null || movedFrom === null || session.layout.notePaths.get(noteId) === file.path
        ? []
        : [{ id: noteId, from: movedFrom, to: file.path, isConverted: isConverted(movedFrom) }]
    const isMoved = await session.notes.move(identified.flatMap(moveOf)).then(
      () => true,
      (error: unknown) => {
        if (!(error instanceof MirrorError)) throw error
        return false
      },
    )
    const accepted: Identified[] = []
    for (const each of identified) {
      const { noteId, file, movedFrom } = each
      const leave = async (id: NoteId, from: string) => {
        // One by one, to tell which file was rejected.
        if (!isMoved) await session.notes.move(moveOf(each))
        // After a crash, only a record would lead from the file to a note in Trash.
        if (!session.layout.notePaths.has(id) && !session.records.contents.has(file.path))
          await recordMove(session, each)
        if (session.records.contents.get(from)?.noteId === id) await session.forget(from)
        return true
      }
      if (
        noteId === null ||
        movedFrom === null ||
        (await session.attempt(file.path, file.stamp, () => leave(noteId, movedFrom)))
      )
        accepted.push(each)
    }
    return accepted
  }
}
