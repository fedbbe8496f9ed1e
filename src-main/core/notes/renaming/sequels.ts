/**
 * Of two renames of one name, the first in the log wins. The loser's device may have written new notes, tags, links and queries under
 * its own new name by then. It brings them to the winner by one more ordinary rename, the sequel.
 */
import {
  type NameChange,
  nameAfterRename,
  type Rename,
  unseenRenames,
} from '../../../../src-shared/notes/replicated/renaming.ts'
import { isSameName, isUnderTag } from '../../../../src-shared/notes/scope.ts'
import type { RenameEntry } from './rename-job.ts'

/** `entry` is in `log` now, and `waiting` are this device's later renames. Null: it needs no sequel. */
export function sequelOf(
  entry: RenameEntry,
  log: readonly Rename[],
  waiting: readonly NameChange[],
): NameChange | null {
  const logged = log.find(({ id }) => id === entry.id)
  if (logged === undefined || entry.isMerge === undefined) return null
  const { what, client, index } = logged
  const unseen = unseenRenames(log, client, entry.seen)
  const earlier = unseen.filter((each) => each.index < index)
  // A name that existed before keeps its notes, and goes only where that name itself has gone. A sequel is such a merge too.
  const side = entry.isMerge ? 'to' : 'from'
  const isLost = !isSameName(follow(what, entry[side], earlier), logged[side])
  // Another device has made the same rename and undone it, which sends this device's new notes back.
  const isUndone =
    !isSameName(entry.from, entry.to) && isSameName(follow(what, entry.to, earlier), logged.from)
  if (!isLost && !isUndone) return null
  const from = follow(what, logged.to, waiting)
  const to = follow(what, entry[side], [...unseen, ...waiting])
  return from === to ? null : { what, from, to }
}

/** For each name that these renames have given up, a rename to where it has ended. A later rename of its parent gives it further spellings. */
export function shortcutsOf(renames: readonly NameChange[]): readonly NameChange[] {
  const shortcuts = new Map<string, NameChange>()
  for (const [at, first] of renames.entries()) {
    const { what } = first
    const later = renames.slice(at + 1)
    const to = follow(what, first.to, later)
    const parents = later.filter((each) => !isSameName(each.from, first.from))
    for (const from of [first.from, follow(what, first.from, parents)])
      if (from !== to) shortcuts.set(`${what} ${from}`, { what, from, to })
  }
  return [...shortcuts.values()]
}

/**
 * One device has renamed `a/b` to `a/c`, and another, later in the log, `a` to `x`. That one's texts have `x/b`, which means `x/c`. This
 * gives the renames that are still due.
 */
export function crossingsOf(renames: readonly Rename[]): readonly Rename[] {
  return renames.flatMap((first, at) => {
    const { what, client } = first
    const later = renames.slice(at + 1)
    const isParent = (each: Rename) =>
      each.client !== client &&
      isUnderTag(first.from, each.from) &&
      !isSameName(first.from, each.from)
    const parent = later.findIndex((each) => each.what === what && isParent(each))
    if (parent < 0) return []
    const from = follow(what, first.from, later.slice(parent))
    const to = follow(what, first.to, later)
    return from === to ? [] : { ...first, from, to }
  })
}

function follow(what: NameChange['what'], name: string, renames: readonly NameChange[]): string {
  return renames
    .filter((each) => each.what === what)
    .reduce((before, each) => nameAfterRename(before, each, isSameName), name)
}
