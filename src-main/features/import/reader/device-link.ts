/** The reader's end of the connection to its device, under Node or as Electron's utility process. */
import type { ScratchFile } from '../containers/scratch.ts'
import {
  aheadWeightMax,
  type DiskCall,
  type ReaderMessage,
  type Request,
  type Response,
} from './messages.ts'

interface UtilityPort {
  postMessage(message: unknown): void
  on(event: 'message', listener: (event: { readonly data: Request }) => void): void
}

const { parentPort } = process as { parentPort?: UtilityPort }

/** More in one message would hold up the device. */
export const pieceBytesMax = 1024 * 1024
/** What a message costs apart from its content. */
const messageWeight = 1024

export type Order = Exclude<Request, { kind: 'taken' | 'disk-done' }>

export class DeviceLink {
  readonly #calls = new Map<number, (bytes: Uint8Array) => void>()
  #lastCall = 0
  #aheadWeight = 0
  #onTaken = (): void => undefined

  constructor(onOrder: (order: Order) => void) {
    const receive = (request: Request): void => {
      if (request.kind === 'taken') {
        this.#aheadWeight -= request.weight
        this.#onTaken()
      } else if (request.kind === 'disk-done') {
        this.#calls.get(request.call)?.(request.bytes)
        this.#calls.delete(request.call)
      } else onOrder(request)
    }
    if (parentPort === undefined) process.on('message', receive)
    else parentPort.on('message', ({ data }) => receive(data))
  }

  /** Resolves when the message has left this process, so that the device gets it whatever happens next. */
  send(message: ReaderMessage): Promise<void> {
    return new Promise((resolve) => {
      if (parentPort === undefined) process.send?.(message, () => resolve())
      else resolve(parentPort.postMessage(message))
    })
  }

  /** Waits while the device is behind. */
  async respond(response: Response, size = 0): Promise<void> {
    while (this.#aheadWeight >= aheadWeightMax)
      await new Promise<void>((resolve) => {
        this.#onTaken = resolve
      })
    const weight = size + messageWeight
    this.#aheadWeight += weight
    await this.send({ kind: 'response', response, weight })
  }

  /** The scratch file, through the device: only that may touch its data directory. If the disk fails, the device ends the reader. */
  readonly scratchFile: ScratchFile = {
    read: async (from, to) => {
      if (to - from <= pieceBytesMax) return this.#call({ kind: 'disk-read', from, to })
      const whole = new Uint8Array(to - from)
      for (let at = from; at < to; at += pieceBytesMax) {
        const end = Math.min(to, at + pieceBytesMax)
        whole.set(await this.#call({ kind: 'disk-read', from: at, to: end }), at - from)
      }
      return whole
    },
    write: async (at, bytes) => {
      await this.#call({ kind: 'disk-write', at, bytes: new Uint8Array(bytes) })
    },
  }

  #call(request: DiskCall): Promise<Uint8Array> {
    return new Promise((resolve) => {
      const call = ++this.#lastCall
      this.#calls.set(call, resolve)
      void this.send({ ...request, call })
    })
  }
}
