/** The one completion menu. Sources register themselves through language data. */
import {
  acceptCompletion,
  autocompletion,
  type Completion,
  type CompletionContext,
  completionKeymap,
  completionStatus,
  currentCompletions,
  moveCompletionSelection,
  setSelectedCompletion,
} from '@codemirror/autocomplete'
import { type Extension, Prec } from '@codemirror/state'
import { type Command, EditorView, keymap } from '@codemirror/view'
import type { LucideIcon } from 'lucide-react'
import { flushSync } from 'react-dom'
import { createRoot } from 'react-dom/client'
import './completion.css'

export interface IconCompletion extends Completion {
  readonly icon?: LucideIcon
  /** What was typed may be ordinary text, so the menu opens with nothing selected, and Enter stays a line break. */
  readonly isGuess?: boolean
}

/**
 * For every source that answers later: each key then cancels its query and starts another. Otherwise, after an outdated query that
 * found nothing, CodeMirror would not ask again until the next key.
 */
export function askAgainOnChange(context: CompletionContext): void {
  context.addEventListener('abort', () => undefined, { onDocChange: true })
}

const drawn = new Map<LucideIcon, Node>()

function iconOf({ icon: Icon }: IconCompletion): Node | null {
  if (Icon === undefined) return null
  if (!drawn.has(Icon)) {
    const host = document.createElement('span')
    const root = createRoot(host)
    flushSync(() => root.render(<Icon size={16} aria-hidden />))
    drawn.set(Icon, host.firstChild?.cloneNode(true) ?? host)
    root.unmount()
  }
  return drawn.get(Icon)?.cloneNode(true) ?? null
}

const acceptSelectedOrFirst: Command = (view) =>
  acceptCompletion(view) || (moveCompletionSelection(true)(view) && acceptCompletion(view))

export const completion: Extension = [
  autocompletion({
    defaultKeymap: false,
    icons: false,
    activateOnTypingDelay: 30,
    interactionDelay: 0,
    maxRenderedOptions: 50,
    addToOptions: [{ render: iconOf, position: 20 }],
  }),
  // CodeMirror's Option keys for macOS are left out: an Italian keyboard types ` with Option.
  Prec.highest(keymap.of(completionKeymap.filter(({ mac }) => !mac?.startsWith('Alt-')))),
  // Whatever scrolls must be able to take the focus.
  EditorView.updateListener.of(({ view, state, startState }) => {
    if (completionStatus(state) === null) return
    view.dom.querySelector('.cm-tooltip-autocomplete > ul')?.setAttribute('tabindex', '0')
    const options: readonly IconCompletion[] = currentCompletions(state)
    if (options[0]?.isGuess && options !== currentCompletions(startState))
      view.dispatch({ effects: setSelectedCompletion(-1) })
  }),
  Prec.highest(keymap.of([{ key: 'Tab', run: acceptSelectedOrFirst }])),
]
