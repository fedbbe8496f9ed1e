import type { IncomingMessage } from 'node:http'
import type { Duplex } from 'node:stream'
import { WebSocketServer } from 'ws'
import type { ListenerRequest } from '../../../features/guests/phones/listener-port.ts'
import { frameBytesMax } from '../../../network/transport/limits.ts'
import type { Stranger } from './phone-connections.ts'

/** What a socket may send before it has shown a token or the code. */
export const strangerBytesMax = 4 * 1024
/** A phone that leaves more than this unread is disconnected. */
export const bytesWaitingMax = 16 * 1024 * 1024
/** From our last message until the connection is closed by force. */
const farewellMs = 1_000

export interface Upgrade {
  readonly request: IncomingMessage
  readonly stream: Duplex
  readonly head: Buffer
  readonly stranger: Stranger
  readonly mayPair: boolean
}

/** Returns the function that makes a WebSocket of a request, and hands it to the device. */
export function phoneSockets({
  accept,
  clock,
}: Pick<ListenerRequest, 'accept' | 'clock'>): (upgrade: Upgrade) => void {
  const server = new WebSocketServer({
    noServer: true,
    clientTracking: false,
    maxPayload: frameBytesMax,
    perMessageDeflate: false,
    autoPong: false,
  })
  return ({ request, stream, head, stranger, mayPair }) =>
    server.handleUpgrade(request, stream, head, (socket) => {
      let strangerBytes = 0
      const countBytes = (chunk: Buffer): void => {
        strangerBytes += chunk.length
        if (strangerBytes > strangerBytesMax) socket.terminate()
      }
      const hasRoom = (): boolean => {
        if (socket.bufferedAmount > bytesWaitingMax) socket.terminate()
        return socket.readyState === socket.OPEN
      }
      const session = accept({
        mayPair,
        send: (message) => {
          if (hasRoom()) socket.send(message)
        },
        proven: () => {
          stream.off('data', countBytes)
          stranger.proven()
        },
        close: () => {
          if (socket.readyState === socket.CLOSED) return
          socket.close()
          socket.once(
            'close',
            clock.after(farewellMs, () => socket.terminate()),
          )
        },
      })
      stream.prependListener('data', countBytes)
      socket.on('message', (data: Buffer, isBinary) => {
        if (socket.readyState === socket.OPEN) session.receive(isBinary ? data : data.toString())
      })
      // A proxy may ping. The session counts that as a sign of life, and so limits its rate.
      socket.on('ping', (data) => {
        if (hasRoom()) socket.pong(data)
        session.receive(JSON.stringify({ kind: 'alive' }))
      })
      socket.on('error', () => session.close())
      socket.on('close', () => session.close())
    })
}
