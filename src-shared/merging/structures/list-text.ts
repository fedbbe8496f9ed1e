/** Reads a list's lines as a tree of items, and writes such a tree. */
import { indentOf } from '../segments.ts'
import type { LineRange } from './merged-lines.ts'

/** How the sub-items of one item are written. */
export interface Style {
  /** Relative to the parent. */
  readonly indent: string
  /** What follows the number, if there is one: `- `, `. `, `)  `. */
  readonly marker: string
  /** Null for bullets. */
  readonly start: number | null
  /** 0 if all items have the same number. */
  readonly step: number
}

export interface WrittenItem {
  /** With its checkbox. Further lines are without the item's indentation. */
  readonly text: string
  /** The blank lines before it. */
  readonly gap: number
  /** Nothing follows its bullet, not even a space. */
  readonly isBare: boolean
  readonly style: Style | undefined
  readonly items: readonly WrittenItem[]
}

export interface Item extends WrittenItem {
  /** Its position in the `List`, and its parent's. */
  readonly at: number
  readonly parent: number
  readonly lines: LineRange
  readonly items: readonly Item[]
}

/** All items in the order of their lines. The first stands for the list itself. */
export type List = readonly [Item, ...Item[]]

/** The line of an item in the syntax tree, and the number of items above it. */
export interface ItemStart {
  readonly line: number
  readonly depth: number
}

const itemLine = /^([ \t]*)(\d*)([-*+.)](?:[ \t]+|$))(.*)$/s

type Growing = { -readonly [Key in keyof Item]: Item[Key] } & { items: Growing[] }

/** Items that the syntax tree and the lines do not agree on are left out. `isWrittenAs` tells whether anything was. */
export function listOf(lines: readonly string[], starts: readonly ItemStart[]): List {
  const root: Growing = {
    at: 0,
    parent: -1,
    text: '',
    gap: 0,
    isBare: false,
    style: undefined,
    lines: [0, 0],
    items: [],
  }
  const all: [Growing, ...Growing[]] = [root]
  const open = [{ item: root, indent: '' }]
  for (const [index, { line, depth }] of starts.entries()) {
    const [, indent, number = '', marker = '', first = ''] = itemLine.exec(lines[line] ?? '') ?? []
    const above = open[depth]
    if (indent === undefined || above === undefined) continue
    let end = Math.max(line + 1, starts[index + 1]?.line ?? lines.length)
    while (end > line + 1 && lines[end - 1] === '') end--
    const more = lines.slice(line + 1, end).map((each) => each.slice(indent.length))
    const parent = above.item
    const start = number === '' ? null : Number(number)
    parent.style ??= {
      indent: indent.slice(above.indent.length),
      marker: marker.padEnd(2),
      start,
      step: 1,
    }
    if (parent.items.length === 1 && start !== null && start === parent.style.start)
      parent.style = { ...parent.style, step: 0 }
    const gap = Math.max(0, line - (all.at(-1) as Item).lines[1])
    const text = [first, ...more].join('\n')
    const item: Growing = {
      ...root,
      at: all.length,
      parent: parent.at,
      text,
      gap,
      isBare: marker.length === 1,
      style: undefined,
      lines: [line, end],
      items: [],
    }
    parent.items.push(item)
    all.push(item)
    open.splice(depth + 1, open.length, { item, indent })
  }
  return all
}

/** Whether writing the list gives these lines again. Only then may it be merged as a tree. */
export function isWrittenAs([root]: List, lines: readonly string[]): boolean {
  return writeList(root).lines.join('\n') === lines.join('\n')
}

const plain: Style = { indent: '', marker: '- ', start: null, step: 1 }

export function writeList(root: WrittenItem) {
  const lines: string[] = []
  const ranges = new Map<WrittenItem, LineRange>()
  const write = ({ style = plain, items }: WrittenItem, above: string, width: number) => {
    // A sub-item begins under its parent's text, or up to three columns further in.
    const excess = indentOf(above + style.indent) - indentOf(above) - width
    const indent = above + (excess >= 0 && excess < 4 ? style.indent : ' '.repeat(width))
    items.forEach((item, at) => {
      const marker = `${style.start === null ? '' : style.start + at * style.step}${style.marker}`
      const [first, ...more] = item.text.split('\n')
      for (let gap = item.gap; gap > 0; gap--) lines.push('')
      ranges.set(item, [lines.length, lines.length + 1 + more.length])
      lines.push(indent + (item.isBare && first === '' ? marker.trimEnd() : marker + first))
      for (const line of more) lines.push(line === '' ? '' : indent + line)
      write(item, indent, marker.length)
    })
  }
  write(root, '', 0)
  return { lines, ranges }
}
