/**
 * Adds and replaces files. The bytes are stored first, and stay pinned against removal until the name, the replacement or the edit of a
 * data note (a canvas or base that has become a note, and still has its file's name) is durable too.
 */

import { foldCase } from '../../../src-shared/basics/fold.ts'
import { Lock } from '../../../src-shared/basics/lock.ts'
import { fail, ok } from '../../../src-shared/basics/outcome.ts'
import {
  type FileRecord,
  fileKey,
  type NamedFile,
  validatePath,
} from '../../../src-shared/files/file.ts'
import { isEditedInQuire } from '../../../src-shared/files/media.ts'
import { causeOf, TextError } from '../../../src-shared/i18n/fields.ts'
import type { ByteChunks, Content } from '../../storage/contents/contents.ts'
import { failWith, type Result } from '../requests/errors.ts'
import type { AttachmentsPorts } from './attachments-ports.ts'
import type { FileChanges } from './changes/file-changes.ts'
import { type DataFile, isDataFile } from './data-notes/data-files.ts'
import type { DataWriter } from './data-notes/data-writer.ts'
import { isReadableFile } from './data-notes/file-identity.ts'
import { addError } from './errors.ts'
import { type BasedFile, mayMerge, mergeAndStore } from './merged-contents.ts'
import type { PendingChanges } from './pending/pending-changes.ts'
import type { Purges } from './purges.ts'

interface Parts {
  readonly pending: PendingChanges
  readonly dataWriter: DataWriter
  readonly changes: Pick<FileChanges, 'beforeReplacing'>
  readonly purges: Pick<Purges, 'add'>
}

export class FileWriter {
  readonly #ports: AttachmentsPorts
  readonly #parts: Parts
  readonly #overlay: PendingChanges['overlay']
  readonly #replaceLock = new Lock()

  constructor(ports: AttachmentsPorts, parts: Parts) {
    this.#ports = ports
    this.#parts = parts
    this.#overlay = parts.pending.overlay
  }

