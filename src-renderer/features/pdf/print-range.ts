/** Every printed page is held as a picture until the dialog closes, so at most this many are printed at a time. */
export const printedPagesMax = 100

/** All pages, or of a longer PDF those from the current one on. */
export function printRange(current: number, total: number): { first: number; last: number } {
  const first = total <= printedPagesMax ? 1 : current
  return { first, last: Math.min(total, first + printedPagesMax - 1) }
}
