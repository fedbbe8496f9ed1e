/** Uses the signatures to find the notes that may match a query. A set of notes is a bitset indexed by doc number (see `SegmentSet`). */
import type { Slice } from '../../../src-shared/basics/time-slices.ts'
import type { Condition } from '../../../src-shared/notes/query.ts'
import { isDecidedBySignature, SoughtWord, wordsOfTerm } from '../../logic/text/signature.ts'
import { markOf, marks, type Segment, segmentNotesMax, type TableName } from '../derived/segment.ts'
import type { PlacedBits } from '../derived/word-table.ts'

export type NoteBitset = Int32Array

export function hasBit(set: NoteBitset, docNumber: number): boolean {
  return ((set[docNumber >> 5] as number) & (1 << docNumber)) !== 0
}

export function countOf(set: NoteBitset): number {
  let count = 0
  for (const word of set) for (let bits = word; bits !== 0; bits &= bits - 1) count++
  return count
}

export function union(one: NoteBitset, other: NoteBitset): NoteBitset {
  const both = one.slice()
  for (let at = 0; at < both.length; at++) both[at] = (both[at] as number) | (other[at] as number)
  return both
}

function intersection(one: NoteBitset, other: NoteBitset): NoteBitset {
  const both = one.slice()
  for (let at = 0; at < both.length; at++) both[at] = (both[at] as number) & (other[at] as number)
  return both
}

/** The notes that may contain a word or phrase, according to their signatures. */
export interface TermCandidates {
  /** The notes whose text may have it. */
  readonly text: NoteBitset
  /** They all have it. */
  readonly isCertain: boolean
  /** The notes whose title, tags or notebook may have it. */
  readonly fields: NoteBitset
}

/** The signature lookups of one search. */
export class Lookup {
  readonly #lanes: readonly (Segment | null)[]
  readonly #slice: Slice
  readonly #words = new Map<string, PlacedBits>()
  /** After `prepare`: by the text of each term. */
  readonly terms = new Map<string, TermCandidates>()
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
      if (each.kind !== 'words' || this.terms.has(each.term.text)) continue
      const term = each.term.text
      this.terms.set(term, {
        text: await this.term('text', term),
        isCertain: isDecidedBySignature(term),
        fields: union(await this.term('names', term), await this.term('labels', term)),
      })
    }
  }

  /** The notes that may meet the conditions. Call `prepare` first. */
  passing(conditions: readonly Condition[]): Promise<NoteBitset> {
    return this.#meetingAll(conditions, async (each) => {
      switch (each.kind) {
        case 'words': {
          const { text, fields } = this.terms.get(each.term.text) as TermCandidates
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
        'term' in each ? this.term('names', each.term.text) : null,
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
      if (set.every((bits) => bits === 0)) break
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
