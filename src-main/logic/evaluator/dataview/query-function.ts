/** A row of Dataview's table of functions, and how it is called and paid for. */
import type { Scope } from '../scope.ts'
import { isList, type Value } from '../values.ts'

export type Run = (args: readonly Value[], scope: Scope) => Value

export interface QueryFunction {
  /** The least and the most arguments. */
  readonly arity: readonly [number, number]
  /** If an argument at one of these positions is a list, the function runs for each item. */
  readonly each?: readonly number[]
  /** It may not read all of its arguments, and pays for what it does read. */
  readonly paysItself?: true
  readonly run: Run
}

export function call(called: QueryFunction, args: readonly Value[], scope: Scope): Value {
  const { budget } = scope
  const isSpread = (arg: Value, at: number): arg is readonly Value[] =>
    isList(arg) && called.each?.includes(at) === true
  const lists = args.filter(isSpread)
  budget.spend(1)
  if (lists.length > 0) {
    const length = Math.min(...lists.map((list) => list.length))
    const argsFor = (item: number) =>
      args.map((arg, at) => (isSpread(arg, at) ? (arg[item] ?? null) : arg))
    return budget.payFor(Array.from({ length }, (_, item) => call(called, argsFor(item), scope)))
  }
  if (called.paysItself) return called.run(args, scope)
  for (const arg of args) budget.read(arg)
  return budget.payFor(called.run(args, scope))
}
