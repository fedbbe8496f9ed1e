/** Splits YAML into the lines of its keys and items, and writes such lines back. */
import { isMap, isPair, isScalar, isSeq, type ParsedNode, parseDocument } from 'yaml'
import { isTooDeep } from '../../markdown/yaml/depth.ts'

/** A key with its value, or an item of a list. */
export interface Part {
  /** Null for an item. */
  readonly key: string | null
  /** The comments and blank lines above it. */
  readonly lead: readonly string[]
  readonly lines: readonly string[]
  /** The number of its first line in the fence. */
  readonly start: number
  readonly data: unknown
}

export interface Collection {
  /** Null for an empty value, which may become either. */
  readonly kind: 'map' | 'list' | null
  /** Null unless it is written as a block. */
  readonly indent: number | null
  /** The lines before the first part, and after the last. */
  readonly head: readonly string[]
  readonly tail: readonly string[]
  /** Always in block style. */
  readonly parts: readonly Part[]
}

/** The text before, between and after the items of `[a, b]`. */
interface Flow {
  readonly open: string
  readonly separator: string
  readonly close: string
}

/** A part whose value is a collection. */
export interface Opened extends Collection {
  /** The first line up to its colon or dash. */
  readonly marker: string
  /** What follows the colon on that line, if the value begins below. */
  readonly remark: string
  readonly flow: Flow | null
}

export const emptyCollection: Collection = {
  kind: null,
  indent: null,
  head: [],
  tail: [],
  parts: [],
}

/** Null for invalid YAML, which includes a repeated key. An empty document has no `node`. */
export function parseYaml(
  lines: readonly string[],
): { node: ParsedNode | null; data: unknown } | null {
  const text = `${lines.join('\n')}\n`
  if (isTooDeep(text)) return null
  const document = parseDocument(text, { logLevel: 'silent', prettyErrors: false })
  if (document.errors.length > 0) return null
  try {
    const data: unknown = document.toJS({ maxAliasCount: 0 })
    return { node: data === null ? null : document.contents, data }
  } catch {
    // An alias. Its meaning depends on other parts, so such YAML is not merged by key.
    return null
  }
}

export const indentOf = (line = ''): number => line.search(/[^ ]|$/)

export function shiftIndent(lines: readonly string[], by: number): readonly string[] {
  return lines.map((line) =>
    by > 0 && line !== '' ? ' '.repeat(by) + line : line.slice(Math.min(-by, indentOf(line))),
  )
}

/** Null unless the lines are a mapping or a list in block style, or hold nothing. */
export function readBlock(lines: readonly string[], start: number): Collection | null {
  const parsed = parseYaml(lines)
  if (parsed === null) return null
  const { node, data } = parsed
  if (node === null) return lines.every(isRemark) ? { ...emptyCollection, head: lines } : null
  if ((!isMap(node) && !isSeq(node)) || node.flow) return null
  const indent = indentOf(lines.find((line) => !isRemark(line)))
  const begins = (line: string) =>
    indentOf(line) === indent && !isRemark(line) && /^ *-(?:\s|$)/.test(line) === isSeq(node)
  const starts = lines.flatMap((line, at) => (begins(line) && !/^ *[\]}]/.test(line) ? at : []))
  const keys = keysOf(node)
  if (keys?.length !== starts.length) return null
  const isBetween = (line = '') =>
    isRemark(line) && (line.trim() === '' || indentOf(line) <= indent)
  let end = starts[0] ?? 0
  const parts = starts.map((from, at): Part => {
    const lead = lines.slice(end, from)
    for (end = starts[at + 1] ?? lines.length; isBetween(lines[end - 1]);) end--
    const key = keys[at] ?? null
    const own = lines.slice(from, end)
    return { key, lead, lines: own, start: start + from, data: childOf(data, key ?? at) }
  })
  const head = lines.slice(0, starts[0])
  const tail = lines.slice(end)
  return { kind: isMap(node) ? 'map' : 'list', indent, head, tail, parts }
}

/** A valid mapping without braces around it, or the marks of a document. The same array if `readBlock` reads it as it is. */
export function inBlockStyle(lines: readonly string[]): readonly string[] {
  if (readBlock(lines, 0) !== null) return lines
  const unmarked = lines.filter((line) => !/^(?:---|\.\.\.)\s*$/.test(line))
  if (readBlock(unmarked, 0) !== null) return unmarked
  const document = parseDocument(unmarked.join('\n'), { logLevel: 'silent' })
  if (document.errors.length > 0) return lines
  const written = document.toString({ collectionStyle: 'block', lineWidth: 0 })
  return written
    .trimEnd()
    .split('\n')
    .filter((line) => line !== '{}')
}

