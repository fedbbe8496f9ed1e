/** Uses the signatures to find the notes that may match a query. */
import type { Slice } from '../../../src-shared/basics/time-slices.ts'
import type { Condition } from '../../../src-shared/notes/query.ts'
import type { SearchTerm } from '../../../src-shared/notes/text-memo.ts'
import { isDecidedBySignature, SoughtWord, wordsOfTerm } from '../../logic/text/signature.ts'
import { markOf, marks, type Segment, segmentNotesMax, type TableName } from '../derived/segment.ts'
import type { PlacedBits } from '../derived/word-table.ts'
import { intersection, isEmpty, type NoteBitset, type TableMatches, union } from './note-bitset.ts'

/** The notes that may contain a word or phrase, according to their signatures. */
export interface TermCandidates {
  /** The notes whose text may have it. */
  readonly text: NoteBitset
  /** Those of them that have it for sure. */
  readonly certain: NoteBitset
  /** The notes whose title, tags or notebook may have it. */
  readonly fields: NoteBitset
}

/** The signature lookups of one search. */
export class Lookup {
  readonly #lanes: readonly (Segment | null)[]
  readonly #slice: Slice
  readonly #words = new Map<string, PlacedBits>()
  readonly #forms = new Map<string, TableMatches>()
  /** After `prepare`. */
  readonly terms = new Map<SearchTerm, TermCandidates>()
  /** After `prepare`, if a condition asks for them. */
  openTasks: NoteBitset | null = null

  constructor(lanes: readonly (Segment | null)[], slice: Slice) {
    this.#lanes = lanes
    this.#slice = slice
  }

