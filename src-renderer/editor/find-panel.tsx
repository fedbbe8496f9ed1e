import {
  closeSearchPanel,
  findNext,
  findPrevious,
  getSearchQuery,
  openSearchPanel,
  replaceAll,
  replaceNext,
  SearchQuery,
  search,
  setSearchQuery,
} from '@codemirror/search'
import {
  type EditorState,
  type Extension,
  StateEffect,
  type TransactionSpec,
} from '@codemirror/state'
import { EditorView, type Panel, runScopeHandlers } from '@codemirror/view'
import { CaseSensitive, ChevronDown, ChevronUp, Replace, WholeWord, X } from 'lucide-react'
import type { KeyboardEvent } from 'react'
import { flushSync } from 'react-dom'
import { createRoot } from 'react-dom/client'
import { t } from '../../src-shared/i18n/translate.ts'
import { Button, IconButton } from '../ui/button.tsx'
import { formatShortcut } from '../ui/keys.ts'
import { createStore, type Readable, type Store, useStore } from '../ui/store.ts'
import './find-panel.css'

/** Counting stops here: users do not step through more matches. */
export const countedMatchesMax = 999

/** CodeMirror's search, with a custom panel. */
export const findPanel: Extension = search({ top: true, literal: true, createPanel })

const showReplace = StateEffect.define()

export function openReplace(view: EditorView): void {
  openSearchPanel(view)
  view.dispatch({ effects: showReplace.of(null) })
}

function createPanel(view: EditorView): Panel {
  const dom = document.createElement('div')
  const changes = createStore(0)
  const replacing = createStore(false)
  const root = createRoot(dom)
  // Render synchronously, so that the next keystroke goes into the field and not into the note.
  flushSync(() => root.render(<FindBar {...{ view, changes, replacing }} />))
  return {
    dom,
    top: true,
    mount: () => {
      const field = dom.querySelector<HTMLInputElement>('[main-field]')
      field?.focus()
      field?.select()
    },
    update: ({ transactions }) => {
      if (transactions.some(({ effects }) => effects.some((effect) => effect.is(showReplace))))
        replacing.set(true)
      changes.set(changes.get() + 1)
    },
    // Deferred, because React may be rendering during the editor's update.
    destroy: () => void setTimeout(() => root.unmount()),
  }
}

interface FindBarProps {
  readonly view: EditorView
  readonly changes: Readable<number>
  readonly replacing: Store<boolean>
}

function FindBar({ view, changes, replacing }: FindBarProps) {
  useStore(changes)
  const isReplacing = useStore(replacing)
  const query = getSearchQuery(view.state)
  const isReadOnly = view.state.readOnly
  const change = (part: Partial<ConstructorParameters<typeof SearchQuery>[0]>): void => {
    const next = new SearchQuery({ ...query, ...part, literal: true })
    const revealed = part.replace === undefined ? nearestMatch(view.state, next) : {}
    view.dispatch({ effects: setSearchQuery.of(next) }, revealed)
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
          label={t('Whole words')}
          pressed={query.wholeWord}
          onClick={() => change({ wholeWord: !query.wholeWord })}
        >
          <WholeWord size={18} aria-hidden />
        </IconButton>
        <IconButton
          label={t('Replace')}
          pressed={isReplacing}
          blocked={isReadOnly ? t('This note can’t be edited right now.') : null}
          onClick={() => replacing.set(!isReplacing)}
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

/** Selects the first match from the start of the selection on, so that it stays in place while the query grows. */
function nearestMatch(state: EditorState, query: SearchQuery): TransactionSpec {
  if (!query.valid) return {}
  for (const start of [state.selection.main.from, 0]) {
    const match = query.getCursor(state, start).next()
    if (match.done === true) continue
    const { from, to } = match.value
    const effects = EditorView.scrollIntoView(from, { yMargin: 80 })
    return { selection: { anchor: from, head: to }, effects, userEvent: 'select.search' }
  }
  return {}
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
