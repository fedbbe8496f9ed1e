import type { Worker } from 'node:worker_threads'
import type { Clock } from '../../../src-shared/base/clock.ts'
import type { UnreadReason } from '../../../src-shared/ipc/files.ts'
import type { PdfLimits } from './limits.ts'
import { startThread } from './start-thread.ts'
import type { Report } from './worker.ts'

export interface ReaderPorts {
  readonly clock: Clock
  readonly limits: PdfLimits
  warn(line: string): void
}

export interface Reading {
  /** In the file; 0 if it was not opened. */
  readonly pages: number
  /** Why some text is missing. */
  readonly reason: UnreadReason | null
}

export type OnPage = (text: string, words: readonly string[]) => void

/** What a thread has left of a larger file would count against the next one. */
const reusedBytesMax = 8 * 1024 * 1024

/** Reads PDFs in threads, and ends a thread that exceeds a limit. A thread serves the next file too, because it is slow to start. */
export class PdfReader {
  readonly #ports: ReaderPorts
  #idle: Worker[] = []

  constructor(ports: ReaderPorts) {
    this.#ports = ports
  }

  /** Takes over the buffer of `bytes`. Never rejects. */
  async read(
    bytes: Uint8Array<ArrayBuffer>,
    onPage: OnPage,
    signal: AbortSignal,
  ): Promise<Reading> {
    const isSmall = bytes.length <= reusedBytesMax
    try {
      const thread = this.#idle.pop() ?? (await this.#start())
      const { isSound, ...reading } = await this.#run(thread, bytes, onPage, signal)
      if (isSound && isSmall) this.#idle.push(thread)
      else await thread.terminate()
      return reading
    } catch (error) {
      // An update may have replaced the program's files since the start.
      this.#ports.warn(`cannot start a thread: ${String(error)}`)
      return { pages: 0, reason: 'failed' }
    }
  }

  /** Ends the threads that have no work. */
  async rest(): Promise<void> {
    await Promise.all(this.#idle.splice(0).map((thread) => thread.terminate()))
  }

  async #start(): Promise<Worker> {
    const thread = await startThread(this.#ports.limits)
    thread.on('error', () => undefined) // `#run` reports it
    return thread.once('exit', () => {
      this.#idle = this.#idle.filter((each) => each !== thread)
    })
  }

  #run(thread: Worker, bytes: Uint8Array<ArrayBuffer>, onPage: OnPage, signal: AbortSignal) {
    const { clock, limits, warn } = this.#ports
    return new Promise<Reading & { readonly isSound: boolean }>((resolve) => {
      let pages = 0
      const end = (reason: UnreadReason | null, isSound = false): void => {
        stopStep()
        stopTotal()
        thread.off('message', onReport).off('error', onError).off('exit', onStop)
        signal.removeEventListener('abort', onStop)
        resolve({ pages, reason, isSound })
      }
      const onTimeout = (): void => end('too-slow')
      const onStop = (): void => end('failed')
      const onError = (error: NodeJS.ErrnoException): void => {
        if (error.code === 'ERR_WORKER_OUT_OF_MEMORY') return end('too-large')
        warn(`the thread failed: ${String(error)}`)
        end('failed')
      }
      const onReport = (report: Report): void => {
        if (report.kind === 'end') return end(report.reason, report.isLast !== true)
        if (report.kind === 'opened') pages = report.pages
        else onPage(report.text, report.words)
        stopStep()
        stopStep = clock.after(limits.stepMsMax, onTimeout)
      }
      let stopStep = clock.after(limits.stepMsMax, onTimeout)
      const stopTotal = clock.after(limits.totalMsMax, onTimeout)
      thread.on('message', onReport).on('error', onError).on('exit', onStop)
      signal.addEventListener('abort', onStop)
      if (signal.aborted) onStop()
      else thread.postMessage(bytes, [bytes.buffer])
    })
  }
}
