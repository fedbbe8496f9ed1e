import { tags } from '@lezer/highlight'
import type { BlockContext, Line, MarkdownConfig } from '@lezer/markdown'
import { frontMatterLengthMax, frontMatterOf } from '../front-matter.ts'
import { inputOf } from './internals.ts'

function parseFrontMatter(context: BlockContext, line: Line): boolean {
  if (context.lineStart > 0 || context.depth > 1 || !line.text.startsWith('---')) return false
  const input = inputOf(context)
  // The closing line may begin just before the limit.
  const end = frontMatterOf(input.read(0, Math.min(input.length, frontMatterLengthMax + 80)))?.end
  if (end === undefined) return false
  const start = line.text.length + 1
  while (context.lineStart + line.text.length + 1 < end && context.nextLine());
  const close = context.lineStart
  const to = close + line.text.length
  const parts = [
    context.elt('FrontMatterMark', 0, 3),
    context.elt('FrontMatterContent', start, close - 1),
    context.elt('FrontMatterMark', close, close + 3),
  ].filter((part) => part.from < part.to)
  context.nextLine()
  context.addElement(context.elt('FrontMatter', 0, to, parts))
  return true
}

/** YAML between two lines of `---` at the very start. */
export const frontMatter: MarkdownConfig = {
  defineNodes: [
    { name: 'FrontMatter', block: true },
    { name: 'FrontMatterMark', style: tags.processingInstruction },
    'FrontMatterContent',
  ],
  parseBlock: [{ name: 'FrontMatter', before: 'LinkReference', parse: parseFrontMatter }],
}
