/**
 * Splits text into segments, the smallest parts that are kept whole in a conflict: a sentence in prose, otherwise a line (item,
 * task, heading, table row, line of code). White space between segments belongs to no segment.
 */
import { frontMatterOf } from '../markdown/front-matter.ts'
import { nameAt } from '../markdown/yaml/entries.ts'

type Form = 'sentence' | 'line' | 'item' | 'task' | 'heading' | 'row' | 'code' | 'field'

export interface Segment {
  readonly form: Form
  /** From the start of the indentation to the last visible character. UTF-16 units. */
  readonly from: number
  readonly to: number
  readonly text: string
  /** In columns. */
  readonly indent: number
  /** Index of the parent segment, such as the item above a sub-item or the header of a table; -1: none. */
  readonly head: number
  /** The lines of a list item's parents, without their ticks. They tell equal items apart. */
  readonly parents?: string
}

/** In UTF-16 units. The nearest parents count. */
const parentsLengthMax = 400

interface Line {
  readonly from: number
  readonly text: string
  readonly indent: number
}

export function segmentsOf(text: string): readonly Segment[] {
  const lines = linesOf(text)
  const segments: Segment[] = []
  const matterEnd = frontMatterOf(text)?.end ?? 0
  let fence: { readonly mark: string; readonly head: number } | null = null
  lines.forEach((line, at) => {
    const add = (form: Form, head: number) => segments.push(segmentOf(line, form, head))
    const opens = /^\s*(`{3,}|~{3,})/.exec(line.text)?.[1]
    if (line.from < matterEnd) add('field', at === 0 ? -1 : Math.max(0, headAbove(segments, line)))
    else if (fence !== null) {
      add('code', fence.head)
      if (opens?.startsWith(fence.mark) === true && line.text.trim() === opens) fence = null
    } else if (opens !== undefined) {
      fence = { mark: opens, head: segments.length }
      add('code', headAbove(segments, line))
    } else if (isRow(line, rowAbove(segments, line, text), lines[at + 1])) {
      const above = rowAbove(segments, line, text)
      add('row', above === undefined ? headAbove(segments, line) : headOfTable(segments, above))
    } else {
      const form = formOf(line.text)
      const head = headAbove(segments, line)
      if (form === 'sentence' && head < 0) {
        for (const segment of sentencesOf(line)) segments.push(segment)
      } else if (form !== 'sentence' && head >= 0) {
        const parent = segments[head] as Segment
        const parents = `${parent.parents ?? ''}\n${untickedText(parent).trim()}`.slice(
          -parentsLengthMax,
        )
        segments.push({ ...segmentOf(line, form, head), parents })
      } else add(form === 'sentence' ? 'line' : form, head)
    }
  })
  return segments
}

/** Skips blank lines. */
function linesOf(text: string): readonly Line[] {
  const lines: Line[] = []
  let from = 0
  for (const whole of text.split('\n')) {
    const line = whole.trimEnd()
    if (line !== '') lines.push({ from, text: line, indent: indentOf(line) })
    from += whole.length + 1
  }
  return lines
}

/** In columns; a tab counts as four. */
export function indentOf(line: string): number {
  const space = /^[ \t]*/.exec(line)?.[0] ?? ''
  return space.replaceAll('\t', '    ').length
}

function segmentOf({ from, text, indent }: Line, form: Form, head: number): Segment {
  return { form, from, to: from + text.length, text, indent, head }
}

function formOf(text: string): Form {
  if (/^\s*([-*+]|\d{1,9}[.)])\s+\[[ xX]\](\s|$)/.test(text)) return 'task'
  if (/^\s*([-*+]|\d{1,9}[.)])(\s|$)/.test(text)) return 'item'
  if (/^ {0,3}#{1,6}(\s|$)/.test(text)) return 'heading'
  return /^ {0,3}(>|([-*_=]\s*){3,}$)/.test(text) ? 'line' : 'sentence'
}

const underHead = /^\s*\|?\s*:?-+:?\s*(\|\s*:?-+:?\s*)*\|?$/

/** `above`: the row right above; undefined: there is none. */
function isRow({ text }: Line, above: Segment | undefined, below: Line | undefined): boolean {
  if (/^\s*\|/.test(text)) return true
  if (!text.includes('|')) return false
  return above !== undefined || (below?.text.includes('|') === true && underHead.test(below.text))
}

/** The table row directly above the line. */
function rowAbove(segments: readonly Segment[], line: Line, text: string): Segment | undefined {
  const last = segments.at(-1)
  if (last?.form !== 'row') return undefined
  return text.indexOf('\n', last.to) === line.from - 1 ? last : undefined
}

/** The first row of the table that a row belongs to. */
function headOfTable(segments: readonly Segment[], row: Segment): number {
  return segments[row.head]?.form === 'row' ? row.head : segments.length - 1
}

/** The parent of an indented line is the nearest earlier line with less indentation. */
function headAbove(segments: readonly Segment[], { indent }: Line): number {
  if (indent < 2) return -1
  let at = segments.length - 1
  while (at >= 0 && (segments[at] as Segment).indent >= indent) at = (segments[at] as Segment).head
  return at
}

// After 。！？ always; after ! ? … before a space; after a full stop as `isEnd` says. Closing signs belong to the sentence.
const sentenceEnd =
  /[。！？．｡]+[」』）”’》】]*|[!?…]+["'”’»)\]*_~]*(?=\s)|\.["'”’»)\]*_~]*(?=\s)/gu

function sentencesOf(line: Line): readonly Segment[] {
  const segments: Segment[] = []
  const { text } = line
  let from = 0
  const cut = (to: number) => {
    const content = text.slice(from, to)
    const start = from === 0 ? 0 : from + content.length - content.trimStart().length
    if (start < to) segments.push(sentence(line, start, to))
    from = to
  }
  for (const match of text.matchAll(sentenceEnd)) {
    const to = match.index + match[0].length
    if (
      !match[0].startsWith('.') ||
      isEnd(text.slice(Math.max(from, match.index - 40), match.index), text.slice(to, to + 8))
    )
      cut(to)
  }
  cut(text.length)
  return segments
}

function sentence(line: Line, from: number, to: number): Segment {
  const text = line.text.slice(from, to)
  const indent = from === 0 ? line.indent : 0
  return { form: 'sentence', from: line.from + from, to: line.from + to, text, indent, head: -1 }
}

/** A full stop ends a sentence unless what follows goes on in lower case or the word before looks like an abbreviation. */
function isEnd(before: string, after: string): boolean {
  if (/^\s*["'“‘«([*_~]*\p{Ll}/u.test(after)) return false
  if (closingSign.test(before)) return true
  const word = /([\p{L}\p{N}\p{M}]+)[^\p{L}\p{N}]*$/u.exec(before)?.[1] ?? ''
  return word.length >= 5 || (word.length >= 3 && !/^\p{Lu}/u.test(word)) || shortWord.test(word)
}

/** An abbreviation's full stop follows its last letter, never the end of a link, of markup or of an amount. */
const closingSign = /[\])*_~`"”»%\p{Sc}]$/u
/** English words of two letters that often end a sentence. */
const shortWord = /^(?:be|by|do|go|in|is|it|me|of|on|so|to|up|us)$/

/** Whether the segment is a table's header: a row followed by a delimiter row. */
export function isHeadOfTable(segments: readonly Segment[], at: number): boolean {
  const segment = segments[at]
  const below = segments[at + 1]
  return segment?.form === 'row' && below?.head === at && underHead.test(below.text)
}

export function isListed({ form }: Segment): boolean {
  return form === 'item' || form === 'task'
}

/** 1 to 6; 0 if the segment is not a heading. */
export function levelOf({ form, text }: Segment): number {
  return form === 'heading' ? text.trimStart().search(/[^#]|$/) : 0
}

/** The front matter key; null for other segments and for continuation lines. */
export function keyOf({ form, text }: Segment): string | null {
  return form === 'field' ? nameAt(text) : null
}

export function untickedText({ form, text }: Segment): string {
  return form === 'task' ? text.replace(/\[[xX]\]/, '[ ]') : text
}

/** An item's number is a position, not a word. */
export function unnumberedText({ text }: Segment): string {
  return text.replace(/^\s*\d{1,9}[.)]\s/, '')
}
