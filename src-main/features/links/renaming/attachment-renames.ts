/** Renames and moves a file together with the links and cards that mean it. */

import { dataKindOfPath, splitDataEnding } from '../../../../src-shared/basics/data-kind.ts'
import { foldCase } from '../../../../src-shared/basics/fold.ts'
import type { NoteId } from '../../../../src-shared/basics/ids.ts'
import { fail, ok } from '../../../../src-shared/basics/outcome.ts'
import { fileNameOf, folderOf } from '../../../../src-shared/basics/paths.ts'
import { sleep } from '../../../../src-shared/basics/time-slices.ts'
import {
  addressOf,
  type FileRecord,
  fileKey,
  validatePath,
} from '../../../../src-shared/files/file.ts'
import { userError } from '../../../../src-shared/i18n/fields.ts'
import { message } from '../../../../src-shared/i18n/message.ts'
import type { Renamed } from '../../../../src-shared/ipc/links.ts'
import { validateNotebook } from '../../../../src-shared/notes/fields.ts'
import {
  isLeftOut,
  isNoteFile,
  notebookOfPath,
  portablePath,
} from '../../../../src-shared/notes/file-names.ts'
import { validateTitle } from '../../../../src-shared/notes/replicated/command-check.ts'
import type { Attachments } from '../../../core/attachments/attachments.ts'
import type { Changed } from '../../../core/attachments/changes/file-changes.ts'
import {
  noSuchFile,
  notCommitted,
  takenError,
  unusablePath,
} from '../../../core/attachments/errors.ts'
import { isRenameMarker } from '../../../core/attachments/former-paths.ts'
import { proposeAgainMs } from '../../../core/attachments/pending/scheduler.ts'
import { emptyPlan, type Subject } from '../../../core/notes/renaming/rename-job.ts'
import { doesNotFit } from '../../../core/notes/writes/metadata-edit.ts'
import type { ApiError, Result } from '../../../core/requests/errors.ts'
import type { Wait } from '../../../core/requests/wait.ts'
import type { NoteRenames } from './note-renames.ts'
import type { AllRenamesPorts } from './rename-all.ts'
import type { RenameKind, RenameRunner, Updated } from './rename-runner.ts'

export interface RenamedFile extends Renamed {
  /** The file's new address. */
  readonly path: string
  /** The rename is saved only on this device so far, and no link is rewritten yet. */
  readonly state?: 'saved'
}

export class AttachmentRenames {
  readonly #ports: AllRenamesPorts
  readonly #attachments: Attachments
  readonly #runner: RenameRunner
  readonly #renames: NoteRenames

  constructor(
    ports: AllRenamesPorts,
    attachments: Attachments,
    runner: RenameRunner,
    renames: NoteRenames,
  ) {
    this.#ports = ports
    this.#attachments = attachments
    this.#runner = runner
    this.#renames = renames
  }

