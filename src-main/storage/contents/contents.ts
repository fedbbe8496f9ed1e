/** Adds, fetches, verifies and removes contents. These operations share one queue per file, and one list of stored contents. */

import { fail, type Outcome, ok } from '../../../src-shared/basics/outcome.ts'
import { fileBytesMax, isHash } from '../../../src-shared/files/file.ts'
import { kindBytes, typeOf } from '../../../src-shared/files/media.ts'
import { type Disk, DiskFailed, type DiskFailure } from '../disk/disk.ts'
import {
  makeDurableDir,
  readIfThere,
  removeForGood,
  removeIfThere,
  syncDirOrFail,
  syncFound,
  syncOrFail,
  unlessBusy,
  writeAll,
} from '../disk/durable.ts'
import { chunksOf, contentsDir, damagedDir, fileOf, isSoundIn, newDir } from './content-file.ts'
import { IncomingContent } from './incoming-content.ts'
import { decodeName, encodeName, gathered, NewFile } from './new-file.ts'

/** A chunk may be overwritten or freed once the next is asked for. */
export type ByteChunks = AsyncIterable<Uint8Array> | Iterable<Uint8Array>

export interface Content {
  /** SHA-256, hex. */
  readonly hash: string
  readonly size: number
  readonly type: string
}

export type AddFileError =
  | { readonly kind: 'too-large' }
  /** The stream failed before its end. */
  | { readonly kind: 'broken-off' }
  | { readonly kind: 'disk'; readonly failure: DiskFailure }

export interface ContentsPorts {
  readonly disk: Disk
  readonly warn: (line: string) => void
  /** The disk is a sealed one, so no file's name may show the user's words. */
  readonly isEncrypted?: boolean
  /** Size limit per file; lowered only in tests. */
  readonly bytesMax?: number
}

/**
 * Content-addressed store for the bytes of attachments. Their names are in the replicated state.
 *
 * [P1] A content counts as stored only when all its bytes are durable and match its hash.
 * [P2] A partial file never counts as a content; the next start reports the interrupted addition.
 * [P3] A content is verified against its hash before any byte is served: once per run, and after each `verifyAgain`.
 * [P4] After a failed fsync the store accepts nothing more in this run.
 */
export class Contents {
  /** Called when a content was found damaged, and no longer counts as stored. */
  readonly onDamage = new Set<() => void>()
  readonly #disk: Disk
  readonly #warn: ContentsPorts['warn']
  readonly #bytesMax: number
  readonly #isEncrypted: boolean
  /** Hashes of the stored contents, listed on first use. */
  #held: Promise<Set<string>> | null = null
  /** Whether each content matches its hash, for those that have been verified or are being verified. */
  readonly #verified = new Map<string, Promise<boolean>>()
  /** Reference counts of contents that are added but not yet named. `remove` skips them. */
  readonly #pins = new Map<string, number>()
  readonly #receiving = new Set<string>()
  /** Partial fetches that this run has written. */
  readonly #written = new Set<string>()
  /** The last queued operation on each content's file. */
  readonly #queued = new Map<string, Promise<unknown>>()
  #preparing: Promise<void> | null = null
  #isBroken = false
  #next = 1

  constructor({ disk, warn, isEncrypted = false, bytesMax = fileBytesMax }: ContentsPorts) {
    this.#disk = disk
    this.#warn = warn
    this.#bytesMax = bytesMax
    this.#isEncrypted = isEncrypted
  }

