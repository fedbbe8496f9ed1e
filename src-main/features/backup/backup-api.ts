import { dataKindOf } from '../../../src-shared/basics/data-kind.ts'
import type { NoteId } from '../../../src-shared/basics/ids.ts'
import { fail, type Outcome, ok } from '../../../src-shared/basics/outcome.ts'
import {
  addressOf,
  type NamedFile,
  toNamedFile,
  validatePath,
} from '../../../src-shared/files/file.ts'
import type { BackupContents, Restored } from '../../../src-shared/ipc/backups.ts'
import type { Replica } from '../../consensus/replica/replica.ts'
import type { Overlay } from '../../core/attachments/pending/overlay.ts'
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
    pendingFiles: [...pendingFiles, ...renamesAsAdditions(attachments.pending.overlay)],
    files: [...named, ...pendingFiles],
    whole: (note) => texts.wholeIfReadable(note).catch(nullIfDiskFailed),
    histories: (ids) => history.framesOfEach(ids),
    content: async ({ hash, size }) => {
      await attachments.fetchSkipped(hash)
      const isHere = (await attachments.read(hash, 0, 0).catch(nullIfDiskFailed)) !== null
      return isHere ? attachments.stream(hash, 0, size) : null
    },
  }
}

/**
 * A backup has no pending renames, so these are the additions that rename the files in its table, with their markers. A file keeps
 * its name there if the new one was another file's.
 */
function renamesAsAdditions({ unchanged, changed }: Overlay): readonly NamedFile[] {
  const isFree = (file: NamedFile): boolean => unchanged.at(addressOf(file)) === null
  return [...changed.shown.values()].filter(isFree).flatMap((file) => {
    const first = file.beforeChanges ?? file
    if (first.state !== 'active' || unchanged.pendingReplacement(addressOf(first))) return []
    const between = (file.formerPaths ?? []).filter((path) => isFree({ ...file, path }))
    const markers = [first.path, ...between].map((path) => unchanged.paths.markerFor(path, file))
    return [toNamedFile(file), ...markers].filter(({ path }) => validatePath(path) === null)
  })
}
