/** Searches a text both as it is written and as it is read, and parses it as seldom as possible. */
import { disjointEdits, type Edit } from '../markdown/edits.ts'
import { decodeEntities } from '../markdown/entities.ts'
import { type Parse, parseMarkdown } from '../markdown/parse.ts'
import { markupBatchSize, readMarkup } from '../markdown/plain-text.ts'
import { eachTask } from '../markdown/structure.ts'
import { isOpen, statusOf } from '../tasks/line.ts'
import { patternOf } from './letter-patterns.ts'

const letters = /[\p{L}\p{N}][\p{L}\p{N}\p{M}]*/gu
const letter = String.raw`[^\s!-/:-@[-\x60{-~]`
const sign = String.raw`[*_~=\x60$[\]!%^\\|<>]`
const letterEntity = /&(?!(?:amp|lt|gt|quot|nbsp);)#?\w{1,31};/
/** Matches wherever hidden markup may join two letters, as in `un**usual**`, `[[a|note]]s` and `[link](b)ed`. */
const joiningMarks = new RegExp(
  [
    // Neither `snake_case` nor `a=b` hides anything.
    `${sign}(?<=${letter}.)(?!(?<=_)_*${letter}|(?<==)[^=])${sign}{0,40}(?:${letter}|(?<=[[<]|%%|${sign}{41}))`,
    String.raw`\)${sign}{0,40}(?:${letter}|(?<=[[<%]|${sign}{40}))`,
  ].join('|'),
)

const linkTargetsAndSigns = new RegExp(String.raw`\]\([^()]*\)|<[^<>]*>|${sign}`, 'g')

/** What a word finds besides itself. */
export interface WordForms {
  /** A pattern for all of the following. */
  readonly source: string
  /** Found wherever a typed word is, also inside a longer one. */
  readonly spellings: readonly string[]
  /** Found as whole words. They have only the letters a to z. */
  readonly words: readonly string[]
  /** Such a word that is also found in pieces: "wifi". */
  readonly separable: string | null
  /** The typed parts, which may be joined or separated in another way. */
  readonly parts: readonly string[] | null
}

/** A search word or phrase. */
export class SearchTerm {
  readonly text: string
  readonly forms: WordForms | null
  /** Finds the text and its forms. */
  readonly pattern: RegExp
  /** It has only letters and digits. */
  readonly isOneWord: boolean
  #runs: readonly LetterRun[] | undefined

  constructor(text: string, forms: WordForms | null = null) {
    this.text = text
    this.forms = forms
    this.pattern = new RegExp(patternOf(text) + (forms === null ? '' : `|${forms.source}`), 'iu')
    this.isOneWord = text.match(letters)?.[0] === text
  }

  get runs(): readonly LetterRun[] {
    this.#runs ??= (this.text.normalize().match(letters) ?? []).map(letterRun)
    return this.#runs
  }
}

interface LetterRun {
  readonly whole: RegExp
  /** A source in which markup splits the run matches each of these. */
  readonly ends: readonly RegExp[]
}

/** More would take longer to compile than they save. */
const endLetters = 8

function letterRun(run: string): LetterRun {
  const whole = new RegExp(patternOf(run), 'iu')
  const characters = [...run]
  if (/\p{M}/u.test(run)) return { whole, ends: [] }
  // Hidden markup that follows a letter, or ends with one of these.
  const before = String.raw`(?:(?:(?<!^|[\s!-/:-@[-\x60{-~])${sign}|[)>|%\]\u{1f534}-\u{1f7e3}])${sign}{0,40})`
  const [first = '', ...next] = characters.slice(0, endLetters).map(patternOf)
  const [last = '', ...previous] = characters.toReversed().slice(0, endLetters).map(patternOf)
  // The first letters up to a mark, and the last letters from one.
  const start = next.reduceRight((rest, unit) => `(?:${sign}|${unit}${rest})`, '')
  const end = previous.reduceRight((rest, unit) => `(?:${before}|${rest}${unit})`, '')
  const ends = [first + start, `${last}(?<=${end}${last})`]
  // The patterns of single letters do not find two that are written as one.
  const joined = /ss|ae|oe/i.test(run) ? '|[ßæœ]' : ''
  return { whole, ends: ends.map((end) => new RegExp(end + joined, 'iu')) }
}

