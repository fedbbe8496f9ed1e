/**
 * Renames attachments. The log has no rename command, so one `files.add` adds the content under the new path together with a marker, a
 * hidden record whose path encodes the rename. The record at the old path is a leftover. Both are purged afterwards, and the marker's
 * tombstone keeps the old path working (see `former-paths.ts`). Links in notes are repaired by `features/links`.
 */

import { fail, ok } from '../../../src-shared/basics/outcome.ts'
import { fileNameOf, folderOf } from '../../../src-shared/basics/paths.ts'
import {
  addHashSuffix,
  numberUntilFree,
  portableFileName,
} from '../../../src-shared/files/choosing.ts'
import type { FileCommand } from '../../../src-shared/files/command.ts'
import {
  addressOf,
  type FileRecord,
  fileKey,
  type NamedFile,
  validatePath,
} from '../../../src-shared/files/file.ts'
import { joinPath } from '../../../src-shared/notes/file-path.ts'
import { usesDataNotes } from '../../logic/replicated/format.ts'
import { type ApiError, notNow, type Result } from '../requests/errors.ts'
import type { AttachmentsPorts } from './attachments-ports.ts'
import { fileNameTaken, noSuchFile, notCommitted, unusablePath } from './errors.ts'
import { markCommand, proposeCommand } from './file-commands.ts'
import { FormerPaths } from './former-paths.ts'
import type { PendingChanges } from './pending/pending-changes.ts'
import { namesPerCommand } from './pending/ports.ts'
import { type Job, proposeAgainMs } from './pending/scheduler.ts'

interface Files {
  readonly pending: PendingChanges
  /** Without the pending renames, which are carried out here one by one. */
  readonly lookup: {
    at(address: string): FileRecord | null
    isCommitted(address: string): boolean
  }
}

/** How long a rename waits for a leader, in ms. */
const leaderWaitMs = 5_000
const proposalsMax = 5

/** As a job, it cleans up after renames. */
export class FileRenames implements Job {
  readonly activity = 'after a rename'
  readonly #ports: AttachmentsPorts
  readonly #files: Files
  #paths: FormerPaths | null = null

  constructor(ports: AttachmentsPorts, files: Files) {
    this.#ports = ports
    this.#files = files
    files.pending.scheduler.schedule(this)
  }

  get paths(): FormerPaths {
    this.#paths ??= new FormerPaths(this.#ports.state().files)
    return this.#paths
  }

  /** Call after the table has changed. */
  onTableChanged(): void {
    this.#paths = null
    this.#files.pending.scheduler.schedule(this)
  }

  /** Adds the former paths to a record. Returns null for a marker or a leftover. */
  toVisible(record: FileRecord | null): FileRecord | null {
    if (record === null || record.note !== undefined) return record
    return this.paths.isHidden(record) ? null : this.paths.describe(record)
  }

  /** The file that had this `fileKey` before it was renamed. */
  formerlyAt(key: string): FileRecord | null {
    const target = this.paths.targetOf(key)
    return target === null ? null : this.#files.lookup.at(target)
  }

  /** Waits for a leader and catches up with the group. Returns false if there is no majority. */
  async reachGroup(): Promise<boolean> {
    const { conditions, mayPropose, catchUp } = this.#ports
    return (await conditions.until(mayPropose, leaderWaitMs)) && catchUp()
  }

  /** Returns an error if another file has this path. A former path of another file counts as free. */
  takenError(file: FileRecord, path: string): ApiError | null {
    const key = fileKey({ source: file.source, path })
    const other = key === fileKey(file) ? null : this.#files.lookup.at(key)
    return other !== null && fileKey(other) === key ? fileNameTaken(other) : null
  }

  /** Resolves when the group has the file at `path`, within its source. A second call finishes an interrupted one. */
  async rename(address: string, path: string): Result<null> {
    if (!(await this.reachGroup())) return fail(notCommitted)
    const file = this.#files.lookup.at(address)
    if (file === null) return fail(noSuchFile)
    // The table ignores case, so a change of case alone goes through a temporary path.
    if (file.path !== path && fileKey(file) === fileKey({ ...file, path })) {
      const moved = await this.#move(address, this.#temporaryPathOf(file))
      if (!moved.ok) return moved
    }
    return this.#move(address, path)
  }

