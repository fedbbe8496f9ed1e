/** The entry point to the attachments of one membership. It connects the module's parts, and passes calls, ticks and applied commands to them. */

import type { DeviceId } from '../../../src-shared/basics/ids.ts'
import { toUtf8 } from '../../../src-shared/basics/utf8.ts'
import type { FileResult } from '../../../src-shared/files/command.ts'
import type { FileRecord, NamedFile } from '../../../src-shared/files/file.ts'
import type { FileNames, LinkHome } from '../../../src-shared/files/links.ts'
import type { FileInfo } from '../../../src-shared/ipc/files.ts'
import type { Note } from '../../../src-shared/notes/replicated/note.ts'
import type { Result } from '../requests/errors.ts'
import type { AttachmentsPorts } from './attachments-ports.ts'
import { Canvases } from './canvases.ts'
import { Exchange } from './carried/exchange.ts'
import { FileChanges } from './changes/file-changes.ts'
import { serveContents } from './content-requests.ts'
import { Conversion } from './data-notes/conversion.ts'
import { DataFiles, isDataFile } from './data-notes/data-files.ts'
import { DataWriter } from './data-notes/data-writer.ts'
import { pipedBytesMin } from './downloads.ts'
import type { ExportedFiles } from './exported-files.ts'
import { Fetcher } from './fetcher.ts'
import { FileMarks } from './file-marks.ts'
import { FileRenames } from './file-renames.ts'
import { FileWriter } from './file-writer.ts'
import { Holders } from './holders.ts'
import { LinkScanner } from './link-scanner.ts'
import { NoteLinks } from './note-links.ts'
import type { FileLookup } from './pending/file-lookup.ts'
import type { Naming } from './pending/naming.ts'
import type { Overlay } from './pending/overlay.ts'
import { PendingChanges } from './pending/pending-changes.ts'
import { Purges } from './purges.ts'
import { type Reimported, reimport } from './reimport.ts'
import { Skipping } from './skipping.ts'
import { Whereabouts } from './whereabouts.ts'

export class Attachments {
  readonly #ports: AttachmentsPorts
  readonly pending: PendingChanges
  readonly naming: Naming
  /** The files without their pending renames, trashings and restorings. */
  readonly unchanged: FileLookup
  readonly links: NoteLinks
  readonly canvases: Canvases
  readonly dataFiles: DataFiles
  readonly dataWriter: DataWriter
  readonly renames: FileRenames
  readonly changes: FileChanges
  readonly whereabouts: Whereabouts
  readonly conversion: Conversion
  readonly marks: FileMarks
  readonly purges: Purges
  readonly fetcher: Fetcher
  readonly holders: Holders
  readonly skipping: Skipping
  readonly exchange: Exchange
  readonly #scanner: LinkScanner
  readonly #writer: FileWriter
  /** The live set of the hashes whose bytes are on this device. It is null until `start`. */
  here: ReadonlySet<string> | null = null
  #haveDataFilesChanged = false
  #ticks = 0

