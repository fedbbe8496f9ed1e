/** What a reader sees of a text: its words without marks, addresses, comments and front matter. Lines are kept. */

import type { SyntaxNode, SyntaxNodeRef } from '@lezer/common'
import { firstWhere } from '../basics/collections.ts'
import { applyEdits, type Edit } from './edits.ts'
import { decodeEntities, entityPattern } from './entities.ts'
import { eachHtmlTag } from './html.ts'
import { htmlElement } from './html-elements.ts'
import { type Definitions, lazyDefinitions, linkAt } from './link-nodes.ts'
import { type Parse, parseMarkdown } from './parse.ts'
import type { Read } from './span.ts'

/** Without one of these, a text reads as it is written. */
const markSign = /[\\&`<>*_~=[#$%^|]|(?:^|[\r\n])[ \t]*(?:[-+]|\d{1,9}[.)])/

export function plainTextOf(text: string, parse: Parse = parseMarkdown): string {
  return applyEdits(text, markupOf(text, parse))
}

/** The edits that turn a text into its plain text, in order. */
export function markupOf(text: string, parse: Parse = parseMarkdown): Edit[] {
  const edits: Edit[] = []
  readMarkup(text, parse, (batch) => {
    for (const edit of batch) edits.push(edit)
  })
  return edits
}

/** The same edits in batches, because a note can have millions. */
export function readMarkup(text: string, parse: Parse, take: (batch: Edit[]) => void): void {
  if (!markSign.test(text)) return
  const tree = parse(text)
  const read: Read = (from, to) => text.slice(from, to)
  take(markupIn(tree.topNode, read, lazyDefinitions(tree, read), take))
}

/** The plain text of one node, such as a heading in the editor's tree. `read` must accept a `to` beyond the end of the text. */
export function plainTextOfNode(node: SyntaxNode, read: Read, definitions?: Definitions): string {
  const edits = markupIn(node, read, definitions).map(({ from, to, insert }) => {
    return { from: from - node.from, to: to - node.from, insert }
  })
  return applyEdits(read(node.from, node.to), edits)
}

interface Context {
  readonly read: Read
  readonly definitions: Definitions | undefined
  replace(from: number, to: number, insert?: string): void
}

/** Returns true if the node's children are to be visited. */
type Rule = (node: SyntaxNodeRef, context: Context) => boolean | undefined

export const markupBatchSize = 8_192

/** Returns the edits that `take` has not got. No rule changes the text before its node, so the edits up to there are final. */
function markupIn(
  top: SyntaxNode,
  read: Read,
  definitions: Definitions | undefined,
  take?: (batch: Edit[]) => void,
): Edit[] {
  const edits: Edit[] = []
  const sorted = (): Edit[] => edits.sort((a, b) => a.from - b.from)
  let batchEnd = markupBatchSize
  const replace = (from: number, to: number, insert = ''): void => {
    if (from < to) edits.push({ from, to, insert })
  }
  const context = { read, definitions, replace }
  top.cursor().iterate((node) => {
    if (take !== undefined && edits.length >= batchEnd) {
      take(
        edits.splice(
          0,
          firstWhere(sorted(), ({ from }) => from >= node.from),
        ),
      )
      batchEnd = edits.length + markupBatchSize
    }
    const rule = rules.get(node.name) ?? (isMark(node) ? hide : undefined)
    return rule === undefined || rule(node, context) === true
  })
  return sorted()
}

/** The marks of a callout's header go with it. */
function isMark({ name }: SyntaxNodeRef): boolean {
  return name.endsWith('Mark') && name !== 'CalloutMark'
}

const hide: Rule = ({ from, to }, { replace }) => void replace(from, to)

const hideWithSpace: Rule = ({ from, to }, { read, replace }) =>
  void replace(from, /[ \t]/.test(read(to, to + 1)) ? to + 1 : to)

/** `|300` or `|300x200` after the words of a picture. */
const size = /(?:^|\\?\|)\d{1,5}(?:x\d{1,5})?$/

const markdownLink: Rule = ({ node }, { read, definitions, replace }) => {
  const [opening, closing, parenthesis] = node.getChildren('LinkMark')
  if (opening === undefined || closing === undefined) return true
  const isPicture = node.name === 'Image'
  const link = parenthesis === undefined ? linkAt(node, read, definitions) : undefined
  if (link === null || (link?.isLoose && !isPicture)) return true
  const sizeLength = isPicture ? (size.exec(read(opening.to, closing.from))?.[0].length ?? 0) : 0
  replace(node.from, opening.to)
  replace(closing.from - sizeLength, link?.to ?? node.to)
  return true
}

const wikiLink: Rule = ({ node }, { replace }) => {
  const label = node.getChild('WikiLabel')
  const to = label?.to ?? (node.getChild('WikiSubpath') ?? node.getChild('WikiTarget'))?.to
  const hash = node.getChild('WikiTarget') === null ? 1 : 0
  replace(node.from, label?.from ?? node.from + 2 + hash)
  replace(to ?? node.to, node.to)
  return false
}

const entities = new RegExp(entityPattern, 'g')

const html: Rule = ({ from, to }, { read, replace }) => {
  const source = read(from, to)
  for (const tag of eachHtmlTag(source, from)) {
    const element = htmlElement(tag.name)
    if (tag.name === '' || element) replace(tag.from, tag.to, element?.separates ? ' ' : '')
  }
  for (const { 0: entity, index } of source.matchAll(entities)) {
    replace(from + index, from + index + entity.length, decodeEntities(entity))
  }
  return true
}

/** The emoji that chooses a highlight's color. */
const color = /^[🔴🟠🟡🟢🔵🟣]/u

const rulesByNames: Readonly<Record<string, Rule>> = {
  'FrontMatter LinkReference HorizontalRule BlockId WikiEmbed FootnoteReference FootnoteLabel':
    hide,
  'Comment PercentComment PercentCommentBlock': hide,
  CodeInfo: hide,
  'LinkMark HashtagMark': () => true,
  'HeaderMark QuoteMark ListMark TaskMarker': hideWithSpace,
  'Link Image': markdownLink,
  WikiLink: wikiLink,
  'HTMLTag HTMLBlock CommentBlock': html,
  Autolink: ({ from, to }, { replace }) => {
    replace(from, from + 1)
    replace(to - 1, to)
    return false
  },
  Highlight: ({ from }, { read, replace }) => {
    if (color.test(read(from + 2, from + 4))) replace(from + 2, from + 4)
    return true
  },
  CalloutHeader: ({ node }, { replace }) => {
    if (node.parent?.name !== 'CalloutFence')
      replace(node.from, node.getChild('CalloutTitle')?.from ?? node.to)
    else
      for (const name of ['CalloutMark', 'CalloutType', 'CalloutFold'])
        for (const { from, to } of node.getChildren(name)) replace(from, to)
    return true
  },
  InlineFootnote: ({ from, to }, { replace }) => {
    replace(from, from + 2, ' ')
    replace(to - 1, to)
    return true
  },
  TableDelimiter: ({ from, to }, { replace }) => void replace(from, to, to - from > 1 ? '' : ' '),
  Escape: ({ from }, { replace }) => void replace(from, from + 1),
  HardBreak: ({ from, to }, { replace }) => void replace(from, to, '\n'),
  Entity: ({ from, to }, { read, replace }) =>
    void replace(from, to, decodeEntities(read(from, to))),
}

const rules = new Map(
  Object.entries(rulesByNames).flatMap(([names, rule]) =>
    names.split(' ').map((name) => [name, rule] as const),
  ),
)
