import { addresses } from './addresses.ts'
import { callouts } from './callouts.ts'
import { code } from './code.ts'
import { comments } from './comments.ts'
import type { Construct } from './construct.ts'
import { dataviewScripts } from './dataview-scripts.ts'
import { diagrams } from './diagrams.ts'
import { emphasis } from './emphasis.ts'
import { escapes } from './escapes.ts'
import { footnotes } from './footnotes.ts'
import { headings } from './headings.ts'
import { highlights } from './highlights.ts'
import { htmlBlocks } from './html-blocks.ts'
import { inlineHtml } from './inline-html.ts'
import { inlineQueries } from './inline-queries.ts'
import { links } from './links.ts'
import { lists } from './lists.ts'
import { math } from './math.ts'
import { frontMatter, paragraphs } from './paragraphs.ts'
import { quotes, rules } from './quotes.ts'
import { tables } from './tables.ts'
import { blockIds, tags } from './tags.ts'
import { tasks } from './tasks.ts'
import { viewFence } from './view-fence.ts'

/** A new construct is one file and one row. */
export const constructs: readonly Construct[] = [
  headings,
  inlineQueries,
  emphasis,
  highlights,
  escapes,
  diagrams,
  viewFence,
  dataviewScripts,
  code,
  lists,
  tasks,
  quotes,
  rules,
  callouts,
  links,
  addresses,
  tags,
  blockIds,
  math,
  footnotes,
  comments,
  inlineHtml,
  htmlBlocks,
  tables,
  frontMatter,
  paragraphs,
]
