/** Finds the hits in an alias or a heading that a link uses. Replacing those alone would cost the link its words or its place. */

import type { ReplaceQuery } from '../../../src-shared/ipc/replace.ts'
import { followChain, mayNameHeading } from '../../../src-shared/links/anchors.ts'
import { namedHeadingsOf } from '../../../src-shared/links/heading-names.ts'
import { linkKey } from '../../../src-shared/links/name-table.ts'
import { anchorOf, linkNameOf } from '../../../src-shared/links/note-links.ts'
import { eachLink } from '../../../src-shared/markdown/links.ts'
import type { Span } from '../../../src-shared/markdown/span.ts'
import type { IndexedNotes } from '../../core/link-index/indexed-notes.ts'
import { findTitleHits, type Hit } from './hits.ts'
import type { NoteHits } from './titles.ts'

/** The index must be current. */
export async function linkedHitsOf(
  links: IndexedNotes,
  note: NoteHits,
  query: ReplaceQuery,
): Promise<ReadonlySet<Hit>> {
  const { index } = links
  const aliases = index.get(note.id)?.names.aliases ?? []
  const lost = aliases.filter((alias) => findTitleHits(query, alias).length > 0)
  const isAliasLinked = index.linkersWith(new Set(lost.map(linkKey))).size > 0
  const hasHeadings = note.kind === null && note.inText.some(({ names }) => names === 'heading')
  const headings = hasHeadings ? await linkedHeadingsOf(links, note) : []
  const isLinked = ({ names, from, to }: Hit): boolean =>
    names === 'alias' ? isAliasLinked : headings.some((span) => from <= span.to && to >= span.from)
  return new Set(note.inText.filter(isLinked))
}

async function linkedHeadingsOf(
  { index, notes, slices }: IndexedNotes,
  { id, text }: NoteHits,
): Promise<readonly Span[]> {
  const own = index.get(id)?.names
  const chains = new Set<string>()
  const slice = slices()
  for (const linker of own ? new Set([id, ...index.allLinkersOf([own])]) : []) {
    const from = index.get(linker)?.names
    const markdown = (await notes.markdown(linker)) ?? ''
    if (from === undefined || !mayNameHeading(markdown)) continue
    for (const link of eachLink(markdown)) {
      const name = linkNameOf(link)
      const { heading } = anchorOf(link)
      if (heading && name && index.names.resolve(from, name)?.note.id === id) chains.add(heading)
    }
    await slice()
  }
  const headings = chains.size > 0 ? namedHeadingsOf(text) : []
  const parts = [...chains].flatMap((chain) => followChain(headings, chain) ?? [])
  return parts.flatMap((part) => headings[part.index]?.wordsSpan ?? [])
}
