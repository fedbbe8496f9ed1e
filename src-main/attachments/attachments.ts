/** The attachments of one membership: their names in the log, which devices hold their bytes, and which links refer to them. */
import type { Clock } from '../../src-shared/base/clock.ts'
import type { ConditionWaiter } from '../../src-shared/base/condition-waiter.ts'
import { folded } from '../../src-shared/base/fold.ts'
import type { DeviceId, NoteId } from '../../src-shared/base/ids.ts'
import { fail, type Outcome, ok } from '../../src-shared/base/outcome.ts'
import { portableFileName } from '../../src-shared/files/choosing.ts'
import type { FileResult } from '../../src-shared/files/command.ts'
import {
  addressOf,
  type FileRecord,
  fileBytesMax,
  fileKey,
  type NamedFile,
} from '../../src-shared/files/file.ts'
import { FileNames, type LinkHome, linkTo } from '../../src-shared/files/links.ts'
import { causeOf, TextError, userError } from '../../src-shared/i18n/fields.ts'
import { type Message, message } from '../../src-shared/i18n/message.ts'
import type { AddedFile, FileInfo } from '../../src-shared/ipc/contract.ts'
import type { Document } from '../../src-shared/notes/editing/document.ts'
import { isLoaded } from '../../src-shared/notes/evicted-text.ts'
import type { Note } from '../../src-shared/notes/replicated/note.ts'
import type { NotesState } from '../../src-shared/notes/replicated/state.ts'
import type { Disk } from '../disk/disk.ts'
import type { Peers } from '../net/peer-requests.ts'
import type { Log } from '../replica/ports.ts'
import type { ApiError } from '../requests/errors.ts'
import type { FilesOut } from './exported-files.ts'
import { Fetcher, type FetcherPorts } from './fetcher.ts'
import { Holders } from './holders.ts'
import { Naming, type NamingPorts, proposeAgainMs } from './naming.ts'
import { NoteLinks } from './note-links.ts'
import { newlyLinked } from './rescue.ts'
import type { AddFileError, ByteSource, Content, Contents } from './storage/contents.ts'

export interface AttachmentsPorts
  extends Pick<NamingPorts, 'isLed' | 'propose' | 'isClosed' | 'savedCommit'> {
  /** This membership is beside the current one, and shares its contents. */
  readonly isBeside: boolean
  /** Why writes are refused now; null: they are allowed. */
  writeBlocker(): ApiError | null
  /** The membership's directory. */
  readonly disk: Disk
  readonly contents: Contents
  readonly clock: Clock
  readonly log: Log
  readonly selfId: DeviceId
  readonly conditions: ConditionWaiter
  readonly peers: Peers
  readonly pipes: FetcherPorts['pipes']
  state(): Pick<NotesState, 'files' | 'members' | 'notes' | 'purged'>
  /** The documents with pending commands. */
  pending(): Iterable<Document>
  applied(): number
  /** Index of the last entry in this device's log, committed or not. */
  logged(): number
  memberIds(): readonly DeviceId[]
  /** Called when file names or their holders change. */
  changed(): void
}

export class Attachments {
  readonly #ports: AttachmentsPorts
  readonly naming: Naming
  readonly links: NoteLinks
  readonly #fetcher: Fetcher
  readonly #holders: Holders
  /** Contents that have lost a name, and are removed unless they have another. */
  readonly #purged = new Set<string>()
  /** Purged files that get their names back, by `fileKey`, until that is durable. */
  readonly #rescued = new Map<string, NamedFile>()
  #rescueAt = 0
  /** The keys of the files that this device is purging: its own user knows its unsent links. */
  readonly #purging = new Set<string>()
  #here: ReadonlySet<string> | null = null
  #names: FileNames | null = null
  #ticks = 0
  #stopScanning: () => void = () => undefined

  constructor(ports: AttachmentsPorts) {
    this.#ports = ports
    const { contents, clock, log, peers, pipes, selfId, state, applied } = ports
    const records = () => state().files.values()
    this.naming = new Naming({ ...ports, changed: () => this.#namesChanged() })
    this.links = new NoteLinks(
      () => state().files.size > 0 || this.naming.hasPending,
      () => this.names,
      () => [...state().notes.values()].filter(isLoaded),
    )
    this.#fetcher = new Fetcher({
      contents,
      clock,
      log,
      peers,
      pipes,
      records,
      arrived: () => ports.changed(),
    })
    const here = () => this.#here
    this.#holders = new Holders({
      ...{ selfId, clock, peers, applied, records, here },
      memberIds: () => ports.memberIds(),
      changed: () => ports.changed(),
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
    this.#stopScanning()
  }

