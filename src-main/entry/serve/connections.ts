import type { ServerResponse } from 'node:http'
import type { Duplex } from 'node:stream'
import { problem } from '../operations/problem.ts'

/** Concurrent connections, including WebSockets and event streams. With the open files they fit a limit of 1,024 descriptors. */
export const connectionsMax = 768
/** Above this many connections each is closed after its response, so that idle ones never use up the limit. */
const keptAliveMax = 256
/** Rejected connections that stay open until their client has read the 503. Closing at once would reset them instead. */
const lingeringMax = 64

const busyBody = JSON.stringify(
  problem('busy', `This device serves at most ${connectionsMax} connections at a time. Try again.`),
)
const busyResponse = [
  'HTTP/1.1 503 Service Unavailable',
  'Retry-After: 1',
  'Connection: close',
  'Content-Type: application/problem+json',
  `Content-Length: ${busyBody.length}`,
  '',
  busyBody,
].join('\r\n')

/** Unanswered requests on one unauthenticated connection. A browser sends one at a time. */
export const pipelinedMax = 4

export interface Connections {
  /** Registers a connection. Over the limit, answers 503 on the oldest unauthenticated one. */
  onOpened(socket: Duplex): void
  /** Registers a request. False: it is one too many, and its connection is closed. */
  admitRequest(socket: Duplex, response: ServerResponse): boolean
  /** Marks a connection as authenticated, which protects it from eviction. */
  proven(socket: Duplex): void
}

/**
 * Limits the connections of the local API. Any local program can open connections and hold them. Evicting the oldest
 * unauthenticated one ensures that the token's owner can still connect.
 */
export function limitConnections(): Connections {
  const open = new Set<Duplex>()
  /** Oldest first. */
  const unproven = new Set<Duplex>()
  const lingering = new Set<Duplex>()
  const pendingCounts = new WeakMap<Duplex, number>()
  const count = (socket: Duplex, more: number): number => {
    const now = (pendingCounts.get(socket) ?? 0) + more
    pendingCounts.set(socket, now)
    return now
  }
  const forget = (socket: Duplex): void => {
    open.delete(socket)
    unproven.delete(socket)
    lingering.delete(socket)
  }
  const reject = (socket: Duplex): void => {
    forget(socket)
    if ((pendingCounts.get(socket) ?? 0) > 0) return void socket.destroy() // its response has begun
    socket.end(busyResponse)
    lingering.add(socket)
    const [oldest] = lingering
    if (lingering.size <= lingeringMax || oldest === undefined) return
    forget(oldest)
    oldest.destroy()
  }
  return {
    onOpened(socket) {
      // Permanent listener: an upgrade removes Node's own, and an unhandled error would end the process.
      socket.on('error', () => socket.destroy())
      socket.once('close', () => forget(socket))
      open.add(socket)
      unproven.add(socket)
      const [oldest] = unproven
      if (open.size > connectionsMax && oldest !== undefined) reject(oldest)
    },
    admitRequest(socket, response) {
      if (socket.writableEnded) return false
      if (open.size > keptAliveMax) response.shouldKeepAlive = false
      if (unproven.has(socket)) {
        if (count(socket, 1) > pipelinedMax) socket.destroy()
        else response.once('close', () => count(socket, -1))
      }
      return !socket.destroyed
    },
    proven: (socket) => void unproven.delete(socket),
  }
}
