import type { Extension } from '@codemirror/state'
import { blockBuilder } from './block-builder.ts'
import { inlineBuilder } from './inline-builder.ts'
import { modes } from './mode.ts'
import { revealing } from './revealing.ts'

/** Draws Markdown as a page. It only decorates: showing a note never changes its text. */
export function livePreview(): Extension {
  return [modes(), revealing(), blockBuilder, inlineBuilder()]
}
