/** The changes of a note's title, tags, fields and Trash that only a lost log has. */
import { mergeRuleOf } from '../../../../src-shared/notes/fields.ts'
import type { NoteCommand } from '../../../../src-shared/notes/replicated/command.ts'
import type { Note } from '../../../../src-shared/notes/replicated/note.ts'
import { metadataCommands } from '../../../core/notes/repeated-commands.ts'
import { authorField, broughtField } from '../../../storage/history-files/authors.ts'
import { type NoteSide, type Sides, Stamps } from './note-side.ts'

type Metadata = Pick<Note, 'title' | 'tags' | 'fields' | 'trashed'>

/** `present`: what the host's note has, or will be created with. The commands still need an author and seqs. */
export function lostMetadata(
  mine: NoteSide,
  present: Metadata,
  sides: Sides,
  stamps: Stamps,
): readonly NoteCommand[] {
  const { theirs, isSameGroup } = sides
  const since = theirs === null ? 0 : Math.max(sides.shared, lastCommonIndex(mine, theirs))
  if (mine.note.index <= since) return []
  const repeated = mine.steps.flatMap(({ index, command }) =>
    metadataCommands(command, () => false).filter((each) => !stamps.take(each) && index > since),
  )
  if (mine.hasStepsAfter(since) && mine.note.historyStart === undefined) return repeated
  // A snapshot has brought changes without their commands. A difference is ours unless the host has made it.
  const ours = new Stamps(mine)
  const byHost = (theirs?.steps ?? [])
    .filter(({ index, command }) => !ours.take(command) && (index > since || !isSameGroup))
    .map(({ command }) => command)
  const settled = new Set([...repeated, ...byHost].flatMap(subjectsOf))
  const found = [...differencesOf(mine.note, present)]
  return [
    ...found.filter((each) => !subjectsOf(each).some((subject) => settled.has(subject))),
    ...repeated,
  ]
}

/** The index of the newest version that both logs have in the same place. */
function lastCommonIndex(mine: NoteSide, theirs: NoteSide): number {
  let index = 0
  for (const [rev, { version }] of mine.history.known) {
    const other = theirs.history.known.get(rev)?.version
    const isSame =
      other?.index === version.index &&
      other.at === version.at &&
      other.deviceId === version.deviceId
    if (isSame) index = Math.max(index, version.index)
  }
  return index
}

/** What a command changes. */
function subjectsOf(command: NoteCommand): readonly string[] {
  switch (command.kind) {
    case 'note.tags':
      return [...command.add, ...command.remove].map((tag) => `tag ${tag}`)
    case 'note.set':
      return [`field ${command.field}`]
    case 'note.restore':
      return ['note.trash']
    default:
      return [command.kind]
  }
}

/** One command for each thing in which `present` differs from the note. */
function* differencesOf(note: Note, present: Metadata): Generator<NoteCommand> {
  const { title, tags, fields, trashed } = note
  const header = { noteId: note.id, client: '', seq: 0, at: note.updatedAt }
  if (title !== present.title) yield { kind: 'note.title', ...header, title, before: present.title }
  for (const tag of present.tags) {
    if (!tags.includes(tag)) yield { kind: 'note.tags', ...header, add: [], remove: [tag] }
  }
  for (const tag of tags) {
    if (!present.tags.includes(tag)) yield { kind: 'note.tags', ...header, add: [tag], remove: [] }
  }
  for (const field of Object.keys({ ...present.fields, ...fields })) {
    if (field === authorField || field === broughtField || fields[field] === present.fields[field])
      continue
    yield {
      kind: 'note.set',
      ...header,
      field,
      value: fields[field] ?? null,
      merge: mergeRuleOf(field),
    }
  }
  if (trashed !== present.trashed)
    yield { kind: trashed ? 'note.trash' : 'note.restore', ...header }
}
