/** Gives attachments other paths in the table, and clears away what that leaves. The rename job repairs the links. */

import { fail, ok } from '../../../src-shared/base/outcome.ts'
import { marked, numbered, portableFileName } from '../../../src-shared/files/choosing.ts'
import type { FileCommand } from '../../../src-shared/files/command.ts'
import {
  addressOf,
  type FileRecord,
  fileKey,
  type NamedFile,
  validatePath,
} from '../../../src-shared/files/file.ts'
import { folderOf, joinPath, nameOf } from '../../../src-shared/notes/file-path.ts'
import { usesDataNotes } from '../../logic/replicated/format.ts'
import { type ApiError, notNow, type Result } from '../requests/errors.ts'
import type { AttachmentsPorts } from './attachments-ports.ts'
import { fileNameTaken, noSuchFile, notCommitted, unusablePath } from './errors.ts'
import { proposeCommand } from './file-commands.ts'
import { FormerPaths } from './former-paths.ts'
import type { Naming } from './naming.ts'
import { namesPerCommand, proposeAgainMs } from './naming-ports.ts'

/** The files as this device shows them. */
interface ShownFiles {
  readonly naming: Naming
  at(address: string): FileRecord | null
  isCommitted(address: string): boolean
}

/** How long a rename waits for a leader, in ms. */
const leaderWaitMs = 5_000
const proposalsMax = 5

export class FileRenames {
  readonly #ports: AttachmentsPorts
  readonly #files: ShownFiles
  #paths: FormerPaths | null = null
  #isTidying = false
  #tidyAt = 0

  constructor(ports: AttachmentsPorts, files: ShownFiles) {
    this.#ports = ports
    this.#files = files
  }

  get paths(): FormerPaths {
    this.#paths ??= new FormerPaths(this.#ports.state().files)
    return this.#paths
  }

  /** Call after the table has changed. */
  tableChanged(): void {
    this.#paths = null
    this.#tidyAt = 0
  }

  /** With its former paths. Null for a marker and a leftover. */
  shown(record: FileRecord | null): FileRecord | null {
    if (record === null || record.note !== undefined) return record
    return this.paths.isHidden(record) ? null : this.paths.describe(record)
  }

  /** The file that had this `fileKey` before it was renamed. */
  formerlyAt(key: string): FileRecord | null {
    const target = this.paths.targetOf(key)
    return target === null ? null : this.#files.at(target)
  }

  /** True once this device has all that the group has committed. False: there is no majority. */
  async reachGroup(): Promise<boolean> {
    const { conditions, isLed, catchUp } = this.#ports
    return (await conditions.until(isLed, leaderWaitMs)) && catchUp()
  }

  /** Null: no other file has this path. A former path of another file is free. */
  takenError(file: FileRecord, path: string): ApiError | null {
    const key = fileKey({ source: file.source, path })
    const other = key === fileKey(file) ? null : this.#files.at(key)
    return other !== null && fileKey(other) === key ? fileNameTaken(other) : null
  }

  /** Resolves when the group has the file at `path`, within its source. A second call finishes an interrupted one. */
  async rename(address: string, path: string): Result<null> {
    if (!(await this.reachGroup())) return fail(notCommitted)
    const file = this.#files.at(address)
    if (file === null) return fail(noSuchFile)
    // The table ignores case, so that change takes two steps.
    if (file.path !== path && fileKey(file) === fileKey({ ...file, path })) {
      const moved = await this.#move(address, this.#sparePath(file))
      if (!moved.ok) return moved
    }
    return this.#move(address, path)
  }

