/** Passages of a page, counted in the items of text that pdf.js finds on it. */
import { pageTextOf, withPlainLetters } from '../../../../src-shared/files/page-text.ts'

/** A longer selection is more likely Select all than a quote. */
export const quotePagesMax = 10

export interface Item {
  readonly str: string
  readonly hasEOL: boolean
}

/** The numbers of a link's `selection`. */
export type Passage = readonly [first: number, from: number, last: number, to: number]

/** A passage as a link names it. */
export interface LinkedPassage {
  readonly page: number
  readonly selection: string
}

/** Each item's part of the passage. */
export function partsOf(items: readonly Item[], [first, from, last, to]: Passage) {
  return items.slice(first, last + 1).map((item, at) => {
    const start = at === 0 ? from : 0
    const text = item.str.slice(start, first + at === last ? to : undefined)
    return { index: first + at, start, text, hasEOL: item.hasEOL }
  })
}

/** Without blanks at its ends. Null: it has nothing else. */
export function trimmed(items: readonly Item[], passage: Passage): Passage | null {
  const parts = partsOf(items, passage).filter(({ text }) => text.trim() !== '')
  const first = parts[0]
  const last = parts.at(-1)
  if (first === undefined || last === undefined) return null
  const from = first.start + first.text.search(/\S/)
  return [first.index, from, last.index, last.start + last.text.trimEnd().length]
}

export function wholePage(items: readonly Item[]): Passage {
  return [0, 0, items.length, 0]
}

/** On one line. A soft hyphen stands for each printed one that ends a line within a word. */
export function textOf(items: readonly Item[], passage: Passage): string {
  const text = partsOf(items, passage)
    .map(({ text, hasEOL }) => (hasEOL ? `${text}\n` : text))
    .join('')
  return pageTextOf(text.replace(/\u00ad\s*\n/g, '').split('\n'))
}

const word = /[\p{L}\p{M}\u00ad]+/gu
const joined = (broken: string): string => broken.replaceAll('\u00ad', '').toLowerCase()

/** The words of what `textOf` returns that no line's end divides, in lower case. */
export function wholeWordsIn(text: string): string[] {
  return (text.match(word) ?? []).filter((each) => !each.includes('\u00ad')).map(joined)
}

/** The others, joined. */
export function brokenWordsIn(text: string): string[] {
  return (text.match(word) ?? []).filter((each) => each.includes('\u00ad')).map(joined)
}

/** A hyphen at a line's end stays, unless the joined word is known: it may be that of "well-known". */
export function withHyphensSettled(text: string, known: ReadonlySet<string>): string {
  return text.replace(word, (each) => each.replaceAll('\u00ad', known.has(joined(each)) ? '' : '-'))
}

/** Only letters and digits are compared, since programs differ in spaces, hyphens, ligatures and accents. */
function keyOf(text: string): string {
  return Array.from(text, (sign) =>
    (sign < '\x80' ? sign : withPlainLetters(sign).normalize('NFKD'))
      .toLowerCase()
      .replace('ı', 'i')
      .replace(/[^\p{L}\p{N}]|[ˆˇˉ]/gu, ''),
  ).join('')
}

/**
 * Where a link's passage is on this page: at its numbers if the quoted words are there, else where those words are. Null: they are
 * nowhere.
 */
export function locate(items: readonly Item[], selection: string, words: string): Passage | null {
  const named = selection.split(',').map(Number) as unknown as Passage
  const passage = trimmed(items, named)
  const wanted = keyOf(words)
  const there = keyOf(
    partsOf(items, named)
      .map(({ text }) => text)
      .join(''),
  )
  if (wanted === '' || wanted === there) return passage
  return search(items, wanted, named) ?? (isEditedQuote(words, there) ? passage : null)
}

/** Fewer letters than this may agree by chance. */
export const editedLettersMin = 12

/** Whether the writer has only added words around the passage, left some out with "…", or put some in brackets. */
function isEditedQuote(words: string, there: string): boolean {
  if (there.length >= editedLettersMin && keyOf(words).includes(there)) return true
  const pieces = words.split(/\[[^[\]]*\]|…|\.{3}/).map(keyOf)
  return pieces.join('').length >= editedLettersMin && pieces.every((each) => there.includes(each))
}

/** Of several matches, the nearest to the link's numbers. */
function search(items: readonly Item[], wanted: string, [first, from]: Passage): Passage | null {
  let page = ''
  /** One for each unit of `page`. */
  const signs: Passage[] = []
  for (const [item, { str }] of items.entries()) {
    for (const { 0: sign, index } of str.matchAll(/\S/gu)) {
      page += keyOf(sign)
      while (signs.length < page.length) signs.push([item, index, item, index + sign.length])
    }
  }
  const matches: Passage[] = []
  for (let at = page.indexOf(wanted); at >= 0; at = page.indexOf(wanted, at + 1)) {
    const start = signs[at] as Passage
    const end = signs[at + wanted.length - 1] as Passage
    matches.push([start[0], start[1], end[2], end[3]])
  }
  const byDistance = (a: Passage, b: Passage): number =>
    Math.abs(a[0] - first) - Math.abs(b[0] - first) || Math.abs(a[1] - from) - Math.abs(b[1] - from)
  return matches.sort(byDistance)[0] ?? null
}
