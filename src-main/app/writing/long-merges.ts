import { Worker } from 'node:worker_threads'
import { advance } from '../../../src-shared/notes/editing/advance.ts'
import type { Document } from '../../../src-shared/notes/editing/document.ts'
import type { AppliedChange, Note } from '../../../src-shared/notes/replicated/note.ts'
import type { Log } from '../../replica/ports.ts'

/** The arguments of `advance`. */
export interface Merging {
  readonly document: Document
  readonly note: Note
  readonly heard: readonly AppliedChange[]
  readonly apartUpTo: number
}

/** `advance`, without blocking the main thread. */
export type LongMerges = (merging: Merging) => Promise<Document>

/**
 * Merges in a worker thread: a megabyte in which both sides changed every line takes seconds, and would block all calls. Merges
 * run one at a time, and the thread ends after the last. If the thread fails, the main thread merges.
 */
export function longMerges(log: Pick<Log, 'debug' | 'warn'>): LongMerges {
  let worker: Worker | null = null
  let waiting = 0
  let last: Promise<unknown> = Promise.resolve()

  const begun = (thread: Worker): Worker => {
    thread.unref()
    thread.on('error', () => undefined) // answerOf reports the error
    return thread.once('exit', () => {
      if (worker === thread) worker = null
    })
  }
  const inThread = async (merging: Merging): Promise<Document> => {
    const { program, purpose } = await import('./merging-thread.ts')
    worker ??= begun(new Worker(new URL(program), { workerData: purpose }))
    const document = await answerOf(worker, merging)
    log.debug(`app: note ${document.noteId}: merged in a thread`)
    return document
  }
  const merged = async (merging: Merging): Promise<Document> => {
    try {
      return await inThread(merging)
    } catch (error) {
      log.warn(`app: a long merge holds up all others: ${error}`)
      const { document, note, heard, apartUpTo } = merging
      return advance(document, note, heard, apartUpTo)
    }
  }
  return async (merging) => {
    waiting++
    const answer = last.then(() => merged(merging))
    last = answer.catch(() => undefined)
    try {
      const document = await answer
      // Share the state's string instead of keeping the worker's copy.
      const { pending, text } = document
      const agreed = { ...pending, baseText: merging.note.body }
      const isAgreed = text === merging.note.body
      return {
        ...document,
        note: merging.note,
        pending: agreed,
        text: isAgreed ? agreed.baseText : text,
      }
    } finally {
      waiting--
      if (waiting === 0) {
        void worker?.terminate()
        worker = null
      }
    }
  }
}

/** Rejects when the thread ends without an answer. */
function answerOf(worker: Worker, merging: Merging): Promise<Document> {
  return new Promise((resolve, reject) => {
    const ended = (code: number): void => reject(new Error(`the thread ended (${code})`))
    worker.once('error', reject).once('exit', ended)
    worker.once('message', (document: Document) => {
      worker.off('error', reject).off('exit', ended)
      resolve(document)
    })
    worker.postMessage(merging)
  })
}
