/** What fits a line of the devices screen; the log itself takes longer names. */
export const nameUnitsMax = 64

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
  let units = 0
  for (const character of text) {
    if (units + character.length > nameUnitsMax) return text.slice(0, units)
    units += character.length
  }
  return text
}
