/** A fence of the language `base` holds the YAML of views. `features/views` draws them; without it the fence is code. */
import { Facet } from '@codemirror/state'
import type { SyntaxNode } from '@lezer/common'
import type { NoteId } from '../../../src-shared/base/ids.ts'
import type { Read } from '../../../src-shared/markdown/span.ts'
import type { PrintPicture } from '../media/file-embedder.ts'
import { codeOf } from './code-text.ts'
import type { Construct } from './construct.ts'

type DrawBase = (source: string, note: NoteId) => Node

/** Draws the views of a fence inside other content, such as an embedded note. `note`: whose fence it is. */
export const baseDrawer = Facet.define<DrawBase, DrawBase | undefined>({ combine: ([one]) => one })

export type PrintBase = (source: string, note: NoteId, picture: PrintPicture) => Promise<Node>

/** The same for paper and HTML files. */
export const basePrinter = Facet.define<PrintBase, PrintBase | undefined>({
  combine: ([one]) => one,
})

/** False for an unclosed fence, which holds the rest of the note. */
export function isBaseFence(node: SyntaxNode, read: Read): boolean {
  const info = node.getChild('CodeInfo')
  if (info === null || !/^base(?:\s|$)/i.test(read(info.from, info.to))) return false
  return node.lastChild?.name === 'CodeMark'
}

export const bases: Construct = {
  nodes: ['FencedCode'],
  html: ({ ports, read }, node) =>
    isBaseFence(node, read) ? ports.base?.(codeOf(read, node)) : undefined,
}
