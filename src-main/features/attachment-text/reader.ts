/** The device's side of the process that reads PDFs. read-pages.ts has the other side. */
import { fileURLToPath } from 'node:url'
import type { Clock } from '../../../src-shared/basics/clock.ts'
import type { UnreadReason } from '../../../src-shared/ipc/files.ts'
import type { ChildProgram, StartProcess } from '../../core/subprocess/parent.ts'
import type { PdfLimits } from './limits.ts'
import { program, purpose } from './program.ts'
import type { Report, Request } from './read-pages.ts'

export interface ReaderPorts {
  readonly clock: Clock
  readonly limits: PdfLimits
  readonly startProcess: StartProcess
  warn(line: string): void
}

export interface Reading {
  /** In the file; 0 if it was not opened. */
  readonly pages: number
  /** Why some text is missing. */
  readonly reason: UnreadReason | null
  /** The process died. `reason` blames the file, but another program may have killed it. */
  readonly wasKilled?: true
}

/** Reads a picture, or the pictures of a scanned PDF. */
export interface Recognition {
  /** Such as `eng+deu`. */
  readonly languages: string
  readonly isPicture: boolean
}

export type OnPage = (text: string, words: readonly string[]) => void

type ProcessEvent = Report | { readonly kind: 'exited' }

/** Reads one PDF at a time, and kills a process that takes too long. A process serves the next file too, because it is slow to start. */
export class PdfReader {
  readonly #ports: ReaderPorts
  #child: ChildProgram | null = null
  /** Those of `#child`. One that recognizes has a low priority for good, so it gets no other work. */
  #languages: string | undefined
  /** Null: no file is being read. */
  #onEvent: ((event: ProcessEvent) => void) | null = null

  constructor(ports: ReaderPorts) {
    this.#ports = ports
  }

  /** Rejects only if `startProcess` throws. */
  async read(
    bytes: Uint8Array,
    onPage: OnPage,
    signal: AbortSignal,
    recognition?: Recognition,
  ): Promise<Reading> {
    if (signal.aborted) return { pages: 0, reason: 'failed' }
    const { clock, limits, warn } = this.#ports
    if (this.#languages !== recognition?.languages) this.endIdleProcess()
    this.#languages = recognition?.languages
    this.#child ??= this.#start()
    const send: (request: Request) => void = this.#child.send
    return new Promise((resolve) => {
      let pages = 0
      let hasBegun = false
      let wasKilled = false
      const end = (reason: UnreadReason | null, isReusable = false): void => {
        stopStep()
        stopTotal?.()
        signal.removeEventListener('abort', onAbort)
        this.#onEvent = null
        if (!isReusable) this.endIdleProcess()
        resolve(wasKilled ? { pages, reason, wasKilled } : { pages, reason })
      }
      const fail = (cause: string): void => {
        warn(`the reader failed: ${cause}`)
        end('failed')
      }
      const onTimeout = (): void => end('too-slow')
      const onAbort = (): void => end('failed')
      const stepMsMax = recognition ? limits.recognitionMsMax : limits.stepMsMax
      let stopStep = clock.after(stepMsMax, onTimeout)
      const stopTotal = recognition ? null : clock.after(limits.totalMsMax, onTimeout)
      signal.addEventListener('abort', onAbort)
      this.#onEvent = (event) => {
        stopStep()
        stopStep = clock.after(stepMsMax, onTimeout)
        switch (event.kind) {
          case 'chunk-wanted':
            hasBegun = true
            // A copy, because Electron would send the whole buffer of a view.
            return send({ kind: 'chunk', bytes: bytes.slice(event.from, event.to) })
          case 'opened':
            pages = event.pages
            return
          case 'page':
            return onPage(event.text, event.words)
          case 'progress':
            return
          case 'end':
            return end(event.reason, event.isReusable)
          case 'failed':
            return fail(event.cause)
          case 'exited':
            // An update may have replaced the program's files since the device started.
            if (!hasBegun) return fail('its process did not start')
            wasKilled = true
            return end('too-large')
        }
      }
      send({ kind: 'file', size: bytes.length, isPicture: recognition?.isPicture ?? false })
    })
  }

  endIdleProcess(): void {
    if (this.#onEvent !== null) return
    this.#child?.kill()
    this.#child = null
  }

  #start(): ChildProgram {
    const { startProcess, limits } = this.#ports
    const emit = (event: ProcessEvent): void => {
      if (this.#child !== child) return // a late message of a killed process
      // Between two files, a process can only fail or exit.
      if (this.#onEvent === null) this.endIdleProcess()
      else this.#onEvent(event)
    }
    const args = [purpose, JSON.stringify(limits)].concat(this.#languages ?? [])
    const child = startProcess(fileURLToPath(program), args, {
      message: emit,
      ended: () => emit({ kind: 'exited' }),
    })
    return child
  }
}
