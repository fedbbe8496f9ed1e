/**
 * Markdown parsing with bounded work per step. A parser step cannot be interrupted and takes longer with the size of its line or
 * block, so machine-generated data would freeze the window for half a minute per keystroke. Therefore long lines, deeply
 * nested content and notes of very many lines are treated as plain text, and long blocks are parsed a few lines at a time.
 */
import { commonmarkLanguage } from '@codemirror/lang-markdown'
import { DocInput, Language } from '@codemirror/language'
import type { Extension, Text } from '@codemirror/state'
import {
  type Input,
  type NodeType,
  Parser,
  type PartialParse,
  Tree,
  TreeFragment,
} from '@lezer/common'
import { styleTags, tags } from '@lezer/highlight'
import type { BlockContext, Line, MarkdownExtension, MarkdownParser } from '@lezer/markdown'
import { dialect } from '../../src-shared/markdown/dialect.ts'
import { withoutOpeningLines } from '../../src-shared/markdown/fragments.ts'
import { inputOf } from '../../src-shared/markdown/syntax/internals.ts'
import { isGrowingTable } from '../../src-shared/markdown/syntax/tables.ts'
import { parseWhole } from '../../src-shared/markdown/syntax/whole-text.ts'
import { colorCode } from './code-colors.ts'

/** All lengths are in UTF-16 units. A longer line is plain text. */
export const lineLengthMax = 4_096
/** A longer paragraph is split for highlighting, because each keystroke reparses the whole paragraph. */
export const paragraphLengthMax = 4_096
/** Code and HTML up to this length are parsed as one block. Longer code gets no syntax highlighting. */
export const blockLengthMax = 65_536
/** In a longer note, or one with more lines, no code is highlighted: finding the code blocks scans the whole tree in one step. */
export const coloredLengthMax = 524_288
export const coloredLinesMax = 5_000
/** Maximum length of a line that closes a fence. */
const fenceLengthMax = 256
/**
 * A note with more lines is plain text: the parser closes a list, a quote or the note in one step that grows with its nodes.
 * A line that begins with several marks of quotes or lists counts once for each.
 */
export const linesMax = 10_000
/** Maximum depth of quotes and lists; deeper content is plain text. */
export const nestingMax = 24

/** Markdown, with syntax highlighting for code in common languages. */
export function boundedMarkdown(): Extension {
  const { data, parser } = commonmarkLanguage
  const extensions = [longFences, boundedBlocks, tagMarks, coloredCode]
  const configured = (parser as MarkdownParser).configure(dialect).configure(extensions)
  return new Language(data, new WholeLines(configured), [], 'markdown').extension
}

/**
 * Trims reusable tree fragments to whole lines. Otherwise the parser searches backwards for the line end one unit at a time,
 * which dominates the cost on a long line. Also applies `linesMax`.
 */
class WholeLines extends Parser {
  readonly #parser: Parser

  constructor(parser: Parser) {
    super()
    this.#parser = parser
  }

  override createParse(
    input: Input,
    fragments: readonly TreeFragment[],
    ranges: readonly { from: number; to: number }[],
  ): PartialParse {
    if (hasMoreLines(input, linesMax)) {
      return plainText(this.#parser.parse('').type, input.length)
    }
    const whole = withoutOpeningLines(input, fragments).flatMap((fragment) => {
      const { from, to, tree, offset, openStart, openEnd } = fragment
      const end = lineStartBefore(input, to)
      if (end === to) return [fragment]
      return end <= from ? [] : [new TreeFragment(from, end, tree, offset, openStart, openEnd)]
    })
    const lines = input instanceof DocInput ? new LineFeedInput(input.doc) : input
    return parseWhole(input.read.bind(input), input.length, whole, (reusable) =>
      this.#parser.createParse(lines, reusable, ranges),
    )
  }
}

class NoParser extends Parser {
  override createParse(input: Input): PartialParse {
    return plainText(commonmarkLanguage.parser.parse('').type, input.length)
  }
}

/** For a text that is no Markdown. It must take precedence. */
export function noMarkdown(): Extension {
  return new Language(commonmarkLanguage.data, new NoParser()).extension
}

/** Shows the parser a space for the CR of a CR LF. Otherwise it sees an extra cell in a table, and no end of an HTML block. */
class LineFeedInput extends DocInput {
  override chunk(from: number): string {
    const line = super.chunk(from)
    return line.endsWith('\r') ? `${line.slice(0, -1)} ` : line
  }
}

const containerMark = /[ \t]*(?:>|(?:[-+*]|\d{1,9}[.)])[ \t])/y

