import { BookmarkPlus, Search, SquarePen, Trash2, X } from 'lucide-react'
import { type KeyboardEvent, type ReactNode, type Ref, useRef } from 'react'
import { t } from '../../../src-shared/i18n/translate.ts'
import type { SearchResult } from '../../../src-shared/ipc/contract.ts'
import { hasQuery, queryLengthMax } from '../../../src-shared/notes/query.ts'
import { type Filter, sidebarCountsOf } from '../../notes/browse.ts'
import { useNotes } from '../../notes/notes.ts'
import { useCommands } from '../../notes/window-context.ts'
import { Button, IconButton } from '../../ui/button.tsx'
import { useSelected, useStore } from '../../ui/store.ts'
import { NoteList, titleOf } from './note-list.tsx'
import { SortButton } from './sort-button.tsx'
import './list-pane.css'

interface ListPaneProps {
  /** Layout buttons shown before the title. */
  readonly before: ReactNode
  readonly searchField: Ref<HTMLInputElement>
  readonly onChosen: () => void
}

/** The middle pane: title, search field and list of notes. */
export function ListPane({ before, searchField, onChosen }: ListPaneProps) {
  const { keysOf } = useCommands()
  const notes = useNotes()
  const { filter } = useStore(notes.browse)
  const hasTrash = useSelected(notes.store, ({ byId }) => sidebarCountsOf(byId).trash > 0)
  return (
    <>
      <header className="pane-bar list-bar">
        {before}
        <h2 className="list-title">{titleOf(filter)}</h2>
        <SortButton />
        <IconButton
          label={t('New note')}
          keys={keysOf('note.new')}
          onClick={() => {
            notes.newNote()
            onChosen()
          }}
        >
          <SquarePen size={17} aria-hidden />
        </IconButton>
      </header>
      <SearchField field={searchField} />
      <FoundWhere />
      {filter.kind === 'trash' && hasTrash ? (
        <div className="list-trash">
          <Button variant="quiet" onClick={() => notes.openDialog.set('empty-trash')}>
            <Trash2 size={14} aria-hidden /> {t('Empty Trash…')}
          </Button>
        </div>
      ) : null}
      <NoteList onChosen={onChosen} />
    </>
  )
}

function SearchField({ field }: { readonly field: Ref<HTMLInputElement> }) {
  const notes = useNotes()
  const { query, filter } = useStore(notes.browse)
  const label =
    filter.kind === 'all'
      ? t('Search all notes')
      : t('Search all notes, starting in “{place}”', { place: titleOf(filter) })
  const box = useRef<HTMLDivElement>(null)
  const openFirst = (): void => {
    const list = box.current?.parentElement?.querySelector<HTMLElement>('[role="listbox"]')
    list?.focus()
    list?.querySelector<HTMLElement>('.note-row')?.click()
  }
  const keys = (event: KeyboardEvent): void => {
    if (event.key === 'Escape' && query !== '') {
      event.preventDefault()
      notes.browse.search('')
    } else if (event.key === 'ArrowDown' || event.key === 'Enter') {
      event.preventDefault()
      // Users often press Enter before the results arrive. Wait for them, and one frame for the list to render.
      void notes.browse.answer().then(() => requestAnimationFrame(openFirst))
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
        onChange={(event) => notes.browse.search(event.target.value)}
        onKeyDown={keys}
        onFocus={notes.browse.prepare}
      />
      {query === '' ? null : (
        <IconButton label={t('Clear search')} onClick={() => notes.browse.search('')}>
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
  const notes = useNotes()
  const { query, resultQuery, filter, counted } = useStore(notes.browse)
  useStore(notes.searches)
  if (resultQuery === '' || !hasQuery(query)) return null
  const { elsewhere } = counted
  return (
    <div className="search-summary">
      <span role="status">{foundText(counted, filter)}</span>
      {elsewhere === 0 ? null : (
        <Button variant="plain" onClick={() => notes.browse.show({ kind: 'all' })}>
          {t('Show {count, number} more in all notes', { count: elsewhere })}
        </Button>
      )}
      {notes.searches.active() === undefined ? (
        <IconButton
          label={t('Save this search')}
          onClick={() => notes.openDialog.set('save-search')}
        >
          <BookmarkPlus size={15} aria-hidden />
        </IconButton>
      ) : null}
    </div>
  )
}
