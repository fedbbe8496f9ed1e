import { type MarkdownExtension, Strikethrough } from '@lezer/markdown'
import { addresses } from './syntax/addresses.ts'
import { blockIds } from './syntax/block-ids.ts'
import { calloutFences } from './syntax/callout-fences.ts'
import { callouts } from './syntax/callouts.ts'
import { comments } from './syntax/comments.ts'
import { footnotes } from './syntax/footnotes.ts'
import { frontMatter } from './syntax/front-matter.ts'
import { hardBreaks } from './syntax/hard-breaks.ts'
import { hashtags } from './syntax/hashtags.ts'
import { highlights } from './syntax/highlights.ts'
import { math } from './syntax/math.ts'
import { nestedBrackets } from './syntax/nested-brackets.ts'
import { tables } from './syntax/tables.ts'
import { tasks } from './syntax/tasks.ts'
import { undefinedReferences } from './syntax/undefined-references.ts'
import { wikiLinks } from './syntax/wiki-links.ts'

/** What Quire adds to a CommonMark parser: GitHub's extensions and Obsidian's. The README lists the nodes. */
export const dialect: MarkdownExtension = [
  tables,
  Strikethrough,
  addresses,
  frontMatter,
  tasks,
  callouts,
  calloutFences,
  wikiLinks,
  nestedBrackets,
  undefinedReferences,
  hardBreaks,
  footnotes,
  hashtags,
  highlights,
  comments,
  math,
  blockIds,
]
