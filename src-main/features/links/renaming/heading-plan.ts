/** Works out the edits that rename a heading, and those that keep the links to it working. Pure. */
import type { NoteId } from '../../../../src-shared/base/ids.ts'
import { fail, type Outcome, ok } from '../../../../src-shared/base/outcome.ts'
import { followChain } from '../../../../src-shared/links/anchors.ts'
import {
  type HeadingName,
  type NamedHeading,
  namedHeadingsOf,
} from '../../../../src-shared/links/heading-names.ts'
import {
  attributeSource,
  destinationSource,
  labelSource,
} from '../../../../src-shared/links/link-spelling.ts'
import type { NameTable } from '../../../../src-shared/links/name-table.ts'
import { anchorOf } from '../../../../src-shared/links/note-links.ts'
import { fragmentStart } from '../../../../src-shared/markdown/destination.ts'
import { applyEdits, disjointEdits, type Edit } from '../../../../src-shared/markdown/edits.ts'
import { escapeForQuote } from '../../../../src-shared/markdown/front-matter-links.ts'
import { linksOf, type MarkdownLink } from '../../../../src-shared/markdown/links.ts'
import { withSpaces } from '../../../../src-shared/markdown/wiki-spelling.ts'

/** `gone`: the note has no such heading. `invalid`: the words make none. `ambiguous`: a link would lead to another heading. */
export type HeadingProblem = 'gone' | 'invalid' | 'ambiguous'

export interface HeadingPlan {
  readonly edit: Edit
  /** The headings of the note, and the one that is renamed. */
  readonly before: readonly NamedHeading[]
  readonly after: readonly NamedHeading[]
  readonly index: number
}

export interface RenamedHeading {
  readonly id: NoteId
  readonly plan: HeadingPlan
  /** After the rename. */
  readonly names: NameTable
}

export function planHeading(
  text: string,
  name: HeadingName,
  words: string,
): Outcome<HeadingPlan, HeadingProblem> {
  const before = namedHeadingsOf(text)
  const index = before.findIndex(
    (each) => each.name.words === name.words && each.name.twins === name.twins,
  )
  const heading = before[index]
  if (heading === undefined || heading.text === '') return fail('gone')
  const edit = { ...heading.wordsSpan, insert: words }
  const after = namedHeadingsOf(applyEdits(text, [edit]))
  const isHeading = after[index]?.name.words === words && after[index].text !== ''
  const levelsOf = (headings: readonly NamedHeading[]) => headings.map(({ level }) => level).join()
  if (!isHeading || levelsOf(after) !== levelsOf(before)) return fail('invalid')
  return ok({ edit, before, after, index })
}

/** In the order of the text. `leadsThere`: whether the link means the heading's note. */
export function linkEdits(
  text: string,
  plan: HeadingPlan,
  leadsThere: (link: MarkdownLink) => boolean,
): Outcome<readonly Edit[], HeadingProblem> {
  const { before, after, index } = plan
  const oldText = before[index]?.text ?? ''
  const newText = after[index]?.text ?? ''
  const edits: Edit[] = []
  for (const link of linksOf(text)) {
    const chain = anchorOf(link).heading
    const parts = chain !== null && leadsThere(link) ? followChain(before, chain) : null
    if (parts === null) continue
    const renamed = parts.map((part) =>
      part.index === index ? spelledLike(part.written, link, oldText, newText) : part.written,
    )
    if (followChain(after, renamed.join('#'))?.at(-1)?.index !== parts.at(-1)?.index)
      return fail('ambiguous')
    if (!parts.some((part) => part.index === index)) continue
    edits.push(chainEdit(text, link, renamed), ...labelEdits(link, oldText, newText))
  }
  return ok(disjointEdits(edits))
}

/** A Markdown link that names its heading as GitHub does, `#first-steps`, keeps that style. */
function spelledLike(
  written: string,
  link: MarkdownLink,
  oldText: string,
  newText: string,
): string {
  const isSlug = link.kind !== 'wiki' && written !== oldText && !/[\s\p{Lu}]/u.test(written)
  const slug = newText
    .toLowerCase()
    .replace(/[^\p{L}\p{N}\p{M} _-]/gu, '')
    .replaceAll(' ', '-')
  if (isSlug && /[\p{L}\p{N}]/u.test(slug)) return slug
  // Links ignore punctuation, so what would end one, or start code or math in it, is left out.
  return withSpaces(newText, /[#|[\]^\\`$]+|%%/g)
}

function chainEdit(text: string, link: MarkdownLink, parts: readonly string[]): Edit {
  const { from, to } = link.destinationSpan
  const destination = text.slice(from, to)
  const mark = link.kind === 'wiki' ? destination.indexOf('#') : fragmentStart(destination)
  const sourceOf = (part: string): string => {
    if (link.kind === 'wiki') return part
    return link.kind === 'html' ? attributeSource(part) : destinationSource(part, link.isAngled)
  }
  const insert = escapeForQuote(parts.map(sourceOf).join('#'), link.quote)
  return { from: from + mark + 1, to, insert }
}

/** A label that is exactly the heading follows it. That of a reference may be what finds the definition. */
function labelEdits(link: MarkdownLink, oldText: string, newText: string): readonly Edit[] {
  const { kind, label, labelSpan, quote } = link
  if (labelSpan === null || (kind !== 'wiki' && kind !== 'markdown')) return []
  const insert = escapeForQuote(labelSource(kind, newText), quote)
  const isSafe = !/[`$<\\]|%%/.test(newText)
  return isSafe && label === labelSource(kind, oldText) ? [{ ...labelSpan, insert }] : []
}
