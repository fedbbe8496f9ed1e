import type { Reason } from './markdown-file.ts'

/** `path` is the original path, truncated for display. */
export interface RefusedFile {
  readonly kind: 'refused'
  readonly path: string
  readonly reason: Reason
}

/** Limit for a path in a report, in UTF-16 units: a zip may hold 100,000 paths of maximum length. */
export const shownPathLengthMax = 256

export function refusal(path: string, reason: Reason): RefusedFile {
  return { kind: 'refused', path: shownPath(path), reason }
}

export function shownPath(path: string): string {
  const shown = path.length <= shownPathLengthMax ? path : `${path.slice(0, shownPathLengthMax)}…`
  return shown.replace(/\p{Surrogate}/gu, '\ufffd')
}
