import type { Clock } from '../../src-shared/base/clock.ts'
import type { NoteId } from '../../src-shared/base/ids.ts'
import { fail, type Outcome, ok } from '../../src-shared/base/outcome.ts'
import { addressOf, type NamedFile } from '../../src-shared/files/file.ts'
import { causeOf } from '../../src-shared/i18n/fields.ts'
import { message } from '../../src-shared/i18n/message.ts'
import type {
  BackedUpNote,
  BackupInfo,
  BackupStatus,
  RestoredNote,
} from '../../src-shared/ipc/backup-calls.ts'
import { draftOfDocument } from '../../src-shared/notes/editing/document.ts'
import { draftOf, type NoteDraft } from '../../src-shared/notes/editing/draft.ts'
import { isLoaded } from '../../src-shared/notes/evicted-text.ts'
import { fieldsWithDefaults } from '../../src-shared/notes/fields.ts'
import { byAge } from '../../src-shared/notes/list-order.ts'
import { headOf } from '../../src-shared/notes/title.ts'
import type { Attachments } from '../attachments/attachments.ts'
import { filesLinkedFrom } from '../export/export-files.ts'
import type { History } from '../history/storage/history.ts'
import type { Identity } from '../identity/identity.ts'
import type { Links } from '../links/links.ts'
import type { Documents } from '../notes/editing/documents.ts'
import type { NotesView } from '../notes/reading/notes-view.ts'
import type { Written } from '../notes/writes/write-requests.ts'
import type { Writes } from '../notes/writes/writes.ts'
import { migrateFiles } from '../pairing/migration/migrate-attachments.ts'
import type { Replica } from '../replica/replica.ts'
import { type ApiError, notNow, type Result } from '../requests/errors.ts'
import type { Wait } from '../requests/wait.ts'
import type { StateMachine } from '../state/machine.ts'
import { Backups, type BackupsPorts } from './backups.ts'
import { BackupError, explained } from './errors.ts'
import { olderBackupAdvice } from './folder.ts'
import { DamagedAttachment, isIntact, type OpenedBackup, withBackup } from './read.ts'
import { restoredId } from './restored-id.ts'
import type { BackupSource } from './write.ts'

/** What backups need of the current membership. */
export interface BackupParts {
  readonly identity: Pick<Identity, 'clusterId'>
  readonly machine: Pick<StateMachine, 'state' | 'index' | 'freeze'>
  readonly replica: Pick<Replica, 'logEnd'>
  readonly documents: Pick<Documents, 'withPending' | 'isGiven'>
  readonly view: Pick<NotesView, 'summary'>
  readonly history: Pick<History, 'frames'>
  readonly attachments: Pick<Attachments, 'naming' | 'read' | 'stream' | 'store' | 'named'>
  readonly links: Pick<Links, 'watchCreation'>
  writes(): Writes
}

const saved = { ms: 0 }

/** The API for backups, and for restoring notes from one into the running group. */
export class BackupApi {
  readonly #parts: () => Promise<BackupParts>
  readonly #clock: Clock
  readonly backups: Backups

  constructor(parts: () => Promise<BackupParts>, ports: Omit<BackupsPorts, 'source'>) {
    this.#parts = parts
    this.#clock = ports.clock
    const source = async () => sourceOf(await parts())
    this.backups = new Backups({ ...ports, source })
  }

  list(folder: string | null): Promise<readonly BackupInfo[]> {
    return this.backups.list(folder)
  }

  create(folder: string): Result<BackupInfo> {
    return outcomeOf(folder, this.backups.create(folder))
  }

  schedule(folder: string | null): Result<BackupStatus> {
    return outcomeOf(folder ?? '', this.backups.schedule(folder))
  }

  verify(path: string): Result<BackupInfo> {
    return outcomeOf(path, this.backups.verify(path))
  }

  olderBackupAdvice(path: string): Promise<string> {
    return olderBackupAdvice(path)
  }

  /** Newest first. */
  notes(path: string): Result<readonly BackedUpNote[]> {
    return outcomeOf(
      path,
      withBackup(path, async (backup) => notesIn(backup)),
    )
  }

  /** Each note gets a new version, so nothing that was written since is lost. `wait` is for all notes together.
   * With `onMissing`, a damaged attachment is reported and left out; without, it refuses the restore before any change. */
  restore(
    path: string,
    ids: readonly NoteId[],
    wait: Wait = saved,
    onMissing?: (path: string) => void,
  ): Result<readonly RestoredNote[]> {
    const restoring = withBackup(path, async (backup) => {
      const known = new Set(notesIn(backup).map(({ id }) => id))
      const unknown = ids.find((id) => !known.has(id))
      if (unknown !== undefined)
        throw new BackupError(
          message('backup.no-note', 'This backup has no note {id}.', { id: unknown }),
        )
      const pending = new Map(backup.pending.map((each) => [each.noteId, each]))
      const draftFor = async (id: NoteId) =>
        draftOf(await backup.note(id), pending.get(id) ?? null) as NoteDraft
      const linked = new Map<string, NamedFile>()
      for (const id of ids) {
        for (const file of filesOf(backup, await draftFor(id))) linked.set(addressOf(file), file)
      }
      const damaged = new Set<string>()
      for (const [address, { hash }] of linked) {
        if (await isIntact(backup, hash)) continue
        if (onMissing === undefined) throw new DamagedAttachment(hash)
        damaged.add(hash)
        onMissing(address)
      }
      const { links, view, documents } = await this.#parts()
      const isPurged = (id: NoteId) => view.summary(id) === null && documents.isGiven(id)
      const missing = new Set(ids.filter((id) => view.summary(restoredId(id, isPurged)) === null))
      const created = links.watchCreation()
      const restored: RestoredNote[] = []
      for (const from of new Set(ids)) {
        const draft = await draftFor(from)
        const files = filesOf(backup, draft).filter(({ hash }) => !damaged.has(hash))
        const id = await this.#restoreNote(backup, restoredId(from, isPurged), draft, files)
        restored.push({ from, id })
      }
      created(restored.filter(({ from }) => missing.has(from)).map(({ id }) => id))
      await this.#applied(restored, wait)
      return restored
    })
    return outcomeOf(path, restoring)
  }

