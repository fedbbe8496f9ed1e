/** Guesses the code page of the names in a zip that Windows made without Unicode. */

import iconv from 'iconv-lite'
import { msg } from '../../../../src-shared/i18n/translate.ts'
import type { CodePageGuess } from '../../../../src-shared/ipc/imports.ts'
import { decodeMarkingGaps } from '../../../core/note-files/reading/encoding.ts'
import { percentDecoded } from '../text/rewriting.ts'

interface CodePage {
  readonly name: string
  readonly label: string
  /** The languages in which Windows uses it. */
  readonly languages: RegExp
  /** The letters of its languages; for a double-byte code page, the byte ranges of its frequent characters. */
  readonly usual: RegExp | readonly (readonly [number, number])[]
}

const western = /[àáâãäåæçèéêëìíîïñòóôõöøùúûüýÿßðþºª°]/i

/** In order of preference where nothing else decides. */
const codePages: readonly CodePage[] = [
  {
    name: 'cp850',
    label: msg('Western European'),
    languages: /^(en-(?!us)|de|fr|es|pt|it|nl|da|sv|n[bno]|fi|is|ca)/,
    usual: western,
  },
  { name: 'cp437', label: msg('United States'), languages: /^en(-us|$)/, usual: western },
  {
    name: 'gbk',
    label: msg('Simplified Chinese'),
    languages: /^zh(?!-(hant|tw|hk|mo))/,
    usual: [
      [0xa1a1, 0xa3fe],
      [0xb0a1, 0xd7fe],
    ],
  },
  {
    name: 'shift_jis',
    label: msg('Japanese'),
    languages: /^ja/,
    usual: [
      [0x8140, 0x8396],
      [0x889f, 0x9872],
    ],
  },
  {
    name: 'cp949',
    label: msg('Korean'),
    languages: /^ko/,
    usual: [
      [0xa1a1, 0xa3fe],
      [0xb0a1, 0xc8fe],
    ],
  },
  {
    name: 'big5',
    label: msg('Traditional Chinese'),
    languages: /^zh-(hant|tw|hk|mo)/,
    usual: [[0xa140, 0xc67e]],
  },
  { name: 'cp866', label: msg('Cyrillic'), languages: /^(ru|uk|be|bg|kk)/, usual: /[а-яёєїў№]/i },
  {
    name: 'cp852',
    label: msg('Central European'),
    languages: /^(pl|cs|sk|hu|hr|sl|ro|sq)/,
    usual: /[áäâăąćčçďđéęëěíîĺľłńňóôöőŕřśšşßťţúůüűýźžż]/i,
  },
  { name: 'cp857', label: msg('Turkish'), languages: /^(tr|az)/, usual: /[çğıİöşüâîû]/i },
  { name: 'cp737', label: msg('Greek'), languages: /^el/, usual: /\p{sc=Greek}/u },
  {
    name: 'cp775',
    label: msg('Baltic'),
    languages: /^(lt|lv|et)/,
    usual: /[āąäčēėęģīįķļņõöšūųüž]/i,
  },
  { name: 'cp862', label: msg('Hebrew'), languages: /^he/, usual: /\p{sc=Hebrew}/u },
  { name: 'cp720', label: msg('Arabic'), languages: /^(ar|fa|ur)/, usual: /\p{sc=Arabic}/u },
  { name: 'cp874', label: msg('Thai'), languages: /^th/, usual: /\p{sc=Thai}/u },
  {
    name: 'windows-1252',
    label: msg('Western European (Windows)'),
    languages: /^$/,
    usual: western,
  },
  {
    name: 'windows-1251',
    label: msg('Cyrillic (Windows)'),
    languages: /^$/,
    usual: /[а-яёєіїў№]/i,
  },
]

export function isCodePage(name: string): boolean {
  return codePages.some((page) => page.name === name)
}

