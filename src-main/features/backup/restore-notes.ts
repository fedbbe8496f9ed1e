/** Restores notes from a backup into the running group. Each gets a new version, so nothing that was written since is lost. */
import type { NoteId } from '../../../src-shared/base/ids.ts'
import type { Outcome } from '../../../src-shared/base/outcome.ts'
import { addressOf, type NamedFile } from '../../../src-shared/files/file.ts'
import { causeOf } from '../../../src-shared/i18n/fields.ts'
import { message } from '../../../src-shared/i18n/message.ts'
import type { BackedUpNote, MissingPart, Restored } from '../../../src-shared/ipc/backups.ts'
import { isLoaded } from '../../../src-shared/notes/evicted-text.ts'
import { fieldsWithDefaults } from '../../../src-shared/notes/fields.ts'
import { byAge } from '../../../src-shared/notes/list-order.ts'
import { withField } from '../../../src-shared/notes/replicated/field-map.ts'
import { restoredId } from '../../../src-shared/notes/restored-id.ts'
import { headOf } from '../../../src-shared/notes/title.ts'
import type { Attachments } from '../../core/attachments/attachments.ts'
import { migrateFiles } from '../../core/attachments/migrate-files.ts'
import { filesLinkedFrom } from '../../core/note-files/export-files.ts'
import type { Documents } from '../../core/notes/documents/documents.ts'
import type { NotesView } from '../../core/notes/reading/notes-view.ts'
import type { Written } from '../../core/notes/writes/write-requests.ts'
import type { Writes } from '../../core/notes/writes/writes.ts'
import type { ApiError } from '../../core/requests/errors.ts'
import type { StateMachine } from '../../core/state/machine.ts'
import { draftOf, type NoteDraft } from '../../logic/edits/draft.ts'
import { backupField, markOf } from '../../logic/edits/restorations/records.ts'
import type { Identity } from '../../network/identity/identity.ts'
import { BackupError } from './errors.ts'
import { isIntact, type OpenedBackup, refuseDamage } from './read.ts'

/** What a restore needs of the current membership. */
export interface RestoreParts {
  readonly identity: Pick<Identity, 'clusterId'>
  readonly machine: Pick<StateMachine, 'state' | 'index'>
  readonly documents: Pick<Documents, 'withPending' | 'isGiven'>
  readonly view: Pick<NotesView, 'summary'>
  readonly attachments: Pick<
    Attachments,
    'naming' | 'records' | 'read' | 'stream' | 'store' | 'named'
  >
  writes(): Writes
}

const saved = { ms: 0 }

/** Unless `isPartial`, damage refuses the restore before any change. */
export async function restoreNotes(
  backup: OpenedBackup,
  parts: () => Promise<RestoreParts>,
  requested: readonly NoteId[],
  isPartial: boolean,
): Promise<Restored> {
  const pending = new Map(backup.pending.map((each) => [each.noteId, each]))
  const held = new Set([...backup.state.notes.keys(), ...pending.keys()])
  const unknown = requested.find(
    (id) => !held.has(id) && !backup.missing.some((part) => part.id === id),
  )
  if (unknown !== undefined)
    throw new BackupError(
      message('backup.no-note', 'This backup has no note {id}.', { id: unknown }),
    )
  const wanted = new Set(requested)
  // In the order of the data, so that each part of it is read and decrypted once.
  const ids = [...held].filter((id) => wanted.has(id))
  const draftFor = async (id: NoteId) =>
    draftOf(await backup.note(id), pending.get(id) ?? null) as NoteDraft
  const linked = new Map<string, NamedFile>()
  for (const id of ids) {
    for (const file of filesOf(backup, await draftFor(id))) linked.set(addressOf(file), file)
  }
  const missing = missingNotesIn(backup).filter(
    ({ kind, id = '' }) => kind === 'note' || wanted.has(id),
  )
  const damaged = new Set<string>()
  for (const [name, { hash }] of linked) {
    if (await isIntact(backup, hash)) continue
    damaged.add(hash)
    missing.push({ kind: 'attachment', name })
  }
  if (!isPartial) refuseDamage(backup, missing)
  const first = await parts()
  const { view, documents } = first
  const isPurged = (id: NoteId) => view.summary(id) === null && documents.isGiven(id)
  const batch = first.writes()
  const now = new Map<NoteId, NoteId>()
  await batch.inBatch(async () => {
    for (const from of ids) {
      const draft = await draftFor(from)
      const files = filesOf(backup, draft).filter(({ hash }) => !damaged.has(hash))
      const member = await parts()
      const text = await withFilesRestored(backup, member, draft, files)
      const hasDetails = !missing.some(({ kind, id }) => kind === 'details' && id === from)
      const id = restoredId(from, isPurged)
      const writes = member === first ? batch : member.writes()
      now.set(from, await restoreNote(member, writes, id, { ...draft, text }, hasDetails))
    }
  })
  const restored = [...wanted].flatMap((from) => {
    const id = now.get(from)
    return id === undefined ? [] : [{ from, id }]
  })
  return { restored, missing }
}

/** Without the histories, which only a restore of everything brings back. */
export function missingNotesIn({ missing }: OpenedBackup): MissingPart[] {
  return missing.filter(({ kind }) => kind !== 'history')
}

async function restoreNote(
  member: RestoreParts,
  writes: Writes,
  id: NoteId,
  draft: NoteDraft,
  hasDetails: boolean,
): Promise<NoteId> {
  const { title, text: body, tags, fields, origin, createdAt } = draft
  if (member.view.summary(id) === null) {
    const marked = withField(fields, { field: backupField, value: markOf(body) })
    const note = { title, body, tags, fields: marked, origin, createdAt }
    return idOf(await writes.create(note, saved, id))
  }
  if (member.view.summary(id)?.trashed)
    idOf(await writes.editMetadata(id, { kind: 'restore' }, saved))
  const written = idOf(await writes.restoreText(id, body, saved))
  if (!hasDetails) return written
  return idOf(
    await writes.edit(id, { title, tags, keepsText: true, ...fieldsWithDefaults(fields) }, saved),
  )
}

/** Newest first. */
export function notesIn({ state, pending }: OpenedBackup): readonly BackedUpNote[] {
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
  member: RestoreParts,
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
