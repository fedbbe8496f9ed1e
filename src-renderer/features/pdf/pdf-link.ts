/** What a link or a search says about a PDF. */
import { numberIn } from '../../markdown/link-label.ts'

/** The height of an embed's pages, in CSS pixels. */
export const embedHeights = { min: 120, usual: 480, max: 2_000 } as const

export interface PdfLink {
  readonly page: number | undefined
  readonly height: number
}

/** Reads `page=3&height=400`. Other parameters, and values that are no positive numbers, are ignored. */
export function parseFragment(fragment: string): PdfLink {
  const { min, usual, max } = embedHeights
  return {
    page: numberIn(fragment, 'page'),
    height: Math.min(max, Math.max(min, numberIn(fragment, 'height') ?? usual)),
  }
}

/** What the link's `selection` says, such as `4,0,5,20`. */
export function selectionIn(fragment: string): string | undefined {
  return /(?:^|&)selection=(\d{1,9}(?:,\d{1,9}){3})\s*(?:$|&)/.exec(fragment)?.[1]
}

/** The words and quoted phrases of a search. Each is highlighted by itself. */
export function termsOf(search: string): string[] {
  return Array.from(search.matchAll(/"([^"]*)"|[^\s"]+/g), ([word, phrase]) =>
    (phrase ?? word).trim(),
  ).filter((term) => term !== '')
}

/** What Find shows and looks for after a search. A single phrase needs no quotes there. */
export function findFor(search: string): { text: string; query: string | readonly string[] } {
  const terms = termsOf(search)
  const [only = ''] = terms
  return terms.length > 1 ? { text: search, query: terms } : { text: only, query: only }
}
