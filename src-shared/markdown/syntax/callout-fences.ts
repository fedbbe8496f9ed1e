import type { BlockContext, Element, Line, MarkdownConfig } from '@lezer/markdown'
import { continuesContainers } from './internals.ts'

const opening = /^((`{3,}|~{3,})[ \t]*ad-)([\w-]{1,80})\s*$/
const option = /^(title|collapse|icon|color):[ \t]*/

/** The block's value is its fence: the length, doubled, and one more for tildes. */
function parseOpening(context: BlockContext, line: Line): boolean {
  if (line.next !== 96 && line.next !== 126) return false
  const [whole, mark = '', fence = '', type = ''] = opening.exec(line.text.slice(line.pos)) ?? []
  if (whole === undefined) return false
  const from = context.lineStart + line.pos
  let to = from + whole.length
  const parts = [
    context.elt('CalloutMark', from, from + mark.length),
    context.elt('CalloutType', from + mark.length, from + mark.length + type.length),
  ]
  context.startComposite('CalloutFence', line.pos, fence.length * 2 + Number(line.next === 126))
  while (context.nextLine() && continuesContainers(context, line)) {
    const found = optionOf(context, line)
    if (found === null) break
    parts.push(...line.markers, ...found)
    to = context.lineStart + line.text.length
  }
  context.addElement(context.elt('CalloutHeader', from, to, parts))
  return true
}

function optionOf(context: BlockContext, line: Line): readonly Element[] | null {
  const text = line.text.slice(line.pos)
  const [mark, name] = option.exec(text) ?? []
  if (mark === undefined) return null
  const from = context.lineStart + line.pos
  const value = text.slice(mark.length).trimEnd()
  const start = from + mark.length
  const to = start + value.length
  if (value === '' || (name !== 'title' && name !== 'collapse') || /^(?:none|false)$/.test(value))
    return [context.elt('CalloutMark', from, to)]
  return [
    context.elt('CalloutMark', from, start),
    name === 'title'
      ? context.elt('CalloutTitle', start, to, context.parser.parseInline(value, start))
      : context.elt('CalloutFold', start, to),
  ]
}

/** It ends where a block of code would. */
function continues(context: BlockContext, line: Line, fence: number): boolean {
  if (line.next !== (fence % 2 === 0 ? 96 : 126) || line.indent >= line.baseIndent + 4) return true
  const length = /^(`+|~+)\s*$/.exec(line.text.slice(line.pos))?.[1]?.length ?? 0
  if (length < Math.floor(fence / 2)) return true
  const from = context.lineStart + line.pos
  line.addMarker(context.elt('CodeMark', from, from + length))
  line.moveBase(line.text.length)
  return false
}

/** A fence named `ad-note` or the like, from Obsidian's Admonition. It holds Markdown, whose links count, after lines of options. */
export const calloutFences: MarkdownConfig = {
  defineNodes: [{ name: 'CalloutFence', block: true, composite: continues }],
  parseBlock: [{ name: 'CalloutFence', before: 'FencedCode', parse: parseOpening }],
}