  /** Call before a file is purged, because its leftovers would become visible again without it. */
  purgeLeftovers(file: FileRecord): Promise<boolean> {
    const { paths } = this
    return this.#purge(
      paths.leftovers.filter((each) => paths.targetOf(fileKey(each)) === fileKey(file)),
    )
  }

  isDue(): boolean {
    const { mayPropose, isProvisional, writeBlocker } = this.#ports
    return !isProvisional && mayPropose() && writeBlocker() === null
  }

  async runRound(): Promise<void> {
    await this.#redirectReplacements()
    if (this.#obsoleteRecords().length === 0 || !(await this.#ports.catchUp())) return
    await this.#purge(this.#obsoleteRecords().slice(0, namesPerCommand))
  }

  async #move(address: string, path: string): Result<null> {
    const { clock, selfId, state } = this.#ports
    const { replacements } = this.#files.pending
    const file = this.#files.lookup.at(address)
    if (file === null) return fail(noSuchFile)
    if (file.path === path) return ok(null)
    if (file.note !== undefined) return fail(notCommitted)
    if (!this.#files.lookup.isCommitted(address)) return fail(notNow(replacements.reasonFor(file)))
    const moved: NamedFile = { ...file, path }
    const marker = this.paths.markerFor(file.path, moved)
    const error =
      validatePath(marker.path) === null ? this.takenError(file, path) : unusablePath(path)
    if (error !== null) return fail(error)
    // A rename back to a former path must purge the leftover there first. Any other purge of it that is still in flight is rejected as
    // stale once the path has a new record.
    const inTheWay = this.paths.leftovers.filter((each) => fileKey(each) === fileKey(moved))
    if (!(await this.#purge(inTheWay))) return fail(notCommitted)
    const header = { client: selfId, at: clock.wall() }
    const command = { kind: 'files.add', ...header, files: [moved, marker] } as const
    await this.#ports.changing([file, moved], () =>
      this.#commit([command], () => state().files.has(fileKey(marker))),
    )
    await this.#purge(this.paths.markers)
    const now = this.#files.lookup.at(address)
    return now?.path === path ? ok(null) : fail(this.takenError(now ?? file, path) ?? notCommitted)
  }

  #temporaryPathOf({ source, path, hash }: FileRecord): string {
    const beside = (name: string): string => joinPath(folderOf(path), name)
    const isTaken = (name: string): boolean =>
      this.#files.lookup.at(addressOf({ source, path: beside(name) })) !== null
    return beside(numberUntilFree(addHashSuffix(portableFileName(fileNameOf(path)), hash), isTaken))
  }

  /** Leftovers stay while a member is older than format 5. It knows no former paths, so its links need them. */
  #obsoleteRecords(): readonly FileRecord[] {
    const { markers, leftovers } = this.paths
    return leftovers.length > 0 && usesDataNotes(this.#ports.state())
      ? [...markers, ...leftovers]
      : markers
  }

  /** Moves pending replacements to the file's new path, if they were saved before this device learned of the rename. */
  async #redirectReplacements(): Promise<void> {
    const { replacements } = this.#files.pending
    for (const replacement of replacements.pending) {
      const target = this.formerlyAt(fileKey(replacement.file))
      if (target === null) continue
      await replacements.add({ ...replacement.file, path: target.path }, replacement.baseHash)
      await replacements.drop([replacement])
    }
  }

  /** Purges exactly these versions of the records. `markFile` would retry on a newer one, which may be the file after a rename back. */
  async #purge(records: readonly FileRecord[]): Promise<boolean> {
    const now = (record: FileRecord) => this.#ports.state().files.get(fileKey(record))
    const commands = records.map((record) => markCommand(this.#ports, record, 'purged'))
    await this.#commit(commands, () =>
      records.every((record) => now(record)?.changedAt !== record.changedAt),
    )
    return records.every((record) => now(record)?.state === 'purged')
  }

  /** Proposes the commands until `isApplied`, at most `proposalsMax` times. They must be idempotent. */
  async #commit(commands: readonly FileCommand[], isApplied: () => boolean): Promise<void> {
    const { conditions, isClosed } = this.#ports
    for (let count = 0; count < proposalsMax && !isApplied() && !isClosed(); count++) {
      for (const command of commands) proposeCommand(this.#ports, command)
      await conditions.until(isApplied, proposeAgainMs)
    }
  }
}
