/** How a link that misses its target gets it back. Pure. */
import { wholePathOf } from '../../../src-shared/files/links.ts'
import { noteInLink, noteLink } from '../../../src-shared/ipc/note-link.ts'
import { pathLink } from '../../../src-shared/links/link-spelling.ts'
import { keysOf, linkKey } from '../../../src-shared/links/name-table.ts'
import type { NoteNames } from '../../../src-shared/links/note-names.ts'
import type { Edit } from '../../../src-shared/markdown/edits.ts'
import type { MarkdownLink } from '../../../src-shared/markdown/links.ts'
import {
  type Destination,
  type LinkPlace,
  meaningOf,
  pathEdit,
  pathTo,
  reaching,
} from './meanings.ts'

/** Null: no spelling reaches the destination. */
export function respellingOf(
  markdown: string,
  link: MarkdownLink,
  to: Destination,
  place: LinkPlace,
): readonly Edit[] | null {
  // Another import's file at the same path can hide an attachment. A path that it had before then reaches it, or its whole path.
  const lastResorts =
    'id' in to
      ? pathsInView(link, to, place)
      : [...(to.note ? [] : (to.formerPaths ?? [])), wholePathOf(to)]
  const path = [pathTo(to, link, place), ...lastResorts].find(reaching(to, link, place))
  if (path === undefined) return null
  const mayHaveLabel =
    link.kind === 'wiki' && !link.isEmbed && !link.inView && link.labelSpan === null
  const needsLabel = 'id' in to && (noteInLink(path) !== null || isByAlias(link, to, place))
  return [
    pathEdit(link, path, to),
    ...(mayHaveLabel && needsLabel ? [labelEdit(markdown, link)] : []),
  ]
}

/** The shortest name may mean another note in some rows, and a path may have a sign that a view cannot hold. */
function pathsInView(link: MarkdownLink, to: NoteNames, place: LinkPlace): readonly string[] {
  if (link.inView === undefined) return []
  const pathFrom = (name: string) =>
    pathLink(place.names, place.location, to, { like: { form: 'wiki', name }, ending: '' })
  return [pathFrom(''), pathFrom('/'), noteLink(to.id)]
}

/** Also if the note has just lost that alias. */
function isByAlias(link: MarkdownLink, to: NoteNames, place: LinkPlace): boolean {
  const key = linkKey(link.path)
  const isLost = meaningOf(link, place) === undefined && !keysOf(to).has(key)
  return isLost || (linkKey(to.name) !== key && to.aliases.some((alias) => linkKey(alias) === key))
}

/** Keeps the word that the reader sees. A bare bar would end a table's cell. */
function labelEdit(markdown: string, { from, to, pathSpan }: MarkdownLink): Edit {
  const line = markdown.slice(markdown.lastIndexOf('\n', from) + 1, from)
  const bar = /^[\s>]*\|/.test(line) ? '\\|' : '|'
  const end = to - ']]'.length
  return { from: end, to: end, insert: bar + markdown.slice(pathSpan.from, pathSpan.to) }
}
