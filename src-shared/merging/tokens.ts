/** Splits text into tokens that a reader sees as one thing: a word, a date, a price, a URL, a checkbox. */

import { countsOf } from '../basics/collections.ts'

type Kind = 'line-end' | 'space' | 'box' | 'address' | 'mark' | 'picture' | 'sign' | 'word'

export interface Token {
  readonly kind: Kind
  readonly text: string
}

// Scripts that put no spaces between words: each character is a word.
const alone = '\\p{sc=Han}\\p{sc=Hiragana}\\p{sc=Katakana}\\u3005\\u30fc'
const letter = `(?:(?![${alone}])[\\p{L}\\p{N}][\\p{M}]*)`
// 2026-01-05, 14:30, ann@example.org and o'clock are one word; 1,250.50 and 2026年1月5日 are one number.
const joint = `['’.@_&+:/-](?=[\\p{L}\\p{N}])(?![${alone}])`
const inNumber = '(?<=\\p{N})(?:[,年月時时点](?=\\p{N})|[年月日時时分点])'

const patterns: readonly (readonly [Kind, string])[] = [
  ['line-end', '\\r?\\n'],
  // A lone carriage return counts as a space.
  ['space', '(?:[^\\S\\r\\n]|\\r(?!\\n))+'],
  ['box', '\\[[ xX]\\](?!\\()'],
  // The target of a link is one unit too.
  [
    'address',
    '(?<=\\[\\[)[^\\[\\]|#\\r\\n]{1,300}(?=[|#]|\\]\\])|(?<=\\]\\()[^\\s()]{1,2000}(?=[ )])|[a-z][a-z0-9+.-]*://[^\\s<>()\\[\\]"]*[^\\s<>()\\[\\]".,;:!?\']',
  ],
  [
    'picture',
    '(?:\\p{RI}{2}|[0-9#*]\\ufe0f?\\u20e3|\\p{ExtPict}[\\ufe0f\\p{EMod}]*(?:\\u200d\\p{ExtPict}[\\ufe0f\\p{EMod}]*)*)',
  ],
  ['word', `${letter}(?:[a-zA-Z]+\\p{M}*|${letter}|${joint}|${inNumber})*|[${alone}]\\p{M}*`],
  ['mark', '\\*+|_+|~+|`+|#+|=+|-+|>+|\\|'],
  // A rule or a row of dots is one token. The bound keeps the matcher's stack small.
  ['sign', '(?<sign>[\\s\\S])(?:\\k<sign>{3,999})?\\p{M}*'],
]
const pattern = new RegExp(patterns.map(([, source]) => `(${source})`).join('|'), 'gu')

export function tokensOf(text: string): readonly Token[] {
  const found: Token[] = []
  // `matchAll` would copy this long pattern for each text.
  for (let match = pattern.exec(text); match !== null; match = pattern.exec(text)) {
    let at = 0
    while (match[at + 1] === undefined) at++
    found.push({ kind: (patterns[at] as (typeof patterns)[number])[0], text: match[0] })
  }
  return found
}

export function textOf(tokens: readonly Token[]): string {
  return tokens.map(({ text }) => text).join('')
}

const isAloneWord = new RegExp(`^[${alone}]`, 'u')

/** A token's weight in comparisons. An emoji counts as one letter, or a long emoji sequence would outweigh a word. */
export function lettersOf({ kind, text }: Token): number {
  return kind === 'picture' ? 1 : text.length
}

/** Whether two tokens need a space between them to stay two words. */
export function runTogether(one: Token | undefined, next: Token | undefined): boolean {
  if (one === undefined || next === undefined) return false
  const isWord = ({ kind }: Token) => kind === 'word' || kind === 'address'
  return isWord(one) && isWord(next) && !isAloneWord.test(one.text) && !isAloneWord.test(next.text)
}

function isBlank({ kind }: Token): boolean {
  return kind === 'space' || kind === 'line-end'
}

/** Words include numbers, URLs and emoji. */
export function isWord({ kind }: Token): boolean {
  return kind === 'word' || kind === 'address' || kind === 'picture'
}

export type Counts = ReadonlyMap<string, number>

export function wordCounts(tokens: readonly Token[]): Counts {
  return countsOf(tokens.filter(isWord).map(({ text }) => text))
}

export function isNumber(word: string): boolean {
  return /^\p{N}[\p{N}.,:]*$/u.test(word)
}

export function wordTokensOf(text: string): readonly Token[] {
  return tokensOf(text).filter(isWord)
}

export function wordsIn(text: string): readonly string[] {
  return wordTokensOf(text).map((token) => token.text)
}

export function lowerCaseWordsIn(text: string): readonly string[] {
  return wordTokensOf(text).map((token) => token.text.toLowerCase())
}

/** A comparison key that ignores white space and the case of the x in a checkbox. */
export function comparisonKey(tokens: readonly Token[]): string {
  return tokens
    .filter((token) => !isBlank(token))
    .map(({ kind, text }) => (kind === 'box' ? text.toLowerCase() : text))
    .join('\0')
}

/** Like `comparisonKey`, but also ignores whether a checkbox is ticked. */
export function itemComparisonKey(text: string): string {
  return comparisonKey(tokensOf(text)).replaceAll('[x]', '[ ]')
}

export function isTicked(text: string): boolean {
  return /^\s*\S+\s+\[[xX]\]/.test(text)
}

export function begins(one: readonly Token[], other: readonly Token[]): boolean {
  return one.length <= other.length && one.every(({ text }, at) => text === other[at]?.text)
}

/** Removes trailing punctuation and white space. */
export function withoutEnd(tokens: readonly Token[]): readonly Token[] {
  const last = tokens.findLastIndex(
    (token) => !isBlank(token) && !/^[.,;:!?…。，；：！？]+$/.test(token.text),
  )
  return tokens.slice(0, last + 1)
}

/** Whether the text ends with a sign that can end a sentence. */
export function endsSentence(text: string): boolean {
  return /[.!?…。！？]["'”’»)」』）]*$/.test(text.trimEnd().slice(-8))
}

/**
 * `longer`, if it begins with the words of `shorter`; else null. Final punctuation that only `shorter` has moves to its end. A
 * question or exclamation mark never gives way to another sign.
 */
export function mergeExtension(
  shorter: readonly Token[],
  longer: readonly Token[],
): readonly Token[] | null {
  if (begins(shorter, longer)) return longer
  const words = withoutEnd(shorter)
  if (!begins(words, longer)) return null
  const signsOf = (tokens: readonly Token[]) =>
    tokens.slice(withoutEnd(tokens).length).filter((token) => !isBlank(token))
  const signs = signsOf(shorter)
  const ownSigns = textOf(signsOf(longer))
  if (ownSigns === '') return longer.toSpliced(withoutEnd(longer).length, 0, ...signs)
  return /^[.,。，]?$/.test(textOf(signs)) || ownSigns.includes(textOf(signs)) ? longer : null
}
