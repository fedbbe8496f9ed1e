/** Queries on the link index. Each waits until the part of the index that it needs is current. */

import { type DataNotesOption, isIncluded } from '../../../src-shared/basics/data-kind.ts'
import type { NoteId } from '../../../src-shared/basics/ids.ts'
import type { Slice } from '../../../src-shared/basics/time-slices.ts'
import type { LinkedNote, LinkGraph, NameMatch } from '../../../src-shared/ipc/links.ts'
import { wikiLinkTo } from '../../../src-shared/links/link-spelling.ts'
import {
  exactRank,
  nameRanker,
  pathRank,
  searchForm,
} from '../../../src-shared/links/name-ranking.ts'
import type { LinkLocation, LinkName } from '../../../src-shared/links/name-table.ts'
import { unpackLink } from '../../../src-shared/links/note-links.ts'
import { type NoteNames, pathOf } from '../../../src-shared/links/note-names.ts'
import { keepBest } from '../../../src-shared/notes/list-order.ts'
import { allowsNotebook, type NotebookLimit } from '../requests/notebook-limit.ts'
import type { IndexedNote, LinkIndex } from './link-index.ts'

/** Starts a loop that gives other work a turn now and then. */
export type Slices = () => Slice

/** Where a note's links stand; a note that does not exist yet stands at the root. */
export function linkLocationOf(index: LinkIndex, id: NoteId | null): LinkLocation {
  return (
    (id === null ? undefined : index.get(id)?.names) ?? { id: id ?? '', source: '', folder: '' }
  )
}

export async function resolveLinks(
  index: LinkIndex,
  from: NoteId | LinkLocation | null,
  links: readonly LinkName[],
): Promise<readonly (LinkedNote | null)[]> {
  await index.waitForNames()
  const location = from === null || typeof from === 'string' ? linkLocationOf(index, from) : from
  return links.map((link) => {
    const note = index.names.resolve(location, link)?.note
    return note === undefined ? null : linkedNote(note)
  })
}

export function linkedNote({ id, title, dataKind }: NoteNames): LinkedNote {
  return { id, title, ...(dataKind && { dataKind }) }
}

/** The note that a link means. A data note goes first, as any file does. */
export function resolveTarget(
  index: LinkIndex,
  from: LinkLocation,
  link: LinkName,
  option: DataNotesOption,
): NoteId | undefined {
  const dataNote = option.dataNotes ? index.dataLinks.resolve(from.id, link) : undefined
  return dataNote ?? index.names.resolve(from, link)?.note.id
}

/** What to write between `[[` and `]]`. */
export function wikiTargetOf(index: LinkIndex, from: LinkLocation, note: NoteNames): string {
  if (note.dataKind === undefined) return wikiLinkTo(index.names, from, note)
  return index.dataLinks.wikiLinkTo(from.id, note.id)
}

/** The other notes that this one links to. The index must be current. */
function targetsOf(index: LinkIndex, id: NoteId, option: DataNotesOption): ReadonlySet<NoteId> {
  const note = index.get(id)
  const targets = new Set<NoteId>()
  for (const packed of note?.text?.links ?? []) {
    const target = note && resolveTarget(index, note.names, unpackLink(packed), option)
    if (target !== undefined && target !== id) targets.add(target)
  }
  return targets
}

/** The other notes that link to this one. The index must be current. */
export function linkingNotes(
  index: LinkIndex,
  id: NoteId,
  option: DataNotesOption,
): readonly NoteNames[] {
  const note = index.names.get(id)
  return [...index.linkersOf(note === undefined ? [] : [note])]
    .filter((linker) => targetsOf(index, linker, option).has(id))
    .flatMap((linker) => index.names.get(linker) ?? [])
    .filter(({ dataKind }) => isIncluded(dataKind, option))
}

