/** Which kinds of words a text holds that the reading view does not show. In doubt a part counts as hidden. Pure. */

import type { SyntaxNode } from '@lezer/common'
import type { DataKind } from '../../../src-shared/basics/data-kind.ts'
import { readCanvas } from '../../../src-shared/canvas/canvas.ts'
import { kindOf, markdownOf } from '../../../src-shared/canvas/cards.ts'
import { isDrawing } from '../../../src-shared/drawings/layout.ts'
import type { HiddenPart } from '../../../src-shared/ipc/moves.ts'
import { eachHtmlTag } from '../../../src-shared/markdown/html.ts'
import { htmlElement } from '../../../src-shared/markdown/html-elements.ts'
import { inlineQueryOf } from '../../../src-shared/markdown/inline-query.ts'
import { eachLink, type MarkdownLink } from '../../../src-shared/markdown/links.ts'
import { parseOnce } from '../../../src-shared/markdown/parse.ts'
import { splitLabelSize } from '../../../src-shared/markdown/picture-size.ts'
import type { Read } from '../../../src-shared/markdown/span.ts'

const order: readonly HiddenPart[] = ['properties', 'comments', 'link-details', 'labels', 'source']

export function hiddenPartsOf(kind: DataKind | null, text: string): readonly HiddenPart[] {
  if (kind === 'base') return ['source']
  const found = new Set(kind === 'canvas' ? inCanvas(text) : inMarkdown(text))
  return order.filter((part) => found.has(part))
}

/** Those of JSON Canvas 1.0, which a canvas shows. */
const canvasKeys = new Set(
  'id type x y width height color text file subpath url label background backgroundStyle fromNode fromSide fromEnd toNode toSide toEnd'.split(
    ' ',
  ),
)

function* inCanvas(text: string): Iterable<HiddenPart> {
  const canvas = readCanvas(text)
  if (canvas === null) return yield 'source'
  const keys = [...canvas.nodes, ...canvas.edges, canvas.rest].flatMap(Object.keys)
  if (keys.some((key) => !canvasKeys.has(key))) yield 'source'
  for (const node of canvas.nodes) {
    if (kindOf(node) === 'link') yield 'link-details'
    else yield* inMarkdown(markdownOf(node))
  }
}

function inMarkdown(text: string): readonly HiddenPart[] {
  const parse = parseOnce()
  const read: Read = (from, to) => text.slice(from, to)
  const found = new Set<HiddenPart>()
  if (isDrawing(text)) found.add('source')
  if (eachLink(text, parse).some(hidesDetails)) found.add('link-details')
  parse(text).iterate({
    enter: ({ node }) => {
      for (const part of inNode(node, read)) found.add(part)
    },
  })
  return [...found]
}

/** A label hides the address. An embed hides its description and its folder, and the preview names only its file. */
function hidesDetails(link: MarkdownLink): boolean {
  if (link.isInFrontMatter) return false
  if (!link.isEmbed) return link.label !== null && link.label !== link.destination
  return splitLabelSize(link).alt !== '' || /[/\\#?]/.test(link.destination)
}

/** A fence that is drawn as something else, or has more than its language. */
const hidingInfo = /^(?:mermaid|base|dataview|dataviewjs|tasks)$|\S\s+\S/i

function inNode(node: SyntaxNode, read: Read): readonly HiddenPart[] {
  const source = (): string => read(node.from, node.to)
  switch (node.name) {
    case 'FrontMatter':
      return ['properties']
    case 'PercentComment':
    case 'PercentCommentBlock':
    case 'Comment':
    case 'CommentBlock':
      return ['comments']
    case 'LinkReference':
    case 'LinkTitle':
      return ['link-details']
    case 'BlockId':
      return ['labels']
    case 'FootnoteLabel':
      return /\D/.test(source()) ? ['labels'] : []
    case 'CalloutHeader':
      return /^[^\]]*\|/.test(source()) ? ['labels'] : []
    case 'HTMLTag':
    case 'HTMLBlock':
      return inHtml(source(), node.name === 'HTMLBlock')
    case 'CodeInfo':
      return hidingInfo.test(source()) ? ['source'] : []
    case 'InlineCode':
      return inlineQueryOf(node, read) === null ? [] : ['source']
    case 'MathText':
      return /(?<!\\)%|phantom/.test(source()) ? ['source'] : []
    case 'CalloutFence':
      return ['source']
    default:
      return []
  }
}

/** Attributes are hidden, and in a block also what an element such as `script` holds. */
function inHtml(html: string, isBlock: boolean): readonly HiddenPart[] {
  return eachHtmlTag(html, 0)
    .flatMap(({ name, attributes }): HiddenPart[] => {
      if (name === '') return ['comments']
      const isDropped = isBlock && htmlElement(name)?.isAllowed !== true
      return attributes.size > 0 || isDropped ? ['source'] : []
    })
    .toArray()
}
