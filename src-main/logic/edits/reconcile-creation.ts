/**
 * Decides what becomes of a pending creation once its note exists. Usually our own creation was applied. But another device may have
 * created the same id first, as for a daily note or an imported file, and what was written here must then be merged into that note.
 */
import { dataKindOf } from '../../../src-shared/basics/data-kind.ts'
import { unknownAuthor } from '../../../src-shared/ipc/steps.ts'
import { diff } from '../../../src-shared/merging/diff.ts'
import type {
  CreateNote,
  MergedFrom,
  NoteCommand,
} from '../../../src-shared/notes/replicated/command.ts'
import type { Note } from '../../../src-shared/notes/replicated/note.ts'
import { type Changes, isIdle } from '../../../src-shared/notes/replicated/splice.ts'
import { trimConflictRecord } from './conflict-records.ts'
import { missingFieldsOf } from './creation.ts'
import { type CommonStart, commonFile, isFromFile } from './file-creation.ts'
import { repeatsRescue, setsRescueMarks } from './parcels/rescue-marks.ts'
import { mapOver } from './queue.ts'
import { addStep, applyRemote, confirm, remoteChangeOf, type Walk } from './revision-walk.ts'
import { isBareTemplate } from './template-creation.ts'
import { union } from './union.ts'

/** If the queue begins with a creation, confirms, drops or converts it. */
export function reconcileCreation(walk: Walk): void {
  const [create, ...rest] = walk.commands
  if (create?.kind !== 'note.create') return
  const isSameNote = walk.note.createdAt === (create.createdAt ?? create.at)
  if (isSameNote && walk.note.seqs[walk.client] !== undefined) {
    walk.text = create.body
    walk.base = 1
    confirm(walk, 1)
    return
  }
  if (repeatsRescue(rest, walk.note.fields.rescued)) {
    const later = rest.filter((command) => !setsRescueMarks(command))
    return dropCreation(walk, create, { text: create.body, rev: 1, later })
  }
  // Trashing our own note must not trash another device's.
  const later = rest.filter(({ kind }) => isSameNote || kind !== 'note.trash')
  const start = isBareTemplate(create)
    ? { text: create.body, rev: 1, later }
    : commonFile(create, later, walk.note)
  if (start === null) convertToEdits(walk, create, later)
  else dropCreation(walk, create, start)
}

/**
 * Drops a creation whose text is only a template, or is the file or rescued text that the existing note came from. That text becomes
 * the base on which our later edits are merged with the note.
 */
function dropCreation(walk: Walk, create: CreateNote, { text, rev, later }: CommonStart): void {
  const { note, client } = walk
  const { noteId, at } = create
  // Had this device known that the note is in the trash, it would have made a new note of the file. So the note is restored.
  const isRestored = note.trashed && isFromFile(create)
  walk.commands = isRestored
    ? [{ kind: 'note.restore', noteId, client, at, seq: 0 }, ...later]
    : later
  walk.firstSeq = (note.seqs[client]?.seq ?? 0) + 1
  walk.sentCount = 0 // Only the creation was sent, and it can no longer be applied.
  walk.base = rev
  walk.text = text
  applyRemote(walk, unknownAuthor, remoteChangeOf(walk, diff(text, note.body), [rev + 1, note.rev]))
  // Nobody else has written yet, so there is nothing to review.
  if (note.rev === rev) walk.commands = walk.commands.map(withoutConflictRecord)
  walk.base = note.rev
  walk.text = note.body
}

function withoutConflictRecord(command: NoteCommand): NoteCommand {
  if (command.kind !== 'note.change') return command
  const { receipt: _dropped, ...plain } = command
  return plain
}

/** Turns our creation into edits of the existing note. There is no common base, so both texts are kept. */
function convertToEdits(walk: Walk, create: CreateNote, rest: readonly NoteCommand[]): void {
  const { note } = walk
  const kind = dataKindOf(note.fields)
  const both = union(note.body, create.body, kind)
  const { noteId, client, at, tags, title } = create
  const header = { noteId, client, at, seq: 0 }
  const edits: NoteCommand[] = [
    {
      kind: 'note.change',
      ...header,
      base: 0,
      changes: both.fromTheirs,
      ...(both.needsReview && conflictWithoutBase(create, note)),
    },
    {
      kind: 'note.tags',
      ...header,
      add: tags.filter((tag) => !note.tags.includes(tag)),
      remove: [],
    },
    { kind: 'note.title', ...header, title, before: null },
    ...missingFieldsOf(create, note),
  ]
  const mapped = mapOver(rest, both.fromMine, create.body, kind)
  const hasEffect = (edit: NoteCommand) =>
    (edit.kind !== 'note.tags' || edit.add.length > 0) &&
    (edit.kind !== 'note.title' || (title !== null && note.title === null)) &&
    (edit.kind !== 'note.change' || !isIdle(edit.changes))
  walk.commands = [...edits.filter(hasEffect), ...mapped.commands]
  walk.firstSeq = (note.seqs[client]?.seq ?? 0) + 1
  walk.sentCount = 0 // Only the creation was sent, and it can no longer be applied.
  walk.base = note.rev
  walk.text = note.body
  addStep(walk, mapped.foreign, unknownAuthor)
}

/** The texts have no common base, so the conflict record uses the empty text as the base. */
function conflictWithoutBase({ body }: CreateNote, note: Note): { readonly receipt?: MergedFrom } {
  if (body === '' || note.body === '') return {}
  const changes: Changes = [[0, ...body.split('\n')]]
  return { receipt: trimConflictRecord({ base: 0, changes, over: [1, note.rev] }) }
}
