/** Follows links, tags and footnotes: by a click while they are drawn, with Mod while they show their source, and by keyboard. */

import { syntaxTree } from '@codemirror/language'
import type { Extension } from '@codemirror/state'
import { EditorView } from '@codemirror/view'
import type { SyntaxNode } from '@lezer/common'
import { offerItems } from '../../bridge/context-items.ts'
import { isTouch } from '../../ui/touch.ts'
import { type Construct, construct } from './construct.ts'

type Gesture = MouseEvent | KeyboardEvent

/** The nodes around a position with their constructs, from the inside out. */
function* constructsAt(
  view: EditorView,
  at: number,
  side: 1 | -1,
): Generator<[Construct, SyntaxNode]> {
  const constructs = view.state.facet(construct)
  let node: SyntaxNode | null = syntaxTree(view.state).resolveInner(at, side)
  for (; node !== null; node = node.parent) {
    for (const each of constructs.get(node.name) ?? []) yield [each, node]
  }
}

function followAt(view: EditorView, at: number, side: 1 | -1, event: Gesture): boolean {
  return [...constructsAt(view, at, side)].some(([each, node]) => each.follow?.(node, view, event))
}

function offerLinkItems(event: MouseEvent, view: EditorView): void {
  const link = event.target instanceof Element ? event.target.closest('.md-link') : null
  // A key opens the menu for the cursor's place.
  const isByKey = event.button !== 2 && !event.ctrlKey
  if (link === null && !isByKey) return
  const at = link === null ? view.state.selection.main.head : view.posAtDOM(link)
  for (const [each, node] of constructsAt(view, at, 1)) {
    const items = each.linkItems?.(node, view)
    if (items) offerItems(event, items)
  }
}

export function followAtCursor(view: EditorView, event: Gesture): boolean {
  const { head } = view.state.selection.main
  return followAt(view, head, 1, event) || followAt(view, head, -1, event)
}

function clickableAt({ target }: Event): Element | null {
  return target instanceof Element ? target.closest('.md-clickable') : null
}

function followElement(view: EditorView, element: Element, event: Gesture): boolean {
  return followAt(view, view.posAtDOM(element), 1, event)
}

/** With Shift or Alt alone, a click on a link selects or places the cursor. */
function isFollowing({ button, shiftKey, altKey, ctrlKey, metaKey }: MouseEvent): boolean {
  return button < 2 && (ctrlKey || metaKey || !(shiftKey || altKey))
}

function isOnSource(event: MouseEvent): boolean {
  const source = (event.target as Element).closest('.md-link, .md-tag, .md-block-id')
  return source !== null && (event.ctrlKey || event.metaKey)
}

function click(event: MouseEvent, view: EditorView): boolean {
  if (!isFollowing(event)) return false
  const drawn = clickableAt(event)
  if (drawn === null && !isOnSource(event)) return false
  if (!isTouch()) view.focus()
  if (drawn !== null) return followElement(view, drawn, event)
  const { pos, assoc } = view.posAndSideAtCoords({ x: event.clientX, y: event.clientY }, false)
  return followAt(view, pos, assoc, event)
}

export const following: Extension = EditorView.domEventHandlers({
  // The cursor stays where it is, and so the link stays drawn.
  mousedown: (event) => isFollowing(event) && (clickableAt(event) !== null || isOnSource(event)),
  click,
  auxclick: click,
  contextmenu: offerLinkItems,
  keydown: (event, view) => {
    if (event.key !== 'Enter') return false
    const focused = clickableAt(event)
    if (focused !== null) return followElement(view, focused, event)
    return event.altKey && followAtCursor(view, event)
  },
})
