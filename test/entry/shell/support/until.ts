import { setTimeout as wait } from 'node:timers/promises'

/** A generous timeout that only catches real hangs. */
export const hangMs = 120_000
const pollMs = 100

type Nothing = null | undefined | false

/** Polls until `look` returns something other than null, undefined or false. An error ends the wait. */
export async function until<T>(
  what: string,
  look: () => T | Nothing | Promise<T | Nothing>,
): Promise<T> {
  const deadline = performance.now() + hangMs
  for (;;) {
    const seen = await look()
    if (seen !== null && seen !== undefined && seen !== false) return seen
    if (performance.now() > deadline) throw new Error(`Timed out waiting for: ${what}`)
    await wait(pollMs)
  }
}
