/** Merges a list in front matter by item, in either YAML style. */
import type { MergedText } from './merged-text.ts'
import { idsOf } from './structures/ids.ts'
import { orderOf } from './structures/order.ts'
import { pairsOf } from './structures/pairing.ts'
import { changed, mapThree, type Three } from './three.ts'

interface List {
  readonly style: 'flow' | 'block' | 'commas' | 'scalar'
  /** Before the first item, before each item, and after the last. */
  readonly head: string
  readonly lead: string
  readonly tail: string
  /** Each item's source, and its value. */
  readonly sources: readonly string[]
  readonly names: readonly string[]
}

const flowItem = /"(?:[^"\\]|\\.)*"|'(?:[^']|'')*'|\[\[.*?\]\]|[^\s,[\]{}][^,[\]{}\r\n]*/g

/** Tags may be listed without brackets. */
const plainTags = /^: +[\p{L}\p{N}_/-]+(?:, *[\p{L}\p{N}_/-]+)*$/u

/** `value` begins with the colon. Null if it is a mapping or a text of several lines. */
function listOf(value: string, isTags = false): List | null {
  const list = (style: List['style'], parts: readonly string[], sources: readonly string[]) => {
    const [head = '', lead = '', tail = ''] = parts
    const nameOf = (source: string) => source.replace(/\s+#.*$/, '').replace(/^(["'])(.*)\1$/, '$2')
    return { style, head, lead, tail, sources, names: sources.map(nameOf) }
  }
  const [, open, inner = '', close = ''] =
    /^(: +\[\s*)(.*?)(\s?\](?: +#.*)?\s*)$/s.exec(value) ?? []
  if (open !== undefined) {
    if (/[^\s,]/.test(inner.replace(flowItem, '')) || /^\[.*\]$/.test(inner)) return null
    const sources = (inner.match(flowItem) ?? []).map((each) => each.trim())
    return list('flow', [open, /,\s*(?=\S)/.exec(inner)?.[0] ?? ', ', close], sources)
  }
  const body = value.trimEnd()
  const [, head, lead] = /^(:[ \t]*(?:#.*)?)([\r\n]+ *- +)/.exec(body) ?? []
  const tail = value.slice(body.length)
  if (head !== undefined && lead !== undefined)
    return list('block', [head, lead, tail], body.slice(head.length + lead.length).split(lead))
  if (isTags && plainTags.test(body)) {
    const separator = /, */.exec(body)?.[0] ?? ', '
    return list('commas', [': ', separator, tail], body.slice(1).trim().split(/, */))
  }
  return /[\r\n]/.test(body) ? null : list('scalar', [], body === ':' ? [] : [body.slice(1).trim()])
}

/** The values of a list's items, or the one of a scalar. */
export function namesIn(value: string): readonly string[] | undefined {
  return listOf(value)?.names
}

export function mergeLists(values: Three<string>, isTags: boolean): MergedText | null {
  const [base, committed, ours] = mapThree(values, (value) => listOf(value, isTags))
  if (base === null || committed === null || ours === null) return null
  const lists = [committed, ours].filter(({ style }) => style !== 'scalar')
  // Only YAML's own lists can hold any item.
  const real = lists.filter(({ style }) => style !== 'commas')
  const form = real.find(({ style }) => style !== base.style) ?? real[0] ?? lists[0]
  const isScalar = ({ style, names }: List) => style === 'scalar' && names.length > 0
  if (form === undefined || isScalar(committed) || isScalar(ours)) return null
  const sides = mapThree([base, committed, ours], ({ names, sources }) => {
    const pairs = pairsOf(base.names, names, (old, now) => Number(base.names[old] === names[now]))
    const ids = idsOf(names.length, pairs, (at) => names[at] as string)
    return new Map(ids.map((id, at) => [id, sources[at]]))
  })
  const sources = orderOf(mapThree(sides, (each) => [...each.keys()])).flatMap((name) => {
    const versions = mapThree(sides, (each) => each.get(name))
    return versions[0] !== undefined && versions.includes(undefined)
      ? []
      : (changed(versions) ?? [])
  })
  if (form.style === 'block') {
    const text = form.head + sources.map((each) => form.lead + each).join('') + form.tail
    return { text, conflicts: [] }
  }
  // An item of a block list may hold what would end it between brackets.
  if (sources.some((each) => each.match(flowItem)?.[0] !== each || /^[^"'].*\s#/.test(each)))
    return null
  return { text: form.head + sources.join(form.lead) + form.tail, conflicts: [] }
}
