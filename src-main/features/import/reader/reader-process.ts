/** The device's end of one reader process: it serves the scratch file, queues the responses, and keeps the time. */
import { fileURLToPath } from 'node:url'
import {
  type ChildProgram,
  type StartProcess,
  startNodeProcess,
} from '../../../core/subprocess/parent.ts'
import type { ScratchFile } from '../containers/scratch.ts'
import { type ReaderLimits, readerLimits } from '../limits.ts'
import {
  aheadWeightMax,
  type DiskCall,
  type ReaderMessage,
  type Request,
  type Response,
} from './messages.ts'

export interface ReaderOptions {
  readonly start?: StartProcess | undefined
  /** Only tests lower them. */
  readonly limits?: ReaderLimits
}

/** The process is gone. Its watchdog and the system both kill it for lack of memory. */
export class ReaderEnded extends Error {
  readonly reason: 'memory' | 'time' | 'start'

  constructor(reason: ReaderEnded['reason']) {
    super(`the reader of imports has ended (${reason})`)
    this.reason = reason
  }
}

const startMsMax = 60_000
/** A process waits this long for another import, because the command line and scripts send several in a row. */
const lingerMs = 5_000
/** After more work than this it is ended at once, so that its memory is returned and counts against no other import. */
const reusedWeightMax = 4 * 1024 * 1024

let spare: ReaderProcess | null = null

export class ReaderProcess {
  readonly #start: StartProcess
  readonly #limits: ReaderLimits
  #child: ChildProgram | null = null
  #scratch: ScratchFile | null = null
  readonly #responses: { readonly response: Response; readonly weight: number }[] = []
  readonly #diskCalls = new Set<Promise<void>>()
  #failure: Error | null = null
  #isReady = false
  #takenWeight = 0
  /** Of all that it has read and answered for this import. */
  #workWeight = 0
  #wake = (): void => undefined
  /** Runs while the device waits for a response, or while the process is spare. */
  #timer: NodeJS.Timeout | undefined

  /** A process that is ready for its first job. Rejects with `ReaderEnded`. */
  static async take(scratch: ScratchFile | null, options: ReaderOptions): Promise<ReaderProcess> {
    const { start = startNodeProcess, limits = readerLimits } = options
    const waiting = spare
    spare = null
    const fits = waiting !== null && waiting.#start === start && waiting.#limits === limits
    if (!fits) waiting?.kill()
    const process = fits && waiting.isAlive ? waiting : new ReaderProcess(start, limits)
    clearTimeout(process.#timer)
    process.#scratch = scratch
    process.#workWeight = 0
    if (!process.#isReady) await process.#spawn()
    return process
  }

  private constructor(start: StartProcess, limits: ReaderLimits) {
    this.#start = start
    this.#limits = limits
  }

  get isAlive(): boolean {
    return this.#failure === null
  }

  send(request: Request): void {
    if (this.isAlive) this.#child?.send(request)
  }

  /** Rejects, after the last response, with `ReaderEnded`, with the disk's error, or with that of a bug in the reader. */
  async next(): Promise<Response> {
    for (;;) {
      const first = this.#responses.shift()
      if (first !== undefined) {
        this.#acknowledge(first.weight)
        return first.response
      }
      if (this.#failure !== null) throw this.#failure
      await this.#progress()
    }
  }

  kill(failure: Error = new ReaderEnded('memory')): void {
    if (this.#failure !== null) return
    this.#failure = this.#isReady ? failure : new ReaderEnded('start')
    this.#child?.kill()
    this.#wake()
  }

  /** Call between jobs. Afterwards the process touches the scratch file no more. */
  async release(): Promise<void> {
    this.#scratch = null
    await Promise.all(this.#diskCalls)
    if (!this.isAlive || this.#workWeight > reusedWeightMax) return this.kill()
    this.send({ kind: 'reset', scratchSize: 0 })
    spare?.kill()
    spare = this
    this.#timer = setTimeout(() => this.kill(), lingerMs).unref()
  }

  async #spawn(): Promise<void> {
    try {
      // The process fails if an update has replaced the program's files since the start.
      const { program, purpose } = await import('./program.ts')
      const args = [purpose, String(this.#limits.memoryBytesMax)]
      this.#child = this.#start(fileURLToPath(program), args, {
        message: (message) => this.#receive(message as ReaderMessage),
        ended: () => this.kill(),
      })
    } catch {
      this.kill()
    }
    await this.next()
    this.#isReady = true
  }

  /** Any message is progress. The time that the device takes for the disk is not the reader's. */
  async #progress(): Promise<void> {
    const expire = (): void => {
      if (this.#diskCalls.size === 0) this.kill(new ReaderEnded('time'))
    }
    this.#timer = setTimeout(expire, this.#isReady ? this.#limits.stepMsMax : startMsMax)
    await new Promise<void>((resolve) => {
      this.#wake = resolve
    })
    clearTimeout(this.#timer)
  }

  #receive(message: ReaderMessage): void {
    if (!this.isAlive) return
    if (message.kind === 'response') this.#responses.push(message)
    else if (message.kind === 'failed') this.kill(new Error(`in the reader: ${message.stack}`))
    else {
      const served = this.#serve(message)
        .then((bytes) => this.send({ kind: 'disk-done', call: message.call, bytes }))
        .catch((cause: Error) => this.kill(cause))
        .finally(() => {
          this.#diskCalls.delete(served)
          this.#wake()
        })
      this.#diskCalls.add(served)
    }
    this.#wake()
  }

  async #serve(call: DiskCall): Promise<Uint8Array> {
    // A stream that was given up may still read ahead.
    if (this.#scratch === null) return new Uint8Array(0)
    if (call.kind === 'disk-write') {
      await this.#scratch.write(call.at, call.bytes)
      return new Uint8Array(0)
    }
    this.#workWeight += call.to - call.from
    return this.#scratch.read(call.from, call.to)
  }

  #acknowledge(weight: number): void {
    this.#workWeight += weight
    this.#takenWeight += weight
    if (this.#takenWeight < aheadWeightMax / 4) return
    this.send({ kind: 'taken', weight: this.#takenWeight })
    this.#takenWeight = 0
  }
}
