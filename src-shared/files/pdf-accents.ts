/**
 * TeX's older fonts have no accented letters: `é` is an accent, a step back, and an `e`. These functions make the pair a letter
 * and a combining mark. Invariant: each text keeps its length, so that the viewer finds the place of a match, and all that is not
 * an accent, its letter or a space beside them stays where it is.
 */

/** The fields of pdf.js's `TextItem` that are needed here. */
export interface DrawnText {
  readonly str: string
  readonly hasEOL: boolean
  /** The first two numbers are its direction, and the last two its place. */
  readonly transform: readonly number[]
  readonly width: number
  readonly height: number
  readonly fontName?: string
}

/** Takes the place of a space that pdf.js saw within a word. It is a combining mark, which the viewer's search skips. */
const filler = '\u034f'

const marks: Readonly<Record<string, string>> = {
  '`': '\u0300',
  '´': '\u0301',
  ˆ: '\u0302',
  '^': '\u0302',
  '˜': '\u0303',
  '~': '\u0303',
  '¯': '\u0304',
  ˉ: '\u0304',
  '˘': '\u0306',
  '˙': '\u0307',
  '¨': '\u0308',
  '˚': '\u030a',
  '˝': '\u030b',
  ˇ: '\u030c',
  '¸': '\u0327',
  '˛': '\u0328',
}
const dotted: Readonly<Record<string, string>> = { ı: 'i', ȷ: 'j' }
const letter = /^[\p{Ll}\p{Lu}]$/u
const capital = /^\p{Lu}$/u

/** In font heights: pdf.js takes a wider gap for a space. */
const gapMin = 0.1
/** In font heights. A longer step back goes to another place, and not under the accent. */
const overlapMax = 1.5
/** In font heights: in Times, Helvetica and Palatino, and in TeX's own fonts. */
const accentWidths = { narrow: 0.333, wide: 0.5 } as const
/** In font heights. A narrow accent ends no further than this from the start of a small letter. */
const narrowOverlapMax = 0.48

/** A piece that is not blank, with its offsets in the text of the page. */
interface Ink {
  readonly piece: DrawnText
  readonly from: number
  readonly to: number
  readonly line: number
}

/** Joins the accents that are drawn over or under a letter. */
export function withAccentsOnLetters<Piece extends DrawnText>(pieces: readonly Piece[]): Piece[] {
  const signs = pieces.flatMap(({ str }) => str.split(''))
  const inks = inksOf(pieces)
  const wideFonts = fontsWithWideAccents(signs, inks)
  for (const [at, ink] of inks.entries()) {
    const before = inks[at - 1]
    if (before === undefined || !overlaps(before, ink)) continue
    const last = before.to - 1
    if (isPair(signs[last], signs[ink.from])) {
      const isWide = wideFonts.has(ink.piece.fontName)
      if (signs[last - 1] === ' ' && isWithinWord(signs, inks[at - 2], before, ink, isWide))
        signs[last - 1] = filler
      join(signs, last, ink.from + 1, signs[last], signs[ink.from])
    } else if (isPair(signs[ink.from], signs[last])) {
      const next = inks[at + 1]
      const isOfNext = ink.to - ink.from === 1 && next !== undefined && overlaps(ink, next)
      if (!isOfNext) joinTrailingAccent(signs, before, ink, next)
    }
  }
  return withTexts(pieces, signs.join(''))
}

/** Cuts `text` into the pieces, whose texts are together as long. */
function withTexts<Piece extends DrawnText>(pieces: readonly Piece[], text: string): Piece[] {
  let to = 0
  return pieces.map((piece) => {
    const from = to
    to += piece.str.length
    return { ...piece, str: text.slice(from, to) }
  })
}

function inksOf(pieces: readonly DrawnText[]): Ink[] {
  const inks: Ink[] = []
  let offset = 0
  let line = 0
  for (const piece of pieces) {
    const { str, hasEOL } = piece
    const from = offset + str.length - str.trimStart().length
    if (str.trim() !== '') inks.push({ piece, from, to: offset + str.trimEnd().length, line })
    offset += str.length
    if (hasEOL) line++
  }
  return inks
}

