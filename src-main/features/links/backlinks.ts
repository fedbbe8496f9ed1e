/** The notes that link to a note or mention it, with their sentences. The index finds the notes; their texts give the rest. */

import {
  type DataKind,
  type DataNotesOption,
  isIncluded,
} from '../../../src-shared/basics/data-kind.ts'
import type { NoteId } from '../../../src-shared/basics/ids.ts'
import { asMarkdown, cardAt, projectCanvas } from '../../../src-shared/canvas/projection.ts'
import type { LinkingNote, LinkingNotes } from '../../../src-shared/ipc/links.ts'
import { labelSource } from '../../../src-shared/links/link-spelling.ts'
import { linkNameOf } from '../../../src-shared/links/note-links.ts'
import type { NoteNames } from '../../../src-shared/links/note-names.ts'
import type { Edit as TextEdit } from '../../../src-shared/markdown/edits.ts'
import type { MarkdownLink } from '../../../src-shared/markdown/links.ts'
import type { Span } from '../../../src-shared/markdown/span.ts'
import { plainLine } from '../../../src-shared/notes/title.ts'
import type { NoteTexts } from '../../core/derived/note-texts.ts'
import { offloadedLinksOf } from '../../core/derived/offloaded-links.ts'
import type { IndexedNotes } from '../../core/link-index/indexed-notes.ts'
import type { LinkIndex } from '../../core/link-index/link-index.ts'
import {
  linkedNote,
  linkingNotes,
  linkLocationOf,
  resolveTarget,
  unreadAmong,
  wikiTargetOf,
} from '../../core/link-index/link-queries.ts'
import type { SearchIndex } from '../../core/search/search-index.ts'
import { type Offload, offloadFor } from '../../logic/scheduling/offload.ts'
import { isInTable, mentionPattern, mentionsIn } from '../../logic/text/mentions.ts'
import { contextOf } from '../../logic/text/sentences.ts'

/** Sentences shown for each note. */
const contextsMax = 5

export interface BacklinkPorts extends IndexedNotes {
  readonly offload: Offload
}

interface MentionPorts {
  readonly search: Pick<SearchIndex, 'notesWith'>
  readonly texts: Pick<NoteTexts, 'each'>
}

export interface Backlink {
  readonly linker: NoteNames
  readonly text: string
  /** The first few. */
  readonly links: readonly MarkdownLink[]
  readonly count: number
}

interface LinkingRequest extends DataNotesOption {
  readonly id: NoteId
  readonly limit: number
  /** Waits for slow notes too. */
  readonly complete?: boolean | null | undefined
}

const collator = new Intl.Collator(undefined, { numeric: true })

function byTitle(a: NoteNames, b: NoteNames): number {
  return collator.compare(a.title, b.title) || (a.id < b.id ? -1 : 1)
}

/** Calls `present` for the first `limit` linking notes by title, so that their texts need not be in memory together. */
export async function findBacklinks<T>(
  { index, notes, offload, slices }: BacklinkPorts,
  { id, limit, ...option }: LinkingRequest,
  present: (backlink: Backlink) => T,
): Promise<Omit<LinkingNotes, 'notes'> & { readonly notes: readonly T[] }> {
  const unread = (await index.readAvailable(option)).filter((each) => each !== id)
  const linkers = linkingNotes(index, id, option)
    .filter((linker) => !unread.includes(linker.id))
    .sort(byTitle)
  const slice = slices()
  const found: T[] = []
  for (const linker of linkers.slice(0, limit)) {
    const text = (await notes.markdown(linker.id)) ?? ''
    const links: MarkdownLink[] = []
    let count = 0
    for (const link of await offloadedLinksOf(offloadFor(offload, text.length), text)) {
      const name = linkNameOf(link)
      if (name === null || resolveTarget(index, linker, name, option) !== id) continue
      if (++count <= contextsMax) links.push(link)
    }
    if (count > 0) found.push(present({ linker, text, links, count }))
    await slice()
  }
  const total = found.length + Math.max(0, linkers.length - limit)
  return { notes: found, total, ...unreadAmong(index, unread, option) }
}

