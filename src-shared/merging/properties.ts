/** Merges front matter by key. A scalar is one value, a list merges by item, and a mapping by its own keys. */
import { frontMatterOf, linesOfField } from '../markdown/front-matter.ts'
import type { Span } from '../markdown/span.ts'
import { readFields } from '../markdown/yaml/fields.ts'
import { shareOfBoth } from './likeness.ts'
import { type MergeConflict, type MergedText, shiftConflict } from './merged-text.ts'
import { mergeLists, namesIn } from './property-lists.ts'
import { orderOf } from './structures/order.ts'
import { mapThree, pickChanged, type Three } from './three.ts'

/** The lines of a key, or a comment. */
interface Entry extends Span {
  /** The text before the colon, or the whole line if it has no key. Line breaks are appended to make a repeated one unique. */
  readonly key: string
  /** Of the key as it is written. */
  readonly keyLength: number
  readonly text: string
}

const linesOf = (text: string): readonly string[] => text.match(/[^\r\n]*(?:\r\n?|\n)|.+/g) ?? []

/** Merges the front matter by key, and the texts after it with `mergeBody`. */
export function withProperties(
  texts: Three<string>,
  mergeBody: (bodies: Three<string>) => MergedText,
): MergedText {
  const parts = mapThree(texts, (text) => {
    const end = frontMatterOf(text)?.end ?? 0
    const [open = '', ...lines] = linesOf(text.slice(0, end))
    const close = lines.pop() ?? ''
    return { end, open, close, entries: entriesOf(lines, open.length), body: text.slice(end) }
  })
  const [base, committed, ours] = parts
  // A side that broke the fences, or wrote above them, has the keys as ordinary lines.
  const isInBody = ({ end, body }: typeof base) =>
    end === 0 &&
    parts.some((other) =>
      other.entries.some(({ text }) => body.includes(text) && !other.body.includes(text)),
    )
  if (parts.every(({ end }) => end === 0) || parts.some(isInBody)) return mergeBody(texts)
  const fence = (name: 'open' | 'close') =>
    pickChanged(mapThree(parts, (each) => each[name])) || committed[name] || ours[name]
  const open = fence('open')
  const keys = mergeAndValidate(mapThree(parts, ({ entries }) => entries))
  const body = mergeBody(mapThree(parts, (each) => each.body))
  const isRemoved = keys.text === '' && (committed.end === 0 || ours.end === 0)
  let matter = isRemoved ? '' : open + keys.text + fence('close')
  if (body.text !== '' && /[^\r\n]$/.test(matter)) matter += open.replace(/^[^\r\n]*/, '')
  const ends = mapThree(parts, ({ end }) => end)
  const conflicts = [
    ...keys.conflicts.map((each) => shiftConflict(each, [0, 0, 0], open.length)),
    ...body.conflicts.map((each) => shiftConflict(each, ends, matter.length)),
  ]
  return { text: matter + body.text, conflicts }
}

/** The last check: if the merged keys are not valid YAML though each side's are, our front matter stands, as a conflict. */
function mergeAndValidate(entries: Three<readonly Entry[]>): MergedText {
  const merged = mergeEntries(entries)
  const texts = mapThree(entries, (all) => all.map(({ text }) => text))
  const [, ...sides] = texts
  if (sides.some((each) => each.join('') === merged.text)) return merged
  const isValid = (yaml: string) => readFields(yaml).problem === null
  if (isValid(merged.text) || !sides.every((each) => isValid(each.join('')))) return merged
  const [base, committed, ours] = mapThree(entries, (all, side) =>
    spanOf(all[0]?.from ?? 0, texts[side].join('')),
  )
  const text = texts[2].join('')
  return { text, conflicts: [{ base, committed, ours, merged: spanOf(0, text) }] }
}

function entriesOf(lines: readonly string[], start: number): readonly Entry[] {
  const yaml = lines.join('')
  const starts = new Map(
    readFields(yaml).fields.map((field) => [linesOfField(yaml, field).from, field]),
  )
  const entries: Entry[] = []
  const keys = new Set<string>()
  let from = 0
  let valueEnd = 0
  for (const line of lines) {
    const last = entries.at(-1)
    const field = starts.get(from)
    const to = start + from + line.length
    if (last !== undefined && field === undefined && (from < valueEnd || /^\s/.test(line))) {
      entries[entries.length - 1] = { ...last, to, text: last.text + line }
    } else {
      let key = field?.colon ? yaml.slice(from, field.colon - 1) : line
      const keyLength = key.length
      while (keys.has(key)) key += '\n'
      keys.add(key)
      entries.push({ key, keyLength, text: line, from: start + from, to })
      valueEnd = field?.value.to ?? 0
    }
    from += line.length
  }
  return entries
}

/** The value as written, from the colon on. Empty for a comment. */
const valueTextOf = ({ keyLength, text }: Entry) => text.slice(keyLength)

