import { tags } from '@lezer/highlight'
import type { LeafBlockParser, MarkdownConfig } from '@lezer/markdown'

const box = /^\[[^[\]\r\n]\](?=\s|$)/u

function taskParser(boxLength: number): LeafBlockParser {
  return {
    nextLine: () => false,
    finish: (context, leaf) => {
      const { start, content } = leaf
      const children = [
        context.elt('TaskMarker', start, start + boxLength),
        ...context.parser.parseInline(content.slice(boxLength), start + boxLength),
      ]
      context.addLeafElement(leaf, context.elt('Task', start, start + content.length, children))
      return true
    },
  }
}

/** GitHub's task lists, with any character in the box. */
export const tasks: MarkdownConfig = {
  defineNodes: [
    { name: 'Task', block: true, style: tags.list },
    { name: 'TaskMarker', style: tags.atom },
  ],
  parseBlock: [
    {
      name: 'TaskList',
      after: 'SetextHeading',
      leaf: (context, leaf) => {
        const marker = context.parentType().name === 'ListItem' ? box.exec(leaf.content) : null
        return marker === null ? null : taskParser(marker[0].length)
      },
    },
  ],
}
