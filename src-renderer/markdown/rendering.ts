import type { SyntaxNode, Tree } from '@lezer/common'
import type { NoteId } from '../../src-shared/basics/ids.ts'
import type { ViewLanguage } from '../../src-shared/ipc/views.ts'
import type { Anchor } from '../../src-shared/links/anchors.ts'
import type { Definitions, MarkdownLink } from '../../src-shared/markdown/links.ts'

/** A picture, file or note that the text embeds. */
export interface Embed {
  /** As written. */
  readonly destination: string
  /** Null for an `img` tag. */
  readonly link: MarkdownLink | null
  readonly alt: string
  /** In CSS pixels. */
  readonly width: number | null
}

/** What an embed shows of a note. */
export interface EmbeddedPart {
  readonly note: NoteId
  /** The whole note, as Markdown. */
  readonly text: string
  readonly anchor: Anchor
  /** What was rendered. It ends where the anchor's text ends. */
  readonly source: string
}

/** `RenderPorts.task` for the tasks of embedded notes. The text around a part may change while the part stays. */
export type EmbeddedTaskPort = (
  box: HTMLInputElement,
  at: number,
  latest: () => EmbeddedPart,
) => void

export interface RenderPorts {
  /** Called with the element of each link to a note or a file, which by itself opens nothing. */
  link?(element: HTMLElement, link: MarkdownLink): void
  /** Called with the element of each external link. Without it, the element gets an `href`. */
  address?(element: HTMLElement, address: string): void
  /** Called with the element of each tag, and its name without `#`. */
  tag?(element: HTMLElement, name: string): void
  /** Called with each task's box, which is disabled. `at` is its offset in the source, where a CRLF counts as one unit. */
  task?(box: HTMLInputElement, at: number): void
  /** Null, or no such port: the embed is shown as a link. Nothing is ever loaded without this port. */
  embed?(embed: Embed): Node | null | Promise<Node | null>
  /** The views of a fence, or the value of an inline query. Undefined, or no such port: it is shown as code. */
  view?(source: string, language: ViewLanguage): Node | undefined
  /** Leaves formulas, diagrams and HTML blocks as source, for a caller that cannot wait. */
  readonly isImmediate?: boolean
  /** The source's lines are wrapped, so a line break in a paragraph is a space. */
  readonly isWrapped?: boolean
  /** For paper and files: folded parts are open, diagrams are light, and footnotes link to their text. */
  readonly isDocument?: boolean
}

/** What the parts of one rendering share. */
export interface Rendering {
  readonly ports: RenderPorts
  readonly definitions: Definitions
  read(from: number, to: number): string
  /** The parts that fill in later. */
  readonly pending: Promise<unknown>[]
  readonly tree: Tree
  /** The node as its construct writes it. */
  html(node: SyntaxNode): ReturnType<Html>
}

/** Null leaves the node out. Undefined passes it on; a node that no construct takes shows its source. */
export type Html = (rendering: Rendering, node: SyntaxNode) => Node | string | null | undefined

/** The source between a node's first and last child. */
export function between(rendering: Rendering, node: SyntaxNode): string {
  return rendering.read(node.firstChild?.to ?? node.from, node.lastChild?.from ?? node.to)
}

export function childrenOf(node: SyntaxNode): readonly SyntaxNode[] {
  const children: SyntaxNode[] = []
  for (let child = node.firstChild; child !== null; child = child.nextSibling) children.push(child)
  return children
}

export function sourceOf({ read }: Rendering, node: SyntaxNode | null): string {
  return node === null ? '' : read(node.from, node.to)
}
