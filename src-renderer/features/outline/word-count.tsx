import type { EditorView, ViewUpdate } from '@codemirror/view'
import { useEffect, useState } from 'react'
import { t } from '../../../src-shared/i18n/translate.ts'
import { whenSettled } from '../../editor/view-updates.ts'
import { type Counts, countDocument, countSelection, type DocumentCounts } from './count-words.ts'
import { useEmbeddedWords } from './use-embedded-words.ts'

function changesCount({ docChanged, selectionSet, state, startState }: ViewUpdate): boolean {
  return (
    docChanged || (selectionSet && !(state.selection.main.empty && startState.selection.main.empty))
  )
}

/** The words of the note, of the selection and with embedded notes, counted when typing pauses. */
export function WordCount({ view }: { readonly view: EditorView }) {
  const [displayed, setDisplayed] = useState<{
    view: EditorView
    all: DocumentCounts
    selected: Counts | null
  }>()
  useEffect(
    () =>
      whenSettled(view, changesCount, async (signal) => {
        const { state } = view
        const all = await countDocument(state.doc, signal)
        const selected = state.selection.main.empty ? null : await countSelection(state, signal)
        if (all !== null && !signal.aborted) setDisplayed({ view, all, selected })
      }),
    [view],
  )
  const embedded = useEmbeddedWords(view, displayed?.view === view ? displayed.all.embeds : [])
  if (displayed?.view !== view) return null
  const { all, selected } = displayed
  const words =
    selected === null
      ? t('{count, plural, one {# word} other {# words}}', { count: all.words })
      : t('{selected, number} of {count, plural, one {# word} other {# words}}', {
          selected: Math.min(selected.words, all.words),
          count: all.words,
        })
  const characters =
    selected === null
      ? t('{count, plural, one {# character} other {# characters}}', { count: all.characters })
      : t('{selected, number} of {count, plural, one {# character} other {# characters}}', {
          selected: Math.min(selected.characters, all.characters),
          count: all.characters,
        })
  return (
    <span className="word-count" title={characters}>
      {embedded === 0 || selected !== null
        ? words
        : t('{count, plural, one {# word} other {# words}}, {total, number} with embedded notes', {
            count: all.words,
            total: all.words + embedded,
          })}
    </span>
  )
}
