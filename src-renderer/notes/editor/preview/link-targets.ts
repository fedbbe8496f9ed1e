/** What a link in the editor's syntax tree points to. */
import { syntaxTree } from '@codemirror/language'
import type { EditorState } from '@codemirror/state'
import type { SyntaxNode, Tree } from '@lezer/common'
import { lazyDefinitions } from '../../../../src-shared/markdown/link-nodes.ts'
import {
  type Definitions,
  linkAt,
  type MarkdownLink,
} from '../../../../src-shared/markdown/links.ts'
import type { NoteLink } from './link-ports.ts'

const linkNodes = new Set(['WikiLink', 'WikiEmbed', 'Link', 'Image'])
const definitions = new WeakMap<Tree, Definitions>()

/** Null if the node is no link, as `[sic]` without a definition. */
export function linkOf(state: EditorState, node: SyntaxNode): MarkdownLink | null {
  const read = (from: number, to: number) => state.sliceDoc(from, to)
  const tree = syntaxTree(state)
  const known = definitions.get(tree) ?? lazyDefinitions(tree, read)
  definitions.set(tree, known)
  return linkAt(node, read, known)
}

export function asNoteLink({ kind, path, heading, block }: MarkdownLink): NoteLink {
  return { form: kind === 'wiki' ? 'wiki' : 'markdown', name: path, heading, block }
}

/** The link that begins at or contains this position, unless it is external. */
export function noteLinkAt(state: EditorState, at: number): NoteLink | null {
  let node: SyntaxNode | null = syntaxTree(state).resolveInner(at, 1)
  while (node !== null && !linkNodes.has(node.name)) node = node.parent
  const link = node === null ? null : linkOf(state, node)
  return link === null || link.isExternal || link.isLoose ? null : asNoteLink(link)
}
