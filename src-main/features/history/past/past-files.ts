/** [H22] Finds the attachments that were deleted or replaced after a moment, brings them back, and undoes that. */
import { compareCodeUnits } from '../../../../src-shared/basics/compare.ts'
import { dataKindOf, dataKindOfPath } from '../../../../src-shared/basics/data-kind.ts'
import type { NoteId } from '../../../../src-shared/basics/ids.ts'
import { fail, ok } from '../../../../src-shared/basics/outcome.ts'
import { asMarkdown } from '../../../../src-shared/canvas/projection.ts'
import { addressOf, type FileRecord, fileKey } from '../../../../src-shared/files/file.ts'
import { FileNames } from '../../../../src-shared/files/links.ts'
import { message } from '../../../../src-shared/i18n/message.ts'
import type { Moment, PastFileChange, RestoreScope } from '../../../../src-shared/ipc/past.ts'
import { fileLinksIn, isLoaded } from '../../../../src-shared/notes/evicted-text.ts'
import { fieldsWithDefaults } from '../../../../src-shared/notes/fields.ts'
import { isInNotebook } from '../../../../src-shared/notes/scope.ts'
import type { Attachments } from '../../../core/attachments/attachments.ts'
import { notHere } from '../../../core/attachments/errors.ts'
import { isRenameMarker } from '../../../core/attachments/former-paths.ts'
import { homeOfNote } from '../../../core/notes/note-home.ts'
import type { NoteState } from '../../../core/notes/reading/note-state.ts'
import { failWith, type Result } from '../../../core/requests/errors.ts'
import { FileVersions, isReplacedContent, versionAt } from './file-versions.ts'
import type { PastNotes } from './past-notes.ts'
import type { Collection } from './timelines.ts'

export interface FilePlan {
  readonly change: PastFileChange
  readonly today: FileRecord
  /** The record that has the content of the moment. */
  readonly past: FileRecord
}

/** For everything: all attachments that existed. Otherwise only those that the notes in the scope used. Sorted by path. */
export async function planFiles(
  notes: PastNotes,
  collection: Collection,
  scope: RestoreScope,
): Promise<readonly FilePlan[]> {
  const { attachments, machine } = notes.ports
  const { moment } = collection
  const live = [...attachments.records()]
  const purged = [...machine.state.files.values()].filter(
    (file) =>
      file.state === 'purged' &&
      file.changedAt > moment.index &&
      !isRenameMarker(file) &&
      attachments.at(addressOf(file)) === null,
  )
  const versions = new FileVersions(machine.state.files)
  const hashes = new Set([...live, ...attachments.unchanged.namedRecords()].map(({ hash }) => hash))
  const plans = [...live, ...purged].filter(isAttachment).flatMap((today) => {
    const past = versionAt(
      [...versions.before(today), ...withCommitted(attachments, today)],
      moment,
    )
    const kind = past && kindOf(today, past, moment, hashes)
    return kind ? { change: { path: addressOf(today), kind }, today, past } : []
  })
  const hasExisted = ({ today, past }: FilePlan): boolean =>
    scope.kind === 'all' && today.state !== 'purged' && past.at <= (moment.at ?? '')
  const used = plans.every(hasExisted)
    ? null
    : await keysUsed(notes, collection, scope, [...live, ...purged])
  return plans
    .filter((plan) => hasExisted(plan) || used?.has(fileKey(plan.today)))
    .sort((a, b) => compareCodeUnits(a.change.path, b.change.path))
}

/** The record with the content that a link of the note showed at the moment. Null: it showed no file, or that content is gone. */
export function fileAt(
  { ports: { attachments, machine } }: PastNotes,
  { moment, notes }: Collection,
  id: NoteId,
  link: string,
): FileRecord | null {
  const home = homeOfNote(notes.find((note) => note.id === id)?.origin ?? null)
  const live = [...attachments.records()]
  const withDeleted = (): FileNames =>
    new FileNames(live.map((file) => ({ ...file, state: 'active' })))
  const found = attachments.names.find(link, home) ?? withDeleted().find(link, home)
  const today = found && attachments.at(addressOf(found))
  if (today === null) return null
  const earlier = new FileVersions(machine.state.files).before(today)
  const past = versionAt([...earlier, ...withCommitted(attachments, today)], moment) ?? today
  const kind = kindOf(today, past, moment, new Set(live.map(({ hash }) => hash)))
  if (kind === null) return today.state === 'active' ? today : null
  return kind === 'replaced' || kind === 'deleted' ? past : null
}

