/** The worker thread of `long-merges.ts`. It starts from this module's URL, so the build keeps the module in a separate file. */
import { isMainThread, parentPort, workerData } from 'node:worker_threads'
import { advance } from '../../../src-shared/notes/editing/advance.ts'
import type { Merging } from './long-merges.ts'

export const program = import.meta.url
export const purpose = 'quire: merging'

if (!isMainThread && workerData === purpose) {
  parentPort?.on('message', ({ document, note, heard, apartUpTo }: Merging) => {
    parentPort?.postMessage(advance(document, note, heard, apartUpTo))
  })
}
