/** Parses a Dataview query. It throws a `Fault` with an offset in the query. */
import { message } from '../../../../src-shared/i18n/message.ts'
import { baseLengthMax } from '../../../../src-shared/ipc/views.ts'
import { Fault, overLimit } from '../../../../src-shared/views/faults.ts'
import {
  columnsMax,
  expressionDepthMax,
  expressionLengthMax,
  sortKeysMax,
} from '../../../../src-shared/views/limits.ts'
import { type Expression, tooDeep } from '../expression.ts'
import {
  callWithText,
  chain,
  linkLiteral,
  logical,
  parseExpression,
  reserved,
  wikiLink,
} from './parse-expression.ts'
import { keyword, name, Scanner, unsupportedFault } from './scanner.ts'

interface Named {
  /** What follows `AS`, or else the expression as it is written. */
  readonly name: string
  readonly expression: Expression
}

interface SortKey {
  readonly expression: Expression
  readonly isDescending: boolean
}

export type Clause =
  | { readonly kind: 'where' | 'limit'; readonly expression: Expression }
  | ({ readonly kind: 'flatten' | 'group' } & Named)
  | { readonly kind: 'sort'; readonly keys: readonly SortKey[] }

export interface Query {
  readonly type: 'table' | 'list' | 'task'
  /** The first column is the note, or the group's value. */
  readonly hasId: boolean
  readonly columns: readonly Named[]
  /** A text is a path. The calls are `tag`, `outgoing` and `linkLiteral`, each with one text. Null: all notes. */
  readonly from: Expression | null
  readonly clauses: readonly Clause[]
}

const words = {
  type: keyword('TABLE|LIST|TASK'),
  calendar: keyword('CALENDAR'),
  withoutId: keyword('WITHOUT ID'),
  from: keyword('FROM'),
  as: keyword('AS'),
  clause: keyword('WHERE|SORT|LIMIT|FLATTEN|GROUP BY'),
  direction: keyword('ASC|ASCENDING|DESC|DESCENDING'),
}

/** `sort` is also a function, and may be a field. */
const sortClause = new RegExp(
  String.raw`SORT\s+(?![\s,+*/%<>=]|$|${words.as.source}|${reserved.source})`,
  'iuy',
)

const noType = message('view.query-type', 'A query starts with TABLE, LIST or TASK.')

export function parseQuery(text: string): Query {
  if (text.length > baseLengthMax) throw overLimit('baseLengthMax', baseLengthMax, 0)
  const scanner = new Scanner(text)
  if (scanner.peek(words.calendar) !== null) throw unsupportedFault('CALENDAR', scanner.at)
  const type = scanner.take(words.type)?.[0].toLowerCase() as Query['type'] | undefined
  if (type === undefined) throw new Fault('written', noType, scanner.at)
  const isWithoutId = scanner.take(words.withoutId) !== null
  const columns = columnsOf(scanner, type)
  const from = scanner.take(words.from) && parseWithinLimit(scanner, () => source(scanner, 1))
  const clauses: Clause[] = []
  while (!scanner.isDone) clauses.push(clause(scanner))
  return { type, hasId: !isWithoutId || columns.length === 0, columns, from, clauses }
}

/** What follows the `=` of an inline query. */
export function parseInline(text: string): Expression {
  if (text.length > expressionLengthMax)
    throw overLimit('expressionLengthMax', expressionLengthMax, 0)
  const scanner = new Scanner(text)
  const expression = parseExpression(scanner)
  if (!scanner.isDone) throw scanner.unexpectedToken()
  return expression
}

function columnsOf(scanner: Scanner, type: Query['type']): readonly Named[] {
  const { at } = scanner
  if (type === 'task' || scanner.isDone || scanner.peek(reserved) || scanner.peek(sortClause))
    return []
  const columns =
    type === 'list' ? [parseNamed(scanner)] : scanner.takeList(() => parseNamed(scanner))
  if (columns.length > columnsMax) throw overLimit('columnsMax', columnsMax, at)
  return columns
}

function parseWithinLimit(scanner: Scanner, parse = () => parseExpression(scanner)): Expression {
  const { at } = scanner
  const expression = parse()
  if (scanner.end - at > expressionLengthMax)
    throw overLimit('expressionLengthMax', expressionLengthMax, at)
  return expression
}

function parseNamed(scanner: Scanner): Named {
  const { at } = scanner
  const expression = parseWithinLimit(scanner)
  const lines = scanner.text.slice(at, scanner.end).split(/[\r\n]+/)
  if (scanner.take(words.as) === null)
    return { name: lines.map((line) => line.trim()).join(' '), expression }
  return { name: scanner.takeQuoted() ?? scanner.expect(name)[0], expression }
}

function clause(scanner: Scanner): Clause {
  const { 0: written, index: at } = scanner.expect(words.clause)
  const kind = written.toLowerCase().replace(/\s+by/, '') as Clause['kind']
  if (kind === 'where' || kind === 'limit') return { kind, expression: parseWithinLimit(scanner) }
  if (kind !== 'sort') return { kind, ...parseNamed(scanner) }
  const keys = scanner.takeList(() => ({
    expression: parseWithinLimit(scanner),
    isDescending: /^d/i.test(scanner.take(words.direction)?.[0] ?? ''),
  }))
  if (keys.length > sortKeysMax) throw overLimit('sortKeysMax', sortKeysMax, at)
  return { kind, keys }
}

export const tag = /#((?:[\p{L}\p{M}\p{N}_/-]|\u200d|[^\0-\x7f\s\p{P}])+)/uy

function source(scanner: Scanner, depth: number): Expression {
  return chain(scanner, logical, () => singleSource(scanner, depth))
}

function singleSource(scanner: Scanner, depth: number): Expression {
  const { at } = scanner
  if (depth > expressionDepthMax) throw tooDeep(at)
  if (scanner.take(/[!-]/y) !== null)
    return { kind: 'unary', operator: '!', of: singleSource(scanner, depth + 1), at }
  const expectClosing = (inner: Expression): Expression => scanner.expect(/\)/y) && inner
  if (scanner.take(/\(/y) !== null) return expectClosing(source(scanner, depth + 1))
  if (scanner.take(/outgoing\s*\(/iy) !== null)
    return expectClosing(callWithText('outgoing', scanner.expect(wikiLink)[0], at))
  if (scanner.peek(/csv\(/iy) !== null) throw unsupportedFault('csv()', at)
  const link = scanner.take(wikiLink)
  if (link !== null) return callWithText(linkLiteral, link[0], at)
  const path = scanner.takeQuoted()
  if (path !== null) return { kind: 'literal', value: path, at }
  return callWithText('tag', scanner.expect(tag)[1] ?? '', at)
}
