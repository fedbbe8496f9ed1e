/** Stores the bytes of new and replaced files, and hands them over to be named. */

import { folded } from '../../../src-shared/base/fold.ts'
import { Lock } from '../../../src-shared/base/lock.ts'
import { fail, ok } from '../../../src-shared/base/outcome.ts'
import { type FileRecord, type NamedFile, validatePath } from '../../../src-shared/files/file.ts'
import { causeOf, TextError } from '../../../src-shared/i18n/fields.ts'
import type { ByteSource, Content } from '../../storage/contents/contents.ts'
import { failWith, type Result } from '../requests/errors.ts'
import type { AttachmentsPorts } from './attachments-ports.ts'
import { type DataFile, isDataFile } from './data-notes/data-files.ts'
import type { DataWriter } from './data-notes/data-writer.ts'
import { isReadableFile } from './data-notes/file-identity.ts'
import { addError } from './errors.ts'
import { type BasedFile, mayMerge, withMerged } from './merged-contents.ts'
import type { Naming } from './naming.ts'

type Ports = Pick<
  AttachmentsPorts,
  'contents' | 'isClosed' | 'proposalBlocker' | 'state' | 'writeBlocker'
>

/** The files as this device shows them. */
interface ShownFiles {
  readonly naming: Naming
  readonly dataWriter: DataWriter
  /** Removes the content, unless it has a name. */
  discard(hash: string): void
  at(address: string): FileRecord | null
  isCommitted(address: string): boolean
}

export class FileWriter {
  readonly #ports: Ports
  readonly #files: ShownFiles
  readonly #replaceLock = new Lock()

  constructor(ports: Ports, files: ShownFiles) {
    this.#ports = ports
    this.#files = files
  }

  /** Stores a file under the given path, or under a similar path if that one is taken. Resolves when bytes and name are durable here. */
  async put(
    named: Pick<NamedFile, 'source' | 'path'>,
    bytes: ByteSource,
    isAvoided?: (name: string, hash: string) => boolean,
  ): Result<NamedFile> {
    return this.#storeAnd(named.path, bytes, (content) =>
      this.#files.naming.name(
        { ...named, ...content },
        (name) => isAvoided?.(name, content.hash) === true,
      ),
    )
  }

  /**
   * Gives the file at this address new content, or adds it. Resolves when that is durable here. `baseHash` is the content that the
   * writer started from, by default the one shown now; any other content that the name has by then is kept beside it, unless both are
   * canvases or the file is a note: those are merged. `hash` is that of `bytes` even then, so that the writer can go on from what it has written.
   */
  async replace(
    address: string,
    bytes: ByteSource,
    { baseHash = this.#files.at(address)?.hash }: { readonly baseHash?: string } = {},
  ): Result<{
    readonly hash: string
    readonly state: 'committed' | 'saved'
    readonly isMerged: boolean
  }> {
    const known = this.#files.at(address) ?? this.#ports.state().files.get(folded(address))
    const error = known?.note === undefined ? this.#ports.proposalBlocker?.() : null
    if (error) return fail(error)
    const { source, path } = known ?? { source: '', path: address }
    const problem = validatePath(path)
    if (problem !== null) return failWith('malformed', `This file name can’t be used: ${problem}.`)
    const stored = await this.#storeAnd(path, bytes, async (content) => {
      const { hash } = content
      const file = { source, path, ...content }
      // One at a time, so that each sees the one before it.
      const saved = this.#replaceLock.run(async (): Result<boolean> => {
        const shown = this.#files.at(address)
        if (isDataFile(shown)) return this.#writeNote(shown, file, baseHash ?? shown.hash)
        // After a crash the writer may know a name that this device has yet to apply again.
        const isAhead = known === undefined && baseHash !== undefined
        if (shown === null && !isAhead) {
          await this.#files.naming.assignAll([file])
          return ok(false)
        }
        return ok(await this.#addReplacement({ file, baseHash: baseHash ?? hash }, shown))
      })
      return { hash, merged: await saved }
    })
    if (!stored.ok) return stored
    const { hash, merged } = stored.value
    if (isDataFile(this.#files.at(address))) this.#files.discard(hash)
    if (!merged.ok) return merged
    const state = this.#files.isCommitted(address) ? 'committed' : 'saved'
    return ok({ hash, state, isMerged: merged.value })
  }

  /** True: it was merged with a text that its writer had not seen. An unreadable content never replaces such a text. */
  async #writeNote(shown: DataFile, file: NamedFile, baseHash: string): Result<boolean> {
    const { dataWriter } = this.#files
    const isStale = baseHash !== shown.hash
    if (isStale && dataWriter.awaitsMerge(shown)) {
      await this.#files.naming.replacements.add(file, baseHash)
      return ok(true)
    }
    const text = await dataWriter.readText(file)
    if (text !== null && isReadableFile(file.path, text)) {
      const merged = await dataWriter.merge(shown, await dataWriter.findBase(shown, baseHash), text)
      return merged.ok ? ok(isStale) : merged
    }
    const written = isStale
      ? ok(await dataWriter.addCopy(file, 'conflict'))
      : await dataWriter.overwrite(shown, file, text)
    return written.ok ? ok(false) : written
  }

  /** True: it was merged with the content that is shown. */
  async #addReplacement(based: BasedFile, shown: FileRecord | null): Promise<boolean> {
    const active = shown?.state === 'active' ? shown : null
    const add = async ({ file, baseHash }: BasedFile): Promise<void> => {
      if (file.hash !== active?.hash) await this.#files.naming.replacements.add(file, baseHash)
    }
    const { contents } = this.#ports
    const isMerged =
      active !== null &&
      mayMerge(based, active) &&
      (await withMerged(contents, based, active.hash, add))
    if (!isMerged) await add(based)
    return isMerged
  }

  async #storeAnd<T>(
    path: string,
    bytes: ByteSource,
    name: (content: Content) => Promise<T>,
  ): Result<T> {
    const content = await this.store(path, bytes)
    if (!content.ok) return content
    try {
      const file = await name(content.value)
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
    await this.#files.naming.assignAll(files)
    const error = files.length === 0 ? null : this.#ports.writeBlocker()
    if (error?.kind === 'not-now') throw new TextError(causeOf(error))
  }

  named(hash: string): void {
    this.#ports.contents.named(hash)
  }

  /** Stores bytes without a name. The caller must call `named` after naming them, or after deciding not to. */
  async store(name: string, bytes: ByteSource): Result<Content> {
    const added = await this.#ports.contents.add(name, bytes)
    if (!added.ok) return fail(addError(name, added.error))
    const error = this.#ports.writeBlocker() // the bytes may have taken minutes to arrive
    if (error !== null) this.named(added.value.hash)
    return error === null ? added : fail(error)
  }
}
