/**
 * Renames, trashes and restores attachments without waiting for the group. A change is checked against the files as they are shown,
 * saved, and shown at once. `ChangeCommitter` takes it to the group.
 */
import type { NoteId } from '../../../../src-shared/basics/ids.ts'
import { Lock } from '../../../../src-shared/basics/lock.ts'
import { fail, ok } from '../../../../src-shared/basics/outcome.ts'
import { fileNameOf } from '../../../../src-shared/basics/paths.ts'
import {
  addressOf,
  type FileRecord,
  fileKey,
  validatePath,
} from '../../../../src-shared/files/file.ts'
import { nameKey } from '../../../../src-shared/markdown/paths.ts'
import type { ApiError, Result } from '../../requests/errors.ts'
import type { Wait } from '../../requests/wait.ts'
import type { AttachmentsPorts } from '../attachments-ports.ts'
import {
  noSuchFile,
  reusedNameNeedsGroup,
  takenError,
  tooManyChanges,
  unusablePath,
} from '../errors.ts'
import type { Overlay } from '../pending/overlay.ts'
import type { FileAction } from './change.ts'
import { ChangeCommitter, type CommitterParts } from './change-committer.ts'

export const pendingChangesMax = 10_000
/** How long a request that needs the group waits for the pending changes of its files, in ms. */
const earlierChangesWaitMs = 15_000

export interface Changed {
  /** The notes whose links were rewritten. */
  readonly updated: readonly NoteId[]
  /** Absent: the group has the change. */
  readonly state?: 'saved'
}

export class FileChanges {
  readonly #ports: AttachmentsPorts
  readonly #parts: CommitterParts
  readonly #overlay: Overlay
  readonly committer: ChangeCommitter
  /** One request at a time, so that each sees the one before it. */
  readonly #lock = new Lock()

  constructor(ports: AttachmentsPorts, parts: CommitterParts) {
    this.#ports = ports
    this.#parts = parts
    this.#overlay = parts.pending.overlay
    this.committer = new ChangeCommitter(ports, parts)
  }

  /**
   * Returns an error if the rename would wait for a majority under a name that another file has or had, in any folder. Until the commit
   * a link with that name finds the other file, and nothing tells a new link from an old one.
   */
  async reusedNameError(file: FileRecord, path: string): Promise<ApiError | null> {
    const name = fileNameOf(path)
    const hasName = (each: string): boolean => nameKey(fileNameOf(each)) === nameKey(name)
    const isTakenBack = fileKey({ ...file, path }) === fileKey(file.beforeChanges ?? file)
    const isReused = [...this.#overlay.records()].some(
      (other) =>
        fileKey(other) !== fileKey(file) &&
        [other.path, ...(other.formerPaths ?? [])].some(hasName),
    )
    if (isTakenBack || !isReused) return null
    const hasMajority = !this.#ports.isCutOff() && (await this.#parts.renames.reachGroup())
    return hasMajority ? null : reusedNameNeedsGroup(name)
  }

  /** Resolves when the change is durable here, and the group has had `wait` to commit it. */
  async request(address: string, action: FileAction, wait: Wait): Result<Changed> {
    const number = await this.#lock.run(() => this.#save(address, action))
    if (!number.ok) return number
    if (number.value === null) return ok({ updated: [] })
    const outcome = await this.committer.outcomeOf(number.value, wait.ms)
    if (outcome === null) return ok({ updated: [], state: 'saved' })
    return outcome.ok ? ok({ updated: outcome.value }) : outcome
  }

  /** For a request that needs the group. Resolves to whether the files at these addresses have no pending changes any more. */
  async untilCommitted(...addresses: readonly string[]): Promise<boolean> {
    const { conditions, mayPropose } = this.#ports
    const isClear = () =>
      addresses.every((each) => this.#overlay.at(each)?.beforeChanges === undefined)
    await conditions.until(() => isClear() || !mayPropose(), earlierChangesWaitMs)
    return isClear()
  }

  /** Call before this device gives a file new content. Its pending changes then accept that content, and leave it restored. */
  async beforeReplacing(file: FileRecord, hash: string): Promise<void> {
    const { changes } = this.#parts.pending
    if (file.beforeChanges === undefined) return
    const first = fileKey(file.beforeChanges)
    await this.#lock.run(async () => {
      const hashes = [file.hash, hash]
      const own = [...this.#overlay.changed.subjects].flatMap(([each, key]) =>
        key === first ? each : [],
      )
      await changes.setHashes(own, hashes)
      if (file.state === 'trashed') await this.#add(file, { kind: 'restore' }, hashes)
    })
  }

  /** Resolves to the change's number. Null: the file is as requested already. */
  async #save(address: string, action: FileAction): Result<number | null> {
    const { writeBlocker, proposalBlocker } = this.#ports
    const file = this.#overlay.at(address)
    if (file === null) return fail(noSuchFile)
    const error = writeBlocker() ?? proposalBlocker?.() ?? this.#errorOf(file, action)
    if (error !== null) return fail(error)
    const isTrashed = file.state === 'trashed'
    const isSame = action.kind !== 'rename' && isTrashed === (action.kind === 'trash')
    if (isSame && file.beforeChanges === undefined) return ok(null)
    // As in the group, a rename restores a deleted file.
    if (action.kind === 'rename' && isTrashed) await this.#add(file, { kind: 'restore' })
    const number = await this.#add(file, action)
    // If this device began to join another group meanwhile, the change may be left behind. Do not report it as saved.
    const blocker = writeBlocker()
    return blocker === null ? ok(number) : fail(blocker)
  }

  #errorOf(file: FileRecord, action: FileAction): ApiError | null {
    if (this.#parts.pending.changes.size >= pendingChangesMax) return tooManyChanges
    if (action.kind !== 'rename') return null
    const marker = this.#overlay.unchanged.paths.markerFor(file.path, { ...file, path: action.to })
    if (validatePath(marker.path) !== null)
      return unusablePath(addressOf({ ...file, path: action.to }))
    return takenError(this.#overlay, file, action.to)
  }

  #add(file: FileRecord, action: FileAction, hashes = [file.hash]): Promise<number> {
    const paths = [...new Set([file.path, (file.beforeChanges ?? file).path])]
    return this.#parts.pending.changes.add({ source: file.source, paths, hashes, action })
  }
}