  /** A part that is given `this` must not use the later parts in its constructor. */
  constructor(ports: AttachmentsPorts) {
    this.#ports = ports
    this.dataFiles = new DataFiles({
      ...ports,
      pathsBefore: (key) => this.unchanged.paths.pathsOf(key),
      isAttachment: (key, note) => this.unchanged.isAttachment(key, note),
      onPurging: (id, addresses) => this.conversion.onPurging(id, addresses),
      changed: () => {
        this.pending.overlay.update({ kind: 'all' })
        this.#haveDataFilesChanged = true
      },
    })
    this.pending = new PendingChanges({ ...ports, changed: () => this.#onNamesChanged() }, this)
    this.naming = this.pending.naming
    this.unchanged = this.pending.overlay.unchanged
    this.renames = new FileRenames(ports, this.pending)
    this.changes = new FileChanges(ports, this)
    this.marks = new FileMarks(ports, this)
    this.dataWriter = new DataWriter(ports, this)
    this.conversion = new Conversion(ports, this)
    this.canvases = new Canvases(this)
    this.links = new NoteLinks(
      () => ports.state().files.size + this.dataFiles.size > 0 || this.pending.hasAny,
      () => this.names,
      () => ports.state().notes.values(),
    )
    this.#scanner = new LinkScanner(ports, this.links)
    this.#writer = new FileWriter(ports, this)
    const records = () => ports.state().files.values()
    const carrying = { ...ports, peers: ports.carriers ?? ports.peers }
    // Only for a phone, which has no other source. Two members could wait for each other.
    serveContents(carrying, async (hash, from) => {
      if (ports.guests?.isAdmitted(from)) await this.fetchSkipped(hash)
    })
    this.fetcher = new Fetcher({
      ...carrying,
      records: () => [...records(), ...this.pending.carried.records],
      isHeldBack: (hash) => this.skipping.isHeldBack(hash),
      onFetched: (hash) => {
        this.skipping.invalidate()
        this.holders.onFetched(hash)
        ports.changed()
      },
      onRoomChanged: () => ports.changed(),
    })
    this.exchange = new Exchange(carrying, this)
    const holding = { ...ports, records, here: () => this.here }
    this.holders = new Holders({ ...holding, choice: () => this.skipping })
    this.skipping = new Skipping({
      ...holding,
      holders: this.holders,
      carried: () => this.pending.carried.records,
      onQueueChanged: () => this.fetcher.relist(),
    })
    this.whereabouts = new Whereabouts(ports, this)
    this.purges = new Purges(ports, this)
  }

  /** Call after the state has been restored from disk. */
  async start(): Promise<void> {
    await this.dataFiles.open()
    await this.pending.open()
    this.here = await this.#ports.contents.hashes()
    this.#ports.contents.onDamage.add(this.#onDamage)
    this.rescueAll()
    this.onStateReplaced()
  }

  readonly #onDamage = (): void => {
    this.skipping.invalidate()
    this.holders.announceChange()
    this.fetcher.scheduleScan()
    this.#ports.changed()
  }

  /** Call when a peer may have become available to fetch from. */
  onPeerConnected(): void {
    this.holders.markReportsStale()
    this.fetcher.start()
  }

  close(): void {
    this.#ports.contents.onDamage.delete(this.#onDamage)
    this.fetcher.close()
    this.#scanner.close()
  }

  /** Call once per tick. */
  tick(): void {
    this.pending.tick()
    this.holders.tick()
    this.exchange.tick()
    if (this.#haveDataFilesChanged) this.#ports.changed()
    this.#haveDataFilesChanged = false
    this.tickUpkeep()
  }

  /** The part of a tick that goes on while the device rests without a peer. */
  tickUpkeep(): void {
    this.purges.tick()
    this.skipping.tick()
    this.#ticks++
    if (this.#ticks % linkScanTicks === 0) this.#scanner.scan()
    if (this.#ticks % verifiedTicks === 0) this.#ports.contents.verifyAgain()
  }

  /** Whether a replacement or a change is pending, or a device that is not listed in `away` is known to lack the bytes of a file. */
  isReplicating(away: readonly DeviceId[]): boolean {
    const { replacements, changes } = this.pending
    return this.holders.isAnyLacking(away) || replacements.size > 0 || changes.size > 0
  }

  /** Call after a command has been applied to a note. */
  onNoteApplied(note: Note): void {
    this.links.onApplied(note)
    this.fetcher.downloads.onEdit()
  }

  /** Call after a file command has been applied. */
  onFilesApplied(result: FileResult): void {
    if (result.kind !== 'applied' || result.changed.length === 0) return
    this.pending.onApplied(result.changed)
    for (const { state, hash } of result.changed) if (state === 'purged') this.purges.add(hash)
    this.purges.rescue(result.changed)
    this.#onTableChanged(result.index)
    // Large files come in no bursts that the scan should wait for.
    if (result.changed.some(({ size }) => size >= pipedBytesMin)) this.fetcher.scheduleScan(0)
  }

  /** Call after the whole state was replaced (at start, or by a snapshot): files may have been purged meanwhile. */
  onStateReplaced(): void {
    let newest = 0
    for (const { changedAt } of this.#ports.state().files.values())
      newest = Math.max(newest, changedAt)
    this.purges.addEarlier().catch((error: unknown) => this.#ports.log.warn(`files: ${error}`))
    this.#onTableChanged(newest)
  }

  /**
   * Restores the purged files that pending edits link to, and checks the pending changes. Call after the whole state was replaced, before the
   * documents catch up with it.
   */
  rescueAll(): void {
    this.pending.onStateReplaced()
    this.purges.rescue([...this.#ports.state().files.values()])
  }

  /** `index` is the log index of the latest change to the file table. */
  #onTableChanged(index: number): void {
    this.holders.onTableChanged(index)
    this.skipping.invalidate()
    this.fetcher.scheduleScan()
    this.pending.scheduler.schedule(this.renames)
    this.pending.overlay.update({ kind: 'all' })
    this.#onNamesChanged()
  }

  #onNamesChanged(): void {
    this.dataFiles.invalidateLayout()
    this.conversion.onFilesChanged()
    this.#ports.changed()
  }

  /** The index that resolves links to files. */
  get names(): FileNames {
    return this.pending.overlay.names
  }

  /** Resolves a note's links, in order. Missing contents go to the front of the fetch queue, unless they are skipped. */
  resolveLinks(home: LinkHome, links: readonly string[]): readonly (FileInfo | null)[] {
    const found = links.map((link) => this.names.find(link, home))
    const hashes = found.flatMap((each) => (each === null || isDataFile(each) ? [] : each.hash))
    const missing = hashes.filter((hash) => this.here?.has(hash) === false && !this.isSkipped(hash))
    if (missing.length > 0) this.fetcher.prioritize(missing)
    return found.map((each) => each && this.info(each))
  }

  /** Fetches a missing content from a peer. Resolves when it has arrived, or the attempt has failed. */
  async fetchNow(hash: string): Promise<void> {
    if (this.here?.has(hash) === false && this.dataFiles.textWithHash(hash) === null)
      await this.fetcher.fetchNow(hash)
  }

  /** Whether the content is missing by the user's choice. */
  isSkipped(hash: string): boolean {
    return this.here?.has(hash) === false && this.skipping.isHeldBack(hash)
  }

  /** Call before a content is read for the user. Like `fetchNow`, but does not wait for one that is missing for another reason. */
  async fetchSkipped(hash: string): Promise<void> {
    if (!this.isSkipped(hash) || this.#ports.peers.online().length === 0) return
    const fetching = this.fetchNow(hash)
    this.#ports.changed()
    await fetching
    if (!this.#ports.isClosed()) this.#ports.changed()
  }

  /** Whether the file's bytes are on this device and match their hash. */
  async isHere({ note, hash }: FileRecord): Promise<boolean> {
    return note !== undefined || (await this.read(hash, 0, 0)) !== null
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

  readonly records: Overlay['records'] = () => this.pending.overlay.records()
  readonly at: Overlay['at'] = (address) => this.pending.overlay.at(address)
  readonly isCommitted: Overlay['isCommitted'] = (address) =>
    this.pending.overlay.isCommitted(address)
  readonly mark: FileMarks['mark'] = (...args) => this.marks.mark(...args)
  readonly info: Whereabouts['info'] = (record) => this.whereabouts.info(record)
  readonly put: FileWriter['put'] = (...args) => this.#writer.put(...args)
  readonly putLinked: FileWriter['putLinked'] = (...args) => this.#writer.putLinked(...args)
  readonly replace: FileWriter['replace'] = (...args) => this.#writer.replace(...args)
  readonly store: FileWriter['store'] = (name, bytes) => this.#writer.store(name, bytes)
  readonly nameAll: FileWriter['nameAll'] = (...args) => this.#writer.nameAll(...args)
  readonly unpin = (hash: string): void => this.#ports.contents.unpin(hash)

  reimport(file: NamedFile, present: FileRecord): Result<Reimported> {
    return reimport(this.#ports, this, file, present)
  }

  get forExport(): ExportedFiles {
    return {
      records: [...this.records()],
      isHere: async (file) => {
        await this.fetchSkipped(file.hash)
        return this.isHere(file)
      },
      stream: (file) =>
        this.stream(file.hash, 0, file.size, this.dataFiles.textOf(file) ?? undefined),
    }
  }
}

/** Ticks between scans of changed texts for links. */
const linkScanTicks = 10
/** Ticks for which a verified content is trusted: an hour, or ten at rest. A device may run for months. */
const verifiedTicks = 36_000
