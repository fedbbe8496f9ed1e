/** The standing rule by which canvases and bases pass from the table of attachments into notes. See README.md. */

import { pushTo } from '../../../../src-shared/base/collections.ts'
import { dataKindOfPath } from '../../../../src-shared/base/data-kind.ts'
import type { NoteId } from '../../../../src-shared/base/ids.ts'
import type { Outcome } from '../../../../src-shared/base/outcome.ts'
import {
  addressOf,
  type FileRecord,
  fileKey,
  type NamedFile,
} from '../../../../src-shared/files/file.ts'
import {
  copyKindOf,
  isCarriedOut,
  isConflictCopy,
  isFormerContent,
  originalPathOf,
  type Replacement,
} from '../../../../src-shared/files/replacing.ts'
import { dataNotesEntry } from '../../../logic/replicated/command-codec.ts'
import { dataNotesFormat, membersBehind, usesDataNotes } from '../../../logic/replicated/format.ts'
import type { ApiError } from '../../requests/errors.ts'
import type { AttachmentsPorts } from '../attachments-ports.ts'
import type { FileRenames } from '../file-renames.ts'
import { namesPerCommand, proposeAgainMs } from '../naming-ports.ts'
import type { DataFile } from './data-files.ts'
import type { DataWriter, DataWriterParts } from './data-writer.ts'
import { isReadableFile, noteIdsOf } from './file-identity.ts'
import { isMarked, type Save } from './merge-marks.ts'

interface Parts extends DataWriterParts {
  readonly dataWriter: DataWriter
  readonly renames: Pick<FileRenames, 'paths'>
}

/** How long a deletion or a rename waits for a conversion that is due, in ms. */
const noteWaitMs = 10_000

export class Conversion {
  readonly #ports: AttachmentsPorts
  readonly #parts: Parts
  /** The committed canvases and bases, with their former contents; null: the table has changed. */
  #records: readonly FileRecord[] | null = null
  readonly #unreadable = new WeakSet<FileRecord>()
  /** Notes that this run has seen, by each `fileKey` that they had. Not every note's id follows from its path. */
  readonly #seen = new Map<string, NoteId>()
  #isRunning = false
  #nextAt = 0

  constructor(ports: AttachmentsPorts, parts: Parts) {
    this.#ports = ports
    this.#parts = parts
  }

  /** Call after the table, or the bytes on this device, have changed. */
  filesChanged(): void {
    this.#records = null
    this.#nextAt = 0
  }

  /** Call before a data note leaves the files. */
  removing(id: NoteId, addresses: readonly Pick<NamedFile, 'source' | 'path'>[]): void {
    for (const address of addresses) this.#seen.set(fileKey(address), id)
    this.#nextAt = 0
  }