/** The share of their items, or of their lines, that two values have in common. Equal values get 2, to beat any share. */
function overlapOf(one: Entry, other: Entry): number {
  if (valueTextOf(one) === valueTextOf(other)) return valueTextOf(one) === '' ? 0 : 2
  const [items, others] = [one, other].map((entry) => {
    const value = valueTextOf(entry)
    return (
      namesIn(value) ??
      linesOf(value)
        .slice(1)
        .map((line) => line.trim())
    )
  }) as [string[], string[]]
  return shareOfBoth(items, others)
}

interface Side {
  /** By their keys in the base. */
  readonly entries: ReadonlyMap<string, Entry>
  /** The keys that look deleted, but may have been renamed. The other side's edit of one is listed as a conflict. */
  readonly doubts: ReadonlySet<string>
}

/** More deleted and new keys than this are not compared. */
const renamedPairsMax = 2_500

/**
 * A new key is a deleted one, renamed, if their values are half the same and no other is as close. It stays a new key if `rival`, the
 * other side, has it too.
 */
function sideOf(base: readonly Entry[], side: readonly Entry[], rival: readonly Entry[]): Side {
  const without = (all: readonly Entry[], others: readonly Entry[]) => {
    const keys = new Set(others.map(({ key }) => key))
    return all.filter((entry) => !keys.has(entry.key) && valueTextOf(entry) !== '')
  }
  const gone = without(base, side)
  const added = without(side, base)
  const candidates = gone.length * added.length > renamedPairsMax ? [] : added
  const pairs = gone.flatMap((old) =>
    candidates.map((now) => ({ old, now, overlap: overlapOf(old, now) })),
  )
  const rivalsOf = (pair: (typeof pairs)[number]) =>
    pairs.filter((each) => (each.old === pair.old) !== (each.now === pair.now))
  const renames = pairs.filter(
    (pair) => pair.overlap >= 0.5 && rivalsOf(pair).every(({ overlap }) => overlap < pair.overlap),
  )
  const oldKeys = new Map(
    renames
      .filter((pair) => !rival.some(({ key }) => key === pair.now.key))
      .map(({ old, now }) => [now, old.key]),
  )
  const isInDoubt = (old: Entry) =>
    added.some((now) => !oldKeys.has(now) || overlapOf(old, now) > 0)
  return {
    entries: new Map(side.map((entry) => [oldKeys.get(entry) ?? entry.key, entry])),
    doubts: new Set(gone.filter(isInDoubt).map(({ key }) => key)),
  }
}

function mergeEntries([base, committed, ours]: Three<readonly Entry[]>): MergedText {
  const sides = [
    sideOf(base, base, base),
    sideOf(base, committed, ours),
    sideOf(base, ours, committed),
  ] as const
  const conflicts: MergeConflict[] = []
  let text = ''
  for (const key of orderOf(mapThree(sides, ({ entries }) => [...entries.keys()]))) {
    const entries = mapThree(sides, (each) => each.entries.get(key))
    const merged = mergeEntry(entries)
    const isInDoubt =
      merged.text !== '' && sides.some((side) => !side.entries.has(key) && side.doubts.has(key))
    if (merged.isConflict || isInDoubt) {
      const [base, committed, ours] = mapThree(entries, (each) =>
        spanOf(each?.from ?? 0, each?.text),
      )
      conflicts.push({ base, committed, ours, merged: spanOf(text.length, merged.text) })
    }
    text += merged.text
  }
  return { text, conflicts }
}

function spanOf(from: number, text = ''): Span {
  return { from, to: from + text.trimEnd().length }
}

function mergeEntry(entries: Three<Entry | undefined>): { text: string; isConflict: boolean } {
  const [base, committed, ours] = entries
  const texts = mapThree(entries, (each) => each?.text ?? '')
  if (new Set(texts).size < 3) return { text: pickChanged(texts), isConflict: false }
  // An edit wins over a deletion.
  if (committed === undefined || ours === undefined)
    return { text: texts[1] + texts[2], isConflict: false }
  const keys = mapThree(entries, (each) => each?.key ?? ours.key)
  const values = mapThree(entries, (each) => (each === undefined ? ':\n' : valueTextOf(each)))
  const isOneSided =
    committed.text === ours.text || (base !== undefined && new Set(values).size < 3)
  const value = isOneSided
    ? { text: pickChanged(values), conflicts: [] }
    : (mergeLists(values, ours.key) ?? mergeMappings(values))
  const isConflict = value === null || value.conflicts.length > 0 || new Set(keys).size === 3
  return { text: pickChanged(keys).replace(/\n+$/, '') + (value?.text ?? values[2]), isConflict }
}

function mergeMappings(values: Three<string>): MergedText | null {
  const indents = mapThree(values, (value) => /^: *\r?\n( +)[^\s#-].*:\s/.exec(value)?.[1])
  const isSameDepth = (value: string, at: number) =>
    indents[at] === indents[2] || value.trim() === ':'
  if (indents[2] === undefined || !values.every(isSameDepth)) return null
  const merged = mergeEntries(mapThree(values, (value) => entriesOf(linesOf(value).slice(1), 0)))
  return { ...merged, text: linesOf(values[2])[0] + merged.text }
}