  /** Commits the renames that were saved without a majority. Call once the membership is the device's own. */
  start(): void {
    this.#attachments.changes.committer.start({
      resumed: () => this.#runner.resumed(),
      rename: async (file, path) => {
        if (file.note === undefined) return this.#runJob(file, path)
        const renamed = await this.#renameNote(file.note, file, path)
        return renamed.ok ? ok(renamed.value.updated) : renamed
      },
    })
  }

  /**
   * A file stays in its source, whose folder `to` may leave out. With `queue`, the rename waits only that long for a majority, and needs
   * none unless another file has or had the new name.
   */
  async rename(address: string, to: string, queue?: Wait): Result<RenamedFile> {
    const file = this.#attachments.at(address)
    if (file === null) return fail(noSuchFile)
    const { source } = file
    const path = source !== '' && to.startsWith(`${source}/`) ? to.slice(source.length + 1) : to
    if (path === file.path) return ok({ path: addressOf(file), updated: [], undo: null })
    const error = pathError(file, path) ?? takenError(this.#attachments, file, path)
    if (error !== null) return fail(error)
    const renamed = await (file.note === undefined
      ? this.#renameAttachment(file, path, queue)
      : this.#renameNote(file.note, file, path))
    if (!renamed.ok) return renamed
    const note = file.note === undefined ? null : this.#attachments.dataFiles.of(file.note)
    return ok({ ...renamed.value, path: addressOf(note ?? { source, path }) })
  }

  kind({ address, path }: Extract<Subject, { kind: 'file' }>): RenameKind {
    const { renames, pending } = this.#attachments
    // Until the links are rewritten, a namesake in another folder must not take them over [P17].
    const setJustLeft = (is: boolean): void => pending.overlay.setJustLeft(foldCase(address), is)
    return {
      untilPossible: async () => {
        // The group may have the rename already, and the other devices may stay off for days.
        setJustLeft(true)
        while ((await this.#ports.led()) && !(await renames.reachGroup())) {
          await sleep(this.#ports.clock, proposeAgainMs)
        }
      },
      plan: async () => {
        const file = this.#attachments.unchanged.at(address)
        if (file === null) return fail(noSuchFile)
        return ok(
          await this.#ports.withNamers(emptyPlan, { paths: new Map([[fileKey(file), path]]) }),
        )
      },
      apply: () => {
        setJustLeft(true)
        return renames.rename(address, path)
      },
      ended: () => setJustLeft(false),
    }
  }

  async #renameAttachment(file: FileRecord, path: string, queue?: Wait): Result<Renamed & Changed> {
    const { changes } = this.#attachments
    const error = queue === undefined ? null : await changes.reusedNameError(file, path)
    if (error !== null) return fail(error)
    const renamed = await (queue === undefined
      ? this.#renameInGroup(file, path)
      : changes.request(addressOf(file), { kind: 'rename', to: path }, queue))
    if (!renamed.ok) return renamed
    const back = () =>
      queue === undefined
        ? this.#renameAttachment({ ...file, path }, file.path)
        : this.#renameBack(file, path, queue)
    return ok({ ...renamed.value, undo: this.#renames.keepUndo(back) })
  }

  /** Meanwhile the file may have become a note, or its rename may have been dropped because another file has `path`. */
  async #renameBack(file: FileRecord, path: string, queue: Wait): Result<Renamed> {
    const now = this.#attachments.at(addressOf(file))
    if (now?.path === file.path && now.hash === file.hash) return ok({ updated: [], undo: null })
    return this.rename(addressOf({ ...file, path }), addressOf(file), { ...queue, ms: 0 })
  }

  async #renameInGroup(file: FileRecord, path: string): Result<Changed> {
    const { renames, changes } = this.#attachments
    const error = this.#ports.writeBlocker() ?? this.#ports.proposalBlocker()
    if (error !== null) return fail(error)
    const isReady =
      (await renames.reachGroup()) &&
      (await changes.untilCommitted(addressOf(file), addressOf({ ...file, path })))
    // If the file's pending rename was dropped, its address may be another file's now.
    const isOther = file.beforeChanges && this.#attachments.at(addressOf(file))?.hash !== file.hash
    if (!isReady || isOther) return fail(notCommitted)
    const updated = await this.#runJob(file, path)
    return updated.ok ? ok({ updated: updated.value }) : updated
  }

  #runJob(file: FileRecord, path: string): Promise<Updated> {
    const subject = { kind: 'file', address: addressOf(file), path } as const
    return this.#runner.request(subject, this.kind(subject))
  }

  async #renameNote(id: NoteId, file: FileRecord, path: string): Result<Renamed> {
    const title = splitDataEnding(fileNameOf(path)).stem
    const notebook = notebookOfPath(path)
    const error = validateTitle(title) ?? (notebook === null ? null : validateNotebook(notebook))
    if (error !== null) return fail(doesNotFit(error))
    if (title.trim() === '') return fail(unusablePath(path))
    const isMoved = folderOf(path) !== folderOf(file.path)
    return this.#renames.change([
      { id, naming: { title, isRenamed: true }, ...(isMoved && { notebook }) },
    ])
  }
}

/** An export and an import must bring the file back as what it is. */
function pathError(file: FileRecord, path: string): ApiError | null {
  const changed = folderOf(path) === folderOf(file.path) ? fileNameOf(path) : path
  const isUsable = validatePath(path) === null && portablePath(changed) === changed
  if (!isUsable || isLeftOut(changed) || isRenameMarker({ path })) return unusablePath(path)
  const hasEnding = (each: string): boolean => /\.[^./ ]+$/.test(each)
  const isSameKind =
    dataKindOfPath(path) === dataKindOfPath(file.path) &&
    (isNoteFile(file.path) || !isNoteFile(path)) &&
    (hasEnding(path) || !hasEnding(file.path))
  return isSameKind ? null : endingChanged(fileNameOf(file.path))
}

function endingChanged(name: string): ApiError {
  return userError(
    'malformed',
    message('attachment.keep-extension', 'Keep the extension of “{name}”.', { name }),
  )
}