/** Canvases and view specs are restored as notes. */
function isAttachment(file: FileRecord): boolean {
  return file.note === undefined && dataKindOfPath(file.path) === null && !isReplacedContent(file)
}

/** A replacement that waits for the group has not moved the former content to Deleted yet. */
function withCommitted(attachments: Attachments, today: FileRecord): readonly FileRecord[] {
  const committed = attachments.unchanged.committedAt(addressOf(today.beforeChanges ?? today))
  if (committed === null || committed.hash === today.hash) return [today]
  return [{ ...committed, state: 'trashed', changedAt: today.changedAt }, today]
}

/** `hashes`: of the contents that any file still has. Null: the file is as it was. */
function kindOf(
  today: FileRecord,
  past: FileRecord,
  moment: Moment,
  hashes: ReadonlySet<string>,
): PastFileChange['kind'] | null {
  if (today.state === 'purged') return 'gone'
  if (past.hash !== today.hash) return hashes.has(past.hash) ? 'replaced' : 'content-gone'
  const wasActive = today.changedAt > moment.index || today.beforeChanges?.state === 'active'
  return today.state === 'trashed' && wasActive ? 'deleted' : null
}

/** The `fileKey` of each file that a note in the scope used at the moment. */
async function keysUsed(
  notes: PastNotes,
  collection: Collection,
  scope: RestoreScope,
  files: readonly FileRecord[],
): Promise<ReadonlySet<string>> {
  const names = new FileNames(files.map((file) => ({ ...file, state: 'active' })))
  const slice = notes.timelines.slices()
  const keys = new Set<string>()
  for (const state of collection.notes.filter((each) => isWithin(scope, each))) {
    for (const link of await linksAt(notes, state, names)) {
      const file = names.find(link, homeOfNote(state.origin))
      if (file !== null) keys.add(fileKey(file))
    }
    await slice()
  }
  return keys
}

function isWithin(scope: RestoreScope, { id, trashed, fields }: NoteState): boolean {
  if (trashed) return false
  if (scope.kind === 'notebook')
    return isInNotebook(fieldsWithDefaults(fields).notebook, scope.notebook)
  return scope.kind === 'all' || scope.id === id
}

async function linksAt(
  notes: PastNotes,
  state: NoteState,
  names: FileNames,
): Promise<readonly string[]> {
  const held = notes.ports.machine.state.notes.get(state.id)
  if (held !== undefined && !isLoaded(held) && notes.isCurrent(state)) return held.body.fileLinks
  const text = asMarkdown(dataKindOf(state.fields), (await notes.text(state)) ?? '')
  return names.mayBeLinkedFrom(text) ? fileLinksIn(text) : []
}

/** Today's content goes to Deleted, as in any replacement. Resolves when the change is saved on this device. */
export function restoreFile(attachments: Attachments, { today, past }: FilePlan): Result<unknown> {
  if (past.hash !== today.hash) return putContent(attachments, today, past)
  return attachments.mark(today, 'active', { ms: 0 })
}

/** Leaves a file alone whose content has changed again, or that was deleted permanently. */
export async function undoFile(
  attachments: Attachments,
  { today: before, past }: FilePlan,
): Result<unknown> {
  const now = attachments.at(addressOf(before))
  if (now?.hash !== past.hash || now.state !== 'active') return ok(null)
  const put = before.hash === past.hash ? ok(null) : await putContent(attachments, now, before)
  if (!put.ok || before.state === 'active') return put
  return attachments.mark(attachments.at(addressOf(now)) ?? now, 'trashed', { ms: 0 })
}

async function putContent(
  attachments: Attachments,
  file: FileRecord,
  { hash, size }: FileRecord,
): Result<unknown> {
  const path = addressOf(file)
  await attachments.fetchNow(hash)
  if ((await attachments.read(hash, 0, 0)) !== null)
    return attachments.replace(path, attachments.stream(hash, 0, size), { baseHash: file.hash })
  const holder = [...attachments.unchanged.namedRecords()].find((each) => each.hash === hash)
  if (holder !== undefined) return fail(notHere(attachments.info(holder)))
  return failWith(
    'not-now',
    message('past.content-gone', 'The other content of “{path}” was deleted permanently.', {
      path,
    }),
  )
}