/** What a search has learned about one version of a text. It does not keep the text. */
export class TextMemo {
  #length = -1
  #markup: string | undefined
  #hasOpenTask: boolean | undefined
  readonly #storedMarkup: () => string | undefined

  /** `storedMarkup`: what `markup` gave for this text at an earlier time, if that is known. */
  constructor(storedMarkup: () => string | undefined = () => undefined) {
    this.#storedMarkup = storedMarkup
  }

  /** Whether the source or the plain text has the words. */
  contains(text: string, term: SearchTerm): boolean {
    if (term.pattern.test(text)) return true
    return this.#mayRead(text, term) && term.pattern.test(this.plainText(text))
  }

  plainText(text: string, parse: Parse = parseMarkdown): string {
    return withoutMarkup(text, this.markup(text, parse))
  }

  /** How the plain text differs from the source, packed. */
  markup(text: string, parse: Parse = parseMarkdown): string {
    this.#use(text)
    this.#markup ??= this.#storedMarkup() ?? packedMarkupOf(text, parse)
    return this.#markup
  }

  hasOpenTask(text: string, parse: Parse = parseMarkdown): boolean {
    this.#use(text)
    this.#hasOpenTask ??=
      /\[[^xX-]\]/u.test(text) && eachTask(text, parse).some(({ state }) => isOpen(statusOf(state)))
    return this.#hasOpenTask
  }

  /** False if the plain text cannot have words that the source lacks. Until the index is built, this saves most parses. */
  #mayRead(text: string, term: SearchTerm): boolean {
    this.#use(text)
    this.#markup ??= this.#storedMarkup()
    if (this.#markup !== undefined) return true
    const decoded = text.includes('&') && letterEntity.test(text) ? decodeEntities(text) : text
    if (term.forms !== null) {
      if (decoded.length < text.length || joiningMarks.test(text)) return true
      if (term.pattern.test(text.replace(linkTargetsAndSigns, ''))) return true
    }
    return term.runs.every(({ whole, ends }) => {
      // For one word, the source itself has been searched already.
      if (!term.isOneWord && whole.test(text)) return true
      if (decoded.length < text.length && whole.test(decoded)) return true
      if (!ends.every((end) => end.test(decoded))) return false
      return decoded.length < text.length || joiningMarks.test(text)
    })
  }

  /** Forgets what it has learned about a text of another length. */
  #use({ length }: string): void {
    if (length === this.#length) return
    this.#length = length
    this.#markup = this.#hasOpenTask = undefined
  }
}

const unitMax = 0xffff

function packedMarkupOf(text: string, parse: Parse): string {
  let packed = ''
  let last: Edit[] = []
  readMarkup(text, parse, (batch) => {
    const edits = disjointEdits([...last, ...batch])
    packed += packEdits(edits.slice(last.length), last[0]?.to ?? 0)
    last = edits.slice(-1)
  })
  return packed
}

/** A few bytes for each edit: three units for the lengths that are kept, dropped and inserted, then the insertion. */
function packEdits(edits: readonly Edit[], start: number): string {
  const parts: string[] = []
  let at = start
  for (const { from, to, insert } of edits) {
    let retained = from - at
    let dropped = to - from
    for (; retained > unitMax; retained -= unitMax) parts.push(String.fromCharCode(unitMax, 0, 0))
    for (; dropped > unitMax; dropped -= unitMax, retained = 0)
      parts.push(String.fromCharCode(retained, unitMax, 0))
    parts.push(String.fromCharCode(retained, dropped, insert.length), insert)
    at = to
  }
  return parts.join('')
}

function withoutMarkup(text: string, markup: string): string {
  let plain = ''
  // Strings that are added one by one each keep an object.
  const parts: string[] = []
  let at = 0
  for (let next = 0; next < markup.length;) {
    const end = at + markup.charCodeAt(next)
    const insertEnd = next + 3 + markup.charCodeAt(next + 2)
    parts.push(text.slice(at, end) + markup.slice(next + 3, insertEnd))
    if (parts.length === markupBatchSize) plain += parts.splice(0).join('')
    at = end + markup.charCodeAt(next + 1)
    next = insertEnd
  }
  return plain + parts.join('') + text.slice(at)
}
