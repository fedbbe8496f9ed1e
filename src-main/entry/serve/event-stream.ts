import { type DataNotesOption, isIncluded } from '../../../src-shared/basics/data-kind.ts'
import { deviceStatus, memberStatus } from '../../../src-shared/ipc/status.ts'
import { countHeldNotes, countNotes } from '../../../src-shared/ipc/status-counts.ts'
import type { Device } from '../../app/device/open-device.ts'
import { publicMember, publicStatus } from '../operations/tables/status.ts'
import { publicFields } from './responses.ts'

/** Interval of the comment lines that keep an idle stream from being closed, in ms. */
const keepAliveMs = 15_000
/** Buffer limit for a slow client. Beyond it the stream ends, and the client must reconnect. */
const eventBytesWaitingMax = 1024 * 1024

const streamedEvents = ['applied', 'status', 'member', 'lock'] as const

/** Server-sent events: `note` {id, rev}, `status`, `member`. The stream ends when the device is locked. */
export function eventStream(
  device: Device,
  option: DataNotesOption = {},
): ReadableStream<Uint8Array> {
  const { log } = device
  let stop = (): void => undefined
  const start = (controller: ReadableStreamDefaultController<Uint8Array>): void => {
    const encoder = new TextEncoder()
    const end = (): void => {
      stop()
      controller.close()
    }
    const send = (text: string): void => {
      const bytes = encoder.encode(text)
      if ((controller.desiredSize ?? 0) >= bytes.length) return controller.enqueue(bytes)
      end()
    }
    const timer = setInterval(() => send(': still here\n\n'), keepAliveMs)
    const emit = (name: string, data: unknown): void =>
      send(`event: ${name}\ndata: ${JSON.stringify(data)}\n\n`)
    const unsubscribe = device.subscribe(({ name, event }) => {
      if (device.lock.isLocked) end()
      else if (name === 'applied' && isIncluded(event.dataKind, option)) emit('note', event)
      else if (name === 'status')
        emit(name, publicFields(deviceStatus, publicStatus(countNotes(event, option)), log))
      else if (name === 'member')
        emit(name, publicFields(memberStatus, publicMember(countHeldNotes(event, option)), log))
    }, streamedEvents)
    stop = () => {
      clearInterval(timer)
      unsubscribe()
    }
    send('retry: 1000\n\n')
  }
  const strategy = new ByteLengthQueuingStrategy({ highWaterMark: eventBytesWaitingMax })
  return new ReadableStream({ start, cancel: () => stop() }, strategy)
}
