/**
 * Parses a whole text at once, outside the editor. Lezer takes quadratic time on some machine-made texts. The editor shows those
 * as plain text, but here every link must be found, so they are parsed in chunks instead.
 */

import type { Tree } from '@lezer/common'
import {
  type BlockContext,
  parser as commonMark,
  type Element,
  type InlineContext,
  type MarkdownConfig,
  type MarkdownParser,
} from '@lezer/markdown'
import { withInertDrawingData } from '../drawings/words.ts'
import { dialect } from './dialect.ts'
import { blockStarts, hideFarMarks } from './long-blocks.ts'
import { withBoundedNesting } from './nesting.ts'
import { packBlocks, packElements } from './packing.ts'
import type { Read } from './span.ts'
import { matchAt } from './syntax/matching.ts'
import { isGrowingTable } from './syntax/tables.ts'
import { parseWhole } from './syntax/whole-text.ts'

/** Maximum depth of quotes and lists. Deeper marks are text. */
export const containerDepthMax = 64
/** In UTF-16 units. A longer paragraph is split between two lines. */
export const leafLengthMax = 8_192
/** A paragraph with more marks is parsed in chunks, because each mark may search the rest of its chunk. */
export const inlineMarksMax = 512
/** A chunk ends at the first space outside all brackets and code after this many marks. */
const chunkMarks = 64
/** In UTF-16 units. The nodes of a longer text or paragraph are packed, which costs time and saves memory. */
export const unpackedLengthMax = 128 * 1024
/** In UTF-16 units. In such a paragraph, a chunk also ends at a space after this much without a mark: tags and addresses need none. */
export const unmarkedLengthMax = 2_048

/** `parseMarkdown`, or a function that remembers its result. */
export type Parse = (text: string) => Tree

let parser: MarkdownParser | undefined

/** One request asks a long text many questions. Its tree is reused for as long as the garbage collector leaves it. */
let lastLongTree: WeakRef<Tree> | undefined
const longTexts = new WeakMap<Tree, string>()

export function parseMarkdown(text: string): Tree {
  if (text.length <= unpackedLengthMax) return parseAnew(text, false)
  const last = lastLongTree?.deref()
  if (last !== undefined && longTexts.get(last) === text) return last
  const tree = parseAnew(text, true)
  lastLongTree = new WeakRef(tree)
  longTexts.set(tree, text)
  return tree
}

export function parseAnew(text: string, isPacked: boolean): Tree {
  parser ??= commonMark.configure([dialect, bounded, blockStarts])
  return parseWith(parser, text, isPacked)
}

let blockParser: MarkdownParser | undefined

/** The tree without inline nodes, which takes a fraction of the time. */
export function parseBlocks(text: string): Tree {
  blockParser ??= commonMark.configure([dialect, bounded, blockStarts, withoutInline])
  return parseWith(blockParser, text, text.length > unpackedLengthMax)
}

const withoutInline: MarkdownConfig = {
  parseInline: [{ name: 'Skipped', before: 'Bounded', parse: (context) => context.end }],
}

function parseWith(parser: MarkdownParser, text: string, isPacked: boolean): Tree {
  const started = parser.startParse(withBoundedNesting(normalize(withInertDrawingData(text))))
  const read: Read = (from, to) => text.slice(from, to)
  const parse = parseWhole(read, text.length, [], () => started)
  if (isPacked) packBlocks(started as BlockContext)
  const beforeStep = isPacked ? hideFarMarks(started as BlockContext) : null
  for (;;) {
    beforeStep?.()
    const tree = parse.advance()
    if (tree !== null) return tree
  }
}

/** For several questions about one text. */
export function parseOnce(): Parse {
  let tree: Tree | undefined
  return (text) => {
    tree ??= parseMarkdown(text)
    return tree
  }
}

/** Keeps every offset. Lezer knows only LF, and backtracks in very long runs of spaces. */
function normalize(text: string): string {
  const lines = text.includes('\r') ? text.replaceAll('\r\n', ' \n').replaceAll('\r', '\n') : text
  if (lines.length < leafLengthMax) return lines
  return lines.replace(
    /(?<![ \t>])[ \t>]{512,}/g,
    (run) => `${run.slice(0, 256)}${'.'.repeat(run.length - 257)} `,
  )
}

