import { type Extension, Prec } from '@codemirror/state'
import { redrawOnRecurrence } from '../task-checking.ts'
import { blockBuilder } from './block-builder.ts'
import { blockEntry } from './block-entry.ts'
import { calloutFolds } from './callouts.ts'
import { construct } from './construct.ts'
import { constructs } from './constructs.ts'
import { firstParse } from './first-parse.ts'
import { following } from './following.ts'
import { footnoteHover } from './footnotes.ts'
import { inlineBuilder } from './inline-builder.ts'
import { lineEdges } from './line-edges.ts'
import { mediaKeys } from './media.ts'
import { modes } from './mode.ts'
import { modeSwitch } from './mode-switch.ts'
import { revealing } from './revealing.ts'
import { tokenClasses } from './token-classes.ts'

/** Draws Markdown as a page. It only decorates: showing a note never changes its text. */
export function livePreview(): Extension {
  return [
    modes(),
    revealing,
    constructs.map((each) => construct.of(each)),
    redrawOnRecurrence,
    calloutFolds,
    blockBuilder,
    inlineBuilder,
    lineEdges,
    firstParse,
    tokenClasses,
    footnoteHover,
    Prec.high([modeSwitch, following, mediaKeys]),
    blockEntry,
  ]
}
