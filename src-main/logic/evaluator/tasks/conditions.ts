/** A line of filters in brackets or quotes, with NOT, XOR, AND and OR between them. */
import { expressionDepthMax } from '../../../../src-shared/views/limits.ts'
import { tooDeep } from '../expression.ts'
import type { Filter } from './filters.ts'
import { notUnderstood } from './lines.ts'

const closings: Readonly<Record<string, string>> = { '(': ')', '[': ']', '{': '}', '"': '"' }
const start = /^(?:NOT\s*)*([([{"])/

/** From the loosest to the tightest. */
const levels: readonly (readonly [string, (filters: readonly Filter[]) => Filter])[] = [
  ['OR', (filters) => (task) => filters.some((filter) => filter(task))],
  ['AND', (filters) => (task) => filters.every((filter) => filter(task))],
  ['XOR', (filters) => (task) => filters.filter((filter) => filter(task)).length % 2 === 1],
]

/** The line may also be a single filter. Filters are read from left to right. It throws a `Fault`. */
export function readCondition(
  line: string,
  readFilter: (text: string) => Filter,
  payForStep: () => void,
): Filter {
  const [, opening = ''] = start.exec(line) ?? []
  const closing = closings[opening]
  if (closing === undefined) return readFilter(line)
  let rest = line
  const take = (word: string): boolean => {
    if (!rest.startsWith(word)) return false
    rest = rest.slice(word.length).trimStart()
    return true
  }
  const combination = (depth: number, level = 0): Filter => {
    const [word, combine] = levels[level] ?? []
    if (word === undefined || combine === undefined) return operand(depth)
    const first = combination(depth, level + 1)
    const filters = [first]
    while (take(word)) filters.push(combination(depth, level + 1))
    return filters.length === 1 ? first : combine(filters)
  }
  const single = (): Filter => {
    const text = rest.slice(0, filterLength(rest, opening, closing)).trim()
    if (text === '') throw notUnderstood(line)
    take(text)
    return readFilter(text)
  }
  const operand = (depth: number): Filter => {
    if (depth > expressionDepthMax) throw tooDeep(0)
    if (take('NOT')) {
      const negated = operand(depth + 1)
      return (task) => {
        payForStep()
        return !negated(task)
      }
    }
    if (!take(opening)) throw notUnderstood(line)
    const inner = start.test(rest) ? combination(depth + 1) : single()
    if (!take(closing)) throw notUnderstood(line)
    return inner
  }
  const filter = combination(1)
  if (rest !== '') throw notUnderstood(rest)
  return filter
}

/** Up to the sign that closes the filter, which may itself have brackets in pairs or behind a backslash. 0: none does. */
function filterLength(text: string, opening: string, closing: string): number {
  let depth = 0
  for (let at = 0; at < text.length; at++) {
    if (text[at] === '\\') at++
    else if (text[at] === closing && depth-- === 0) return at
    else if (text[at] === opening) depth++
  }
  return 0
}
