/** Parses Dataview's expressions into the tree that view specs use. Each `at` is an offset in the whole query. */
import { expressionDepthMax } from '../../../../src-shared/views/limits.ts'
import { type Expression, type Operator, tooDeep } from '../expression.ts'
import { keyword, name, type Scanner, unsupportedFault } from './scanner.ts'
import { isDateLiteral, readDuration } from './time.ts'

/** The name of the call that stands for a link in double brackets. No function can have it. */
export const linkLiteral = '[[]]'
/** The same for a lambda. Its arguments are the parameter's name and the body. */
export const lambdaCall = '=>'
export const wikiLink = /!?\[\[[^[\]\n]*\]\]/y

export const reserved = keyword('FROM|WHERE|LIMIT|GROUP BY|FLATTEN')
export const logical = new RegExp(`${keyword('AND|OR').source}|&|\\|`, 'iuy')
const constant = keyword('true|false|null')

/** From the loosest to the tightest. All group from the left. */
const levels = [logical, /[<>!]=|[<>=]/y, /[+-]/y, /[*/%]/y]

const operators: Readonly<Record<string, Operator>> = {
  and: '&&',
  '&': '&&',
  or: '||',
  '|': '||',
  '=': '==',
}

/** `operand`, or several with one of these signs between them. */
export function chain(scanner: Scanner, signs: RegExp, operand: () => Expression): Expression {
  let left = operand()
  for (let sign = scanner.take(signs); sign !== null; sign = scanner.take(signs)) {
    const operator = operators[sign[0].toLowerCase()] ?? (sign[0] as Operator)
    left = { kind: 'binary', operator, left, right: operand(), at: sign.index }
  }
  return left
}

export function callWithText(name: string, value: string, at: number): Expression {
  return { kind: 'call', of: null, name, args: [{ kind: 'literal', value, at }], at }
}

export function parseExpression(scanner: Scanner, depth = 1, level = 0): Expression {
  const signs = levels[level]
  if (signs === undefined) return operand(scanner, depth)
  return chain(scanner, signs, () => parseExpression(scanner, depth, level + 1))
}

function operand(scanner: Scanner, depth: number): Expression {
  const { at } = scanner
  if (depth > expressionDepthMax) throw tooDeep(at)
  const sign = scanner.peek(wikiLink) === null ? scanner.take(/[!-]/y) : null
  if (sign !== null)
    return { kind: 'unary', operator: sign[0] as '!' | '-', of: operand(scanner, depth + 1), at }
  let of = atom(scanner, depth)
  while (scanner.isAdjacent) {
    if (scanner.take(/\./y) !== null) {
      const field = scanner.expect(name)
      of = { kind: 'field', of, name: field[0], at: field.index }
    } else if (scanner.take(/\[/y) !== null) {
      const index = parseExpression(scanner, depth + 1)
      scanner.expect(/\]/y)
      of =
        index.kind === 'literal' && typeof index.value === 'string'
          ? { kind: 'field', of, name: index.value, at: index.at }
          : { kind: 'index', of, index, at: index.at }
    } else break
  }
  return of
}

const lambdaHead = new RegExp(String.raw`\(\s*(${name.source})\s*\)\s*=>`, 'uy')

function atom(scanner: Scanner, depth: number): Expression {
  const { at } = scanner
  const link = scanner.take(wikiLink)
  if (link !== null) return callWithText(linkLiteral, link[0], at)
  const parameter = scanner.take(lambdaHead)?.[1]
  if (parameter !== undefined) {
    const body = parseExpression(scanner, depth + 1)
    const args: Expression[] = [{ kind: 'name', name: parameter, at }, body]
    return { kind: 'call', of: null, name: lambdaCall, args, at }
  }
  if (scanner.peek(/\{(?!\{)/y) !== null) throw unsupportedFault('{key: value}', at)
  if (scanner.take(/\[/y) !== null) return { kind: 'list', items: items(scanner, /\]/y, depth), at }
  if (scanner.take(/\(/y) !== null) {
    const inner = parseExpression(scanner, depth + 1)
    scanner.expect(/\)/y)
    return inner
  }
  const text = scanner.takeQuoted()
  if (text !== null) return { kind: 'literal', value: text, at }
  const number = scanner.take(/\d+(?:\.\d+)?/y)
  if (number !== null) return { kind: 'literal', value: Number(number[0]), at }
  const word = scanner.take(constant)?.[0].toLowerCase()
  if (word !== undefined)
    return { kind: 'literal', value: word === 'null' ? null : word === 'true', at }
  if (scanner.peek(reserved) !== null) throw scanner.unexpectedToken()
  return timeLiteral(scanner) ?? nameOrCall(scanner, depth)
}

const bareArgument = /(date|dur)\(([^()"]{1,200})\)/y

/** `date(2024-03-01)`, `date(today)` and `dur(2 days)` mean what they do with quotes. */
function timeLiteral(scanner: Scanner): Expression | null {
  const { at } = scanner
  const [, type, written = ''] = scanner.peek(bareArgument) ?? []
  const text = written.trim()
  const isLiteral = type === 'date' ? isDateLiteral(text) : readDuration(text) !== null
  if (type === undefined || !isLiteral) return null
  scanner.take(bareArgument)
  return callWithText(type, text, at)
}

function nameOrCall(scanner: Scanner, depth: number): Expression {
  const { 0: word, index: at } = scanner.expect(name)
  if (!scanner.isAdjacent || scanner.take(/\(/y) === null) return { kind: 'name', name: word, at }
  return { kind: 'call', of: null, name: word, args: items(scanner, /\)/y, depth), at }
}

function items(scanner: Scanner, closing: RegExp, depth: number): Expression[] {
  if (scanner.take(closing) !== null) return []
  const all = scanner.takeList(() => parseExpression(scanner, depth + 1))
  scanner.expect(closing)
  return all
}
