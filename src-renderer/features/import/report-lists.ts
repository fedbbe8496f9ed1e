import { dataKindOfPath } from '../../../src-shared/basics/data-kind.ts'
import type { ImportReport } from '../../../src-shared/ipc/imports.ts'

type ListName =
  | 'created'
  | 'changed'
  | 'unchanged'
  | 'trashed'
  | 'dataFiles'
  | 'unchangedDataFiles'
  | 'attached'
  | 'unchangedAttached'

const isDataFile = (path: string): boolean => dataKindOfPath(path) !== null
const isOtherFile = (path: string): boolean => !isDataFile(path)

/**
 * Sorts a report's paths as the preview counts them: canvases and bases are neither notes nor attachments. The report has those of a
 * phone's zip among the notes, and all others among the attachments.
 */
export function reportLists({
  files: { created, changed, unchanged, attached, trashed = [] },
  unchangedAttached = [],
}: ImportReport): Readonly<Record<ListName, readonly string[]>> {
  const known = new Set(unchangedAttached)
  const added = attached.filter((path) => !known.has(path))
  return {
    created: created.filter(isOtherFile),
    changed: changed.filter(isOtherFile),
    unchanged: unchanged.filter(isOtherFile),
    trashed,
    dataFiles: [...created, ...changed, ...added].filter(isDataFile),
    unchangedDataFiles: [...unchanged, ...unchangedAttached].filter(isDataFile),
    attached: added.filter(isOtherFile),
    unchangedAttached: unchangedAttached.filter(isOtherFile),
  }
}
