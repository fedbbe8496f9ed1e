/** Reads a view spec's YAML. It is lenient: what is wrong in one view, filter or formula shows only where that is used. */
import { isAlias, isMap, isScalar, isSeq, type ParsedNode, parseDocument } from 'yaml'
import { fail, type Outcome, ok } from '../basics/outcome.ts'
import { message } from '../i18n/message.ts'
import { baseLengthMax, type Layout, type ViewOptions } from '../ipc/views.ts'
import { isNestedDeeper } from '../markdown/yaml/depth.ts'
import { withoutLoneCr } from '../markdown/yaml/values.ts'
import { attempt, Fault, overLimit, type Source } from './faults.ts'
import { basePartsMax, yamlDepthMax } from './limits.ts'

export type Filter =
  | { readonly kind: 'expression'; readonly source: Source }
  /** `not`: none of them. */
  | { readonly kind: 'and' | 'or' | 'not'; readonly filters: readonly Filter[] }
  | { readonly kind: 'invalid'; readonly fault: Fault }

export interface ColumnName {
  /** As it is written, and with its prefix. */
  readonly key: string
  readonly id: string
  /** In the view spec. */
  readonly offset: number
}

interface Sort extends ColumnName {
  readonly isDescending: boolean
}

export interface View {
  readonly name: string
  /** Embeds that still use one of these show the view. */
  readonly formerNames: readonly string[]
  readonly type: string
  readonly layout: Layout
  readonly offset: number
  readonly filter: Filter | null
  readonly columns: readonly ColumnName[]
  readonly sort: readonly Sort[]
  readonly groupBy: Sort | null
  /** Of a calendar: the start, and the end if it has one. Otherwise none. */
  readonly dates: readonly ColumnName[]
  readonly limit: number | null
  /** By the column's id. */
  readonly summaries: ReadonlyMap<string, Source>
  readonly widths: ReadonlyMap<string, number | null>
  readonly options: ViewOptions
}

export interface ViewSpec {
  readonly filter: Filter | null
  readonly formulas: ReadonlyMap<string, Source>
  /** By the column's id. */
  readonly titles: ReadonlyMap<string, string>
  readonly summaries: ReadonlyMap<string, Source>
  /** Never empty. */
  readonly views: readonly View[]
}

export function columnId(key: string): string {
  return /^(?:note|file|formula)\./.test(key) ? key : `note.${key}`
}

const keyName = String.raw`[\p{L}\p{N}_.]{1,200}(?:[ -][\p{L}\p{N}_.]{1,200}){0,20}`
const oddSpace = String.raw`[\u00a0\u2000-\u200a\u202f]`
/** YAML that was copied from a web page may have one in its indentation or around a colon, where it would become part of a name or a value. */
const noBreakSpace = new RegExp(
  String.raw`^\ufeff?[ -]*(?:(?:${keyName}: {0,80})?${oddSpace}|${keyName} ?${oddSpace}(?=\s{0,80}:))`,
  'mu',
)

export function readViewSpec(source: string): Outcome<ViewSpec, Fault> {
  const text = withoutLoneCr(source)
  if (text.length > baseLengthMax) return fail(overLimit('baseLengthMax', baseLengthMax, 0))
  if (isNestedDeeper(text, yamlDepthMax)) return fail(overLimit('yamlDepthMax', yamlDepthMax, 0))
  const odd = noBreakSpace.exec(text)
  if (odd !== null) {
    const cause = message('view.no-break-space', 'Replace this no-break space with a plain one.')
    return fail(new Fault('written', cause, odd.index + odd[0].length - 1))
  }
  const spec = attempt(() => new Reader(text).spec())
  return spec instanceof Fault ? fail(spec) : ok(spec)
}

type Node = ParsedNode | null | undefined
type Entries = ReadonlyMap<string, Node>

const needsQuotes = message('view.needs-quotes', 'An expression that starts with “!” needs quotes.')

class Reader {
  readonly #text: string
  readonly #document: ReturnType<typeof parseDocument<ParsedNode>>
  /** Aliases can repeat a part endlessly, so parts are counted as they are read. */
  #parts = 0

  constructor(text: string) {
    this.#text = text
    const options = { schema: 'failsafe', uniqueKeys: false, prettyErrors: false } as const
    this.#document = parseDocument<ParsedNode>(text, { ...options, logLevel: 'silent' })
  }

