import {
  closeSearchPanel,
  findNext,
  findPrevious,
  getSearchQuery,
  openSearchPanel,
  replaceNext,
  SearchQuery,
  search,
  searchPanelOpen,
  setSearchQuery,
} from '@codemirror/search'
import {
  type EditorSelection,
  type EditorState,
  type Extension,
  StateEffect,
  type TransactionSpec,
} from '@codemirror/state'
import { type Command, EditorView, type Panel, runScopeHandlers } from '@codemirror/view'
import { CaseSensitive, ChevronDown, ChevronUp, Regex, Replace, WholeWord, X } from 'lucide-react'
import { type KeyboardEvent, useRef } from 'react'
import { flushSync } from 'react-dom'
import { createRoot } from 'react-dom/client'
import { t } from '../../../src-shared/i18n/translate.ts'
import { Button, IconButton } from '../../ui/button.tsx'
import { formatShortcut } from '../../ui/keys.ts'
import { pagePanels, useClosedByBack } from '../../ui/overlays.ts'
import { createStore, type Readable, type Store, useStore } from '../../ui/store.ts'
import { matchCountLabel, patternProblem } from './find-status.ts'
import {
  isPatternMode,
  nearestPatternMatch,
  nextPatternMatch,
  patternSearch,
  previousPatternMatch,
  replaceAllPatternMatches,
  replacePatternMatch,
  setPatternMode,
} from './pattern-search.ts'
import { replaceAllCounted, replacedCount } from './replaced-count.ts'
import './find-panel.css'

/** CodeMirror's search, with a custom panel. */
export const findPanel: Extension = [
  search({ top: true, literal: true, createPanel }),
  patternSearch,
  replacedCount,
]

const next: Command = (view) => nextPatternMatch(view) || findNext(view)
const previous: Command = (view) => previousPatternMatch(view) || findPrevious(view)
const replaceOne: Command = (view) => replacePatternMatch(view) || replaceNext(view)
const replaceEvery: Command = (view) => replaceAllPatternMatches(view) || replaceAllCounted(view)

const showReplace = StateEffect.define()

/** The focus goes to "Replace with" once Find has something to look for. */
export function openReplace(view: EditorView): void {
  const hasQuery = searchPanelOpen(view.state) && getSearchQuery(view.state).search !== ''
  if (!hasQuery || view.state.readOnly) openSearchPanel(view)
  flushSync(() => view.dispatch({ effects: showReplace.of(null) }))
  if (hasQuery) focusReplacement(view)
}

function focusReplacement(view: EditorView): void {
  const field = view.dom.querySelector<HTMLInputElement>('.find-replacement')
  field?.focus()
  field?.select()
}

function createPanel(view: EditorView): Panel {
  const dom = document.createElement('div')
  const changes = createStore(0)
  const replacing = createStore(false)
  const root = createRoot(dom)
  // Render synchronously, so that the next keystroke goes into the field and not into the note.
  flushSync(() => root.render(<FindBar view={view} changes={changes} replacing={replacing} />))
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
  useClosedByBack(() => closeSearchPanel(view), true, pagePanels)
  const isReplacing = useStore(replacing)
  const query = getSearchQuery(view.state)
  const isReadOnly = view.state.readOnly
  const isPattern = isPatternMode(view.state)
  const problem = patternProblem(view)
  /** Where typing the query has taken the selection. Any edit or move makes another one. */
  const jump = useRef<Record<'from' | 'to', EditorSelection>>(null)
  /** Since the query was last edited. */
  const hasReplaced = useRef(false)
  const runReplace = (command: Command): void => {
    hasReplaced.current = true
    command(view)
  }
  const change = (
    part: Partial<ConstructorParameters<typeof SearchQuery>[0]>,
    asPattern = isPattern,
  ): void => {
    hasReplaced.current = false
    const { search, replace, caseSensitive, wholeWord } = query
    const changed = new SearchQuery({
      search,
      replace,
      caseSensitive,
      wholeWord,
      ...part,
      literal: true,
    })
    const isSought = part.replace === undefined
    const { selection } = view.state
    const start = jump.current?.to === selection ? jump.current.from : selection
    // What only the start of the query has matched does not stay selected, to be typed over.
    const back = start === selection ? {} : { selection: start, scrollIntoView: true }
    const revealed = isSought && !asPattern ? (nearestMatch(view.state, changed) ?? back) : {}
    view.dispatch({ effects: [setPatternMode.of(asPattern), setSearchQuery.of(changed)] }, revealed)
    jump.current = { from: start, to: view.state.selection }
    if (isSought) nearestPatternMatch(view)
  }
  const keys = (event: KeyboardEvent): void => {
    // A field has its own undo. On a button, or after replacing, those keys are meant for the note.
    const isUndo =
      (event.target instanceof HTMLButtonElement || hasReplaced.current) &&
      (event.ctrlKey || event.metaKey) &&
      /^[yz]$/i.test(event.key)
    if (runScopeHandlers(view, event.nativeEvent, isUndo ? 'editor' : 'search-panel'))
      event.preventDefault()
  }
  const find = (event: KeyboardEvent): void => {
    if (event.key === 'Tab' && !event.shiftKey && isReplacing && !isReadOnly) {
      event.preventDefault()
      focusReplacement(view)
    }
    if (event.key !== 'Enter') return
    event.preventDefault()
    if (event.shiftKey) previous(view)
    else next(view)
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
          aria-invalid={problem !== null}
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
          onClick={() => previous(view)}
        >
          <ChevronUp size={17} aria-hidden />
        </IconButton>
        <IconButton
          label={t('Next match')}
          keys={formatShortcut('Enter')}
          onClick={() => next(view)}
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
          label={t('Regular expression')}
          pressed={isPattern}
          onClick={() => change({}, !isPattern)}
        >
          <Regex size={16} aria-hidden />
        </IconButton>
        <IconButton
          label={t('Replace')}
          pressed={isReplacing}
          blocked={isReadOnly ? t('This note can’t be edited right now.') : null}
          onClick={() => {
            flushSync(() => replacing.set(!isReplacing))
            focusReplacement(view)
          }}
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
      {problem === null ? null : (
        <p className="find-problem" role="alert">
          {problem}
        </p>
      )}
      {isReplacing && !isReadOnly ? (
        <div className="find-line">
          <input
            className="find-field find-replacement"
            aria-label={t('Replace with')}
            placeholder={t('Replace with')}
            value={query.replace}
            spellCheck={false}
            onChange={(event) => change({ replace: event.target.value })}
          />
          <Button onClick={() => runReplace(replaceOne)}>{t('Replace')}</Button>
          <Button onClick={() => runReplace(replaceEvery)}>{t('Replace all')}</Button>
        </div>
      ) : null}
    </search>
  )
}

/** Selects the first match from the start of the selection on, so that it stays in place while the query grows. */
function nearestMatch(state: EditorState, query: SearchQuery): TransactionSpec | null {
  if (!query.valid) return null
  for (const start of [state.selection.main.from, 0]) {
    const match = query.getCursor(state, start).next()
    if (match.done === true) continue
    const { from, to } = match.value
    const effects = EditorView.scrollIntoView(from, { yMargin: 80 })
    return { selection: { anchor: from, head: to }, effects, userEvent: 'select.search' }
  }
  return null
}
