/** The completion menu follows the keys with a delay, which a fast typist or a busy machine outruns. */
import {
  CompletionContext,
  type CompletionResult,
  type CompletionSource,
  closeCompletion,
  completionStatus,
} from '@codemirror/autocomplete'
import { type Extension, Prec } from '@codemirror/state'
import { type EditorView, keymap, runScopeHandlers } from '@codemirror/view'
import { runWhen } from '../ui/held-keys/held-keys.ts'
import type { IconCompletion } from './completion.tsx'

/** Enter and Tab take the first option of `source` before the menu shows it. Later keys wait for a source that answers later. */
export function acceptingEarly(source: CompletionSource): Extension {
  const keys = ['Enter', 'Tab'].map((key) => ({
    key,
    run: (view: EditorView) => accept(view, source, key),
  }))
  return Prec.highest(keymap.of(keys))
}

function accept(view: EditorView, source: CompletionSource, key: string): boolean {
  if (completionStatus(view.state) !== 'pending') return false
  const context = new CompletionContext(view.state, view.state.selection.main.head, false)
  const answer = source(context)
  if (!(answer instanceof Promise)) return takeFirst(view, context, answer)
  let found: CompletionResult | null | undefined
  void answer
    .then((result) => {
      found = result
    })
    .finally(() => {
      found ??= null
    })
  closeCompletion(view)
  runWhen(
    () => found !== undefined,
    () => {
      if (!takeFirst(view, context, found ?? null))
        runScopeHandlers(view, new KeyboardEvent('keydown', { key }), 'editor')
    },
  )
  return true
}

/** Another device may have changed the text since `asked`, so the typed part is found from the cursor. */
function takeFirst(
  view: EditorView,
  asked: CompletionContext,
  found: CompletionResult | null,
): boolean {
  const first: IconCompletion | undefined = found?.options[0]
  if (found === null || typeof first?.apply !== 'function' || first.isGuess) return false
  const typed = asked.state.sliceDoc(found.from, asked.pos)
  const { head } = view.state.selection.main
  const from = Math.max(0, head - typed.length)
  if (view.state.sliceDoc(from, head) !== typed) return false
  first.apply(view, first, from, head)
  return true
}