  spec(): ViewSpec {
    const { errors, contents } = this.#document
    const [error] = errors
    if (error !== undefined) {
      const [at] = error.pos
      const line = this.#text.slice(this.#text.lastIndexOf('\n', at) + 1).split('\n', 1)[0] ?? ''
      const cause = message(
        'view.yaml',
        'This isn’t valid YAML. Check the indentation and the quotes ({cause}).',
        {
          cause: error.message,
        },
      )
      throw new Fault('written', /^\s*(?:-|[^:]*:) +!/.test(line) ? needsQuotes : cause, at)
    }
    const top = this.#entries(contents)
    const listed = top.get('views')
    for (const [node, isFit] of [
      [contents, isMap(contents)] as const,
      [listed, isSeq(listed)] as const,
    ]) {
      if (isFit || isBlank(node)) continue
      const cause = message(
        'view.no-base',
        'Expected keys such as “filters”, and a list under “views”.',
      )
      throw new Fault('written', cause, node?.range[0] ?? 0)
    }
    const views = this.#items(listed).map((view) => this.#view(view))
    const titles = [...this.#entries(top.get('display')), ...this.#entries(top.get('properties'))]
    return {
      filter: this.#filter(top.get('filters'), 0),
      formulas: this.#sources(top.get('formulas'), (name) => name),
      summaries: this.#sources(top.get('summaries'), (name) => name),
      titles: new Map(
        titles.map(([key, node]) => [
          columnId(key),
          textOf(node) || textOf(this.#entries(node).get('displayName')),
        ]),
      ),
      views: views.length > 0 ? views : [this.#view(null)],
    }
  }

  #resolve(node: unknown): Node {
    if (++this.#parts > basePartsMax) throw overLimit('basePartsMax', basePartsMax, 0)
    return (isAlias(node) ? node.resolve(this.#document) : node) as Node
  }

  /** Of two equal keys, the first counts. */
  #entries(node: Node): Entries {
    const pairs = isMap(node) ? node.items : []
    const entries = new Map<string, Node>()
    for (const { key, value } of pairs) {
      const resolved = this.#resolve(value)
      if (!entries.has(textOf(key))) entries.set(textOf(key), resolved)
    }
    return entries
  }

  /** One value counts as a list of one. */
  #items(node: Node): readonly Node[] {
    if (isBlank(node)) return []
    return isSeq(node) ? node.items.map((item) => this.#resolve(item)) : [node]
  }

  #source(node: Node): Source {
    const [from = 0, to = 0] = node?.range ?? []
    // YAML takes `!done` for a tag, and `[1, 2]` for a list of its own.
    const isAsWritten = !isScalar(node) || (node.tag !== undefined && !node.tag.startsWith('tag:'))
    const start = isAsWritten && node?.tag ? this.#text.lastIndexOf('!', from) : from
    const text = isAsWritten ? this.#text.slice(Math.max(0, start), to).trim() : textOf(node)
    const found = this.#text.slice(start, to).indexOf(text)
    return { text, offset: start + Math.max(0, found), isVerbatim: found >= 0 }
  }

  #sources(node: Node, keyOf: (name: string) => string): ReadonlyMap<string, Source> {
    return new Map(
      Array.from(this.#entries(node), ([name, each]) => [keyOf(name), this.#source(each)]),
    )
  }

  #filter(node: Node, depth: number): Filter | null {
    if (depth > yamlDepthMax) throw overLimit('yamlDepthMax', yamlDepthMax, 0)
    if (isBlank(node)) return null
    if (isScalar(node)) return { kind: 'expression', source: this.#source(node) }
    const group = (kind: 'and' | 'or' | 'not', list: Node): Filter => ({
      kind,
      filters: this.#items(list).flatMap((item) => this.#filter(item, depth + 1) ?? []),
    })
    if (isSeq(node)) return group('and', node)
    const groups = Array.from(this.#entries(node), ([key, list]): Filter => {
      if (key === 'and' || key === 'or' || key === 'not') return group(key, list)
      const cause = message(
        'view.filter',
        'Expected “and”, “or” or “not”. An expression with “: ” in it needs quotes.',
      )
      return { kind: 'invalid', fault: new Fault('written', cause, node?.range[0] ?? 0) }
    })
    return groups.length === 1 ? (groups[0] ?? null) : { kind: 'and', filters: groups }
  }

  #sort(node: Node): Sort | null {
    const entries = this.#entries(node)
    const named = entries.get('property') ?? entries.get('column') ?? node
    const isDescending = textOf(entries.get('direction')).toUpperCase() === 'DESC'
    return textOf(named) === '' ? null : { ...columnName(named), isDescending }
  }

  #view(node: Node): View {
    const entries = this.#entries(node)
    const type = textOf(entries.get('type')) || 'table'
    const layout = layoutOf(type)
    const offset = node?.range[0] ?? 0
    const order = this.#items(entries.get('order')).filter((each) => textOf(each) !== '')
    const showsOnlyPictures = layout === 'cards' && entries.has('order') && entries.has('image')
    const fallback = showsOnlyPictures ? [] : [{ key: 'file.name', id: 'file.name', offset }]
    const limit = Math.floor(numberOf(entries.get('limit')) ?? 0)
    const sizes = Array.from(this.#entries(entries.get('columnSize')))
    return {
      name: textOf(entries.get('name')) || type.charAt(0).toUpperCase() + type.slice(1),
      formerNames: this.#items(entries.get('formerNames')).map(textOf),
      type,
      layout,
      offset,
      filter: this.#filter(entries.get('filters'), 0),
      columns: order.length > 0 ? order.map(columnName) : fallback,
      sort: this.#items(entries.get('sort')).flatMap((each) => this.#sort(each) ?? []),
      groupBy: this.#sort(entries.get('groupBy')),
      dates: layout === 'calendar' ? datesOf(entries, offset) : [],
      limit: limit > 0 ? limit : null,
      summaries: this.#sources(entries.get('summaries'), columnId),
      widths: new Map(sizes.map(([key, size]) => [columnId(key), within(size, 24, 2_000)])),
      options: {
        ...optionsOf(entries),
        groupOrder: this.#items(entries.get('groupOrder')).map((value) =>
          this.#items(value).map(textOf).filter(Boolean),
        ),
      },
    }
  }
}

