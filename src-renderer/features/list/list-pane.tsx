import { BookmarkPlus, Ellipsis, Replace, SquarePen, Trash2 } from 'lucide-react'
import { t } from '../../../src-shared/i18n/translate.ts'
import type { SearchResult } from '../../../src-shared/ipc/contract.ts'
import { useStatusStore } from '../../bridge/status.ts'
import { useCommands } from '../../commands/commands.ts'
import { type Filter, sidebarCountsOf, titleOf } from '../../notes/browse.ts'
import { useBrowse } from '../../notes/browse-store.ts'
import { useNoteStore } from '../../notes/notes-store.ts'
import { isSearching } from '../../notes/search-state.ts'
import { useSelection } from '../../notes/selection.ts'
import { Button, IconButton } from '../../ui/button.tsx'
import { MenuButton } from '../../ui/menu-button.tsx'
import type { MenuItem } from '../../ui/menu-items.ts'
import { useSelected, useStore } from '../../ui/store.ts'
import type { PageProps } from '../../workspace/feature.tsx'
import { isHandheld, useLayout } from '../../workspace/layout-store.ts'
import { useMenuItems } from './context-menu.tsx'
import { OtherFiles } from './file-hits.tsx'
import { NoteList } from './note-list.tsx'
import { PartialHits } from './partial-hits.tsx'
import { useSearches } from './saved-searches.ts'
import { SearchField } from './search-field.tsx'
import { SelectionBar } from './selection-bar.tsx'
import { SortButton } from './sort-button.tsx'
import './list-pane.css'

/** The middle pane: title, search field and list of notes. */
export function ListPane({ before }: Pick<PageProps, 'before'>) {
  const { has, run, button } = useCommands()
  const { filter } = useStore(useBrowse())
  const hasTrash = useSelected(useNoteStore(), ({ byId }) => sidebarCountsOf(byId).trash > 0)
  const isFloating = useSelected(useLayout(), isHandheld)
  const newNote = (
    <IconButton className="new-note" label={t('New note')} {...button('note.new')}>
      <SquarePen size={17} aria-hidden />
    </IconButton>
  )
  return (
    <>
      <header className="pane-bar list-bar">
        {before}
        <h2 className="list-title truncated">{titleOf(filter)}</h2>
        <ListMenu />
        <SortButton />
        {isFloating ? null : newNote}
      </header>
      <SearchField />
      <FoundWhere />
      {filter.kind === 'trash' && hasTrash && has('trash.empty') ? (
        <div className="list-trash">
          <Button variant="quiet" onClick={() => run('trash.empty')}>
            <Trash2 size={14} aria-hidden /> {t('Empty Trash…')}
          </Button>
        </div>
      ) : null}
      <NoteList />
      {isFloating ? <div className="list-corner">{newNote}</div> : null}
      <PartialHits />
      <OtherFiles />
      <IndexingLine />
      <SelectionBar />
    </>
  )
}

function foundText({ total: count, isComplete }: SearchResult, filter: Filter): string {
  if (filter.kind === 'all') {
    return isComplete
      ? t('{count, plural, one {# note} other {# notes}}', { count })
      : t('At least {count, plural, one {# note} other {# notes}}', { count })
  }
  const scope = titleOf(filter)
  return isComplete
    ? t('{count, plural, one {# note} other {# notes}} in “{place}”', { count, place: scope })
    : t('At least {count, plural, one {# note} other {# notes}} in “{place}”', {
        count,
        place: scope,
      })
}

/** Shows the number of hits, and a button for the hits outside the current filter. */
function FoundWhere() {
  const { has, run } = useCommands()
  const browse = useBrowse()
  const searches = useSearches()
  const { query, isRegex, problem, resultQuery, filter, counted } = useStore(browse)
  useStore(searches)
  if (resultQuery === '' || problem !== null || !isSearching({ query, isRegex })) return null
  const { elsewhere } = counted
  return (
    <div className="search-summary">
      <span role="status">{foundText(counted, filter)}</span>
      {elsewhere === 0 ? null : (
        <Button variant="plain" onClick={() => browse.show({ kind: 'all' })}>
          {t('Show {count, number} more in all notes', { count: elsewhere })}
        </Button>
      )}
      {has('find.replace-all') && filter.kind !== 'trash' ? (
        <IconButton label={t('Replace in all notes…')} onClick={() => run('find.replace-all')}>
          <Replace size={15} aria-hidden />
        </IconButton>
      ) : null}
      {searches.active() === undefined ? (
        <IconButton label={t('Save this search')} onClick={() => run('search.save')}>
          <BookmarkPlus size={15} aria-hidden />
        </IconButton>
      ) : null}
    </div>
  )
}

/** Below the list while the device indexes many notes, as after an import or a first sync. */
function IndexingLine() {
  const count = useSelected(useStatusStore(), (status) => status?.unindexedNotes)
  if (count === undefined) return null
  return (
    <p className="indexing-line">
      {t(
        'Catching up on about {count, number} notes. Search is slower for now, and tags are still being collected.',
        { count },
      )}
    </p>
  )
}

/** For touch screens, which have no Ctrl-click and no right click: selecting notes, and the menu of the list's sidebar row. */
function ListMenu() {
  const browse = useBrowse()
  const searches = useSearches()
  const { isSelecting } = useSelection()
  const itemsAbout = useMenuItems()
  const items = (): readonly MenuItem[] => {
    const kind = searches.active() === undefined ? browse.get().filter.kind : 'search'
    const hasMenu = kind === 'notebook' || kind === 'tag' || kind === 'search'
    return [
      { label: t('Select notes'), run: () => isSelecting.set(true) },
      ...(hasMenu ? itemsAbout(kind) : []).map((item, at) =>
        at === 0 ? { ...item, startsGroup: true } : item,
      ),
    ]
  }
  return (
    <span className="list-menu">
      <MenuButton label={t('List actions')} items={items}>
        <Ellipsis size={17} aria-hidden />
      </MenuButton>
    </span>
  )
}
