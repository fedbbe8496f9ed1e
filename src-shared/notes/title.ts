/** Derives a note's title and preview. Reads only the start of the text, because a note may have a million lines. */
import { type FrontMatter, frontMatterOf, textUnder } from './front-matter.ts'
import { titleLengthMax } from './replicated/limits.ts'
import type { Note } from './replicated/note.ts'
import { isInsidePair } from './replicated/splice.ts'

export const previewLengthMax = 160
/** How far into a text title and preview are looked for. UTF-16 units. */
const lookLengthMax = 20_000
/** Extra input for the preview, because removing markup and line breaks shortens it. */
const spareLength = 32

/** How a note is shown in a list. */
export interface Head {
  readonly title: string
  readonly preview: string
}

export function headOf({ title, body, origin }: Pick<Note, 'title' | 'body' | 'origin'>): Head {
  const path = origin?.path ?? null
  return { title: title ?? derivedTitle(body, path), preview: preview(body, title, path) }
}

/**
 * The title of a note without an explicit one: the front matter's `title`, else the imported file's name (links refer to it),
 * else the first line with words, without markup. "" if there is none.
 */
export function derivedTitle(text: string, path: string | null = null): string {
  const matter = frontMatterOf(text)
  return namedTitle(matter, path) ?? firstLine(text, matter?.end ?? 0).words
}

/** The words after front matter and title, on one line and without the marks of Markdown. */
export function preview(text: string, title: string | null, path: string | null = null): string {
  const from = startBehindTitle(text, title ?? derivedTitle(text, path))
  // Start with a short slice: it is nearly always enough, and the list needs ten thousand previews at once.
  // A preview may also keep the string that it was sliced from in memory.
  for (let length = previewLengthMax + spareLength; ; length *= 8) {
    const line = plainWords(text.slice(from, from + Math.min(length, lookLengthMax)))
    const isAll = length >= lookLengthMax || from + length >= text.length
    if (line.length > previewLengthMax || isAll) return cut(line, previewLengthMax)
  }
}

/** The offset after the front matter, and after the first line if that repeats the title. */
export function startBehindTitle(text: string, title: string): number {
  const start = frontMatterOf(text)?.end ?? 0
  const first = firstLine(text, start)
  return first.words === title ? first.end : start
}

/** The text on one line, without Markdown markup. */
export function plainWords(text: string): string {
  return onOneLine(withoutMarks(text))
}

const textFile = /\.(?:md|markdown|mdown|mkd|txt)$/i

function namedTitle(matter: FrontMatter | null, path: string | null): string | null {
  const written = matter === null ? null : textUnder(matter, 'title')
  const file = path?.slice(path.lastIndexOf('/') + 1).replace(textFile, '') ?? ''
  const names = [written ?? '', file].map((name) => cut(onOneLine(name), titleLengthMax))
  return names.find((name) => name !== '') ?? null
}

const fence = /^\s*(?:`{3,}|~{3,})/
const rule = /^[\s|:=*_-]+$/
const lead = /^[\s>]*(?:#{1,6}\s+|(?:[-*+]|\d{1,9}[.)])\s+(?:\[[ xX]\]\s+)?)?/
/** The repetitions are bounded to avoid quadratic time on a text full of brackets. */
const picture =
  /!\[\[[^\][\n]{0,400}\]\]|!\[([^\][|\n]{0,200})(?:\|[^\][\n]{0,50})?\]\([^()\n]{0,500}\)/g
const link = /\[([^\][\n]{0,200})\](?:\([^()\n]{0,500}\))/g
const wikiLink = /\[\[([^\][\n]{0,200}\|)?([^\][\n]{0,200})\]\]/g
const strong = /\*\*|~~|`+/g
const slant =
  /(?<![\p{L}\p{N}_*])[_*]{1,8}(?=[\p{L}\p{N}\p{P}])|(?<=[\p{L}\p{N}\p{P}])[_*]{1,8}(?![\p{L}\p{N}_*])/gu

/** A heuristic that is good enough for previews; it does not parse Markdown. */
function withoutMarks(text: string): string {
  const lines = text.split(/[\r\n]/).map((line) => {
    if (fence.test(line) || rule.test(line)) return ''
    const seen = line.replace(lead, '')
    const bare = seen.includes('[') ? withoutLinks(seen) : seen
    const upright = bare.replace(strong, '')
    const plain = /[_*]/.test(upright) ? upright.replace(slant, '') : upright
    return plain.trimStart().startsWith('|') ? plain.replaceAll('|', ' ') : plain
  })
  return lines.join('\n')
}

function withoutLinks(line: string): string {
  return line.replace(picture, '$1').replace(wikiLink, '$2').replace(link, '$1')
}

const lineEnd = /[\r\n]/g

/** The first line with words. If there is none, `end` is the end of the text. */
function firstLine(text: string, start: number): { readonly words: string; readonly end: number } {
  const gap = /\s*/y
  let from = start
  while (from < Math.min(text.length, start + lookLengthMax)) {
    gap.lastIndex = from
    from += gap.exec(text)?.[0].length ?? 0
    lineEnd.lastIndex = from
    const end = lineEnd.exec(text)?.index ?? text.length
    const line = text.slice(from, Math.min(end, from + lookLengthMax))
    const words = cut(onOneLine(withoutMarks(line).replace(/^\s*#+/, '')), titleLengthMax)
    if (words !== '') return { words, end }
    from = end + 1
  }
  return { words: '', end: text.length }
}

/** Turns each run of white space and control characters into one space. */
export function onOneLine(text: string): string {
  // Single spaces are not matched: replacing each by itself would take most of the time.
  return text.replace(/[\s\p{Cc}]{2,}|[^\S ]|\p{Cc}/gu, ' ').trim()
}

/** At most `lengthMax` units, never half a surrogate pair. */
function cut(text: string, lengthMax: number): string {
  if (text.length <= lengthMax) return text
  return text.slice(0, isInsidePair(text, lengthMax) ? lengthMax - 1 : lengthMax).trimEnd()
}
