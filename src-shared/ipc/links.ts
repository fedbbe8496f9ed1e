/** The types of the window's calls and events about links. */

import type { DataKind } from '../basics/data-kind.ts'
import type { NoteId } from '../basics/ids.ts'
import { pathLengthMax } from '../notes/replicated/limits.ts'

export const linksPerRequestMax = 1_000

/** The note that a link leads to. */
export interface LinkedNote {
  readonly id: NoteId
  readonly title: string
  readonly dataKind?: DataKind
}

/** A sentence that holds a link to a note, or mentions its name. */
export interface LinkContext {
  /** Where the link or the mention is in the text of its note; for a canvas, in `asMarkdown` of it. */
  readonly from: number
  readonly to: number
  /** The sentence as plain words, in three parts; `match` is the link's label or the mention. */
  readonly before: string
  readonly match: string
  readonly after: string
}

export interface LinkingNote extends LinkedNote {
  /** The first few; `count` says how many there are. */
  readonly contexts: readonly LinkContext[]
  readonly count: number
}

export interface LinkingNotes {
  /** Sorted by title. */
  readonly notes: readonly LinkingNote[]
  /** Includes the notes beyond the limit. */
  readonly total: number
  /** Long notes that are left out, because they are still being read. */
  readonly unreadNotes?: readonly NoteId[]
  /** Not all notes were read, so `total` may be too low. It is beyond the limit then. */
  readonly mayHaveMore?: boolean
}

/** A note has its name and notebook in common with another. */
export interface SharedName {
  /** The note that links with that name open. */
  readonly opened: NoteId
  /** `opened`, or if that is the note itself, the next one with its name. */
  readonly other: NoteId
  /** What to write between `[[` and `]]` for the note itself. */
  readonly link: string
}

export interface LinkGraph {
  readonly nodes: readonly (LinkedNote & { readonly notebook: string | null })[]
  /** Indexes into `nodes`, two for each edge: from, to, from, to, … */
  readonly edges: readonly number[]
}

export interface NameMatch extends LinkedNote {
  readonly notebook: string | null
  /** The alias that matched; null if the title, the name or the path did. */
  readonly alias: string | null
  /** The query is the whole title, name or alias. */
  readonly isExact: boolean
  /** What to write between `[[` and `]]` in the note `from`, without a label. */
  readonly link: string
}

export interface TagCount {
  readonly tag: string
  /** Notes with exactly this tag, and notes with it or with a tag nested in it. */
  readonly own: number
  readonly count: number
}

/** A query with a filter that a rename could not rewrite safely. It may find something else now. */
export interface UnchangedQuery {
  readonly noteId: NoteId
  readonly noteTitle: string
  readonly source: string
}

export interface Renamed {
  /** The notes whose links were rewritten. */
  readonly updated: readonly NoteId[]
  /** For `links/undo`; null if nothing changed. */
  readonly undo: string | null
  /** Absent: there is none. */
  readonly unchangedQueries?: readonly UnchangedQuery[] | undefined
}

/** For `links/undo`: restores the inline tags that the latest rename of a tag rewrote. */
export const inlineTagsUndo = 'inline-tags'

export interface LinksChanged {
  /** A note came, went or got another name or alias, so any link may lead elsewhere now. */
  readonly names: boolean
  /** An open task has got, lost or changed its day in the agenda. */
  readonly days: boolean
  /** Notes whose text changed. */
  readonly notes: readonly NoteId[]
}

export const paragraphLengthMax = 20_000
/** Of a note that is merged or split, in UTF-16 units. That parses it several times, in the main process. */
export const composedLengthMax = 500_000
export const nameMatchesMax = 1_000
/** A notebook and a name. */
export const linkNameLengthMax = 2 * pathLengthMax
