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
  return cut(visible).trim()
}

/** At most 64 UTF-16 units, and never half a surrogate pair. */
function cut(text: string): string {
  let length = 0
  for (const character of text) {
    if (length + character.length > nameLengthMax) return text.slice(0, length)
    length += character.length
  }
  return text
}
