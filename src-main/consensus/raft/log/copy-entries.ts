import type { Entry } from '../entry.ts'
import { payloadSize } from './entry-size.ts'

/**
 * Copies the entries' data into one new buffer. The input may be a view of a buffer that is reused, and would keep that whole
 * buffer in memory.
 */
export function copyEntries(entries: readonly Entry[]): readonly Entry[] {
  const bytes = new Uint8Array(payloadSize(entries))
  let at = 0
  return entries.map(({ type, term, index, data }) => {
    if (data === null) return { type, term, index, data }
    bytes.set(data, at)
    const copy = bytes.subarray(at, at + data.length)
    at += data.length
    return { type, term, index, data: copy }
  })
}