/** Counts as `linesMax` says. */
function hasMoreLines(input: Input, max: number): boolean {
  if (!(input instanceof DocInput) || input.length < max) return false
  return input.doc.lines > max || countLines(input.doc) > max
}

/** An edit keeps most parts of a text, which are then not read again. */
const lineCounts = new WeakMap<Text, number>()

function countLines(text: Text): number {
  const count =
    lineCounts.get(text) ??
    text.children?.reduce((sum, part) => sum + countLines(part), 0) ??
    text.toJSON().reduce((sum, line) => sum + weightOf(line), 0)
  lineCounts.set(text, count)
  return count
}

function weightOf(line: string): number {
  if (line.length > lineLengthMax) return 1
  let marks = 0
  containerMark.lastIndex = 0
  while (marks < nestingMax && containerMark.test(line)) marks++
  return Math.max(1, marks)
}

/** A finished parse that found no Markdown. */
function plainText(top: NodeType, length: number): PartialParse {
  const tree = new Tree(top, [], [], length)
  return { advance: () => tree, parsedPos: length, stopAt: () => undefined, stoppedAt: null }
}

function lineStartBefore(input: Input, to: number): number {
  for (let end = to; end > 0; end -= lineLengthMax) {
    const from = Math.max(0, end - lineLengthMax)
    const at = input.read(from, end).lastIndexOf('\n')
    if (at >= 0) return from + at + 1
  }
  return 0
}

/** The block that begins here does not end within the limit. */
function isEndless(context: BlockContext, end: RegExp): boolean {
  const { lineStart } = context
  const ahead = inputOf(context).read(lineStart, lineStart + blockLengthMax)
  return ahead.length === blockLengthMax && !end.test(ahead)
}

/** The pattern of at most as many marks of quotes as this line has. Further marks would be content. */
function quotesOf({ text, pos }: Line): string {
  return `(?:[ \\t]*>){0,${text.slice(0, pos).split('>').length - 1}}`
}

/** The pattern of what may stand before the fence that closes the one on this line. A line with less ends the block too. */
function indentOf(line: Line): string {
  const from = line.text.slice(0, line.pos).lastIndexOf('>') + 1
  const same = line.text.slice(from, line.pos).replace(/\S+\t/g, '\t').replace(/\S/g, ' ')
  return `${quotesOf(line)}(?: {0,${line.baseIndent - line.countIndent(from) + 3}}|${same})`
}

/**
 * The length of the fence that opens here, negative for tildes: a composite block can store only a number. 0 if no fence opens
 * here, or if it closes within the limit.
 */
function endlessFence(context: BlockContext, line: Line): number {
  const { text, pos } = line
  const marks = /^(?:`{3,}(?=[^`]*$)|~{3,})/.exec(text.slice(pos))?.[0] ?? ''
  const fence = marks.startsWith('~') ? -marks.length : marks.length
  if (fence === 0) return 0
  return isEndless(context, new RegExp(`\\n${indentOf(line)}${closing(fence)}\\n`)) ? fence : 0
}

function closing(fence: number): string {
  return `${fence < 0 ? '~' : '`'}{${Math.abs(fence)},}[ \\t\\r]*`
}