  /** Stores a file under the path, or a similar one if that is taken or no majority can say so. Resolves when it is durable here. */
  async put(
    named: Pick<NamedFile, 'source' | 'path'>,
    bytes: ByteChunks,
    isAvoided?: (name: string, hash: string) => boolean,
  ): Result<NamedFile> {
    return this.#storeAndName(named.path, bytes, (content) =>
      this.#parts.pending.naming.name(
        { ...named, ...content },
        { isAvoided: (name) => isAvoided?.(name, content.hash) === true },
      ),
    )
  }

  /** Like `put`, for a path that texts may link to already. Without a majority, a free path gets no hash suffix. */
  putLinked(named: Pick<NamedFile, 'source' | 'path'>, bytes: ByteChunks): Result<NamedFile> {
    return this.#storeAndName(named.path, bytes, (content) =>
      this.#parts.pending.naming.name({ ...named, ...content }, { isLinked: true }),
    )
  }

  /**
   * Gives the file at this address new content, or adds it. Resolves when that is durable on this device.
   *
   * `baseHash` is the content that the writer started from, by default the visible one. If the file has changed since, a canvas or a data
   * note is merged, and any other file gets a conflict copy. The returned `hash` is that of `bytes` even after a merge, so that the writer
   * can use it as its next base.
   */
  async replace(
    address: string,
    bytes: ByteChunks,
    { baseHash = this.#overlay.at(address)?.hash }: { readonly baseHash?: string } = {},
  ): Result<{
    readonly hash: string
    readonly state: 'committed' | 'saved'
    readonly isMerged: boolean
  }> {
    const known = this.#overlay.at(address) ?? this.#ports.state().files.get(foldCase(address))
    const error = known?.note === undefined ? this.#ports.proposalBlocker?.() : null
    if (error) return fail(error)
    const { source, path } = known ?? { source: '', path: address }
    const problem = validatePath(path)
    if (problem !== null) return failWith('malformed', `This file name can’t be used: ${problem}.`)
    const stored = await this.#storeAndName(path, bytes, async (content) => {
      const { hash } = content
      const file = { source, path, ...content }
      // One at a time, so that each sees the one before it.
      const saved = this.#replaceLock.run(async (): Result<boolean> => {
        const visible = this.#overlay.at(address)
        if (isDataFile(visible)) return this.#writeNote(visible, file, baseHash ?? visible.hash)
        // After a crash the writer may know a name that this device has yet to apply again.
        const isWriterAhead = known === undefined && baseHash !== undefined
        if (visible === null && !isWriterAhead) {
          await this.#parts.pending.naming.assignAll([file])
          return ok(false)
        }
        return ok(await this.#addReplacement({ file, baseHash: baseHash ?? hash }, visible))
      })
      return { hash, merged: await saved }
    })
    if (!stored.ok) return stored
    const { hash, merged } = stored.value
    if (isDataFile(this.#overlay.at(address))) this.#parts.purges.add(hash)
    if (!merged.ok) return merged
    const state = this.#overlay.isCommitted(address) ? 'committed' : 'saved'
    return ok({ hash, state, isMerged: merged.value })
  }

  /**
   * Writes the content into a data note. Returns whether it is merged with changes that its writer had not seen, or waits behind an
   * earlier save for that. An invalid content never overwrites such changes, and becomes a conflict copy instead.
   */
  async #writeNote(visible: DataFile, file: NamedFile, baseHash: string): Result<boolean> {
    const { dataWriter } = this.#parts
    const isStale = baseHash !== visible.hash
    if (isStale && dataWriter.hasUnmergedSave(visible)) {
      await this.#parts.pending.replacements.add(file, baseHash)
      return ok(true)
    }
    const text = await dataWriter.readText(file)
    if (text !== null && isReadableFile(file.path, text)) {
      const merged = await dataWriter.merge(
        visible,
        await dataWriter.findBase(visible, baseHash),
        text,
      )
      return merged.ok ? ok(isStale) : merged
    }
    const written = isStale
      ? ok(await dataWriter.addCopy(file, 'conflict'))
      : await dataWriter.overwrite(visible, file, text)
    return written.ok ? ok(false) : written
  }

  /** Queues a replacement. Returns whether it was first merged with the visible content. */
  async #addReplacement(based: BasedFile, visible: FileRecord | null): Promise<boolean> {
    const active = visible?.state === 'active' ? visible : null
    const add = async ({ file, baseHash }: BasedFile): Promise<void> => {
      if (file.hash === active?.hash) return
      if (visible !== null) await this.#parts.changes.beforeReplacing(visible, file.hash)
      // It is committed before the file's pending renames, so under the path that the group knows.
      const { path } = visible?.beforeChanges ?? visible ?? file
      await this.#parts.pending.replacements.add({ ...file, path }, baseHash)
    }
    const { contents } = this.#ports
    const addMerged = (merged: BasedFile): Promise<void> => {
      const hashes = { save: based.file.hash, result: merged.file.hash }
      this.#parts.pending.replacements.lastMerges.set(fileKey(based.file), hashes)
      return add(merged)
    }
    const isMerged =
      active !== null &&
      mayMerge(based, active) &&
      (await mergeAndStore(contents, based, active.hash, addMerged))
    if (!isMerged) await add(based)
    return isMerged
  }

  async #storeAndName<T>(
    path: string,
    bytes: ByteChunks,
    name: (content: Content) => Promise<T>,
  ): Result<T> {
    const content = await this.store(path, bytes)
    if (!content.ok) return content
    try {
      const file = await name(content.value)
      // If this device began to join another group meanwhile, the name may be left behind. Do not report it as saved.
      const error = this.#ports.writeBlocker()
      return error === null ? ok(file) : fail(error)
    } catch (error) {
      const failure = this.#ports.isClosed() ? this.#ports.writeBlocker() : null
      if (failure === null) throw error
      return fail(failure)
    } finally {
      this.#ports.contents.unpin(content.value.hash)
    }
  }

  /**
   * Gives stored contents these free names. `times` dates some of them. Rejects if this device is joining another group, where the names
   * may not follow.
   */
  async nameAll(
    files: readonly NamedFile[],
    times: ReadonlyMap<NamedFile, string> = new Map(),
  ): Promise<void> {
    const { naming } = this.#parts.pending
    await naming.assignAll(files.filter((file) => !times.has(file)))
    for (const [file, at] of times) await naming.assignDated(file, at)
    const error = files.length === 0 ? null : this.#ports.writeBlocker()
    if (error?.kind === 'not-now') throw new TextError(causeOf(error))
  }

  /** Stores and pins bytes without a name. The caller must unpin them after naming them, or after deciding not to. */
  async store(name: string, bytes: ByteChunks): Result<Content> {
    // Saving a canvas or a view spec is an edit, which the disk's reserved room is for.
    const chunks = isEditedInQuire({ path: name }) ? bytes : this.#leavingReserve(name, bytes)
    const added = await this.#ports.contents.add(name, chunks)
    if (!added.ok) return fail(addError(name, added.error))
    const error = this.#ports.writeBlocker() // the bytes may have taken minutes to arrive
    if (error !== null) this.#ports.contents.unpin(added.value.hash)
    return error === null ? added : fail(error)
  }

  async *#leavingReserve(name: string, bytes: ByteChunks): AsyncIterable<Uint8Array> {
    const requireRoom = this.#ports.room.guard('own', name)
    for await (const chunk of bytes) {
      await requireRoom(chunk.length)
      yield chunk
    }
  }
}
