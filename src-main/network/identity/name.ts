/** What fits a line of the devices screen; the log itself takes longer names. */
export const nameLengthMax = 64

/**
 * Sanitizes a device name for display. Names come from other devices, so control, bidirectional and invisible characters are
 * replaced. The result may be empty.
 */
export function cleanName(name: string): string {
  const visible = name
    .replace(/[\p{C}\p{Zl}\p{Zp}]+/gu, ' ')
    .replace(/\s+/gu, ' ')
    .trim()
  // The cut may leave half a surrogate pair.
  return visible
    .slice(0, nameLengthMax)
    .replace(/\p{Cs}$/u, '')
    .trim()
}