  none(): NoteBitset {
    return new Int32Array((this.#lanes.length * segmentNotesMax) / 32)
  }

  /** Looks up all that the conditions ask for, wanted or not. */
  async prepare(conditions: readonly Condition[]): Promise<void> {
    for (const each of conditions) {
      if (each.kind === 'any') await this.prepare(each.options.flat())
      if (each.kind === 'is' && each.what === 'open-task')
        this.openTasks ??= await this.#findByMark(marks.openTask)
      if (each.kind !== 'words' || this.terms.has(each.term)) continue
      const { possible, certain } = await this.withForms('text', each.term)
      const names = await this.withForms('names', each.term)
      const labels = await this.withForms('labels', each.term)
      const fields = union(names.possible, labels.possible)
      this.terms.set(each.term, { text: possible, certain, fields })
    }
  }

  /** For the term as it is typed, or in another form. */
  async withForms(table: TableName, term: SearchTerm): Promise<TableMatches> {
    const possible = await this.term(table, term.text)
    const certain = isDecidedBySignature(term.text) ? possible : this.none()
    const forms = await this.forms(table, term)
    if (forms === null) return { possible, certain }
    return { possible: union(possible, forms.possible), certain: union(certain, forms.certain) }
  }

  /** For the term's other forms; null: it has none. */
  async forms(
    table: TableName,
    { text, forms, pattern }: SearchTerm,
  ): Promise<TableMatches | null> {
    if (forms === null) return null
    const key = `${table} ${text}`
    let found = this.#forms.get(key)
    if (found === undefined) {
      const { findForms } = await import('./form-lookup.ts')
      found = await findForms(
        {
          none: () => this.none(),
          term: (term) => this.term(table, term),
          wholeWords: (words) => this.#wholeWords(table, words),
          latinWordsWith: (letters) => this.#latinWordsWith(table, letters),
        },
        forms,
        pattern,
      )
      this.#forms.set(key, found)
    }
    return found
  }

  /** The notes that have one of the words, exactly as a signature spells it. */
  async #wholeWords(table: TableName, words: readonly string[]): Promise<NoteBitset> {
    const set = this.none()
    for (const [lane, segment] of this.#lanes.entries())
      for (const word of words)
        segment?.parts.tables[table].markWhole(word, set, lane * segmentNotesMax)
    await this.#slice()
    return set
  }

  async #latinWordsWith(table: TableName, pattern: RegExp): Promise<ReadonlySet<string>> {
    const words = new Set<string>()
    for (const segment of this.#lanes) {
      for (const word of segment?.parts.tables[table].latinWordsWith(pattern) ?? []) words.add(word)
      const waiting = this.#slice()
      if (waiting !== null) await waiting
    }
    return words
  }

  /** The notes that may meet the conditions. Call `prepare` first. */
  passing(conditions: readonly Condition[]): Promise<NoteBitset> {
    return this.#meetingAll(conditions, async (each) => {
      switch (each.kind) {
        case 'words': {
          const { text, fields } = this.terms.get(each.term) as TermCandidates
          return union(text, fields)
        }
        case 'title':
          return this.term('names', each.term.text)
        case 'tag':
        case 'notebook':
          return this.#findByMark(marks[each.kind], (mark) => each.name.test(mark.slice(1)))
        case 'is':
          return each.what === 'open-task' ? this.openTasks : null
        case 'any': {
          // Within a part, only words are known to be in the whole text too.
          const selectUsable = (option: readonly Condition[]) =>
            each.within === undefined ? option : option.filter(({ kind }) => kind === 'words')
          return this.#meetingAny(each.options.map(selectUsable), (option) => this.passing(option))
        }
        default:
          return 'key' in each
            ? this.#findByMark(marks.property, (mark) => mark === markOf('property', each.key))
            : null
      }
    })
  }

  /** The notes whose title may have all wanted words; null if none are wanted. */
  async findByTitle(conditions: readonly Condition[]): Promise<NoteBitset | null> {
    const words = conditions.filter(({ isPositive, kind }) => isPositive && kind === 'words')
    if (words.length > 0)
      return this.#meetingAll(words, async (each) =>
        'term' in each ? (await this.withForms('names', each.term)).possible : null,
      )
    const options = conditions.flatMap((each) =>
      each.isPositive && each.kind === 'any' ? each.options : [],
    )
    let found: NoteBitset | null = null
    for (const option of options) {
      const set = await this.findByTitle(option)
      if (set !== null) found = union(found ?? set, set)
    }
    return found
  }

  /** The notes that have each word of the term inside a word of this table, which `accepts` agrees to. */
  async term(
    table: TableName,
    term: string,
    accepts?: (word: string) => boolean,
  ): Promise<NoteBitset> {
    let set: NoteBitset = this.none().fill(-1)
    // A long word is rare, and saves looking for the others where it is missing.
    for (const word of wordsOfTerm(term).toSorted((a, b) => b.length - a.length)) {
      const { whole, start, inside } = await this.word(table, word, accepts)
      set = intersection(set, union(union(whole, start), inside))
      if (isEmpty(set)) break
    }
    return set
  }

  /** For one of `wordsOfTerm`. */
  async word(
    table: TableName,
    word: string,
    accepts?: (word: string) => boolean,
  ): Promise<PlacedBits> {
    const key = `${table} ${word}`
    const known = accepts === undefined ? this.#words.get(key) : undefined
    if (known !== undefined) return known
    const isLetter = table === 'text' && accepts === undefined && /^[a-z0-9]$/.test(word)
    const found = { whole: this.none(), start: this.none(), inside: this.none() }
    await this.#mark(isLetter ? 'letters' : table, word, found, accepts)
    if (accepts === undefined) this.#words.set(key, found)
    return found
  }

  async #findByMark(
    start: string,
    accepts: (mark: string) => boolean = () => true,
  ): Promise<NoteBitset> {
    const set = this.none()
    await this.#mark('marks', start, set, (mark) => mark.startsWith(start) && accepts(mark))
    return set
  }

  async #mark(
    table: TableName,
    word: string,
    into: NoteBitset | PlacedBits,
    accepts?: (word: string) => boolean,
  ): Promise<void> {
    const sought = new SoughtWord(word)
    for (const [lane, segment] of this.#lanes.entries()) {
      segment?.parts.tables[table].mark(sought, into, lane * segmentNotesMax, accepts)
      const waiting = this.#slice()
      if (waiting !== null) await waiting
    }
  }

  /** `setOf` null: any note may meet the condition. */
  async #meetingAll(
    conditions: readonly Condition[],
    setOf: (condition: Condition) => Promise<NoteBitset | null>,
  ): Promise<NoteBitset> {
    let set: NoteBitset = this.none().fill(-1)
    for (const each of conditions)
      if (each.isPositive) set = intersection(set, (await setOf(each)) ?? set)
    return set
  }

  async #meetingAny(
    options: readonly (readonly Condition[])[],
    setOf: (option: readonly Condition[]) => Promise<NoteBitset>,
  ): Promise<NoteBitset> {
    let set = this.none()
    for (const option of options) set = union(set, await setOf(option))
    return set
  }
}
