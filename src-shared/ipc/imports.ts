/** What a device tells about an import before, while and after it runs. */
import type { Translatable } from '../i18n/fields.ts'

export interface ImportFormat {
  /** The name in the API, such as `enex`. */
  readonly format: string
  /** The name for users, such as `Evernote`. */
  readonly label: string
}

export interface ReportLine extends Translatable<'reason'> {
  readonly path: string
  readonly reason: string
}

/** How the names in a zip were read that are not Unicode. */
export interface CodePageGuess {
  readonly used: string
  readonly isSure: boolean
  /** The most likely first. `sample` is one of the names in that code page. */
  readonly choices: readonly {
    readonly name: string
    readonly label: string
    readonly sample: string
  }[]
}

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
  readonly refused: readonly ReportLine[]
  readonly warnings: readonly ReportLine[]
  readonly codePage: CodePageGuess | null
}

/** Notes and attachments that the running step has handled, and how many the preview has found. */
export interface ImportProgress {
  readonly done: number
  readonly total: number
}

export interface ImportUndone {
  readonly trashed: number
  readonly reverted: number
  /** The paths of notes that were left as they are, with the reason. */
  readonly kept: readonly ReportLine[]
}

export interface ImportReport {
  /** Number of created or changed notes. */
  readonly imported: number
  readonly unchanged: number
  readonly refused: readonly ReportLine[]
  /** What was imported, but not quite as it was. */
  readonly warnings?: readonly ReportLine[]
  /** These four are absent from the reports on single batches of files. `id` is for undo. */
  readonly id?: string
  readonly formats?: readonly ImportFormat[]
  readonly codePage?: CodePageGuess | null
  readonly isCancelled?: boolean
  /** File paths, by result. */
  readonly files: {
    readonly created: readonly string[]
    readonly changed: readonly string[]
    readonly unchanged: readonly string[]
    /** Pictures and attachments, new ones and those that were here already. */
    readonly attached: readonly string[]
    /** Notes from the other app's trash. They are not counted in `imported`. */
    readonly trashed?: readonly string[]
  }
}

/** Identifies an import, which may span several calls. */
export interface ImportRun {
  readonly run: string
  /** Name of the folder or zip; "" for single files. */
  readonly source: string
}
