import { Archive, Book, Diff, Hash, type LucideIcon, NotebookText, Pin, Trash2 } from 'lucide-react'
import { useMemo, useState } from 'react'
import { t } from '../../../../src-shared/i18n/translate.ts'
import type { PastSummary } from '../../../../src-shared/ipc/past.ts'
import { foldName } from '../../../../src-shared/notes/scope.ts'
import {
  countsOfNotes,
  type Filter,
  notebookRows,
  sameFilter,
  tagRowsOf,
  titleOf,
} from '../../../notes/browse.ts'
import { SidebarRow, type SidebarRowProps } from '../../../notes/sidebar-row.tsx'
import { SidebarSection } from '../../../notes/sidebar-section.tsx'
import { type TreeRow, visibleRows } from '../../../notes/sidebar-tree.ts'
import { escapeBidi } from '../../../ui/bidi.ts'

/** Which notes of the moment are listed. */
export type PastFilter = Filter | { readonly kind: 'changed' }

export function titleOfPast(filter: PastFilter): string {
  return filter.kind === 'changed' ? t('Changed since') : titleOf(filter)
}

interface PastSidebarProps {
  readonly notes: readonly PastSummary[]
  readonly changed: number
  readonly filter: PastFilter
  readonly onFilter: (filter: PastFilter) => void
}

/** The sidebar of "Go back in time": the lists, notebooks and tags as they were at the chosen moment. */
export function PastSidebar({ notes, changed, filter, onFilter }: PastSidebarProps) {
  const { counts, notebooks, tags } = useMemo(() => {
    const all = countsOfNotes(notes)
    return { counts: all, notebooks: notebookRows(all, []), tags: tagRowsOf(all) }
  }, [notes])
  const [expanded, setExpanded] = useState<readonly string[]>([])
  const row = (
    to: PastFilter,
    icon: LucideIcon,
    number: number,
    more?: Partial<SidebarRowProps>,
  ) => (
    <SidebarRow
      key={JSON.stringify(to)}
      label={titleOfPast(to)}
      icon={icon}
      number={number}
      isCurrent={
        to.kind === 'changed' || filter.kind === 'changed'
          ? to.kind === filter.kind
          : sameFilter(to, filter)
      }
      onShow={() => onFilter(to)}
      {...more}
    />
  )
  const tree = (rows: readonly TreeRow[], icon: LucideIcon, filterOf: (path: string) => Filter) => {
    const keyOf = (path: string): string => JSON.stringify(filterOf(foldName(path)))
    const visible = visibleRows(rows, (path) => !expanded.includes(keyOf(path)))
    return visible.map(({ path, name, depth, notes: count, isOpen }) => {
      const key = keyOf(path)
      const toggle = (): void =>
        setExpanded(isOpen ? expanded.filter((each) => each !== key) : [...expanded, key])
      const branch = isOpen === null ? undefined : { isOpen, toggle }
      return row(filterOf(path), icon, count, { name: escapeBidi(name), depth, branch })
    })
  }
  return (
    <nav className="past-sidebar" aria-label={t('Notebooks and tags of that time')}>
      <ul>
        {row({ kind: 'all' }, NotebookText, counts.all)}
        {row({ kind: 'changed' }, Diff, changed)}
        {counts.pinned === 0 ? null : row({ kind: 'pinned' }, Pin, counts.pinned)}
        {counts.archive === 0 ? null : row({ kind: 'archive' }, Archive, counts.archive)}
        {row({ kind: 'trash' }, Trash2, counts.trash)}
      </ul>
      {notebooks.length === 0 ? null : (
        <SidebarSection id="notebooks" label={t('Notebooks')}>
          {tree(notebooks, Book, (notebook) => ({ kind: 'notebook', notebook }))}
        </SidebarSection>
      )}
      {tags.length === 0 ? null : (
        <SidebarSection id="tags" label={t('Tags')}>
          {tree(tags, Hash, (tag) => ({ kind: 'tag', tag }))}
        </SidebarSection>
      )}
    </nav>
  )
}