/** `id` null: all notes. Otherwise the notes that are at most `depth` links away, in either direction. */
export async function linkGraph(
  index: LinkIndex,
  slices: Slices,
  {
    id,
    depth,
    ...option
  }: DataNotesOption & { readonly id: NoteId | null; readonly depth: number },
): Promise<LinkGraph> {
  await index.read()
  const slice = slices()
  const ids = new Set(id === null ? Array.from(index.names.notes(), (note) => note.id) : [id])
  for (let step = 0, done = 0; id !== null && step < depth; step++) {
    const ring = [...ids].slice(done)
    done = ids.size
    for (const each of ring) {
      for (const target of targetsOf(index, each, option)) ids.add(target)
      for (const linker of linkingNotes(index, each, option)) ids.add(linker.id)
      await slice()
    }
  }
  const notes = [...ids]
    .flatMap((each) => index.names.get(each) ?? [])
    .filter(({ dataKind }) => isIncluded(dataKind, option))
  const positions = new Map(notes.map((note, at) => [note.id, at]))
  const edges: number[] = []
  for (const [linker, from] of positions) {
    for (const target of targetsOf(index, linker, option)) {
      const to = positions.get(target)
      if (to !== undefined) edges.push(from, to)
    }
    await slice()
  }
  const nodes = notes.map((note) => ({ ...linkedNote(note), notebook: note.folder || null }))
  return { nodes, edges }
}

interface Ranked {
  readonly note: Readonly<IndexedNote>
  readonly rank: number
  /** The place of the matching name in `searchNames`. */
  readonly at: number
}

/** `searchNames` begins with title and name. */
const firstAlias = 2

export async function matchNames(
  index: LinkIndex,
  request: DataNotesOption & {
    readonly query: string
    readonly limit: number
    readonly from?: NoteId | undefined
  },
): Promise<readonly NameMatch[]> {
  await index.waitForNames()
  const query = request.query.trim()
  const rankOf = nameRanker(query)
  const path = query.includes('/') ? searchForm(query) : null
  const length = ({ note, at }: Ranked) => (query === '' ? 0 : (note.searchNames[at]?.length ?? 0))
  const compare = (a: Ranked, b: Ranked) =>
    a.rank - b.rank ||
    Number(a.at >= firstAlias) - Number(b.at >= firstAlias) ||
    length(a) - length(b) ||
    (a.note.updatedAt > b.note.updatedAt ? -1 : 1)
  const location = linkLocationOf(index, request.from ?? null)
  const found = index.names.resolve(location, { form: 'wiki', name: query })
  const numbered = found?.by === 'number' ? found.note.id : null
  const best: Ranked[] = []
  for (const note of index.all()) {
    if (note.trashed || !isIncluded(note.names.dataKind, request)) continue
    // This runs for every note at every key, so it allocates nothing for a note that is not among the best.
    const { searchNames } = note
    let rank = query === '' ? pathRank : Number.POSITIVE_INFINITY
    let at = 0
    for (let each = 0; query !== '' && each < searchNames.length; each++) {
      const name = searchNames[each] ?? ''
      const nameRank = each === 1 && name === searchNames[0] ? null : rankOf(name)
      if (nameRank === null || nameRank >= rank) continue
      rank = nameRank
      at = each
    }
    if (path !== null && rank > pathRank && searchForm(pathOf(note.names)).includes(path)) {
      rank = pathRank
      at = 0
    }
    if (note.names.id === numbered) {
      rank = exactRank
      at = 0
    }
    const isInReach = rank <= (best[request.limit - 1]?.rank ?? Number.MAX_VALUE)
    if (isInReach) keepBest(best, { note, rank, at }, request.limit, compare)
  }
  return best.map(({ note: { names }, rank, at }) => ({
    ...linkedNote(names),
    notebook: names.folder || null,
    alias: names.aliases[at - firstAlias] ?? null,
    isExact: rank === exactRank,
    link: wikiTargetOf(index, location, names),
  }))
}

/** Those of the notes that `readAvailable` has left out that the request may know of. */
export function unreadAmong(
  index: LinkIndex,
  unread: readonly NoteId[],
  option: DataNotesOption,
  notebooks?: NotebookLimit,
): { readonly unreadNotes?: NoteId[] } {
  const unreadNotes = unread.filter((id) => {
    const note = index.names.get(id)
    return note && isIncluded(note.dataKind, option) && allowsNotebook(notebooks, note.folder)
  })
  return unreadNotes.length === 0 ? {} : { unreadNotes }
}

/** The names of notes besides their titles: aliases, and the name of an imported file. */
export async function otherNames(
  index: LinkIndex,
  option: DataNotesOption | null,
): Promise<readonly { readonly id: NoteId; readonly names: readonly string[] }[]> {
  await index.waitForNames()
  return [...index.all()].flatMap(({ trashed, names: { id, title, name, aliases, dataKind } }) => {
    const names = name === title || title === '' ? aliases : [name, ...aliases]
    return trashed || names.length === 0 || !isIncluded(dataKind, option) ? [] : { id, names }
  })
}
