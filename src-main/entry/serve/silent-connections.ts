import type { IncomingMessage, Server } from 'node:http'
import type { Socket } from 'node:net'

/** How long a new connection has for the headers of its first request. */
export const firstRequestMs = 5_000

const timeoutResponse = 'HTTP/1.1 408 Request Timeout\r\nConnection: close\r\n\r\n'

/**
 * Closes the connections that send no request. Node's `headersTimeout` does that before it reads what has arrived, so it refuses the
 * requests that have waited while the device was busy or suspended.
 */
export function closeSilentConnections(server: Server): void {
  const requesting = new WeakSet<Socket>()
  const onRequest = ({ socket }: IncomingMessage): void => void requesting.add(socket)
  server.on('request', onRequest).on('upgrade', onRequest)
  server.on('connection', (socket) => {
    const closeIfSilent = (): void => {
      if (!requesting.has(socket) && socket.writable)
        socket.end(timeoutResponse, () => socket.destroy())
    }
    // An immediate runs after the sockets were read.
    const timer = setTimeout(() => setImmediate(closeIfSilent), firstRequestMs)
    socket.once('close', () => clearTimeout(timer))
  })
}