  /** Call once, before any `add`. Deletes the files of interrupted additions and returns their names. */
  async removeInterrupted(): Promise<readonly string[]> {
    const names: string[] = []
    for (const name of await this.#disk.names(newDir)) {
      if (isHash(name)) continue // a partial fetch from a peer, which will resume
      names.push(decodeName(name))
      await unlessBusy(removeIfThere(this.#disk, `${newDir}/${name}`))
    }
    if (names.length > 0) await syncDirOrFail(this.#disk, newDir)
    await syncFound(this.#disk, contentsDir)
    return names
  }

  /** Resolves when the bytes are durable. They are pinned against removal until `unpin` is called. */
  async add(name: string, bytes: ByteChunks): Promise<Outcome<Content, AddFileError>> {
    const temporary = `${newDir}/${this.#next++}-${encodeName(name, this.#isEncrypted)}`
    return this.#guardAddition(temporary, async () => {
      await this.#prepare()
      await removeIfThere(this.#disk, temporary) // `removeInterrupted` leaves a file that is busy
      await writeAll(this.#disk, temporary, 0, new Uint8Array(0))
      await syncDirOrFail(this.#disk, newDir) // so that `removeInterrupted` can report the name after a power cut
      const written = await this.#write(temporary, bytes)
      if (!written.ok) return written
      const { hash } = written.value
      this.#pins.set(hash, (this.#pins.get(hash) ?? 0) + 1)
      await this.#commitFile(temporary, hash).catch((cause: unknown) => {
        this.unpin(hash) // the caller never learns the hash
        throw cause
      })
      return written
    })
  }

  /** Releases the pin from `add`. Call when the name is durable or no name is needed. */
  unpin(hash: string): void {
    const count = (this.#pins.get(hash) ?? 0) - 1
    if (count > 0) this.#pins.set(hash, count)
    else this.#pins.delete(hash)
  }

  /**
   * Starts or resumes receiving a content from a peer. Null if it is already being received, or after a failed fsync. The caller
   * must call `release` on the result.
   */
  async receive(hash: string, size: number): Promise<IncomingContent | null> {
    if (this.#isBroken || this.#receiving.has(hash)) return null
    this.#receiving.add(hash)
    const temporary = `${newDir}/${hash}`
    const release = (): void => void this.#receiving.delete(hash)
    try {
      await this.#prepare()
      const found = (await this.#disk.list(newDir)).find(({ name }) => name === hash)
      const createFile = () => this.#newFile(temporary)
      const file = createFile()
      const resumeAt = found === undefined || found.size > size ? 0 : found.size
      if (found !== undefined && resumeAt === 0) await removeIfThere(this.#disk, temporary)
      // An earlier run's bytes are written again: after a failed fsync they are in the page cache alone (see `rewrite`).
      try {
        for await (const chunk of chunksOf(this.#disk, temporary, 0, resumeAt)) {
          if (this.#written.has(hash)) file.count(chunk)
          else await file.append(chunk)
        }
      } finally {
        await file.settled()
      }
      this.#written.add(hash)
      const commit = async () => {
        await this.#commitFile(temporary, hash)
        this.#written.delete(hash)
      }
      const ports = { disk: this.#disk, temporary, hash, size, createFile, commit, release }
      return new IncomingContent(ports, file)
    } catch (cause) {
      if (cause instanceof DiskFailed && cause.failure === 'full')
        await removeIfThere(this.#disk, temporary).catch(() => undefined)
      release()
      throw cause
    }
  }

  /** The sizes of the partial files that `receive` would resume, by hash. */
  async partials(): Promise<ReadonlyMap<string, number>> {
    const found = (await this.#disk.list(newDir)).filter(({ name }) => isHash(name))
    return new Map(found.map(({ name, size }) => [name, size]))
  }

  isReceiving(hash: string): boolean {
    return this.#receiving.has(hash)
  }

  /** Removes a partial file, unless it is being received. */
  async discardPartial(hash: string): Promise<void> {
    if (this.#receiving.has(hash)) return
    this.#receiving.add(hash)
    try {
      await unlessBusy(removeIfThere(this.#disk, `${newDir}/${hash}`))
    } finally {
      this.#receiving.delete(hash)
    }
  }

  /** The live set, not a copy. */
  hashes(): Promise<ReadonlySet<string>> {
    return this.#list()
  }

  /** The bytes in [from, to), fewer at the end of the file; may use `into`. Null if the content is missing or damaged. */
  async read(
    hash: string,
    from: number,
    to: number,
    into?: Uint8Array,
  ): Promise<Uint8Array | null> {
    if (!(await this.#isSound(hash))) return null
    return readIfThere(this.#disk, fileOf(hash), from, to, into) // null if removed meanwhile
  }

  /** Does not verify the hash: use only after a successful `read`. */
  stream(hash: string, from: number, to: number): AsyncGenerator<Uint8Array> {
    return chunksOf(this.#disk, fileOf(hash), from, to)
  }

  /** Removes the content durably, unless it is about to be named. */
  async remove(hash: string): Promise<void> {
    if (this.#pins.has(hash)) return
    await this.#runExclusive(hash, async () => {
      const held = await this.#list()
      held.delete(hash)
      this.#verified.delete(hash)
      await removeForGood(this.#disk, fileOf(hash))
    })
  }

  /** The next read of each content checks its hash anew. */
  verifyAgain(): void {
    this.#verified.clear()
  }

  /** Resets the caches after the device was erased. */
  resetCaches(): void {
    this.#held = null
    this.#preparing = null
    this.#verified.clear()
  }

  #list(): Promise<Set<string>> {
    this.#held ??= this.#disk.names(contentsDir).then((names) => new Set(names.filter(isHash)))
    return this.#held
  }

  #prepare(): Promise<void> {
    this.#preparing ??= (async () => {
      await makeDurableDir(this.#disk, contentsDir)
      await makeDurableDir(this.#disk, newDir)
    })().catch((cause: unknown) => {
      this.#preparing = null
      throw cause
    })
    return this.#preparing
  }

  async #write(temporary: string, bytes: ByteChunks): Promise<Outcome<Content, AddFileError>> {
    const file = this.#newFile(temporary)
    const head: Uint8Array[] = []
    try {
      for await (const chunk of gathered(bytes)) {
        const { size } = file
        if (size + chunk.length > this.#bytesMax) return fail({ kind: 'too-large' })
        if (size < kindBytes) head.push(new Uint8Array(chunk.subarray(0, kindBytes - size)))
        await file.append(chunk)
      }
    } catch (cause) {
      if (cause instanceof DiskFailed) throw cause
      return fail({ kind: 'broken-off' }) // the stream failed, not the disk
    } finally {
      await file.settled()
    }
    return ok({ hash: file.hash(), size: file.size, type: typeOf(Buffer.concat(head)) })
  }

  #newFile(temporary: string): NewFile {
    return new NewFile(this.#disk, temporary, (name) =>
      this.#awaitSync(syncOrFail(this.#disk, name)),
    )
  }

  /** Turns the temporary file into a content [P1]. An existing content is replaced by the same bytes. */
  async #commitFile(temporary: string, hash: string): Promise<void> {
    const held = await this.#list()
    await this.#awaitSync(syncOrFail(this.#disk, temporary))
    await this.#runExclusive(hash, async () => {
      await this.#disk.rename(temporary, fileOf(hash))
      await this.#awaitSync(syncDirOrFail(this.#disk, contentsDir))
      held.add(hash)
      this.#verified.set(hash, Promise.resolve(true))
    })
  }

  /** Placing, verifying and removing one content never overlap, or a slow removal would take the copy that came after it. */
  async #runExclusive<T>(hash: string, work: () => Promise<T>): Promise<T> {
    const turn = this.#queued.get(hash)?.then(work, work) ?? work()
    this.#queued.set(hash, turn)
    try {
      return await turn
    } finally {
      if (this.#queued.get(hash) === turn) this.#queued.delete(hash)
    }
  }

  /** Marks the store as broken if the fsync fails [P4]. */
  async #awaitSync(syncing: Promise<void>): Promise<void> {
    try {
      await syncing
    } catch (cause) {
      this.#isBroken = true
      throw cause
    }
  }

  /** Turns a disk failure into a result, and removes the temporary file of an addition that has failed. */
  async #guardAddition<T>(
    temporary: string,
    work: () => Promise<Outcome<T, AddFileError>>,
  ): Promise<Outcome<T, AddFileError>> {
    if (this.#isBroken) return fail({ kind: 'disk', failure: 'broken' })
    try {
      const done = await work()
      if (!done.ok) await removeIfThere(this.#disk, temporary)
      return done
    } catch (cause) {
      if (!(cause instanceof DiskFailed)) throw cause
      this.#warn(`files: ${cause.message}`)
      await removeIfThere(this.#disk, temporary).catch(() => undefined) // the next start retries
      return fail({ kind: 'disk', failure: cause.failure })
    }
  }

  #isSound(hash: string): Promise<boolean> {
    const known = this.#verified.get(hash)
    if (known !== undefined) return known
    const verifying = this.#runExclusive(hash, () => this.#verify(hash))
    this.#verified.set(hash, verifying)
    void verifying.then(
      (isSound) => !isSound && this.#verified.delete(hash),
      () => this.#verified.delete(hash),
    )
    return verifying
  }

  async #verify(hash: string): Promise<boolean> {
    const held = await this.#list()
    if (!held.has(hash)) return false
    if (await isSoundIn(this.#disk, hash)) return true
    held.delete(hash)
    this.#warn(
      `files: ${fileOf(hash)} is damaged; set aside, and will be fetched from another device`,
    )
    try {
      await makeDurableDir(this.#disk, damagedDir)
      await this.#disk.rename(fileOf(hash), `${damagedDir}/${hash}`)
    } finally {
      for (const notify of this.onDamage) notify()
    }
    return false
  }
}
