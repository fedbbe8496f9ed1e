/** Merges front matter by key. A scalar is one value, a list merges by item, and a mapping by its own keys. */
import { frontMatterOf } from '../../../markdown/front-matter.ts'
import type { MergeConflict, MergedText, Span } from './merged-text.ts'

/** The lines of a key, or a comment. */
interface Entry extends Span {
  readonly key: string
  readonly text: string
}

type Three<T> = readonly [base: T, committed: T, ours: T]

const map = <T, U>([base, committed, ours]: Three<T>, change: (each: T) => U): Three<U> => [
  change(base),
  change(committed),
  change(ours),
]
const changed = <T>([base, committed, ours]: Three<T>): T => (ours === base ? committed : ours)
const linesOf = (text: string): readonly string[] => text.match(/[^\r\n]*(?:\r\n?|\n)|.+/g) ?? []

/** Merges the front matter by key, and the texts after it with `mergeBody`. */
export function withProperties(
  texts: Three<string>,
  mergeBody: (...bodies: Three<string>) => MergedText,
): MergedText {
  const parts = map(texts, (text) => {
    const end = frontMatterOf(text)?.end ?? 0
    const [open = '', ...lines] = linesOf(text.slice(0, end))
    const close = lines.pop() ?? ''
    return { end, open, close, entries: entriesOf(lines, open.length), body: text.slice(end) }
  })
  const [base, committed, ours] = parts
  // A side that broke the fences, or wrote above them, has the keys as ordinary lines.
  const isInBody = ({ end, body }: typeof base) =>
    end === 0 && parts.some(({ entries }) => entries.some(({ text }) => body.includes(text)))
  if (parts.every(({ end }) => end === 0) || parts.some(isInBody)) return mergeBody(...texts)
  const fence = (name: 'open' | 'close') =>
    changed(map(parts, (each) => each[name])) || committed[name] || ours[name]
  const open = fence('open')
  const keys = mergeEntries(map(parts, ({ entries }) => entries))
  const body = mergeBody(...map(parts, (each) => each.body))
  const isRemoved = keys.text === '' && (committed.end === 0 || ours.end === 0)
  let matter = isRemoved ? '' : open + keys.text + fence('close')
  if (body.text !== '' && /[^\r\n]$/.test(matter)) matter += open.replace(/^[^\r\n]*/, '')
  const conflicts = [
    ...keys.conflicts.map((each) => ({ ...each, merged: shifted(each.merged, open.length) })),
    ...body.conflicts.map((each) => ({
      base: shifted(each.base, base.end),
      committed: shifted(each.committed, committed.end),
      ours: shifted(each.ours, ours.end),
      merged: shifted(each.merged, matter.length),
    })),
  ]
  return { text: matter + body.text, conflicts }
}

function shifted({ from, to }: Span, by: number): Span {
  return { from: from + by, to: to + by }
}

