/** The reader's end of the connection to its device. */
import { chunkBytesMax, onDeviceMessage, sendToDevice } from '../../../core/subprocess/child.ts'
import type { ScratchFile } from '../containers/scratch.ts'
import {
  aheadWeightMax,
  type DiskCall,
  type ReaderMessage,
  type Request,
  type Response,
} from './messages.ts'

/** What a message costs apart from its content. */
const messageWeight = 1024

export type Order = Exclude<Request, { kind: 'taken' | 'disk-done' }>

export class DeviceLink {
  readonly #calls = new Map<number, (bytes: Uint8Array) => void>()
  #lastCall = 0
  #aheadWeight = 0
  #onTaken = (): void => undefined

  constructor(onOrder: (order: Order) => void) {
    onDeviceMessage((request: Request) => {
      if (request.kind === 'taken') {
        this.#aheadWeight -= request.weight
        this.#onTaken()
      } else if (request.kind === 'disk-done') {
        this.#calls.get(request.call)?.(request.bytes)
        this.#calls.delete(request.call)
      } else onOrder(request)
    })
  }

  readonly send = sendToDevice<ReaderMessage>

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
      if (to - from <= chunkBytesMax) return this.#call({ kind: 'disk-read', from, to })
      const whole = new Uint8Array(to - from)
      for (let at = from; at < to; at += chunkBytesMax) {
        const end = Math.min(to, at + chunkBytesMax)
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
