/** Dataview's functions of lists, with and without a lambda. A single value counts as a list of one. */
import { wrongType } from '../../../../src-shared/views/faults.ts'
import type { Scope } from '../scope.ts'
import { isList, typeOf, type Value } from '../values.ts'
import { arithmetic, compare, isTrue } from './operators.ts'
import type { QueryFunction } from './query-function.ts'

type Items = readonly Value[]
/** It pays for its work and its result. */
type Lambda = (item: Value) => Value
type LambdaFunction = (list: Value, lambda: Lambda, scope: Scope) => Value

const itself: Lambda = (item) => item

function itemsOf(value: Value): Items {
  return isList(value) ? value : value === null ? [] : [value]
}

function sortByKey(items: Items, keyOf: Lambda, scope: Scope): Items {
  return items
    .map((item) => ({ item, key: keyOf(item) }))
    .sort((a, b) => compare(a.key, b.key, scope))
    .map(({ item }) => item)
}

/** The first item with the least (-1) or greatest (1) key. Null is no key. */
function extreme(sign: -1 | 1, items: Items, keyOf: Lambda, scope: Scope): Value {
  let best = items[0] ?? null
  let bestKey: Value = null
  for (const item of items) {
    const key = keyOf(item)
    if (key === null || (bestKey !== null && compare(key, bestKey, scope) * sign <= 0)) continue
    best = item
    bestKey = key
  }
  return best
}

/** Each takes a list and a lambda. */
export const lambdaFunctions: ReadonlyMap<string, LambdaFunction> = new Map(
  Object.entries<LambdaFunction>({
    filter: (list, test) =>
      list === null ? null : itemsOf(list).filter((item) => isTrue(test(item))),
    map: (list, lambda) => (list === null ? null : itemsOf(list).map(lambda)),
    any: (list, test) => itemsOf(list).some((item) => isTrue(test(item))),
    all: (list, test) => list !== null && itemsOf(list).every((item) => isTrue(test(item))),
    none: (list, test) => !itemsOf(list).some((item) => isTrue(test(item))),
    minby: (list, keyOf, scope) => extreme(-1, itemsOf(list), keyOf, scope),
    maxby: (list, keyOf, scope) => extreme(1, itemsOf(list), keyOf, scope),
    sort: (list, keyOf, scope) => (isList(list) ? sortByKey(list, keyOf, scope) : list),
  }),
)

/** It takes one list, or the items as arguments. */
function ofItems(run: (items: Items, scope: Scope) => Value): QueryFunction {
  return {
    arity: [1, Number.POSITIVE_INFINITY],
    run: (args, scope) => {
      const [first = null] = args
      return run(args.length === 1 && isList(first) ? first : args, scope)
    },
  }
}

/** What is no list stays as it is. */
function ofList(run: (items: Items, scope: Scope) => Value): QueryFunction {
  return { arity: [1, 1], run: ([list = null], scope) => (isList(list) ? run(list, scope) : list) }
}

function withoutNulls(items: Items): Items {
  return items.filter((item) => item !== null)
}

function sum(items: Items, scope: Scope): Value {
  const [first = null, ...others] = withoutNulls(items)
  return others.reduce<Value>(
    (total, item) => scope.budget.payFor(arithmetic('+', total, item, scope)),
    first,
  )
}

/** Sorted, as in Dataview. */
function unique(items: Items, scope: Scope): Items {
  return sortByKey(items, itself, scope).filter(
    (item, at, all) => at === 0 || compare(all[at - 1] ?? null, item, scope) !== 0,
  )
}

function flat([list = null, depth = 1]: Items): Value {
  if (typeof depth !== 'number') throw wrongType('number', typeOf(depth))
  return isList(list) ? ((list as unknown[]).flat(depth) as Items) : list
}

function reverse([value = null]: Items): Value {
  if (typeof value === 'string') return [...value].reverse().join('')
  return isList(value) ? value.toReversed() : value
}

export const listFunctions: Readonly<Record<string, QueryFunction>> = {
  list: { arity: [0, Number.POSITIVE_INFINITY], run: (items) => items },
  any: ofItems((items) => items.some(isTrue)),
  all: ofItems((items) => items.every(isTrue)),
  none: ofItems((items) => !items.some(isTrue)),
  min: ofItems((items, scope) => extreme(-1, items, itself, scope)),
  max: ofItems((items, scope) => extreme(1, items, itself, scope)),
  nonnull: ofItems(withoutNulls),
  sum: ofList(sum),
  average: ofList((items, scope) =>
    arithmetic('/', sum(items, scope), withoutNulls(items).length, scope),
  ),
  sort: ofList((items, scope) => sortByKey(items, itself, scope)),
  unique: ofList(unique),
  flat: { arity: [1, 2], run: flat },
  reverse: { arity: [1, 1], run: reverse },
}
