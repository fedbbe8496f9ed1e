/** Dataview's inline queries, such as `= this.rating`. `features/views` draws their values; without it they are code. */
import { inlineQueryOf } from '../../../src-shared/markdown/inline-query.ts'
import type { Construct } from './construct.ts'

export const inlineQueries: Construct = {
  nodes: ['InlineCode'],
  html: ({ ports, read }, node) => {
    const source = inlineQueryOf(node, read)
    return source === null ? undefined : ports.view?.(source, 'inline')
  },
}
