import { Archive, Book, GitMerge, Hash, NotebookText, Pin, Search, Trash2 } from 'lucide-react'
import { type MouseEvent, useRef, useState } from 'react'
import type { NoteId } from '../../../src-shared/basics/ids.ts'
import { t } from '../../../src-shared/i18n/translate.ts'
import { validateNotebook } from '../../../src-shared/notes/fields.ts'
import { isSameName } from '../../../src-shared/notes/scope.ts'
import { useCommands } from '../../commands/commands.ts'
import {
  type Filter,
  notebookRows,
  sameFilter,
  sidebarCountsOf,
  tagRowsOf,
} from '../../notes/browse.ts'
import { useBrowse } from '../../notes/browse-store.ts'
import { draggedNotes, isNotes } from '../../notes/drag-out.ts'
import { useNoteStore } from '../../notes/notes-store.ts'
import { type Destination, useOrganize } from '../../notes/organize.ts'
import { type DropTarget, SidebarRow, type SidebarRowProps } from '../../notes/sidebar-row.tsx'
import { SidebarSection } from '../../notes/sidebar-section.tsx'
import { movedPath, type TreeRow } from '../../notes/sidebar-tree.ts'
import { useNotices } from '../../ui/announce.ts'
import { escapeBidi } from '../../ui/bidi.ts'
import { classes } from '../../ui/button.tsx'
import { useSelected, useStore } from '../../ui/store.ts'
import { isTouch } from '../../ui/touch.ts'
import { useLayout } from '../../workspace/layout-store.ts'
import { useTrash } from '../../workspace/trash.ts'
import { useMenu } from './context-menu.tsx'
import { useSearches } from './saved-searches.ts'
import { collapseAll, useBranches } from './sidebar-branches.ts'
import { hiddenEntries, useHideItems } from './sidebar-entries.tsx'
import { SidebarPages, useCurrentPageRow } from './sidebar-pages.tsx'
import { filterOf, pins } from './sidebar-pins.ts'
import './sidebar-nav.css'

const notebookType = 'application/x-quire-notebook'
/** With more saved searches, notebooks and tags than this, a low window draws the rows closer together. */
const roomyRowsMax = 12

/**
 * The sidebar's one column: fixed entries, pins, saved searches, notebooks and tags. Most are drop targets for notes.
 * One row is highlighted: the list's filter, or the open page.
 */
