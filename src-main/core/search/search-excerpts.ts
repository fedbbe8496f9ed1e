/** The words under a hit's title that show why it was found. */
import type { Slice } from '../../../src-shared/basics/time-slices.ts'
import {
  type FrontMatter,
  frontMatterOf,
  linesOfField,
  linesUnder,
  sourceOf,
  valuesUnder,
} from '../../../src-shared/markdown/front-matter.ts'
import {
  type Condition,
  isFound,
  noFields,
  parts,
  type Searchable,
} from '../../../src-shared/notes/query.ts'
import { isInsidePair } from '../../../src-shared/notes/replicated/splice.ts'
import type { SearchRegex } from '../../../src-shared/notes/search-matches.ts'
import {
  excerptParseLengthMax,
  passageOf,
  searchedBodyOf,
} from '../../../src-shared/notes/search-passage.ts'
import { TextMemo } from '../../../src-shared/notes/text-memo.ts'
import { onOneLine, plainLine, preview, withoutTitle } from '../../../src-shared/notes/title.ts'

/** In UTF-16 units. Short, so that the match is visible in a narrow list. */
const excerptBefore = 20
const excerptMax = 160
const propertiesMax = 3
/** Text taken on each side of a match: enough for an excerpt after white space and marks are removed. */
const nearby = 600

/**
 * Shows the passage with most of the words, or else the rarest word that the title lacks; and the tags and the notebook, if only they
 * have a word. `patterns`: the rarest first.
 */
export function excerptOf(note: Searchable, patterns: readonly RegExp[]): string {
  const { title, tags, notebook } = note
  const excerpt = excerptOfText(note, patterns)
  const unseen = patterns.filter((word) => !word.test(title) && !word.test(excerpt))
  const labels = [...tags.map((tag) => `#${tag}`), notebook ?? ''].filter((label) =>
    unseen.some((word) => word.test(label)),
  )
  if (labels.length === 0) return excerpt
  return [...labels, excerpt || preview(note.text, title)].filter((part) => part !== '').join(' · ')
}

/** Shows the first task that meets a `task:`, `task-todo:` or `task-done:` of the query. Null without one. */
export function excerptOfTask(
  note: Searchable,
  conditions: readonly Condition[],
  patterns: readonly RegExp[],
): string | null {
  if (note.text.length > excerptParseLengthMax) return null
  for (const each of conditions) {
    if (!each.isPositive || each.kind !== 'any' || !each.within?.startsWith('task')) continue
    const task = parts[each.within](note.text).find((text) =>
      each.options.some((option) => isFound({ ...noFields, text }, option)),
    )
    if (task !== undefined) return excerptIn(task, patterns, plainLine) || null
  }
  return null
}

/** Shows the source around the first match, from its line's start if that is near, so that `^` matches in the excerpt too. */
export async function excerptOfRegex(
  { title, text }: Searchable,
  regex: SearchRegex,
  slice: Slice,
): Promise<string> {
  if (regex.test(title)) return ''
  for (const match of regex.scan(text)) {
    await slice()
    if (match === null) continue
    const lineStart = text.slice(0, match.from).lastIndexOf('\n') + 1
    const from = wordStart(text, Math.max(0, match.from - excerptBefore), match.from)
    const isCut = match.from - lineStart > excerptBefore
    const start = isCut ? from : lineStart
    const lineEnd = text.indexOf('\n', match.to)
    const end = Math.min(lineEnd < 0 ? text.length : lineEnd, whole(text, start + excerptMax))
    return `${isCut ? '…' : ''}${onOneLine(text.slice(start, end))}`
  }
  return ''
}

/** For a page of a file, whose text is no Markdown. The dots of a table of contents are cut short, unless they are sought. */
export function excerptOfPage(text: string, pattern: RegExp): string {
  const excerpt = (of: string) => excerptIn(of, [pattern], (line) => line)
  return excerpt(text.replace(/(?: ?[.·]){5,} ?/g, ' … ')) || excerpt(text)
}

function excerptOfText(note: Searchable, patterns: readonly RegExp[]): string {
  const unnamed = patterns.filter((word) => !word.test(note.title))
  const ordered = [...new Set([...unnamed, ...patterns])]
  const together = ordered.length > 1 ? excerptOfPassage(note, ordered) : ''
  if (together !== '') return together
  for (const word of ordered) {
    const excerpt = excerptAround(note, word, unnamed)
    if (excerpt !== '') return excerpt
  }
  return ''
}

