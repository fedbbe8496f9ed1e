/** Merges a list in front matter by item, in either YAML style. */
import { readFields } from '../markdown/yaml/fields.ts'
import { typedField, typedKindOf } from '../markdown/yaml/typed-forms.ts'
import type { YamlValue } from '../markdown/yaml/values.ts'
import type { MergedText } from './merged-text.ts'
import { idsOf } from './structures/ids.ts'
import { orderOf } from './structures/order.ts'
import { pairsOf } from './structures/pairing.ts'
import { mapThree, pickChanged, type Three } from './three.ts'

interface List {
  readonly style: 'flow' | 'block' | 'commas' | 'scalar'
  /** The text before, between and after the items: `: [`, `, ` and `]`. In a block list, `lead` also precedes the first item. */
  readonly head: string
  readonly lead: string
  readonly tail: string
  /** Each item's source, and its value. */
  readonly sources: readonly string[]
  readonly names: readonly string[]
}

/** Tags may be listed without brackets. */
const plainTags = /^: +[\p{L}\p{N}_/-]+(?:, *[\p{L}\p{N}_/-]+)*$/u

/** `value` begins with the colon. Null for a mapping, a text of several lines, a link, or a value with a YAML anchor, tag or alias. */
function listOf(value: string, key = ''): List | null {
  const yaml = `name${value}`
  const kind = typedKindOf(key)
  const [field] = readFields(yaml).fields
  const read = field && typedField(yaml, field, kind).value
  if (read === undefined || read.kind === 'map' || read.mark !== null) return null
  const sourceOf = ({ from, to }: YamlValue) => yaml.slice(from, to)
  const nameOf = (item: YamlValue) => (item.kind === 'scalar' ? item.text : sourceOf(item))
  const list = (
    style: List['style'],
    [head = '', lead = '', tail = '']: readonly string[],
    sources: readonly string[],
    names = sources,
  ): List => ({ style, head, lead, tail, sources, names })
  if (read.kind === 'list' && read.isFlow) {
    const { items } = read
    const gaps = items.slice(1).map((item, at) => yaml.slice(items[at]?.to, item.from))
    const isLink = /^\[\[[^[\]]*\]\]$/.test(sourceOf(read))
    if (isLink || gaps.some((gap) => /[^\s,]/.test(gap))) return null
    const head = yaml.slice('name'.length, items[0]?.from ?? read.from + 1)
    const tail = yaml.slice(items.at(-1)?.to ?? read.from + 1)
    const parts = [head, gaps[0]?.trimStart() ?? ', ', tail]
    return list('flow', parts, items.map(sourceOf), items.map(nameOf))
  }
  const body = value.trimEnd()
  const tail = value.slice(body.length)
  if (read.kind === 'list') {
    const [, head, lead] = /^(:[ \t]*(?:#.*)?)([\r\n]+ *- +)/.exec(body) ?? []
    if (head === undefined || lead === undefined) return null
    // An item takes its comments along, and a bare dash below it, which therefore counts as no item.
    const sources = body.slice(head.length + lead.length).split(lead)
    const items = read.items.filter((item) => yaml[item.from - 1] !== '-')
    const names = items.map((item, at) => nameOf(item) || (sources[at] ?? ''))
    return sources.length === names.length
      ? list('block', [head, lead, tail], sources, names)
      : null
  }
  if (kind === 'tags' && plainTags.test(body)) {
    const separator = /, */.exec(body)?.[0] ?? ', '
    return list('commas', [': ', separator, tail], body.slice(1).trim().split(/, */))
  }
  if (/[\r\n]/.test(body)) return null
  const source = body.slice(1).trim()
  return source === ''
    ? list('scalar', [], [])
    : list('scalar', [], [source], [read.text || source])
}

/** The values of a list's items, or the one of a scalar. */
export function namesIn(value: string): readonly string[] | undefined {
  return listOf(value)?.names
}

/** From `: [a, b]`, `: [a, b, c]` and `: [b]` it gives `: [b, c]`, never a conflict. Null if the values cannot merge as lists. */
export function mergeLists(values: Three<string>, key: string): MergedText | null {
  const [base, committed, ours] = mapThree(values, (value) => listOf(value, key))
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
      : (pickChanged(versions) ?? [])
  })
  if (form.style === 'block') {
    const text = form.head + sources.map((each) => form.lead + each).join('') + form.tail
    return { text, conflicts: [] }
  }
  // An item of a block list may hold what would end it between brackets.
  const text = form.head + sources.join(form.lead) + form.tail
  const isOneStyle = lists.every(({ style }) => style === form.style)
  const written = listOf(text, isOneStyle ? key : '')?.sources ?? []
  const isKept =
    written.length === sources.length && written.every((each, at) => each === sources[at])
  return isKept || (sources.length < 2 && form.style === 'commas') ? { text, conflicts: [] } : null
}
