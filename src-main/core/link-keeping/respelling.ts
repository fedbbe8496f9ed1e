/** How a link that misses its target gets it back. Pure. */
import type { NoteId } from '../../../src-shared/basics/ids.ts'
import { addressOf } from '../../../src-shared/files/file.ts'
import { noteInLink } from '../../../src-shared/ipc/note-link.ts'
import { numberedName } from '../../../src-shared/links/link-spelling.ts'
import { keysOf, linkKey } from '../../../src-shared/links/name-table.ts'
import type { FormerName, NoteNames } from '../../../src-shared/links/note-names.ts'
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

export type Respelling =
  | { readonly kind: 'respelled'; readonly edits: readonly Edit[] }
  /** The target gets a former name first. */
  | { readonly kind: 'named'; readonly id: NoteId; readonly name: FormerName }

/** Null: no spelling reaches the destination. */
export function respellingOf(
  markdown: string,
  link: MarkdownLink,
  to: Destination,
  place: LinkPlace,
): Respelling | null {
  // Another import's file at the same path can hide an attachment. A path that it had before then reaches it, or its whole address.
  const lastResorts = 'id' in to ? [] : [...(to.note ? [] : (to.formerPaths ?? [])), addressOf(to)]
  const reaches = reaching(to, link, place)
  const path = [pathTo(to, link, place), ...lastResorts].find(
    (each) => noteInLink(each) === null && reaches(each),
  )
  if (path === undefined) return 'id' in to ? takingNumber(to, place) : null
  const label = 'id' in to ? labelEdits(markdown, link, to, place) : []
  return { kind: 'respelled', edits: [pathEdit(link, path, to), ...label] }
}

/** An alias is the word that the reader sees, so it stays as the label. */
function labelEdits(
  markdown: string,
  link: MarkdownLink,
  to: NoteNames,
  place: LinkPlace,
): readonly Edit[] {
  if (link.kind !== 'wiki' || link.isEmbed || link.labelSpan !== null) return []
  const isSame = (name: string): boolean => linkKey(name) === linkKey(link.path)
  const wasAlias = meaningOf(link, place) === undefined && !keysOf(to).has(linkKey(link.path))
  if (isSame(to.name) || !(wasAlias || to.aliases.some(isSame))) return []
  const line = markdown.slice(markdown.lastIndexOf('\n', link.from) + 1, link.from)
  const bar = /^[\s>]*\|/.test(line) ? '\\|' : '|'
  const end = link.to - ']]'.length
  return [
    { from: end, to: end, insert: bar + markdown.slice(link.pathSpan.from, link.pathSpan.to) },
  ]
}

/** The note's number is another note's former name. A former name goes to the note that had it last. */
function takingNumber(to: NoteNames, { names, location }: LinkPlace): Respelling | null {
  const [numbered] = numberedName(to, names)
  if (numbered === undefined) return null
  const holder = names.resolve(location, { form: 'wiki', name: numbered.name })
  const times = [numbered, ...(holder?.note.formerNames ?? [])].map(({ since }) => since)
  const since = new Date(Date.parse(times.sort().at(-1) ?? '') + 1 || 0).toISOString()
  const isTried = to.formerNames.some((each) => each.name === numbered.name && each.since >= since)
  return isTried ? null : { kind: 'named', id: to.id, name: { ...numbered, since } }
}
