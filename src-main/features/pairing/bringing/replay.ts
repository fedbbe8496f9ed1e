/** Turns the versions of a note into commands for another group. They are ordinary commands, which every release applies. */
import { assert } from '../../../../src-shared/basics/assert.ts'
import type { DeviceId, NoteId } from '../../../../src-shared/basics/ids.ts'
import type {
  ChangeNote,
  MergedFrom,
  NoteCommand,
} from '../../../../src-shared/notes/replicated/command.ts'
import { validateCommand } from '../../../../src-shared/notes/replicated/command-check.ts'
import { withField } from '../../../../src-shared/notes/replicated/field-map.ts'
import { tagsMax } from '../../../../src-shared/notes/replicated/limits.ts'
import type { Note } from '../../../../src-shared/notes/replicated/note.ts'
import { isIdle } from '../../../../src-shared/notes/replicated/splice.ts'
import { openDocument } from '../../../logic/edits/opening.ts'
import type { PendingNote } from '../../../logic/edits/pending.ts'
import { withCommands } from '../../../logic/edits/queue.ts'
import { authorField, authorValue, broughtField } from '../../../storage/history-files/authors.ts'
import type { NoteHistory } from '../../../storage/history-files/note-history.ts'
import type { CommonVersion } from './common-version.ts'
import type { Ours } from './facts.ts'
import { keptVersions, type LocalVersion, localNote, textOfVersions } from './local-versions.ts'

/** The note, and this device's id in the new group. */
export interface Target {
  readonly noteId: NoteId
  readonly client: DeviceId
}

/** Creates a note that the group does not have. Null if a command is invalid, as for a version that is too large. */
export function replayWhole(target: Target, ours: Ours): PendingNote | null {
  const { shown } = ours
  const local = localNote(ours)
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
  const dates: NoteCommand[] = [{ kind: 'note.dates', ...head, at: updatedAt, updatedAt }]
  const lastAt = local.versions.reduce((last, { at }) => (at > last ? at : last), first.at)
  const fields = withField(shown.fields, { field: broughtField, value: lastAt })
  const creation: NoteCommand = {
    kind: 'note.create',
    ...head,
    title: local.lostTitle ?? title,
    body: textOfVersions([first]),
    tags: tags.slice(0, tagsMax),
    fields: withField(fields, { field: authorField, value }),
    origin: shown.origin && imported && { ...shown.origin, imported },
    createdAt,
    updatedAt,
  }
  const commands = [creation, ...rest, ...changes]
  return queueOf(target, null, commands.length === 1 ? commands : [...commands, ...dates])
}

interface GroupNote {
  readonly note: Note
  readonly history: NoteHistory
  readonly common: CommonVersion
}

/** Adds our versions after `common`, and then `metadata`, to the group's note. Null if a command is invalid, as for a version that is too large. */
export function replaySince(
  target: Target,
  local: readonly LocalVersion[],
  group: GroupNote,
  metadata: readonly NoteCommand[],
): PendingNote | null {
  const { note, history, common } = group
  const text = textOfVersions(local)
  // Edits that were undone again leave no trace in the text, so only their times tell whether the group has them.
  const isTakenBack =
    text === common.text &&
    ![...history.known.values()].some(({ version }) => version.at === local.at(-1)?.at)
  const later = text === note.body && !isTakenBack ? [] : local.slice(common.count)
  const revs = new Map<number, number>()
  const offset = common.rev - (local[common.count - 1] as LocalVersion).rev
  const shared = common.isMerged ? [] : local.slice(0, common.count)
  for (const { rev } of shared) revs.set(rev, rev + offset)
  const haveBothChanged = later.length > 0 && common.text !== note.body
  const { versions, conflict } = haveBothChanged
    ? mergeVersions(target, later, group, isTakenBack)
    : { versions: later }
  const start = { rev: note.rev, revs, author: null, at: note.updatedAt }
  const changes = changeCommands(target, versions, start)
  const last = changes.findLastIndex(({ kind }) => kind === 'note.change')
  if (conflict && last >= 0) changes[last] = { ...(changes[last] as ChangeNote), receipt: conflict }
  const steps = [...changes, ...metadata.map((command) => ({ ...command, ...target }))]
  // Older versions must not set the note's date back.
  const at = [note.updatedAt, ...steps.filter(setsUpdatedAt).map(({ at }) => at)].sort().at(-1)
  if (at !== undefined && at !== (steps.findLast(setsUpdatedAt)?.at ?? at)) {
    steps.push({ kind: 'note.dates', ...target, seq: 0, at, updatedAt: at })
  }
  return queueOf(target, note, steps)
}

function setsUpdatedAt({ kind }: NoteCommand): boolean {
  return kind === 'note.change' || kind === 'note.title' || kind === 'note.tags'
}

/** Both groups have changed the text. Each version is merged with the group's text, as offline edits are. */
function mergeVersions(
  target: Target,
  later: readonly LocalVersion[],
  { note, common }: GroupNote,
  isTakenBack: boolean,
): { readonly versions: readonly LocalVersion[]; readonly conflict?: MergedFrom | undefined } {
  const commands = later.map(({ at, changes }, offset): NoteCommand => {
    return {
      kind: 'note.change',
      ...target,
      seq: offset + 1,
      at,
      base: common.rev + offset,
      changes,
    }
  })
  const start = { base: common.rev, baseText: common.text, sentCount: 0 }
  const pending = { noteId: target.noteId, ...start, commands }
  // If the group has our common version only as part of a merge, its recent changes do not start there. So the texts are compared.
  const recent = common.isMerged ? [] : note.recent
  const result = openDocument({ ...target, note: { ...note, recent }, pending, version: 0 })
  if (result.text === note.body && !isTakenBack) return { versions: [] }
  // The merge has dropped the commands that became empty.
  const merged = result.pending.commands.filter((each) => each.kind === 'note.change')
  let next = 0
  const versions = later.map(({ rev, at, author }) => {
    const command = merged[next]?.at === at ? merged[next++] : undefined
    return { rev, at, author, changes: command?.changes ?? [] }
  })
  assert(next === merged.length, 'a merge keeps the times and the order of its commands')
  const conflict = merged.find(({ receipt }) => receipt !== undefined)?.receipt
  // A record's changes must fit the text at its base.
  const hasSides = conflict === undefined || !common.isMerged
  return { versions, conflict: hasSides ? conflict : { ...conflict, changes: null } }
}

/** The state before the first of some versions. `revs` maps the old group's revisions to the new group's, and is extended. */
interface Start {
  readonly rev: number
  readonly revs: Map<number, number>
  readonly author: LocalVersion['author']
  readonly at: string
}

/** One change for each version. This device sends them all, so a field is set to the original author whenever that changes. */
function changeCommands(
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

/** Numbers the commands, whose `seq` is 0 until here. */
function queueOf(
  { noteId, client }: Target,
  note: Note | null,
  commands: readonly NoteCommand[],
): PendingNote | null {
  const start = { base: note?.rev ?? 0, baseText: note?.body ?? '', commands: [], sentCount: 0 }
  const pending = withCommands({ noteId, ...start }, commands, (note?.seqs[client]?.seq ?? 0) + 1)
  return pending.commands.every((command) => validateCommand(command) === null) ? pending : null
}
