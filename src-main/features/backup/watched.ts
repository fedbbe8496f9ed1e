import type { RestoreProgress } from '../../../src-shared/ipc/restoring.ts'
import type { OpenedBackup } from './read.ts'

export interface Watcher {
  readonly signal: AbortSignal
  onProgress(progress: RestoreProgress): void
}

/** The same backup, for a restore that reads each part once. Reading reports the progress, and throws the reason of an abort. */
export function watched(
  backup: OpenedBackup,
  { signal, onProgress }: Partial<Watcher>,
): OpenedBackup {
  const counter = (step: RestoreProgress['step'], total: number) => {
    let done = 0
    return (count: number): void => {
      signal?.throwIfAborted()
      done = Math.min(total, done + count)
      onProgress?.({ step, done, total })
    }
  }
  const bytes = backup.manifest.files.reduce((sum, { size }) => sum + size, 0)
  const countBytes = counter('attachments', bytes)
  const countHistories = counter('history', backup.state.notes.size)
  const countNotes = counter('notes', backup.state.notes.size)
  return {
    ...backup,
    async *content(hash) {
      for await (const chunk of backup.content(hash)) {
        countBytes(chunk.length)
        yield chunk
      }
    },
    async *records() {
      for await (const placed of backup.records()) {
        countHistories(placed[0].kind === 'history' ? 1 : 0)
        yield placed
      }
    },
    async note(id) {
      countNotes(1)
      return backup.note(id)
    },
  }
}
