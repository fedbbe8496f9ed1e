/** Reads YAML with the `yaml` package. */
import { isAlias, isMap, isScalar, type Pair, type ParsedNode, parseDocument } from 'yaml'
import { fail, type Outcome, ok } from '../../basics/outcome.ts'
import type { Span } from '../span.ts'
import { isTooDeep } from './depth.ts'
import {
  type Field,
  fieldOf,
  listOf,
  plainScalar,
  trimmedEnd,
  type YamlScalar,
  type YamlValue,
} from './values.ts'

export interface YamlProblem {
  readonly kind: 'syntax' | 'repeated-name' | 'no-break-space' | 'too-deep' | 'no-names'
  readonly at: number
}

/** How many values the aliases of one text may repeat. Without a limit, a few lines can stand for billions. */
export const repeatedValuesMax = 10_000

/** Offsets are those of `source`. */
export function parseYaml(source: string, { from, to }: Span): Outcome<YamlValue, YamlProblem> {
  const text = source.slice(from, to)
  if (isTooDeep(text)) return fail({ kind: 'too-deep', at: from })
  // The library would take a byte order mark at the start for no part of a name.
  const { contents, errors } = parseDocument(`---\n${text}`, {
    logLevel: 'silent',
    prettyErrors: false,
  })
  const offset = from - '---\n'.length
  const [error] = errors
  if (error !== undefined) {
    const kind = error.code === 'DUPLICATE_KEY' ? 'repeated-name' : 'syntax'
    return fail({ kind, at: offset + error.pos[0] })
  }
  const converter = new Converter(source, offset)
  const value = converter.convert(contents, from)
  return converter.problem === null ? ok(value) : fail(converter.problem)
}

const styles: Readonly<Record<string, YamlScalar['style']>> = {
  PLAIN: 'plain',
  QUOTE_SINGLE: 'single',
  QUOTE_DOUBLE: 'double',
}

class Converter {
  problem: YamlProblem | null = null
  readonly #source: string
  readonly #offset: number
  /** An anchor is listed once its value is complete, so a value cannot contain itself. */
  readonly #anchors = new Map<string, { readonly value: YamlValue; readonly size: number }>()
  #size = 0
  #repeated = 0

  constructor(source: string, offset: number) {
    this.#source = source
    this.#offset = offset
  }

  /** A missing node is an empty value at `at`. */
  convert(node: ParsedNode | null, at: number): YamlValue {
    if (node === null) return plainScalar('', at)
    const from = this.#offset + node.range[0]
    const span = { from, to: trimmedEnd(this.#source, from, this.#offset + node.range[1]) }
    if (isAlias(node)) return this.#repeat(node.source, span)
    const sizeBefore = this.#size++
    if (node.anchor !== undefined) this.#anchors.delete(node.anchor)
    const value = this.#convertUnmarked(node, span)
    if (node.anchor === undefined) return node.tag === undefined ? value : { ...value, mark: 'tag' }
    this.#anchors.set(node.anchor, { value, size: this.#size - sizeBefore })
    return { ...value, mark: 'anchor' }
  }

  #repeat(name: string, span: Span): YamlValue {
    const anchor = this.#anchors.get(name)
    this.#size += anchor?.size ?? 0
    this.#repeated += anchor?.size ?? 0
    if (anchor !== undefined && this.#repeated <= repeatedValuesMax)
      return { ...anchor.value, ...span, mark: 'alias' }
    this.problem ??= { kind: anchor === undefined ? 'syntax' : 'too-deep', at: span.from }
    return plainScalar('', span.from)
  }

  #convertUnmarked(
    node: Exclude<ParsedNode, { source: string; resolve: unknown }>,
    span: Span,
  ): YamlValue {
    if (isScalar(node)) {
      const text = node.source
      const isSimple = node.value === null || /^(?:string|number|boolean)$/.test(typeof node.value)
      const value = isSimple ? (node.value as YamlScalar['value']) : text
      const style = styles[node.type ?? 'PLAIN'] ?? 'block'
      return { kind: 'scalar', style, text, value, ...span, mark: null }
    }
    const isFlow = node.flow === true
    if (isMap(node)) {
      const fields = node.items.map((pair) => this.#field(pair, isFlow, span.from))
      const to = isFlow ? span.to : (fields.at(-1)?.value.to ?? span.to)
      return { kind: 'map', fields, from: span.from, to, mark: null }
    }
    const items = (node.items as readonly (ParsedNode | ParsedPair)[]).map((item): YamlValue => {
      if (!('key' in item)) return this.convert(item, span.from)
      // The items of `!!omap` and `!!pairs`.
      return { kind: 'map', fields: [this.#field(item, true, span.from)], ...span, mark: null }
    })
    const to = isFlow ? span.to : (items.at(-1)?.to ?? span.to)
    return listOf(items, isFlow, { from: span.from, to })
  }

  #field(pair: ParsedPair, isFlow: boolean, at: number): Field {
    const key = this.convert(pair.key, at)
    const name = key.kind === 'scalar' ? key.text : this.#source.slice(key.from, key.to)
    const gap = /^[ \t]*:/.exec(this.#source.slice(key.to, key.to + 100))?.[0]
    const colon = isFlow || gap === undefined ? null : key.to + gap.length
    const value = this.convert(pair.value, key.to)
    const isMissing = colon !== null && value.from === value.to && value.mark === null
    const nameSpan = { from: key.from, to: key.to }
    return fieldOf(name, nameSpan, colon, isMissing ? plainScalar('', colon) : value)
  }
}

type ParsedPair = Pair<ParsedNode, ParsedNode | null>
