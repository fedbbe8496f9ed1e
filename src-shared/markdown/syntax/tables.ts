/**
 * GitHub's tables. @lezer/markdown 1.8 refuses a line of dashes that has white space, or a CR, behind its last pipe,
 * and reads a table above `---` or `===` as a heading.
 */
import {
  type BlockParser,
  type LeafBlock,
  type LeafBlockParser,
  type MarkdownConfig,
  Table,
} from '@lezer/markdown'

/** In UTF-16 units. Further rows are a paragraph: a key in a table parses all of it again. */
export const tableLengthMax = 60_000
/** The same, below the header. */
export const tableRowsMax = 1_000
/** A single row or indented rows can pass those limits. With more UTF-16 units than this, the whole table is a paragraph. */
export const wholeTableLengthMax = 512 * 1024

const underline = /^(?:-+|=+)\s*$/

const original = Table.parseBlock?.[0] as BlockParser

/** Null until the second line has been read; then false, or the rows so far. */
function rowsOf(parser: LeafBlockParser): unknown {
  return (parser as { rows?: unknown }).rows
}

/** Whether the block is a table that may take another row, however long a paragraph may be. */
export function isGrowingTable({ parsers, content }: LeafBlock): boolean {
  const rows = parsers.map(rowsOf).find(Array.isArray)
  return rows !== undefined && rows.length - 2 < tableRowsMax && content.length <= tableLengthMax
}

function withField<T extends object>(object: T, fields: Partial<T>): T {
  return Object.assign(Object.create(object), fields)
}

export const tables: MarkdownConfig = {
  ...Table,
  parseBlock: [
    {
      ...original,
      leaf: (context, leaf) => {
        const parser = original.leaf?.(context, leaf) ?? null
        if (parser === null) return null
        const nextLine = parser.nextLine.bind(parser)
        parser.nextLine = (each, line, block) => {
          if (block.content.length + line.text.length > wholeTableLengthMax)
            Object.assign(parser, { rows: false })
          const isSecond = rowsOf(parser) === null
          return nextLine(
            each,
            isSecond ? withField(line, { text: line.text.trimEnd() }) : line,
            block,
          )
        }
        return parser
      },
      endLeaf: (context, line, leaf) => {
        if (!line.text.includes('|'))
          return (
            underline.test(line.text.slice(line.pos)) &&
            leaf.parsers.map(rowsOf).some(Array.isArray)
          )
        const peekLine = () => context.peekLine().trimEnd()
        return original.endLeaf?.(withField(context, { peekLine }), line, leaf) === true
      },
    },
  ],
}
