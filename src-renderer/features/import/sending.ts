import type { Calls } from '../../../src-shared/ipc/calls.ts'
import { type Bytes, base64Of, uploadBatchBytes } from '../../bridge/upload.ts'
import type { ChosenFile } from './chosen-files.ts'

export const importBatchFiles = 200

export interface Batch {
  readonly parts: Calls['imports/add']['params']['parts']
  readonly bytes: number
}

/** Small files share a batch, and a large one is split. `unreadable` is told of each file that cannot be read. */
export async function* batchesOf(
  files: readonly ChosenFile[],
  unreadable: (path: string) => void,
): AsyncGenerator<Batch> {
  let chunks: { chosen: ChosenFile; from: number; blob: ReturnType<Bytes['slice']> }[] = []
  let size = 0
  const failed = new Set<ChosenFile>()
  const flush = async (): Promise<Batch> => {
    const read = await Promise.all(chunks.map(({ blob }) => base64Of(blob)))
    const parts = chunks.flatMap(({ chosen, from, blob }, at) => {
      const { source, path, file } = chosen
      const bytes = read[at] ?? null
      if (bytes === null && !failed.has(chosen)) unreadable(path)
      if (bytes === null) failed.add(chosen)
      if (bytes === null || failed.has(chosen)) return []
      // The file's time is used for a note that has no dates of its own.
      const time =
        'lastModified' in file ? { modifiedAt: new Date(file.lastModified).toISOString() } : {}
      return { source, path, ...time, from, bytes, isLast: from + blob.size >= file.size }
    })
    const batch = { parts, bytes: size }
    chunks = []
    size = 0
    return batch
  }
  for (const chosen of files) {
    for (
      let from = 0;
      (from === 0 || from < chosen.file.size) && !failed.has(chosen);
      from += uploadBatchBytes
    ) {
      const blob = chosen.file.slice(from, from + uploadBatchBytes)
      if (size + blob.size > uploadBatchBytes || chunks.length >= importBatchFiles)
        yield await flush()
      chunks.push({ chosen, from, blob })
      size += blob.size
    }
  }
  yield await flush()
}