  /** Call once per tick. */
  tick(): void {
    void this.#nameRescued()
    this.#freePurged()
    this.naming.tick()
    this.#holders.tick()
    this.#ticks++
    if (this.#ticks % linksTicks === 0) this.#scanLinks()
    if (this.#ticks % verifiedTicks === 0) this.#ports.contents.verifyAgain()
  }

  /** Parsing every note after a start takes seconds, so it is done in slices. */
  #scanLinks(): void {
    this.#stopScanning()
    if (this.links.settle()) return
    this.#stopScanning = this.#ports.clock.after(scanPauseMs, () => this.#scanLinks())
  }

  /** Some device is known to lack the bytes of a file. */
  get isReplicating(): boolean {
    return this.#holders.isAnyLacking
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

  /** Call after a command has been applied to a note. */
  wrote(note: Note): void {
    this.links.applied(note)
    this.#fetcher.throttle()
  }

  /** Call after a file command has been applied. */
  applied(result: FileResult): void {
    if (result.kind !== 'applied' || result.changed.length === 0) return
    for (const { state, hash } of result.changed) if (state === 'purged') this.#purged.add(hash)
    this.#rescue(result.changed)
    this.#renamed(result.index)
  }

  /** Call after the whole state was replaced (at start, or by a snapshot): files may have been purged meanwhile. */
  renamed(): void {
    let newest = 0
    for (const { state, hash, changedAt } of this.#ports.state().files.values()) {
      if (state === 'purged' && this.#here?.has(hash) === true) this.#purged.add(hash)
      newest = Math.max(newest, changedAt)
    }
    this.#renamed(newest)
  }

  /** Call after the whole state was replaced, before the documents catch up with it. */
  rescueAll(): void {
    this.#rescue([...this.#ports.state().files.values()])
  }

  /**
   * Gives a purged file its name back if this device holds the bytes and has an unsent link to it. Must see the pending edits
   * before they are confirmed.
   */
  #rescue(records: readonly FileRecord[]): void {
    const { pending, state } = this.#ports
    const purged = records.filter(
      (record) =>
        record.state === 'purged' &&
        this.#here?.has(record.hash) &&
        !this.#purging.has(fileKey(record)),
    )
    const isNotePurged = (id: NoteId) => state().purged.has(id)
    for (const record of newlyLinked(purged, {
      pending,
      records: () => this.records(),
      isNotePurged,
    })) {
      const { source, path, hash, size, type } = record
      this.#rescued.set(fileKey(record), { source, path, hash, size, type })
    }
    void this.#nameRescued()
  }

  async #nameRescued(): Promise<void> {
    const { clock, log } = this.#ports
    if (this.#rescued.size === 0 || clock.now() < this.#rescueAt) return
    this.#rescueAt = Number.POSITIVE_INFINITY
    const files = [...this.#rescued.values()]
    try {
      await this.naming.giveAll(files.filter((file) => this.naming.standing(file) !== 'has'))
      for (const file of files) this.#rescued.delete(fileKey(file))
      this.#rescueAt = 0
      await this.#nameRescued() // those found meanwhile
    } catch (error) {
      log.warn(`files: a deleted file that a note links to cannot be kept yet: ${String(error)}`)
      this.#rescueAt = clock.now() + proposeAgainMs
    }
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

  /** All files that this device shows: the group's, and its own whose names are still pending. */
  *records(): Iterable<FileRecord> {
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
    return this.committedAt(address) ?? this.naming.records.find(isIt) ?? null
  }

  committedAt(address: string): FileRecord | null {
    const record = this.#ports.state().files.get(folded(address))
    return record === undefined || record.state === 'purged' ? null : record
  }

  withHash(hash: string): FileRecord | null {
    for (const record of this.records()) if (record.hash === hash) return record
    return null
  }

  record(file: Pick<NamedFile, 'source' | 'path'>): FileRecord | null {
    return this.at(addressOf(file))
  }

  info(record: FileRecord): FileInfo {
    const members = this.#ports.memberIds()
    const holders = members.filter((id) => this.#holders.has(id, record))
    const { hash, size, type, state } = record
    const nameOf = (id: DeviceId) => this.#ports.state().members.get(id)?.name ?? ''
    return {
      path: addressOf(record),
      ...{ hash, size, type },
      isTrashed: state === 'trashed',
      isHere: this.#here?.has(hash) ?? false,
      holders: holders.length,
      members: members.length,
      on: holders.map(nameOf),
      ...(holders.length === 0 ? { addedOn: nameOf(record.client) } : {}),
    }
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
      .map(({ path }) => path.slice(path.lastIndexOf('/') + 1))
  }

  read(hash: string, from: number, to: number): Promise<Uint8Array | null> {
    return this.#ports.contents.read(hash, from, to)
  }

  stream(hash: string, from: number, to: number): AsyncIterable<Uint8Array> {
    return this.#ports.contents.stream(hash, from, to)
  }

  /**
   * Stores a file under a free name in the note's folder. Resolves when bytes and name are durable on this device; only then may
   * the caller write the link.
   */
  async add(
    home: LinkHome,
    name: string,
    bytes: ByteSource,
  ): Promise<Outcome<AddedFile, ApiError>> {
    const clean = portableFileName(name)
    const path = home.folder === '' ? clean : `${home.folder}/${clean}`
    const added = await this.put({ source: home.source, path }, bytes)
    if (!added.ok) return added
    const written = added.value.path.slice(added.value.path.lastIndexOf('/') + 1)
    return ok({ link: linkTo(written), name: written, type: added.value.type })
  }

  /** Stores a file under the given path, or under a similar path if that one is taken. */
  async put(
    named: Pick<NamedFile, 'source' | 'path'>,
    bytes: ByteSource,
  ): Promise<Outcome<NamedFile, ApiError>> {
    const content = await this.store(named.path, bytes)
    if (!content.ok) return content
    try {
      const file = await this.naming.name({ ...named, ...content.value })
      // Once this device moves to another group, a new name may stay behind.
      const error = this.#ports.writeBlocker()
      return error === null ? ok(file) : fail(error)
    } catch (error) {
      const failure = this.#ports.isClosed() ? this.#ports.writeBlocker() : null
      if (failure === null) throw error
      return fail(failure)
    } finally {
      this.named(content.value.hash)
    }
  }

  /** Gives stored contents these free names. Rejects if they may stay behind, because this device moves to another group. */
  async nameAll(files: readonly NamedFile[]): Promise<void> {
    await this.naming.giveAll(files)
    const error = files.length === 0 ? null : this.#ports.writeBlocker()
    if (error?.kind === 'not-now') throw new TextError(causeOf(error))
  }

  named(hash: string): void {
    this.#ports.contents.named(hash)
  }

  /** Stores bytes without a name. The caller must call `named` after naming them, or after deciding not to. */
  async store(name: string, bytes: ByteSource): Promise<Outcome<Content, ApiError>> {
    const added = await this.#ports.contents.add(name, bytes)
    if (!added.ok) return fail(addErrorMessage(name, added.error))
    const error = this.#ports.writeBlocker() // the bytes may have taken minutes to arrive
    if (error !== null) this.named(added.value.hash)
    return error === null ? added : fail(error)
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

  async mark(record: FileRecord, as: FileRecord['state']): Promise<Outcome<null, ApiError>> {
    if (as === 'purged') this.#purging.add(fileKey(record))
    const isMarked = await this.naming.mark(record, as)
    this.#purging.delete(fileKey(record))
    return isMarked ? ok(null) : fail(notCommitted)
  }

  /**
   * Removes the purged contents that no agreed or pending name refers to. Waits until the whole log is applied: a start replays
   * old purges, and a later entry may name the content again. A membership beside the current one frees nothing: that one may have
   * the same content under a name.
   */
  #freePurged(): void {
    const { contents, log, applied, logged, isBeside } = this.#ports
    if (this.#purged.size === 0 || isBeside || this.#here === null || applied() < logged()) return
    if (this.#rescued.size > 0) return
    for (const { hash } of this.records()) this.#purged.delete(hash)
    for (const hash of this.#purged) {
      if (this.naming.needs(hash)) continue
      this.#purged.delete(hash)
      contents.remove(hash).then(
        () => this.#fetcher.scheduleScan(), // it may have got a name meanwhile
        (error: unknown) => log.warn(`files: ${String(error)}`),
      )
    }
  }
}

/** Ticks between scans of changed texts for links. */
const linksTicks = 10
const scanPauseMs = 30
/** Ticks for which a verified content is trusted: an hour, or ten at rest. A device may run for months. */
const verifiedTicks = 36_000

const notCommitted: ApiError = userError(
  'not-now',
  message(
    'attachment.not-changed',
    'Couldn’t change the attachment: too few devices are online, or it was changed on another device. Try again.',
  ),
)

function addErrorMessage(name: string, error: AddFileError): ApiError {
  switch (error.kind) {
    case 'too-large':
      return userError(
        'too-large',
        message('attachment.too-large', '“{name}” is larger than {max} GiB, so it wasn’t added.', {
          name,
          max: fileBytesMax / 2 ** 30,
        }),
      )
    case 'broken-off':
      return userError(
        'not-now',
        message('attachment.interrupted', 'Adding “{name}” was interrupted. Add it again.', {
          name,
        }),
      )
    case 'disk':
      return userError('stopped', diskErrorMessage(name, error.failure))
  }
}

function diskErrorMessage(
  name: string,
  failure: Extract<AddFileError, { kind: 'disk' }>['failure'],
): Message {
  if (failure === 'full') {
    return message(
      'attachment.disk-full',
      'There is no space on the disk for “{name}”. Free up some space and add it again.',
      { name },
    )
  }
  if (failure === 'busy')
    return message(
      'attachment.busy',
      'Another program was using “{name}”, so it wasn’t added. Try again.',
      { name },
    )
  if (failure === 'read-only')
    return message(
      'attachment.read-only',
      'The disk is read-only, so “{name}” couldn’t be added.',
      { name },
    )
  return message(
    'attachment.disk-failed',
    'The disk failed while saving “{name}”. Restart Quire and add it again.',
    { name },
  )
}