/** From the start of one piece to the start of another, along the line, in font heights. */
function advance({ piece: first }: Ink, { piece: second }: Ink): number {
  const [dx = 1, dy = 0, , , x = 0, y = 0] = first.transform
  const [toX = 0, toY = 0] = second.transform.slice(4)
  return ((toX - x) * dx + (toY - y) * dy) / Math.hypot(dx, dy) / second.height
}

/** From the end of one piece to the start of another, in font heights. */
function gap(first: Ink, second: Ink): number {
  return advance(first, second) - first.piece.width / second.piece.height
}

function overlaps(first: Ink, second: Ink): boolean {
  const overlap = -gap(first, second)
  return first.line === second.line && overlap > gapMin && overlap < overlapMax
}

function isPair(accent = '', base = ''): boolean {
  return accent in marks && letter.test(base)
}

/** The letter goes to `from`, and its mark after it. */
function join(signs: string[], from: number, to: number, accent = '', base = ''): void {
  signs.fill(filler, from, to)
  signs[from] = dotted[base] ?? base
  signs[from + 1] = marks[accent] ?? accent
}

/** The fonts in which an accent that covers a wide letter touches the letter before it. */
function fontsWithWideAccents(
  signs: readonly string[],
  inks: readonly Ink[],
): Set<string | undefined> {
  const fonts = new Set<string | undefined>()
  for (const [at, base] of inks.entries()) {
    const accent = inks[at - 1]
    if (accent === undefined || !overlaps(accent, base)) continue
    const isTight = isPair(signs[accent.to - 1], signs[accent.to - 2])
    if (isTight && -gap(accent, base) > accentWidths.narrow + gapMin) fonts.add(base.piece.fontName)
  }
  return fonts
}

/**
 * Whether the space before an accent is none: an accent starts to the right of a wide letter's edge, and pdf.js reports that
 * distance as a space. `word` is the piece before the accent's. In doubt the word is joined, because a search also finds its parts.
 */
function isWithinWord(
  signs: readonly string[],
  word: Ink | undefined,
  accent: Ink,
  base: Ink,
  isAccentWide: boolean,
): boolean {
  const isAlone = accent.to - accent.from === 1
  if (isAlone && word?.line !== accent.line) return false
  if (isAlone && word?.piece.str.endsWith(' ') === false) return gap(word, base) < gapMin
  // The space is part of a piece, so its width is unknown.
  const isCapital = capital.test(signs[base.from] ?? '')
  if (!(isCapital ? /[\p{Lu}\p{M}]/u : /[\p{L}\p{M}]/u).test(signs[accent.to - 3] ?? ''))
    return false
  // An ogonek hangs at the right edge.
  if (signs[accent.to - 1] === '˛') return true
  if (isAlone) return -advance(accent, base) > gapMin
  const overlap = -gap(accent, base)
  if (!isCapital && (isAccentWide || overlap > narrowOverlapMax)) return false
  return overlap - (isAccentWide ? accentWidths.wide : accentWidths.narrow) > gapMin
}

/** TeX draws the cedilla of a capital after it. The rest of the letter's width then looks like a space. */
function joinTrailingAccent(signs: string[], base: Ink, accent: Ink, next: Ink | undefined): void {
  const after = accent.from + 1
  const isWordOpen =
    accent.to === after
      ? next?.line === base.line && gap(base, next) < gapMin
      : capital.test(signs[base.to - 1] ?? '')
  const to = signs[after] === ' ' && isWordOpen ? after + 1 : after
  join(signs, base.to - 1, to, signs[accent.from], signs[base.to - 1])
}

/** Where nothing tells their places, only the pairs that are hardly ever meant as two signs: not `don´t`, and not a backtick before code. */
const usualPairs =
  /[¨´ˆ] ?[aeiouı]|[¨´]y|(?<=\p{L})`[aeiouı]|(?<!\S)`a(?= (?![^`]{0,80}`(?!\p{L})))|˜[ano]|¸[cst]|ˇ[cdenrstz]|˘[ag]|˚[au]|˝[ou]|˛[ae]|˙[ez]/giu

/** Joins the accents that stand before their letter in a text, such as one that was copied from a PDF. */
export function withAccentsJoined(text: string): string {
  return text.replace(usualPairs, (pair) => {
    const signs = pair.split('')
    join(signs, 0, signs.length, signs[0], signs.at(-1))
    return signs.join('')
  })
}

/** For a text whose length does not matter. */
export function withoutFillers(text: string): string {
  return text.replaceAll(filler, '')
}
