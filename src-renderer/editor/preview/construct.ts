import { type EditorState, Facet, type Line } from '@codemirror/state'
import type { Decoration, EditorView, WidgetType } from '@codemirror/view'
import type { SyntaxNode } from '@lezer/common'
import type { ContextItem } from '../../../src-shared/ipc/desktop.ts'
import type { Read, Span } from '../../../src-shared/markdown/span.ts'
import type { Html } from '../../markdown/rendering.ts'
import type { LineLayout } from './line-layout.ts'
import type { EditorMode } from './mode.ts'

/** How one kind of Markdown is drawn in the editor and written as HTML. Several constructs may name the same node. */
export interface Construct {
  /** Names of syntax nodes. */
  readonly nodes: readonly string[]
  /** Draws a node in the viewport, in every mode. Returning false skips its children. */
  inline?(node: SyntaxNode, draw: InlineDraw): unknown
  /**
   * Draws what changes the number of lines, which CodeMirror must know before it computes the viewport. Called for block nodes
   * only, and not in source mode. Decorations must stay within the node's top-level block. Returning false skips its children.
   */
  block?(node: SyntaxNode, draw: BlockDraw): unknown
  /** The node as HTML, for embeds, paper, files and the clipboard. The first construct that does not return undefined decides. */
  readonly html?: Html
  /** Acts on a click on text that was drawn with `clickable`, or on Alt-Enter. False: there is nothing to follow here. */
  follow?(node: SyntaxNode, view: EditorView, event: MouseEvent | KeyboardEvent): boolean
  /** For the context menu of a link. Null: the node is none. */
  linkItems?(node: SyntaxNode, view: EditorView): readonly ContextItem[] | null
}

interface Draw {
  readonly state: EditorState
  readonly mode: EditorMode
  isRevealed(from: number, to: number): boolean
  readonly text: Read
  add(decoration: Decoration, from: number, to?: number): void
}

export interface InlineDraw extends Draw {
  mark(from: number, to: number, classes: string): void
  /** Marks text that a click follows. `title` is its tooltip. */
  clickable(from: number, to: number, classes: string, title?: string): void
  /** Hides text within one line, or in the reading view on each of its lines. The cursor skips it. */
  hide(from: number, to: number): void
  /** Hides the marks on both sides of `inner`. */
  hideAround(outer: Span, inner: Span): void
  /** Like `hide`, with a widget in its place. */
  replace(from: number, to: number, widget: WidgetType): void
  /** A picture or a player: instead of its link, or behind it while the link is edited. */
  media(from: number, to: number, widget: WidgetType, isEdited: boolean): void
  /** Adds a widget behind a cursor at this position. Source mode has no widgets. */
  widget(at: number, widget: WidgetType): void
  /** Adds classes to the visible lines of the range. */
  lines(from: number, to: number, classes: string): void
  eachLine(from: number, to: number, visit: (layout: LineLayout, line: Line) => void): void
  /** The end of the drawn line at this position: further down if the lines after it are folded or replaced. */
  drawnLineEnd(at: number): number
}

export interface BlockDraw extends Draw {
  /** Draws the widget instead of the node. The arrow keys enter its source. */
  replace(node: SyntaxNode, widget: WidgetType): void
  /** Draws the widget below the node. */
  below(node: SyntaxNode, widget: WidgetType): void
}

/** The constructs of an editor, by node name. */
export const construct = Facet.define<Construct, ReadonlyMap<string, readonly Construct[]>>({
  combine: byNodeName,
})

export function byNodeName(all: readonly Construct[]): ReadonlyMap<string, readonly Construct[]> {
  const byNode = new Map<string, Construct[]>()
  for (const each of all) {
    for (const name of each.nodes) byNode.set(name, [...(byNode.get(name) ?? []), each])
  }
  return byNode
}
