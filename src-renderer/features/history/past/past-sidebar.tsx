import { Archive, Book, Diff, Hash, type LucideIcon, NotebookText, Pin, Trash2 } from 'lucide-react'
import { type ReactNode, useMemo } from 'react'
import { t } from '../../../../src-shared/i18n/translate.ts'
import type { PastSummary } from '../../../../src-shared/ipc/past.ts'
import {
  countsOfNotes,
  type Filter,
  notebookRows,
  sameFilter,
  tagRowsOf,
  titleOf,
} from '../../../notes/browse.ts'
import { escapeBidi, formatNumber } from '../../../ui/number-format.ts'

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

/** In CSS pixels. */
const indent = { first: 10, step: 14, max: 80 }

/** The lists, notebooks and tags of the moment. */
export function PastSidebar({ notes, changed, filter, onFilter }: PastSidebarProps) {
  const { counts, notebooks, tags } = useMemo(() => {
    const all = countsOfNotes(notes)
    return { counts: all, notebooks: notebookRows(all, []), tags: tagRowsOf(all) }
  }, [notes])
  const row = (to: PastFilter, Icon: LucideIcon, count: number, name = '', depth = 0) => {
    const isCurrent =
      to.kind === 'changed' || filter.kind === 'changed'
        ? to.kind === filter.kind
        : sameFilter(to, filter)
    return (
      <li key={JSON.stringify(to)}>
        <button
          type="button"
          className="nav-item"
          title={titleOfPast(to)}
          style={{ paddingLeft: Math.min(indent.first + depth * indent.step, indent.max) }}
          aria-current={isCurrent ? 'page' : undefined}
          onClick={() => onFilter(to)}
        >
          <Icon size={15} aria-hidden />
          <span className="nav-item-name">{escapeBidi(name) || titleOfPast(to)}</span>
          <span className="nav-item-count">{count === 0 ? '' : formatNumber(count)}</span>
        </button>
      </li>
    )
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
      <Section title={t('Notebooks')}>
        {notebooks.map(({ path, name, depth, notes: count }) =>
          row({ kind: 'notebook', notebook: path }, Book, count, name, depth),
        )}
      </Section>
      <Section title={t('Tags')}>
        {tags.map(({ path, name, depth, notes: count }) =>
          row({ kind: 'tag', tag: path }, Hash, count, name, depth),
        )}
      </Section>
    </nav>
  )
}

interface SectionProps {
  readonly title: string
  readonly children: readonly ReactNode[]
}

function Section({ title, children }: SectionProps) {
  if (children.length === 0) return null
  return (
    <details open>
      <summary>{title}</summary>
      <ul>{children}</ul>
    </details>
  )
}
