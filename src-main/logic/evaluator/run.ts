/** One evaluation of a view: its budget, its errors, and when it should yield to other work. */

import { Fault } from '../../../src-shared/views/faults.ts'
import { viewStepsMax } from '../../../src-shared/views/limits.ts'
import { Budget } from './budget.ts'
import { type Environment, type Evaluate, Scope } from './scope.ts'
import type { Value } from './values.ts'

/** Long work that yields whenever other work may take a turn. It throws a `Fault` if the view fails. */
export type Work<Result> = Generator<void, Result>

/** More causes than these are not reported. */
export const problemsMax = 10
const stepsPerTurn = 20_000

export class Run {
  readonly scope: Scope
  readonly #faults = new Map<string, Fault>()
  #turnEnd = stepsPerTurn

  constructor(environment: Environment, faults: readonly Fault[]) {
    const budget = new Budget(viewStepsMax(environment.vault.files.length))
    this.scope = new Scope(environment, budget)
    for (const fault of faults) this.#note(fault)
  }

  /** One for each place. */
  get faults(): readonly Fault[] {
    return [...this.#faults.values()]
  }

  get isTurnOver(): boolean {
    const { spent } = this.scope.budget
    if (spent < this.#turnEnd) return false
    this.#turnEnd = spent + stepsPerTurn
    return true
  }

  /** For the scope's row. The result is paid for, because the caller will go through it. */
  evaluate(evaluate: Evaluate): Value | Fault {
    try {
      return this.scope.budget.read(evaluate(this.scope))
    } catch (error) {
      if (!(error instanceof Fault) || error.kind === 'limit') throw error
      this.scope.budget.spend(faultSteps)
      if (error.kind === 'value') error.path ??= this.scope.file?.path ?? null
      return this.#note(error)
    }
  }

  #note(fault: Fault): Fault {
    const place = `${fault.source?.offset} ${fault.at}`
    if (this.#faults.size < problemsMax && !this.#faults.has(place)) this.#faults.set(place, fault)
    return fault
  }
}

/** Wording a fault takes as long as this many steps. */
const faultSteps = 50
