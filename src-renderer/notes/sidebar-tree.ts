/** Which rows of the notebook and tag trees are visible, and where a dragged notebook may go. */
import { foldName, isInNotebook, isSameName } from '../../src-shared/notes/scope.ts'

export interface TreeRow {
  readonly path: string
  /** The last segment of the path. */
  readonly name: string
  readonly depth: number
  /** Includes the notes of nested rows. */
  readonly notes: number
}

export interface VisibleRow extends TreeRow {
  /** Null: nothing is nested in it. */
  readonly isOpen: boolean | null
}

/** `rows` are in tree order. `isCollapsed` gets a case-folded path. */
export function visibleRows(
  rows: readonly TreeRow[],
  isCollapsed: (path: string) => boolean,
): readonly VisibleRow[] {
  const visible: VisibleRow[] = []
  let hiddenBelow = Number.POSITIVE_INFINITY
  for (const [at, row] of rows.entries()) {
    if (row.depth > hiddenBelow) continue
    const hasChildren = (rows[at + 1]?.depth ?? 0) > row.depth
    const isOpen = hasChildren ? !isCollapsed(foldName(row.path)) : null
    hiddenBelow = isOpen === false ? row.depth : Number.POSITIVE_INFINITY
    visible.push({ ...row, isOpen })
  }
  return visible
}

/** The path of a notebook after a move into `parent` (null: the top level). Null if it is there already, or would contain itself. */
export function movedPath(notebook: string, parent: string | null): string | null {
  if (isInNotebook(parent, notebook)) return null
  const name = notebook.slice(notebook.lastIndexOf('/') + 1)
  const path = parent === null ? name : `${parent}/${name}`
  return isSameName(path, notebook) ? null : path
}

/** Without the spaces around its slashes, which an imported name may have. */
export function tightPath(path: string): string {
  return path
    .split('/')
    .map((part) => part.trim())
    .join('/')
}
