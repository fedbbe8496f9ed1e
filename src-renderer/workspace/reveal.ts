/** Moves an editor's cursor and scroll position to a target, or to where the user was before. */
import { EditorView } from '@codemirror/view'
import { findBlock, findSection } from '../../src-shared/links/anchors.ts'
import type { SavedPosition } from '../editor/cursor-memory.ts'
import { holdCursor } from '../editor/cursor-room.ts'
import { isAtOpening, selectionAt } from '../editor/editor-view.ts'
import { offerFreshLine } from '../editor/fresh-line.ts'
import { opening } from '../editor/title/note-head.ts'
import type { Target } from './open-options.ts'

/** Room above a heading that was scrolled to, in pixels. */
const headingMargin = 24

/** False: the note has no such heading or block. */
export function revealTarget(view: EditorView, target: Target): boolean {
  const { doc } = view.state
  const found = 'offset' in target ? target.offset : offsetOf(doc.toString(), target)
  if (found === null) return false
  const anchor = Math.max(0, Math.min(found, doc.length))
  const head = Math.min(anchor + ('offset' in target ? (target.length ?? 0) : 0), doc.length)
  const startsLine = 'offset' in target && target.startsLine === true
  // To write at the end, as much as fits of the note's top stays in view.
  const y = 'heading' in target ? 'start' : startsLine ? 'nearest' : 'center'
  view.dispatch({
    selection: { anchor, head },
    effects: [
      EditorView.scrollIntoView(anchor, { y, yMargin: headingMargin }),
      ...(y === 'start' ? [] : [holdCursor.of(null)]),
      ...(startsLine ? [offerFreshLine.of(null)] : []),
    ],
  })
  return true
}

/** The cursor goes to the end of a heading, and to the start of a block. */
function offsetOf(text: string, target: Exclude<Target, { offset: number }>): number | null {
  if ('heading' in target) return findSection(text, target.heading)?.to ?? null
  return findBlock(text, target.block)?.from ?? null
}

export function restorePosition(view: EditorView, position: SavedPosition): void {
  const top = Math.min(position.top, view.state.doc.length)
  const yMargin = top === 0 ? view.documentPadding.top : 0
  view.dispatch(
    isAtOpening(position) ? opening(view.state) : { selection: selectionAt(view, position) },
    { effects: EditorView.scrollIntoView(top, { y: 'start', yMargin }) },
  )
}
