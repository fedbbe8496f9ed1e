/** The attachments of one membership: their names in the log, which devices hold their bytes, and which links refer to them. */
import { folded } from '../../../src-shared/base/fold.ts'
import { type DeviceId, isPhoneId, type NoteId } from '../../../src-shared/base/ids.ts'
import { fail, ok } from '../../../src-shared/base/outcome.ts'
import type { FileResult } from '../../../src-shared/files/command.ts'
import {
  addressOf,
  type FileRecord,
  fileKey,
  type NamedFile,
} from '../../../src-shared/files/file.ts'
import { FileNames, type LinkHome } from '../../../src-shared/files/links.ts'
import { isEditedInQuire } from '../../../src-shared/files/media.ts'
import type { Text } from '../../../src-shared/i18n/fields.ts'
import type { FileInfo } from '../../../src-shared/ipc/files.ts'
import { nameOf } from '../../../src-shared/notes/file-path.ts'
import type { Note } from '../../../src-shared/notes/replicated/note.ts'
import { aliasOf } from '../../logic/edits/parcels/slots.ts'
import { notNow, type Result } from '../requests/errors.ts'
import type { AttachmentsPorts } from './attachments-ports.ts'
import { Canvases } from './canvases.ts'
import { Exchange } from './carried/exchange.ts'
import { notCommitted } from './errors.ts'
import type { FilesOut } from './exported-files.ts'
import { Fetcher } from './fetcher.ts'
import { FileWriter } from './file-writer.ts'
import { Holders } from './holders.ts'
import { LinkScanner } from './link-scanner.ts'
import { Naming } from './naming.ts'
import { NoteLinks } from './note-links.ts'
import { Purges } from './purges.ts'
import { type Reimported, reimport } from './reimport.ts'

export class Attachments {
  readonly #ports: AttachmentsPorts
  readonly naming: Naming
  readonly links: NoteLinks
  readonly canvases: Canvases
  readonly #fetcher: Fetcher
  readonly #holders: Holders
  readonly #purges: Purges
  readonly #exchange: Exchange
  readonly #scanner: LinkScanner
  readonly #writer: FileWriter
  #here: ReadonlySet<string> | null = null
  #names: FileNames | null = null
  #ticks = 0