function isRemark(line: string): boolean {
  return /^\s*(?:#|$)/.test(line)
}

export function childOf(data: unknown, key: string | number): unknown {
  return typeof data === 'object' && data !== null && Object.hasOwn(data, key)
    ? (data as Record<string, unknown>)[key]
    : undefined
}

/** Null for each item of a list. Null in all if a key is no scalar. */
function keysOf(node: ParsedNode): readonly (string | null)[] | null {
  if (isSeq(node)) return node.items.map(() => null)
  if (!isMap(node)) return null
  const keys = node.items.flatMap(({ key }) => (isScalar(key) ? String(key.value ?? '') : []))
  return new Set(keys).size === node.items.length ? keys : null
}

/** The first line up to the colon or the dash. */
export function markerOf({ key, lines: [line = ''] }: Part): string | null {
  const pattern = key === null ? /^ *-/ : /^ *(?:"(?:[^"\\]|\\.)*"|'(?:[^']|'')*')?.*?:(?=\s|$)/
  return pattern.exec(line)?.[0] ?? null
}

/** Null for a scalar, and for a layout that cannot be written back. */
export function openPart(part: Part): Opened | null {
  const marker = markerOf(part)
  if (marker === null) return null
  const [first = '', ...rest] = part.lines
  const remark = first.slice(marker.length)
  const blanked = [' '.repeat(marker.length) + remark, ...rest]
  const isItem = part.key === null
  const block = isItem
    ? readBlock(blanked, part.start)
    : isRemark(remark) && readBlock(rest, part.start + 1)
  if (block) return { ...block, marker, remark: isItem ? '' : remark, flow: null }
  const flow = readFlow(blanked, marker.length)
  return flow && { ...flow, marker, remark: '' }
}

function readFlow(lines: readonly string[], from: number): (Collection & { flow: Flow }) | null {
  const { node, data } = parseYaml(lines) ?? {}
  if ((!isMap(node) && !isSeq(node)) || !node.flow) return null
  const text = lines.join('\n')
  const spans = node.items.map((item): readonly [number, number] => {
    const [first, last] = isPair(item) ? [item.key, item.value ?? item.key] : [item, item]
    return [first.range[0], last.range[1]]
  })
  const sources = spans.map((span) => text.slice(...span))
  const gaps = spans.slice(1).map(([to], at) => text.slice(spans[at]?.[1], to))
  const keys = keysOf(node)
  if (keys === null || sources.some((each) => each.includes('\n'))) return null
  if (!gaps.every((gap) => /^\s*,\s*$/.test(gap))) return null
  const parts = sources.map((source, at): Part => {
    const key = keys[at] ?? null
    const line = key === null ? `- ${source}` : source
    return { key, lead: [], lines: [line], start: 0, data: childOf(data, key ?? at) }
  })
  const inside = node.range[0] + 1
  const flow = {
    open: text.slice(from, spans[0]?.[0] ?? inside),
    separator: gaps[0] ?? ', ',
    close: text.slice(spans.at(-1)?.[1] ?? inside),
  }
  return { ...emptyCollection, kind: isMap(node) ? 'map' : 'list', parts, flow }
}

/** The lines of a part whose value is this block. */
export function writeBlock(
  marker: string,
  remark: string,
  block: readonly string[],
): readonly string[] {
  const [first = '', ...rest] = block
  const sharesLine = marker.endsWith('-') && block.length > 0 && indentOf(first) >= marker.length
  return sharesLine ? [marker + first.slice(marker.length), ...rest] : [marker + remark, ...block]
}

/** The same in flow style; null if that would change the value or drop a comment. */
export function writeFlow(
  marker: string,
  flow: Flow,
  block: readonly string[],
): readonly string[] | null {
  const sources = block.map((line) => line.replace(/^ *(?:- +)?/, ''))
  const lines = (marker + flow.open + sources.join(flow.separator) + flow.close).split('\n')
  const [wanted, written] = [writeBlock(marker, '', block), lines].map((each) =>
    JSON.stringify(parseYaml(each)?.data),
  )
  return written !== undefined && written === wanted ? lines : null
}
