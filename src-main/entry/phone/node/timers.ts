/** Stands in for `node:timers/promises`. */

const waiting: (() => void)[] = []
const { port1, port2 } = new MessageChannel()
port1.onmessage = () => waiting.shift()?.()

/** Resolves in a later turn. A browser delays nested timers by 4 ms, and messages not at all. */
export function setImmediate(): Promise<void> {
  return new Promise((resolve) => {
    waiting.push(resolve)
    port2.postMessage(null)
  })
}