export function isDoubleByte(name: string): boolean {
  return codePages.some((page) => page.name === name && !(page.usual instanceof RegExp))
}

/** Names that are looked at. */
const sampleNamesMax = 200
/** A reading that scores less than this above another one is not sure. */
const sureMargin = 0.3

/** `texts`: some of the zip's notes, whose words and links show how the names are meant. */
export function guessCodePage(
  rawNames: readonly Uint8Array[],
  texts: string,
  language: string,
  chosen: string | null,
): CodePageGuess {
  const evidence = texts
    .replace(/(%[89a-f][0-9a-f])+/gi, percentDecoded)
    .normalize()
    .toLowerCase()
  const letters = new Set(evidence)
  const readings = codePages.map((page, rank) => {
    const names = rawNames.slice(0, sampleNamesMax).map((raw) => decodeMarkingGaps(raw, page.name))
    const all = names.flatMap((name) => name.split(/[\0-@[-`{-\x7f]+/))
    const words = [...new Set(all.filter((word) => /\P{ASCII}/u.test(word)))]
    const mean = (score: (word: string) => number): number =>
      words.reduce((sum, word) => sum + score(word), 0) / Math.max(1, words.length)
    const shareInTexts = (word: string): number => {
      const special = word.toLowerCase().match(/\P{ASCII}/gu) ?? []
      return special.filter((letter) => letters.has(letter)).length / special.length
    }
    const score =
      mean((word) => plausibility(word, page)) *
        (page.languages.test(language.toLowerCase()) ? 1.25 : 1) +
      mean(shareInTexts) / 2 +
      2 *
        Math.sqrt(
          mean((word) => Number(word.length > 1 && evidence.includes(word.toLowerCase()))),
        ) -
      rank / 1000
    return { page, score, names: names.join('\n'), sample: names[0] ?? '' }
  })
  readings.sort((a, b) => b.score - a.score)
  const best = readings.find(({ page }) => page.name === chosen) ?? readings[0]
  const rivals = readings.filter(({ names }) => names !== best?.names)
  return {
    used: best?.page.name ?? 'cp437',
    isSure: chosen !== null || rivals.every(({ score }) => score < (best?.score ?? 0) - sureMargin),
    choices: readings
      .filter((reading) => reading === best || !reading.names.includes('\ufffd'))
      .map(({ page: { name, label }, sample }) => ({ name, label, sample })),
  }
}

/** From 0 to 1: how much the word looks like one of the code page's languages. */
function plausibility(word: string, { name, usual }: CodePage): number {
  if (word.includes('\ufffd')) return 0
  const special = word.match(/\P{ASCII}/gu) ?? []
  const share = (test: (letter: string) => boolean) => special.filter(test).length / special.length
  const ascii = word.length - special.length
  if (!(usual instanceof RegExp)) {
    const frequent = share((letter) => {
      const [lead = 0, trail = 0] = iconv.encode(letter, name)
      const code = lead * 256 + trail
      const isInRows = name === 'big5' || name === 'shift_jis' || trail > 0xa0
      return isInRows && usual.some(([from, to]) => code >= from && code <= to)
    })
    // One ideograph among Latin letters is rather an accented letter and its neighbor.
    return special.length === 1 && ascii > 0 ? frequent / 3 : frequent
  }
  const isLatin = special.every((letter) => /[\p{sc=Latin}°]/u.test(letter))
  const isOdd =
    /\p{Ll}\p{Lu}/u.test(word.replace(/([a-z])(?=[A-Z])/g, '$1 ')) ||
    (isLatin ? special.length > 2 && special.length > 2 * ascii : ascii > 0)
  const known = share((letter) => usual.test(letter)) ** 3
  // Scripts without capitals look plausible for almost any bytes.
  const hasCase = word.toLowerCase() !== word.toUpperCase()
  return known * (isOdd ? 0.3 : 1) * (hasCase ? 1 : 0.65)
}
