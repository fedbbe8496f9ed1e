/** The entry point to the attachments of one membership. It connects the module's parts, and passes calls, ticks and applied commands to them. */

import { foldCase } from '../../../src-shared/basics/fold.ts'
import type { DeviceId } from '../../../src-shared/basics/ids.ts'
import { toUtf8 } from '../../../src-shared/basics/utf8.ts'
import type { FileResult } from '../../../src-shared/files/command.ts'
import {
  addressOf,
  type FileRecord,
  fileKey,
  type NamedFile,
} from '../../../src-shared/files/file.ts'
import { FileNames, type LinkHome } from '../../../src-shared/files/links.ts'
import type { FileInfo } from '../../../src-shared/ipc/files.ts'
import type { Note } from '../../../src-shared/notes/replicated/note.ts'
import type { Result } from '../requests/errors.ts'
import type { AttachmentsPorts } from './attachments-ports.ts'
import { Canvases } from './canvases.ts'
import { Exchange } from './carried/exchange.ts'
import { FileChanges } from './changes/file-changes.ts'
import { serveContents } from './content-requests.ts'
import { Conversion } from './data-notes/conversion.ts'
import { DataFiles } from './data-notes/data-files.ts'
import { DataWriter } from './data-notes/data-writer.ts'
import type { ExportedFiles } from './exported-files.ts'
import type { FileShortage } from './fetch-backlog.ts'
import { Fetcher } from './fetcher.ts'
import { FileLookup } from './file-lookup.ts'
import { FileMarks } from './file-marks.ts'
import { FileRenames } from './file-renames.ts'
import { FileWriter } from './file-writer.ts'
import { isRenameMarker } from './former-paths.ts'
import { Holders } from './holders.ts'
import { LinkScanner } from './link-scanner.ts'
import { NoteLinks } from './note-links.ts'
import type { Naming } from './pending/naming.ts'
import { PendingChanges } from './pending/pending-changes.ts'
import { Purges } from './purges.ts'
import { type Reimported, reimport } from './reimport.ts'
import { Whereabouts } from './whereabouts.ts'

export class Attachments {
  readonly #ports: AttachmentsPorts
  readonly pending: PendingChanges
  readonly naming: Naming
  readonly links: NoteLinks
  readonly canvases: Canvases
  readonly dataFiles: DataFiles
  readonly dataWriter: DataWriter
  readonly renames: FileRenames
  readonly changes: FileChanges
  readonly whereabouts: Whereabouts
  readonly conversion: Conversion
  readonly #lookup: FileLookup
  readonly #marks: FileMarks
  readonly #fetcher: Fetcher
  readonly #holders: Holders
  readonly #purges: Purges
  readonly #exchange: Exchange
  readonly #scanner: LinkScanner
  readonly #writer: FileWriter
  /** The live set of the hashes whose bytes are on this device. It is null until `start`. */
  #here: ReadonlySet<string> | null = null
  #names: FileNames | null = null
  #haveDataFilesChanged = false
  #ticks = 0

