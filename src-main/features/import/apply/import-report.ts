import { type Text, textField } from '../../../../src-shared/i18n/fields.ts'
import type { ImportReport, ReportLine } from '../../../../src-shared/ipc/imports.ts'
import { displayPath } from '../../../core/note-files/reading/report-lines.ts'

/** Collects what becomes of the files of an import. */
export class Report {
  readonly created: string[] = []
  readonly changed: string[] = []
  readonly unchanged: string[] = []
  readonly trashed: string[] = []
  readonly attached: string[] = []
  readonly unchangedAttached: string[] = []
  readonly refused: ReportLine[] = []
  readonly #warnings: ReportLine[] = []

  reject(path: string, reason: Text): void {
    this.refused.push(lineOf(path, reason))
  }

  warn(path: string, reasons: readonly Text[]): void {
    for (const reason of reasons) this.#warnings.push(lineOf(path, reason))
  }

  /** For a file that turns out to change its note after all. */
  retractUnchanged(path: string): void {
    const at = this.unchanged.lastIndexOf(displayPath(path))
    if (at >= 0) this.unchanged.splice(at, 1)
  }

  add({ files, refused, warnings = [], unchangedAttached = [] }: ImportReport): void {
    for (const kind of ['created', 'changed', 'unchanged', 'trashed', 'attached'] as const)
      for (const path of files[kind] ?? []) this[kind].push(path)
    for (const path of unchangedAttached) this.unchangedAttached.push(path)
    for (const line of refused) this.refused.push(line)
    for (const line of warnings) this.#warnings.push(line)
  }

  get summary(): ImportReport {
    const { created, changed, unchanged, attached, trashed, unchangedAttached } = this
    return {
      imported: created.length + changed.length,
      unchanged: unchanged.length,
      refused: this.refused,
      warnings: this.#warnings,
      files: { created, changed, unchanged, attached, trashed },
      ...(unchangedAttached.length > 0 && { unchangedAttached }),
    }
  }
}

function lineOf(path: string, reason: Text): ReportLine {
  return { path: displayPath(path), ...textField('reason', reason) }
}
