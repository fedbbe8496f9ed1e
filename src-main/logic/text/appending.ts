/** Adds text to the end of a note without making it a part of the note's last block. ../README.md has the invariant. */
import { lineBreakOf, withLineFeeds } from '../../../src-shared/basics/line-break.ts'
import { parseBlocks } from '../../../src-shared/markdown/parse.ts'
import { blockIdsOf } from '../../../src-shared/markdown/structure.ts'

/** In UTF-16 units. No more of a note's end is parsed, nor of the text's start. It holds the longest front matter and the longest table. */
export const parsedLengthMax = 64 * 1024

/** What follows `note` when `text` is appended. A note that ended with a line break still does. */
export function appendixTo(note: string, text: string): string {
  const lineBreak = lineBreakOf(note)
  const lines = text.replace(/\r\n?|\n/g, lineBreak)
  if (note === '') return lines
  const isEnded = note.endsWith('\n') || note.endsWith(lineBreak)
  const start = isEnded ? '' : lineBreak
  const before = withLineFeeds(note.slice(-parsedLengthMax) + start)
  const isApart = needsBlankLine(
    note.length > parsedLengthMax ? lastBlocksOf(before) : before,
    withLineFeeds(text.slice(0, parsedLengthMax)),
  )
  const end = isEnded && !lines.endsWith(lineBreak) ? lineBreak : ''
  return start + (isApart ? lineBreak : '') + lines + end
}

/** A blank line or a fence before an unindented line. That line begins a block, unless it is within code. */
const beforeBlock = /(?<=\n)(?:[ \t]*|(?:```|~~~).*)\n(?=\S)/g

/** `end` begins anywhere in a note. */
function lastBlocksOf(end: string): string {
  const found = [...end.matchAll(beforeBlock)].at(-1) ?? /\n(?=\S)/.exec(end)
  // A block that is too long to show its start may be an item, so it is read as one.
  return found === null ? `- …${end.slice(-2)}` : end.slice(found.index + found[0].length)
}

/** They take any line that begins no other block. */
const containers = /^(?:BulletList|OrderedList|Blockquote|FootnoteDefinition|Table)$/

/** `before` ends with a line break. */
function needsBlankLine(before: string, text: string): boolean {
  const lastLine = before.slice(before.lastIndexOf('\n', before.length - 2) + 1, -1)
  if (/^[ \t]*$/.test(lastLine) || /^[ \t\n]/.test(text)) return false
  const tree = parseBlocks(before + text)
  if (/^(?:List|Quote)Mark$/.test(tree.resolveInner(before.length, 1).name)) return false
  const { name, to } = tree.topNode.childBefore(before.length - 1) ?? tree.topNode
  if (name === 'Table' && isRow(text, lastLine)) return false
  if (containers.test(name)) return true
  if (to <= before.length) return false
  if (name === 'HTMLBlock') return !text.startsWith('<')
  // An id names its paragraph only from the end of it.
  if (name === 'Paragraph') return blockIdsOf(lastLine).length > 0
  return /^(?:SetextHeading|LinkReference)/.test(name)
}

/** Whether the text continues a table that ends in `lastRow`. A table with a header of its own does not. */
function isRow(text: string, lastRow: string): boolean {
  const hasPipe = text.startsWith('|') || (!/^\s*\|/.test(lastRow) && /^.*\|/.test(text))
  return hasPipe && parseBlocks(text).topNode.firstChild?.name !== 'Table'
}
