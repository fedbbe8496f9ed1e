/** Finds the queries of a note, and the places where they name a tag, a notebook or a note. */
import type { Edit } from '../../../src-shared/markdown/edits.ts'
import { inlineQueryOf, mayHaveInlineQuery } from '../../../src-shared/markdown/inline-query.ts'
import { type Parse, parseMarkdown } from '../../../src-shared/markdown/parse.ts'
import type { Span } from '../../../src-shared/markdown/span.ts'
import { eachNode } from '../../../src-shared/markdown/syntax-nodes.ts'
import { spansInFence, viewFencesIn } from '../../../src-shared/markdown/view-fences.ts'
import { attempt, Fault } from '../../../src-shared/views/faults.ts'
import { linkLiteral } from './dataview/parse-expression.ts'
import { parseInline, parseQuery } from './dataview/parse-query.ts'
import { Scanner } from './dataview/scanner.ts'
import type { Expression } from './expression.ts'
import { readCondition } from './tasks/conditions.ts'
import { instructionsIn, linesOf, textLine } from './tasks/lines.ts'

export interface Query {
  readonly language: 'dataview' | 'tasks' | 'inline'
  readonly source: string
}

interface PlacedQuery extends Query {
  /** Where the note has this part of the source. */
  spanOf(part: Span): Span
}

interface Use {
  /** What the text is compared with. `source`: a path after `FROM`. */
  readonly field: 'tag' | 'link' | 'source' | 'name' | 'filename' | 'path' | 'folder' | 'root'
  /** `part` ignores case, and the others do not. */
  readonly test: 'whole' | 'part' | 'exact-part' | 'start' | 'end' | 'pattern'
}

/** The span is that of the text in the query's source, without quotes. It is empty if the text goes over several lines. */
export interface QueryName extends Use, Span {
  readonly text: string
  readonly isQuoted?: true
}

export function* eachQuery(note: string, parse: Parse = parseMarkdown): Generator<PlacedQuery> {
  for (const fence of viewFencesIn(note)) {
    const { language, yaml: source } = fence
    if (language !== 'base') yield { language, source, spanOf: spansInFence(note, fence) }
  }
  if (!mayHaveInlineQuery(note)) return
  for (const { node } of eachNode(parse(note), ({ name }) => name === 'InlineCode')) {
    const source = inlineQueryOf(node, (from, to) => note.slice(from, to))
    if (source === null) continue
    // In a table, the note has a backslash before each bar.
    const spanOf = ({ from, to }: Span): Span => {
      const at = note.indexOf(source.slice(from, to), node.from + '`='.length + from)
      return { from: at, to: at + to - from }
    }
    yield { language: 'inline', source, spanOf }
  }
}

/** The edits after which each query has the names of the source that `change` gives for it. */
export function queryEdits(note: string, change: (query: Query) => string): readonly Edit[] {
  return [...eachQuery(note)].flatMap((query) => {
    const source = change(query)
    const after = source === query.source ? [] : namesInQuery({ ...query, source })
    const before = after.length === 0 ? [] : namesInQuery(query)
    return before.flatMap((name, at) => {
      const { from, to, text } = after[at] ?? name
      return text === name.text ? [] : { ...query.spanOf(name), insert: source.slice(from, to) }
    })
  })
}

/** In the order of the source. None if the query cannot be read. */
export function namesInQuery({ language, source }: Query): readonly QueryName[] {
  const names = attempt(() => {
    if (language === 'tasks') return namesInTasks(source)
    if (language === 'inline') return namesIn(source, parseInline(source), null)
    const { columns, from, clauses } = parseQuery(source)
    const parts = [
      ...columns,
      ...clauses.flatMap<{ expression: Expression }>((each) => ('keys' in each ? each.keys : each)),
    ]
    return [
      ...(from === null ? [] : namesIn(source, from, { field: 'source', test: 'whole' })),
      ...parts.flatMap(({ expression }) => namesIn(source, expression, null)),
    ]
  })
  return names instanceof Fault ? [] : names.toSorted((a, b) => a.from - b.from)
}

const taskFields = ['tag', 'filename', 'path', 'folder', 'root'] as const

function namesInTasks(source: string): readonly QueryName[] {
  return textFiltersIn(source).flatMap(({ subject, ...filter }) => {
    const isTag = subject === 'tags' || (subject === 'description' && filter.text.startsWith('#'))
    const field = isTag ? 'tag' : taskFields.find((each) => each === subject)
    return field ? { field, ...filter } : []
  })
}

