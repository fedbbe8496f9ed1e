/** Sorted groups of rows that follow the notes, so that a question costs what has changed since the last one. */

import { firstWhere } from '../../../../src-shared/basics/collections.ts'
import type { NoteId } from '../../../../src-shared/basics/ids.ts'
import type { Slice } from '../../../../src-shared/basics/time-slices.ts'

/** With more changed notes than this, it is quicker to sort each group once than to find each row's place. */
export const placedNotesMax = 500

export interface GroupingRules<Row> {
  /** Stands for all that the rows depend on besides their note. With another one, they are made anew. */
  readonly version?: string
  /** None if the note is gone. */
  rowsOf(id: NoteId): readonly Row[]
  keyOf(row: Row): string
  compare(a: Row, b: Row): number
}

export class Grouping<Row> {
  readonly rules: GroupingRules<Row>
  readonly #rows = new Map<NoteId, readonly Row[]>()
  readonly #groups = new Map<string, Row[]>()
  readonly #unsorted = new Set<Row[]>()
  readonly #changed: Set<NoteId>

  constructor(rules: GroupingRules<Row>, ids: Iterable<NoteId>) {
    this.rules = rules
    this.#changed = new Set(ids)
  }

  changed(id: NoteId): void {
    this.#changed.add(id)
  }

  /** Reads the changed notes in time slices, so that `groups` has little left to do. */
  async prepare(slice: Slice): Promise<this> {
    for (const id of [...this.#changed]) {
      this.#read(id)
      const pause = slice()
      if (pause !== null) await pause
    }
    return this
  }

  /** No group is empty. They change in place, so use them within this turn. */
  groups(): ReadonlyMap<string, readonly Row[]> {
    for (const id of this.#changed) this.#read(id)
    for (const group of this.#unsorted) group.sort(this.rules.compare)
    this.#unsorted.clear()
    return this.#groups
  }

  #read(id: NoteId): void {
    if (!this.#changed.has(id)) return
    const rows = this.rules.rowsOf(id)
    for (const row of this.#rows.get(id) ?? []) this.#remove(row)
    for (const row of rows) this.#add(row)
    if (rows.length === 0) this.#rows.delete(id)
    else this.#rows.set(id, rows)
    this.#changed.delete(id)
  }

  #remove(row: Row): void {
    const key = this.rules.keyOf(row)
    const group = this.#groups.get(key) ?? []
    group.splice(group.indexOf(row), 1)
    if (group.length === 0) this.#groups.delete(key)
  }

  #add(row: Row): void {
    const { keyOf, compare } = this.rules
    const group = this.#groups.get(keyOf(row))
    if (group === undefined) {
      this.#groups.set(keyOf(row), [row])
    } else if (this.#changed.size > placedNotesMax || this.#unsorted.has(group)) {
      group.push(row)
      this.#unsorted.add(group)
    } else {
      const at = firstWhere(group, (other) => compare(other, row) > 0)
      group.splice(at, 0, row)
    }
  }
}

/** Each grouping is made at its first use. */
export class Groupings {
  readonly #ids: () => Iterable<NoteId>
  readonly #byName = new Map<string, Grouping<unknown>>()

  constructor(ids: () => Iterable<NoteId>) {
    this.#ids = ids
  }

  /** Only one place in the code may use a name. */
  get<Row>(name: string, rules: GroupingRules<Row>): Grouping<Row> {
    const known = this.#byName.get(name) as Grouping<Row> | undefined
    if (known !== undefined && known.rules.version === rules.version) return known
    const made = new Grouping(rules, this.#ids())
    this.#byName.set(name, made)
    return made
  }

  changed(id: NoteId): void {
    for (const grouping of this.#byName.values()) grouping.changed(id)
  }

  replaced(): void {
    this.#byName.clear()
  }
}
