/** The entry of a phone's worker: the engine, on IndexedDB, for one page. */
import './node/globals.ts'
import type { SalvageWorkerName, WorkerSignal } from '../../../src-shared/ipc/guest.ts'
import { salvageHeld } from '../../app/guest/held-notes.ts'
import { Phone } from '../../app/guest/phone.ts'
import { zipAll } from '../../app/guest/saved-notes.ts'
import { servePhone } from '../operations/phone-frames.ts'
import type { Frame } from '../operations/window-frames.ts'
import { phoneDisk } from './phone-disk.ts'
import { readPickedFiles } from './picked-files.ts'
import { workerPorts } from './worker-ports.ts'

/** Every release must take this lock before it opens the storage [V15]. */
const lockName = 'quire-storage'

const storageFull = 'the storage is full'

let hasCrashed = false

function signal(signal: WorkerSignal): void {
  postMessage(JSON.stringify(signal))
}

/** Nothing is answered afterwards, so the page keeps what it has typed for the next worker. */
function crash(reason: unknown): void {
  if (hasCrashed) return
  hasCrashed = true
  workerPorts.log.error(`phone: ${reason instanceof Error ? reason.stack : reason}`)
  signal({ crashed: String(reason) })
}

function post(frame: Frame): void {
  if (hasCrashed) return
  const answer = 'answer' in frame ? (frame.answer as Record<string, unknown> | null) : null
  if (answer?.bytes instanceof Uint8Array) postMessage(frame, [answer.bytes.buffer])
  else if (answer?.file instanceof Blob) postMessage(frame)
  else postMessage(JSON.stringify(frame))
}

/** A failure of IndexedDB costs only what it was to read. */
async function salvage(): Promise<void> {
  const ports = { ...workerPorts, disk: phoneDisk(workerPorts.log.warn), picked: readPickedFiles }
  postMessage(await zipAll(await salvageHeld(ports), ports))
}

/** Never resolves: the lock is held until the worker ends. */
function run(): Promise<never> {
  const phone = new Phone({
    ...workerPorts,
    disk: phoneDisk(crash),
    picked: readPickedFiles,
    restart: () => crash(storageFull),
    wasFull: self.name === storageFull,
  })
  const receive = servePhone(phone, post, workerPorts.log)
  self.onmessage = ({ data }: MessageEvent) => hasCrashed || receive(String(data))
  signal({ ready: true })
  return new Promise(() => undefined)
}

/** As on a device, an uncaught error ends the engine: stale beats wrong. */
self.addEventListener('error', (event) => crash((event as ErrorEvent).error))
self.addEventListener('unhandledrejection', (event) =>
  crash((event as PromiseRejectionEvent).reason),
)

const job = self.name === ('salvage' satisfies SalvageWorkerName) ? salvage : run

void navigator.locks.request(lockName, { ifAvailable: true }, (lock) => {
  if (lock !== null) return job()
  signal({ waiting: true })
  return navigator.locks.request(lockName, job)
})
