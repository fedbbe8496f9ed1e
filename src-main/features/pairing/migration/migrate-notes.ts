/**
 * Decides what a device takes along when it joins a group or recovers its own. `from` is the old membership, `to` the new one. The new
 * group may be the same group, an unrelated one, or a related one: after a recovery, two groups have the same log up to their
 * split. A migration is repeated after a crash, so it skips the notes that it has migrated already.
 */
import { dataKindIn, dataKindOf } from '../../../../src-shared/basics/data-kind.ts'
import type { NoteId } from '../../../../src-shared/basics/ids.ts'
import type { NoteCommand } from '../../../../src-shared/notes/replicated/command.ts'
import { migrateFiles } from '../../../core/attachments/migrate-files.ts'
import { markLog } from '../../../core/cluster/forks/log-marks.ts'
import { contradictsSamples } from '../../../core/cluster/forks/log-samples.ts'
import type { Ancestor } from '../../../core/data-dir/parent-file.ts'
import { textAt } from '../../../core/notes/writes/based-edit.ts'
import { type Document, shownNoteOf } from '../../../logic/edits/document.ts'
import type { PendingNote } from '../../../logic/edits/pending.ts'
import { revAfter } from '../../../logic/edits/queue.ts'
import { withPendingCommands } from '../../../logic/edits/shown-note.ts'
import { loadedNote } from '../../../logic/replicated/state.ts'
import { KnownToGroup } from './known-to-group.ts'
import { type LastState, lastStateOf, type OldGroup } from './last-state.ts'
import { DataMigration } from './migrate-data-notes.ts'
import {
  findTombstone,
  judgeDeleted,
  judgeUnsent,
  keptOutOfTrash,
  migratePurges,
} from './migrate-deletions.ts'
import { migrateDiverged, migrateWhole, revivedId, wasRevived } from './migrate-history.ts'
import { addMissingMetadata, wasMigrated } from './migrate-metadata.ts'
import type { MigratedNote, Migration, Sides } from './migration.ts'
import type { NewGroup } from './new-group.ts'
import { findSplit, recordedIndex } from './split.ts'

/** Whether the membership has a note with a title or text. Empty notes do not count, and neither do canvases and view specs. */
export function hasNotes({ machine, documents }: Pick<NewGroup, 'machine' | 'documents'>): boolean {
  const isWritten = (document: Document): boolean => {
    const migrated = shownNoteOf(document)
    if (migrated === null || migrated.purged || dataKindOf(migrated.fields) !== null) return false
    return migrated.title !== null || migrated.text !== ''
  }
  for (const { id, title, body, fields } of machine.state.notes.values()) {
    if (dataKindOf(fields) !== null) continue
    const document = documents.get(id)
    const isCommitted = document === undefined && (title !== null || body.length > 0)
    if (isCommitted || (document !== undefined && isWritten(document))) return true
  }
  return [...documents.pendingCreations()].some(isWritten)
}

/** What the user is told of a join. */
export interface MigrationReport {
  /** The canvases and view specs that have got a numbered name. */
  readonly numbered: readonly NoteId[]
  /** The notes that have got a new id, because the group had deleted theirs permanently. */
  readonly revived: readonly NoteId[]
}

/**
 * Proposes to the new group what it lacks of the old membership's notes, keeping their ids and versions. Resolves when everything is
 * durable in the new outbox; the old files are then no longer needed.
 */