  /** Call before a file is deleted permanently, which would bring its leftovers to light. */
  purgeLeftovers(file: FileRecord): Promise<boolean> {
    const { paths } = this
    return this.#purge(
      paths.leftovers.filter((each) => paths.targetOf(fileKey(each)) === fileKey(file)),
    )
  }

  tick(): void {
    const { clock, isLed, isBeside, writeBlocker, log } = this.#ports
    if (this.#isTidying || clock.now() < this.#tidyAt) return
    if (isBeside || !isLed() || writeBlocker() !== null) return
    this.#tidyAt = clock.now() + proposeAgainMs
    this.#isTidying = true
    void this.#tidy()
      .catch((error: unknown) => log.warn(`files: after a rename; will retry: ${String(error)}`))
      .finally(() => {
        this.#isTidying = false
      })
  }

  async #move(address: string, path: string): Result<null> {
    const { clock, selfId, state } = this.#ports
    const { replacements } = this.#files.naming
    const file = this.#files.at(address)
    if (file === null) return fail(noSuchFile)
    if (file.path === path) return ok(null)
    if (file.note !== undefined) return fail(notCommitted)
    if (!this.#files.isCommitted(address)) return fail(notNow(replacements.reasonFor(file)))
    const moved: NamedFile = { ...file, path }
    const marker = this.paths.markerFor(file.path, moved)
    const error =
      validatePath(marker.path) === null ? this.takenError(file, path) : unusablePath(path)
    if (error !== null) return fail(error)
    // With a new record at the path, a purge of the leftover that is still in flight is stale.
    const inTheWay = this.paths.leftovers.filter((each) => fileKey(each) === fileKey(moved))
    if (!(await this.#purge(inTheWay))) return fail(notCommitted)
    const header = { client: selfId, at: clock.wall() }
    await this.#commit([{ kind: 'files.add', ...header, files: [moved, marker] }], () =>
      state().files.has(fileKey(marker)),
    )
    await this.#purge(this.paths.markers)
    const now = this.#files.at(address)
    return now?.path === path ? ok(null) : fail(this.takenError(now ?? file, path) ?? notCommitted)
  }

  #sparePath({ source, path, hash }: FileRecord): string {
    const beside = (name: string): string => joinPath(folderOf(path), name)
    const isTaken = (name: string): boolean =>
      this.#files.at(addressOf({ source, path: beside(name) })) !== null
    return beside(numbered(marked(portableFileName(nameOf(path)), hash), isTaken))
  }

  async #tidy(): Promise<void> {
    await this.#redirectReplacements()
    if (this.#needless().length === 0 || !(await this.#ports.catchUp())) return
    await this.#purge(this.#needless().slice(0, namesPerCommand))
  }

  /** A member before format 5 knows no former paths, so the leftovers serve its links. */
  #needless(): readonly FileRecord[] {
    const { markers, leftovers } = this.paths
    return leftovers.length > 0 && usesDataNotes(this.#ports.state())
      ? [...markers, ...leftovers]
      : markers
  }

  /** New content that was saved here before the rename was known. */
  async #redirectReplacements(): Promise<void> {
    const { replacements } = this.#files.naming
    for (const replacement of replacements.pending) {
      const target = this.formerlyAt(fileKey(replacement.file))
      if (target === null) continue
      await replacements.add({ ...replacement.file, path: target.path }, replacement.baseHash)
      await replacements.drop([replacement])
    }
  }

  /** Only these very records: by a second try, the path may be the file's own again. */
  async #purge(records: readonly FileRecord[]): Promise<boolean> {
    const { clock, selfId, state } = this.#ports
    const now = (record: FileRecord) => state().files.get(fileKey(record))
    const commands = records.map(({ source, path, changedAt: base }) => {
      const header = { client: selfId, at: clock.wall(), source, path, base }
      return { kind: 'files.mark', ...header, as: 'purged' } as const
    })
    await this.#commit(commands, () =>
      records.every((record) => now(record)?.changedAt !== record.changedAt),
    )
    return records.every((record) => now(record)?.state === 'purged')
  }

  /** Duplicates of these commands change nothing. */
  async #commit(commands: readonly FileCommand[], isApplied: () => boolean): Promise<void> {
    const { conditions, isClosed } = this.#ports
    for (let count = 0; count < proposalsMax && !isApplied() && !isClosed(); count++) {
      for (const command of commands) proposeCommand(this.#ports, command)
      await conditions.until(isApplied, proposeAgainMs)
    }
  }
}
