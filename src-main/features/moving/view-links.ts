/** [MV8] Which notes the view specs and queries of a note name, and the text that keeps that in another collection. Pure. */
import type { DataKind } from '../../../src-shared/basics/data-kind.ts'
import type { NoteId } from '../../../src-shared/basics/ids.ts'
import { fail, type Outcome, ok } from '../../../src-shared/basics/outcome.ts'
import { asMarkdown, sourceEdits } from '../../../src-shared/canvas/projection.ts'
import { numberedName, pathLink } from '../../../src-shared/links/link-spelling.ts'
import type { NameTable } from '../../../src-shared/links/name-table.ts'
import { type NoteNames, pathOf } from '../../../src-shared/links/note-names.ts'
import { applyEdits, disjointEdits } from '../../../src-shared/markdown/edits.ts'
import { splitNoteEnding } from '../../../src-shared/notes/file-names.ts'
import {
  escapeInQuotes,
  viewSpecFenceEdits,
} from '../../../src-shared/views/editing/view-spec-texts.ts'
import { type LinkPlace, meaningOf } from '../../core/link-keeping/meanings.ts'
import {
  eachQuery,
  namesInQuery,
  type Query,
  queryEdits,
} from '../../logic/evaluator/query-names.ts'
import { renameInViewSpec } from '../../logic/evaluator/renamed-names.ts'
import { foundBy } from '../../logic/evaluator/renamed-queries.ts'
import { type ArrivingNote, leftBehind } from './arriving-note.ts'
import { cutMark } from './links.ts'

/** A query reads a name as its own note would, and a view spec as each of its rows would. */
export interface ViewPlaces {
  readonly own: LinkPlace
  /** Those of the notes that go along, without repeats. */
  readonly rows: readonly LinkPlace[]
}

interface ViewLink {
  readonly name: string
  readonly isInSpec: boolean
}

export function distinctPlaces(places: readonly LinkPlace[]): readonly LinkPlace[] {
  const keyOfPlace = ({ location, home }: LinkPlace) =>
    JSON.stringify([location.source, location.folder, home])
  return [...new Map(places.map((place) => [keyOfPlace(place), place])).values()]
}

/** By each name that means one Markdown note, as `ArrivingNote.links` writes it. */
export function viewMeaningsIn(
  kind: DataKind | null,
  text: string,
  places: ViewPlaces,
): ReadonlyMap<string, NoteId> {
  const meanings = new Map<string, NoteId>()
  for (const link of viewLinksIn(kind, text)) {
    const found = new Set(meaningsOf(link, places).filter((each) => each !== undefined))
    const [id] = found
    const note = typeof id === 'string' ? places.own.names.get(id) : undefined
    if (found.size === 1 && note !== undefined && note.dataKind === undefined)
      meanings.set(keyOf(link), note.id)
  }
  return meanings
}

/** `text` with the names that mean the copies, and no namesakes. The error is a name for which there is no such spelling. */
export function withViewLinksKept(
  { dataKind, links }: ArrivingNote,
  text: string,
  places: ViewPlaces,
  copyOf: (key: string) => NoteNames | undefined,
): Outcome<string, string> {
  const kind = dataKind ?? null
  const written = viewLinksIn(kind, text)
  if (written.length === 0) return ok(text)
  const keys = new Map(links.map(({ link, to }) => [link, to]))
  const spell = (link: ViewLink): string | null => {
    const key = keys.get(keyOf(link))
    if (key === leftBehind) return cutName(link, places)
    const copy = key === undefined ? undefined : copyOf(key)
    return copy === undefined ? link.name : nameOfCopy(link, copy, places)
  }
  const after = withViewLinks(kind, text, (link) => spell(link) ?? link.name)
  // A new name may have a sign that its place cannot hold.
  const read = viewLinksIn(kind, after)
  const lost = written.find((link, at) => read[at]?.name !== spell(link))
  return lost === undefined ? ok(after) : fail(lost.name)
}

