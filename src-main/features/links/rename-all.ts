/** Renames a notebook together with the links that name it, and a tag together with its uses in texts. */

import type { ConditionWaiter } from '../../../src-shared/base/condition-waiter.ts'
import type { NoteId } from '../../../src-shared/base/ids.ts'
import { type Outcome, ok } from '../../../src-shared/base/outcome.ts'
import { type NameChange, renamedName } from '../../../src-shared/notes/replicated/renaming.ts'
import { isSameName } from '../../../src-shared/notes/scope.ts'
import type { Documents } from '../../core/notes/editing/documents.ts'
import type { RenamedNames, Renames } from '../../core/notes/renaming/renames.ts'
import type { ApiError } from '../../core/requests/errors.ts'
import type { Wait } from '../../core/requests/wait.ts'
import type { StateMachine } from '../../core/state/machine.ts'
import type { Links } from './links.ts'

/** What renaming a notebook or a tag needs of the membership. */
export interface RenameParts {
  readonly renames: Pick<Renames, 'rename' | 'isRenaming'>
  readonly links: Pick<Links, 'index' | 'tags' | 'renames'>
  readonly baseRenames: { follow(change: NameChange): Promise<void> }
  readonly documents: Pick<Documents, 'pending'>
  readonly machine: Pick<StateMachine, 'index'>
  readonly conditions: ConditionWaiter
}

type Renaming = Promise<Outcome<RenamedNames, ApiError>>

const saved = { ms: 0 } as const

export async function renameAll(parts: RenameParts, change: NameChange, wait: Wait): Renaming {
  const renamed = await (change.what === 'tag' ? renameTag : renameNotebook)(parts, change, wait)
  if (renamed.ok) await parts.baseRenames.follow(change)
  return renamed
}

async function renameTag(parts: RenameParts, change: NameChange, wait: Wait): Renaming {
  const { renames, links } = parts
  const inline = await links.tags.affected(change)
  if (!inline.ok) return inline
  let renamed: RenamedNames = { notes: [], index: null }
  const done = await links.tags.rename(inline.value, change, async () => {
    const written = await renames.rename(change, inline.value.length === 0 ? wait : saved)
    if (written.ok) renamed = written.value
    return written
  })
  if (!done.ok) return done
  if (inline.value.length === 0) return ok(renamed)
  const notes = [...new Set([...renamed.notes, ...inline.value])]
  return ok({ notes, index: await appliedAt(parts, notes, wait) })
}

async function renameNotebook(parts: RenameParts, change: NameChange, wait: Wait): Renaming {
  const { index } = parts.links
  await index.read()
  const moves = [...index.names.notes()].flatMap((note) => {
    const notebook = note.folder === '' ? '' : renamedName(note.folder, change, isSameName)
    if (notebook === note.folder) return []
    const isLinked = index.sourcesOf([note]).size > 0
    // Leaving out the others keeps the rename of a notebook without links one entry in the log.
    return isLinked || index.get(note.id)?.text?.links.length ? { id: note.id, notebook } : []
  })
  if (moves.length === 0) return parts.renames.rename(change, wait)
  let notes: readonly NoteId[] = []
  const write = async () => {
    const renamed = await parts.renames.rename(change, saved)
    if (renamed.ok) notes = renamed.value.notes
    return renamed
  }
  const moved = await parts.links.renames.change(moves, { write, moved: moves[0]?.id })
  if (!moved.ok) return moved
  return ok({ notes, index: await appliedAt(parts, [...notes, ...moved.value.updated], wait) })
}

/** A log index up to which the group has the rename and these notes' edits; null: not within the wait. */
async function appliedAt(
  parts: RenameParts,
  ids: readonly NoteId[],
  wait: Wait,
): Promise<number | null> {
  const { renames, conditions, documents, machine } = parts
  const isApplied = () => !renames.isRenaming && ids.every((id) => documents.pending(id) === null)
  return (await conditions.until(isApplied, wait.ms)) ? machine.index : null
}
