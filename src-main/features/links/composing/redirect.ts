/** Keeps links leading to the same words when text moves from one note to another. Pure. */
import type { NoteId } from '../../../../src-shared/basics/ids.ts'
import { noteLink } from '../../../../src-shared/ipc/note-link.ts'
import { type Anchor, followChain, headingSpelling } from '../../../../src-shared/links/anchors.ts'
import { isPlainPath } from '../../../../src-shared/links/link-spelling.ts'
import type { LinkLocation, NameTable } from '../../../../src-shared/links/name-table.ts'
import { anchorOf, linkNameOf } from '../../../../src-shared/links/note-links.ts'
import { disjointEdits, type Edit } from '../../../../src-shared/markdown/edits.ts'
import { anchorSpanOf } from '../../../../src-shared/markdown/link.ts'
import { eachLink, type MarkdownLink } from '../../../../src-shared/markdown/links.ts'
import type { Heading } from '../../../../src-shared/markdown/structure.ts'
import { pathToNote } from '../../../core/link-keeping/meanings.ts'
import { chainSource } from '../renaming/heading-plan.ts'

interface Destination extends Anchor {
  readonly id: NoteId
}

export interface TextMove {
  readonly before: NameTable
  readonly after: NameTable
  /** Where those words are afterwards. `isExact`: a link to a whole note must lead to its words alone. */
  follow(destination: Destination, isExact: boolean): Destination
}

/** Where a text stands, before and after the move. */
export interface Places {
  readonly before: LinkLocation
  readonly after: LinkLocation
  isFile(link: MarkdownLink): boolean
}

/** One edit for each link that has to change, in the order of the text. */
export function redirectEdits(text: string, places: Places, move: TextMove): readonly Edit[] {
  const edits = eachLink(text).map((link) => redirect(text, link, places, move))
  return disjointEdits(edits.filter((edit) => edit !== null).toArray())
}

function redirect(text: string, link: MarkdownLink, places: Places, move: TextMove): Edit | null {
  const name = linkNameOf(link)
  const old = name && move.before.resolve(places.before, name)?.note
  if (!name || !old || places.isFile(link)) return null
  const was = { id: old.id, ...anchorOf(link) }
  const isOwn = move.follow(was, false).id === places.after.id
  const is = move.follow(was, link.isEmbed || isOwn)
  const note = move.after.get(is.id)
  if (note === undefined) return null
  const now = move.after.resolve(places.after, name)
  const staysPlain =
    !isPlainPath(move.before, places.before, name, old) ||
    isPlainPath(move.after, places.after, name, note)
  const keepsPath = now?.note.id === is.id && (now.by === 'id' || staysPlain)
  const keepsAnchor = is.heading === was.heading && is.block === was.block
  if (keepsPath && keepsAnchor) return null

  const { from, to } = link.destinationSpan
  const pathEnd = (anchorSpanOf(text, link)?.from ?? to + 1) - 1
  const newPath = (): string => {
    if (link.isExternal) return noteLink(is.id)
    if (isOwn && (is.heading ?? is.block) !== null && link.kind !== 'html') return ''
    return chainSource(link, [pathToNote(move.after, places.after, note, name)])
  }
  const path = keepsPath ? text.slice(from, pathEnd) : newPath()
  if (keepsAnchor) return { from, to: pathEnd, insert: path }
  const anchor = is.heading === null ? `^${is.block}` : chainSource(link, is.heading.split('#'))
  return { from, to, insert: `${path}#${anchor}` }
}

/** -1: the link means none of them. */
export function headingIndex(headings: readonly Heading[], chain: string | null): number {
  return chain === null ? -1 : (followChain(headings, chain)?.at(-1)?.index ?? -1)
}

/** `written` if that finds the heading, or if nothing does; else its name, below as many of its parents as it takes. */
export function chainTo(
  headings: readonly Heading[],
  index: number,
  written: string | null,
): string | null {
  if (headingIndex(headings, written) === index) return written
  const parts: string[] = []
  let levelMax = Number.POSITIVE_INFINITY
  for (const { text, level } of headings.slice(0, index + 1).reverse()) {
    if (level > levelMax) continue
    levelMax = level - 1
    parts.unshift(headingSpelling(text))
    const chains = [parts.join('#'), `${parts[0]}#${written ?? ''}`]
    const found = chains.find((chain) => headingIndex(headings, chain) === index)
    if (found !== undefined) return found
  }
  return written
}
