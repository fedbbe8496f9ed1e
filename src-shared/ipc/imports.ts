/** What a device tells about an import before, while and after it runs. */

import { z } from 'zod'
import type { VaultSetting } from './periodic.ts'
import {
  boolean,
  int,
  namedObject,
  object,
  type Public,
  string,
  strings,
  translation,
} from './public-schema.ts'

/** `format` is the name in the API, such as `enex`; `label` is for users, such as `Evernote`. */
export interface ImportFormat extends Public<typeof format> {
  /** For daily and weekly notes, if the export has some. Only a window gets them. */
  readonly settings?: readonly VaultSetting[]
  /** Its setting for new attachments, if it has one. Only a window gets it. */
  readonly attachmentFolder?: string
}
const format = object(() => ({ format: string, label: string }))

export type ReportLine = Public<typeof reportLines>[number]
export const reportLines = z.array(
  namedObject('ReportLine', () => ({ path: string, reason: string, reasonI18n: translation })),
)

/** The encodings to choose from, for texts or for a zip's names that are not UTF-8. */
export type EncodingOffer = Public<typeof encodingOffer>
export const encodingOffer = object(() => ({
  /** The chosen one; "" while there is none. */
  used: string,
  /** Whether one is chosen. */
  isSure: boolean,
  /** Those of the user's language first. `sample` has a line from each of the first files, in that encoding. */
  choices: z.array(z.object({ name: string, label: string, sample: string })),
}))

/** What an import would bring. Nothing has changed yet. */
export interface ImportPreview {
  readonly formats: readonly ImportFormat[]
  /** Without those that go to the trash. */
  readonly notes: number
  /** Those of `notes` that an earlier import has brought, and that have not changed. */
  readonly unchanged: number
  readonly trashed: number
  readonly notebooks: number
  readonly attachments: number
  /** Those of `attachments` that are canvases and view specs. */
  readonly dataNotes: number
  /** The notebook that an earlier import of these files went into; null: none. */
  readonly destination: string | null
  readonly refused: readonly ReportLine[]
  readonly warnings: readonly ReportLine[]
  /** Null unless a text needs a choice. */
  readonly encoding: EncodingOffer | null
  readonly codePage: EncodingOffer | null
}

/** Notes and attachments that the running step has handled, and how many the preview has found. */
export interface ImportProgress {
  readonly done: number
  readonly total: number
}

/** `kept`: the paths of notes that were left as they are, with the reason. */
export type ImportUndone = Public<typeof importUndone>
export const importUndone = object(() => ({ trashed: int, reverted: int, kept: reportLines }))

export type ImportReport = Public<typeof importReport>
export const importReport = object(() => ({
  /** Number of created or changed notes. */
  imported: int,
  unchanged: int,
  refused: reportLines,
  /** What was imported, but not quite as it was. */
  warnings: reportLines.optional(),
  /** File paths, by result. */
  files: z.object({
    created: strings,
    changed: strings,
    unchanged: strings,
    /** Pictures and attachments, new ones and those that were here already. */
    attached: strings,
    /** Notes from the other app's trash. They are not counted in `imported`. */
    trashed: strings.optional(),
  }),
  /** Those of `files.attached` that were here already. Absent: none. */
  unchangedAttached: strings.optional(),
  /** These five are absent from the reports on single batches of files. `id` is for undo. */
  formats: z.array(format).optional(),
  encoding: encodingOffer.nullish(),
  codePage: encodingOffer.nullish(),
  id: string.optional(),
  isCancelled: boolean.optional(),
  /** How many of `files.attached` are new canvases and view specs that become notes. Absent: none. */
  newDataNotes: int.optional(),
  /** How many of them have updated such a note. Absent: none. */
  changedDataNotes: int.optional(),
  /** The parameter with which a request would import more. Absent: none would. */
  remedy: string.optional(),
}))
