/** The types of the window's calls about views. See src-main/logic/evaluator/README.md. */

import type { NoteId } from '../basics/ids.ts'
import type { Translatable } from '../i18n/fields.ts'
import type { Naming } from './periodic.ts'

/** In UTF-16 units. */
export const baseLengthMax = 100_000
export const rowsPerRequestMax = 500

/** Those of fences. */
export const viewLanguages = ['base', 'dataview', 'tasks'] as const
/** `inline` is one Dataview expression, whose result has one cell. */
export type ViewLanguage = (typeof viewLanguages)[number] | 'inline'

/** A note or an attachment. */
export type Target =
  | { readonly kind: 'note'; readonly id: NoteId }
  /** `path` as in `FileInfo`. */
  | { readonly kind: 'file'; readonly path: string; readonly hash: string; readonly type: string }

export type Cell =
  | null
  | boolean
  | number
  | string
  | readonly Cell[]
  /** Local time: `2024-01-15`, or `2024-01-15T09:30:00`. */
  | { readonly kind: 'date'; readonly text: string }
  /** `calendar` is the same as months, if it has any, and a rest. */
  | {
      readonly kind: 'duration'
      readonly ms: number
      readonly calendar?: { readonly months: number; readonly ms: number }
    }
  /** `written` is what a property holds, such as `[[Ines|I.]]`; `name` is `Ines`. `target` null: it leads nowhere. */
  | {
      readonly kind: 'link'
      readonly label: string
      readonly name: string
      readonly written: string
      readonly target: Target | null
    }
  | { readonly kind: 'tag'; readonly name: string }
  /** `source` is a web address, or a name that no attachment has, if `target` is null. */
  | { readonly kind: 'image'; readonly source: string; readonly target: Target | null }
  /** The name of a Lucide icon. */
  | { readonly kind: 'icon'; readonly name: string }
  /** Not sanitized. */
  | { readonly kind: 'html'; readonly html: string }
  /** A text with inline Markdown. */
  | { readonly kind: 'markdown'; readonly text: string }
  | { readonly kind: 'object'; readonly entries: readonly (readonly [string, Cell])[] }
  | ({ readonly kind: 'error'; readonly message: string } & Translatable<'message'>)

export type ValueType = 'text' | 'list' | 'number' | 'date' | 'datetime' | 'checkbox'

export interface ViewColumn {
  /** As the view writes it: `year` or `note.year`. */
  readonly key: string
  /** Always with its prefix: `note.year`, `file.name`, `formula.age`. */
  readonly id: string
  readonly title: string
  /** The name of the property that a cell edits. Null: the column is derived. */
  readonly property: string | null
  /** What most notes have there, for the editor of an empty cell. */
  readonly type: ValueType
  /** Of a property whose `type` is `text` for want of values: how many notes have one, 0 or 1. */
  readonly fewValues?: number
  /** In pixels, from `columnSize`. */
  readonly width: number | null
}

/** A value that places a row in a calendar. */
export interface ViewDate {
  /** As in `ViewColumn`. */
  readonly property: string | null
  readonly cell: Cell
  /** YYYY-MM-DD. Null: the value is no date. */
  readonly day: string | null
  /** Of daily notes, if the user has set one. */
  readonly naming?: Naming
}

export interface ViewDates {
  readonly start: ViewDate
  readonly end: ViewDate | null
}

export interface ViewRow {
  readonly path: string
  readonly name: string
  /** Null: a group of a Dataview query, which has no path or name either. */
  readonly target: Target | null
  /** In a Dataview query, where a note may have several rows. */
  readonly key?: string
  /** The row is a task, with its text and its note as cells. `key` is for `tasks/tick`, and `status` is what the box holds. */
  readonly task?: { readonly key: string; readonly status: string }
  /** One for each column. That of `file.name` is a link. */
  readonly cells: readonly Cell[]
  /** The value of the view's `image` column, as an image or a `#hex` color. */
  readonly image: Extract<Cell, { kind: 'image' }> | string | null
  /** Only in a calendar, whose groups are the days of `start`. */
  readonly dates?: ViewDates
  /** Only while the view is ordered by hand: see `views/hand-order.ts`. */
  readonly position?: string
}

/** A column's summary. `name` is as in the view: `Sum`, or one of the view spec's own. */
export type Summary = { readonly name: string; readonly value: Cell } | null

