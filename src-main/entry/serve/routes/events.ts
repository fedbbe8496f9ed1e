import type { Device } from '../../../app/device/open-device.ts'
import type { Api } from '../request.ts'
import { memberOf, statusOf } from './devices.ts'

/** Interval of the comment lines that keep an idle stream from being closed, in ms. */
export const keepAliveMs = 15_000
/** Buffer limit for a slow client. Beyond it the stream ends, and the client must reconnect. */
export const eventBytesWaitingMax = 1024 * 1024

/** GET /v1/events: server-sent events `note` {id, rev}, `status`, `member`. */
export function eventRoutes(app: Api, device: Device): void {
  app.get('/v1/events', () => {
    let stop = (): void => undefined
    const stream = new ReadableStream<Uint8Array>(
      {
        start(controller) {
          const encoder = new TextEncoder()
          const send = (text: string): void => {
            const bytes = encoder.encode(text)
            if ((controller.desiredSize ?? 0) >= bytes.length) return controller.enqueue(bytes)
            stop()
            controller.close()
          }
          const timer = setInterval(() => send(': still here\n\n'), keepAliveMs)
          const emit = (name: string, data: unknown): void =>
            send(`event: ${name}\ndata: ${JSON.stringify(data)}\n\n`)
          const unsubscribe = device.subscribe(({ name, event }) => {
            if (name === 'applied') emit('note', event)
            else if (name === 'status') emit('status', statusOf(event))
            else if (name === 'member') emit('member', memberOf(event))
          }, streamedEvents)
          stop = () => {
            clearInterval(timer)
            unsubscribe()
          }
          send('retry: 1000\n\n')
        },
        cancel: () => stop(),
      },
      new ByteLengthQueuingStrategy({ highWaterMark: eventBytesWaitingMax }),
    )
    return new Response(stream, {
      headers: { 'content-type': 'text/event-stream', 'cache-control': 'no-store' },
    })
  })
}

const streamedEvents = ['applied', 'status', 'member'] as const