function entriesOf(lines: readonly string[], start: number): readonly Entry[] {
  const indent = /^ */.exec(lines.find((line) => /^\s*[^\s#]/.test(line)) ?? '')?.[0].length ?? 0
  const goesOn = (line = '') => /^(?:\s|-\s|[\]}])/.test(line.slice(indent) || line)
  const entries: Entry[] = []
  const keys = new Set<string>()
  let from = start
  for (const [at, line] of lines.entries()) {
    const [last, to] = [entries.at(-1), from + line.length]
    const isInside = goesOn(line) || (line.startsWith('#') && goesOn(lines[at + 1]))
    if (last !== undefined && isInside) {
      entries[entries.length - 1] = { ...last, to, text: last.text + line }
    } else {
      let key = /^([^#].*?):\s/.exec(line)?.[1] ?? line
      while (keys.has(key)) key += '\n'
      keys.add(key)
      entries.push({ key, text: line, from, to })
    }
    from = to
  }
  return entries
}

const sourceOf = ({ key, text }: Entry) => text.slice(key.length)

/** A side's entries by their keys in the base. A key that replaces one with the same value is that key, renamed. */
function byBaseKey(
  base: readonly Entry[],
  side: readonly Entry[],
  rival: readonly Entry[],
): ReadonlyMap<string, Entry> {
  const lacks = (all: readonly Entry[]) => (entry: Entry) =>
    !all.some(({ key }) => key === entry.key)
  const [gone, added] = [base.filter(lacks(side)), side.filter(lacks(base))]
  const alike = (all: readonly Entry[], entry: Entry) =>
    all.filter((each) => sourceOf(each) === sourceOf(entry) && sourceOf(each) !== '')
  return new Map(
    side.map((entry) => {
      const isNew = added.includes(entry) && lacks(rival)(entry)
      const [old, ...others] = isNew && alike(added, entry).length === 1 ? alike(gone, entry) : []
      return [old !== undefined && others.length === 0 ? old.key : entry.key, entry]
    }),
  )
}

function mergeEntries([base, committed, ours]: Three<readonly Entry[]>): MergedText {
  const sides: Three<ReadonlyMap<string, Entry>> = [
    byBaseKey(base, base, base),
    byBaseKey(base, committed, ours),
    byBaseKey(base, ours, committed),
  ]
  const conflicts: MergeConflict[] = []
  let text = ''
  for (const key of orderOf(map(sides, (each) => [...each.keys()]))) {
    const entries = map(sides, (each) => each.get(key))
    const merged = mergeEntry(entries)
    if (merged.isConflict) {
      const [base, committed, ours] = map(entries, (each) => spanOf(each?.from ?? 0, each?.text))
      conflicts.push({ base, committed, ours, merged: spanOf(text.length, merged.text) })
    }
    text += merged.text
  }
  return { text, conflicts }
}

function spanOf(from: number, text = ''): Span {
  return { from, to: from + text.trimEnd().length }
}

/** The names of both sides, each once. The own order counts if the committed side has not reordered. */
function orderOf([base, committed, ours]: Three<readonly string[]>): readonly string[] {
  const keepsOrder = (side: readonly string[]) =>
    side.filter((name) => base.includes(name)).join() ===
    base.filter((name) => side.includes(name)).join()
  const [first, second] =
    keepsOrder(committed) && !keepsOrder(ours) ? [ours, committed] : [committed, ours]
  const all = [...first]
  let position = 0
  for (const name of second) {
    if (all.includes(name)) position = all.indexOf(name) + 1
    else {
      const isAdded = (each?: string) =>
        each !== undefined && !base.includes(each) && !second.includes(each)
      while (isAdded(all[position])) position++
      all.splice(position++, 0, name)
    }
  }
  return all
}

function mergeEntry(entries: Three<Entry | undefined>): { text: string; isConflict: boolean } {
  const [base, committed, ours] = entries
  const texts = map(entries, (each) => each?.text ?? '')
  if (new Set(texts).size < 3) return { text: changed(texts), isConflict: false }
  // An edit wins over a deletion.
  if (committed === undefined || ours === undefined)
    return { text: texts[1] + texts[2], isConflict: false }
  const keys = map(entries, (each) => each?.key ?? ours.key)
  const values = map(entries, (each) => (each === undefined ? ':\n' : sourceOf(each)))
  const isOneSided =
    committed.text === ours.text || (base !== undefined && new Set(values).size < 3)
  const value = isOneSided
    ? { text: changed(values), conflicts: [] }
    : (mergeLists(values) ?? mergeMappings(values))
  const isConflict = value === null || value.conflicts.length > 0 || new Set(keys).size === 3
  return { text: changed(keys).replace(/\n+$/, '') + (value?.text ?? values[2]), isConflict }
}

interface List {
  readonly style: 'flow' | 'block' | 'scalar'
  /** Before the first item, before each item, and after the last. */
  readonly head: string
  readonly lead: string
  readonly tail: string
  /** Each item's source, by its value. */
  readonly items: ReadonlyMap<string, string>
}

const flowItem = /"(?:[^"\\]|\\.)*"|'(?:[^']|'')*'|\[\[.*?\]\]|[^\s,[\]{}][^,[\]{}\r\n]*/g

/** `value` begins with the colon. Null if it is a mapping, a text of several lines, or a list that repeats an item. */
function listOf(value: string): List | null {
  const list = (style: List['style'], parts: readonly string[], sources: readonly string[]) => {
    const [head = '', lead = '', tail = ''] = parts
    const nameOf = (source: string) => source.replace(/\s+#.*$/, '').replace(/^(["'])(.*)\1$/, '$2')
    const items = new Map(sources.map((source) => [nameOf(source), source]))
    return items.size === sources.length ? { style, head, lead, tail, items } : null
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
  return /[\r\n]/.test(body) ? null : list('scalar', [], body === ':' ? [] : [body.slice(1).trim()])
}

function mergeLists(values: Three<string>): MergedText | null {
  const [base, committed, ours] = map(values, listOf)
  if (base === null || committed === null || ours === null) return null
  const lists = [committed, ours].filter(({ style }) => style !== 'scalar')
  const form = lists.find(({ style }) => style !== base.style) ?? lists[0]
  const isScalar = ({ style, items }: List) => style === 'scalar' && items.size > 0
  if (form === undefined || isScalar(committed) || isScalar(ours)) return null
  const sides = [base.items, committed.items, ours.items] as const
  const sources = orderOf(map(sides, (each) => [...each.keys()])).flatMap((name) => {
    const versions = map(sides, (each) => each.get(name))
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

function mergeMappings(values: Three<string>): MergedText | null {
  const indents = map(values, (value) => /^: *\r?\n( +)[^\s#-].*:\s/.exec(value)?.[1])
  const isSameDepth = (value: string, at: number) =>
    indents[at] === indents[2] || value.trim() === ':'
  if (indents[2] === undefined || !values.every(isSameDepth)) return null
  const merged = mergeEntries(map(values, (value) => entriesOf(linesOf(value).slice(1), 0)))
  return { ...merged, text: linesOf(values[2])[0] + merged.text }
}
