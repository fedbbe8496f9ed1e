/**
 * Restores notes from a backup into the running group. One that the group has gets a new version, so nothing that was written since is
 * lost. Any other comes with its history. [K13]
 */

import { dataKindOf } from '../../../src-shared/basics/data-kind.ts'
import type { NoteId } from '../../../src-shared/basics/ids.ts'
import type { Outcome } from '../../../src-shared/basics/outcome.ts'
import { asMarkdown, sourceEdits } from '../../../src-shared/canvas/projection.ts'
import type { FileRecord } from '../../../src-shared/files/file.ts'
import { addressOf, fileKey, type NamedFile, toNamedFile } from '../../../src-shared/files/file.ts'
import { FileNames } from '../../../src-shared/files/links.ts'
import { causeOf } from '../../../src-shared/i18n/fields.ts'
import { message } from '../../../src-shared/i18n/message.ts'
import type { LeftOutPart, MissingPart, Restored } from '../../../src-shared/ipc/backups.ts'
import { applyEdits } from '../../../src-shared/markdown/edits.ts'
import type { MarkdownLink } from '../../../src-shared/markdown/links.ts'
import { fieldsWithDefaults } from '../../../src-shared/notes/fields.ts'
import { withField } from '../../../src-shared/notes/replicated/field-map.ts'
import { restoredId } from '../../../src-shared/notes/restored-id.ts'
import { headOf } from '../../../src-shared/notes/title.ts'
import type { Attachments } from '../../core/attachments/attachments.ts'
import { type BroughtData, bringFiles } from '../../core/attachments/bring-files.ts'
import { isDataFile } from '../../core/attachments/data-notes/data-files.ts'
import { DataIntake, type IntakeGroup } from '../../core/attachments/data-notes/data-intake.ts'
import { shownFiles } from '../../core/attachments/former-paths.ts'
import { fileRespellingEdits } from '../../core/link-keeping/meanings.ts'
import type { Documents } from '../../core/notes/documents/documents.ts'
import { homeOfNote } from '../../core/notes/note-home.ts'
import type { NotesView } from '../../core/notes/reading/notes-view.ts'
import type { Written } from '../../core/notes/writes/write-requests.ts'
import type { Writes } from '../../core/notes/writes/writes.ts'
import type { ApiError } from '../../core/requests/errors.ts'
import type { StateMachine } from '../../core/state/machine.ts'
import type { TextEviction } from '../../core/state/text-eviction.ts'
import type { PendingNote } from '../../logic/edits/pending.ts'
import { backupField, shortHash } from '../../logic/edits/restorations/records.ts'
import { type ShownNote, withPendingCommands } from '../../logic/edits/shown-note.ts'
import type { Identity } from '../../network/identity/identity.ts'
import type { History } from '../../storage/history-files/history.ts'
import { type BackedUpData, BackupFiles } from './backup-files.ts'
import { BackupError } from './errors.ts'
import { missingNotesIn, notesIn } from './listing.ts'
import { ownFields, replayFromBackup } from './note-history.ts'
import { isIntact, type OpenedBackup, refuseDamage } from './read.ts'

/** What a restore needs of the current membership. */
export interface RestoreParts extends IntakeGroup {
  readonly identity: Pick<Identity, 'clusterId'>
  readonly machine: Pick<StateMachine, 'state' | 'index'>
  readonly documents: Pick<Documents, 'withPending' | 'isIdTaken' | 'bring'>
  readonly view: Pick<NotesView, 'summary'>
  readonly attachments: IntakeGroup['attachments'] &
    Pick<Attachments, 'changes' | 'fetchSkipped' | 'names' | 'read' | 'stream'>
  readonly history: Pick<History, 'framesOfEach' | 'read'>
  readonly texts: Pick<TextEviction, 'wholeIfReadable' | 'note'>
  /** Fetches a note's history from the other devices. */
  readonly fetcher: { fetch(id: NoteId): Promise<boolean> }
  writes(): Writes
}

