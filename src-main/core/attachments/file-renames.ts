/**
 * Renames attachments. The log has no rename command, so one `files.add` adds the content under the new path together with a marker, a
 * hidden record whose path encodes the rename. The record at the old path is a leftover. Both are purged afterwards, and the marker's
 * tombstone keeps the old path working (see `former-paths.ts`). Links in notes are repaired by `features/links`.
 */

import { fail, ok } from '../../../src-shared/basics/outcome.ts'
import { fileNameOf } from '../../../src-shared/basics/paths.ts'
import {
  addHashSuffix,
  freePathBeside,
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
import { notNow, type Result } from '../requests/errors.ts'
import type { AttachmentsPorts } from './attachments-ports.ts'
import { noSuchFile, notCommitted, takenError, unusablePath, waitsForGroup } from './errors.ts'
import { markCommand, proposeCommand } from './file-commands.ts'
import type { FileLookup } from './pending/file-lookup.ts'
import type { PendingChanges } from './pending/pending-changes.ts'
import { namesPerCommand } from './pending/ports.ts'
import { type Job, proposeAgainMs } from './pending/scheduler.ts'

/** How long a rename waits for a leader, in ms. */
const leaderWaitMs = 5_000
const proposalsMax = 5

/** As a job, it cleans up after renames. */
export class FileRenames implements Job {
  readonly activity = 'after a rename'
  readonly #ports: AttachmentsPorts
  readonly #replacements: PendingChanges['replacements']
  /** Without the pending renames, which are carried out here one by one. */
  readonly #files: FileLookup

  constructor(ports: AttachmentsPorts, { replacements, overlay, scheduler }: PendingChanges) {
    this.#ports = ports
    this.#replacements = replacements
    this.#files = overlay.unchanged
    scheduler.schedule(this)
  }

  /** Waits for a leader and catches up with the group. Returns false if there is no majority. */
  async reachGroup(): Promise<boolean> {
    const { conditions, mayPropose, catchUp } = this.#ports
    return (await conditions.until(mayPropose, leaderWaitMs)) && catchUp()
  }

  /** Resolves when the group has the file at `path`, within its source. A second call finishes an interrupted one. */
  async rename(address: string, path: string): Result<null> {
    if (!(await this.reachGroup())) return fail(notCommitted)
    const file = this.#files.at(address)
    if (file === null) return fail(noSuchFile)
    // The table ignores case, so a change of case alone goes through a temporary path.
    if (file.path !== path && fileKey(file) === fileKey({ ...file, path })) {
      const renamed = await this.#commitRename(address, this.#temporaryPathOf(file))
      if (!renamed.ok) return renamed
    }
    return this.#commitRename(address, path)
  }

  /** Call before a file is purged, because its leftovers would become visible again without it. */
  purgeLeftovers(file: FileRecord): Promise<boolean> {
    const { paths } = this.#files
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

  async #commitRename(address: string, path: string): Result<null> {
    const { clock, selfId, state } = this.#ports
    const file = this.#files.at(address)
    if (file === null) return fail(noSuchFile)
    if (file.path === path) return ok(null)
    if (file.note !== undefined) return fail(notCommitted)
    if (!this.#files.isCommitted(address)) return fail(notNow(waitsForGroup(addressOf(file))))
    const renamed: NamedFile = { ...file, path }
    const marker = this.#files.paths.markerFor(file.path, renamed)
    const error =
      validatePath(marker.path) === null ? takenError(this.#files, file, path) : unusablePath(path)
    if (error !== null) return fail(error)
    // A rename back to a former path must purge the leftover there first. Any other purge of it that is still in flight is rejected as
    // stale once the path has a new record.
    const inTheWay = this.#files.paths.leftovers.filter(
      (each) => fileKey(each) === fileKey(renamed),
    )
    if (!(await this.#purge(inTheWay))) return fail(notCommitted)
    const header = { client: selfId, at: clock.wall() }
    const command = { kind: 'files.add', ...header, files: [renamed, marker] } as const
    await this.#commit([command], () => state().files.has(fileKey(marker)))
    await this.#purge(this.#files.paths.markers)
    const now = this.#files.at(address)
    if (now?.path === path) return ok(null)
    return fail(takenError(this.#files, now ?? file, path) ?? notCommitted)
  }

  #temporaryPathOf({ source, path, hash }: FileRecord): string {
    const name = addHashSuffix(portableFileName(fileNameOf(path)), hash)
    const isTaken = (tried: string) => this.#files.at(addressOf({ source, path: tried })) !== null
    return freePathBeside(path, name, isTaken)
  }

  #obsoleteRecords(): readonly FileRecord[] {
    const { markers, leftovers } = this.#files.paths
    return [...markers, ...leftovers]
  }

  /** Gives pending replacements the file's new path, if they were saved before this device learned of the rename. */
  async #redirectReplacements(): Promise<void> {
    for (const replacement of this.#replacements.pending) {
      const target = this.#files.formerlyAt(fileKey(replacement.file))
      if (target === null) continue
      await this.#replacements.add({ ...replacement.file, path: target.path }, replacement.baseHash)
      await this.#replacements.drop([replacement])
    }
  }

  /** Purges exactly these versions of the records. `Naming.mark` would retry on a newer one, which may be the file after a rename back. */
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
