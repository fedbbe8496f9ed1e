import { tooltips } from '@codemirror/view'
import { deferred } from '../../ui/deferred.tsx'
import type { Feature } from '../../workspace/feature.tsx'
import type { KeyboardBarProps } from './keyboard-bar.tsx'

/** Only for touch screens, so that no other window loads the bar. */
export function keyboardBarFeature(attach: KeyboardBarProps['attach']): Feature {
  const KeyboardBar = deferred(async () => (await import('./keyboard-bar.tsx')).KeyboardBar)
  // Suggestions stay within the text's area: below it are the bar and the keyboard.
  const editor = tooltips({ tooltipSpace: ({ scrollDOM }) => scrollDOM.getBoundingClientRect() })
  return { editor, slots: { belowFooter: () => <KeyboardBar attach={attach} /> } }
}
