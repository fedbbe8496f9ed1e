/**
 * Find and Replace with a regular expression. CodeMirror would run it on the window's thread, so its query only holds what was
 * typed and matches nothing. The matches come from a worker, and are used only for the text and the query that they were made for.
 */
import { getSearchQuery, SearchQuery, searchPanelOpen, setSearchQuery } from '@codemirror/search'
import { EditorState, type Extension, Prec, StateEffect, StateField } from '@codemirror/state'
import {
  type Command,
  Decoration,
  type DecorationSet,
  EditorView,
  keymap,
  ViewPlugin,
  type ViewUpdate,
} from '@codemirror/view'
import type { Span } from '../../../src-shared/markdown/span.ts'
import type { PatternMatch, PatternResult } from './pattern-matches.ts'
import { createPatternRunner } from './pattern-runner.ts'
import { replaceCounted } from './replaced-count.ts'

export const setPatternMode = StateEffect.define<boolean>()

const patternMode = StateField.define<boolean>({
  create: () => false,
  update: (isOn, { effects }) => effects.findLast((each) => each.is(setPatternMode))?.value ?? isOn,
})

export function isPatternMode(state: EditorState): boolean {
  return state.field(patternMode)
}

const never = (): boolean => false

/** Also for the query that CodeMirror makes of the selection when Find opens. Vim's own search is left alone. */
const muting = EditorState.transactionFilter.of((transaction) => {
  const query = transaction.effects.findLast((each) => each.is(setSearchQuery))?.value
  if (query === undefined || query.regexp) return transaction
  const { search, replace, caseSensitive, wholeWord } = query
  const test = isPatternMode(transaction.state) ? { test: never } : {}
  const muted = new SearchQuery({
    search,
    replace,
    caseSensitive,
    wholeWord,
    literal: true,
    ...test,
  })
  return [transaction, { effects: setSearchQuery.of(muted) }]
})

function isSearching(state: EditorState): boolean {
  return isPatternMode(state) && getSearchQuery(state).search !== ''
}

type Action = (view: EditorView, matches: readonly PatternMatch[]) => void

const matchMark = Decoration.mark({ class: 'cm-searchMatch' })
const selectedMark = Decoration.mark({ class: 'cm-searchMatch cm-searchMatch-selected' })

class Matcher {
  /** Null while the worker has not answered for this text and query. */
  result: PatternResult | null = null
  decorations: DecorationSet = Decoration.none
  readonly #view: EditorView
  readonly #runner = createPatternRunner()
  #waiting: Action[] = []

  constructor(view: EditorView) {
    this.#view = view
    this.#search()
  }

  update({ state, startState, docChanged, changes }: ViewUpdate): void {
    const isOtherQuery = getSearchQuery(state) !== getSearchQuery(startState)
    const isToggled = searchPanelOpen(state) !== searchPanelOpen(startState)
    // A replacement must not be made with a query that was typed after the click.
    if (isOtherQuery || isToggled) this.#waiting = []
    if (docChanged || isOtherQuery || isToggled) this.#search()
    if (!isSearching(state) || !searchPanelOpen(state)) this.decorations = Decoration.none
    else this.decorations = this.result === null ? this.decorations.map(changes) : this.#marks()
  }

  /** Runs the action when the matches are known, and after the actions before it. */
  request(action: Action): void {
    this.#waiting.push(action)
    if (this.result !== null) this.#act()
    else if (!searchPanelOpen(this.#view.state)) this.#search()
  }

  destroy(): void {
    this.#runner.stop()
  }

  #search(): void {
    const { state } = this.#view
    this.result = null
    if (!isSearching(state) || (!searchPanelOpen(state) && this.#waiting.length === 0)) {
      this.#runner.stop()
      return
    }
    const {
      search: pattern,
      replace: replacement,
      caseSensitive,
      wholeWord,
    } = getSearchQuery(state)
    const text = state.doc.toString()
    this.#runner.run({ text, pattern, replacement, caseSensitive, wholeWord }, (result) => {
      this.result = result
      this.#act()
      this.#view.dispatch({})
    })
  }

  #act(): void {
    // An action that changes the text outdates the result.
    while (this.result !== null && this.#waiting.length > 0) {
      this.#waiting.shift()?.(this.#view, this.result.kind === 'matches' ? this.result.matches : [])
    }
  }

  #marks(): DecorationSet {
    const { viewport, state } = this.#view
    const matches = this.result?.kind === 'matches' ? this.result.matches : []
    return Decoration.set(
      matches
        .filter(({ from, to }) => from < to && to > viewport.from && from < viewport.to)
        .map((match) =>
          (isSelected(state, match) ? selectedMark : matchMark).range(match.from, match.to),
        ),
    )
  }
}

const matcher = ViewPlugin.fromClass(Matcher, { decorations: ({ decorations }) => decorations })

export function patternResultOf(view: EditorView): PatternResult | null {
  return view.plugin(matcher)?.result ?? null
}

export function isSelected({ selection: { main } }: EditorState, { from, to }: Span): boolean {
  return main.from === from && main.to === to
}

function select(view: EditorView, match: Span | undefined): void {
  if (match === undefined) return
  view.dispatch({
    selection: { anchor: match.from, head: match.to },
    effects: EditorView.scrollIntoView(match.from, { yMargin: 80 }),
    userEvent: 'select.search',
  })
}

/** The command does not apply unless Find has a pattern. */
function withMatches(action: Action): Command {
  return (view) => {
    if (!isSearching(view.state)) return false
    view.plugin(matcher)?.request(action)
    return true
  }
}

/** Selects the first match from the start of the selection on. */
export const nearestPatternMatch = withMatches((view, matches) =>
  select(view, matches.find(({ from }) => from >= view.state.selection.main.from) ?? matches[0]),
)

export const nextPatternMatch = withMatches((view, matches) => {
  const { state } = view
  const next = matches.find(
    (match) => match.from >= state.selection.main.to && !isSelected(state, match),
  )
  select(view, next ?? matches[0])
})

export const previousPatternMatch = withMatches((view, matches) =>
  select(
    view,
    matches.findLast(({ from }) => from < view.state.selection.main.from) ?? matches.at(-1),
  ),
)

/** Replaces the selected match, and goes to the next. */
export const replacePatternMatch = withMatches((view, matches) => {
  const { state } = view
  if (state.readOnly) return
  const at = matches.findIndex((match) => isSelected(state, match))
  const match = matches[at]
  const next = matches[(at + 1) % matches.length]
  if (match === undefined || next === undefined) {
    nextPatternMatch(view)
    return
  }
  const changes = state.changes(match)
  view.dispatch({ changes, userEvent: 'input.replace' })
  // A filter may have refused or extended the edit.
  if (next === match || view.state.doc.length !== changes.newLength) return
  select(view, {
    from: changes.mapPos(next.from, 1),
    to: changes.mapPos(next.to, next.from < next.to ? -1 : 1),
  })
})

export const replaceAllPatternMatches = withMatches((view, matches) => {
  if (view.state.readOnly) return
  replaceCounted(view, matches.length, () =>
    view.dispatch({ changes: matches, userEvent: 'input.replace.all' }),
  )
})

const keys = ['F3', 'Mod-g'].map((key) => ({
  key,
  run: nextPatternMatch,
  shift: previousPatternMatch,
  scope: 'editor search-panel',
}))

export const patternSearch: Extension = [patternMode, muting, matcher, Prec.high(keymap.of(keys))]
