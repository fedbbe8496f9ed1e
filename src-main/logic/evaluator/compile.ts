/** Turns expressions into functions. No text ever becomes JavaScript: the functions are closures over the table's rows. */
import { message } from '../../../src-shared/i18n/message.ts'
import {
  attempt,
  Fault,
  overLimit,
  type Source,
  shorten,
  withPosition,
  wrongType,
} from '../../../src-shared/views/faults.ts'
import { expressionDepthMax, unicodeClassesMax } from '../../../src-shared/views/limits.ts'
import { isConstant, once } from './constants.ts'
import { scaleDuration } from './dates.ts'
import { areEqual } from './equality.ts'
import { type Expression, parseExpression, tooDeep } from './expression.ts'
import { fieldOf, fileFields, itemOf } from './fields.ts'
import type { Row } from './functions/rows.ts'
import { overloadsOf, standIn } from './functions/table.ts'
import { calculate } from './operators.ts'
import { compare } from './ordering.ts'
import { compilePattern } from './patterns.ts'
import type { Evaluate, Scope } from './scope.ts'
import { inEitherSpelling, respellingOf, subjectName } from './spellings.ts'
import { entryOf, intern, is, isTruthy, typeOf, type Value } from './values.ts'

type Of<Kind> = Extract<Expression, { kind: Kind }>

interface Context {
  readonly source: Source
  /** `value`, `index`, `acc` and `values`, where they mean something. Elsewhere they are properties. */
  readonly bound: readonly string[]
  readonly depth: number
}

interface Formula {
  readonly evaluate: Evaluate
  /** How deeply it nests. */
  readonly height: number
}

const syntaxFault = (text: Fault['text']) => new Fault('written', text)

/** For the expressions of one view spec. Its methods throw a `Fault`. */
export class Compiler {
  readonly #sources: ReadonlyMap<string, Source>
  /** Null: it is being compiled. */
  readonly #formulas = new Map<string, Formula | Fault | null>()
  #deepest = 0
  #unicodeClasses = 0

  constructor(formulas: ReadonlyMap<string, Source>) {
    this.#sources = formulas
  }

  expression(source: Source, bound: readonly string[] = [], depth = 0): Evaluate {
    if (source.text.trim() === '') return () => null
    const parsed = parseExpression(source.text)
    if (!parsed.ok) throw withPosition(parsed.error, source, 0)
    return this.tree(parsed.value, { source, bound, depth })
  }

  /** `id` is as in `ViewColumn`. */
  column(id: string): Evaluate {
    const name = id.slice(id.indexOf('.') + 1)
    if (id.startsWith('formula.')) return this.#formula(name, 0)
    return id.startsWith('file.') ? fileField(name) : property(name)
  }

  tree(node: Expression, outer: Context): Evaluate {
    const context = { ...outer, depth: outer.depth + 1 }
    const { source } = context
    try {
      this.#reach(context.depth, node.at)
      const made = this.#node(node, context)
      // These cannot fail, and whatever uses them pays.
      if (node.kind === 'literal' || node.kind === 'name') return made
      const evaluate = isConstant(node) ? once(made) : made
      return (scope) => {
        try {
          scope.budget.spend(1)
          return evaluate(scope)
        } catch (error) {
          throw withPosition(error, source, node.at)
        }
      }
    } catch (error) {
      throw withPosition(error, source, node.at)
    }
  }