  constructor(ports: AttachmentsPorts) {
    this.#ports = ports
    const { state } = ports
    const records = () => state().files.values()
    const here = () => this.#here
    this.naming = new Naming({
      ...ports,
      fetchNow: (hash) => this.fetchNow(hash),
      changed: () => this.#namesChanged(),
    })
    this.canvases = new Canvases({
      contents: ports.contents,
      records: () => this.records(),
      names: () => this.names,
    })
    this.links = new NoteLinks(
      () => state().files.size > 0 || this.naming.hasPending,
      () => this.names,
      () => state().notes.values(),
    )
    this.#scanner = new LinkScanner(ports, this.links)
    this.#writer = new FileWriter(ports, this)
    const wanted = () => [...records(), ...this.naming.carried.records]
    const carrying = { ...ports, peers: ports.carriers ?? ports.peers }
    this.#fetcher = new Fetcher({ ...carrying, records: wanted, arrived: () => ports.changed() })
    this.#exchange = new Exchange(carrying, {
      naming: this.naming,
      isHere: (hash) => this.#here?.has(hash) ?? false,
      taken: () => this.#fetcher.scheduleScan(),
    })
    this.#holders = new Holders({ ...ports, records, here })
    this.#purges = new Purges(ports, {
      naming: this.naming,
      here,
      records: () => [...this.#named(), ...this.naming.replacements.records],
      removed: () => this.#fetcher.scheduleScan(), // it may have got a name meanwhile
    })
  }

  /** Call after the state has been restored from disk. */
  async start(): Promise<void> {
    await this.naming.open()
    this.#here = await this.#ports.contents.hashes()
    this.#ports.contents.onDamage.add(this.#damaged)
    this.rescueAll()
    this.renamed()
  }

  readonly #damaged = (): void => {
    this.#holders.announceLoss()
    this.#fetcher.scheduleScan()
    this.#ports.changed()
  }

  /** Call when a peer may have become available to fetch from. */
  onPeerConnected(): void {
    this.#holders.doubt()
    this.#fetcher.start()
  }

  close(): void {
    this.#ports.contents.onDamage.delete(this.#damaged)
    this.#fetcher.close()
    this.#scanner.close()
  }

  /** Call once per tick. */
  tick(): void {
    this.#purges.tick()
    this.naming.tick()
    this.#holders.tick()
    this.#exchange.tick()
    this.#ticks++
    if (this.#ticks % linksTicks === 0) this.#scanner.scan()
    if (this.#ticks % verifiedTicks === 0) this.#ports.contents.verifyAgain()
  }

  get holders(): Pick<Holders, 'reportOf' | 'remember' | 'isLacking'> {
    return this.#holders
  }

  /** Some device that is not away is known to lack the bytes of a file. */
  isReplicating(away: readonly DeviceId[]): boolean {
    return this.#holders.isAnyLacking(away) || this.naming.replacements.hasPending
  }

  /**
   * The number of files with changes that only this device has: new contents, and new canvases and bases. Other new files come
   * with an edit of the note that links to them.
   */
  get unsentCount(): number {
    const { hasPending, unshared, carried, replacements } = this.naming
    if (!hasPending) return 0
    const { selfId, memberIds } = this.#ports
    const shared = carried.records.filter((file) => file.client === selfId && isEditedInQuire(file))
    const added = [
      ...unshared.filter(
        (file) => isEditedInQuire(file) && this.committedAt(addressOf(file)) === null,
      ),
      ...shared.filter((file) => !memberIds().some((id) => this.#exchange.has(id, file))),
    ]
    return new Set([...added, ...replacements.latest].map(fileKey)).size
  }

  /** It is not known of some device which files it has. */
  get isInDoubt(): boolean {
    return this.#holders.isAnyUnreported
  }

  /** Returns a test for whether a member holds every file that the note links to; null if no member can lack one. */
  hasFiles(note: NoteId): ((member: DeviceId) => boolean) | null {
    // The usual case needs no parse of the note.
    if (!this.naming.hasPending && this.#holders.isAllHeld) return null
    return (member) => this.links.filesOf(note).every((file) => this.#holders.has(member, file))
  }

  /** Those of the members that are known to hold every file that the text links to, pending ones included. */
  withFilesOf(text: string, home: LinkHome, members: readonly DeviceId[]): DeviceId[] {
    const files = members.length === 0 ? [] : [...this.names.usedBy(text, home)]
    return members.filter((id) => files.every((file) => this.#holds(id, file)))
  }

  /** This device has the file's bytes, and the member has not confirmed that it has them too. */
  isUnconfirmedBy(member: DeviceId, record: FileRecord): boolean {
    return this.#here?.has(record.hash) !== false && !this.#holds(member, record)
  }

  #holds(member: DeviceId, record: FileRecord): boolean {
    return this.#holders.has(member, record) || this.#exchange.has(member, record)
  }

  /** Call after a command has been applied to a note. */
  wrote(note: Note): void {
    this.links.applied(note)
    this.#fetcher.throttle()
  }

  /** Call after a file command has been applied. */
  applied(result: FileResult): void {
    if (result.kind !== 'applied' || result.changed.length === 0) return
    this.naming.carried.applied(result.changed)
    for (const { state, hash } of result.changed) if (state === 'purged') this.#purges.add(hash)
    this.#purges.rescue(result.changed)
    for (const file of result.changed)
      if (file.state === 'trashed') this.naming.broughtTrash.trashed(file)
    this.naming.replacements.tick()
    this.#renamed(result.index)
  }

  /** Call after the whole state was replaced (at start, or by a snapshot): files may have been purged meanwhile. */
  renamed(): void {
    let newest = 0
    for (const { state, hash, changedAt } of this.#ports.state().files.values()) {
      if (state === 'purged' && this.#here?.has(hash) === true) this.#purges.add(hash)
      newest = Math.max(newest, changedAt)
    }
    this.#renamed(newest)
  }

  /** Call after the whole state was replaced, before the documents catch up with it. */
  rescueAll(): void {
    this.naming.carried.restored()
    this.#purges.rescue([...this.#ports.state().files.values()])
  }

  /** `index`: log index of the latest file change. */
  #renamed(index: number): void {
    this.#holders.named(index)
    this.#fetcher.scheduleScan()
    this.#namesChanged()
  }

  #namesChanged(): void {
    this.#names = null
    this.#ports.changed()
  }

  /** All files that this device shows: the group's, and those whose names or new contents are still pending. */
  *records(): Iterable<FileRecord> {
    const { replacements } = this.naming
    for (const record of this.#named()) {
      if (!replacements.hasPending || replacements.latestAt(fileKey(record)) === null) yield record
    }
    yield* replacements.latest
  }

  *#named(): Iterable<FileRecord> {
    for (const record of this.#ports.state().files.values()) {
      if (record.state !== 'purged') yield record
    }
    yield* this.naming.records
  }

  get names(): FileNames {
    this.#names ??= new FileNames(this.records())
    return this.#names
  }

  at(address: string): FileRecord | null {
    const isIt = (record: FileRecord) => fileKey(record) === folded(address)
    const replaced = this.naming.replacements.latestAt(folded(address))
    return replaced ?? this.committedAt(address) ?? this.naming.records.find(isIt) ?? null
  }

  committedAt(address: string): FileRecord | null {
    const record = this.#ports.state().files.get(folded(address))
    return record === undefined || record.state === 'purged' ? null : record
  }

  /** The last new content of this file that the group has not committed, and why. */
  pendingReplacement(address: string): { readonly hash: string; readonly reason: Text } | null {
    const { replacements } = this.naming
    const record = replacements.latestAt(folded(address))
    return record && { hash: record.hash, reason: replacements.reasonFor(record) }
  }

  /** Whether the group has the file as this device shows it. */
  isCommitted(address: string): boolean {
    return this.at(address) === this.committedAt(address)
  }

  info(record: FileRecord): FileInfo {
    const members = this.#ports.memberIds()
    const holders = members.filter((id) => this.#holds(id, record))
    const { hash, size, type, state } = record
    const deviceName = (id: DeviceId) => this.#ports.state().members.get(id)?.name ?? ''
    return {
      path: addressOf(record),
      hash,
      size,
      type,
      isTrashed: state === 'trashed',
      isHere: this.#here?.has(hash) ?? false,
      holders: holders.length,
      members: members.length,
      on: holders.map(deviceName),
      // Only its host knows a phone's name.
      ...(holders.length === 0 && !isPhoneId(record.client)
        ? { addedOn: deviceName(this.#authorOf(record)) }
        : {}),
    }
  }

  #authorOf({ client }: FileRecord): DeviceId {
    const { members } = this.#ports.state()
    if (members.has(client)) return client
    return [...members.keys()].find((id) => aliasOf(id) === client) ?? client
  }

  /** Resolves a note's links, in order. Missing contents move to the front of the fetch queue. */
  resolveLinks(home: LinkHome, links: readonly string[]): readonly (FileInfo | null)[] {
    const found = links.map((link) => this.names.find(link, home))
    const missing = found.flatMap((each) =>
      each === null || this.#here?.has(each.hash) !== false ? [] : [each.hash],
    )
    if (missing.length > 0) this.#fetcher.prioritize(missing)
    return found.map((each) => each && this.info(each))
  }

  /** Names of the files that this member may hold and no other member is known to hold. */
  onlyOn(member: DeviceId): readonly string[] {
    const others = this.#ports.memberIds().filter((id) => id !== member)
    return [...this.records()]
      .filter((record) => this.#holders.mayHave(member, record))
      .filter((record) => !others.some((id) => this.#holders.has(id, record)))
      .map(({ path }) => nameOf(path))
  }

  /** Resolves when the bytes are here, or cannot be had now. */
  async fetchNow(hash: string): Promise<void> {
    if (this.#here?.has(hash) === false) await this.#fetcher.fetchNow(hash)
  }

  read(hash: string, from: number, to: number): Promise<Uint8Array | null> {
    return this.#ports.contents.read(hash, from, to)
  }

  stream(hash: string, from: number, to: number): AsyncIterable<Uint8Array> {
    return this.#ports.contents.stream(hash, from, to)
  }

  readonly put: FileWriter['put'] = (...args) => this.#writer.put(...args)
  readonly replace: FileWriter['replace'] = (...args) => this.#writer.replace(...args)
  readonly store: FileWriter['store'] = (name, bytes) => this.#writer.store(name, bytes)
  readonly nameAll: FileWriter['nameAll'] = (files) => this.#writer.nameAll(files)
  readonly named: FileWriter['named'] = (hash) => this.#writer.named(hash)

  /** See `reimport`. */
  reimport(file: NamedFile, present: FileRecord): Result<Reimported> {
    return reimport(this.#ports, this, file, present)
  }

  /** For an export. */
  get out(): FilesOut {
    const { contents } = this.#ports
    return {
      records: [...this.records()],
      isHere: async ({ hash }) => (await contents.read(hash, 0, 0)) !== null,
      stream: ({ hash, size }) => contents.stream(hash, 0, size),
    }
  }

  async mark(record: FileRecord, as: FileRecord['state']): Result<null> {
    const error = this.#ports.proposalBlocker?.()
    if (error) return fail(error)
    const waiting = this.pendingReplacement(addressOf(record))
    if (waiting !== null) return fail(notNow(waiting.reason))
    const mark = () => this.naming.mark(record, as)
    const isMarked = await (as === 'purged' ? this.#purges.byUser(record, mark) : mark())
    return isMarked ? ok(null) : fail(notCommitted)
  }
}

/** Ticks between scans of changed texts for links. */
const linksTicks = 10
/** Ticks for which a verified content is trusted: an hour, or ten at rest. A device may run for months. */
const verifiedTicks = 36_000
