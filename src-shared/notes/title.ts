/** Derives a note's title and preview. Reads only the start of the text, because a note may have a million lines. */

import { dataKindOf, splitDataEnding } from '../basics/data-kind.ts'
import { fileNameOf } from '../basics/paths.ts'
import { asMarkdown } from '../canvas/projection.ts'
import { isDrawing } from '../drawings/layout.ts'
import { withoutDrawingData } from '../drawings/words.ts'
import { applyEdits, spansBefore } from '../markdown/edits.ts'
import { type FrontMatter, frontMatterOf, textsOf, textUnder } from '../markdown/front-matter.ts'
import { markupOf, plainTextOf } from '../markdown/plain-text.ts'
import { isLiteral, simplePlainText } from '../markdown/simple-text.ts'
import { withoutViewFences } from '../markdown/view-fences.ts'
import { splitNoteEnding } from './file-names.ts'
import {
  withoutLeadingFields,
  withoutScripts,
  withoutTaskDates,
  withPlainFields,
} from './preview-text.ts'
import { titleLengthMax } from './replicated/limits.ts'
import type { Note } from './replicated/note.ts'
import { isInsidePair } from './replicated/splice.ts'

export const previewLengthMax = 160
/** How far into a text title and preview are looked for. UTF-16 units. */
const scanLengthMax = 20_000
/** Plain text that is nearly always enough for both. The list needs ten thousand previews at once. */
const firstScanLength = 192
/** The same in the source, which has more marks where it needs the parser. */
const firstParseLength = 288
/** How much further a scan goes to reach the end of a line or a comment. */
const overhangMax = 2_048

/** How a note is shown in a list. */
export interface Head {
  readonly title: string
  readonly preview: string
}

export function headOf(note: Pick<Note, 'title' | 'body' | 'origin' | 'fields'>): Head {
  const { title, body, origin, fields } = note
  const kind = dataKindOf(fields)
  if (kind === null) return readHead(body, title, origin?.path ?? null)
  return readHead(asMarkdown(kind, body), displayTitleOf(note, body), null)
}

/** The explicit title, or else the derived one. A data note takes none from its text. */
export function displayTitleOf(
  { title, origin, fields }: Pick<Note, 'title' | 'origin' | 'fields'>,
  text: string,
): string {
  if (title !== null) return title
  if (dataKindOf(fields) === null) return derivedTitle(text, origin?.path)
  return cut(onOneLine(splitDataEnding(fileNameOf(origin?.path ?? '')).stem), titleLengthMax)
}

/**
 * The title of a note without an explicit one: the front matter's `title`, else the imported file's name (links refer to it),
 * else the first line with words, without markup. "" if there is none.
 */
export function derivedTitle(source: string, path: string | null = null): string {
  const text = scannedWords(source)
  return titleWith(frontMatterOf(text), text, path)
}

/** The title of a copy whose text is changed. One that came from the text may hold words that the copy has lost, such as a comment's. */
export function titleAfter(title: string, before: string, after: string): string {
  return after !== before && title === derivedTitle(before) ? derivedTitle(after) : title
}

/** `derivedTitle` with this reading of the text's front matter. */
export function titleWith(
  matter: FrontMatter | null,
  text: string,
  path: string | null = null,
): string {
  const named = namedTitle(matter, path)
  if (named !== null) return named
  const start = matter?.end ?? 0
  const hasTitle = (plain: string, end: number) =>
    fillsHead(plain) || (/\S/.test(plain) && isLiteral(text.slice(start, end)))
  for (const plain of plainBeginnings(text, start, hasTitle)) {
    const { words } = firstLine(plain)
    if (words !== '') return words
  }
  return ''
}

/** The words after front matter, title, fields and tags, on one line and without marks. If there are none, the fields or properties. */
export function preview(text: string, title: string | null, path: string | null = null): string {
  return readHead(text, title, path).preview
}

/** Of a drawing, the start of what a person wrote. */
function scannedWords(text: string): string {
  return isDrawing(text) ? withoutDrawingData(text.slice(0, 2 * scanLengthMax)) : text
}

/** The YAML of a view is no part of the preview, and a script only if the note has nothing else. */
function readHead(source: string, given: string | null, path: string | null): Head {
  const text = scannedWords(source)
  const head = headOfWords(text, given, path)
  const scanned = text.slice(0, scanLengthMax)
  const previewOf = (rest: string): string =>
    rest === scanned ? head.preview : headOfWords(rest, head.title, path).preview
  const words = withoutViewFences(scanned)
  return { ...head, preview: previewOf(withoutScripts(words)) || previewOf(words) }
}

function headOfWords(text: string, given: string | null, path: string | null): Head {
  const matter = frontMatterOf(text)
  const start = matter?.end ?? 0
  let title = given ?? namedTitle(matter, path)
  let body = ''
  let words = ''
  for (const plain of plainBeginnings(text, start, fillsHead)) {
    const first = firstLine(plain)
    if (first.words !== '') title ??= first.words
    const hasTitle = first.words === title
    body = hasTitle ? plain.slice(first.end) : plain
    const prose = withoutLeadingFields(body)
    // Fields may stand above the heading that repeats the title.
    const rest = hasTitle ? prose : withoutLeadingFields(withoutTitle(prose, title ?? ''))
    words = onOneLine(withPlainFields(withoutTaskDates(rest, text.slice(start))))
    if (words.length > previewLengthMax) break
  }
  if (words === '') words = onOneLine(withPlainFields(body))
  if (words === '' && matter !== null && !isDrawing(text))
    words = onOneLine(propertyPreview(matter, previewLengthMax))
  return { title: title ?? '', preview: cut(words, previewLengthMax) }
}

