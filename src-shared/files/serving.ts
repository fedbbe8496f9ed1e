/** How an attachment is served to a page: by a device, and by a phone's service worker. */
import { mediaKindOf, unknownType } from './media.ts'

/** Lets an SVG render its embedded content, but not fetch anything or run scripts. */
export function inlineHeaders(type: string): Record<string, string> {
  // Browsers do not display a PDF under the `sandbox` directive; their PDF viewer has its own sandbox.
  const isPdf = type === 'application/pdf'
  // The player that a browser shows in a tab of its own requests the file again, and needs its origin for that.
  const isPlayed = mediaKindOf(type) === 'sound' || mediaKindOf(type) === 'film'
  const sandbox = isPlayed ? "sandbox allow-same-origin; media-src 'self'; " : 'sandbox; '
  return {
    // Nothing of a note stays in the browser's cache.
    'cache-control': 'no-store',
    'content-type': mediaKindOf(type) === null && !isPdf ? unknownType : type,
    'content-security-policy': `${isPdf ? '' : sandbox}default-src 'none'; img-src data:; font-src data:; style-src 'unsafe-inline'`,
    'x-content-type-options': 'nosniff',
  }
}

/** Returns [from, to); null for an absent or invalid header (send the whole file); 'none' if the range is unsatisfiable. */
export function rangeOf(header: string, size: number): readonly [number, number] | 'none' | null {
  const [, first = '', last = ''] = /^bytes=(\d{0,15})-(\d{0,15})$/.exec(header.trim()) ?? []
  if (first === '' && last === '') return null
  if (first === '')
    return last === '0' || size === 0 ? 'none' : [Math.max(0, size - Number(last)), size]
  const from = Number(first)
  const to = last === '' ? size : Math.min(size, Number(last) + 1)
  if (last !== '' && Number(last) < from) return null
  return from < size ? [from, to] : 'none'
}
