/**
 * Finds the renames of notebooks and tags that Go back in time, or its undo, has taken back. A restoration logs no rename, so the
 * window goes by its result: a renamed notebook or tag has lost its last note, and notes have left it for a name that it had before.
 */
import type { NoteSummary } from '../../../src-shared/ipc/contract.ts'
import type { NameChange } from '../../../src-shared/notes/replicated/renaming.ts'
import { hasName, isInNotebook } from '../../../src-shared/notes/scope.ts'
import { renamer } from '../../notes/name-changes.ts'
import type { NotesById } from '../../notes/note-map.ts'
import type { Readable } from '../../ui/store.ts'
import { changesBetween, movePauseMs, namesOf } from './note-changes.ts'

/** `known`: the latest renames, oldest first. Null while this window makes one, which its own action follows and can undo. */
export function watchRevertedRenames(
  notes: Readable<{ readonly byId: NotesById }>,
  known: () => readonly NameChange[] | null,
  onReverted: (change: NameChange) => void,
): void {
  /** An undo takes these back in turn. */
  const reverted: NameChange[] = []
  /** The notes that have just left each new name, as they were before. */
  const leavers = new Map<string, readonly NoteSummary[]>()
  let lastLeftAt = 0
  let seen = notes.get().byId
  notes.subscribe(() => {
    const { byId } = notes.get()
    const logged = known()
    const renames = logged === null ? [] : [...logged, ...reverted]
    const changes = renames.length === 0 ? [] : changesBetween(seen, byId)
    seen = byId
    const refiled = changes.filter(
      ({ before, after }) => before !== undefined && filingOf(before) !== filingOf(after),
    )
    for (const [at, { what, to }] of [...renames.entries()].reverse()) {
      const isIn = (note: NoteSummary | undefined, name: string): boolean =>
        namesOf(note, what).some((each) => isInNotebook(each, name))
      const gone = refiled.flatMap(({ before, after }) =>
        before && isIn(before, to) && !isIn(after, to) ? [before] : [],
      )
      if (gone.length === 0) continue
      if (Date.now() - lastLeftAt > movePauseMs) leavers.clear()
      lastLeftAt = Date.now()
      const key = `${what} ${to}`
      const left = [...(leavers.get(key) ?? []), ...gone]
      leavers.set(key, left)
      if ([...byId.values()].some((note) => isIn(note, to))) continue
      // A notebook that is moved into the one whose name it had is not taken back.
      const isBack = (before: NoteSummary): boolean =>
        namesOf(before, what)
          .filter((name) => isInNotebook(name, to))
          .flatMap((name) => formerNames(renames, what, name))
          .some((name) => hasName(namesOf(byId.get(before.id), what), name))
      const former = formerNames(renames.slice(0, at + 1), what, to).find((name) =>
        left.some((before) => isIn(byId.get(before.id), name) && isBack(before)),
      )
      if (former === undefined) continue
      leavers.delete(key)
      const change = { what, from: to, to: former }
      reverted.push(change)
      onReverted(change)
    }
  })
}

function filingOf(note: NoteSummary | undefined): string {
  return JSON.stringify([namesOf(note, 'notebook'), namesOf(note, 'tag')])
}

/** The latest first. */
function formerNames(
  renames: readonly NameChange[],
  what: NameChange['what'],
  name: string,
): readonly string[] {
  const names: string[] = []
  for (const { from, to } of renames.filter((each) => each.what === what).reverse())
    names.push(renamer({ what, from: to, to: from })(names.at(-1) ?? name))
  return [...new Set(names)]
}
