import { functionTable, overloadsOf } from '../../../src-main/logic/evaluator/functions/table.ts'

/** Of the global functions, or of those that are called on a value. */
export function functionNames(isGlobal: boolean): readonly string[] {
  const all = new Set(Object.values(functionTable).flatMap((rows) => Object.keys(rows)))
  return [...all].filter((name) => overloadsOf(name, isGlobal).size > 0)
}
