import { createRef } from 'react'
import { t } from '../../../src-shared/i18n/translate.ts'
import { nameDialog } from '../../notes/name-dialog.tsx'
import { isSearching } from '../../notes/search-state.ts'
import { focusSoon } from '../../ui/held-keys/focus-soon.ts'
import { createStore } from '../../ui/store.ts'
import type { Feature } from '../../workspace/feature.tsx'
import type { Services } from '../../workspace/services.ts'
import { type MenuRequest, provideMenu } from './context-menu.tsx'
import { followMovedPins } from './moved-pins.ts'
import { followRenames } from './rename-feed.ts'
import { followRenamedNotes } from './renamed-notes.ts'
import { notebookRenamer } from './renamed-search.ts'
import { createSavedSearches, provideSearches, searchNameLengthMax } from './saved-searches.ts'
import { provideSearchField } from './search-field.tsx'
import { collapseAll, followBranches, revealChosenRows } from './sidebar-branches.ts'
import { SidebarEntriesDialog } from './sidebar-entries.tsx'
import { followPins } from './sidebar-pins.ts'
import { createThumbnails, provideThumbnails } from './thumbnail.tsx'
import { compactRows } from './virtual-rows.ts'

export function listFeature({
  bridge,
  browse,
  notices,
  layout,
  dialogs,
  organize,
  status,
  store,
}: Services): Feature {
  const searches = createSavedSearches(browse, notices)
  organize.onRename((what, renamed, change) => {
    if (change?.what !== 'notebook') return searches.follow(what, renamed)
    const notebooks = Array.from(store.get().byId.values(), ({ notebook }) => notebook ?? '')
    return searches.follow(what, notebookRenamer(change, notebooks))
  })
  organize.onRename(followPins)
  organize.onRename(followBranches)
  revealChosenRows(browse)
  followMovedPins(store)
  // First, because a restoration renames a note while a search still has the notebook that it leaves.
  followRenamedNotes(store, searches)
  followRenames({ bridge, status, store, browse, organize })
  const field = createRef<HTMLInputElement>()
  const show = (kind: 'all' | 'pinned' | 'archive' | 'trash') => (): void => {
    browse.show({ kind })
    layout.showNotes('list')
  }
  const nameSearch = (): void => {
    const old = searches.active()
    const dialog = nameDialog({
      title: old === undefined ? t('Save this search') : t('Rename this saved search'),
      label: t('Name'),
      name: old?.name ?? browse.get().query.trim().slice(0, searchNameLengthMax),
      confirmLabel: old === undefined ? 'save' : 'rename',
      clean: (typed) => typed.trim(),
      validate: ({ length }) =>
        length > searchNameLengthMax
          ? t('Use {max, number} characters or fewer.', { max: searchNameLengthMax })
          : null,
      done: searches.save,
    })
    dialogs.open(dialog)
  }
  const unlessSearching = (): string | null =>
    isSearching(browse.get()) ? null : t('Type a search first.')
  const unlessSaved = (): string | null =>
    searches.active() ? null : t('Select a saved search in the sidebar first.')
  return {
    providers: [
      provideSearches(searches),
      provideMenu(createStore<MenuRequest | null>(null)),
      provideSearchField(field),
      provideThumbnails(createThumbnails(bridge)),
    ],
    commands: {
      'show.all': show('all'),
      'show.pinned': show('pinned'),
      'show.archive': show('archive'),
      'show.trash': show('trash'),
      'sort.edited': () => browse.sortBy('edited'),
      'sort.created': () => browse.sortBy('created'),
      'sort.title': () => browse.sortBy('title'),
      'sort.relevance': { run: () => browse.sortBy('relevance'), disabledReason: unlessSearching },
      'sort.reverse': {
        run: browse.reverse,
        disabledReason: () =>
          isSearching(browse.get()) && browse.get().searchSort === 'relevance'
            ? t('Sort by date or title first.')
            : null,
      },
      'search.regex': () => browse.search(browse.get().query, !browse.get().isRegex),
      'view.compact': () => compactRows.set(!compactRows.get()),
      'sidebar.collapse': collapseAll,
      'sidebar.customize': () => dialogs.open(SidebarEntriesDialog),
      'find.all': () => {
        show('all')()
        focusSoon(() => {
          field.current?.select()
          return field.current
        })
      },
      'search.save': {
        run: nameSearch,
        disabledReason: () => {
          if (browse.get().query.trim() === '') return t('Type a search first.')
          return searches.active() === undefined ? null : t('This search is already saved.')
        },
      },
      'search.rename': { run: nameSearch, disabledReason: unlessSaved },
      'search.remove': { run: searches.remove, disabledReason: unlessSaved },
    },
  }
}