  /** Whether the leader will convert this file: also if the group only waits to hear that this device is updated. */
  async isExpectedOf(record: FileRecord): Promise<boolean> {
    const { state, selfId, reads } = this.#ports
    const isLast =
      reads() >= dataNotesFormat &&
      membersBehind(state(), dataNotesFormat).every(({ id }) => id === selfId)
    if (!(isLast || usesDataNotes(state())) || originalPathOf(record.path) !== null) return false
    return (await this.#readableText(record)) !== null
  }

  /** The note's creation may be in flight, and would outlive a deletion of the file. Null: the file stays an attachment for now. */
  async awaitNoteOf(record: FileRecord): Promise<DataFile | null> {
    const { conditions, isLed } = this.#ports
    const note = (): DataFile | null => this.#parts.dataFiles.at(fileKey(record))
    if (dataKindOfPath(record.path) === null) return null
    if (isLed() && (await this.isExpectedOf(record)))
      await conditions.until(() => note() !== null, noteWaitMs)
    return note()
  }

  /** Waits for the conversions that are due among these files. Until they end, a note may lack its file's last save. */
  async awaitDue(isOfType: (file: NamedFile) => boolean): Promise<void> {
    const { state, conditions, isLed } = this.#ports
    const { replacements } = this.#parts.naming
    const keys: string[] = []
    for (const record of isLed() ? [...state().files.values()].filter(isOfType) : []) {
      if (record.state === 'active' && (await this.isExpectedOf(record))) keys.push(fileKey(record))
    }
    const isDone = (key: string): boolean =>
      state().files.get(key)?.state === 'purged' && replacements.latestAt(key) === null
    if (keys.length > 0) await conditions.until(() => keys.every(isDone), noteWaitMs)
  }

  /** Whatever interrupts a round, the next one finds what is left to do. */
  tick(): void {
    const { clock, log } = this.#ports
    if (this.#isRunning || clock.now() < this.#nextAt || !this.#mayWrite) return
    this.#nextAt = clock.now() + proposeAgainMs
    this.#isRunning = true
    void this.#runRound()
      .catch((error: unknown) => log.warn(`files: converting; will retry: ${String(error)}`))
      .finally(() => {
        this.#isRunning = false
      })
  }

  get #mayWrite(): boolean {
    const { isBeside, isClosed, writeBlocker } = this.#ports
    return !isBeside && !isClosed() && writeBlocker() === null
  }

  async #runRound(): Promise<void> {
    const { state, isLeader, catchUp } = this.#ports
    await this.#mergeReplacements()
    if (!isLeader() || !usesDataNotes(state())) return
    if (this.#parts.dataFiles.size > 0) await this.#switchFormat()
    // They are about to be purged, and would become second notes.
    if (this.#parts.renames.paths.leftovers.length > 0) return
    this.#records ??= [...state().files.values()].filter(
      (record) => record.state !== 'purged' && dataKindOfPath(record.path) !== null,
    )
    const due = await this.#dueAmong(this.#records)
    if (due.length === 0 || !(await catchUp())) return
    for (let at = 0; at < due.length && isLeader(); at += namesPerCommand) {
      await Promise.all(due.slice(at, at + namesPerCommand).map((record) => this.#convert(record)))
    }
  }

  async #dueAmong(records: readonly FileRecord[]): Promise<readonly FileRecord[]> {
    const here = await this.#ports.contents.hashes()
    return records.filter((record) => {
      const original = originalPathOf(record.path)
      if (original !== null) return isFormerContent(record) && this.#isDeletedWith(record, original)
      return (
        here.has(record.hash) &&
        (!this.#unreadable.has(record) || this.#liveNoteAt(record) !== null)
      )
    })
  }

  /** Whether the note of this path was deleted for good, after the record last changed. */
  #isDeletedWith({ source, changedAt }: FileRecord, path: string): boolean {
    const { purged } = this.#ports.state()
    const key = fileKey({ source, path })
    if (purged.size === 0 || this.#parts.dataFiles.at(key) !== null) return false
    const ids = [...this.#idsOf({ source, path }), this.#seen.get(key) ?? '']
    return ids.some((id) => (purged.get(id)?.index ?? 0) > changedAt)
  }

  /** From this entry on, no device of an earlier release can join. */
  async #switchFormat(): Promise<boolean> {
    const { state, conditions, propose } = this.#ports
    const isSwitched = (): boolean => state().format >= dataNotesFormat
    if (!isSwitched() && usesDataNotes(state())) propose(dataNotesEntry())
    return conditions.until(isSwitched, proposeAgainMs)
  }

  async #convert(record: FileRecord): Promise<void> {
    const isDeleted =
      originalPathOf(record.path) !== null || this.#isDeletedWith(record, record.path)
    const text = isDeleted ? null : await this.#readableText(record)
    const isSafe =
      isDeleted ||
      (await (text === null ? this.#setAside(record) : this.#moveIntoNote(record, text)))
    if (isSafe && this.#isCurrent(record)) await this.#parts.naming.mark(record, 'purged')
  }

  #isCurrent(record: FileRecord): boolean {
    return this.#mayWrite && this.#ports.state().files.get(fileKey(record)) === record
  }

  /** True once the group has committed a note with all that the file holds [P7]. */
  async #moveIntoNote(record: FileRecord, text: string): Promise<boolean> {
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
      if (latest !== null && displaced === undefined && (await this.#hasHad(latest, record)))
        return this.#ports.documents.pending(latest.note) === null
      await this.#write(record, text, displaced)
    }
    const isCommitted = (id: NoteId): boolean =>
      isMarked(state().notes.get(id)?.fields ?? {}, record)
    return conditions.until(() => candidates().some(isCommitted), proposeAgainMs)
  }

  /** `displaced`: the content that this one has replaced, after the note was made from an earlier one. An addition has no base. */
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
    if (file === null) dataWriter.proposeNote(kind, record, text)
    else throwIfFailed(await dataWriter.merge(file, base, text, [record]))
  }

  /** An addition that comes again, from a backup or a device that was away, must not bring back what was deleted since. */
  async #hasHad(file: DataFile, record: FileRecord): Promise<boolean> {
    const isFormer = (copy: FileRecord): boolean =>
      copy.hash === record.hash &&
      copy.changedAt < record.changedAt &&
      originalPathOf(copy.path) !== null
    if (this.#copiesOf(record).some(isFormer)) return true
    const { dataWriter } = this.#parts
    if (dataWriter.metadataOf(file.note).origin?.imported.text === record.hash) return true
    return (await dataWriter.findVersion(file, record.hash)) !== null
  }

  /** An unreadable file stays an attachment, but leaves its name to a note. True once the group has it under another name. */
  async #setAside(record: FileRecord): Promise<boolean> {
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
    const { naming, dataWriter } = this.#parts
    const active = this.#copiesOf(file).filter(({ state }) => state === 'active')
    const isKept = [...active, ...naming.pending].some(
      (copy) => copy.hash === file.hash && isConflictCopy(addressOf(copy), addressOf(file)),
    )
    if (!isKept) await dataWriter.addCopy(file, 'conflict')
  }

  /** Only their writer knows the base of this device's pending replacements, so it merges them itself. */
  async #mergeReplacements(): Promise<void> {
    const { naming, dataFiles, dataWriter } = this.#parts
    const queues = new Map<string, Replacement[]>()
    for (const each of naming.replacements.pending) pushTo(queues, fileKey(each.file), each)
    for (const [key, queue] of queues) {
      const { files } = this.#ports.state()
      const file = dataFiles.at(key)
      if (file === null || isCarriedOut(files, queue[0] as Replacement)) continue
      if (dataWriter.awaitsMerge(file, key)) continue
      const { fields } = dataWriter.metadataOf(file.note)
      const mergedCount = queue.findLastIndex((each) => isMarked(fields, saveOf(each))) + 1
      const done =
        mergedCount > 0
          ? queue.slice(0, mergedCount)
          : await this.#mergeRun(file, firstRunOf(queue))
      await this.#ports.documents.whenDurable(file.note)
      if (this.#mayWrite) await naming.replacements.drop(done)
    }
  }

  /** Merges saves that each continue the one before as one edit, up to the last readable one. Returns those that are done. */
  async #mergeRun(file: DataFile, run: readonly Replacement[]): Promise<readonly Replacement[]> {
    const { dataWriter } = this.#parts
    const first = run[0] as Replacement
    for (const [at, last] of [...run.entries()].reverse()) {
      const text = await this.#readableText(last.file)
      if (text === null) continue
      const base = await dataWriter.findBase(file, first.baseHash)
      // The first may have been proposed, and may still reach the table.
      throwIfFailed(await dataWriter.merge(file, base, text, [saveOf(first), saveOf(last)]))
      return run.slice(0, at + 1)
    }
    await this.#keepAsConflict((run.at(-1) as Replacement).file)
    return run
  }

  async #readableText(file: NamedFile): Promise<string | null> {
    const text = await this.#parts.dataWriter.readText(file)
    return isReadableFile(file.path, text) ? text : null
  }

  #liveNoteAt(record: FileRecord): DataFile | null {
    const file = this.#parts.dataFiles.at(fileKey(record))
    return file?.state === 'active' ? file : null
  }

  #idsOf(file: Pick<NamedFile, 'source' | 'path'>): readonly NoteId[] {
    return noteIdsOf(file, (id) => this.#ports.documents.isGiven(id)).given
  }

  /** Also their tombstones. */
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