/** "" unless two of the words are near each other. */
function excerptOfPassage(note: Searchable, patterns: readonly RegExp[]): string {
  const { title, text, memo = new TextMemo() } = note
  const body = searchedBodyOf(text, title, () => memo.plainText(text))
  const passage = passageOf(body, patterns)
  if (passage === null || passage.words < 2) return ''
  const onLine = text.length > excerptParseLengthMax ? plainLine : onOneLine
  return excerptAt(body, passage.from, patterns, onLine)
}

/** Shows plain text, unless the word is only in what is hidden: an address, a comment, a property. */
function excerptAround(note: Searchable, word: RegExp, unnamed: readonly RegExp[]): string {
  const patterns = [word]
  const { title, text, memo = new TextMemo() } = note
  const matter = frontMatterOf(text)
  const body = text.slice(matter?.end ?? 0)
  if (text.length > excerptParseLengthMax && firstMatch(body, patterns) !== null) {
    return excerptIn(body, patterns, plainLine) || excerptIn(body, patterns, onOneLine)
  }
  const read = excerptIn(withoutTitle(memo.plainText(text), title), patterns, onOneLine)
  if (read !== '' || !unnamed.includes(word)) return read
  const isProperty = matter !== null && word.test(text.slice(0, matter.end))
  return (
    (isProperty && excerptOfProperties(matter, unnamed)) || excerptIn(body, patterns, onOneLine)
  )
}

/** The matching properties as the panel shows them, without YAML's quotes and dashes: "author: Kevin Kelly · genre: Science". */
function excerptOfProperties(matter: FrontMatter, patterns: readonly RegExp[]): string {
  const isMatch = (text: string) => firstMatch(text, patterns) !== null
  const keys = new Set(
    matter.fields
      .filter((field) => isMatch(sourceOf(matter, linesOfField(matter.source, field))))
      .map(({ key }) => key),
  )
  const visible = [...keys].slice(0, propertiesMax).map((key) => {
    const read = valuesUnder(matter, key)
    const typed = linesUnder(matter, key)
    const values = (typed.some(isMatch) && !read.some(isMatch) ? typed : read).map((value) => {
      const plain = plainLine(value)
      return isMatch(value) && !isMatch(plain) ? onOneLine(value.replace(/\[\[|\]\]/g, '')) : plain
    })
    const line = values.join(', ')
    const value = excerptIn(line, patterns, onOneLine) || line
    return value === '' ? key : `${key}: ${value}`
  })
  const line = visible.join(' · ')
  return line.slice(0, whole(line, excerptMax))
}

function firstMatch(text: string, patterns: readonly RegExp[]): number | null {
  const found = patterns.map((word) => text.search(word)).filter((at) => at >= 0)
  return found.length === 0 ? null : Math.min(...found)
}

/** "" if there is no match, before or after `onLine`. */
function excerptIn(
  text: string,
  patterns: readonly RegExp[],
  onLine: (text: string) => string,
): string {
  const passage = passageOf(text, patterns)
  return passage === null ? '' : excerptAt(text, passage.from, patterns, onLine)
}

function excerptAt(
  text: string,
  at: number,
  patterns: readonly RegExp[],
  onLine: (text: string) => string,
): string {
  const [start, end] = linesAround(text, at)
  const line = onLine(text.slice(start, end))
  const match = passageOf(line, patterns)?.from
  if (match === undefined) return ''
  const from = wordStart(line, Math.max(0, match - excerptBefore), match)
  const isCut = from > 0 || text.search(/\S/) < start
  return `${isCut ? '…' : ''}${line.slice(from, whole(line, from + excerptMax))}`
}

/** The whole lines that an excerpt may show, as far as they are `nearby`. */
function linesAround(text: string, at: number): readonly [number, number] {
  const from = wordStart(text, Math.max(0, at - nearby), at)
  const to = whole(text, at + nearby)
  const before = text.slice(from, Math.max(from, at - excerptBefore)).lastIndexOf('\n')
  const after = text.slice(at + excerptMax, to).indexOf('\n')
  return [from + before + 1, after < 0 ? to : at + excerptMax + after]
}

/** Start of the first word at or after `from`. Falls back to `from` if none starts before `at`, as in text without spaces. */
function wordStart(text: string, from: number, at: number): number {
  if (from === 0) return 0
  const gap = text.slice(from - 1, at).search(/\s/u)
  return gap < 0 ? whole(text, from) : from + gap
}

/** Never between the halves of a surrogate pair. */
function whole(text: string, at: number): number {
  return isInsidePair(text, at) ? at - 1 : at
}
