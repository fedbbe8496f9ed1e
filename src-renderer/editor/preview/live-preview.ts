import { forceParsing, syntaxHighlighting, syntaxTree } from '@codemirror/language'
import { EditorSelection, type Extension, Prec } from '@codemirror/state'
import { type Command, keymap } from '@codemirror/view'
import { tagHighlighter, tags } from '@lezer/highlight'
import { hiddenIn } from '../hidden/hidden-text.ts'
import { scopedPlugin } from '../scoped-plugin.ts'
import { redrawOnRecurrence } from '../task-checking.ts'
import { blockBuilder } from './block-builder.ts'
import { calloutFolds } from './callouts.ts'
import { construct } from './construct.ts'
import { constructs } from './constructs.ts'
import { following } from './following.ts'
import { footnoteHover } from './footnotes.ts'
import { hiddenSource } from './hidden-source.ts'
import { inlineBuilder } from './inline-builder.ts'
import { lineEdges } from './line-edges.ts'
import { longComments } from './long-comments.ts'
import { mediaKeys } from './media.ts'
import { modes } from './mode.ts'
import { modeSwitch } from './mode-switch.ts'
import { revealing } from './revealing.ts'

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
    longComments,
    hiddenSource,
    lineEdges,
    firstParse,
    tokenClasses,
    footnoteHover,
    Prec.high([modeSwitch, following, mediaKeys]),
    blockEntry,
  ]
}

/** About a screen of text, in UTF-16 units. */
const topLength = 3_000
const parseMsMax = 30

/** The editor gives its first parse 20 ms, which a busy machine can miss. The top of the note would show as source until it is idle. */
const firstParse = scopedPlugin((view, signal) => {
  requestAnimationFrame(() => {
    const to = Math.min(topLength, view.state.doc.length)
    if (!signal.aborted && syntaxTree(view.state).length < to) forceParsing(view, to, parseMsMax)
  })
  return {}
})

/** Classes for Markdown's marks and for the tokens of code. */
const tokenClasses = syntaxHighlighting(
  tagHighlighter([
    { tag: [tags.processingInstruction, tags.contentSeparator, tags.labelName], class: 'md-mark' },
    { tag: tags.url, class: 'md-address' },
    {
      tag: [tags.lineComment, tags.blockComment, tags.docComment, tags.comment],
      class: 'code-comment',
    },
    { tag: [tags.keyword, tags.modifier, tags.operatorKeyword, tags.tagName], class: 'code-word' },
    {
      tag: [tags.string, tags.special(tags.string), tags.regexp, tags.inserted],
      class: 'code-string',
    },
    { tag: [tags.number, tags.bool, tags.null, tags.deleted], class: 'code-number' },
    { tag: [tags.typeName, tags.className, tags.attributeName], class: 'code-type' },
    {
      tag: [
        tags.function(tags.variableName),
        tags.function(tags.propertyName),
        tags.definition(tags.variableName),
      ],
      class: 'code-name',
    },
  ]),
)

function enterBlock(isDown: boolean): Command {
  return (view) => {
    const { main, ranges } = view.state.selection
    if (!main.empty || ranges.length > 1) return false
    const { head } = view.moveVertically(main, isDown)
    const edges: number[] = []
    const [start, end] = isDown ? [main.head, head] : [head, main.head]
    view.state.field(blockBuilder).decorations.between(start, end, (from, to, { spec }) => {
      const isFolded = hiddenIn(view.state, from, from, 'folded').length > 0
      if (spec.hasSource === true && !isFolded) edges.push(isDown ? from : to)
    })
    if (edges.length === 0) return false
    const cursor = EditorSelection.cursor(isDown ? Math.min(...edges) : Math.max(...edges))
    view.dispatch({ selection: cursor, scrollIntoView: true, userEvent: 'select' })
    return true
  }
}

/** CodeMirror's arrow keys jump over replaced lines. These enter their source: its first line from above, its last from below. */
const blockEntry: Extension = keymap.of([
  { key: 'ArrowDown', run: enterBlock(true) },
  { key: 'ArrowUp', run: enterBlock(false) },
])