  constructor(ports: AttachmentsPorts) {
    this.#ports = ports
    const { state } = ports
    const records = () => state().files.values()
    const here = () => this.#here
    const lookup = new FileLookup(ports, this)
    this.#lookup = lookup
    this.pending = new PendingChanges({
      ...ports,
      formerlyAt: (key) => this.renames.formerlyAt(key),
      changedAt: (key) => this.changes.changedAt(key),
      fetchNow: (hash) => this.fetchNow(hash),
      becomesNote: (file) => this.conversion.willConvert(file),
      dataFileAt: (key) => this.dataFiles.at(key),
      changed: () => this.#onNamesChanged(),
    })
    const { pending } = this
    const { naming } = pending
    this.naming = naming
    this.renames = new FileRenames(ports, { pending, lookup })
    this.changes = new FileChanges(ports, {
      pending,
      lookup,
      renames: this.renames,
      isRescuing: () => this.#purges.isRescuing,
      noteOf: (file) => this.conversion.awaitNoteOf(file),
      mark: (file, as) => this.#marks.markInGroup(file, as),
    })
    this.dataFiles = new DataFiles({
      ...ports,
      pathsBefore: (key) => this.renames.paths.pathsOf(key),
      isAttachment: (key, note) => this.#lookup.isAttachment(key, note),
      onPurging: (id, addresses) => this.conversion.onPurging(id, addresses),
      changed: () => {
        this.#invalidateNames()
        this.#haveDataFilesChanged = true
      },
    })
    this.dataWriter = new DataWriter(ports, this)
    this.conversion = new Conversion(ports, this)
    this.canvases = new Canvases({
      contents: this,
      records: () => this.records(),
      names: () => this.names,
    })
    this.links = new NoteLinks(
      () => state().files.size + this.dataFiles.size > 0 || this.pending.hasAny,
      () => this.names,
      () => state().notes.values(),
    )
    this.#scanner = new LinkScanner(ports, this.links)
    this.#writer = new FileWriter(ports, this)
    const toFetch = () => [...records(), ...this.pending.carried.records]
    const carrying = { ...ports, peers: ports.carriers ?? ports.peers }
    serveContents(carrying)
    this.#fetcher = new Fetcher({
      ...carrying,
      records: toFetch,
      onFetched: () => ports.changed(),
      onRoomChanged: () => ports.changed(),
    })
    this.#exchange = new Exchange(carrying, {
      pending,
      isHere: (hash) => this.#here?.has(hash) ?? false,
      onAccepted: () => this.#fetcher.scheduleScan(),
    })
    this.#holders = new Holders({ ...ports, records, here })
    this.whereabouts = new Whereabouts(ports, this, {
      here,
      holders: this.#holders,
      exchange: this.#exchange,
      lacksRoom: (hash) => this.#fetcher.lacksRoom(hash),
      attachmentRecords: () => this.#lookup.attachmentRecords(),
    })
    this.#purges = new Purges(ports, {
      pending,
      here,
      records: () => [...this.#lookup.namedRecords(), ...this.pending.replacements.records],
      hasMoved: (file) =>
        isRenameMarker(file) ||
        (this.dataFiles.at(fileKey(file)) ?? this.renames.formerlyAt(fileKey(file))) !== null,
      onRemoved: () => this.#fetcher.scheduleScan(), // The content may have been named again meanwhile.
    })
    const { changes, renames, conversion, dataWriter } = this
    const purges = this.#purges
    this.#marks = new FileMarks(ports, {
      naming,
      lookup,
      changes,
      renames,
      purges,
      conversion,
      dataWriter,
    })
  }

  /** Call after the state has been restored from disk. */
  async start(): Promise<void> {
    await this.dataFiles.open()
    await this.pending.open()
    this.#here = await this.#ports.contents.hashes()
    this.#ports.contents.onDamage.add(this.#onDamage)
    this.rescueAll()
    this.onStateReplaced()
  }

  readonly #onDamage = (): void => {
    this.#holders.announceLoss()
    this.#fetcher.scheduleScan()
    this.#ports.changed()
  }

  /** Call when a peer may have become available to fetch from. */
  onPeerConnected(): void {
    this.#holders.markReportsStale()
    this.#fetcher.start()
  }

  close(): void {
    this.#ports.contents.onDamage.delete(this.#onDamage)
    this.#fetcher.close()
    this.#scanner.close()
  }

  /** Call once per tick. */
  tick(): void {
    this.pending.tick()
    this.#holders.tick()
    this.#exchange.tick()
    if (this.#haveDataFilesChanged) this.#ports.changed()
    this.#haveDataFilesChanged = false
    this.tickUpkeep()
  }

  /** The part of a tick that goes on while the device rests without a peer. */
  tickUpkeep(): void {
    this.#purges.tick()
    this.#ticks++
    if (this.#ticks % linkScanTicks === 0) this.#scanner.scan()
    if (this.#ticks % verifiedTicks === 0) this.#ports.contents.verifyAgain()
  }

  get holders(): Pick<Holders, 'reportOf' | 'remember' | 'isLacking'> {
    return this.#holders
  }

  /** Whether a replacement or a change is pending, or a device that is not listed in `away` is known to lack the bytes of a file. */
  isReplicating(away: readonly DeviceId[]): boolean {
    const { replacements, changes } = this.pending
    return this.#holders.isAnyLacking(away) || replacements.hasPending || changes.size > 0
  }

  /** Measures the disk. Null: every missing content fits, and the reserve is whole. */
  measureShortage(): Promise<FileShortage | null> {
    return this.#fetcher.measureShortage()
  }

  /** Whether some member has never reported which files it holds. */
  get isInDoubt(): boolean {
    return this.#holders.isAnyUnreported
  }

  /** Call after a command has been applied to a note. */
  onNoteApplied(note: Note): void {
    this.links.onApplied(note)
    this.#fetcher.throttle()
  }

  /** Call after a file command has been applied. */
  onFilesApplied(result: FileResult): void {
    if (result.kind !== 'applied' || result.changed.length === 0) return
    this.renames.onTableChanged()
    this.changes.invalidate()
    this.pending.onApplied(result.changed)
    for (const { state, hash } of result.changed) if (state === 'purged') this.#purges.add(hash)
    this.#purges.rescue(result.changed)
    this.#onTableChanged(result.index)
  }

  /** Call after the whole state was replaced (at start, or by a snapshot): files may have been purged meanwhile. */
  onStateReplaced(): void {
    let newest = 0
    for (const { changedAt } of this.#ports.state().files.values())
      newest = Math.max(newest, changedAt)
    this.#purges.addEarlier().catch((error: unknown) => this.#ports.log.warn(`files: ${error}`))
    this.#onTableChanged(newest)
  }

  /**
   * Restores the purged files that pending edits link to, and checks the pending changes. Call after the whole state was replaced, before the
   * documents catch up with it.
   */
  rescueAll(): void {
    this.renames.onTableChanged()
    this.changes.invalidate()
    this.pending.onStateReplaced()
    this.#purges.rescue([...this.#ports.state().files.values()])
  }

  /** `index` is the log index of the latest change to the file table. */
  #onTableChanged(index: number): void {
    this.#holders.onTableChanged(index)
    this.#fetcher.scheduleScan()
    this.#onNamesChanged()
  }

  #invalidateNames(): void {
    this.#names = null
    this.changes.invalidate()
  }

  #onNamesChanged(): void {
    this.#invalidateNames()
    this.dataFiles.invalidateLayout()
    this.conversion.onFilesChanged()
    this.#ports.changed()
  }

  /** The index that resolves links to files. */
  get names(): FileNames {
    this.#names ??= new FileNames(this.records())
    return this.#names
  }

  /** Resolves a note's links, in order. Missing contents move to the front of the fetch queue. */
  resolveLinks(home: LinkHome, links: readonly string[]): readonly (FileInfo | null)[] {
    const found = links.map((link) => this.names.find(link, home))
    const missing = found.flatMap((each) =>
      each === null || each.note !== undefined || this.#here?.has(each.hash) !== false
        ? []
        : [each.hash],
    )
    if (missing.length > 0) this.#fetcher.prioritize(missing)
    return found.map((each) => each && this.info(each))
  }

  /** Fetches a missing content from a peer. Resolves when it has arrived, or the attempt has failed. */
  async fetchNow(hash: string): Promise<void> {
    if (this.#here?.has(hash) === false && this.dataFiles.textWithHash(hash) === null)
      await this.#fetcher.fetchNow(hash)
  }

  async read(hash: string, from: number, to: number): Promise<Uint8Array | null> {
    const text = this.dataFiles.textWithHash(hash)
    return text === null
      ? this.#ports.contents.read(hash, from, to)
      : toUtf8(text).subarray(from, to)
  }

  async *stream(
    hash: string,
    from: number,
    to: number,
    text = this.dataFiles.textWithHash(hash),
  ): AsyncIterable<Uint8Array> {
    if (text === null) yield* this.#ports.contents.stream(hash, from, to)
    else yield toUtf8(text).subarray(from, to)
  }

  /** Removes the content, unless it has a name. */
  discard(hash: string): void {
    this.#purges.add(hash)
  }

  readonly eraseDeleted: Purges['eraseDeleted'] = () => this.#purges.eraseDeleted()
  readonly records: FileChanges['records'] = () => this.changes.records()
  readonly at: FileChanges['at'] = (address) => this.changes.at(address)
  /** The files without their pending renames, trashings and restorings. */
  readonly unchanged: Pick<FileLookup, 'at' | 'records'> = {
    at: (address) => this.#lookup.at(address),
    records: () => this.#lookup.records(),
  }
  readonly committedAt: FileLookup['committedAt'] = (address) => this.#lookup.committedAt(address)
  readonly mark: FileMarks['mark'] = (...args) => this.#marks.mark(...args)
  readonly info: Whereabouts['info'] = (record) => this.whereabouts.info(record)
  readonly isUnconfirmedBy: Whereabouts['isUnconfirmedBy'] = (...args) =>
    this.whereabouts.isUnconfirmedBy(...args)
  readonly isPendingFrom: Whereabouts['isPendingFrom'] = (...args) =>
    this.whereabouts.isPendingFrom(...args)
  readonly declinedBy: Exchange['declinedBy'] = (id) => this.#exchange.declinedBy(id)
  readonly put: FileWriter['put'] = (...args) => this.#writer.put(...args)
  readonly putLinked: FileWriter['putLinked'] = (...args) => this.#writer.putLinked(...args)
  readonly replace: FileWriter['replace'] = (...args) => this.#writer.replace(...args)
  readonly store: FileWriter['store'] = (name, bytes) => this.#writer.store(name, bytes)
  readonly nameAll: FileWriter['nameAll'] = (...args) => this.#writer.nameAll(...args)
  readonly unpin: FileWriter['unpin'] = (hash) => this.#writer.unpin(hash)

  /** The file that is shown under another path than this `fileKey`, which it had before a rename. */
  formerlyAt(key: string): FileRecord | null {
    const changed = this.changes.changedAt(key)
    if (changed === null) return this.renames.formerlyAt(key)
    return fileKey(changed) === key ? null : changed
  }

  /** The newest pending content of this file, and the reason that it is not committed yet. */
  pendingReplacement(address: string): ReturnType<FileLookup['pendingReplacement']> {
    const before = this.changes.changedAt(foldCase(address))?.beforeChanges
    return this.#lookup.pendingReplacement(before === undefined ? address : addressOf(before))
  }

  /** Whether the group has the file as this device shows it. */
  isCommitted(address: string): boolean {
    return this.changes.changedAt(foldCase(address)) === null && this.#lookup.isCommitted(address)
  }

  /** See `reimport`. */
  reimport(file: NamedFile, present: FileRecord): Result<Reimported> {
    return reimport(this.#ports, this, file, present)
  }

  get forExport(): ExportedFiles {
    return {
      records: [...this.records()],
      isHere: async ({ note, hash }) =>
        note !== undefined || (await this.read(hash, 0, 0)) !== null,
      stream: (file) =>
        this.stream(file.hash, 0, file.size, this.dataFiles.textOf(file) ?? undefined),
    }
  }
}

/** Ticks between scans of changed texts for links. */
const linkScanTicks = 10
/** Ticks for which a verified content is trusted: an hour, or ten at rest. A device may run for months. */
const verifiedTicks = 36_000
