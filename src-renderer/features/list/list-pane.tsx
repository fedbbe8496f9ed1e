import { BookmarkPlus, Search, SquarePen, Trash2, X } from 'lucide-react'
import { type KeyboardEvent, type Ref, useRef } from 'react'
import { t } from '../../../src-shared/i18n/translate.ts'
import type { SearchResult } from '../../../src-shared/ipc/contract.ts'
import { hasQuery, queryLengthMax } from '../../../src-shared/notes/query.ts'
import { useCommands } from '../../commands/commands.ts'
import { type Filter, sidebarCountsOf, titleOf } from '../../notes/browse.ts'
import { useBrowse } from '../../notes/browse-store.ts'
import { useNoteStore } from '../../notes/notes-store.ts'
import { Button, IconButton } from '../../ui/button.tsx'
import { keysWaitFor } from '../../ui/held-keys/held-keys.ts'
import { createService } from '../../ui/service.ts'
import { useSelected, useStore } from '../../ui/store.ts'
import { isTouch } from '../../ui/touch.ts'
import type { PageProps } from '../../workspace/feature.tsx'
import { isHandheld, useLayout } from '../../workspace/layout-store.ts'
import { OtherFiles, useOpenPage } from './file-hits.tsx'
import { ListMenu } from './list-menu.tsx'
import { NoteList } from './note-list.tsx'
import { useSearches } from './saved-searches.ts'
import { SearchOptions } from './search-options.tsx'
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
        <h2 className="list-title">{titleOf(filter)}</h2>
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
      <OtherFiles />
      <SelectionBar />
    </>
  )
}

const [useSearchField, provideSearchField] = createService<Ref<HTMLInputElement>>()

export { provideSearchField }

function SearchField() {
  const field = useSearchField()
  const browse = useBrowse()
  const { query, filter } = useStore(browse)
  const label =
    filter.kind === 'all'
      ? t('Search all notes')
      : t('Search all notes, starting in “{place}”', { place: titleOf(filter) })
  const box = useRef<HTMLDivElement>(null)
  const openPage = useOpenPage()
  const openFirstResult = async (isArrow: boolean): Promise<boolean> => {
    // Users often press Enter before the results arrive. Wait for them, and one frame for the list to render.
    await browse.answer()
    await new Promise(requestAnimationFrame)
    const find = (selector: string) =>
      box.current?.parentElement?.querySelector<HTMLElement>(selector)
    find('[role="listbox"], .other-files button')?.focus()
    const row = find('.note-row')
    const [file] = browse.get().found.unlinkedFiles ?? []
    if (row) row.click()
    // After an arrow key the next keys go on through the results.
    else if (file !== undefined) openPage(file, 'here', !isArrow)
    return true
  }
  const begin = (start: string): void => {
    browse.search(start)
    // The button is replaced, and a menu gives the focus back to it when it closes.
    requestAnimationFrame(() => box.current?.querySelector('input')?.focus())
  }
  const keys = (event: KeyboardEvent): void => {
    if (event.key === 'Escape' && query !== '') {
      event.preventDefault()
      browse.search('')
    } else if (event.key === 'Enter' && isTouch()) {
      // The keyboard's Search key puts the keyboard away, to show the results.
      box.current?.querySelector('input')?.blur()
    } else if (event.key === 'ArrowDown' || event.key === 'Enter') {
      event.preventDefault()
      keysWaitFor(openFirstResult(event.key === 'ArrowDown'))
    }
  }
  return (
    <div className="search" ref={box}>
      <Search size={15} aria-hidden className="search-icon" />
      <input
        ref={field}
        type="search"
        className="search-field"
        placeholder={t('Search')}
        maxLength={queryLengthMax}
        aria-label={label}
        value={query}
        spellCheck={false}
        onChange={(event) => browse.search(event.target.value)}
        onKeyDown={keys}
        onFocus={browse.prepare}
      />
      {query === '' ? (
        <SearchOptions onChoose={begin} />
      ) : (
        <IconButton label={t('Clear search')} onClick={() => begin('')}>
          <X size={14} aria-hidden />
        </IconButton>
      )}
    </div>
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
  const { run } = useCommands()
  const browse = useBrowse()
  const searches = useSearches()
  const { query, resultQuery, filter, counted } = useStore(browse)
  useStore(searches)
  if (resultQuery === '' || !hasQuery(query)) return null
  const { elsewhere } = counted
  return (
    <div className="search-summary">
      <span role="status">{foundText(counted, filter)}</span>
      {elsewhere === 0 ? null : (
        <Button variant="plain" onClick={() => browse.show({ kind: 'all' })}>
          {t('Show {count, number} more in all notes', { count: elsewhere })}
        </Button>
      )}
      {searches.active() === undefined ? (
        <IconButton label={t('Save this search')} onClick={() => run('search.save')}>
          <BookmarkPlus size={15} aria-hidden />
        </IconButton>
      ) : null}
    </div>
  )
}