/** One call's work. */
interface Restoring {
  readonly backup: OpenedBackup
  readonly files: BackupFiles
  readonly pending: ReadonlyMap<NoteId, PendingNote>
  /** Both grow as the notes are restored. */
  readonly missing: MissingPart[]
  readonly leftOut: LeftOutPart[]
  /** The hashes of the attachments that are left out. */
  readonly damaged: ReadonlySet<string>
  /** By its address in the backup: the group's file for each canvas and view spec that is done. */
  readonly arrived: Map<string, NamedFile>
  /** The id that a note of the backup has in the group. */
  presentId(id: NoteId): NoteId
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
  const files = await BackupFiles.read(backup)
  const held = new Set([...backup.state.notes.keys(), ...pending.keys(), ...files.data.keys()])
  const unknown = requested.find(
    (id) => !held.has(id) && !backup.missing.some((part) => part.id === id),
  )
  if (unknown !== undefined)
    throw new BackupError(
      message('backup.no-note', 'This backup has no note {id}.', { id: unknown }),
    )
  const wanted = new Set(requested)
  // In the order of the data, so that each part of it is read and decrypted once.
  const ids = [...held].filter((id) => wanted.has(id) && !files.data.has(id))
  const shownNoteFor = async (id: NoteId) =>
    withPendingCommands(await backup.note(id), pending.get(id) ?? null) as ShownNote
  const linked = new Map<string, NamedFile>()
  const absent = new Map<string, NamedFile>()
  const data = new Set(requested.flatMap((id) => files.data.get(id) ?? []))
  const addLinked = (shown: ShownNote): void => {
    const used = files.linkedFrom(shown)
    for (const file of used.attachments) linked.set(addressOf(file), file)
    for (const file of used.absent) absent.set(addressOf(file), file)
    for (const each of used.data) data.add(each)
  }
  for (const id of ids) addLinked(await shownNoteFor(id))
  // Also visits those that it adds: a canvas may show another.
  for (const each of data) {
    addLinked(each)
    for (const save of files.savesOf(each)) linked.set(addressOf(save), save)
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
  const isPurged = (id: NoteId) => view.summary(id) === null && documents.isIdTaken(id)
  const batch = first.writes()
  const now = new Map<NoteId, NoteId>()
  const restoring: Restoring = {
    backup,
    files,
    pending,
    missing,
    leftOut: [],
    damaged,
    arrived: new Map(),
    presentId: (id) => restoredId(id, isPurged),
  }
  for (const each of [...data].reverse())
    now.set(each.id, await restoreData(restoring, await parts(), each, wanted.has(each.id)))
  await batch.inBatch(async () => {
    for (const from of ids) {
      const shown = await shownNoteFor(from)
      const member = await parts()
      const text = await withFilesRestored(restoring, member, shown)
      const id = restoring.presentId(from)
      const writes = member === first ? batch : member.writes()
      now.set(
        from,
        await restoreNote(restoring, member, writes, { from, id, shown: { ...shown, text } }),
      )
    }
  })
  const restored = [...wanted].flatMap((from) => {
    const id = now.get(from)
    return id === undefined ? [] : [{ from, id }]
  })
  const isAll = (await notesIn(backup, files)).every(({ id, trashed }) => trashed || wanted.has(id))
  const isUnlinked = (file: NamedFile): boolean =>
    !linked.has(addressOf(file)) && !absent.has(addressOf(file))
  const unlinked = isAll ? files.attachments().filter(isUnlinked) : []
  const last = await parts()
  const leftOut = [
    ...restoring.leftOut,
    ...lackedAmong(absent.values(), 'not-backed-up', last),
    ...lackedAmong(unlinked, 'not-linked', last),
  ]
  return { restored, missing, leftOut }
}

/** Names the attachments whose content the group does not have outside Trash. */
function lackedAmong(
  files: Iterable<NamedFile>,
  reason: LeftOutPart['reason'],
  { attachments }: RestoreParts,
): LeftOutPart[] {
  const active = [...attachments.records()].filter(({ state }) => state === 'active')
  const present = new Set(active.map(({ hash }) => hash))
  return [...files]
    .filter(({ hash }) => !present.has(hash))
    .map((file) => ({ reason, name: addressOf(file) }))
}

/** One that the user has chosen gets the backup's text as a new version. One that a restored note shows is merged. */
async function restoreData(
  restoring: Restoring,
  member: RestoreParts,
  data: BackedUpData,
  isChosen: boolean,
): Promise<NoteId> {
  const { backup, files, arrived } = restoring
  const { attachments, identity, machine } = member
  const id = restoring.presentId(data.id)
  const isNote = isDataFile(data.file)
  const file = { ...data.file, state: 'active', ...(isNote && { note: id }) } as const
  const text = await withFilesRestored(restoring, member, data)
  const intake = intakeFor(restoring, member)
  const isShared =
    attachments.dataFiles.of(id) !== null &&
    backup.manifest.clusterId === identity.clusterId &&
    backup.manifest.index <= machine.index
  const versions = () => files.versionsOf(data, intake.slice, isShared)
  const brought = { file, text, versions, origin: data.origin, createdAt: data.createdAt }
  const isSameNote = await intake.isSameNote(brought)
  let now = isChosen && isSameNote ? null : await intake.takeIn(brought, isChosen)
  if (now === null && isNote) {
    const placed = intake.place(brought, id, { ...data, text })
    await restoreNote(restoring, member, member.writes(), {
      from: data.id,
      id: placed.id,
      shown: placed.note,
    })
    now = attachments.dataFiles.of(placed.id) ?? file
  }
  now ??= await intake.create(brought, text)
  arrived.set(addressOf(file), now)
  return attachments.at(addressOf(now))?.note ?? id
}

function intakeFor({ backup, files, presentId }: Restoring, member: RestoreParts): DataIntake {
  const { texts, history, fetcher, identity, attachments } = member
  const notes = [...files.data.values()].filter(({ file }) => isDataFile(file))
  const ids = new Set(notes.map(({ id }) => presentId(id)))
  return new DataIntake(member, {
    history: async (id) => {
      const note = await texts.note(id)
      if (note === undefined) return null
      const held = await history.read(note)
      return held.isComplete || !(await fetcher.fetch(id)) ? held : history.read(note)
    },
    files: backup.state.files,
    hasNote: (id) => ids.has(id),
    hasName: (key) => files.has(key),
    mayShareCreation: (id) =>
      backup.manifest.clusterId === identity.clusterId ||
      backupField in attachments.dataWriter.metadataOf(id).fields,
    revives: true,
  })
}

async function restoreNote(
  { backup, pending, missing, leftOut }: Restoring,
  member: RestoreParts,
  writes: Writes,
  { from, id, shown }: { readonly from: NoteId; readonly id: NoteId; readonly shown: ShownNote },
): Promise<NoteId> {
  const { view, documents, selfId: client, clock } = member
  const { title, text: body, tags, fields, origin, createdAt, updatedAt } = shown
  const lost = backup.missing.filter((part) => part.id === from)
  const source = { from, shown, pending: pending.get(from) ?? null }
  const replay =
    view.summary(id) === null
      ? await replayFromBackup(backup, source, { noteId: id, client }, clock.wall())
      : null
  // It may have arrived from another device meanwhile.
  if (view.summary(id) === null) {
    missing.push(...lost.filter(({ kind }) => kind === 'history'))
    if (replay !== null && !documents.isIdTaken(id))
      return idOf(await writes.recreate(replay, saved))
    leftOut.push({ reason: 'history-too-large', name: headOf({ ...shown, body }).title })
    const marked = withField(ownFields(fields), { field: backupField, value: shortHash(body) })
    const note = { title, body, tags, fields: marked, origin, createdAt }
    const created = idOf(await writes.create(note, saved, id))
    return idOf(await writes.edit(created, { updatedAt }, saved))
  }
  if (view.summary(id)?.trashed) idOf(await writes.editMetadata(id, { kind: 'restore' }, saved))
  const written = idOf(await writes.restoreText(id, body, saved))
  if (lost.some(({ kind }) => kind === 'details')) return written
  const details = { title, tags, ...fieldsWithDefaults(fields), createdAt, updatedAt }
  return idOf(await writes.edit(id, { ...details, keepsText: true }, saved))
}

/** Adds the attachments that the note shows. Returns its text, with new links where a name has been taken since. */
async function withFilesRestored(
  { backup, files: all, damaged, arrived }: Restoring,
  member: RestoreParts,
  shown: ShownNote,
): Promise<string> {
  const { attachments, identity } = member
  const { state } = backup
  const used = all.linkedFrom(shown)
  const files = used.attachments.filter(({ hash }) => !damaged.has(hash)).map(toNamedFile)
  // The backup's state lacks the files that were only saved on its device.
  const unsynced = used.attachments.filter((file) => !state.files.has(fileKey(file)))
  const records = [...used.data.map(({ file }) => file).filter(isDataFile), ...unsynced]
  const data = async (): Promise<BroughtData> => ({ arrived, isDone: () => false })
  const stored: string[] = []
  try {
    for (const { path, hash } of files) {
      const content = await attachments.store(path, backup.content(hash))
      if (!content.ok) throw new BackupError(causeOf(content.error))
      stored.push(hash)
    }
    const from = { clusterId: identity.clusterId, state, pendingFiles: files }
    const renamed = await bringFiles(from, member, { index: 0, notes: [] }, data)
    if (renamed.size === 0) return shown.text
    const earlier = new FileNames([...records, ...shownFiles(state.files)])
    const kind = dataKindOf(shown.fields)
    const home = homeOfNote(shown.origin)
    const fileOf = (link: MarkdownLink): FileRecord | null => {
      const file = earlier.resolve(link, home)
      const now = file && renamed.get(addressOf(file))
      return now ? attachments.at(addressOf(now)) : null
    }
    const place = { files: attachments.names, home }
    const edits = fileRespellingEdits(asMarkdown(kind, shown.text), place, fileOf)
    return applyEdits(shown.text, sourceEdits(kind, shown.text, edits))
  } finally {
    for (const hash of stored) attachments.unpin(hash)
  }
}

function idOf(written: Outcome<Written, ApiError>): NoteId {
  if (!written.ok) throw new BackupError(causeOf(written.error))
  return written.value.id
}
