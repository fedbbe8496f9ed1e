/**
 * Recognizes merges of two notes. The log has no command for one, but it leaves a trace: a note takes over the name of another as
 * a former name, and that other note then goes to Trash. A merge of a note without a name, or of namesakes, leaves none.
 */

import type { NoteId } from '../../../../src-shared/basics/ids.ts'
import { type FormerName, formerNamesIn, namesOf } from '../../../../src-shared/links/note-names.ts'
import { type HeldNote, headOfHeld } from '../../../../src-shared/notes/evicted-text.ts'
import type { NoteCommand } from '../../../../src-shared/notes/replicated/command.ts'
import type { PlacedMerge, Stamps } from './moments.ts'

/** How long a merge may take from the name to Trash, in ms. It rewrites links in between. */
const mergeMsMax = 60_000

export interface NameTrace {
  /** The note's own name. Null if it has never gone to Trash. */
  readonly own: string | null
  /** The former names that it got. `time` is in ms. */
  readonly taken: readonly { readonly name: string; readonly time: number }[]
}

export function nameTraceOf(note: HeldNote, commands: readonly NoteCommand[]): NameTrace {
  const wasTrashed = commands.some(({ kind }) => kind === 'note.trash')
  const taken = commands.flatMap((command) => {
    if (command.kind !== 'note.set' || command.value === null) return []
    const names = formerNamesIn({ [command.field]: command.value })
    return names.map((name) => ({ name: keyOf(name), time: Date.parse(command.at) }))
  })
  const own = wasTrashed ? keyOf(namesOf({ ...note, title: headOfHeld(note).title })) : null
  return { own, taken }
}

/** With the time since which a note has had the name, so that a later note of that name is not mistaken for it. */
function keyOf({ since, folder, name }: FormerName): string {
  return [since, folder, name].join('\n')
}

export function mergesOf(notes: readonly (Stamps & NameTrace)[]): readonly PlacedMerge[] {
  const owners = new Map(notes.map((note) => [note.own, note]))
  return notes.flatMap(({ id, taken }) =>
    taken.flatMap(({ name, time }) => {
      const owner = owners.get(name)
      return owner === undefined || owner.id === id ? [] : mergeAfter(time, owner, id)
    }),
  )
}

function mergeAfter(time: number, absorbed: Stamps, into: NoteId): PlacedMerge[] {
  const { id, indexes, times, actions } = absorbed
  const trashed = actions.findIndex(
    (action, at) => action === 'trashed' && (times[at] as number) >= time,
  )
  if (trashed < 0 || (times[trashed] as number) - time > mergeMsMax) return []
  const until = indexes[actions.indexOf('restored', trashed)] ?? Number.POSITIVE_INFINITY
  return [{ id, into, index: indexes[trashed] as number, until }]
}
