/**
 * A PDF has no superscripts or subscripts: it draws ordinary digits smaller, and off the baseline. Read as they are, `10⁶` would be
 * `106`. Invariant: each text keeps its length, so that a passage's numbers hold, and NFKC gives its digits back.
 */
import type { DrawnText } from '../../../../src-shared/files/pdf-accents.ts'

type Script = 'raised' | 'lowered'

const plain = '0123456789+-−–=()aehijklmnoprstuvx'
const forms: Readonly<Record<Script, string>> = {
  raised: '⁰¹²³⁴⁵⁶⁷⁸⁹⁺⁻⁻⁻⁼⁽⁾ᵃᵉʰⁱʲᵏˡᵐⁿᵒᵖʳˢᵗᵘᵛˣ',
  lowered: '₀₁₂₃₄₅₆₇₈₉₊₋₋₋₌₍₎ₐₑₕᵢⱼₖₗₘₙₒₚᵣₛₜᵤᵥₓ',
}

/** All in heights of the text that a script belongs to. Beside an initial, the text is smaller still. */
export const scriptSize = { min: 0.45, max: 0.9 } as const
export const scriptShift = {
  raised: { min: 0.15, max: 0.75 },
  lowered: { min: 0.06, max: 0.5 },
  /** For digits of full size. A numerator stands higher. */
  fullSize: { min: 0.25, max: 0.5 },
} as const
/** A footnote's number may stand behind a space. */
export const scriptGapMax = { raised: 0.6, lowered: 0.25 } as const

/** Writes the raised and lowered numbers with Unicode's characters for them. Words stay, such as the end of `1st`. */
export function withScripts<Piece extends DrawnText>(pieces: readonly Piece[]): Piece[] {
  const result = [...pieces]
  const inks = pieces.flatMap((piece, index) => (piece.str.trim() === '' ? [] : { piece, index }))
  let base: DrawnText | undefined
  for (let at = 0; at < inks.length;) {
    const first = inks[at]?.piece as Piece
    // A script may be drawn in several pieces, as `−` and `3` of different fonts are.
    let end = at + 1
    while (continues(inks[end - 1]?.piece as Piece, inks[end]?.piece)) end++
    const run = inks.slice(at, end)
    const last = run.at(-1)?.piece as Piece
    const text = run.map(({ piece }) => piece.str).join('')
    const next = inks[end]?.piece
    const script =
      scriptOf(first, text, base, gapBetween(inks[at - 1]?.piece, first)) ??
      // It may also lead its word, as in an isotope or at the start of a footnote.
      (isLevel(base, first) ? null : scriptOf(last, text, next, gapBetween(last, next)))
    if (script === null) base = last
    else if (/\d|^\s*[-+−–]\s*$/.test(text)) {
      for (const { piece, index } of run)
        result[index] = { ...piece, str: written(piece.str, script) }
    }
    at = end
  }
  return result
}

function written(text: string, script: Script): string {
  return text.replace(/./g, (sign) => forms[script][plain.indexOf(sign)] ?? sign)
}

/** `gap`: the room between the piece and its neighbor on the side of `base`, in points. */
function scriptOf(
  piece: DrawnText,
  text: string,
  base: DrawnText | undefined,
  gap: number,
): Script | null {
  if (base === undefined || /\p{L}{4}/u.test(text)) return null
  const size = piece.height / base.height
  const shift = offsetOf(base, piece).up / base.height
  const script = shift > 0 ? 'raised' : 'lowered'
  if (!(gap / base.height <= scriptGapMax[script])) return null
  if (isWithin(size, scriptSize))
    return isWithin(Math.abs(shift), scriptShift[script]) ? script : null
  const isFullSize = isAsHigh(base, piece) && /^[-+−]?\d+$/.test(text.trim())
  return isFullSize && isWithin(shift, scriptShift.fullSize) ? 'raised' : null
}

function isWithin(value: number, { min, max }: { min: number; max: number }): boolean {
  return value >= min && value <= max
}

/** From the start of one piece to the start of another, along its line and across it, in points. */
function offsetOf(from: DrawnText, to: DrawnText): { along: number; up: number } {
  const [dx = 1, dy = 0, , , x = 0, y = 0] = from.transform
  const [toX = 0, toY = 0] = to.transform.slice(4)
  const length = Math.hypot(dx, dy)
  return {
    along: ((toX - x) * dx + (toY - y) * dy) / length,
    up: ((toY - y) * dx - (toX - x) * dy) / length,
  }
}

/** In points, whichever of the two stands on the left. Negative if they overlap, as a script does that stands above another. */
function gapBetween(one: DrawnText | undefined, other: DrawnText | undefined): number {
  if (one === undefined || other === undefined) return Number.POSITIVE_INFINITY
  const { along } = offsetOf(one, other)
  return Math.max(along - one.width, -along - other.width)
}

function isAsHigh(one: DrawnText, other: DrawnText): boolean {
  return Math.min(one.height / other.height, other.height / one.height) > scriptSize.max
}

function isLevel(one: DrawnText | undefined, other: DrawnText): boolean {
  return (
    one !== undefined && Math.abs(offsetOf(one, other).up) < scriptShift.lowered.min * one.height
  )
}

function continues(last: DrawnText, next: DrawnText | undefined): boolean {
  if (next === undefined || !isAsHigh(last, next) || !isLevel(last, next)) return false
  return gapBetween(last, next) <= scriptGapMax.raised * last.height
}
