/** How a link that misses its target gets it back. Pure. */
import { wholePathOf } from '../../../src-shared/files/links.ts'
import { noteInLink } from '../../../src-shared/ipc/note-link.ts'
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
    'id' in to ? [] : [...(to.note ? [] : (to.formerPaths ?? [])), wholePathOf(to)]
  const path = [pathTo(to, link, place), ...lastResorts].find(reaching(to, link, place))
  if (path === undefined) return null
  const mayHaveLabel = link.kind === 'wiki' && !link.isEmbed && link.labelSpan === null
  const needsLabel = 'id' in to && (noteInLink(path) !== null || isByAlias(link, to, place))
  return [
    pathEdit(link, path, to),
    ...(mayHaveLabel && needsLabel ? [labelEdit(markdown, link)] : []),
  ]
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