export async function migrateNotes(
  before: OldGroup,
  to: NewGroup,
  ancestors: Readonly<Record<keyof Sides, readonly Ancestor[]>>,
): Promise<MigrationReport> {
  const { clusterId } = to.identity
  const isSameGroup = before.identity.clusterId === clusterId
  const hasGivenWay = before.self.failure?.kind === 'forked'
  const isToLogEnd = !isSameGroup || hasGivenWay
  const [from] = await Promise.all([lastStateOf(before, isToLogEnd), to.texts.loadAll()])
  const known = new KnownToGroup(to)
  const ours = { ...from, ancestors: ancestors.from, isAlone: before.isAlone() }
  const theirs = { clusterId, ancestors: ancestors.to, state: to.machine.state }
  const recorded = recordedIndex(ours, theirs)
  const isForked =
    hasGivenWay ||
    contradictsSamples(to.logSamples.upTo(recorded), before.logSamples.upTo(recorded)) ||
    (await known.contradicts(markLog(from.state, recorded)))
  const split = findSplit({ ...ours, isForked }, { ...theirs, state: to.machine.state })
  const parentIndex = ancestors.from[0]?.index ?? Number.POSITIVE_INFINITY
  const migration = { from, to, split, parentIndex, known }
  // In an unrelated group, a notebook of the same name is another one.
  if (split.isRelated) await to.renames.adopt(from.renames, split.index)
  const all = [...shownNotesOf(from)]
  const migratedNotes = all.filter(({ purged }) => !purged)
  const notes = migratedNotes
    .filter(({ id }) => !isContained(migration, id) || from.pending.has(id))
    .map(({ id, text, origin, fields }) => ({ id, body: text, origin, ...dataKindIn(fields) }))
  const newNotes = notes.filter(({ id }) => !to.machine.state.notes.has(id))
  const data = new DataMigration(migration, migratedNotes)
  const files = await migrateFiles(from, to, { ...split, notes, newNotes }, (all) => data.run(all))
  const separated = new Map(Array.from(data.separated, ([id, migrated]) => [migrated.id, id]))
  const idOf = (id: NoteId): NoteId =>
    separated.get(id) ?? (to.machine.state.purged.has(id) ? revivedId(migration, id) : id)
  const handover = await before.links.keeper.handOver(notes.map(({ id }) => id))
  await to.links.keeper.takeOver(handover, { idOf, files })
  const remaining = data.filterRemaining(all)
  const migrations = remaining.map((migrated) => migrateNote(migration, migrated))
  for (const [id, migrated] of data.separated) {
    const created = migrateAsNew(migration, migrated, id)
    migrations.push(created.then(() => addMissingMetadata(to, { ...migrated, id })))
  }
  const purging = all.filter(({ id, purged }) => purged && !isContained(migration, id))
  if (split.isRelated) migrations.push(migratePurges(migration, purging))
  await Promise.all(migrations)
  const revived = remaining
    .filter(({ id }) => to.machine.state.purged.has(id))
    .map(({ id }) => revivedId(migration, id))
  return { numbered: data.numbered, revived: revived.filter((id) => to.documents.isIdTaken(id)) }
}

/** True if the group has had every committed change of this note that the old membership has. */
function isContained({ from, to, split }: Migration, id: NoteId): boolean {
  const mine = loadedNote(from.state, id)
  if (mine === undefined) return from.clusterId === to.identity.clusterId
  if (mine.index > split.index) return false
  // A damaged state has another text after the same log.
  const theirs = loadedNote(to.machine.state, id)
  return theirs === undefined || (textAt(theirs, mine.rev) ?? mine.body) === mine.body
}

async function migrateNote(migration: Migration, migrated: MigratedNote): Promise<void> {
  const { from, to, split } = migration
  const { id } = migrated
  const tombstone = findTombstone(migration, migrated)
  const verdict = tombstone && (await judgeDeleted(migration, tombstone))
  const hasCommitted = isContained(migration, id) || verdict === 'unchanged'
  // Other devices may bring the same parcels to a related group. They stay parcels, so that they are applied once.
  const isCarried = !from.state.notes.has(id) && from.pending.get(id)?.carried !== undefined
  if (hasCommitted || (isCarried && split.isRelated)) {
    const amend = (adopted: PendingNote) => keptOutOfTrash(migration, migrated, adopted)
    if (await adoptUnsent(migration, migrated, await historyFor(migration, id), amend)) return
    const unsentVerdict = tombstone && judgeUnsent(migration, tombstone)
    if (unsentVerdict === 'unchanged') return
    return migrateMissing(migration, migrated, unsentVerdict === 'in-doubt')
  }
  if (migrated.purged || isBlank(from, migrated)) return
  if (to.machine.state.notes.has(id)) return mergeNote(migration, migrated)
  await migrateMissing(migration, migrated, verdict === 'in-doubt')
}

/** The group has never had the note, or has deleted it permanently. `isInDoubt`: the deleting side may have seen all its words. */
async function migrateMissing(
  migration: Migration,
  migrated: MigratedNote,
  isInDoubt: boolean,
): Promise<void> {
  const { to } = migration
  const { id, trashed } = migrated
  if (to.machine.state.purged.has(id) && (await wasRevived(migration, migrated))) return
  if (!wasMigrated(to, id))
    await migrateAsNew(migration, { ...migrated, trashed: trashed || isInDoubt })
  await addMissingMetadata(to, migrated)
}

