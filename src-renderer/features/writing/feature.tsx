import { EditorView, tooltips } from '@codemirror/view'
import { defer } from '../../ui/deferred.tsx'
import type { Feature } from '../../workspace/feature.tsx'
import type { KeyboardBarProps } from './keyboard-bar.tsx'

/** Suggestions stay within the text's area: below it are the bar and the keyboard. */
const aboveBar = tooltips({ tooltipSpace: ({ scrollDOM }) => scrollDOM.getBoundingClientRect() })

/** A tapped suggestion replaces the word that the keyboard is composing, and the browser then never reports its end. */
export const endsReplacedWord = EditorView.updateListener.of(({ view, transactions }) => {
  if (view.compositionStarted && transactions.some((each) => each.isUserEvent('input.complete')))
    view.contentDOM.dispatchEvent(new CompositionEvent('compositionend', { bubbles: true }))
})

/** Only for touch screens, so that no other window loads the bar. */
export function keyboardBarFeature(attach: KeyboardBarProps['attach']): Feature {
  const KeyboardBar = defer(async () => (await import('./keyboard-bar.tsx')).KeyboardBar)
  return {
    editor: [aboveBar, endsReplacedWord],
    slots: { belowFooter: () => <KeyboardBar attach={attach} /> },
  }
}
