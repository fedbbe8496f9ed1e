/** Turns a page's lines into the text that a reader would type. Raise `rulesVersion` if a page may give another text. */
import { withAccentsJoined, withoutFillers } from './pdf-accents.ts'

export const rulesVersion = 4
/** Its texts lack words but have no wrong ones, so they are searched until they are read again. */
export const formerRulesVersion = 3

/** Stands for a hyphen at the end of a line, which may or may not belong to the word. */
const lineHyphen = '\u00ad'

/** Ligatures, the positional forms of Arabic, and the radicals that fonts give for the ideographs that look the same. */
const presentationForms = /[ĳĲ\u2e80-\u2fdf\ufb00-\ufdff\ufe70-\ufefc]/g
/** Such radicals, which Unicode does not map, each followed by its ideograph. */
const radicals =
  '⺠民⻄西⻅见⻆角⻉贝⻋车⻓长⻔门⻘青⻙韦⻚页⻛风⻜飞⻝食⻢马⻣骨⻤鬼⻥鱼⻦鸟⻧卤⻨麦⻩黄⻬齐⻮齿⻰龙⻳龟'

const unspaced = String.raw`[\p{sc=Han}\p{sc=Hira}\p{sc=Kana}\p{sc=Thai}ー\u3001-\u303f\uff01-\uff65]`
const gapsInUnspaced = new RegExp(`(?<=${unspaced})[ \n](?=${unspaced})`, 'gu')

/** Also for a query, which may have been pasted from a PDF. */
export function withPlainLetters(text: string): string {
  return withoutFillers(withAccentsJoined(text))
    .replace(/\p{L}[\u0300-\u036f]{1,4}/gu, (letter) => letter.normalize())
    .replace(/[\u2010\u2011]/g, '-')
    .replace(presentationForms, (form) => {
      const at = radicals.indexOf(form)
      return at < 0 ? form.normalize('NFKC') : radicals.charAt(at + 1)
    })
}

/** One line of text. Invariant: but for the forms above, it has the letters and digits of `lines`, in their order. */
export function pageTextOf(lines: readonly string[]): string {
  const tidied = lines
    .map((line) => line.replace(/[\s\p{Cc}]+/gu, ' ').trim())
    .filter((line) => line !== '')
  return withPlainLetters(tidied.join('\n'))
    .replace(/\u00ad(?!\n)|\u200b/g, '')
    .replace(/(?<=[\p{L}\p{M}])[-\u00ad]\n(?=\p{L})/gu, lineHyphen)
    .replace(/(?<=\S)[-\u00ad]\n/g, '-')
    .replace(gapsInUnspaced, '')
    .replaceAll('\n', ' ')
}

/** A picture's text keeps its lines, for excerpts and for copying. */
export function pictureTextOf(lines: readonly string[]): string {
  return lines.map((line) => pageTextOf([line])).join('\n')
}

/** A page is searched with its broken words joined ("respon-sibility"), and with their hyphens ("well-known"). */
export function readingsOf(text: string): readonly string[] {
  if (text.includes('\n')) return readingsOf(pageTextOf(text.split('\n')))
  if (!text.includes(lineHyphen)) return [text]
  return [text.replaceAll(lineHyphen, ''), text.replaceAll(lineHyphen, '-')]
}
