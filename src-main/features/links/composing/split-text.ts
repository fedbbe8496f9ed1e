/** Splits a text into a selection and the rest. Each part gets the footnotes and link definitions that it uses. Pure. */

import { lineBreakOf } from '../../../../src-shared/basics/line-break.ts'
import { fail, type Outcome, ok } from '../../../../src-shared/basics/outcome.ts'
import { applyEdits, type Edit, withBlocks } from '../../../../src-shared/markdown/edits.ts'
import { frontMatterOf } from '../../../../src-shared/markdown/front-matter.ts'
import {
  definitionsFor,
  definitionText,
  isWithin,
  type Label,
  labelsOf,
} from '../../../../src-shared/markdown/labels.ts'
import { parseMarkdown } from '../../../../src-shared/markdown/parse.ts'
import type { Span } from '../../../../src-shared/markdown/span.ts'
import { lineStart } from '../../../../src-shared/merging/outline.ts'

export interface SplitText {
  /** What has left the text. */
  readonly span: Span
  readonly extracted: string
  readonly rest: string
  /** Where `rest` has the link. */
  readonly link: Span
  /** What has taken the place of `span`. */
  readonly left: string
}

/** Half of one of these would be read as something else. */
const indivisible =
  /Code$|^Code|Math|Comment|^HTML|^Wiki|^Footnote|Footnote$|^(?:Link|Image|URL|LinkReference|Table|TaskMarker|BlockId|Hashtag)$/
/** A selection may lie within one of these, but not reach out of it. */
const enclosing = /Emphasis$|^(?:Strikethrough|Highlight|TableCell|SetextHeading\d)$/
const listMark = String.raw`(?:[-*+]|\d+[.)])[ \t]+`
const lineMarks = new RegExp(String.raw`^[ \t>]*(?:${listMark}(?:\[.\] )?|#+ +)?$`)
const itemStart = new RegExp(String.raw`^[ \t>]*${listMark}`)

export function splitText(
  text: string,
  selection: Span,
  link: string,
): Outcome<SplitText, 'empty' | 'properties' | 'partial'> {
  const span = spanOf(text, selection)
  if (span === null) return fail('empty')
  if (span.from < (frontMatterOf(text)?.end ?? 0)) return fail('properties')
  if (cutsSyntax(text, span)) return fail('partial')

  const labels = labelsOf(text)
  const isSelected = (each: Span): boolean => isWithin(each, span)
  const taken = definitionsFor(labels, labels.filter(isSelected)).filter((at) => !isSelected(at))
  const staying = labels.filter((each) => ![span, ...taken].some((at) => isWithin(each, at)))
  const needed = definitionsFor(labels, staying)
  const removals = taken.filter((each) => !needed.includes(each)).map((at) => removal(text, at))

  const sourceOf = (definition: Label): string => definitionText(text, definition)
  const lineBreak = lineBreakOf(text)
  const words = withBlocks(unindent(text, span) + lineBreak, taken.map(sourceOf), lineBreak)
  const lead = leadOf(text, span)
  // A rule directly below would make the link a heading.
  const isAboveRule = /^[ \t]*\r?\n *(?:-{2,}|=+)[ \t]*(?:[\r\n]|$)/.test(text.slice(span.to))
  const gap = isAboveRule && lineStart(text, span.from) === span.from ? lineBreak : ''
  const left = lead + link + gap
  const rest = applyEdits(text, [...removals, { ...span, insert: left }])
  const above = removals.filter(({ to }) => to <= span.from)
  const from = applyEdits(text.slice(0, span.from), above).length + lead.length
  return ok({
    span,
    left,
    extracted: frontMatterOf(words) === null ? words : lineBreak + words,
    rest: withBlocks(rest, needed.filter(isSelected).map(sourceOf), lineBreak),
    link: { from, to: from + link.length },
  })
}

/** Without white space at its ends. Several lines take the first one's marks along, which the live preview hides. */
function spanOf(text: string, selection: Span): Span | null {
  const selected = text.slice(selection.from, selection.to)
  const words = selected.trim()
  if (words === '') return null
  const from = selection.to - selected.trimStart().length
  const start = lineStart(text, from)
  const marks = text.slice(start, from)
  const isWhole = words.includes('\n') ? lineMarks.test(marks) : marks.trim() === ''
  return { from: isWhole ? start : from, to: from + words.length }
}

function cutsSyntax(text: string, span: Span): boolean {
  let isCut = false
  parseMarkdown(text).iterate({
    ...span,
    enter: ({ name, from, to }) => {
      const node = { from, to: from + text.slice(from, to).trimEnd().length }
      if (isWithin(node, span) || node.to <= span.from || node.from >= span.to) return false
      const isInCell = name === 'Table' && !/[|\n]/.test(text.slice(span.from, span.to))
      isCut ||= indivisible.test(name) ? !isInCell : enclosing.test(name) && !isWithin(span, node)
      return true
    },
  })
  return isCut
}

/** Nested items would be code at the start of a note. Code keeps its indentation. */
function unindent(text: string, { from, to }: Span): string {
  const words = text.slice(from, to)
  const indent = words.length - words.trimStart().length
  if (indent === 0 || parseMarkdown(text).resolve(from + indent, 1).name === 'CodeText')
    return words
  return words.replace(new RegExp(`^[ \\t]{1,${indent}}`, 'gm'), '')
}

/** The marks that keep the link in its list or quote. */
function leadOf(text: string, { from, to }: Span): string {
  if (lineStart(text, from) !== from) return ''
  const words = text.slice(from, to)
  const [indent = ''] = /^[ \t>]*/.exec(words) ?? []
  const first = parseMarkdown(text).resolve(from + indent.length, 1)
  if (first.name === 'CodeText') return ''
  const isInQuote = from > 0 && /^[ \t]*>/.test(text.slice(lineStart(text, from - 1), from))
  return itemStart.exec(words)?.[0] ?? (isInQuote ? indent : indent.replace(/>.*/, ''))
}

/** With its line break. */
function removal(text: string, { from, to }: Span): Edit {
  return { from, to: text.indexOf('\n', to) + 1 || to, insert: '' }
}
