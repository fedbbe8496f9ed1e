/** Finds the rows that meet a query, and reads a text only if neither the metadata nor the signature decides. */
import type { Clock } from '../../../src-shared/basics/clock.ts'
import type { NoteId } from '../../../src-shared/basics/ids.ts'
import { type Slice, sleep, timeSlices } from '../../../src-shared/basics/time-slices.ts'
import { type Condition, isFound, isInFields, noFields } from '../../../src-shared/notes/query.ts'
import type { SearchRegex } from '../../../src-shared/notes/search-matches.ts'
import type { Slot } from '../derived/segment-set.ts'
import type { Candidates, Row } from './candidates.ts'
import { hasBit } from './note-bitset.ts'
import { Lookup, type TermCandidates } from './signature-lookup.ts'

/** A search yields after each slice, in ms. */
export const searchSliceMs = 8
/** Rows that are decided without their text are quick: reading the clock costs as much as one. */
const rowsPerClockCheck = 16
/** For each text that was read in vain, the next batch has this many. So a rare phrase takes few rounds, and a common one few texts. */
const batchGrowth = 3

/** Null: only the text can tell. */
type Verdict = boolean | null

export interface MatchRequest {
  /** How many more matches are wanted at least; 0 ends the search. */
  wanted(): number
  found(row: Row): void
  /** In ms. The time that the disk takes does not count. */
  readonly budgetMs: number
}

/** One query on one set of candidates. */
export class Matcher {
  readonly lookup: Lookup
  readonly slice: Slice
  readonly #candidates: Candidates
  readonly #conditions: readonly Condition[]
  readonly #regex: SearchRegex | null
  readonly #clock: Clock

  /** `regex` stands instead of the conditions, which are then empty. */
  constructor(
    candidates: Candidates,
    conditions: readonly Condition[],
    clock: Clock,
    regex: SearchRegex | null = null,
  ) {
    this.#regex = regex
    this.#candidates = candidates
    // A note that its signature lets through nearly always has the wanted words, so the others decide sooner.
    this.#conditions = conditions.toSorted((a, b) => Number(a.isPositive) - Number(b.isPositive))
    this.#clock = clock
    this.slice = timeSlices(clock, searchSliceMs, () => sleep(clock))
    this.lookup = new Lookup(candidates.order.lanes, this.slice)
  }

  /** Reports the matches in the order of the rows. False: some rows were not looked at. The look-up must be prepared. */
  async run(rows: Iterable<Row>, { wanted, found, budgetMs }: MatchRequest): Promise<boolean> {
    const clock = this.#clock
    const regex = this.#regex
    let deadline = clock.now() + budgetMs
    /** The rows from the first undecided one on that may match. */
    let queue: Row[] = []
    const undecided = new Set<NoteId>()
    let misses = 0
    let steps = 0
    let isInTime = true
    const pause = (): Promise<void> | null => {
      const now = clock.now()
      isInTime = now < deadline
      return this.slice(now)
    }
    const hasMatch = async (row: Row, { scan }: SearchRegex): Promise<boolean> => {
      for (const match of scan(row.text)) {
        if (match !== null) return true
        await pause()
        if (!isInTime) break
      }
      return false
    }
    /** False if it leaves a row out. */
    const settle = async (): Promise<boolean> => {
      let asked = clock.now()
      for await (const row of this.#candidates.read(isInTime ? [...undecided] : [])) {
        deadline += clock.now() - asked
        const isMatch = regex ? await hasMatch(row, regex) : isFound(row, this.#conditions)
        if (isMatch) undecided.delete(row.id)
        await pause()
        if (!isInTime) break
        asked = clock.now()
      }
      const wantedBefore = wanted()
      for (const row of queue) {
        if (undecided.has(row.id)) continue
        if (wanted() <= 0) return false
        found(row)
      }
      misses += queue.length - (wantedBefore - wanted() || 0)
      queue = []
      undecided.clear()
      return isInTime
    }
    for (const row of rows) {
      if (wanted() <= 0) return false
      let verdict = regex
        ? regex.test(row.title) || null
        : this.#verdictOf(row, row.slot(), this.#conditions)
      const text = verdict === null ? this.#candidates.notes.derived.texts.inMemory(row.id) : null
      if (text !== null)
        verdict = regex
          ? await hasMatch(row.with(text), regex)
          : isFound(row.with(text), this.#conditions)
      if (verdict === null) undecided.add(row.id)
      if (verdict === true && queue.length === 0) found(row)
      else if (verdict !== false) queue.push(row)
      const waiting = text !== null || ++steps % rowsPerClockCheck === 0 ? pause() : null
      if (waiting !== null) await waiting
      if (!isInTime) break
      if (
        queue.length > 0 &&
        queue.length >= Math.max(wanted(), batchGrowth * misses) &&
        !(await settle())
      )
        return false
    }
    return queue.length === 0 ? isInTime : settle()
  }

  /** For a part of the query's conditions. */
  async meets(row: Row, conditions: readonly Condition[]): Promise<boolean> {
    const verdict = this.#verdictOf(row, row.slot(), conditions)
    if (verdict !== null) return verdict
    for await (const whole of this.#candidates.read([row.id])) return isFound(whole, conditions)
    return false
  }

  #verdictOf(row: Row, slot: Slot | null, conditions: readonly Condition[]): Verdict {
    let verdict: Verdict = true
    for (const each of conditions) {
      const holds = this.#holds(row, slot, each)
      if (holds === null) verdict = null
      else if (holds !== each.isPositive) return false
    }
    return verdict
  }

  #holds(row: Row, slot: Slot | null, condition: Condition): Verdict {
    if (condition.kind === 'words') {
      if (slot === null) return isInFields(row, condition.term) || null
      const { text, certain, fields } = this.lookup.terms.get(condition.term) as TermCandidates
      const mayBeInText = hasBit(text, row.docNumber)
      if (hasBit(certain, row.docNumber)) return true
      if (hasBit(fields, row.docNumber) && isInFields(row, condition.term)) return true
      return mayBeInText ? null : false
    }
    if (condition.kind === 'any') {
      if (condition.within !== undefined) return null
      const verdicts = condition.options.map((option) => this.#verdictOf(row, slot, option))
      return verdicts.includes(true) || (verdicts.includes(null) ? null : false)
    }
    if (condition.kind === 'is' && condition.what === 'open-task') {
      const { openTasks } = this.lookup
      return slot === null || openTasks === null ? null : hasBit(openTasks, row.docNumber)
    }
    if (!('key' in condition)) {
      // A new kind of condition must say here whether the metadata decides it.
      condition.kind satisfies 'title' | 'file' | 'path' | 'tag' | 'notebook' | 'is'
      return isFound(row, [condition]) === condition.isPositive
    }
    if (slot === null) return null
    const text = slot.segment.facts(slot.slot).frontMatter
    return isFound({ ...noFields, text }, [condition]) === condition.isPositive
  }
}