  /** An empty edit changes nothing, and waits for the note's pending ones. */
  async #applied(restored: readonly RestoredNote[], wait: Wait): Promise<void> {
    const writes = (await this.#parts()).writes()
    const end = this.#clock.now() + wait.ms
    for (const { id } of restored) {
      const ms = end - this.#clock.now()
      if (ms > 0) await writes.edit(id, {}, { ms })
    }
  }

  async #restoreNote(
    backup: OpenedBackup,
    id: NoteId,
    draft: NoteDraft,
    files: readonly NamedFile[],
  ): Promise<NoteId> {
    const member = await this.#parts()
    const writes = member.writes()
    const { title, tags, fields, origin, createdAt } = draft
    const body = await withFilesRestored(backup, member, draft, files)
    if (member.view.summary(id) === null) {
      return idOf(await writes.create({ title, body, tags, fields, origin, createdAt }, saved, id))
    }
    if (member.view.summary(id)?.trashed)
      idOf(await writes.editMetadata(id, { kind: 'restore' }, saved))
    idOf(await writes.putText(id, { body, baseRev: null }, saved))
    return idOf(
      await writes.edit(id, { title, tags, keepsText: true, ...fieldsWithDefaults(fields) }, saved),
    )
  }
}

/** All in one turn, so that the state and the pending edits belong together. */
function sourceOf(member: BackupParts): BackupSource {
  const { machine, documents, attachments, history, identity, replica } = member
  const pendingFiles = [...attachments.naming.pending, ...attachments.naming.replacements.copies]
  const named = [...machine.state.files.values()].filter(({ state }) => state !== 'purged')
  const isTrashed = new Map(
    Array.from(machine.state.notes.values(), (note) => [note.id, note.trashed]),
  )
  for (const document of documents.withPending()) {
    const draft = draftOfDocument(document)
    if (draft !== null) isTrashed.set(document.noteId, draft.trashed)
  }
  const trashed = [...isTrashed.values()].filter(Boolean).length
  return {
    clusterId: identity.clusterId,
    index: machine.index,
    term: replica.logEnd.term,
    notes: isTrashed.size - trashed,
    trashed,
    state: machine.freeze(),
    noteIds: [...machine.state.notes.keys()],
    pending: Array.from(documents.withPending(), ({ pending }) => pending),
    pendingFiles,
    files: [...named, ...pendingFiles],
    history: (id) => history.frames(id),
    content: async ({ hash, size }) =>
      (await attachments.read(hash, 0, 0)) === null ? null : attachments.stream(hash, 0, size),
  }
}

function notesIn({ state, pending }: OpenedBackup): readonly BackedUpNote[] {
  const notes = new Map<NoteId, BackedUpNote>()
  for (const note of state.notes.values()) {
    const { id, updatedAt, trashed } = note
    const { title } = isLoaded(note) ? headOf(note) : note.body.head
    notes.set(id, { id, title, updatedAt, trashed })
  }
  for (const each of pending) {
    const { noteId: id } = each
    const note = state.notes.get(id)
    const draft = draftOf(note !== undefined && isLoaded(note) ? note : null, each)
    if (draft === null) continue
    const { updatedAt, trashed, text } = draft
    notes.set(id, { id, title: headOf({ ...draft, body: text }).title, updatedAt, trashed })
  }
  return [...notes.values()].sort(byAge)
}

/** The attachments that the note shows, and whose bytes were backed up. */
function filesOf(backup: OpenedBackup, { text, origin }: NoteDraft): readonly NamedFile[] {
  const { state, manifest } = backup
  const unnamed = backup.pendingFiles.map(
    (file) => ({ ...file, state: 'active', client: '0', at: '', changedAt: 0 }) as const,
  )
  const embedded = filesLinkedFrom([{ body: text, origin }], [...state.files.values(), ...unnamed])
  return embedded
    .filter(({ hash }) => manifest.files.some((file) => file.hash === hash))
    .map(({ source, path, hash, size, type }) => ({ source, path, hash, size, type }))
}

/** Adds the attachments that the note shows. Returns its text, with new links where a name has been taken since. */
async function withFilesRestored(
  backup: OpenedBackup,
  member: BackupParts,
  { text, origin }: NoteDraft,
  files: readonly NamedFile[],
): Promise<string> {
  const { attachments, identity } = member
  const { state } = backup
  const stored: string[] = []
  try {
    for (const { path, hash } of files) {
      const content = await attachments.store(path, backup.content(hash))
      if (!content.ok) throw new BackupError(causeOf(content.error))
      stored.push(hash)
    }
    const from = { clusterId: identity.clusterId, state, pendingFiles: files }
    return (await migrateFiles(from, member, { index: 0, notes: [] }))(text, origin)
  } finally {
    for (const hash of stored) attachments.named(hash)
  }
}

function idOf(written: Outcome<Written, ApiError>): NoteId {
  if (!written.ok) throw new BackupError(causeOf(written.error))
  return written.value.id
}

function outcomeOf<T>(folder: string, work: Promise<T>): Result<T> {
  return work.then(ok, (error: unknown) => fail(notNow(causeOf(explained(error, folder)))))
}
