/** The headings and blocks of a note that links lead to. */

import { frontMatterOf } from '../markdown/front-matter.ts'
import { parseMarkdown } from '../markdown/parse.ts'
import type { Span } from '../markdown/span.ts'
import { blockIdsOf, type Heading, headingsOf } from '../markdown/structure.ts'
import { withSpaces } from '../markdown/wiki-spelling.ts'
import { foldName } from '../notes/scope.ts'

export interface Anchor {
  readonly heading: string | null
  readonly block: string | null
}

/** False if no link in the text names a heading. Much faster than a parse. */
export function mayNameHeading(text: string): boolean {
  return /(?:\[\[|\]\(|\]:|href)[^#\n]{0,1000}#/.test(text)
}

/** Ignores case and punctuation, unless there is nothing else. */
export function headingKey(text: string): string {
  return foldName(text).replace(/[^\p{L}\p{N}\p{M}]+/gu, '') || text.trim()
}

/** Without what would end a link, or start code or math in it. */
export function headingSpelling(text: string): string {
  return withSpaces(text, /[#|[\]^\\`$]+|%%/g)
}

/** As GitHub names a heading: `first-steps`. */
export function headingSlug(text: string): string {
  return text
    .toLowerCase()
    .replace(/[^\p{L}\p{N}\p{M} _-]/gu, '')
    .replaceAll(' ', '-')
}

function exactKey(text: string): string {
  return foldName(text).replace(/\s+/g, ' ').trim()
}

/** From strict to lenient, so that `C++` finds its own heading before `C`. */
const comparisons: readonly ((heading: string, written: string) => boolean)[] = [
  (heading, written) => exactKey(heading) === exactKey(written),
  (heading, written) => exactKey(headingSpelling(heading)) === exactKey(written),
  // A link may repeat the heading's marks for emphasis or code.
  (heading, written) => exactKey(heading) === exactKey(written.replace(/[*_`~=]/g, '')),
  (heading, written) => headingSlug(heading) === written,
  (heading, written) => headingKey(heading) === headingKey(written),
]

/** The heading that fits best, and the end of its section. `A#B` is B below A. */
export function findSection(text: string, chain: string): (Span & { readonly end: number }) | null {
  const headings = headingsOf(text)
  const index = followChain(headings, chain)?.at(-1)?.index ?? -1
  const heading = headings[index]
  if (heading === undefined) return null
  const end = headings[sectionEnd(headings, index)]?.from ?? text.length
  return { from: heading.from, to: heading.to, end }
}

type Outline = readonly Pick<Heading, 'text' | 'level'>[]

interface ChainPart {
  readonly written: string
  /** Of the heading that it means. */
  readonly index: number
}

/** Null if a part of the chain means no heading. */
export function followChain(headings: Outline, chain: string): ChainPart[] | null {
  const follow = (parts: readonly string[]): ChainPart[] | null => {
    const found: ChainPart[] = []
    for (const written of parts) {
      const index = findBelow(headings, found.at(-1)?.index ?? -1, written)
      if (index < 0) return null
      found.push({ written, index })
    }
    return found.length === 0 ? null : found
  }
  // The heading may itself hold a number sign.
  if (headings.some(({ text }) => text !== '' && exactKey(text) === exactKey(chain)))
    return follow([chain])
  return follow(chain.split('#').filter((part) => part.trim() !== '')) ?? follow([chain])
}

/** The first of the headings in that section that fit best; -1: none fits. */
function findBelow(headings: Outline, above: number, written: string): number {
  const section = headings.slice(above + 1, sectionEnd(headings, above))
  for (const fits of comparisons) {
    const at = section.findIndex(({ text }) => fits(text, written))
    if (at >= 0) return above + 1 + at
  }
  return -1
}

/** The index of the first heading behind the section. -1 stands for the whole note. */
function sectionEnd(headings: Outline, index: number): number {
  const own = headings[index]?.level ?? 0
  const next = headings.findIndex(({ level }, at) => at > index && level <= own)
  return next < 0 ? headings.length : next
}

/** The paragraph, item, list, quote or table that has this block id. */
export function findBlock(text: string, id: string): Span | null {
  return blockIdsOf(text).find((each) => foldName(each.id) === foldName(id))?.block ?? null
}

/** What an embed or a preview shows of a text; null if the text has no such heading or block. */
export function anchoredText(text: string, anchor: Anchor): string | null {
  const span = anchoredSpan(text, anchor)
  return span === null ? null : text.slice(span.from, span.to)
}

export function anchoredSpan(text: string, { heading, block }: Anchor): Span | null {
  if (block !== null) return findBlock(text, block)
  if (heading === null || heading === '')
    return { from: frontMatterOf(text)?.end ?? 0, to: text.length }
  const section = findSection(text, heading)
  return section === null ? null : { from: section.from, to: section.end }
}

/** The paragraphs and list items that could be given a block id, and have none. */
export function paragraphsOf(text: string): readonly (Span & { readonly source: string })[] {
  const found: (Span & { readonly source: string })[] = []
  parseMarkdown(text).iterate({
    enter: ({ name, from, to, node }) => {
      if (name !== 'Paragraph' && name !== 'Task') return true
      const source = text.slice(from, to).trimEnd()
      if (node.getChild('BlockId') === null) found.push({ from, to: from + source.length, source })
      return false
    },
  })
  return found
}
