import { ListFilter, Regex, Search, X } from 'lucide-react'
import { type KeyboardEvent, type Ref, useRef } from 'react'
import { t } from '../../../src-shared/i18n/translate.ts'
import { queryLengthMax } from '../../../src-shared/notes/query.ts'
import { titleOf } from '../../notes/browse.ts'
import { useBrowse } from '../../notes/browse-store.ts'
import { IconButton } from '../../ui/button.tsx'
import { keysWaitFor } from '../../ui/held-keys/held-keys.ts'
import { MenuButton } from '../../ui/menu-button.tsx'
import { createService } from '../../ui/service.ts'
import { useStore } from '../../ui/store.ts'
import { isTouch } from '../../ui/touch.ts'
import { useOpenPage } from './file-hits.tsx'
import { operatorLabels } from './search-completion.ts'
import { useSearchCompletion } from './use-search-completion.tsx'

const [useSearchField, provideSearchField] = createService<Ref<HTMLInputElement>>()

export { provideSearchField }

export function SearchField() {
  const field = useSearchField()
  const browse = useBrowse()
  const { query, isRegex, problem, filter } = useStore(browse)
  const label =
    filter.kind === 'all'
      ? t('Search all notes')
      : t('Search all notes, starting in “{place}”', { place: titleOf(filter) })
  const box = useRef<HTMLDivElement>(null)
  const input = () => box.current?.querySelector('input') ?? null
  const completion = useSearchCompletion(input)
  const openPage = useOpenPage()
  const openFirstResult = async (isArrow: boolean): Promise<boolean> => {
    // Users often press Enter before the results arrive. Wait for them, and one frame for the list to render.
    await browse.answer()
    await new Promise(requestAnimationFrame)
    const find = (selector: string) =>
      box.current?.parentElement?.querySelector<HTMLElement>(selector)
    find('[role="listbox"]:not(.suggestions), .other-files button')?.focus()
    const row = find('.note-row')
    const [file] = browse.get().found.unlinkedFiles ?? []
    if (row) row.click()
    // After an arrow key the next keys go on through the results.
    else if (file !== undefined) openPage(file, 'here', !isArrow)
    return true
  }
  const begin = (start: string, asRegex = isRegex): void => {
    browse.search(start, asRegex)
    completion.offerAt(start.length)
    // The button is replaced, and a menu gives the focus back to it when it closes.
    requestAnimationFrame(() => input()?.focus())
  }
  const keys = (event: KeyboardEvent): void => {
    if (completion.takesKey(event)) return
    if (event.key === 'Escape' && query !== '') {
      event.preventDefault()
      browse.search('')
    } else if (event.key === 'Enter' && isTouch()) {
      // The keyboard's Search key puts the keyboard away, to show the results.
      input()?.blur()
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
        placeholder={isRegex ? t('Regular expression') : t('Search')}
        maxLength={queryLengthMax}
        aria-label={label}
        aria-invalid={problem !== null}
        {...completion.fieldProps}
        value={query}
        spellCheck={false}
        onChange={({ target }) => {
          browse.search(target.value)
          completion.offerAt(target.selectionEnd)
        }}
        onKeyDown={keys}
        onFocus={browse.prepare}
      />
      <IconButton
        className="search-regex"
        label={t('Use a regular expression')}
        pressed={isRegex}
        onClick={() => begin(query, !isRegex)}
      >
        <Regex size={15} aria-hidden />
      </IconButton>
      {query === '' ? (
        <SearchOptions onChoose={(start) => begin(start, false)} />
      ) : (
        <IconButton label={t('Clear search')} onClick={() => begin('')}>
          <X size={14} aria-hidden />
        </IconButton>
      )}
      {completion.list}
    </div>
  )
}

const examples: Readonly<Record<string, string>> = { '[': '[key:value]', 'line:(': 'line:(a b)' }

/** In the empty search field: what can be typed there. */
function SearchOptions({ onChoose }: { readonly onChoose: (start: string) => void }) {
  const items = () =>
    (['title:', 'tag:', 'notebook:', '[', 'line:(', 'task-todo:'] as const).map((start) => ({
      label: start === '[' ? t('With a property') : t(operatorLabels[start]),
      keys: examples[start] ?? start,
      run: () => onChoose(start),
    }))
  return (
    <MenuButton label={t('Filters')} items={items}>
      <ListFilter size={14} aria-hidden />
    </MenuButton>
  )
}