const marks = /[\\*_~=[\]()<>`$%&^\n]/g
const marksOrSpaces = new RegExp(`${marks.source}| `, 'g')

/** Where the chunk that begins at `from` ends. */
function chunkEnd(text: string, from: number): number {
  let count = 0
  let open = 0
  let isCode = false
  let lastOpening = from
  const pattern = text.length > unpackedLengthMax ? marksOrSpaces : marks
  pattern.lastIndex = from
  for (let mark = pattern.exec(text), previous = from; mark !== null; mark = pattern.exec(text)) {
    const sign = mark[0]
    const at = mark.index
    if (sign === ' ') {
      if (at - previous > unmarkedLengthMax) return at
      continue
    }
    if (count >= chunkMarks && !isCode) {
      if (sign === '\n') return at
      const space = open === 0 ? text.slice(previous, at).indexOf(' ') : -1
      if (space >= 0) return previous + space
    }
    // A link that has just begun goes into the next chunk whole.
    if ((sign === '[' || sign === '<') && at > from && !/[[\](]/.test(text.charAt(at - 1))) {
      lastOpening = text[at - 1] === '!' ? at - 1 : at
    }
    if (sign === '[' && text.startsWith(']]', at - 2)) lastOpening = at
    if (++count > inlineMarksMax) return lastOpening > (from + at) / 2 ? lastOpening : at
    if (sign === '`' && text[at - 1] !== '`') isCode = !isCode
    else if (sign === '\n') open = 0
    else if ('[(<'.includes(sign)) open++
    else if ('])>'.includes(sign)) open = Math.max(0, open - 1)
    previous = at
  }
  return text.length
}

function hasTooManyMarks(text: string): boolean {
  if (text.length <= inlineMarksMax) return false
  marks.lastIndex = 0
  for (let count = 0; marks.test(text);) if (++count > inlineMarksMax) return true
  return false
}

/** A chunk that could not be divided must not be divided again. */
function isChunked(text: string): boolean {
  return (
    hasTooManyMarks(text) || (text.length > unpackedLengthMax && chunkEnd(text, 0) < text.length)
  )
}

function parseInChunks(context: InlineContext): number {
  const { text, offset } = context
  let waiting: Element[] = []
  for (let from = 0; from < text.length;) {
    const to = chunkEnd(text, from)
    const elements = context.parser.parseInline(text.slice(from, to), offset + from)
    for (const element of elements) waiting.push(element)
    if (text.length > unpackedLengthMax && waiting.length > inlineMarksMax) {
      context.addElement(packElements(context, waiting))
      waiting = []
    }
    from = to
  }
  for (const element of waiting) context.addElement(element)
  return context.end
}

/**
 * Where a node can begin. Impossibly long host names stay text. Spaces count only before a line break: Lezer
 * would read the rest of a run from each of its spaces, and the padding of a table is full of long runs.
 */
const nodeStart =
  /[\\&`<*_~=[\]!#$%^]|(?<! ) {2,}\n|(?:www\.|https?:\/\/)(?![\w.-]{256})|\b(?:mailto:|xmpp:|[\w.+-]{1,100}@)/g
const longHost = /(?:www\.|https?:\/\/)[\w.-]{256}/y

/** Otherwise every inline parser is tried at every character. */
function skipWords(context: InlineContext, position: number): number {
  const start = matchAt(context, longHost, position) === null ? position : position + 1
  const found = matchAt(context, nodeStart, start)
  const next = found === null ? context.end : context.offset + found.index
  return next > position ? next : -1
}

const bounded: MarkdownConfig = {
  parseBlock: [
    {
      name: 'TooDeep',
      before: 'LinkReference',
      parse: (context, line) => {
        if (context.depth <= containerDepthMax) return false
        const from = context.lineStart + line.pos
        const text = line.text.slice(line.pos)
        const children = context.parser.parseInline(text, from)
        context.nextLine()
        context.addElement(context.elt('Paragraph', from, from + text.length, children))
        return true
      },
      endLeaf: (_context, _line, leaf) =>
        leaf.content.length > leafLengthMax && !isGrowingTable(leaf),
    },
  ],
  parseInline: [
    {
      name: 'Bounded',
      before: 'Escape',
      parse: (context, _next, position) =>
        position === context.offset && isChunked(context.text)
          ? parseInChunks(context)
          : skipWords(context, position),
    },
  ],
}
