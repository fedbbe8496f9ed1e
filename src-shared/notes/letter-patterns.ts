/** Builds search patterns: which characters a typed character matches. */

/** Letters with a stroke, which Unicode does not decompose. */
const struck = { d: 'đĐð', h: 'ħĦ', i: 'ı', l: 'łŁ', o: 'øØǿǾ', t: 'ŧŦ' }

/** Accented letters, by base letter. */
const accented = accentedLetters()

/** Two letters that are also written as one. */
const joined: Readonly<Record<string, string>> = { ss: 'ß', ae: 'æ', oe: 'œ' }

/** Plain letters, each with the struck or joined letters that it finds. */
const specialLetters = Object.entries({ ...struck, ...joined })

/**
 * Ignores case and Unicode normalization. A plain letter matches its accented forms and `ss` matches ß, but a typed accent must
 * match. All white space is equivalent, and so are straight and curly apostrophes.
 */
export function patternOf(term: string): string {
  const units = term.normalize('NFC').match(/ss|ae|oe|\s+|[\s\S]/giu) ?? []
  return units.map(patternOfUnit).join('')
}

/**
 * Strips from a UTF-16 unit every difference that `patternOf` may ignore: case, accents, strokes, and characters other than
 * letters and digits. Iota is removed too, because Unicode folds a combining mark to it.
 */
export function plainLetters(unit: string): string {
  const folded = unit.toLowerCase().toUpperCase().toLowerCase().normalize('NFD')
  return folded
    .replace(/[^\p{L}\p{N}]|[ʼι]/gu, '')
    .replace(
      /./gu,
      (letter) => specialLetters.find(([, all]) => all.includes(letter))?.[0] ?? letter,
    )
}

function patternOfUnit(unit: string): string {
  const one = joined[unit.toLowerCase()]
  return one === undefined
    ? patternOfSign(unit)
    : `(?:${one}|${[...unit].map(patternOfSign).join('')})`
}

function patternOfSign(sign: string): string {
  if (/^\s/u.test(sign)) return '\\s+'
  if (/^['’ʼ]$/.test(sign)) return "['’ʼ]"
  const forms = accented.get(sign.toLowerCase())
  if (forms !== undefined) return `[${sign}${forms}]${accents}*`
  if (pointed.test(sign)) return `${sign}\\p{M}*`
  const decomposed = sign.normalize('NFD')
  return decomposed === sign ? RegExp.escape(sign) : `(?:${sign}|${decomposed})`
}

/**
 * The combining marks that Latin, Greek and Cyrillic letters take. With `\p{M}` after each letter, V8 needs ten times as long
 * to compile a word: a millisecond or more.
 */
const accents =
  '[\\u0300-\\u036f\\u0483-\\u0489\\u1ab0-\\u1aff\\u1dc0-\\u1dff\\u20d0-\\u20ff' +
  '\\u2de0-\\u2dff\\ua66f-\\ua67d\\ua69e\\ua69f\\ufe00-\\ufe0f\\ufe20-\\ufe2f]'

/** Scripts whose vowels are points that most people leave out. */
const pointed = /[\p{sc=Hebr}\p{sc=Arab}]/u

function accentedLetters(): ReadonlyMap<string, string> {
  const found = new Map<string, string>(Object.entries(struck))
  for (const [from, to] of [
    [0x00c0, 0x024f],
    [0x0370, 0x045f],
    [0x1e00, 0x1fff],
  ] as const) {
    for (let code = from; code <= to; code++) {
      const letter = String.fromCodePoint(code)
      const under = letter.normalize('NFD').charAt(0).toLowerCase()
      // In Cyrillic, only ё is commonly written without its accent.
      if (letter !== under && /^[a-zα-ωе]$/.test(under))
        found.set(under, (found.get(under) ?? '') + letter)
    }
  }
  return found
}
