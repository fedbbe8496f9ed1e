import { Worker } from 'node:worker_threads'
import type { Clock } from '../../../src-shared/basics/clock.ts'
import { Lock } from '../../../src-shared/basics/lock.ts'
import { sleep } from '../../../src-shared/basics/time-slices.ts'
import type { Log } from '../../consensus/replica/ports.ts'
import { deriveText, slowLengthMin } from '../../core/derived/derive-text.ts'
import { groupConflicts } from '../../features/history/choices/grouping.ts'
import { retraceTheirs } from '../../features/history/choices/retracing.ts'
import { remergeData } from '../../features/history/data-notes/remerge-data.ts'
import { remerge } from '../../features/history/remerge.ts'
import { advance } from '../../logic/edits/advance.ts'
import { receive } from '../../logic/edits/parcels/carrying.ts'
import { rebaseEdit, rebaseFile } from '../../logic/edits/rebase.ts'
import type { Offload } from '../../logic/scheduling/offload.ts'
import { type Packed, pack, unpack } from './packing.ts'
import type { Job } from './worker.ts'

/** Work on a shorter text is not noticed by other calls. */
export const offloadLengthMin = 512 * 1024
/** A thread waits this long for more work before it ends, in ms: one long edit is several jobs in a row. */
const lingerMs = 2_000

const merging: readonly unknown[] = [
  advance,
  receive,
  rebaseEdit,
  rebaseFile,
  remerge,
  remergeData,
  groupConflicts,
  retraceTheirs,
]

type ThreadLog = Pick<Log, 'debug' | 'warn'>

/** Offloads to three threads. Merges and slow parses take seconds, so each kind has its own, and no save or apply waits for one. */
export function threads(clock: Clock, log: ThreadLog): Offload {
  const merges = new Thread(clock, log)
  const parses = new Thread(clock, log)
  const others = new Thread(clock, log)
  const threadFor = (work: unknown, [text]: readonly unknown[]): Thread => {
    if (work === deriveText && (text as string).length >= slowLengthMin) return parses
    return merging.includes(work) ? merges : others
  }
  return {
    lengthMin: offloadLengthMin,
    run: (work, ...args) => threadFor(work, args).run(work, args),
    pause: () => sleep(clock, 1),
  }
}

/** A worker that starts on demand and runs one job at a time. If it fails, the main thread does the job. */
class Thread {
  readonly #clock: Clock
  readonly #log: ThreadLog
  #worker: Worker | null = null
  readonly #lock = new Lock()
  #stopLingering: () => void = () => undefined

  constructor(clock: Clock, log: ThreadLog) {
    this.#clock = clock
    this.#log = log
  }

  run<A extends readonly unknown[], R>(work: (...args: A) => R, args: A): Promise<R> {
    return this.#lock.run(() => this.#do(work, args))
  }

  async #do<A extends readonly unknown[], R>(work: (...args: A) => R, args: A): Promise<R> {
    this.#stopLingering()
    try {
      const { program, purpose, works } = await import('./worker.ts')
      if (!works.includes(work)) throw new Error(`worker.ts does not list ${work.name}`)
      // Copying the arguments and the result takes a while too, so each gets a turn of its own.
      await sleep(this.#clock, 1)
      // The thread fails if an update has replaced the program's files since the start.
      this.#worker ??= this.#watch(new Worker(new URL(program), { workerData: purpose }))
      const job = { work: works.indexOf(work), args: pack(args) }
      const result = unpack(await resultOf<Packed<R>>(this.#worker, job))
      await sleep(this.#clock, 1)
      this.#log.debug(`app: ${work.name} ran in a thread`)
      this.#stopLingering = this.#clock.after(lingerMs, () => this.#end())
      return result
    } catch (error) {
      this.#log.warn(
        `app: the worker thread failed; processing a long text on the main thread: ${error}`,
      )
      this.#end()
      return work(...args)
    }
  }

  #watch(worker: Worker): Worker {
    worker.on('error', () => undefined) // resultOf reports the error
    return worker.once('exit', () => {
      if (this.#worker === worker) this.#worker = null
    })
  }

  #end(): void {
    void this.#worker?.terminate()
    this.#worker = null
  }
}

/** Rejects when the thread ends without a result. */
function resultOf<R>(worker: Worker, job: Job): Promise<R> {
  return new Promise((resolve, reject) => {
    const onExit = (code: number): void => reject(new Error(`the thread ended (${code})`))
    worker.once('error', reject).once('exit', onExit)
    worker.once('message', (result: R) => {
      worker.off('error', reject).off('exit', onExit)
      resolve(result)
    })
    worker.postMessage(job)
  })
}