const anyFence = /^ {0,3}(?:`{3,}|~{3,})[ \t\r]*$/

/** Consumes several lines as one node, because a node per line makes the tree slow to traverse. Returns their end position. */
function consumeLines(
  context: BlockContext,
  line: Line,
  isLast: (text: string) => boolean = () => false,
): number {
  const start = context.lineStart
  for (;;) {
    const end = context.lineStart + line.text.length
    const isOver = end - start >= lineLengthMax || isLast(line.text)
    if (!context.nextLine() || isOver) return end
  }
}

/**
 * Parses a fence that closes far below, or never, as a composite block in many small steps. The block includes its closing line,
 * so it ends when the previous line was the closing fence.
 */
const longFences: MarkdownExtension = {
  defineNodes: [
    {
      name: 'LongCode',
      block: true,
      composite: (context, _line, fence) => {
        const { lineStart } = context
        const from = Math.max(0, lineStart - fenceLengthMax)
        const before = inputOf(context).read(from, lineStart - 1)
        return !new RegExp(`\\n {0,3}${closing(fence)}$`).test(before)
      },
    },
    { name: 'LongCodeLines', block: true, style: tags.monospace },
  ],
  parseBlock: [
    {
      name: 'LongCode',
      before: 'LinkReference',
      parse: (context, line) => {
        const start = context.lineStart
        if (context.parentType().name === 'LongCode') {
          const end = consumeLines(context, line, (text) => anyFence.test(text))
          if (end > start) context.addElement(context.elt('LongCodeLines', start, end))
          return true
        }
        const fence = context.depth > 1 ? 0 : endlessFence(context, line)
        if (fence === 0) return false
        const mark = context.elt('LongCodeLines', start, start + line.text.length)
        // The parser skips the composite check for the next line, which is known not to close the fence.
        context.nextLine()
        context.startComposite('LongCode', start - context.lineStart, fence)
        context.addElement(mark)
        return null
      },
    },
  ],
}

/** Start and end patterns of HTML blocks. Any other ends at an empty line. */
const markup: readonly (readonly [RegExp, RegExp])[] = [
  [/^<(?:script|pre|style|textarea)\b/i, /<\/(?:script|pre|style|textarea)>/i],
  [/^<!--/, /-->/],
  [/^<\?/, /\?>/],
  [/^<!\[CDATA\[/, /\]\]>/],
  [/^<![A-Z]/i, />/],
]
/** A line that is not indented code, inside or outside a quote. */
const notIndented = /\n(?:> ?)* {0,3}[^\s>]/

/** Whether a block over the size limit starts here that the parser would consume in one step. */
function isEndlessBlock(context: BlockContext, line: Line): boolean {
  if (line.indent >= line.baseIndent + 4) return isEndless(context, notIndented)
  const text = line.text.slice(line.pos)
  if (!text.startsWith('<')) return endlessFence(context, line) !== 0
  const end = markup.find(([begin]) => begin.test(text))?.[1]
  return isEndless(context, end ?? new RegExp(`\\n${quotesOf(line)}[ \\t\\r]*\\n`))
}

const boundedBlocks: MarkdownExtension = {
  parseBlock: [
    {
      name: 'PlainLine',
      before: 'LinkReference',
      parse: (context, line) => {
        const isShort = line.text.length <= lineLengthMax && context.depth <= nestingMax
        if (isShort && !isEndlessBlock(context, line)) return false
        const from = context.lineStart + line.pos
        let end = context.lineStart + line.text.length
        // Inside a quote or list take only one line: the next may be outside the container.
        if (isShort && context.depth === 1) end = consumeLines(context, line)
        else context.nextLine()
        context.addElement(context.elt('Paragraph', from, end))
        return true
      },
      endLeaf: (_context, line, leaf) =>
        leaf.content.length + line.text.length > paragraphLengthMax &&
        (line.text.length > lineLengthMax || !isGrowingTable(leaf)),
    },
  ],
}

/** HTML tags are styled like Markdown marks: a nested parser per tag would dominate the cost. */
const tagMarks: MarkdownExtension = {
  props: [styleTags({ HTMLTag: tags.processingInstruction })],
}

const coloredCode: MarkdownExtension = {
  wrap: (parse, input, fragments, ranges) =>
    input.length > coloredLengthMax || hasMoreLines(input, coloredLinesMax)
      ? parse
      : colorCode(parse, input, fragments, ranges),
}
