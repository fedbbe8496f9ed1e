/** The empty states of the list. */

import { translateText } from '../../../src-shared/i18n/fields.ts'
import { t } from '../../../src-shared/i18n/translate.ts'
import { unknownOperator } from '../../../src-shared/notes/query.ts'
import { useCall } from '../../bridge/use-call.ts'
import { useCommands } from '../../commands/commands.ts'
import { attachmentFilter } from '../../notes/attachment-filter.ts'
import { type Filter, titleOf } from '../../notes/browse.ts'
import { type BrowseState, useBrowse } from '../../notes/browse-store.ts'
import { isSearching, soughtIn } from '../../notes/search-state.ts'
import { escapeBidi } from '../../ui/bidi.ts'
import { Button } from '../../ui/button.tsx'
import { useStore } from '../../ui/store.ts'
import { isTouch } from '../../ui/touch.ts'
import './file-hits.css'
import { PictureOffer } from './picture-search.tsx'

export function EmptyList() {
  const browse = useBrowse()
  const { has } = useCommands()
  const state = useStore(browse)
  const { filter, query, isRegex, problem, resultQuery, found } = state
  const isSearch = isSearching(state)
  if (problem !== null)
    return (
      <div className="note-list-empty" role="status">
        <p>{translateText(problem)}</p>
      </div>
    )
  if (isSearch && soughtIn(state) !== resultQuery)
    return <div className="note-list-empty" role="status" />
  if (isSearch && found.unlinkedFiles?.length) return null
  const [head, more] = isSearch ? foundNothing(state) : emptyMessage(filter)
  const offersMore = isSearch && !isRegex && found.elsewhere === 0
  const inSlashes = /^\/(.+)\/$/.exec(query.trim())?.[1]
  return (
    <div className="note-list-empty" role="status">
      <p className="note-list-empty-title">{head}</p>
      <p>{more}</p>
      {offersMore && inSlashes !== undefined ? (
        <Button variant="quiet" onClick={() => browse.search(inSlashes, true)}>
          {t('Search as a regular expression')}
        </Button>
      ) : null}
      {offersMore ? <SearchSuggestion key={resultQuery} /> : null}
      {offersMore ? <FindDeletedButton /> : null}
      {offersMore && has('pictures.open') ? <PictureOffer /> : null}
      {offersMore ? <UnsearchablePdfs count={found.unsearchableFiles ?? 0} /> : null}
    </div>
  )
}

function foundNothing({
  query: typed,
  isRegex,
  filter,
  found,
}: BrowseState): readonly [string, string] {
  // The sentence has quotes of its own.
  const query = typed.trim().replace(/^"([^"]+)"$/, '$1')
  if (!found.isComplete) {
    return [
      t('No results yet for “{query}”', { query }),
      t('The search took too long. Try a more specific search.'),
    ]
  }
  if (found.elsewhere > 0) {
    return [
      t('No results for “{query}” in “{place}”', { query, place: titleOf(filter) }),
      t('Other notes match your search.'),
    ]
  }
  if (isRegex) {
    return [
      t('No results for “{query}”', { query }),
      t('This was searched as a regular expression, in titles and texts.'),
    ]
  }
  const operator = unknownOperator(typed.trim())
  if (operator !== null) {
    return [
      t('No results for “{query}”', { query }),
      t('“{operator}” isn’t a search operator in Quire, so it was searched as text.', { operator }),
    ]
  }
  return [
    t('No results for “{query}”', { query }),
    filter.kind === 'trash'
      ? t('Check the spelling or try other words.')
      : t('Check the spelling or try other words. Notes in Trash aren’t searched.'),
  ]
}

function emptyMessage(filter: Filter): readonly [string, string] {
  const byTouch = (): string => t('Tap the pen to write one.')
  switch (filter.kind) {
    case 'all':
      return [
        t('No notes yet'),
        isTouch() ? byTouch() : t('Create a note, or drop files here to import them.'),
      ]
    case 'pinned':
      return [t('No pinned notes'), t('Pin a note to keep it at the top of the list.')]
    case 'archive':
      return [
        t('No archived notes'),
        t('Archived notes leave your lists, but search and links still find them.'),
      ]
    case 'trash':
      return [t('Trash is empty'), t('Deleted notes stay here until you empty Trash.')]
    case 'review':
      return [t('No conflicts'), t('Notes with conflicting edits from two devices appear here.')]
    case 'notebook':
      return [
        t('No notes in “{notebook}”', { notebook: escapeBidi(filter.notebook) }),
        isTouch() ? byTouch() : t('Create a note, or drag notes to this notebook.'),
      ]
    case 'tag':
      return [
        t('No notes tagged “{tag}”', { tag: escapeBidi(filter.tag) }),
        t('Add tags above a note’s title.'),
      ]
  }
}

/** After a search without results, offers to search the deleted text. */
function FindDeletedButton() {
  const { has, run, labelOf } = useCommands()
  if (!has('find.deleted')) return null
  return (
    <p className="note-list-empty-action">
      <Button onClick={() => run('find.deleted')}>{labelOf('find.deleted')}</Button>
    </p>
  )
}

/** Under a search without results: the nearest one that has some. */
function SearchSuggestion() {
  const browse = useBrowse()
  const { resultQuery: query, filter: within } = useStore(browse)
  const { data: near } = useCall('notes/suggest', { query, within, dataNotes: true, forms: true })
  return near === null ? null : (
    <Button variant="quiet" onClick={() => browse.search(near)}>
      {t('Did you mean “{query}”?', { query: near })}
    </Button>
  )
}

/** After a search that found nothing: the words may be in a scan or an encrypted PDF. */
function UnsearchablePdfs({ count }: { readonly count: number }) {
  const { run } = useCommands()
  if (count === 0) return null
  const show = (): void => {
    attachmentFilter.set({ choice: 'unsearchable', query: '' })
    run('files.list')
  }
  return (
    <div className="unsearchable-pdfs">
      <p>
        {t('{count, plural, one {# PDF isn’t} other {# PDFs aren’t}} fully searchable.', { count })}
      </p>
      <Button onClick={show}>{t('Show in Attachments')}</Button>
    </div>
  )
}