  #reach(depth: number, at: number | null): void {
    if (depth > expressionDepthMax) throw tooDeep(at)
    this.#deepest = Math.max(this.#deepest, depth)
  }

  #node(node: Expression, context: Context): Evaluate {
    const inner = (child: Expression) => this.tree(child, context)
    const respelling = respellingOf(node)
    if (respelling !== null)
      return inEitherSpelling(respelling, inner, this.#node(respelling.operation, context))
    switch (node.kind) {
      case 'literal': {
        const value = node.value === Number.POSITIVE_INFINITY ? null : node.value
        return () => value
      }
      case 'pattern': {
        const pattern = compilePattern(node.source, node.flags, () => {
          if (++this.#unicodeClasses > unicodeClassesMax)
            throw overLimit('unicodeClassesMax', unicodeClassesMax)
        })
        return () => pattern
      }
      case 'list': {
        const items = node.items.map(inner)
        return (scope) => scope.budget.payFor(items.map((item) => scope.budget.read(item(scope))))
      }
      case 'name':
        return compileName(node.name, context.bound)
      case 'field':
        return this.#field(node, context)
      case 'index': {
        const isOfThis = node.of.kind === 'name' && node.of.name === 'this'
        const of: Evaluate = isOfThis ? ({ self }) => self?.properties ?? null : inner(node.of)
        const index = inner(node.index)
        return (scope) => itemOf(scope.vault, of(scope), scope.budget.read(index(scope)))
      }
      case 'call':
        return this.#call(node, context)
      case 'unary': {
        const of = inner(node.of)
        return node.operator === '!'
          ? (scope) => !isTruthy(of(scope))
          : (scope) => negate(of(scope))
      }
      case 'binary':
        return binary(node.operator, inner(node.left), inner(node.right))
    }
  }

  #field({ of, name }: Of<'field'>, context: Context): Evaluate {
    const root = of.kind === 'name' ? of.name : null
    if (root === 'formula') return this.#formula(name, context.depth)
    if (root === 'file') return fileField(name)
    if (root === 'note') return property(name)
    if (root === 'this') {
      if (name === 'file') return ({ self }) => self
      if (name === 'note') return ({ self }) => self?.properties ?? null
      return ({ self }) => (self === null ? null : (entryOf(self.properties, name) ?? null))
    }
    const evaluate = this.tree(of, context)
    return (scope) => fieldOf(scope.vault, evaluate(scope), name)
  }

  #formula(name: string, depth: number): Evaluate {
    const source = this.#sources.get(name)
    const params = { name: shorten(name) }
    if (source === undefined)
      throw syntaxFault(message('view.no-formula', 'There is no formula “{name}”.', params))
    let formula = this.#formulas.get(name)
    if (formula === null)
      throw syntaxFault(message('view.cycle', 'The formula “{name}” depends on itself.', params))
    if (formula === undefined) {
      const outer = this.#deepest
      this.#deepest = depth
      this.#formulas.set(name, null)
      const evaluate = attempt(() => this.expression(source, [], depth))
      formula = evaluate instanceof Fault ? evaluate : { evaluate, height: this.#deepest - depth }
      this.#formulas.set(name, formula)
      this.#deepest = outer
    }
    if (formula instanceof Fault) throw formula
    this.#reach(depth + formula.height, null)
    return memoizePerRow(name, formula.evaluate)
  }

  #call({ of, name, args }: Of<'call'>, context: Context): Evaluate {
    const overloads = overloadsOf(name, of === null)
    const rows = [...overloads.values()]
    const params = { name: shorten(name) }
    if (rows.length === 0)
      throw syntaxFault(message('view.no-function', 'There is no function “{name}”.', params))
    if (!rows.some(({ arity }) => args.length >= arity[0] && args.length <= arity[1]))
      throw wrongArgumentCount(name, args.length)
    const receiver: Evaluate = of === null ? () => null : this.tree(of, context)
    const bound = [...context.bound, ...rows.flatMap((row) => ('binds' in row ? row.binds : []))]
    const compiled = args.map((arg, at) =>
      this.tree(arg, at === 0 ? { ...context, bound: [...new Set(bound)] } : context),
    )
    const general = overloads.get('global') ?? overloads.get('any')
    return (scope) => {
      const self = receiver(scope)
      const row = general ?? overloads.get(typeOf(self))
      if (row !== undefined) return apply(row, self, compiled, scope)
      const other = self === null ? null : standIn(self, overloads, scope)
      if (other === null) return null
      const fallback = other === undefined ? undefined : overloads.get(typeOf(other))
      if (fallback === undefined) throw wrongType([...overloads.keys()].join('/'), typeOf(self))
      return apply(fallback, other ?? null, compiled, scope)
    }
  }
}

export function wrongArgumentCount(name: string, count: number): Fault {
  return syntaxFault(
    message(
      'view.arguments',
      '“{name}” can’t be called with {count, plural, one {# argument} other {# arguments}}.',
      { name: shorten(name), count },
    ),
  )
}

function apply(row: Row<Value>, self: Value, args: readonly Evaluate[], scope: Scope): Value {
  const { budget } = scope
  if (!row.paysForSelf) budget.read(self)
  if ('lazy' in row) return budget.payFor(row.lazy(self, args, scope))
  const values = args.map((arg) => budget.read(arg(scope)))
  return budget.payFor(row.run(self, values, scope))
}

/** A formula runs once for a row, however many others use it. */
function memoizePerRow(name: string, evaluate: Evaluate): Evaluate {
  return (scope) => {
    let result = scope.formulas.get(name)
    if (result === undefined) {
      result = attempt(() => evaluate(scope))
      scope.formulas.set(name, result)
    }
    if (result instanceof Fault) throw result
    return result
  }
}

function property(written: string): Evaluate {
  const name = intern(written)
  return ({ file }) => (file === null ? null : (entryOf(file.properties, name) ?? null))
}

function fileField(name: string): Evaluate {
  const read = fileFields.get(name.toLowerCase())
  return ({ file, vault }) => (file === null || read === undefined ? null : read(file, vault))
}

function compileName(name: string, bound: readonly string[]): Evaluate {
  switch (bound.includes(name) ? `bound ${name}` : name) {
    case 'bound value':
      return (scope) => scope.value
    case 'bound index':
      return (scope) => scope.index
    case 'bound acc':
      return (scope) => scope.acc
    case 'bound values':
      return (scope) => scope.values
    case subjectName:
      return (scope) => scope.subject
    case 'this':
      return (scope) => scope.self
    case 'file':
      return (scope) => scope.file
    case 'note':
      return (scope) => scope.file?.properties ?? null
    default:
      return property(name)
  }
}

export function negate(value: Value): Value {
  if (value === null) return null
  if (typeof value === 'number') return 0 - value
  if (is(value, 'duration')) return scaleDuration(value, -1)
  throw wrongType('number', typeOf(value))
}

function binary(operator: Of<'binary'>['operator'], left: Evaluate, right: Evaluate): Evaluate {
  const both =
    (combine: (a: Value, b: Value, scope: Scope) => Value): Evaluate =>
    (scope) =>
      combine(scope.budget.read(left(scope)), scope.budget.read(right(scope)), scope)
  switch (operator) {
    case '||':
      return (scope) => isTruthy(left(scope)) || isTruthy(right(scope))
    case '&&':
      return (scope) => isTruthy(left(scope)) && isTruthy(right(scope))
    case '==':
      return both((a, b, { vault }) => areEqual(vault, a, b))
    case '!=':
      return both((a, b, { vault }) => !areEqual(vault, a, b))
    case '<':
      return both((a, b) => compare(a, b) < 0)
    case '<=':
      return both((a, b) => compare(a, b) <= 0)
    case '>':
      return both((a, b) => compare(a, b) > 0)
    case '>=':
      return both((a, b) => compare(a, b) >= 0)
    default:
      return both((a, b, { budget }) => budget.payFor(calculate(operator, a, b)))
  }
}
