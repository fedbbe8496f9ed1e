import { fail, ok } from '../../../../src-shared/basics/outcome.ts'
import { pathProblem } from './attachment-importer.ts'
import type { ImporterPorts } from './note-importer.ts'

/** The attachments of a preview, which reads and stores none. */
export const previewedFiles: ImporterPorts['files'] = {
  newDataFiles: [],
  dataUpdates: [],
  store: async (_file, { path }) => {
    const problem = pathProblem(path)
    return problem === null ? ok({ hash: '', size: 0, type: '' }) : fail(problem)
  },
  name: async () => ok(null),
  rewrite: async (content) => content,
  asDataNote: async () => null,
  isTaken: () => false,
  isUnchanged: () => false,
  findMoved: () => [],
  records: () => [],
  drop: () => undefined,
  settle: async () => undefined,
}
