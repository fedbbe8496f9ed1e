/** Links between the notes of one page lead to their place on it. */

import type { NoteId } from '../../../src-shared/basics/ids.ts'
import type { MarkdownLink } from '../../../src-shared/markdown/links.ts'
import type { Rendered } from '../../editor/preview/render-markdown.ts'
import { headingFinder } from '../../markdown/page-links.ts'

/** The page's own note, or a note or section that it embeds. */
export interface Chapter extends Pick<Rendered, 'element' | 'links'> {
  readonly id: NoteId
}

/** Call it last, when the page is whole. A link to a block, or to a part that is not embedded, stays text. */
export async function linkChapters(
  chapters: readonly Chapter[],
  noteOf: (from: NoteId, link: MarkdownLink) => Promise<NoteId | undefined>,
): Promise<void> {
  if (chapters.length < 2) return
  const places = chapters.map(({ id, element }) => ({ id, element, find: headingFinder(element) }))
  const notes = new Map<string, NoteId | undefined>()
  let count = 0
  for (const { id: from, links } of chapters) {
    for (const [anchor, link] of links) {
      const { kind, path, heading, block, isEmbed } = link
      if (isEmbed || block !== null || anchor.hasAttribute('href')) continue
      const key = `${from} ${kind} ${path}`
      if (!notes.has(key)) notes.set(key, await noteOf(from, link))
      const target = places
        .filter(({ id }) => id === notes.get(key))
        .map(({ element, find }) => (heading === null ? element : find(heading)))
        .find((each) => each !== undefined)
      if (target === undefined) continue
      target.id ||= `place-${++count}`
      anchor.setAttribute('href', `#${target.id}`)
    }
  }
}
