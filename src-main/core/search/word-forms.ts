/** Widens the plain words of a query to their other forms. It is loaded by the first search that asks for them. */
import { patternOf } from '../../../src-shared/notes/letter-patterns.ts'
import type { Condition } from '../../../src-shared/notes/query.ts'
import { SearchTerm, type WordForms } from '../../../src-shared/notes/text-memo.ts'
import { spaced, unspacedScripts } from '../../logic/text/signature.ts'
import {
  inflectionsOf,
  patternOfLatinWord,
  umlautSpellingsOf,
  withoutAccents,
} from './inflections.ts'

/** Further words of a query, and longer ones, are sought as they are typed. */
export const widenedWordsMax = 16
export const widenedLengthMax = 40
/** From this length on, a word without its ending is also found in a compound: "Mietvertrag" for `Verträge`. */
export const compoundedLengthMin = 7
/** A shorter word is not sought in pieces. */
export const separableLengthMin = 4

/** The punctuation of a sentence. Other signs, as in `C++`, `#food` and `.env`, belong to the word. */
const leading = /^[(¿¡'‘‚«»‹›（「『《【]+/
const trailing = /(?:['’]s)?[)?!.,;:…'’‘«»‹›）」』》】？！。，、；：]*$/
const hyphens = String.raw`\x2d\u00ad\u2010-\u2013_.'’`
const separator = String.raw`[${hyphens}\s/,·・，、]`
const unspaced = `[${unspacedScripts}ー]`
const parts = new RegExp(
  String.raw`${unspaced}[${unspacedScripts}ー\p{M}]*|\p{N}+(?:${separator}\p{N}+)*|(?:(?!${unspaced})[\p{L}\p{M}])+`,
  'gu',
)
const onlySeparators = new RegExp(`^${separator}*$`, 'u')
const startsUnspaced = new RegExp(`^${unspaced}`, 'u')

/** Exclusions, phrases and the words of operators stay as they are. */
export function widen(conditions: readonly Condition[]): readonly Condition[] {
  let words = 0
  const widenOne = (each: Condition): Condition => {
    if (!each.isPositive) return each
    if (each.kind === 'any' && each.within === undefined)
      return { ...each, options: each.options.map(widenAll) }
    if (each.kind !== 'words' || !each.isPlain || ++words > widenedWordsMax) return each
    return { ...each, term: new SearchTerm(each.term.text, formsOf(each.term.text)) }
  }
  const widenAll = (all: readonly Condition[]): readonly Condition[] => {
    const hasWord = all.some((each) => each.isPositive && !isPunctuation(each))
    return all.filter((each) => !hasWord || !isPunctuation(each)).map(widenOne)
  }
  return widenAll(conditions)
}

/** As at the end of `boiler service ?`. */
function isPunctuation(each: Condition): boolean {
  if (each.kind !== 'words' || !each.isPositive || !each.isPlain) return false
  return /^[?!.,;？！。，]$/.test(each.term.text)
}

function formsOf(text: string): WordForms | null {
  const typed = text.normalize('NFC')
  const bare = typed.replace(leading, '').replace(trailing, '')
  if (typed.length > widenedLengthMax || !/[\p{L}\p{N}]/u.test(bare)) return null
  const pieces = onlySeparators.test(bare.replace(parts, '')) ? (bare.match(parts) ?? []) : []
  // A sign at an end, as in `.env`, is no separator.
  const isWord = bare.startsWith(pieces[0] ?? ' ') && bare.endsWith(pieces.at(-1) ?? ' ')
  const joined = isWord ? pieces.join('').toLowerCase() : ''
  const isLatin = /^\p{sc=Latn}+$/u.test(joined) && /^[a-z]+$/.test(withoutAccents(joined))
  const inflections = isLatin ? inflectionsOf(joined) : []
  const [shortest = ''] = inflections.toSorted((a, b) => a.length - b.length)
  const isCompounded = shortest.length >= compoundedLengthMin && shortest.length < joined.length
  const spellings = [
    ...(bare === typed ? [] : [bare]),
    ...umlautSpellingsOf(bare.toLowerCase()),
    ...(isCompounded ? [shortest] : []),
  ]
  // What contains one of these is found already.
  const found = [bare.toLowerCase(), ...spellings]
  const words = inflections.filter((form) => !found.some((each) => form.includes(each)))
  const [plain = ''] = inflections
  const singular = inflections.includes(plain.replace(/s$/, '')) ? plain.replace(/s$/, '') : plain
  const separable = singular.length >= separableLengthMin ? singular : null
  const rejoined = isWord && pieces.length > 1 ? pieces : null
  const wholeWords = [
    ...(words.length > 0 ? [patternOfAny(words)] : []),
    ...(separable === null ? [] : [`${patternOfPieces(separable)}s?`]),
  ]
  const patterns = [
    ...spellings.map(patternOf),
    ...(wholeWords.length > 0 ? [patternOfLatinWord(wholeWords.join('|'))] : []),
    ...(rejoined === null ? [] : [patternOfParts(rejoined)]),
  ]
  if (patterns.length === 0) return null
  return { source: patterns.join('|'), spellings, words, separable, parts: rejoined }
}

/** Words with the same start share its pattern, which saves most of the time to compile it. */
function patternOfAny(words: readonly string[]): string {
  const byStart = new Map<string, string[]>()
  for (const word of words) {
    // `patternOf` takes these pairs as one letter.
    const start = /^(?:ss|ae|oe|.?)/.exec(word)?.[0] ?? ''
    byStart.set(start, [...(byStart.get(start) ?? []), word.slice(start.length)])
  }
  const options = Array.from(byStart, ([start, rests]) =>
    start === '' ? '' : patternOf(start) + patternOfAny(rests),
  )
  return options.length === 1 ? options.join('') : `(?:${options.join('|')})`
}

/** "Wi-Fi" and "wi fi" for `wifi`. A single letter stands only at an end, and not beside a space: "e-mail", "USB-C". */
function patternOfPieces(word: string): string {
  const letters = [...word].map(patternOf)
  const last = letters.length - 1
  const gapBefore = (at: number): string => {
    if (at === 0) return ''
    if (at === last) return `[${hyphens}]?`
    const gap = at === 1 ? `[${hyphens}]` : `[${hyphens} ]`
    return `(?:${gap}(?!${letters[at]}[${hyphens} ]))?`
  }
  return letters.map((letter, at) => gapBefore(at) + letter).join('')
}

/** The parts that were typed, joined or separated in any way. */
function patternOfParts(pieces: readonly string[]): string {
  const start = startsUnspaced.test(pieces[0] ?? '') ? '' : `(?<!${spaced})`
  const end = startsUnspaced.test(pieces.at(-1) ?? '') ? '' : `(?!${spaced})`
  return start + pieces.map(patternOf).join(`${separator}{0,3}`) + end
}
