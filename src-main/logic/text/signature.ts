/**
 * A text's signature is the set of its words. If a search term matches a text, each word of the term is a substring of a word in the
 * signature. So a text whose signature fails that test need not be read.
 *
 * Scripts without spaces have no words. Each pair of neighboring characters counts as one.
 */
import { patternOf } from '../../../src-shared/notes/letter-patterns.ts'

export const unspacedScripts = String.raw`\p{sc=Han}\p{sc=Hira}\p{sc=Kana}\p{sc=Thai}\p{sc=Laoo}\p{sc=Khmr}\p{sc=Mymr}`
const unspaced = String.raw`(?!\p{M})[${unspacedScripts}]`
/** `patternOf` takes ʼ for an apostrophe, and whole blocks of code points for accents. */
export const spaced = String.raw`(?![${unspacedScripts}ʼ])[\p{L}\p{N}]|[\p{M}\u1ab0-\u1aff\u20d0-\u20ff]`

const unspacedCharacters = new RegExp(unspaced, 'gu')
const runs = new RegExp(`((?:${unspaced})+)|(?:${spaced})+`, 'gu')
/** Quick to find. Most are one word. */
const stretches = /[A-Za-z0-9\u0080-\uffff]+/g

export function isAscii(text: string): boolean {
  return !/[\u0080-\uffff]/.test(text)
}

/**
 * The distinct words of the texts. Only ASCII words are converted to lower case, because for others that could change which terms
 * match.
 */
export function signatureOf(texts: readonly string[]): string[] {
  const found = new Set<string>()
  for (const text of texts) for (const stretch of text.match(stretches) ?? []) found.add(stretch)
  return [...new Set(wordsOfStretches(found))]
}

/** The words of a text as its signature spells them, each as often as it comes. */
export function wordsIn(text: string): string[] {
  return wordsOfStretches(text.match(stretches) ?? [])
}

function wordsOfStretches(found: Iterable<string>): string[] {
  const words: string[] = []
  for (const stretch of found) {
    if (isAscii(stretch)) words.push(stretch.toLowerCase())
    else for (const word of split(stretch)) words.push(isAscii(word) ? word.toLowerCase() : word)
  }
  return words
}

function* split(stretch: string): Iterable<string> {
  const decomposed = stretch.replace(unspacedCharacters, (each) => each.normalize('NFD'))
  for (const [run, unspacedRun] of decomposed.matchAll(runs)) {
    const characters = [...(unspacedRun ?? '')]
    if (characters.length < 2) yield run
    for (let at = 1; at < characters.length; at++) yield `${characters[at - 1]}${characters[at]}`
  }
}

/** The words of a search term. A text can match only if each is a substring of one of its words. */
export function wordsOfTerm(term: string): readonly string[] {
  return signatureOf([term.normalize('NFC')])
}

/** Whether a match in the signature proves a match in the text, so that the text need not be read. */
export function isDecidedBySignature(term: string): boolean {
  const composed = term.normalize('NFC')
  return (
    /^[\p{L}\p{N}]+$/u.test(composed) &&
    !/ʼ/.test(composed) &&
    composed.search(unspacedCharacters) < 0
  )
}

/** One of `wordsOfTerm`, to be looked for in the words of signatures. */
export class SoughtWord {
  readonly text: string
  readonly isAscii: boolean
  #pattern: RegExp | undefined

  constructor(text: string) {
    this.text = text
    this.isAscii = isAscii(text)
  }

  /** Where it is next found in words that are joined by line ends; -1: nowhere. */
  indexIn(words: string, from: number, areAscii: boolean): number {
    if (areAscii && this.isAscii) return words.indexOf(this.text, from)
    if (from >= words.length) return -1
    this.#pattern ??= new RegExp(patternOf(this.text), 'giu')
    this.#pattern.lastIndex = from
    return this.#pattern.exec(words)?.index ?? -1
  }
}
