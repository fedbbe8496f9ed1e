/** A note's comments of any length, and the note without them. The README has the rules. */
import { omit } from './comments/blocks.ts'
import { citedOnlyBy } from './comments/citations.ts'
import { commentOpening, commentsIn } from './comments/signs.ts'
import { labelsOf } from './labels.ts'
import { parseMarkdown } from './parse.ts'

interface Omitted {
  /** As written: a comment with its signs, or a definition with its label. */
  readonly text: string
  /** A comment of which the reading view shows words. Never a definition. */
  readonly isLong: boolean
}

interface WithoutComments {
  readonly text: string
  /** The comments in order, then the definitions that only they cite. */
  readonly omitted: readonly Omitted[]
}

/** Below a parent that is commented out, items read as code. Their own comments show only once the parent's line is gone. */
const passesMax = 8

/** Give it a note's whole text: a part may begin or end within a comment. */
export function withoutComments(source: string): WithoutComments {
  let text = source
  const omitted: Omitted[] = []
  for (let pass = 0; pass < passesMax && commentOpening.test(text); pass++) {
    const tree = parseMarkdown(text)
    const comments = commentsIn(text, tree)
    if (comments.length === 0) break
    for (const { from, to, isLong } of comments)
      omitted.push({ text: text.slice(from, to), isLong: isLong || pass > 0 })
    text = omit(text, tree, comments)
  }
  const citing = omitted.map((each) => each.text).filter((each) => each.includes('['))
  const definitions =
    citing.length > 0 && text.includes(']:') ? citedOnlyBy(citing, labelsOf(text)) : []
  if (definitions.length === 0) return { text, omitted }
  for (const { from, to } of definitions)
    omitted.push({ text: text.slice(from, to), isLong: false })
  return { text: omit(text, parseMarkdown(text), definitions), omitted }
}
