/** Parses an expression into a small tree. `at` is the offset that an error points to. */
import regex from '@jsep-plugin/regex'
import jsep from 'jsep'
import { fail, type Outcome, ok } from '../../../src-shared/basics/outcome.ts'
import type { Text } from '../../../src-shared/i18n/fields.ts'
import { message } from '../../../src-shared/i18n/message.ts'
import { attempt, Fault, overLimit, shorten } from '../../../src-shared/views/faults.ts'
import { expressionDepthMax, expressionLengthMax } from '../../../src-shared/views/limits.ts'

const operators = ['||', '&&', '==', '!=', '<', '<=', '>', '>=', '+', '-', '*', '/', '%'] as const
export type Operator = (typeof operators)[number]

export type Expression = { readonly at: number } & (
  | { readonly kind: 'literal'; readonly value: null | boolean | number | string }
  | { readonly kind: 'pattern'; readonly source: string; readonly flags: string }
  | { readonly kind: 'list'; readonly items: readonly Expression[] }
  /** Also `this`. */
  | { readonly kind: 'name'; readonly name: string }
  /** `a.b`, and `a["b"]`. */
  | { readonly kind: 'field'; readonly of: Expression; readonly name: string }
  | { readonly kind: 'index'; readonly of: Expression; readonly index: Expression }
  /** `of` null: a global function. */
  | {
      readonly kind: 'call'
      readonly of: Expression | null
      readonly name: string
      readonly args: readonly Expression[]
    }
  | { readonly kind: 'unary'; readonly operator: '!' | '-'; readonly of: Expression }
  | {
      readonly kind: 'binary'
      readonly operator: Operator
      readonly left: Expression
      readonly right: Expression
    }
)

type Node = jsep.CoreExpression & { start?: number; nameAt?: number }

/** The class behind `jsep()`, which its typings leave out. */
interface Scanner {
  index: number
  parse(): Node
  gobbleSpaces(): void
  gobbleToken(): Node | false
  gobbleIdentifier(): Node
}
const { Jsep } = jsep as unknown as { Jsep: new (text: string) => Scanner }
jsep.plugins.register(regex)

/** Adds the places of nodes, and a limit to the recursion. */
class Parser extends Jsep {
  #depth = 0

  override gobbleToken(): Node | false {
    this.gobbleSpaces()
    const start = this.index
    if (++this.#depth > expressionDepthMax) throw tooDeep(start)
    const node = super.gobbleToken()
    this.#depth--
    return node && Object.assign(node, { start })
  }

  override gobbleIdentifier(): Node {
    const nameAt = this.index
    return Object.assign(super.gobbleIdentifier(), { nameAt })
  }
}

export function tooDeep(at: number | null): Fault {
  return overLimit('expressionDepthMax', expressionDepthMax, at)
}

export function parseExpression(text: string): Outcome<Expression, Fault> {
  if (text.length > expressionLengthMax) {
    return fail(overLimit('expressionLengthMax', expressionLengthMax, 0))
  }
  const tree = attempt(() => convert(text, scan(text), 1))
  return tree instanceof Fault ? fail(tree) : ok(tree)
}

function scan(text: string): Node {
  try {
    return new Parser(text).parse()
  } catch (error) {
    const { index, description } = error as { index?: number; description?: string }
    if (index === undefined || description === undefined) throw error
    const at = Math.min(index, text.length)
    if (/: Invalid property name[\w ]*$/.test(description))
      throw new Fault('written', unknownClass, at)
    if (/^Invalid (?:regular|flags)/.test(description))
      throw new Fault('written', invalidPattern, at)
    throw unexpectedTokenAt(text, at)
  }
}

export const invalidPattern: Text = message('view.invalid-pattern', 'This pattern isn’t valid.')

export const unknownClass: Text = message(
  'view.unicode-class',
  'This pattern has an unknown Unicode class. A script is written like {example}.',
  { example: '\\p{Script=Han}' },
)

export function unexpectedTokenAt(text: string, at: number): Fault {
  const [found] = /^(?:[\p{L}\p{N}_]+|[=!<>&|*?^]+|\S)/u.exec(text.slice(at).trimStart()) ?? []
  const cause =
    found === undefined
      ? message('view.unfinished', 'The expression is incomplete.')
      : message('view.unexpected', 'Unexpected “{found}”.', { found: shorten(found) })
  return new Fault('written', cause, at)
}

function startOf(node: Node): number {
  if (node.start !== undefined) return node.start
  const first = node.left ?? node.object ?? node.callee ?? node.test
  return first === undefined ? (node.nameAt ?? 0) : startOf(first as Node)
}

function convert(text: string, node: Node, depth: number): Expression {
  const at = node.nameAt ?? node.start ?? 0
  if (depth > expressionDepthMax) throw tooDeep(at)
  const inner = (child: jsep.Expression | null): Expression => {
    if (!child) throw unexpectedTokenAt(text, Math.max(0, text.indexOf(',', at)))
    return convert(text, child as Node, depth + 1)
  }
  switch (node.type) {
    case 'Literal':
      return node.value instanceof RegExp
        ? { kind: 'pattern', source: node.value.source, flags: node.value.flags, at }
        : { kind: 'literal', value: node.value, at }
    case 'ArrayExpression':
      return { kind: 'list', items: node.elements.map(inner), at }
    case 'Identifier':
      return { kind: 'name', name: node.name, at }
    case 'ThisExpression':
      return { kind: 'name', name: 'this', at }
    case 'MemberExpression': {
      const of = inner(node.object)
      const index = inner(node.property)
      if (!node.computed && index.kind === 'name')
        return { kind: 'field', of, name: index.name, at: index.at }
      return index.kind === 'literal' && typeof index.value === 'string'
        ? { kind: 'field', of, name: index.value, at: index.at }
        : { kind: 'index', of, index, at: index.at }
    }
    case 'CallExpression': {
      const callee = convert(text, node.callee as Node, depth + 1)
      if (callee.kind !== 'name' && callee.kind !== 'field')
        throw unexpectedTokenAt(text, Math.max(0, text.indexOf('(', callee.at + 1)))
      const of = callee.kind === 'field' ? callee.of : null
      return { kind: 'call', of, name: callee.name, args: node.arguments.map(inner), at: callee.at }
    }
    case 'UnaryExpression':
      if (node.operator !== '!' && node.operator !== '-') throw unexpectedTokenAt(text, at)
      return { kind: 'unary', operator: node.operator, of: inner(node.argument), at }
    case 'BinaryExpression': {
      const left = inner(node.left)
      const right = inner(node.right)
      const sign = Math.max(0, text.lastIndexOf(node.operator, startOf(node.right as Node) - 1))
      const operator = operators.find((each) => each === node.operator)
      if (operator === undefined) throw unexpectedTokenAt(text, sign)
      return { kind: 'binary', operator, left, right, at: sign }
    }
    case 'ConditionalExpression':
      throw unexpectedTokenAt(
        text,
        Math.max(0, text.lastIndexOf('?', startOf(node.consequent as Node))),
      )
    case 'Compound':
    case 'SequenceExpression': {
      const second = (node.type === 'Compound' ? node.body : node.expressions)[1]
      throw unexpectedTokenAt(text, second === undefined ? text.length : startOf(second as Node))
    }
  }
}
