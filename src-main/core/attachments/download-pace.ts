/** How much a download asks of one peer at a time while notes are being edited. */

/** So few bytes take as long as an edit's message. They are also the least that is asked for. */
export const probeBytes = 512
/** One request in this many is a probe. */
export const probeEvery = 16
/** So many come first, because the first answer may wait for the peer to verify the file. */
const probesFirst = 3
const probesKept = 5
/** With 2, the probes would leave the file a little less than half of the link's time. */
const tripsPerRequest = 2.25
/** An edit may wait this long on any link, because its fsyncs take longer. */
export const slackMs = 1
const stepFactor = 1.25

/**
 * An edit's message waits behind the bytes that were asked for, so a request delays it by as much as the request takes longer than
 * an empty one. Probes measure the empty one. The size then moves in small steps towards that at which the median request takes about
 * two round trips: the link carries the file half of the time, and a message waits less than half a round trip in the mean.
 */
export class DownloadPace {
  #bytes = 8 * probeBytes
  #requests = 0
  #probesMs: readonly number[] = []

  /** The size of the next request. */
  next(): number {
    const number = this.#requests++
    return number < probesFirst || number % probeEvery === 0 ? probeBytes : Math.round(this.#bytes)
  }

  /** A request for these bytes, with no other in flight, has taken so long. */
  record(bytes: number, tookMs: number): void {
    if (bytes <= probeBytes) this.#probesMs = [...this.#probesMs, tookMs].slice(-probesKept)
    const sorted = this.#probesMs.toSorted((a, b) => a - b)
    const tripMs = sorted[Math.floor((sorted.length - 1) / 2)] ?? 0
    const isQuick = tookMs <= tripsPerRequest * tripMs + slackMs
    // A shorter request, such as the end of a file, does not show that more would be quick.
    if (isQuick) this.#bytes = Math.max(this.#bytes, bytes * stepFactor)
    else if (bytes > probeBytes) this.#bytes = Math.max(probeBytes, bytes / stepFactor)
  }
}
