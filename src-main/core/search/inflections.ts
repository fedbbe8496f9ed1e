/** The other spellings and the inflections of an English or German word. Nothing tells its language, so both are tried. */
import { stemmer as englishStem } from '@orama/stemmers/english'
import { stemmer as germanStem } from '@orama/stemmers/german'
import { plainLetters } from '../../../src-shared/notes/letter-patterns.ts'

/** In letters. A shorter word is no form of another. */
export const formLengthMin = 3

interface Language {
  readonly stem: (word: string) => string
  /** A stemmer alone would also take "organ" for a form of `organization`. */
  readonly endings: readonly string[]
}

const english: Language = {
  stem: englishStem,
  endings: ['', 'e', 's', 'es', 'ed', 'ing', 'y', 'ies', 'ied', 'ying'],
}
const german: Language = {
  stem: germanStem,
  endings: ['', 'e', 'em', 'en', 'er', 'ern', 'es', 's', 'se', 'sen'],
}

/** Nearly every note has these, and a stemmer takes "not" for a form of `note`. */
const commonWords = new Set(
  'all and are but can das den der die for had has her his its not off one our out she the und was'.split(
    ' ',
  ),
)

/** British and American. */
const englishSpellings: readonly (readonly [RegExp, string])[] = [
  [/(?<=...)our(?=(?:s|ed|ing|ites?|ful|able)?$)/, 'or'],
  [/(?<=...)or(?=(?:s|ed|ing|ites?|ful|able)?$)/, 'our'],
  [/(?<=...[iy])s(?=(?:e[sdr]?|ing|ations?)$)/, 'z'],
  [/(?<=...[iy])z(?=(?:e[sdr]?|ing|ations?)$)/, 's'],
  [/(?<=..[tb])re(?=s?$)/, 'er'],
  [/(?<=..[tb])er(?=s?$)/, 're'],
]

const umlauts: Readonly<Record<string, string>> = { ae: 'ä', oe: 'ö', ue: 'ü' }
const digraphs: Readonly<Record<string, string>> = { ä: 'ae', ö: 'oe', ü: 'ue', ß: 'ss' }
/** "Steuer" and "Quelle" have no ü. */
const digraph = /ae|oe|(?<![aeäq])ue/g

/** With umlauts for `ae`, `oe` and `ue`, all or one of them, and the reverse. `word` is in lower case. */
export function umlautSpellingsOf(word: string): readonly string[] {
  const spellings = [
    word.replace(/ß/g, 'ss'),
    word.replace(/[äöüß]/g, (letter) => digraphs[letter] ?? letter),
    word.replace(digraph, (letters) => umlauts[letters] ?? letters),
    ...Array.from(
      word.matchAll(digraph),
      ({ index, 0: letters }) => word.slice(0, index) + umlauts[letters] + word.slice(index + 2),
    ),
  ]
  return [...new Set(spellings)].filter((each) => each !== word)
}

export function withoutAccents(word: string): string {
  return word.replace(/[^a-z]/g, plainLetters)
}

/** Digits, and Latin letters with their accents. With all of Unicode's letters, a word's pattern takes five times as long to compile. */
const latin = String.raw`[0-9a-z\u00c0-\u00d6\u00d8-\u00f6\u00f8-\u02af\u1e00-\u1eff\u0300-\u036f]`

/** Matches only where no Latin word goes on. A letter of another script ends the word. */
export function patternOfLatinWord(pattern: string): string {
  return `(?<!${latin})(?:${pattern})(?!${latin})`
}

/** In the letters a to z, with the word itself. `word` is in lower case, and has only Latin letters. */
export function inflectionsOf(word: string): readonly string[] {
  const plain = withoutAccents(word)
  const spellings = englishSpellings.map(([letters, other]) => plain.replace(letters, other))
  const forms = [...new Set([plain, ...spellings])].flatMap((each) => formsIn(english, each))
  forms.push(...formsIn(german, plain))
  for (const spelling of umlautSpellingsOf(word)) {
    const other = withoutAccents(spelling)
    // Without its dots, the "pöt" of `poet` would be another word.
    const isLong = other.length > 2 * formLengthMin
    const isKept = (form: string) => isLong || !/[äöü]/.test(spelling) || !form.startsWith(other)
    forms.push(...formsIn(german, other).filter(isKept))
  }
  const telling = forms.filter((form) => form.length >= formLengthMin && !commonWords.has(form))
  return [...new Set([plain, ...telling])]
}

/** Exchanges the word's ending for each other one, and keeps what has the same stem. */
function formsIn({ stem, endings }: Language, word: string): readonly string[] {
  const bases = endings
    .filter((ending) => word.endsWith(ending))
    .map((ending) => word.slice(0, word.length - ending.length))
    // As in "running" and "run".
    .flatMap((base) => [base, base.replace(/(.)\1$/, '$1'), base + base.slice(-1)])
  const forms = new Set(bases.flatMap((base) => endings.map((ending) => base + ending)))
  const wanted = stem(word)
  return [...forms].filter((form) => stem(form) === wanted)
}