interface TextFilter extends Pick<QueryName, 'test' | 'text' | 'from' | 'to'> {
  /** The filter's first word, in lower case. */
  readonly subject: string
}

/** The filters of a `tasks` query that look for a text or a pattern. */
export function textFiltersIn(source: string): readonly TextFilter[] {
  const filters: TextFilter[] = []
  for (const line of linesOf(source, null)) {
    let end = line.offset
    const collect = (filter: string) => {
      const [, word = '', verb = '', text = ''] = textLine.exec(filter) ?? []
      const subject = word.toLowerCase()
      const at = source.indexOf(filter, end)
      const isWhole = at >= 0 && at < line.offset + line.text.length
      if (isWhole) end = at + filter.length
      const test = /^regex/i.test(verb) ? 'pattern' : 'part'
      filters.push({ subject, test, text, from: isWhole ? end - text.length : end, to: end })
      return () => true
    }
    // Placeholders need the note, and stay as they are written.
    const filled = attempt(() => instructionsIn(line.text, null))
    for (const each of filled instanceof Fault ? [line.text] : filled)
      attempt(() => readCondition(each, collect, () => undefined))
  }
  return filters
}

const testsOfFunctions: ReadonlyMap<string, Use['test']> = new Map([
  ['econtains', 'exact-part'],
  ['contains', 'exact-part'],
  ['startswith', 'start'],
  ['endswith', 'end'],
  ['icontains', 'part'],
])

/** `use`: what a text in this place would name. */
function namesIn(source: string, node: Expression, use: Use | null): readonly QueryName[] {
  const within = (inner: Expression, innerUse: Use | null) => namesIn(source, inner, innerUse)
  const inSource = use?.field === 'source' ? use : null
  switch (node.kind) {
    case 'literal':
      return quotedName(source, node, use)
    case 'list':
      return node.items.flatMap((item) => within(item, use))
    case 'call':
      return namesInCall(source, node, inSource !== null)
    case 'binary': {
      const isEquality = node.operator === '==' || node.operator === '!='
      const beside = (other: Expression) => (isEquality ? comparisonWith(other, 'whole') : inSource)
      return [...within(node.left, beside(node.right)), ...within(node.right, beside(node.left))]
    }
    case 'index':
      return [...within(node.of, null), ...within(node.index, null)]
    case 'field':
    case 'unary':
      return within(node.of, inSource)
    default:
      return []
  }
}

function namesInCall(
  source: string,
  { name, args, at }: Extract<Expression, { kind: 'call' }>,
  isSource: boolean,
): readonly QueryName[] {
  const [first] = args
  const written = first?.kind === 'literal' ? String(first.value) : ''
  if (isSource && name === 'tag') {
    const text = `#${written}`
    return [{ field: 'tag', test: 'whole', text, from: at, to: at + text.length }]
  }
  if (isSource || name === linkLiteral) {
    const text = /\[\[([^#|\]]*)/.exec(written)?.[1]?.trim() ?? ''
    const from = source.indexOf(text, source.indexOf('[[', at))
    return text === '' ? [] : [{ field: 'link', test: 'whole', text, from, to: from + text.length }]
  }
  const test = testsOfFunctions.get(name)
  const sought = test && first ? comparisonWith(first, test) : null
  const isItem = name === 'econtains' && sought?.field === 'tag'
  const uses: readonly (Use | null)[] = [
    name === 'link' ? { field: 'link', test: 'whole' } : null,
    isItem ? { field: 'tag', test: 'whole' } : sought,
  ]
  return args.flatMap((each, position) => namesIn(source, each, uses[position] ?? null))
}

/** A text that begins with `#` counts as a tag wherever it stands. */
function quotedName(source: string, { at }: Expression, use: Use | null): readonly QueryName[] {
  const scanner = new Scanner(source.slice(at))
  const text = scanner.takeQuoted()
  const named =
    use ?? (text?.startsWith('#') ? ({ field: 'tag', test: 'exact-part' } as const) : null)
  if (text === null || named === null) return []
  return [{ ...named, text, from: at + 1, to: at + scanner.end - 1, isQuoted: true }]
}

/** Of a text that is compared with this expression. */
function comparisonWith(node: Expression, test: Use['test']): Use | null {
  if (node.kind !== 'name' && node.kind !== 'field') return null
  if (node.name === 'tags' || node.name === 'etags') return { field: 'tag', test }
  const isOfFile = node.kind === 'field' && 'name' in node.of && node.of.name === 'file'
  const field = (['name', 'path', 'folder'] as const).find((each) => each === node.name)
  return isOfFile && field ? { field, test } : null
}
