import type { Duplex } from 'node:stream'

/** Concurrent connections, including WebSockets and event streams. */
export const connectionsMax = 256

export interface Connections {
  /** Registers a connection. Over the limit, closes the oldest unauthenticated one. */
  opened(socket: Duplex): void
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
    proven: (socket) => void unproven.delete(socket),
  }
}
