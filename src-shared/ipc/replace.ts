/** Replace in all notes: its request, its preview and its result. */

import type { NoteId } from '../basics/ids.ts'
import type { Renamed } from './links.ts'

/** Of the text to find, and of its replacement, in UTF-16 units. */
export const replaceLengthMax = 1_000
/** A preview with more hits is refused. */
export const previewHitsMax = 50_000

export interface ReplaceQuery {
  readonly find: string
  readonly replace: string
  readonly caseSensitive?: boolean | undefined
  readonly wholeWord?: boolean | undefined
  readonly regex?: boolean | undefined
}

/** Where a hit stands. `link` is a link's target, `linked` an alias or a heading that a link uses, and `property` a property's name, or a value whose YAML would break. */
export const hitPlaces = [
  'text',
  'title',
  'link',
  'linked',
  'address',
  'tag',
  'property',
  'code',
] as const
export type HitPlace = (typeof hitPlaces)[number]

export const titleProblems = ['taken', 'invalid'] as const
export type TitleProblem = (typeof titleProblems)[number]

export interface PreviewHit {
  /** Counts through all notes of the preview, from 0. */
  readonly id: number
  readonly place: HitPlace
  /** It is replaced unless the caller chooses otherwise. */
  readonly checked: boolean
  /** From 1, in the note or in its card, label or drawn text. 0: the title, if the text does not hold it. */
  readonly line: number
  /** In the note's stored text or in that title, in UTF-16 units. */
  readonly offset: number
  /** The line around the match. Each of these four is cut short with `…` if it is long. */
  readonly before: string
  readonly match: string
  readonly replacement: string
  readonly after: string
}

export interface PreviewNote {
  readonly id: NoteId
  readonly title: string
  readonly notebook: string | null
  /** Why the hits in its title are not checked. */
  readonly titleProblem: TitleProblem | null
  readonly hits: readonly PreviewHit[]
}

export interface ReplacePreview {
  /** Names the replacement from here on, also for its undo. */
  readonly id: string
  readonly notes: readonly PreviewNote[]
}

export interface Replaced extends Pick<Renamed, 'unchangedQueries'> {
  readonly id: string
  /** Counts hits. */
  readonly replaced: number
  /** The chosen hits that were no longer there. */
  readonly skipped: number
  /** The notes in which hits were replaced. */
  readonly notes: readonly NoteId[]
  /** Some are saved only on this device so far. */
  readonly state?: 'saved' | undefined
}

/** Counts notes. */
export interface ReplaceProgress {
  readonly done: number
  readonly total: number
}