export function SidebarNav() {
  const layout = useLayout()
  const isCovered = useStore(layout).screen !== 'notes'
  const pageRow = useCurrentPageRow()
  const isElsewhere = isCovered || pageRow !== undefined
  const onChosen = () => layout.showNotes('list')
  const browse = useBrowse()
  const menu = useMenu()
  const organize = useOrganize()
  const searches = useSearches()
  const { run } = useCommands()
  const { filter } = useStore(browse)
  const store = useNoteStore()
  const phase = useSelected(store, (state) => state.phase)
  const counts = useSelected(store, ({ byId }) => sidebarCountsOf(byId))
  const notebooks = notebookRows(counts, useStore(organize.empty))
  const tags = tagRowsOf(counts)
  const saved = useStore(searches)
  const hidden = useStore(hiddenEntries)
  const hideItems = useHideItems()
  const pinned = useStore(pins).flatMap(({ kind, path }) => {
    const row = (kind === 'tag' ? tags : notebooks).find((each) => isSameName(each.path, path))
    return row === undefined ? [] : { ...row, kind }
  })
  /** What is pinned has two rows. The one in the tree is highlighted only if it was chosen there. */
  const [chosenInTree, setChosenInTree] = useState<Filter | null>(null)
  const isPinCurrent =
    chosenInTree !== filter && pinned.some((pin) => sameFilter(filterOf(pin), filter))
  const isCrowded = saved.length + notebooks.length + counts.tags.length > roomyRowsMax
  const activeSearch = searches.active()
  const notebookBranches = useBranches('notebook', notebooks)
  const tagBranches = useBranches('tag', tags)
  const { onDrag, into } = useNotebookDrag(notebooks)
  const item = (to: Filter, more: Omit<SidebarRowProps, 'onShow'>, isPin = false) => {
    if (hidden.includes(to.kind)) return null
    const show = (): void => {
      if (activeSearch !== undefined) browse.search('', false)
      setChosenInTree(isPin ? null : to)
      browse.show(to)
    }
    const isShown = !isElsewhere && activeSearch === undefined && sameFilter(filter, to)
    return (
      <SidebarRow
        key={`${to.kind} ${more.label}`}
        {...more}
        isCurrent={isShown && isPin === isPinCurrent}
        onShow={() => {
          show()
          onChosen()
        }}
        onMenu={(x, y) => {
          if (to.kind !== 'notebook' && to.kind !== 'tag' && to.kind !== 'trash')
            return showEntryMenu(to.kind, x, y)
          show()
          menu.set({ about: to.kind, more: hideItems(to.kind), x, y })
        }}
        onRename={() => {
          if (to.kind !== 'notebook' && to.kind !== 'tag') return
          show()
          run(`${to.kind}.rename`)
        }}
      />
    )
  }
  const showEntryMenu = (id: string, x: number, y: number): void =>
    menu.set({ about: 'sidebar', more: hideItems(id), x, y })
  const showMenuBesideRows = (event: MouseEvent): void => {
    if (event.defaultPrevented) return
    event.preventDefault()
    menu.set({ about: 'sidebar', x: event.clientX, y: event.clientY })
  }
  const trash = useTrash()
  const bringTo = (place: Destination): DropTarget => forNotes((ids) => organize.bring(ids, place))
  const toArchive = forNotes((ids) =>
    ids.some((id) => store.get().byId.get(id)?.trashed)
      ? organize.bring(ids, { kind: 'archive' })
      : trash.archive(ids),
  )
  const toTrash = forNotes(trash.trashAll)
  const ofNotebook = (path: string) => ({
    icon: Book,
    target: either(into(path), bringTo({ kind: 'notebook', notebook: path })),
  })
  const ofTag = (path: string) => ({
    icon: Hash,
    target: forNotes((ids) => organize.tag(ids, path)),
  })
  return (
    <nav
      className={classes('sidebar-nav', isCrowded && 'is-crowded')}
      aria-label={t('Notes')}
      onContextMenu={showMenuBesideRows}
    >
      <ul>
        {item(
          { kind: 'all' },
          {
            label: t('All notes'),
            icon: NotebookText,
            number: counts.all,
            target: bringTo({ kind: 'all' }),
          },
        )}
        {item(
          { kind: 'pinned' },
          {
            label: t('Pinned'),
            icon: Pin,
            number: counts.pinned,
            target: bringTo({ kind: 'pinned' }),
          },
        )}
        <SidebarPages
          current={isCovered ? undefined : pageRow}
          hidden={hidden}
          onMenu={showEntryMenu}
        />
        {item(
          { kind: 'archive' },
          { label: t('Archive'), icon: Archive, number: counts.archive, target: toArchive },
        )}
        {item(
          { kind: 'trash' },
          { label: t('Trash'), icon: Trash2, number: counts.trash, target: toTrash },
        )}
        {counts.review === 0 && filter.kind !== 'review'
          ? null
          : item(
              { kind: 'review' },
              { label: t('Conflicts'), icon: GitMerge, number: counts.review },
            )}
      </ul>
      {pinned.length === 0 ? null : (
        <SidebarSection id="pins" label={t('Pinned notebooks and tags')}>
          {pinned.map((pin) => {
            const { kind, path, name, notes } = pin
            const row = { label: escapeBidi(path), name: escapeBidi(name), number: notes }
            const more = kind === 'tag' ? ofTag(path) : ofNotebook(path)
            return item(filterOf(pin), { ...row, ...more }, true)
          })}
        </SidebarSection>
      )}
      {saved.length === 0 ? null : (
        <SidebarSection id="searches" label={t('Saved searches')}>
          {saved.map((search) => (
            <SidebarRow
              key={JSON.stringify([search.name, search.query, search.isRegex, search.filter])}
              label={escapeBidi(search.query)}
              name={escapeBidi(search.name)}
              icon={Search}
              isCurrent={!isElsewhere && search === activeSearch}
              onShow={() => {
                searches.show(search)
                onChosen()
              }}
              onMenu={(x, y) => {
                searches.show(search)
                menu.set({ about: 'search', x, y })
              }}
              onRename={() => {
                searches.show(search)
                run('search.rename')
              }}
            />
          ))}
        </SidebarSection>
      )}
      <SidebarSection
        id="notebooks"
        label={t('Notebooks')}
        target={into(null)}
        onCollapseAll={
          notebookBranches.some(({ branch }) => branch?.isOpen) ? collapseAll : undefined
        }
        add={{ label: t('Add a notebook'), run: () => run('notebook.new') }}
        emptyText={phase === 'loading' ? null : t('No notebooks yet')}
      >
        {notebookBranches.map(({ path, ...row }) => {
          const more = { ...row, ...ofNotebook(path), onDrag: isTouch() ? undefined : onDrag(path) }
          return item({ kind: 'notebook', notebook: path }, more)
        })}
      </SidebarSection>
      {counts.tags.length === 0 ? null : (
        <SidebarSection
          id="tags"
          label={t('Tags')}
          onCollapseAll={tagBranches.some(({ branch }) => branch?.isOpen) ? collapseAll : undefined}
        >
          {tagBranches.map(({ path, ...row }) =>
            item({ kind: 'tag', tag: path }, { ...row, ...ofTag(path) }),
          )}
        </SidebarSection>
      )}
    </nav>
  )
}

function useNotebookDrag(notebooks: readonly TreeRow[]) {
  const organize = useOrganize()
  const notices = useNotices()
  /** The data of a drag cannot be read before the drop. */
  const dragged = useRef('')
  const onDrag = (path: string) => (data: DataTransfer) => {
    dragged.current = path
    data.effectAllowed = 'move'
    data.setData(notebookType, path)
  }
  const into = (parent: string | null): DropTarget => ({
    accepts: ({ types }) =>
      types.includes(notebookType) && movedPath(dragged.current, parent) !== null,
    drop: (data) => {
      const from = data.getData(notebookType)
      const to = movedPath(from, parent)
      if (to === null) return
      const isTaken = notebooks.some(({ path }) => isSameName(path, to))
      if (isTaken)
        return notices.notify(
          t('Couldn’t move the notebook. “{name}” already exists.', { name: to }),
        )
      if (validateNotebook(to) !== null)
        return notices.notify(t('Couldn’t move the notebook. Its full name would be too long.'))
      void organize.renameNotebook(from, to)
    },
  })
  return { onDrag, into }
}

function forNotes(action: (ids: readonly NoteId[]) => Promise<void>): DropTarget {
  return { accepts: isNotes, drop: (data) => void action(draggedNotes(data)) }
}

function either(one: DropTarget, other: DropTarget): DropTarget {
  return {
    accepts: (data) => one.accepts(data) || other.accepts(data),
    drop: (data) => (one.accepts(data) ? one : other).drop(data),
  }
}
