import { dataKindOf } from '../../../src-shared/basics/data-kind.ts'
import type { NoteId } from '../../../src-shared/basics/ids.ts'
import { fail, type Outcome, ok } from '../../../src-shared/basics/outcome.ts'
import { fileKey, type NamedFile } from '../../../src-shared/files/file.ts'
import type { BackupContents, Restored } from '../../../src-shared/ipc/backups.ts'
import type { Replica } from '../../consensus/replica/replica.ts'
import type { FileChange } from '../../core/attachments/changes/change.ts'
import type { Wait } from '../../core/requests/wait.ts'
import { shownNoteOf } from '../../logic/edits/document.ts'
import { freeze } from '../../logic/replicated/state.ts'
import { nullIfDiskFailed } from '../../storage/disk/disk.ts'
import { type Refusal, refusalOf } from './advice.ts'
import { Backups, type BackupsPorts } from './backups.ts'
import { backupBefore } from './folder.ts'
import type { OpenedBackup } from './read.ts'
import type { RestoreParts } from './restore-notes.ts'
import type { BackupInput } from './write.ts'

/** What backups need of the current membership. */
export interface BackupParts extends RestoreParts {
  readonly replica: Pick<Replica, 'logEnd'>
}

export interface Opening {
  /** Needed for an encrypted backup, unless this device has its key. The recovery code is accepted too. */
  readonly passphrase?: string | undefined
  /** Accepts a damaged backup, and leaves out what is lost. */
  readonly partial?: boolean | undefined
}

export interface BackupApiPorts extends Omit<BackupsPorts, 'input' | 'hasNotes'> {
  restored?(notes: readonly NoteId[]): void
}

/** The API for backups, and for restoring notes from one into the running group. */
export class BackupApi {
  readonly #parts: () => Promise<BackupParts>
  readonly #ports: BackupApiPorts
  readonly backups: Backups

  constructor(parts: () => Promise<BackupParts>, ports: BackupApiPorts) {
    this.#parts = parts
    this.#ports = ports
    const input = async () => inputOf(await parts())
    const hasNotes = async () => (await parts()).machine.state.notes.size > 0
    this.backups = new Backups({ ...ports, input, hasNotes })
  }

  contents(path: string, opening: Opening = {}): Promise<Outcome<BackupContents, Refusal>> {
    return this.#open(path, opening, async (backup) => {
      const { refuseDamage } = await import('./read.ts')
      const { missingNotesIn, notesIn } = await import('./listing.ts')
      const missing = missingNotesIn(backup)
      const isDamaged = backup.damage !== null
      if (opening.partial !== true) refuseDamage(backup, missing)
      const older = isDamaged
        ? await backupBefore(path, backup.keys?.cipher ?? null, missing)
        : null
      return { notes: await notesIn(backup), isDamaged, missing, older }
    })
  }

  /** `wait` is for all notes together. */
  restore(
    path: string,
    ids: readonly NoteId[],
    { wait = { ms: 0 }, ...opening }: Opening & { readonly wait?: Wait } = {},
  ): Promise<Outcome<Restored, Refusal>> {
    return this.#open(path, opening, async (backup) => {
      const { restoreNotes } = await import('./restore-notes.ts')
      const result = await restoreNotes(backup, this.#parts, ids, opening.partial === true)
      this.#ports.restored?.(result.restored.map(({ id }) => id))
      const writes = (await this.#parts()).writes()
      const end = this.#ports.clock.now() + wait.ms
      for (const { id } of result.restored) {
        const ms = end - this.#ports.clock.now()
        // An empty edit changes nothing, and waits for the note's pending ones.
        if (ms > 0) await writes.edit(id, {}, { ms })
      }
      return result
    })
  }

  async #open<T>(
    path: string,
    { passphrase }: Opening,
    work: (backup: OpenedBackup) => Promise<T>,
  ): Promise<Outcome<T, Refusal>> {
    const { withBackup } = await import('./read.ts')
    const keys = await this.backups.keys.open()
    return withBackup(path, { keys, passphrase }, work).then(ok, async (error: unknown) =>
      fail(await refusalOf(error, path, keys?.cipher ?? null)),
    )
  }
}

/** All in one turn, so that the state and the pending edits belong together. */
function inputOf(member: BackupParts): BackupInput {
  const { machine, documents, attachments, history, identity, replica, texts } = member
  const pendingFiles = attachments.pending.asNewFiles
  const named = [...machine.state.files.values()].filter(({ state }) => state !== 'purged')
  const files = [...named, ...pendingFiles]
  const counted = [...machine.state.notes.values()].filter(
    ({ fields }) => dataKindOf(fields) === null,
  )
  const isTrashed = new Map(counted.map((note) => [note.id, note.trashed]))
  for (const document of documents.withPending()) {
    const shown = shownNoteOf(document)
    if (shown === null || dataKindOf(shown.fields) !== null) continue
    if (shown.purged) isTrashed.delete(document.noteId)
    else isTrashed.set(document.noteId, shown.trashed)
  }
  const trashed = [...isTrashed.values()].filter(Boolean).length
  return {
    clusterId: identity.clusterId,
    index: machine.index,
    term: replica.logEnd.term,
    notes: isTrashed.size - trashed,
    trashed,
    dataNotes: [...attachments.dataFiles.records()].filter(({ state }) => state === 'active')
      .length,
    state: freeze(machine.state),
    pending: Array.from(documents.withPending(), ({ pending }) => pending),
    pendingFiles,
    fileChanges: waitingChanges(member, files),
    files,
    whole: (note) => texts.wholeIfReadable(note).catch(nullIfDiskFailed),
    histories: (ids) => history.framesOfEach(ids),
    content: async ({ hash, size }) => {
      await attachments.fetchSkipped(hash)
      const isHere = (await attachments.read(hash, 0, 0).catch(nullIfDiskFailed)) !== null
      return isHere ? attachments.stream(hash, 0, size) : null
    },
  }
}

/** The renames, trashings and restorings that the state lacks, in the order in which a restore is to commit them. */
function waitingChanges(
  { attachments: { pending }, machine }: BackupParts,
  files: readonly NamedFile[],
): readonly FileChange[] {
  // A join's pending trash has no times. These only tell the changes apart.
  const trashings = pending.trash.files.map(({ source, path, hash }, number): FileChange => {
    const at = new Date(number).toISOString()
    return { at, source, paths: [path], hashes: [hash], action: { kind: 'trash' } }
  })
  const stored = new Map(files.map((file) => [fileKey(file), file.hash]))
  const changes = pending.changes.pending
    .filter(({ doneAt }) => doneAt === undefined || doneAt > machine.index)
    .map((change) => {
      // A restore that lacks the bytes of a pending replacement leaves its file with the former content.
      const hash = stored.get(pending.overlay.changed.subjects.get(change) ?? '') ?? []
      return { ...change, hashes: [...new Set(change.hashes.concat(hash))], doneAt: undefined }
    })
  return [...trashings, ...changes]
}
