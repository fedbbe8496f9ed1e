/** Interval and timeout of the heartbeat to the main process, in ms. */
export const beatMs = 1_000
export const silenceMsMax = 1_500

export interface HeartbeatPorts {
  /** Resolves when the main process replies; rejects when the connection is lost. */
  ping(): Promise<unknown>
  after(ms: number, call: () => void): () => void
  /** Monotonic time, in ms. */
  now(): number
  /** A heartbeat timed out. The main process may be suspended or hung. */
  silent(): void
  /** The main process replies again after a timeout. */
  back(): void
}

/** Sends heartbeats, because a hung process keeps its connections open. Returns a function that stops them. */
export function startHeartbeat(ports: HeartbeatPorts): () => void {
  let cancel: () => void = () => {}
  let isStopped = false
  let isSilent = false

  const beat = (): void => {
    let hasResponded = false
    const onResponse = (): void => {
      if (isStopped || hasResponded) return
      hasResponded = true
      cancel()
      if (isSilent) {
        isSilent = false
        ports.back()
      }
      cancel = ports.after(beatMs, beat)
    }
    ports.ping().then(onResponse, () => {
      // The connection is lost; its owner notices that and stops the heartbeat.
    })
    listen(() => hasResponded)
  }
  const listen = (hasResponded: () => boolean): void => {
    const due = ports.now() + silenceMsMax
    cancel = ports.after(silenceMsMax, () => {
      if (hasResponded()) return
      // After the page itself was suspended, timers fire before queued replies arrive. So wait again.
      if (ports.now() - due > beatMs) return listen(hasResponded)
      isSilent = true
      ports.silent()
    })
  }
  cancel = ports.after(beatMs, beat)
  return () => {
    isStopped = true
    cancel()
  }
}
