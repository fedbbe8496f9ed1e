/**
 * Converts canvases and view specs from attachments into data notes, in background rounds. The leader creates a note for each such file, or
 * merges the file into its existing note, and purges the attachment once that is committed [P7]. Every device also merges its own pending
 * replacements into the notes. README.md lists the cases.
 */

import { dataKindOfPath } from '../../../../src-shared/basics/data-kind.ts'
import type { NoteId } from '../../../../src-shared/basics/ids.ts'
import type { Outcome } from '../../../../src-shared/basics/outcome.ts'
import {
  addressOf,
  type FileRecord,
  fileKey,
  type NamedFile,
} from '../../../../src-shared/files/file.ts'
import {
  copyKindOf,
  isConflictCopy,
  isFirstCarriedOut,
  isFormerContent,
  originalPathOf,
  type Replacement,
} from '../../../../src-shared/files/replacing.ts'
import { dataNotesEntry, dataNotesFormat } from '../../../logic/replicated/command-codec.ts'
import type { ApiError } from '../../requests/errors.ts'
import type { AttachmentsPorts } from '../attachments-ports.ts'
import { namesPerCommand } from '../pending/ports.ts'
import { type Job, proposeAgainMs } from '../pending/scheduler.ts'
import type { DataFile } from './data-files.ts'
import type { DataWriter, DataWriterParts } from './data-writer.ts'
import { isReadableFile, noteIdsOf } from './file-identity.ts'
import { isMarked, type Save } from './merge-marks.ts'

interface Parts extends DataWriterParts {
  readonly dataWriter: DataWriter
}

/** How long a deletion or a rename waits for a conversion that is due, in ms. */
const noteWaitMs = 10_000

export class Conversion implements Job {
  readonly activity = 'converting'
  readonly #ports: AttachmentsPorts
  readonly #parts: Parts
  /** Caches the committed canvases and view specs, including the copies of their former contents. */
  #records: readonly FileRecord[] | null = null
  readonly #unreadable = new WeakSet<FileRecord>()
  /** The notes that were purged in this run, by each `fileKey` that they had. Not every note's id can be derived from its path. */
  readonly #purgedNotes = new Map<string, NoteId>()

  constructor(ports: AttachmentsPorts, parts: Parts) {
    this.#ports = ports
    this.#parts = parts
    parts.pending.scheduler.schedule(this)
  }

  /** Call after the table, or the bytes on this device, have changed. */
  onFilesChanged(): void {
    this.#records = null
    this.#parts.pending.scheduler.schedule(this)
  }

  /** Call when a data note is purged, so that the copies of its former contents are purged too. */
  onPurging(id: NoteId, addresses: readonly Pick<NamedFile, 'source' | 'path'>[]): void {
    for (const address of addresses) this.#purgedNotes.set(fileKey(address), id)
    this.#parts.pending.scheduler.schedule(this)
  }

