/** Remembers on this device what is folded in each note. A note that has changed elsewhere opens unfolded. */
import { foldEffect, foldedRanges } from '@codemirror/language'
import type { EditorState } from '@codemirror/state'
import type { Span } from '../../../src-shared/markdown/span.ts'
import { noteOf } from '../../session/note-of.ts'
import { storedArray, tryToStore } from '../../ui/storage.ts'
import { reachesInto } from '../hidden/hidden-text.ts'
import { scopedPlugin } from '../scoped-plugin.ts'

interface Remembered {
  readonly note: string
  /** Of the text that the folds were in. */
  readonly length: number
  readonly folds: readonly Span[]
}

const key = 'quire.folds'
/** The notes that were folded longest ago are forgotten. */
const notesMax = 100
const foldsMax = 200

function readAll(): readonly Remembered[] {
  const all = storedArray(localStorage, key) as readonly Remembered[]
  return all.filter((each) => Array.isArray(each?.folds))
}

function remember(state: EditorState): void {
  const note = noteOf(state)
  if (note === null) return
  const folds: Span[] = []
  foldedRanges(state).between(0, state.doc.length, (from, to) => void folds.push({ from, to }))
  const entry = {
    note,
    length: state.doc.length,
    folds: folds.sort((a, b) => a.from - b.from).slice(0, foldsMax),
  }
  const others = readAll().filter((each) => each.note !== note)
  const all = folds.length === 0 ? others : [entry, ...others]
  tryToStore(localStorage, key, JSON.stringify(all.slice(0, notesMax)))
}

function rememberedFolds(state: EditorState): readonly Span[] {
  const { doc, selection } = state
  const entry = readAll().find(
    ({ note, length }) => note === noteOf(state) && length === doc.length,
  )
  const isLineEnd = (at: number) =>
    at <= doc.length && /^[\r\n]?$/.test(doc.sliceString(at, at + 1))
  const hidesCursor = (fold: Span) => reachesInto(selection.main, fold)
  return entry?.folds.filter((f) => isLineEnd(f.from) && isLineEnd(f.to) && !hidesCursor(f)) ?? []
}

export const foldMemory = scopedPlugin((view, signal) => {
  queueMicrotask(() => {
    if (signal.aborted || foldedRanges(view.state).size > 0) return
    const folds = rememberedFolds(view.state)
    if (folds.length > 0) view.dispatch({ effects: folds.map((fold) => foldEffect.of(fold)) })
  })
  const leave = (): void => {
    if (foldedRanges(view.state).size > 0) remember(view.state)
  }
  addEventListener('pagehide', leave, { signal })
  signal.addEventListener('abort', leave)
  return {
    update: ({ state, startState }) => {
      if (foldedRanges(state).size !== foldedRanges(startState).size) remember(state)
    },
  }
})
