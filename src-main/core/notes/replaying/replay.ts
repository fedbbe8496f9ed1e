/** Turns the versions of a note into commands for another group. They are ordinary commands, which every release applies. */
import type { DeviceId, NoteId } from '../../../../src-shared/basics/ids.ts'
import type {
  ChangeNote,
  CreateNote,
  MergedFrom,
  NoteCommand,
} from '../../../../src-shared/notes/replicated/command.ts'
import { validateCommand } from '../../../../src-shared/notes/replicated/command-check.ts'
import { withField } from '../../../../src-shared/notes/replicated/field-map.ts'
import { tagsMax } from '../../../../src-shared/notes/replicated/limits.ts'
import type { Note } from '../../../../src-shared/notes/replicated/note.ts'
import { isIdle } from '../../../../src-shared/notes/replicated/splice.ts'
import type { PendingNote } from '../../../logic/edits/pending.ts'
import { withCommands } from '../../../logic/edits/queue.ts'
import type { ShownNote } from '../../../logic/edits/shown-note.ts'
import { authorField, authorValue } from '../../../storage/history-files/authors.ts'
import {
  keptVersions,
  type LocalNote,
  type LocalVersion,
  textOfVersions,
} from './local-versions.ts'

/** The note, and this device's id in the new group. */
export interface Target {
  readonly noteId: NoteId
  readonly client: DeviceId
}

/** Creates the note with all its versions. If a command follows the creation, the caller must set `updatedAt` back afterwards. */
export function replayVersions(
  target: Target,
  shown: ShownNote,
  local: LocalNote,
): readonly [CreateNote, ...NoteCommand[]] {
  const [first, ...later] = keptVersions(local) as readonly [LocalVersion, ...LocalVersion[]]
  const { title, tags, createdAt, updatedAt, trashed } = shown
  const head = { ...target, seq: 0, at: first.at }
  const revs = new Map([[first.rev, 1]])
  const changes = changeCommands(target, later, { ...first, rev: 1, revs })
  const value = first.author && authorValue(target.client, first.author)
  const imported = shown.origin && {
    ...shown.origin.imported,
    rev: revs.get(shown.origin.imported.rev) ?? 1,
  }
  const rest: NoteCommand[] = []
  if (trashed) rest.push({ kind: 'note.trash', ...head })
  for (let from = tagsMax; from < tags.length; from += tagsMax) {
    rest.push({ kind: 'note.tags', ...head, add: tags.slice(from, from + tagsMax), remove: [] })
  }
  // To recreate a title conflict, the note is created with the lost title, which this command overwrites without having seen it.
  if (local.lostTitle !== null) rest.push({ kind: 'note.title', ...head, title, before: null })
  const creation: CreateNote = {
    kind: 'note.create',
    ...head,
    title: local.lostTitle ?? title,
    body: textOfVersions([first]),
    tags: tags.slice(0, tagsMax),
    fields: withField(shown.fields, { field: authorField, value }),
    origin: shown.origin && imported && { ...shown.origin, imported },
    createdAt,
    updatedAt,
  }
  return [creation, ...rest, ...changes]
}

/** The state before the first of some versions. `revs` maps the old group's revisions to the new group's, and is extended. */
interface Start {
  readonly rev: number
  readonly revs: Map<number, number>
  readonly author: LocalVersion['author']
  readonly at: string
}

/** One change for each version. This device sends them all, so a field is set to the original author whenever that changes. */
export function changeCommands(
  target: Target,
  versions: readonly LocalVersion[],
  start: Start,
): NoteCommand[] {
  const commands: NoteCommand[] = []
  let { rev, author } = start
  const nameAuthor = (next: LocalVersion['author'], at: string): void => {
    if (next?.deviceId === author?.deviceId) return
    author = next
    const value = next && authorValue(target.client, next)
    const setting = { field: authorField, value, merge: 'last' } as const
    commands.push({ kind: 'note.set', ...target, seq: 0, at, ...setting })
  }
  for (const version of versions) {
    const { at, changes } = version
    if (!isIdle(changes)) {
      nameAuthor(version.author, at)
      const change = { kind: 'note.change', ...target, seq: 0, at, base: rev++, changes } as const
      commands.push(
        version.conflict ? withConflictRecord(change, version.conflict, start.revs) : change,
      )
    }
    start.revs.set(version.rev, rev)
  }
  nameAuthor(null, versions.at(-1)?.at ?? start.at)
  return commands
}

/** Attaches the record with the new group's revision numbers. If one is missing, the record is dropped; the text still has both edits. */
function withConflictRecord(change: ChangeNote, old: MergedFrom, revs: Start['revs']): ChangeNote {
  const [base, first, last] = [old.base, ...old.over].map((rev) => (rev === 0 ? 0 : revs.get(rev)))
  if (base === undefined || first === undefined || last === undefined) return change
  const command: ChangeNote = { ...change, receipt: { ...old, base, over: [first, last] } }
  return validateCommand(command) === null ? command : change
}

/** Numbers the commands, whose `seq` is 0 until here. Null if one is invalid, as for a version that is too large. */
export function queueOf(
  { noteId, client }: Target,
  note: Note | null,
  commands: readonly NoteCommand[],
): PendingNote | null {
  const start = { base: note?.rev ?? 0, baseText: note?.body ?? '', commands: [], sentCount: 0 }
  const pending = withCommands({ noteId, ...start }, commands, (note?.seqs[client]?.seq ?? 0) + 1)
  return pending.commands.every((command) => validateCommand(command) === null) ? pending : null
}