export interface ViewGroup {
  /** Null: the rows without a value. */
  readonly value: Cell
  /** What a note's property is set to in order to join the group. Undefined: that cannot be written, as for a formula. */
  readonly written?: string | number | boolean | null | readonly string[]
  /** Its rows follow each other, from this one on. */
  readonly offset: number
  readonly count: number
  /** One for each column. */
  readonly summaries: readonly Summary[]
}

export interface ViewProblem extends Translatable<'message'> {
  /** The cause, as a sentence. `errorText` translates it. */
  readonly message: string
  /** The place in the view spec, counted from 1. */
  readonly line: number
  readonly column: number
  /** Of the first row whose values do not fit the expression. Null: no row is at fault. */
  readonly path: string | null
  /** The expression and the offset of the fault in it. Null: the fault is in the YAML. */
  readonly expression: { readonly text: string; readonly at: number } | null
}

export type Layout = 'table' | 'cards' | 'list' | 'board' | 'calendar'

export interface ViewOptions {
  readonly rowHeight: 'short' | 'medium' | 'tall' | 'extra'
  /** The id of the column with a card's picture. */
  readonly image: string | null
  readonly imageFit: 'cover' | 'contain'
  /** Height by width. */
  readonly imageAspectRatio: number
  /** A card's width in pixels. */
  readonly cardSize: number
  readonly markers: 'bullet' | 'number' | 'none'
  readonly indentProperties: boolean
  readonly separator: string
  /** The values that a board has columns for, first and in this order, each as its texts. No text: the notes without a value. */
  readonly groupOrder: readonly (readonly string[])[]
  /** The name of the property with the cards' numbers. They are ordered by hand while the view sorts by it first. */
  readonly handOrder: string | null
}

export interface ViewRequest {
  /** The view spec's YAML, or a query. */
  readonly source: string
  /** Default: `base`. */
  readonly language?: ViewLanguage | undefined
  /** A view's name or position. Default: the first. */
  readonly view?: string | number | undefined
  /** What `this` means: the embedding note, or the `FileInfo` path of a view spec that is open alone. */
  readonly this?: { readonly note: NoteId } | { readonly file: string } | undefined
  /** Keeps the rows in whose cells all these words stand. */
  readonly search?: string | undefined
}

export interface ViewResult {
  /** All views of the view spec, also if this one fails. Empty if the YAML cannot be read. */
  readonly views: readonly { readonly name: string; readonly type: string }[]
  /** The position of this one; -1 if there is none by that name. */
  readonly index: number
  /** `table` also for a type that Quire does not have. */
  readonly layout: Layout
  readonly options: ViewOptions
  readonly columns: readonly ViewColumn[]
  /** The column that the rows are grouped by, which need not be among `columns`. */
  readonly groupBy: ViewColumn | null
  readonly groups: readonly ViewGroup[]
  readonly sort: readonly { readonly id: string; readonly isDescending: boolean }[]
  /** Those that were requested. */
  readonly rows: readonly ViewRow[]
  /** The number of rows, after the view's limit. */
  readonly total: number
  /** The same before the limit. */
  readonly matching: number
  /** Of a `tasks` fence: these two, with a task counted once however many groups it is in. Null: it hides them. */
  readonly counts?: { readonly total: number; readonly matching: number } | null
  /** One for each column. */
  readonly summaries: readonly Summary[]
  /** The position of the note that the request's `locate` names; -1 if it is not among the rows. */
  readonly located?: number
  /** The notes that have more tasks, tags or fields than the view has seen. */
  readonly cutNotes?: readonly string[]
  /** Of the view spec's own summaries. */
  readonly summaryNames: readonly string[]
  /** Why the view has no rows: bad YAML, a bad filter, an unknown view, or a limit. */
  readonly failure: ViewProblem | null
  /** What spoils only some cells or rows, such as a bad formula. Each cause once. */
  readonly problems: readonly ViewProblem[]
}

/** What a new note starts with, so that a view's simple filters match it. */
export interface Prefill {
  readonly body: string
  readonly notebook: string | null
  /** The view no longer has the group that was named by its value, so the note doesn't have that value. */
  readonly isGroupGone?: boolean
}

/** A property that the notes use, for choosing columns and filters. */
export interface UsedProperty {
  readonly name: string
  readonly type: ValueType
  readonly count: number
}