export function withSentences({ linker, text, links, count }: Backlink): LinkingNote {
  const contexts = links.map((link) => {
    const label = link.kind === 'wiki' ? link.label : plainLine(link.label ?? '')
    const context = contextOf(text, link, label || link.destination.replaceAll('#', ' › '))
    if (!link.isInFrontMatter) return context
    // Shows the property's name instead of quotes and list marks.
    const key = [...text.slice(0, link.from).matchAll(/^([^\s#-][^:\n]*):/gm)].at(-1)?.[1]
    return { ...context, before: key === undefined ? '' : `${key}: `, after: '' }
  })
  return { ...linkedNote(linker), contexts, count }
}

/** Reads the notes by title, and stops when it has found more than `limit`: each takes a parse, and a common word is in most notes. */
export async function findMentions(
  { index, offload, slices }: BacklinkPorts,
  { search, texts }: MentionPorts,
  { id, limit, ...option }: LinkingRequest,
): Promise<LinkingNotes> {
  await index.waitForNames()
  const pattern = patternOf(index, id)
  if (pattern === null) return { notes: [], total: 0 }
  const slice = slices()
  const left = (await search.notesWith(mentionedNames(index, id)))
    .flatMap((other) => (other === id ? [] : (index.names.get(other) ?? [])))
    .sort(byTitle)
  const found: [NoteNames, LinkingNote][] = []
  for (let count = limit + 1; left.length > 0 && found.length <= limit; count *= 2) {
    for await (const stored of texts.each(left.splice(0, count).map((next) => next.id))) {
      await slice()
      const linker = index.names.get(stored.id)
      if (linker === undefined || !isIncluded(stored.dataKind, option)) continue
      const text = asMarkdown(stored.dataKind, stored.text)
      if (text.search(pattern) < 0) continue
      const all = await offloadFor(offload, text.length).run(mentionsIn, text, pattern)
      const spans = linkableAmong(all, stored.dataKind, stored.text)
      if (spans.length === 0) continue
      const contexts = spans
        .slice(0, contextsMax)
        .map((span) => contextOf(text, span, text.slice(span.from, span.to)))
      found.push([linker, { ...linkedNote(linker), contexts, count: spans.length }])
    }
  }
  found.sort(([a], [b]) => byTitle(a, b))
  const notes = found.slice(0, limit).map(([, note]) => note)
  return { notes, total: found.length, ...(left.length > 0 && { mayHaveMore: true }) }
}

/** Of a canvas, only a text card can hold a link. `spans` refer to `asMarkdown(kind, text)`. */
export function linkableAmong<T extends Span>(
  spans: readonly T[],
  kind: DataKind | null,
  text: string,
): readonly T[] {
  if (kind === null) return spans
  const { cards } = projectCanvas(text)
  return spans.filter((span) => cardAt(cards, span)?.kind === 'text')
}

export interface Mention extends Span {
  /** The mentioned note, and the note that mentions it. */
  readonly id: NoteId
  readonly note: NoteId
  readonly match: string
}

/** The edit that makes a link of the mention, which keeps its words; none if it is no longer there. */
export function mentionEdits(index: LinkIndex, text: string, mention: Mention): TextEdit[] {
  const { id, note, from, to, match } = mention
  const target = index.names.get(id)
  const pattern = patternOf(index, id)
  if (target === undefined || pattern === null || text.slice(from, to) !== match) return []
  if (!mentionsIn(text, pattern).some((span) => span.from === from && span.to === to)) return []
  const name = wikiTargetOf(index, linkLocationOf(index, note), target)
  const bar = name !== match && isInTable(text, from) ? '\\|' : '|'
  const link = name === match ? `[[${name}]]` : `[[${name}${bar}${labelSource('wiki', match)}]]`
  // An exclamation mark right before it would make an embed.
  return [{ from, to, insert: text[from - 1] === '!' ? ` ${link}` : link }]
}

function patternOf(index: LinkIndex, id: NoteId): RegExp | null {
  return mentionPattern(mentionedNames(index, id))
}

function mentionedNames(index: LinkIndex, id: NoteId): readonly string[] {
  const note = index.names.get(id)
  const names = note === undefined ? [] : [note.title, note.name, ...note.aliases]
  return names.filter((name) => /[\p{L}\p{N}]/u.test(name))
}
