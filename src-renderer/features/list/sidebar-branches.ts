/** Which notebooks and tags are expanded in this device's sidebar. All start collapsed. */
import { foldName } from '../../../src-shared/notes/scope.ts'
import type { Filter } from '../../notes/browse.ts'
import type { NameFollower } from '../../notes/name-changes.ts'
import { type TreeRow, visibleRows } from '../../notes/sidebar-tree.ts'
import { escapeBidi } from '../../ui/bidi.ts'
import { type Readable, useStore } from '../../ui/store.ts'
import { createStoredList } from '../../ui/stored.ts'
import { isPinned, type Pin } from './sidebar-pins.ts'

type Kind = Pin['kind']

const expandedRows = createStoredList('quire.expanded', (value) => typeof value === 'string')

function keyOf(kind: Kind, path: string): string {
  return `${kind}:${foldName(path)}`
}

function expand(keys: readonly string[]): void {
  const added = keys.filter((key) => !expandedRows.get().includes(key))
  if (added.length > 0) expandedRows.set([...expandedRows.get(), ...added])
}

export function collapseAll(): void {
  expandedRows.set([])
}

/** Brings the row of a newly chosen list into sight. What is pinned is in sight already. */
export function revealChosenRows(browse: Readable<{ readonly filter: Filter }>): void {
  let { filter } = browse.get()
  browse.subscribe(() => {
    if (browse.get().filter === filter) return
    filter = browse.get().filter
    if (filter.kind !== 'notebook' && filter.kind !== 'tag') return
    const { kind } = filter
    const path = filter.kind === 'tag' ? filter.tag : filter.notebook
    if (isPinned({ kind, path })) return
    expand([...path.matchAll(/\//g)].map(({ index }) => keyOf(kind, path.slice(0, index))))
  })
}

/** A renamed or moved row stays expanded. */
export const followBranches: NameFollower = (kind, renamed) => {
  const before = expandedRows.get()
  const prefix = keyOf(kind, '')
  const after = before.map((key) =>
    key.startsWith(prefix) ? keyOf(kind, renamed(key.slice(prefix.length))) : key,
  )
  expandedRows.set([...new Set(after)])
  return () => expand(before.filter((key) => !after.includes(key)))
}

/** Turns a tree into its visible rows. */
export function useBranches(kind: Kind, rows: readonly TreeRow[]) {
  const expanded = useStore(expandedRows)
  return visibleRows(rows, (path) => !expanded.includes(keyOf(kind, path))).map((row) => {
    const { path, name, depth, notes: number, isOpen } = row
    const key = keyOf(kind, path)
    const toggle = () =>
      isOpen ? expandedRows.set(expanded.filter((each) => each !== key)) : expand([key])
    const branch = isOpen === null ? undefined : { isOpen, toggle }
    return { path, label: escapeBidi(path), name: escapeBidi(name), depth, number, branch }
  })
}