/** Both groups have the note. Without a common version both texts are kept. What only our creation has set is added. */
async function mergeNote(migration: Migration, migrated: MigratedNote): Promise<void> {
  const { from, to, split, known } = migration
  const { id, text } = migrated
  const hasCommonPast = split.isRelated && from.state.notes.has(id)
  const isSameText = (await to.texts.note(id))?.body === text
  // After a common past, an edit that gives an older text is a deliberate return to it.
  const isOlder = !isSameText && !hasCommonPast && (await known.hadText(id, text))
  const isMerged = wasMigrated(to, id) || (await migrateDiverged(migration, migrated, isOlder))
  if (isMerged && hasCommonPast) return
  if (!isMerged && !isSameText && !isOlder) await migrateAsNew(migration, migrated)
  await addMissingMetadata(to, migrated, await known.commands(id))
}

/** Whether the note has no title and never had a text. A note that was emptied has versions to keep. */
function isBlank({ state, pending }: LastState, { id, title, text }: MigratedNote): boolean {
  const queue = pending.get(id)
  const rev = queue === undefined ? state.notes.get(id)?.rev : revAfter(queue)
  return title === null && text === '' && rev === 1
}

/** Migrates a note without a known common version. If the group has its id, the lines of both texts are kept. */
async function migrateAsNew(sides: Sides, migrated: MigratedNote, id = migrated.id): Promise<void> {
  const { title, text: body, tags, origin, createdAt: at, trashed } = migrated
  const { documents, machine, texts } = sides.to
  if (!machine.state.notes.has(id) && (await migrateWhole(sides, migrated, id))) return
  await texts.load(id)
  // The text of a purged note gets another id, which `addMissingMetadata` does not know.
  const fields = machine.state.purged.has(id) ? migrated.fields : dataKindIn(migrated.fields)
  await documents.migrate(id, { title, body, tags, fields, origin, at }, trashed)
}

/**
 * The group's applied commands, if the seqs cannot tell which pending commands are among them: the note has parcels, or the group has
 * applied a later seq of this device.
 */
async function historyFor(
  { from, to, known }: Migration,
  id: NoteId,
): Promise<readonly NoteCommand[]> {
  const { commands = [], carried } = from.pending.get(id) ?? {}
  const used = to.machine.state.notes.get(id)?.seqs[from.selfId]?.seq ?? 0
  return carried !== undefined || commands.some(({ seq }) => seq < used) ? known.commands(id) : []
}

/**
 * Migrates only the uncommitted edits, renames and attachments. That is enough after a recovery, where the new group starts with the old state.
 * Resolves when all is durable in the new membership's outbox.
 */
export async function migratePending(from: LastState, to: NewGroup): Promise<void> {
  await to.texts.loadAll()
  await to.renames.adopt(from.renames, Number.POSITIVE_INFINITY)
  await to.attachments.pending.adopt(from)
  const migrations = [...shownNotesOf(from)].map(async (migrated) => {
    if (await adoptUnsent({ from, to }, migrated)) return
    await migrateAsNew({ from, to }, migrated)
    await addMissingMetadata(to, migrated)
  })
  await Promise.all(migrations)
}

/**
 * Takes over a note's unsent edits from the old membership. False: the group has no such note, and may lack their text.
 * `history`: see `historyFor`.
 */
async function adoptUnsent(
  { from, to }: Sides,
  { id, purged }: MigratedNote,
  history: readonly NoteCommand[] = [],
  amend?: (adopted: PendingNote) => PendingNote,
): Promise<boolean> {
  const queue = from.pending.get(id)
  if (queue === undefined) return true
  await to.texts.load(id)
  if (wasMigrated(to, id)) return true
  return (await to.documents.adopt(queue, { before: from.selfId, history }, amend)) || purged
}

/** Every note with its pending edits applied, including those in Trash and those whose purge is pending. */
function* shownNotesOf({ state, pending }: LastState) {
  for (const id of new Set([...state.notes.keys(), ...pending.keys()])) {
    const migrated = withPendingCommands(loadedNote(state, id) ?? null, pending.get(id) ?? null)
    if (migrated !== null) yield { id, ...migrated }
  }
}
