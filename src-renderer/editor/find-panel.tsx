import {
  closeSearchPanel,
  findNext,
  findPrevious,
  getSearchQuery,
  replaceAll,
  replaceNext,
  SearchQuery,
  search,
  setSearchQuery,
} from '@codemirror/search'
import type { Extension } from '@codemirror/state'
import { type EditorView, type Panel, runScopeHandlers } from '@codemirror/view'
import { CaseSensitive, ChevronDown, ChevronUp, Replace, X } from 'lucide-react'
import { type KeyboardEvent, useState } from 'react'
import { flushSync } from 'react-dom'
import { createRoot } from 'react-dom/client'
import { t } from '../../src-shared/i18n/translate.ts'
import { Button, IconButton } from '../ui/button.tsx'
import { formatShortcut } from '../ui/keys.ts'
import { createStore, type Readable, useStore } from '../ui/store.ts'
import './find-panel.css'

/** Counting stops here: users do not step through more matches. */
export const countedMatchesMax = 999

/** CodeMirror's search, with a custom panel. */
export const findPanel: Extension = search({ top: true, literal: true, createPanel })

function createPanel(view: EditorView): Panel {
  const dom = document.createElement('div')
  const changes = createStore(0)
  const root = createRoot(dom)
  // Render synchronously, so that the next keystroke goes into the field and not into the note.
  flushSync(() => root.render(<FindBar view={view} changes={changes} />))
  return {
    dom,
    top: true,
    mount: () => {
      const field = dom.querySelector<HTMLInputElement>('[main-field]')
      field?.focus()
      field?.select()
    },
    update: () => changes.set(changes.get() + 1),
    // Deferred, because React may be rendering during the editor's update.
    destroy: () => void setTimeout(() => root.unmount()),
  }
}

interface FindBarProps {
  readonly view: EditorView
  readonly changes: Readable<number>
}

function FindBar({ view, changes }: FindBarProps) {
  useStore(changes)
  const [isReplacing, setReplacing] = useState(false)
  const query = getSearchQuery(view.state)
  const isReadOnly = view.state.readOnly
  const change = (part: { search?: string; replace?: string; caseSensitive?: boolean }): void => {
    const { search: requested, replace, caseSensitive } = { ...query, ...part }
    const next = new SearchQuery({ search: requested, replace, caseSensitive, literal: true })
    view.dispatch({ effects: setSearchQuery.of(next) })
  }
  const keys = (event: KeyboardEvent): void => {
    if (event.nativeEvent.isComposing) return
    if (runScopeHandlers(view, event.nativeEvent, 'search-panel')) event.preventDefault()
  }
  const find = (event: KeyboardEvent): void => {
    if (event.key !== 'Enter' || event.nativeEvent.isComposing) return
    event.preventDefault()
    if (event.shiftKey) findPrevious(view)
    else findNext(view)
  }
  return (
    <search className="find" onKeyDown={keys}>
      <div className="find-line">
        <input
          className="find-field"
          aria-label={t('Find in this note')}
          placeholder={t('Find')}
          value={query.search}
          spellCheck={false}
          main-field="true"
          onChange={(event) => change({ search: event.target.value })}
          onKeyDown={find}
        />
        <span className="find-count" role="status">
          {matchCountLabel(view, query)}
        </span>
        <IconButton
          label={t('Previous match')}
          keys={formatShortcut('Shift+Enter')}
          onClick={() => findPrevious(view)}
        >
          <ChevronUp size={17} aria-hidden />
        </IconButton>
        <IconButton
          label={t('Next match')}
          keys={formatShortcut('Enter')}
          onClick={() => findNext(view)}
        >
          <ChevronDown size={17} aria-hidden />
        </IconButton>
        <IconButton
          label={t('Match case')}
          pressed={query.caseSensitive}
          onClick={() => change({ caseSensitive: !query.caseSensitive })}
        >
          <CaseSensitive size={18} aria-hidden />
        </IconButton>
        <IconButton
          label={t('Replace')}
          pressed={isReplacing}
          blocked={isReadOnly ? t('This note can’t be edited right now.') : null}
          onClick={() => setReplacing(!isReplacing)}
        >
          <Replace size={16} aria-hidden />
        </IconButton>
        <IconButton
          label={t('Close')}
          keys={formatShortcut('Escape')}
          onClick={() => closeSearchPanel(view)}
        >
          <X size={17} aria-hidden />
        </IconButton>
      </div>
      {isReplacing && !isReadOnly ? (
        <div className="find-line">
          <input
            className="find-field"
            aria-label={t('Replace with')}
            placeholder={t('Replace with')}
            value={query.replace}
            spellCheck={false}
            onChange={(event) => change({ replace: event.target.value })}
          />
          <Button onClick={() => replaceNext(view)}>{t('Replace')}</Button>
          <Button onClick={() => replaceAll(view)}>{t('Replace all')}</Button>
        </div>
      ) : null}
    </search>
  )
}

/** "2 of 5"; without a match at the cursor "5 found". */
function matchCountLabel(view: EditorView, query: SearchQuery): string {
  if (query.search === '' || !query.valid) return ''
  const { from, to } = view.state.selection.main
  let [total, current] = [0, 0]
  const cursor = query.getCursor(view.state)
  for (let match = cursor.next(); match.done !== true; match = cursor.next()) {
    total += 1
    if (match.value.from === from && match.value.to === to) current = total
    if (total > countedMatchesMax) return t('{count}+ matches', { count: countedMatchesMax })
  }
  if (total === 0) return t('No matches')
  return current === 0
    ? t('{count, plural, one {# match} other {# matches}}', { count: total })
    : t('{current} of {total}', { current, total })
}
