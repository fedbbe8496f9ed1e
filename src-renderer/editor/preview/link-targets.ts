/** What a link in the editor's syntax tree points to. */
import { syntaxTree } from '@codemirror/language'
import type { EditorState } from '@codemirror/state'
import type { SyntaxNode, Tree } from '@lezer/common'
import { lazyDefinitions } from '../../../src-shared/markdown/link-nodes.ts'
import { type Definitions, linkAt, type MarkdownLink } from '../../../src-shared/markdown/links.ts'
import type { NoteLink } from './link-ports.ts'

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
