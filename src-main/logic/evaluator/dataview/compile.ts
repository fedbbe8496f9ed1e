/** Turns a query's expressions into closures. No text ever becomes JavaScript. */
import { type Source, withPosition } from '../../../../src-shared/views/faults.ts'
import { expressionDepthMax } from '../../../../src-shared/views/limits.ts'
import { negated, wrongArgumentCount } from '../compile.ts'
import { type Expression, type Operator, tooDeep } from '../expression.ts'
import type { Scope } from '../scope.ts'
import { is, type Value } from '../values.ts'
import { call, queryFunctions } from './functions.ts'
import { arithmetic, compare, isTrue } from './operators.ts'
import { fieldOf, itemOf, type QueryRow, rowOf, valueIn } from './rows.ts'
import { unsupported } from './scanner.ts'

interface RowContext {
  readonly row: QueryRow
  readonly scope: Scope
  /** Set by a calculation with a missing value. `WHERE price * 2 < 10` leaves out the notes without a price, as in Dataview. */
  hasGap: boolean
}

/** It throws a `Fault`. */
export type Compiled = (context: RowContext) => Value

const unsupportedFileFields = new Set(['tasks', 'lists', 'frontmatter', 'starred'])

/** `source` is the whole query. */
export function compile(node: Expression, source: Source, depth = 1): Compiled {
  try {
    if (depth > expressionDepthMax) throw tooDeep(node.at)
    const evaluate = compileNode(node, (child) => compile(child, source, depth + 1))
    return (context) => {
      try {
        context.scope.budget.spend(1)
        return evaluate(context)
      } catch (error) {
        throw withPosition(error, source, node.at)
      }
    }
  } catch (error) {
    throw withPosition(error, source, node.at)
  }
}

function compileNode(node: Expression, inner: (child: Expression) => Compiled): Compiled {
  switch (node.kind) {
    case 'literal': {
      const value = node.value === Number.POSITIVE_INFINITY ? null : node.value
      return () => value
    }
    case 'pattern':
      throw unsupported(node.source)
    case 'list': {
      const items = node.items.map(inner)
      return (context) => context.scope.budget.made(items.map((item) => item(context)))
    }
    case 'name':
      if (node.name === 'this') return ({ scope }) => scope.self && rowOf(scope.self)
      return node.name === 'row' ? ({ row }) => row : ({ row }) => valueIn(row, node.name)
    case 'field': {
      if ('name' in node.of && node.of.name === 'file' && unsupportedFileFields.has(node.name))
        throw unsupported(`file.${node.name}`)
      const of = inner(node.of)
      return (context) => fieldOf(of(context), node.name, context.scope)
    }
    case 'index': {
      const of = inner(node.of)
      const index = inner(node.index)
      return (context) =>
        itemOf(of(context), context.scope.budget.read(index(context)), context.scope)
    }
    case 'call': {
      const called = queryFunctions.get(node.name)
      if (called === undefined) throw unsupported(`${node.name}()`)
      const { length } = node.args
      if (length < called.arity[0] || length > called.arity[1])
        throw wrongArgumentCount(node.name, length)
      const args = node.args.map(inner)
      return (context) => {
        const values = args.map((arg) => arg(context))
        return call(called, values, context.scope)
      }
    }
    case 'unary': {
      const of = inner(node.of)
      return (context) => (node.operator === '!' ? !isTrue(of(context)) : negated(of(context)))
    }
    case 'binary':
      return binary(node.operator, inner(node.left), inner(node.right))
  }
}

function binary(operator: Operator, left: Compiled, right: Compiled): Compiled {
  const order = (context: RowContext) => compare(left(context), right(context), context.scope)
  switch (operator) {
    case '||':
      return (context) => isTrue(left(context)) || isTrue(right(context))
    case '&&':
      return (context) => isTrue(left(context)) && isTrue(right(context))
    case '==':
      return (context) => order(context) === 0
    case '!=':
      return (context) => order(context) !== 0
    case '<':
      return (context) => order(context) < 0
    case '<=':
      return (context) => order(context) <= 0
    case '>':
      return (context) => order(context) > 0
    case '>=':
      return (context) => order(context) >= 0
    default:
      return (context) => {
        const { budget } = context.scope
        const a = budget.read(left(context))
        const b = budget.read(right(context))
        const result = budget.made(arithmetic(operator, a, b, context.scope))
        // Dataview passes null on only beside a date or another null.
        const other = a === null ? b : b === null ? a : null
        if (result === null && other !== null && !is(other, 'date')) context.hasGap = true
        return result
      }
  }
}
