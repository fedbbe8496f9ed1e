/** A `base` fence holds the YAML of views, and a `dataview` or `tasks` fence a query. `features/views` draws them; without it the fence is code. */
import { Facet } from '@codemirror/state'
import type { SyntaxNode } from '@lezer/common'
import type { NoteId } from '../../../src-shared/basics/ids.ts'
import { type ViewLanguage, viewLanguages } from '../../../src-shared/ipc/views.ts'
import type { Read } from '../../../src-shared/markdown/span.ts'
import type { PrintPicture } from '../media/file-embedder.ts'
import { codeOf } from './code-text.ts'
import type { Construct } from './construct.ts'

type DrawView = (source: string, note: NoteId, language: ViewLanguage) => Node

/** Draws the views of a fence inside other content, such as an embedded note. `note`: whose fence it is. */
export const viewDrawer = Facet.define<DrawView, DrawView | undefined>({ combine: ([one]) => one })

/** The same for what is shared. */
export type PrintView = (
  source: string,
  note: NoteId,
  picture: PrintPicture,
  language: ViewLanguage,
) => Promise<Node>

/** In lower case. Null for an unclosed fence, which holds the rest of the note. */
export function fenceLanguage(node: SyntaxNode, read: Read): string | null {
  const info = node.getChild('CodeInfo')
  if (info === null || node.lastChild?.name !== 'CodeMark') return null
  return read(info.from, info.to).split(/\s/, 1)[0]?.toLowerCase() ?? null
}

/** Null: the fence holds no view. */
export function viewLanguageOf(node: SyntaxNode, read: Read): ViewLanguage | null {
  const language = fenceLanguage(node, read)
  return viewLanguages.find((each) => each === language) ?? null
}

export function isViewFence(node: SyntaxNode, read: Read): boolean {
  return viewLanguageOf(node, read) !== null
}

export const viewFence: Construct = {
  nodes: ['FencedCode'],
  html: ({ ports, read }, node) => {
    const language = viewLanguageOf(node, read)
    return language === null ? undefined : ports.view?.(codeOf(read, node), language)
  },
}
