/** PDFs whose accents are drawn as TeX draws them in fonts without accented letters. */
import { pdfOf } from './sample-pdfs.ts'

/** The glyphs of the accents, and last the dotless i. They get the codes from 1 on. */
const glyphs: Readonly<Record<string, string>> = {
  '\u0300': 'grave',
  '\u0301': 'acute',
  '\u0302': 'circumflex',
  '\u0303': 'tilde',
  '\u0304': 'macron',
  '\u0306': 'breve',
  '\u0307': 'dotaccent',
  '\u0308': 'dieresis',
  '\u030a': 'ring',
  '\u030b': 'hungarumlaut',
  '\u030c': 'caron',
  '\u0327': 'cedilla',
  '\u0328': 'ogonek',
  ı: 'dotlessi',
}
const codeOf = (sign: string): string =>
  `<0${(Object.keys(glyphs).indexOf(sign) + 1).toString(16)}>`

/** In thousandths of the font's height, as in Helvetica. Most small letters have 556. */
const widths: Readonly<Record<string, number>> = {
  A: 667,
  C: 722,
  E: 667,
  O: 778,
  c: 500,
  i: 278,
  '\u000e': 278,
  ' ': 278,
  r: 333,
  s: 500,
  z: 500,
}

/** The accent is centered on its letter. It comes first, and is raised over a capital; only a capital's cedilla follows it. */
function drawn(sign: string, accentWidth: number): string {
  const [base = '', mark] = sign.normalize('NFD')
  if (mark === undefined) return `(${sign}) Tj`
  const letter = base === 'i' ? codeOf('ı') : `(${base})`
  const margin = ((widths[base] ?? 556) - accentWidth) / 2
  const back = margin + accentWidth
  if (sign === 'Ç') return `[${letter} ${back} ${codeOf(mark)} ${-margin}] TJ`
  const rise = base === base.toUpperCase() ? 3 : 0
  return `${rise} Ts [${-margin} ${codeOf(mark)} ${back}] TJ 0 Ts [${letter}] TJ`
}

/** Each page is a list of lines. Accents are 500 wide in TeX's own fonts, and 333 in Helvetica. */
export function texPdf(pages: readonly (readonly string[])[], accentWidth = 500): Buffer {
  const pageOf = (lines: readonly string[]) => {
    const text = lines
      .map((line) => [...line].map((sign) => drawn(sign, accentWidth)).join(' '))
      .join(' T* ')
    return { stream: Buffer.from(`BT /F1 11 Tf 14 TL 56 780 Td ${text} ET`, 'latin1') }
  }
  const differences = `/Differences [1 /${Object.values(glyphs).join(' /')}]`
  const widthOf = (code: number): number =>
    code < Object.keys(glyphs).length ? accentWidth : (widths[String.fromCharCode(code)] ?? 556)
  const all = Array.from({ length: 256 }, (_, code) => widthOf(code)).join(' ')
  const font = `/Encoding << /BaseEncoding /WinAnsiEncoding ${differences} >> /FirstChar 0 /LastChar 255 /Widths [${all}]`
  return pdfOf(pages.map(pageOf), '', font)
}
