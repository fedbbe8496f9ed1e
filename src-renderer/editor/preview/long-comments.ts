/**
 * Draws what follows from comments in other blocks: it dims those that the grammar does not see, and the footnotes that only comments
 * cite. Finding them reads the whole note, so a key only moves the ranges, and they are found again when the typing pauses.
 */
import { forceParsing, syntaxTree } from '@codemirror/language'
import {
  type EditorState,
  type Extension,
  StateEffect,
  StateField,
  type Transaction,
} from '@codemirror/state'
import { Decoration, type DecorationSet, EditorView } from '@codemirror/view'
import { footnotesOfComments } from '../../../src-shared/markdown/comments/citations.ts'
import { commentOpening, commentsIn } from '../../../src-shared/markdown/comments/signs.ts'
import { scopedPlugin } from '../scoped-plugin.ts'
import { modeOf } from './mode.ts'

const pauseMs = 250
/** The rest of a long note is parsed in steps of this length. */
const parseMsMax = 10

const dimmed = Decoration.mark({ class: 'md-comment' })
const hiddenLines = Decoration.replace({ block: true })
const hiddenText = Decoration.replace({})

interface Found {
  /** The long comments, and the footnotes of all comments. */
  readonly dimmed: DecorationSet
  /** The footnotes of those comments that the reading view hides. Empty in the other modes. */
  readonly hidden: DecorationSet
  readonly isStale: boolean
}

/** The value of a note without an opening sign. It lasts until one is typed, and costs nothing. */
const nothing: Found = { dimmed: Decoration.none, hidden: Decoration.none, isStale: false }

function find(state: EditorState): Found {
  const { doc } = state
  const tree = syntaxTree(state)
  const text = doc.toString()
  if (!commentOpening.test(text)) return nothing
  if (!isParsed(state)) return { ...nothing, isStale: true }
  // In a note that is shown as plain text, code cannot be told from prose.
  const comments = tree.topNode.firstChild === null ? [] : commentsIn(text, tree)
  const long = comments.filter(({ isLong }) => isLong)
  const faint = [...long, ...footnotesOfComments(text, tree, comments)]
  const unseen = modeOf(state) === 'reading' ? comments.filter(({ isLong }) => !isLong) : []
  const hidden = footnotesOfComments(text, tree, unseen).map(({ from, to, isTopLevel }) =>
    isTopLevel
      ? hiddenLines.range(doc.lineAt(from).from, doc.lineAt(to).to)
      : hiddenText.range(from, to),
  )
  return {
    dimmed: Decoration.set(
      faint.map(({ from, to }) => dimmed.range(from, to)),
      true,
    ),
    hidden: Decoration.set(hidden),
    isStale: false,
  }
}

function isParsed(state: EditorState): boolean {
  return syntaxTree(state).length >= state.doc.length
}

function makesSign({ changes, newDoc }: Transaction): boolean {
  const reach = '<!--'.length
  let isMade = false
  changes.iterChangedRanges((_fromA, _toA, from, to) => {
    isMade ||= commentOpening.test(newDoc.sliceString(Math.max(0, from - reach), to + reach))
  })
  return isMade
}

const paused = StateEffect.define<null>()

const found = StateField.define<Found>({
  create: find,
  update: (before, transaction) => {
    const { startState, state, changes, docChanged, effects } = transaction
    if (before === nothing && !makesSign(transaction)) return before
    if (!before.isStale && !docChanged && modeOf(state) === modeOf(startState)) return before
    const isReading = modeOf(state) === 'reading'
    const isDue = (isReading && !docChanged) || effects.some((effect) => effect.is(paused))
    if (isDue && isParsed(state)) return find(state)
    const hidden = isReading ? before.hidden.map(changes) : Decoration.none
    return { dimmed: before.dimmed.map(changes), hidden, isStale: true }
  },
  provide: (field) => [
    EditorView.decorations.from(field, (value) => value.dimmed),
    EditorView.decorations.from(field, (value) => value.hidden),
  ],
})

const findAfterPause = scopedPlugin((view, signal) => {
  let timer: ReturnType<typeof setTimeout> | undefined
  const wait = (): void => {
    clearTimeout(timer)
    if (view.state.field(found).isStale) timer = setTimeout(refresh, pauseMs)
  }
  const refresh = (): void => {
    // A change of the DOM around an input method's text would end its composition.
    const isReady =
      !view.compositionStarted && forceParsing(view, view.state.doc.length, parseMsMax)
    if (isReady) view.dispatch({ effects: paused.of(null) })
    wait()
  }
  signal.addEventListener('abort', () => clearTimeout(timer))
  wait()
  return { update: ({ transactions }) => transactions.length > 0 && wait() }
})

export const longComments: Extension = [found, findAfterPause]
