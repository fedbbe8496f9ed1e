/** What an expression sees while it runs. */

import type { Fault } from '../../../src-shared/views/faults.ts'
import type { Budget } from './budget.ts'
import type { DateValue, Value, Vault, VaultFile } from './values.ts'

export interface Environment {
  readonly vault: Vault
  /** `this` */
  readonly self: VaultFile | null
  readonly now: DateValue
}

/** Of a list whose items are all of one family, in which equal values have the same key. */
export interface ListIndex {
  readonly family: 'text' | 'target'
  readonly keys: ReadonlySet<string | VaultFile | null>
}

/** `index` is absent until a second row asks, and null if the list cannot have one. */
interface KnownList {
  readonly firstRow: VaultFile | null
  index?: ListIndex | null
}

export class Scope implements Environment {
  readonly vault: Vault
  readonly self: VaultFile | null
  readonly now: DateValue
  readonly budget: Budget
  /** The row. Null in a summary. */
  file: VaultFile | null = null
  /** The results of the row's formulas so far. */
  readonly formulas = new Map<string, Value | Fault>()
  /** Of the innermost `filter`, `map` or `reduce`. */
  value: Value = null
  index = 0
  acc: Value = null
  /** The column, in a summary. */
  values: readonly Value[] = []
  /** The operand of an operation that is tried in two spellings. */
  subject: Value = null
  /** The long lists in which an item was looked up. */
  readonly knownLists = new WeakMap<readonly Value[], KnownList>()

  constructor({ vault, self, now }: Environment, budget: Budget) {
    this.vault = vault
    this.self = self
    this.now = now
    this.budget = budget
  }

  enter(file: VaultFile | null): this {
    this.file = file
    if (this.formulas.size > 0) this.formulas.clear()
    this.budget.nextRow()
    return this
  }
}

/** A compiled expression. It throws a `Fault`. */
export type Evaluate = (scope: Scope) => Value
