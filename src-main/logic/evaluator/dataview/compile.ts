/** Turns a query's expressions into closures. No text ever becomes JavaScript. */
import { message } from '../../../../src-shared/i18n/message.ts'
import { Fault, type Source, withPosition } from '../../../../src-shared/views/faults.ts'
import { expressionDepthMax } from '../../../../src-shared/views/limits.ts'
import { negate, wrongArgumentCount } from '../compile.ts'
import { withNotebookSpaces } from '../equality.ts'
import { type Expression, type Operator, tooDeep } from '../expression.ts'
import type { Scope } from '../scope.ts'
import { is, isList, type Value } from '../values.ts'
import { queryFunctions } from './functions.ts'
import { lambdaFunctions } from './list-functions.ts'
import { arithmetic, compare, isTrue } from './operators.ts'
import { lambdaCall } from './parse-expression.ts'
import { call } from './query-function.ts'
import { fieldOf, itemOf, type QueryRow, rowOf, valueIn } from './rows.ts'
import { unsupportedFault } from './scanner.ts'

interface RowContext {
  readonly row: QueryRow
  readonly scope: Scope
  /** Set by a calculation with a missing value. `WHERE price * 2 < 10` leaves out the notes without a price, as in Dataview. */
  hasGap: boolean
  /** Of the lambdas that are running. */
  parameters?: Map<string, Value | undefined>
}

/** It throws a `Fault`. */
export type Compiled = (context: RowContext) => Value

const unsupportedFileFields = new Set(['lists', 'frontmatter', 'starred'])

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

type Inner = (child: Expression) => Compiled
type Call = Extract<Expression, { kind: 'call' }>

function compileNode(node: Expression, inner: Inner): Compiled {
  switch (node.kind) {
    case 'literal': {
      const value = node.value === Number.POSITIVE_INFINITY ? null : node.value
      return () => value
    }
    case 'pattern':
      throw unsupportedFault(node.source)
    case 'list': {
      const items = node.items.map(inner)
      return (context) => context.scope.budget.payFor(items.map((item) => item(context)))
    }
    case 'name':
      return (context) => valueNamed(node.name, context)
    case 'field': {
      if ('name' in node.of && node.of.name === 'file' && unsupportedFileFields.has(node.name))
        throw unsupportedFault(`file.${node.name}`)
      const of = inner(node.of)
      return (context) => fieldOf(of(context), node.name, context.scope)
    }
    case 'index': {
      const of = inner(node.of)
      const index = inner(node.index)
      return (context) =>
        itemOf(of(context), context.scope.budget.read(index(context)), context.scope)
    }
    case 'call':
      return lambdaApplied(node, inner) ?? functionCall(node, inner)
    case 'unary': {
      const of = inner(node.of)
      return (context) => (node.operator === '!' ? !isTrue(of(context)) : negate(of(context)))
    }
    case 'binary': {
      const isEquality = node.operator === '==' || node.operator === '!='
      const operand = isEquality ? comparable([node.left, node.right], inner) : inner
      return binary(node.operator, operand(node.left), operand(node.right))
    }
  }
}

function valueNamed(name: string, { row, scope, parameters }: RowContext): Value {
  const given = parameters?.get(name)
  if (given !== undefined) return given
  if (name === 'this') return scope.self && rowOf(scope.self)
  return name === 'row' ? row : valueIn(row, name)
}

const misplacedLambda = message(
  'view.lambda-place',
  'Functions such as “filter” and “map” take a list and then a lambda, such as “(x) => x”.',
)

function functionCall({ name, args }: Call, inner: Inner): Compiled {
  const called = queryFunctions.get(name)
  if (called === undefined) {
    const isMisused = name === lambdaCall || lambdaFunctions.has(name)
    throw isMisused ? new Fault('written', misplacedLambda) : unsupportedFault(`${name}()`)
  }
  if (args.length < called.arity[0] || args.length > called.arity[1])
    throw wrongArgumentCount(name, args.length)
  const isSearch = /^(?:[ie]?contains|startswith|endswith)$/.test(name)
  const compiled = args.map(isSearch ? comparable(args, inner) : inner)
  return (context) => {
    const values = compiled.map((arg) => arg(context))
    return call(called, values, context.scope)
  }
}

/** Null: the call takes no lambda. A lambda is no value, so it cannot call itself. */
function lambdaApplied({ name, args }: Call, inner: Inner): Compiled | null {
  const called = lambdaFunctions.get(name)
  const [list, lambda] = args
  const [parameter, body] = lambda?.kind === 'call' && lambda.name === lambdaCall ? lambda.args : []
  if (!called || !list || !body || parameter?.kind !== 'name' || args.length > 2) return null
  const listOf = inner(list)
  const evaluate = inner(body)
  return (context) => {
    context.parameters ??= new Map()
    const { scope, parameters } = context
    const outer = parameters.get(parameter.name)
    const apply = (item: Value): Value => {
      parameters.set(parameter.name, item)
      return scope.budget.read(evaluate(context))
    }
    const result = called(listOf(context), apply, scope)
    parameters.set(parameter.name, outer)
    return scope.budget.payFor(result)
  }
}

function hasFolder(node: Expression): boolean {
  if (node.kind === 'binary') return node.operator === '+' && [node.left, node.right].some(isFolder)
  return node.kind === 'call' ? node.args.some(isFolder) : isFolder(node)
}

function isFolder(node: Expression): boolean {
  return (
    node.kind === 'field' && node.name === 'folder' && 'name' in node.of && node.of.name === 'file'
  )
}

/** An import tidies the spaces in `file.folder`, and not those in paths and queries. So what is compared with it is tidied too. */
function comparable(operands: readonly Expression[], inner: Inner): Inner {
  if (!operands.some(hasFolder)) return inner
  const tidy = (value: Value): Value =>
    typeof value === 'string' ? withNotebookSpaces(value) : isList(value) ? value.map(tidy) : value
  return (operand) => {
    const evaluate = inner(operand)
    return (context) => tidy(context.scope.budget.read(evaluate(context)))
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
        const result = budget.payFor(arithmetic(operator, a, b, context.scope))
        // Dataview passes null on only beside a date or another null.
        const other = a === null ? b : b === null ? a : null
        if (result === null && other !== null && !is(other, 'date')) context.hasGap = true
        return result
      }
  }
}
