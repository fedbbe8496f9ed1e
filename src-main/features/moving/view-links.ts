/** [MV8] Which notes and files the view specs and queries of a note name, and the text that keeps that in another collection. Pure. */
import type { DataKind } from '../../../src-shared/basics/data-kind.ts'
import type { Outcome } from '../../../src-shared/basics/outcome.ts'
import { fileNameOf } from '../../../src-shared/basics/paths.ts'
import { numberedName, pathLink } from '../../../src-shared/links/link-spelling.ts'
import type { NameTable } from '../../../src-shared/links/name-table.ts'
import { fileLinkOfName } from '../../../src-shared/links/note-links.ts'
import { type NoteNames, pathOf } from '../../../src-shared/links/note-names.ts'
import { splitNoteEnding } from '../../../src-shared/notes/file-names.ts'
import {
  type Destination,
  type LinkPlace,
  leadsTo,
  type Meaning,
  meaningOf,
} from '../../core/link-keeping/meanings.ts'
import { type ArrivingNote, leftBehind } from './arriving-note.ts'
import { withCutMark } from './links.ts'
import { type ViewLink, viewNamesIn, withViewNames } from './view-names.ts'

/** A query reads a name as its own note would, and a view spec as each of its rows would. */
export interface ViewPlaces {
  readonly own: LinkPlace
  /** Those of the notes that go along, without repeats. */
  readonly rows: readonly LinkPlace[]
}

export function distinctPlaces(places: readonly LinkPlace[]): readonly LinkPlace[] {
  const keyOfPlace = ({ location, home }: LinkPlace) =>
    JSON.stringify([location.source, location.folder, home])
  return [...new Map(places.map((place) => [keyOfPlace(place), place])).values()]
}

/** By each name that means one note or file, as `ArrivingNote.links` writes it. */
export function viewMeaningsIn(
  kind: DataKind | null,
  text: string,
  places: ViewPlaces,
): ReadonlyMap<string, Meaning> {
  const meanings = new Map<string, Meaning>()
  for (const link of viewNamesIn(kind, text).filter((each) => each.kind === 'link')) {
    const [only, ...others] = new Set(meaningsOf(link, places).filter((each) => each !== undefined))
    if (only !== undefined && others.length === 0) meanings.set(keyOf(link), only)
  }
  return meanings
}

/** `text` with the names that mean the copies, and no namesakes. The error is a name for which there is no such spelling. */
export function withViewLinksKept(
  { dataKind, links }: ArrivingNote,
  text: string,
  places: ViewPlaces,
  copyOf: (key: string) => Destination | undefined,
): Outcome<string, string> {
  const keys = new Map(links.map(({ link, to }) => [link, to]))
  return withViewNames(dataKind ?? null, text, (link) => {
    if (link.kind !== 'link') return link.name
    const key = keys.get(keyOf(link))
    if (key === leftBehind) return cutName(link, places)
    const copy = key === undefined ? undefined : copyOf(key)
    return copy === undefined ? link.name : nameOfCopy(link, copy, places)
  })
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

/** A text that a view compares with names or paths, and for which the number of a copy decides whether it picks that copy. */
export function missingName(
  { dataKind, body }: ArrivingNote,
  numberings: readonly Numbering[],
): string | undefined {
  if (numberings.length === 0) return undefined
  for (const each of viewNamesIn(dataKind ?? null, body)) {
    if (each.kind !== 'path') continue
    const pickedAs = (form: keyof Numbering) =>
      each.picks(
        each.name,
        numberings.map((numbering) => [numbering[form]]),
      )
    const after = pickedAs(each.part === 'name' ? 'titled' : 'counted')
    if (pickedAs('plain').some((isPicked, at) => isPicked !== after[at])) return each.name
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
  const { files, home } = places.own
  const file = files.find(fileLinkOfName({ form: 'wiki', name: link.name }), home)
  return withCutMark(link.name, file !== null)
}

function nameOfCopy(link: ViewLink, copy: Destination, places: ViewPlaces): string | null {
  const reaches = (name: string) =>
    meaningsOf({ ...link, name }, places).every((each) => leadsTo(each, copy))
  if (!('id' in copy))
    return [link.name, fileNameOf(copy.path), copy.path, `/${copy.path}`].find(reaches) ?? null
  const { names, location } = places.own
  const like = { form: 'wiki', name: link.name } as const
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