/** The paths of a copy that has a number. */
export interface Numbering {
  readonly plain: string
  /** With the number of its title, as in `Plan 2`. */
  readonly titled: string
  /** Also with the number among notes of one path, as in `Plan (2)`, which is no part of the note's name. */
  readonly counted: string
}

/** Null if the copy has no number. */
export function numberingOf(title: string, copy: NoteNames, names: NameTable): Numbering | null {
  const [numbered = copy] = numberedName(copy, names)
  if (numbered === copy && copy.title === title) return null
  return {
    plain: pathOf({ ...copy, name: title }) + copy.ending,
    titled: pathOf(copy) + copy.ending,
    counted: pathOf(numbered) + copy.ending,
  }
}

/** A text that a query compares with names or paths, and that no longer picks one of the numbered copies. */
export function missingName(
  { dataKind, body }: ArrivingNote,
  numberings: readonly Numbering[],
): string | undefined {
  if (numberings.length === 0) return undefined
  for (const query of eachQuery(asMarkdown(dataKind ?? null, body))) {
    for (const name of namesInQuery(query)) {
      if (name.field === 'link' || name.field === 'tag') continue
      const picks = (path: string) => foundBy(name, query.language, [[path]])[0]
      const misses = ({ plain, titled, counted }: Numbering) =>
        picks(plain) && !picks(name.field === 'name' ? titled : counted)
      if (numberings.some(misses)) return name.text
    }
  }
  return undefined
}

function keyOf({ name, isInSpec }: ViewLink): string {
  return isInSpec ? `link("${name}")` : `[[${name}]]`
}

function meaningsOf({ name, isInSpec }: ViewLink, { own, rows }: ViewPlaces) {
  const places = isInSpec && rows.length > 0 ? rows : [own]
  return places.map((place) => meaningOf({ form: 'wiki', name }, place))
}

/** Marked as the links in texts are, so that a filter still finds those. */
function cutName(link: ViewLink, places: ViewPlaces): string {
  if (meaningsOf(link, places).every((each) => each === undefined)) return link.name
  const { stem, ending } = splitNoteEnding(link.name)
  return stem + cutMark + ending
}

function nameOfCopy(link: ViewLink, copy: NoteNames, places: ViewPlaces): string | null {
  const { names, location } = places.own
  const like = { form: 'wiki', name: link.name } as const
  const reaches = (name: string) =>
    meaningsOf({ ...link, name }, places).every((each) => each === copy.id)
  // The target's own notes are rows too, and one of them may lie nearer to a namesake.
  const others = names.with([])
  others.hide(copy.id)
  const isShared = link.isInSpec && others.resolve(location, like) !== null
  if (!isShared && reaches(link.name)) return link.name
  const ending = splitNoteEnding(link.name).ending && copy.ending
  const pathFrom = (name: string) =>
    pathLink(names, location, copy, { like: { ...like, name }, ending })
  return [pathFrom(''), pathFrom('/')].find(reaches) ?? null
}

function viewLinksIn(kind: DataKind | null, text: string): readonly ViewLink[] {
  const links: ViewLink[] = []
  withViewLinks(kind, text, (link) => {
    links.push(link)
    return link.name
  })
  return links
}

function withViewLinks(
  kind: DataKind | null,
  text: string,
  spell: (link: ViewLink) => string,
): string {
  const inViewSpec = (yaml: string): string =>
    renameInViewSpec(yaml, 'note', (name) => spell({ name, isInSpec: true }))
  if (kind === 'base') return inViewSpec(text)
  const inQuery = (query: Query): string => {
    const links = namesInQuery(query).filter(({ field }) => field === 'link')
    const edits = links.flatMap(({ text: name, from, to, isQuoted }) => {
      const after = spell({ name, isInSpec: false })
      const insert = isQuoted ? escapeInQuotes('"', after) : after
      return after === name ? [] : { from, to, insert }
    })
    return applyEdits(query.source, edits)
  }
  const markdown = asMarkdown(kind, text)
  const edits = [...viewSpecFenceEdits(markdown, inViewSpec), ...queryEdits(markdown, inQuery)]
  return applyEdits(text, disjointEdits(sourceEdits(kind, text, edits)))
}
