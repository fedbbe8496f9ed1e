/**
 * The order of cards that were arranged by hand. Each has a number in a property, and ties go by id.
 *
 * Invariant: between any two cards, there is a number that puts a third one there, so a move writes only that card. For this, a
 * card's position is its number followed by the digits of its id, and numbers have as many decimals as they need. The order depends
 * on nothing but numbers and ids, so devices with the same notes agree on it.
 */

/** Digits of equal weight in each place, so that positions compare as texts. */
export type Position = string

const wholeDigits = 16
/** A number takes at least this many decimals, so the id counts for less than a millionth. */
const decimalsMin = 6
const idDigits = 39
const decimal = /^(-?\d{1,14})(?:\.(\d+))?$/
/** A card without a number has this one, and so follows the others. */
const missingNumber = '1000000'

/** Is added to numbers with so many decimals, so that none is negative. */
function offsetFor(decimals: number): bigint {
  return 10n ** BigInt(wholeDigits - 1 + decimals)
}

/** `value`: what the property holds. `id` is hexadecimal. */
export function positionOf(value: unknown, id: string): Position {
  const written = typeof value === 'number' || typeof value === 'string' ? String(value) : ''
  const [, whole = missingNumber, fraction = ''] = decimal.exec(written) ?? []
  const decimals = fraction.padEnd(decimalsMin, '0')
  const number = BigInt(whole + decimals) + offsetFor(decimals.length)
  return (
    String(number).padStart(wholeDigits + decimals.length, '0') +
    String(BigInt(`0x${id.slice(0, 32)}`)).padStart(idDigits, '0')
  )
}

/** The position's number, rounded down to so many decimals, in units of the last. */
function unitsOf(position: Position, decimals: number): bigint {
  const length = wholeDigits + decimals
  return BigInt(position.slice(0, length).padEnd(length, '0')) - offsetFor(decimals)
}

/** A number that would lose digits as a float stays a text. */
function writtenForm(units: bigint, decimals: number): number | string {
  const digits = String(units < 0n ? -units : units).padStart(decimals + 1, '0')
  const point = digits.length - decimals
  const fraction = decimals === 0 ? '' : `.${digits.slice(point)}`
  const text = (units < 0n ? '-' : '') + digits.slice(0, point) + fraction
  const isExact = String(Number(text)) === (decimals > decimalsMin ? text : withoutZeros(text))
  return isExact ? Number(text) : text
}

function withoutZeros(text: string): string {
  return text.includes('.') ? text.replace(/\.?0+$/, '') : text
}

/** A short number that puts any card between these two. Undefined: there is no card on that side. */
export function numberBetween(
  above: Position | undefined,
  below: Position | undefined,
): number | string {
  const next = above === undefined ? 1 : Number(unitsOf(above, 0)) + 1
  if (below === undefined) return next
  const end = Number(unitsOf(below, 0))
  if (next < end) return next
  if (above === undefined) return end - 1
  for (let decimals = 0; decimals <= Math.max(above.length, below.length); decimals++) {
    const low = unitsOf(above, decimals)
    const high = unitsOf(below, decimals)
    // With one unit to spare on each side, the id cannot carry the card past a neighbor.
    if (high - low > 1n) return writtenForm((low + high) / 2n, decimals)
  }
  // Rows that are held in place may be out of order.
  return next
}
