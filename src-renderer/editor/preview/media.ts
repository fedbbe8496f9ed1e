/** Pictures, players and file cards. A cursor beside one leaves it drawn; the arrow keys select it, and Enter shows its source. */

import type { Extension } from '@codemirror/state'
import { type Command, Decoration, Direction, type EditorView, keymap } from '@codemirror/view'
import type { MarkdownLink } from '../../../src-shared/markdown/links.ts'
import { type FoundLink, foundLink } from '../../markdown/file-links.ts'
import { isWithin } from '../formatting/context.ts'
import { fileOf, hasFileEnding, widgetFor } from '../media/embedded-files.ts'
import { isOnWeb } from '../media/web-picture-widget.ts'
import type { InlineDraw } from './construct.ts'
import { mediaSourceAt } from './inline-builder.ts'
import { revealingRanges } from './revealing.ts'

/** Inclusive, or it would not enclose a widget of the same range. */
const selected = Decoration.mark({ class: 'md-selected', inclusive: true })

/** False if the embed is of a note, or of an address that cannot be shown. */
export function drawMedia(link: MarkdownLink, draw: InlineDraw): boolean {
  if (draw.mode === 'source' || (link.isExternal && !isOnWeb(link.path))) return false
  const isPicture = link.kind !== 'wiki' && !/\.md$/i.test(link.path) && link.path !== ''
  const isFile =
    link.isExternal || isPicture || hasFileEnding(link.path) || fileOf(draw.state, link)
  if (isFile) drawFile(foundLink(link), draw)
  return Boolean(isFile)
}

export function drawFile(found: FoundLink, draw: InlineDraw): void {
  const { from, to } = found
  const widget = draw.mode === 'source' ? null : widgetFor(draw.state, found)
  if (widget === null) return
  const ranges = revealingRanges(draw.state)
  const isInside = (at: number) => from < at && at < to
  const isEdited = ranges.some((range) => isInside(range.from) || isInside(range.to))
  const isSource = isEdited || draw.state.doc.lineAt(from).to < to
  if (isSource) draw.mark(from, to, 'md-media-source')
  else if (ranges.some((range) => range.from <= from && range.to >= to)) {
    draw.add(selected, from, to)
  }
  draw.media(from, to, widget, isSource)
}

/** Adds the file's size and buttons behind a link to it. False if the link is to no file. */
export function drawAttachment(link: MarkdownLink, draw: InlineDraw): boolean {
  const file = link.isExternal ? null : fileOf(draw.state, link)
  if (!file) return false
  if (file.isHere && !file.isTrashed && isCitation(link, draw)) return true
  const widget = widgetFor(draw.state, foundLink(link))
  if (widget !== null) draw.widget(link.to, widget)
  return true
}

/** A link to a passage, or to a page from within a quote. */
function isCitation({ heading, from }: MarkdownLink, { state }: InlineDraw): boolean {
  const fragment = `&${heading}`
  if (!fragment.includes('&page=')) return false
  return fragment.includes('&selection=') || isWithin(state, from + 1, /^Blockquote$/)
}

function selectMedia(isForward: (view: EditorView) => boolean): Command {
  return (view) => {
    const { main, ranges } = view.state.selection
    if (!main.empty || ranges.length > 1 || view.state.readOnly) return false
    const media = mediaSourceAt(view, main.head, isForward(view) ? 'start' : 'end')
    if (media === null) return false
    view.dispatch({ selection: { anchor: media.from, head: media.to }, userEvent: 'select' })
    return true
  }
}

const showSource: Command = (view) => {
  const { from, to } = view.state.selection.main
  if (from === to || mediaSourceAt(view, from)?.to !== to) return false
  const closingMarks = view.state.sliceDoc(to - 2, to) === ']]' ? 2 : 1
  view.dispatch({ selection: { anchor: to - closingMarks }, userEvent: 'select' })
  return true
}

function isLeftToRight(view: EditorView): boolean {
  return view.textDirectionAt(view.state.selection.main.head) === Direction.LTR
}

export const mediaKeys: Extension = keymap.of([
  { key: 'ArrowRight', run: selectMedia(isLeftToRight) },
  { key: 'ArrowLeft', run: selectMedia((view) => !isLeftToRight(view)) },
  { key: 'Delete', run: selectMedia(() => true) },
  { key: 'Backspace', run: selectMedia(() => false) },
  { key: 'Enter', run: showSource },
])