  /** Whether the leader will convert this file, or has done so since the caller got the record. */
  async willConvert(record: FileRecord): Promise<boolean> {
    const { state } = this.#ports
    if (originalPathOf(record.path) !== null) return false
    if ((await this.#readValidText(record)) !== null) return true
    // The bytes go when the conversion ends.
    return (
      state().files.get(fileKey(record))?.state === 'purged' && this.#liveNoteAt(record) !== null
    )
  }

  /**
   * Waits for the file's note, if it is about to get one: a creation that is in flight would survive a deletion of the attachment. Returns
   * null if the file stays an attachment for now.
   */
  async awaitNoteOf(record: FileRecord): Promise<DataFile | null> {
    const { conditions, mayPropose } = this.#ports
    const note = (): DataFile | null => this.#parts.dataFiles.at(fileKey(record))
    if (dataKindOfPath(record.path) === null) return null
    if (mayPropose() && (await this.willConvert(record)))
      await conditions.until(() => note() !== null, noteWaitMs)
    return note()
  }

  /** Waits for the conversions that are due among these files. Until they end, a note may lack its file's last save. */
  async awaitDue(isOfType: (file: NamedFile) => boolean): Promise<void> {
    const { state, conditions, mayPropose } = this.#ports
    const { replacements } = this.#parts.pending
    const keys: string[] = []
    for (const record of mayPropose() ? [...state().files.values()].filter(isOfType) : []) {
      if (record.state === 'active' && (await this.willConvert(record))) keys.push(fileKey(record))
    }
    const isDone = (key: string): boolean =>
      state().files.get(key)?.state === 'purged' && replacements.latestAt(key) === null
    if (keys.length > 0) await conditions.until(() => keys.every(isDone), noteWaitMs)
  }

  isDue(): boolean {
    return this.#mayWrite
  }

  get #mayWrite(): boolean {
    const { isProvisional, isClosed, writeBlocker } = this.#ports
    return !isProvisional && !isClosed() && writeBlocker() === null
  }

  async runRound(): Promise<void> {
    const { isLeader, catchUp } = this.#ports
    await this.#mergeReplacements()
    if (this.#needsSwitch && (await catchUp())) await this.#switchFormat()
    if (!isLeader()) return
    // Wait until the old records of renamed files are purged, or they would become duplicate notes.
    if (this.#parts.pending.overlay.unchanged.paths.leftovers.length > 0) return
    const due = await this.#selectDue(this.#committedRecords)
    if (due.length === 0 || !(await catchUp())) return
    for (let at = 0; at < due.length && isLeader(); at += namesPerCommand) {
      await Promise.all(due.slice(at, at + namesPerCommand).map((record) => this.#convert(record)))
    }
  }

  get #committedRecords(): readonly FileRecord[] {
    this.#records ??= [...this.#ports.state().files.values()].filter(
      (record) => record.state !== 'purged' && dataKindOfPath(record.path) !== null,
    )
    return this.#records
  }

  /**
   * Any member proposes the switch, not only the leader: until then, a leader of 0.8.0 converts nothing while the member table lists a
   * device that has yet to announce format 5.
   */
  get #needsSwitch(): boolean {
    const { state, mayPropose } = this.#ports
    if (state().format >= dataNotesFormat || !mayPropose()) return false
    return this.#parts.dataFiles.size > 0 || this.#committedRecords.length > 0
  }

  /** Selects the files to convert, and the former contents whose note has been purged. */
  async #selectDue(records: readonly FileRecord[]): Promise<readonly FileRecord[]> {
    const here = await this.#ports.contents.hashes()
    return records.filter((record) => {
      const original = originalPathOf(record.path)
      if (original !== null)
        return isFormerContent(record) && this.#isNotePurgedSince(record, original)
      return (
        here.has(record.hash) &&
        (!this.#unreadable.has(record) || this.#liveNoteAt(record) !== null)
      )
    })
  }

  /** Whether the note at this path was purged after the record last changed. */
  #isNotePurgedSince({ source, changedAt }: FileRecord, path: string): boolean {
    const { purged } = this.#ports.state()
    const key = fileKey({ source, path })
    if (purged.size === 0 || this.#parts.dataFiles.at(key) !== null) return false
    const ids = [...this.#idsOf({ source, path }), this.#purgedNotes.get(key) ?? '']
    return ids.some((id) => (purged.get(id)?.index ?? 0) > changedAt)
  }

  /** Commits the switch to the format with data notes. */
  async #switchFormat(): Promise<boolean> {
    const { state, conditions, propose } = this.#ports
    const isSwitched = (): boolean => state().format >= dataNotesFormat
    if (!isSwitched()) propose(dataNotesEntry())
    return conditions.until(isSwitched, proposeAgainMs)
  }

  async #convert(record: FileRecord): Promise<void> {
    const isDeleted =
      originalPathOf(record.path) !== null || this.#isNotePurgedSince(record, record.path)
    const text = isDeleted ? null : await this.#readValidText(record)
    const mayPurge =
      isDeleted ||
      (await (text === null ? this.#copyAsConflict(record) : this.#writeIntoNote(record, text)))
    if (mayPurge && this.#isCurrent(record)) await this.#parts.pending.naming.mark(record, 'purged')
  }

  #isCurrent(record: FileRecord): boolean {
    return this.#mayWrite && this.#ports.state().files.get(fileKey(record)) === record
  }

  /** Creates the file's note or merges into it. Returns true once the group has committed a note with all that the file holds [P7]. */
  async #writeIntoNote(record: FileRecord, text: string): Promise<boolean> {
    const { state, conditions } = this.#ports
    const { dataWriter, dataFiles } = this.#parts
    if (!(await this.#switchFormat())) return false
    const candidates = (): NoteId[] => [
      ...this.#idsOf(record),
      dataFiles.at(fileKey(record))?.note ?? '',
    ]
    if (!candidates().some((id) => isMarked(dataWriter.metadataOf(id).fields, record))) {
      const latest = dataFiles.at(fileKey(record)) ?? dataFiles.of(this.#idsOf(record).at(-1) ?? '')
      const displaced = this.#copiesOf(record).find(
        ({ changedAt }) => changedAt === record.changedAt,
      )
      if (latest !== null && displaced === undefined && (await this.#hasHadContent(latest, record)))
        return this.#ports.documents.pending(latest.note) === null
      await this.#write(record, text, displaced)
    }
    const isCommitted = (id: NoteId): boolean =>
      isMarked(state().notes.get(id)?.fields ?? {}, record)
    return conditions.until(() => candidates().some(isCommitted), proposeAgainMs)
  }

  /**
   * If the record is a replacement that raced with the conversion, `displaced` is the content that it replaced, and gives the merge base. A
   * newly added file is merged without a base.
   */
  async #write(record: FileRecord, text: string, displaced: FileRecord | undefined): Promise<void> {
    const { dataWriter } = this.#parts
    const kind = dataKindOfPath(record.path)
    const file = record.state === 'active' ? this.#liveNoteAt(record) : null
    let base: string | null = null
    if (file !== null && displaced !== undefined) {
      const first = dataWriter.metadataOf(file.note).origin?.imported.text ?? ''
      base =
        (await dataWriter.findVersion(file, displaced.hash)) ??
        (await dataWriter.findBase(file, first))
    }
    if (kind === null || !this.#isCurrent(record)) return
    // The user may have purged its note while the file was being read.
    if (this.#isNotePurgedSince(record, record.path)) return
    if (file === null) dataWriter.proposeNote(kind, record, text)
    else throwIfFailed(await dataWriter.merge(file, base, text, [record]))
  }

  /**
   * Whether the note has had this content. Merging it again, from a backup or a returning device, would bring back what was deleted since.
   */
  async #hasHadContent(file: DataFile, record: FileRecord): Promise<boolean> {
    const isFormer = (copy: FileRecord): boolean =>
      copy.hash === record.hash &&
      copy.changedAt < record.changedAt &&
      originalPathOf(copy.path) !== null
    if (this.#copiesOf(record).some(isFormer)) return true
    const { dataWriter } = this.#parts
    if (dataWriter.metadataOf(file.note).origin?.imported.text === record.hash) return true
    return (await dataWriter.findVersion(file, record.hash)) !== null
  }

  /** An invalid file stays an attachment. If a note has its path, it is copied to a conflict name. Returns true once that is committed. */
  async #copyAsConflict(record: FileRecord): Promise<boolean> {
    // Damaged bytes are fetched again.
    if (!(await this.#ports.contents.hashes()).has(record.hash)) return false
    this.#unreadable.add(record)
    if (this.#liveNoteAt(record) === null || !this.#isCurrent(record)) return false
    await this.#keepAsConflict(record)
    return this.#copiesOf(record).some(
      (copy) => copy.hash === record.hash && copy.state === 'active',
    )
  }

  async #keepAsConflict(file: NamedFile): Promise<void> {
    const { pending, dataWriter } = this.#parts
    const active = this.#copiesOf(file).filter(({ state }) => state === 'active')
    const isKept = [...active, ...pending.naming.pending].some(
      (copy) => copy.hash === file.hash && isConflictCopy(addressOf(copy), addressOf(file)),
    )
    if (!isKept) await dataWriter.addCopy(file, 'conflict')
  }

  /** Merges this device's pending replacements into their notes. The leader cannot, because only this device knows their bases. */
  async #mergeReplacements(): Promise<void> {
    const { pending, dataFiles, dataWriter } = this.#parts
    const queues = Map.groupBy(pending.replacements.pending, (each) => fileKey(each.file))
    for (const [key, queue] of queues) {
      const { files } = this.#ports.state()
      const file = dataFiles.at(key)
      if (file === null || isFirstCarriedOut(files, queue)) continue
      if (dataWriter.hasUnmergedSave(file, key)) continue
      const { fields } = dataWriter.metadataOf(file.note)
      const mergedCount = queue.findLastIndex((each) => isMarked(fields, saveOf(each))) + 1
      const done =
        mergedCount > 0
          ? queue.slice(0, mergedCount)
          : await this.#mergeRun(file, firstRunOf(queue))
      await this.#ports.documents.whenDurable(file.note)
      if (this.#mayWrite) await pending.replacements.drop(done)
    }
  }

  /**
   * In a run, each save is based on the one before. Merges it as one edit, up to the last valid save, and returns the saves that are done.
   */
  async #mergeRun(file: DataFile, run: readonly Replacement[]): Promise<readonly Replacement[]> {
    const { dataWriter } = this.#parts
    const first = run[0] as Replacement
    for (const [at, last] of [...run.entries()].reverse()) {
      const text = await this.#readValidText(last.file)
      if (text === null) continue
      const base = await dataWriter.findBase(file, first.baseHash)
      // Mark the first save too: it may be in flight, and could still reach the table.
      throwIfFailed(await dataWriter.merge(file, base, text, [saveOf(first), saveOf(last)]))
      return run.slice(0, at + 1)
    }
    await this.#keepAsConflict((run.at(-1) as Replacement).file)
    return run
  }

  async #readValidText(file: NamedFile): Promise<string | null> {
    const text = await this.#parts.dataWriter.readText(file)
    return isReadableFile(file.path, text) ? text : null
  }

  #liveNoteAt(record: FileRecord): DataFile | null {
    const file = this.#parts.dataFiles.at(fileKey(record))
    return file?.state === 'active' ? file : null
  }

  #idsOf(file: Pick<NamedFile, 'source' | 'path'>): readonly NoteId[] {
    return noteIdsOf(file, (id) => this.#ports.documents.isIdTaken(id)).given
  }

  /** The copies that replacements, imports and conflicts have left of this file, including purged ones. */
  #copiesOf(file: NamedFile): readonly FileRecord[] {
    return [...this.#ports.state().files.values()].filter(
      (copy) => copy.path.includes(' (') && copyKindOf(addressOf(copy), addressOf(file)) !== null,
    )
  }
}

function saveOf({ client, at, file }: Replacement): Save {
  return { client, at, hash: file.hash }
}

function firstRunOf(queue: readonly Replacement[]): readonly Replacement[] {
  const end = queue.findIndex((each, at) => at > 0 && each.baseHash !== queue[at - 1]?.file.hash)
  return end < 0 ? queue : queue.slice(0, end)
}

function throwIfFailed(written: Outcome<unknown, ApiError>): void {
  if (!written.ok) throw new Error(`the note cannot be written: ${written.error.kind}`)
}