/** The offset after the front matter, and after the first line if that repeats the title. */
export function startBehindTitle(text: string, title: string): number {
  const start = frontMatterOf(text)?.end ?? 0
  for (const source of beginnings(text, start)) {
    const markup = markupOf(source)
    const { words, end } = firstLine(applyEdits(source, markup))
    if (words === '') continue
    if (words !== title) return start
    const [last] = spansBefore(markup, [{ from: end - 1, to: end }])
    lineEnd.lastIndex = start + (last?.from ?? 1) - 1
    return lineEnd.exec(text)?.index ?? text.length
  }
  return title === '' ? text.length : start
}

/** A plain text without its first line, if that repeats the title. */
export function withoutTitle(plain: string, title: string): string {
  const first = firstLine(plain)
  return first.words === title ? plain.slice(first.end) : plain
}

/** The text on one line, without Markdown markup. */
export function plainLine(text: string): string {
  return onOneLine(plainTextOf(text))
}

function namedTitle(matter: FrontMatter | null, path: string | null): string | null {
  const written = matter === null ? null : textUnder(matter, 'title')
  const file = splitNoteEnding(fileNameOf(path ?? '')).stem
  // A template's `title` is meant for the notes that are made from it.
  const isPlaceholder = /<%|\{\{.*\}\}/.test(written ?? '') && file !== ''
  const names = [isPlaceholder ? '' : (written ?? ''), file].map((name) =>
    cut(onOneLine(name), titleLengthMax),
  )
  return names.find((name) => name !== '') ?? null
}

const fillsHead = (plain: string): boolean => plain.length >= firstScanLength

/** Ever longer beginnings of the text after `start`, as plain text. The first ends once it `isEnough`, and mostly needs no parse. */
function* plainBeginnings(
  text: string,
  start: number,
  isEnough: (plain: string, end: number) => boolean,
): Generator<string> {
  let isWhole = true
  const simple = simplePlainText(text, start, (plain, end) => {
    isWhole = !isEnough(plain, end)
    return !isWhole
  })
  if (simple !== null) yield simple
  if (simple !== null && isWhole) return
  for (const source of beginnings(text, start)) yield plainTextOf(source)
}

/** Ever longer beginnings of the text after `start`, each behind a line break, so that a rule is not read as more front matter. */
function* beginnings(text: string, start: number): Generator<string> {
  for (let length = firstParseLength; ; length *= 3) {
    const end = endOfScan(text, start, Math.min(length, scanLengthMax))
    yield `\n${text.slice(start, end)}`
    if (end >= text.length || length >= scanLengthMax) return
  }
}

/** A scan ends with a line, and behind a comment that it has opened, so that it cuts no construct in two. */
function endOfScan(text: string, start: number, length: number): number {
  if (start + length >= text.length) return text.length
  const seen = text.slice(start, start + length)
  const ahead = text.slice(start + length, start + length + overhangMax)
  const isInComment = seen.includes('%%') && seen.split('%%').length % 2 === 0
  const comment = isInComment ? ahead.indexOf('%%') + 1 : 0
  const rest = ahead.slice(comment).search(/[\r\n]/)
  return start + length + (rest < 0 ? ahead.length : comment + rest)
}

const lineEnd = /[\r\n]/g
const line = /\S[^\r\n]*/g

/** The first line with words in a plain text. If there is none, `end` is the end of the text. */
function firstLine(plain: string): { readonly words: string; readonly end: number } {
  line.lastIndex = 0
  for (let found = line.exec(plain); found !== null; found = line.exec(plain)) {
    const words = cut(
      onOneLine(found[0].slice(0, scanLengthMax).replace(/^#+/, '')),
      titleLengthMax,
    )
    if (words !== '') return { words, end: line.lastIndex }
  }
  return { words: '', end: plain.length }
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

/** The title is shown already, and the others say nothing about the note. */
const unshownProperties = new Set(['title', 'cssclass', 'cssclasses'])
const wikiLink = /!?\[\[(?:[^[\]|]*\|)?([^[\]]*)\]\]/g

/**
 * The preview of a note that has only properties: "author: Ursula Le Guin · rating: 7".
 * Empty properties are left out, and web addresses come last. Stops soon after `length`.
 */
function propertyPreview(matter: FrontMatter, length: number): string {
  const words: string[] = []
  const addresses: string[] = []
  let written = 0
  for (const field of matter.fields) {
    const { key } = field
    if (written > length) break
    if (unshownProperties.has(key)) continue
    const joined = textsOf(matter, field).join(', ')
    const value = joined
      .slice(0, 4 * length)
      .replace(wikiLink, '$1')
      .trim()
    if (value === '') continue
    const isAddress = /^https?:\/\//.test(value)
    ;(isAddress ? addresses : words).push(`${key}: ${value}`)
    if (!isAddress) written += key.length + value.length
  }
  return [...words, ...addresses].join(' · ')
}