/** Obsidian's plugin TaskNotes has a calendar of the same kind. */
export function layoutOf(type: string): Layout {
  if (type === 'tasknotesMiniCalendar') return 'calendar'
  return oneOf(type, ['table', 'cards', 'list', 'board', 'calendar'])
}

/** `dateProperty` is that plugin's name for the start. */
function datesOf(entries: Entries, offset: number): readonly ColumnName[] {
  const firstOf = (...keys: string[]) =>
    keys.map((key) => entries.get(key)).find((node) => textOf(node) !== '')
  const given = firstOf('startDate', 'dateProperty')
  const end = firstOf('endDate')
  const start = given ? columnName(given) : { key: 'date', id: 'note.date', offset }
  return end && columnName(end).id !== start.id ? [start, columnName(end)] : [start]
}

export function optionsOf(entries: Entries = new Map()): ViewOptions {
  const text = (key: string) => textOf(entries.get(key))
  return {
    rowHeight: oneOf(text('rowHeight'), ['short', 'medium', 'tall', 'extra']),
    image: text('image') === '' ? null : columnId(text('image')),
    imageFit: oneOf(text('imageFit'), ['cover', 'contain']),
    imageAspectRatio: within(entries.get('imageAspectRatio'), 0.1, 4) ?? 1,
    cardSize: within(entries.get('cardSize'), 50, 800) ?? 200,
    markers: oneOf(text('markers'), ['bullet', 'number', 'none']),
    indentProperties: text('indentProperties') === 'true',
    separator: text('separator').slice(0, 20) || ', ',
    groupOrder: [],
    handOrder: text('handOrder') || null,
  }
}

function columnName(node: Node): ColumnName {
  return { key: textOf(node), id: columnId(textOf(node)), offset: node?.range[0] ?? 0 }
}

function isBlank(node: Node): boolean {
  if (!isScalar(node)) return node === null || node === undefined
  return node.tag === undefined && textOf(node).trim() === ''
}

function textOf(node: Node): string {
  if (!isScalar(node)) return ''
  const text = String(node.value ?? '')
  return node.type === 'PLAIN' && (text === 'null' || text === '~') ? '' : text
}

function numberOf(node: Node): number | null {
  const number = Number(textOf(node) || Number.NaN)
  return Number.isFinite(number) ? number : null
}

function within(node: Node, least: number, most: number): number | null {
  const number = numberOf(node)
  return number === null ? null : Math.min(most, Math.max(least, number))
}

/** The first is the default. */
function oneOf<const T extends string>(text: string, choices: readonly [T, ...T[]]): T {
  return choices.find((choice) => choice === text) ?? choices[0]
}
