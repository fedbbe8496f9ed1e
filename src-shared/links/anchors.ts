/** The headings and blocks of a note that links lead to. */

import { frontMatterOf } from '../markdown/front-matter.ts'
import { parseMarkdown } from '../markdown/parse.ts'
import type { Span } from '../markdown/span.ts'
import { blockIdsOf, headingsOf } from '../markdown/structure.ts'
import { folded } from '../notes/scope.ts'

export interface Anchor {
  readonly heading: string | null
  readonly block: string | null
}

/** Ignores case and punctuation, unless there is nothing else. */
export function headingKey(text: string): string {
  return folded(text).replace(/[^\p{L}\p{N}\p{M}]+/gu, '') || text.trim()
}

/** The first heading that fits, and the end of its section. `A#B` is B below A. */
export function findSection(text: string, chain: string): (Span & { readonly end: number }) | null {
  const headings = headingsOf(text)
  const find = (parts: readonly string[]) => {
    let found: (Span & { readonly end: number }) | null = null
    for (const key of parts.map(headingKey)) {
      const start: number = found?.to ?? 0
      const limit: number = found?.end ?? text.length
      const heading = headings.find(
        (each) => each.from >= start && each.from < limit && headingKey(each.text) === key,
      )
      if (heading === undefined) return null
      const next = headings.find(({ from, level }) => from > heading.from && level <= heading.level)
      found = { from: heading.from, to: heading.to, end: next?.from ?? text.length }
    }
    return found
  }
  // The heading may itself hold a number sign.
  return find(chain.split('#').filter((part) => part.trim() !== '')) ?? find([chain])
}

/** The paragraph, item, list, quote or table that has this block id. */
export function findBlock(text: string, id: string): Span | null {
  return blockIdsOf(text).find((each) => folded(each.id) === folded(id))?.block ?? null
}

/** What an embed or a preview shows of a text; null if the text has no such heading or block. */
export function anchoredText(text: string, { heading, block }: Anchor): string | null {
  if (block !== null) {
    const span = findBlock(text, block)
    return span === null ? null : text.slice(span.from, span.to)
  }
  if (heading === null || heading === '') return text.slice(frontMatterOf(text)?.end ?? 0)
  const section = findSection(text, heading)
  return section === null ? null : text.slice(section.from, section.end)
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
