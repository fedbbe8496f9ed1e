/** The one completion menu. Sources register themselves through language data. */
import {
  acceptCompletion,
  autocompletion,
  type Completion,
  completionKeymap,
  completionStatus,
} from '@codemirror/autocomplete'
import { type Extension, Prec } from '@codemirror/state'
import { EditorView, keymap } from '@codemirror/view'
import type { LucideIcon } from 'lucide-react'
import { flushSync } from 'react-dom'
import { createRoot } from 'react-dom/client'
import './completion.css'

export interface IconCompletion extends Completion {
  readonly icon?: LucideIcon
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
  EditorView.updateListener.of(({ view, state }) => {
    if (completionStatus(state) === null) return
    view.dom.querySelector('.cm-tooltip-autocomplete > ul')?.setAttribute('tabindex', '0')
  }),
  Prec.highest(keymap.of([{ key: 'Tab', run: acceptCompletion }])),
]
