import type { ServerResponse } from 'node:http'
import type { Duplex } from 'node:stream'

/** Concurrent connections, including WebSockets and event streams. */
export const connectionsMax = 256

/** Unanswered requests on one unauthenticated connection. A browser sends one at a time. */
export const pipelinedMax = 4

export interface Connections {
  /** Registers a connection. Over the limit, closes the oldest unauthenticated one. */
  opened(socket: Duplex): void
  /** Registers a request. False: it is one too many, and its connection is closed. */
  asked(socket: Duplex, response: ServerResponse): boolean
  /** Marks a connection as authenticated, which protects it from eviction. */
  proven(socket: Duplex): void
}

/**
 * Limits the connections of the local API. Any local program can open connections and hold them. Evicting the oldest
 * unauthenticated one ensures that the token's owner can still connect.
 */
export function boundedConnections(): Connections {
  const open = new Set<Duplex>()
  /** Oldest first. */
  const unproven = new Set<Duplex>()
  const unanswered = new WeakMap<Duplex, number>()
  const count = (socket: Duplex, more: number): number => {
    const now = (unanswered.get(socket) ?? 0) + more
    unanswered.set(socket, now)
    return now
  }
  const forget = (socket: Duplex): void => {
    open.delete(socket)
    unproven.delete(socket)
  }
  return {
    opened(socket) {
      // Permanent listener: an upgrade removes Node's own, and an unhandled error would end the process.
      socket.on('error', () => socket.destroy())
      socket.once('close', () => forget(socket))
      open.add(socket)
      unproven.add(socket)
      const [oldest] = unproven
      if (open.size <= connectionsMax || oldest === undefined) return
      forget(oldest)
      oldest.destroy()
    },
    asked(socket, response) {
      if (unproven.has(socket)) {
        if (count(socket, 1) > pipelinedMax) socket.destroy()
        else response.once('close', () => count(socket, -1))
      }
      return !socket.destroyed
    },
    proven: (socket) => void unproven.delete(socket),
  }
}
