/** The hits in one note's text, and which of them a changed text still has. Long texts come here in a thread. */

import { firstWhere } from '../../../src-shared/basics/collections.ts'
import type { DataKind } from '../../../src-shared/basics/data-kind.ts'
import {
  type PreviewHit,
  previewHitsMax,
  type ReplaceQuery,
} from '../../../src-shared/ipc/replace.ts'
import type { Edit } from '../../../src-shared/markdown/edits.ts'
import { bodyBytesMax } from '../../../src-shared/notes/replicated/limits.ts'
import { type Kept, keptSpans, shiftOf } from '../../core/undoing/kept-spans.ts'
import { matchesIn } from './matches.ts'
import { passagesOf } from './passages.ts'
import { type Placed, placesOf } from './places.ts'

/** How much of its line is shown on each side of a match, in UTF-16 units. */
export const contextLengthMax = 60
/** The same for the match, and for its replacement. */
export const shownLengthMax = 200

type Excerpt = Pick<PreviewHit, 'line' | 'before' | 'match' | 'replacement' | 'after'>

/** Its offsets are in the note's stored text, or in its title. */
export interface Hit extends Edit, Placed {
  readonly excerpt: Excerpt
}

/** In the order of the text. Null: there are more than `previewHitsMax`, or they insert more than a note can hold. */
export function findHits(
  query: ReplaceQuery,
  kind: DataKind | null,
  source: string,
): readonly Hit[] | null {
  const hits: Hit[] = []
  let inserted = 0
  for (const { text, inSource } of passagesOf(kind, source)) {
    const edits: Edit[] = []
    for (const edit of matchesIn(text, query)) {
      if (edit === null) return null
      inserted += edit.insert.length
      if (hits.length + edits.push(edit) > previewHitsMax || inserted > bodyBytesMax) return null
    }
    if (edits.length === 0) continue
    const places = placesOf(text, edits)
    const excerpts = excerptsOf(text, edits)
    for (const [at, edit] of inSource(edits).entries())
      hits.push({ ...edit, ...(places[at] as Placed), excerpt: excerpts[at] as Excerpt })
  }
  return hits
}

/** For a title that the text does not hold. `^` and `$` alone are meant for lines, and find nothing here. */
export function findTitleHits(query: ReplaceQuery, title: string): readonly Hit[] {
  const edits = [...matchesIn(title, query)].flatMap((edit) =>
    edit && edit.from < edit.to ? edit : [],
  )
  return excerptsOf(title, edits).map((excerpt, at) => ({
    ...(edits[at] as Edit),
    place: 'title',
    excerpt: { ...excerpt, line: 0 },
  }))
}

/**
 * The hits in `now` that were `chosen` in `previewed`, and still stand in the same kind of place. Among repeated lines a diff only
 * guesses which one was added or removed. So the texts are compared from both ends, and a hit must be a chosen one both ways.
 */
export function remainingHits(
  query: ReplaceQuery,
  kind: DataKind | null,
  previewed: string,
  chosen: readonly Hit[],
  now: string,
): readonly Hit[] {
  const fromStart = keptSpans(previewed, now)
  const fromEnd = keptSpans(reversed(previewed), reversed(now))
    .map(({ from, to, shift }) => ({
      from: now.length - to,
      to: now.length - from,
      shift: previewed.length - now.length - shift,
    }))
    .reverse()
  const byStart = new Map(chosen.map((hit) => [hit.from, hit]))
  const wasChosen = (hit: Hit, kept: readonly Kept[]): boolean => {
    const shift = shiftOf(kept, hit)
    if (shift === null) return false
    const old = byStart.get(hit.from + shift)
    return old?.to === hit.to + shift && old.insert === hit.insert && old.place === hit.place
  }
  const hits = findHits(query, kind, now) ?? []
  return hits.filter((hit) => wasChosen(hit, fromStart) && wasChosen(hit, fromEnd))
}

/** With a line break behind it, so that its last line equals the others. */
function reversed(text: string): string {
  return `${[...text].reverse().join('')}\n`
}

function excerptsOf(text: string, edits: readonly Edit[]): readonly Excerpt[] {
  const lineEnds = Array.from(text.matchAll(/\r\n?|\n/g), ({ index }) => index)
  return edits.map(({ from, to, insert }) => {
    const before = text.slice(Math.max(0, from - contextLengthMax - 1), from).split(/[\r\n]/)
    const after = text.slice(to, to + contextLengthMax + 1).split(/[\r\n]/)
    return {
      line: firstWhere(lineEnds, (end) => end >= from) + 1,
      before: endOf(before.at(-1) ?? '', contextLengthMax),
      match: startOf(text.slice(from, to), shownLengthMax),
      replacement: startOf(insert, shownLengthMax),
      after: startOf(after[0] ?? '', contextLengthMax),
    }
  })
}

function startOf(text: string, lengthMax: number): string {
  return text.length > lengthMax ? `${text.slice(0, lengthMax).replace(/\p{Cs}/u, '')}…` : text
}

function endOf(text: string, lengthMax: number): string {
  return text.length > lengthMax ? `…${text.slice(-lengthMax).replace(/\p{Cs}/u, '')}` : text
}
