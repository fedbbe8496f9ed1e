import { Decoration } from '@codemirror/view'
import { element } from '../../markdown/element.ts'
import { sourceOf } from '../../markdown/rendering.ts'
import type { Construct } from './construct.ts'
import { hideEnclosingMarks } from './emphasis.ts'

const blocks = ['PercentCommentBlock', 'CommentBlock', 'LinkReference']
const hiddenLines = Decoration.replace({ block: true })
const hiddenText = Decoration.replace({})

/** Comments and the definitions of reference links: faint while editing, and left out of the reading view. */
export const comments: Construct = {
  nodes: ['PercentComment', 'Comment', ...blocks],
  block: ({ name, from, to, parent }, draw) => {
    if (draw.mode !== 'reading') return
    // An HTML comment's block runs to the end of its last line, which may hold text.
    if (name === 'CommentBlock' && wordsBeside(draw.text(from, to)) !== '') {
      for (const { 0: comment, index } of draw.text(from, to).matchAll(htmlComment)) {
        draw.add(hiddenText, from + index, from + index + comment.length)
      }
      return
    }
    const { doc } = draw.state
    if (parent?.type.isTop) draw.add(hiddenLines, doc.lineAt(from).from, doc.lineAt(to).to)
    else draw.add(hiddenText, from, to)
  },
  inline: (node, draw) => {
    const { name, from, to } = node
    if (draw.mode === 'reading') {
      if (blocks.includes(name)) return false
      draw.hide(from, to)
      return false
    }
    draw.mark(from, to, name === 'LinkReference' ? 'md-definition' : 'md-comment')
    if (name === 'PercentComment') hideEnclosingMarks(node, draw)
    if (name === 'Comment' && !draw.isRevealed(from, to) && draw.text(from + 4, to - 3).trim()) {
      draw.hideAround(node, { from: from + 4, to: to - 3 })
    }
    return true
  },
  html: (rendering, node) => {
    const words = node.name === 'CommentBlock' ? wordsBeside(sourceOf(rendering, node)) : ''
    return words === '' ? null : element('p', '', words)
  },
}

const htmlComment = /<!--(?:-?>|[\s\S]*?(?:-->|$))/g

function wordsBeside(commentBlock: string): string {
  return commentBlock.replace(htmlComment, '').trim()
}
