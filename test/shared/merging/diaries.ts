/** Diaries whose entries share lines, and a judge that knows only the entries. */
import type { Random } from '../../../src-shared/basics/random.ts'
import { pick, several } from './data/model.ts'

/** A footnote is written as `{its source}`. */
type Entry = string

export interface Diary {
  readonly base: string
  /** The text of each device. */
  readonly sides: readonly string[]
  readonly entries: readonly Entry[]
}

const days = ['Monday', 'Tuesday', 'Wednesday', 'Thursday', 'Friday', 'Saturday', 'Sunday']
const goods = ['milk', 'eggs', 'bread', 'tea', 'rice']

/** Each gets the day, which may have a footnote. */
const forms: readonly ((day: string, random: Random) => Entry)[] = [
  (day) => `- [x] pill\n- ${day}`,
  (day, random) => `- [${tick(random)}] pill\n- [${tick(random)}] walk\n- ${day}\n- [x] pill`,
  (day) => `- ${day}\n- [x] pill\n- [ ] walk`,
  (day, random) =>
    `- milk\n${several(random, 0, 3, () => `- ${pick(random, goods)}\n`).join('')}- ${day}`,
  (day, random) => `- ${pick(random, goods)}\n- ${pick(random, goods)}\n- ${day}`,
  (day) => `- [x] pill\n  - ${day}\n  - with water`,
  (day) => `1. Stretch\n2. ${day}\n3. Rest`,
  (day, random) => `## Standup\n\nMood: ${mood(random)}\n\nIt is ${day}.\n\n- [x] pill`,
  (day) => `## Standup\n- [x] mail\n- ${day}`,
  (day, random) => `## ${day}\n\n### Meals\n\n- ${pick(random, goods)}\n\n### Sport\n\n- walk`,
  (day, random) => `Mood: ${mood(random)}\nSlept: well\n${day}`,
  (day) => `Dear diary. It is ${day}. Good night.`,
  (day) => `Dear diary,\n\nIt is ${day}.\n\nGood night.`,
  (day) => `> Breathe.\n> ${day}`,
  (day) => `> [!note] Log\n> - [x] pill\n> - ${day}`,
  (day) => `| what | when |\n| --- | --- |\n| pill | noon |\n| walk | ${day} |`,
  (day) => `---\n\n- [x] pill\n- ${day}`,
  (day) => `\`\`\`\nmake\n\nmake test\n\`\`\`\n${day}`,
]

const tick = (random: Random) => pick(random, [...'x '])
const mood = (random: Random) => pick(random, ['good', 'tired', 'calm'])

export function diaryOf(random: Random): Diary {
  const used = several(random, 1, 2, () => pick(random, forms))
  const hasFootnotes = random.below(2) === 0
  let count = 0
  const entryOf = (form: (typeof forms)[number]): Entry => {
    const week = count < days.length ? '' : `week ${Math.floor(count / days.length) + 1}, `
    const day = week + days[count % days.length]
    count++
    const isCited = hasFootnotes && random.below(2) === 0
    return form(isCited ? `${day}{Village ${1900 + count}}` : day, random)
  }
  const anyEntry = () => entryOf(pick(random, used))
  const old = [...used.map(entryOf), ...several(random, 0, 2, anyEntry)]
  const usualPlace = pick(random, [0, old.length, random.below(old.length + 1)])
  const added = several(random, 2, 3, () =>
    several(random, 1, 3, () => ({
      entry: anyEntry(),
      place: random.below(4) === 0 ? random.below(old.length + 1) : usualPlace,
    })),
  )
  const head = pick(random, [
    '',
    '# Log\n',
    '# Log\n\n',
    '---\ntags: [log]\n---\n',
    '---\ntags: [log]\n---\n\n',
  ])
  const end = pick(random, ['\n', ''])
  const lineBreak = pick(random, ['\n', '\n', '\r\n'])
  // The first device may also reword an old entry.
  const reworded = random.below(2 * old.length)
  const edited = old.map((entry, at) =>
    at === reworded ? entry.replace(/[A-Z]\w+day/, '$& night') : entry,
  )
  const write = (own: (typeof added)[number], device = -1) => {
    const sources =
      [...old, ...own.map(({ entry }) => entry)].join().match(/(?<=\{).*?(?=\})/g) ?? []
    const entries = [...(device === 0 ? edited : old), null].flatMap((entry, at) => [
      ...own.filter(({ place }) => place === at).map((each) => each.entry),
      ...(entry === null ? [] : [entry]),
    ])
    const body = entries
      .join('\n\n')
      .replace(/\{(.*?)\}/g, (_, source) => `[^${sources.indexOf(source) + 1}]`)
    const definitions = sources.map((source, at) => `\n[^${at + 1}]: ${source}`).join('')
    // At the very start, a rule would begin properties.
    const start = head === '' && used.includes(forms.at(-2)) ? 'Log\n\n' : head
    return `${start}${body}${definitions && `\n${definitions}`}${end}`.replaceAll('\n', lineBreak)
  }
  const entries = [...edited, ...added.flat().map(({ entry }) => entry)]
  return { base: write([]), sides: added.map(write), entries }
}

/** What is wrong with a merged diary. Each entry must stand whole and once, with its own source, and nothing else may. */
export function faultsOf({ base, entries }: Diary, merged: string): string[] {
  const faults = base.includes('\r') && /(?<!\r)\n/.test(merged) ? ['mixed line breaks'] : []
  const sources = new Map<string, string>()
  const body = merged
    .replaceAll('\r\n', '\n')
    .replace(/\n+\[\^(.+?)\]: (.*)/g, (_, label, source) => {
      if (sources.has(label)) faults.push(`[^${label}] is defined twice`)
      sources.set(label, source)
      return ''
    })
  const cited = body.replace(/\[\^(.+?)\]/g, (_, label) => `{${sources.get(label)}}`)
  let rest = `${cited.replace(/^(?:(?:# )?Log\n\n?|---\ntags.*\n---\n\n?)/, '').trimEnd()}\n\n`
  const missing = new Set(entries)
  for (;;) {
    const next = [...missing].find((entry) => rest.startsWith(`${entry}\n\n`))
    if (next === undefined) break
    missing.delete(next)
    rest = rest.slice(next.length + 2)
  }
  if (rest !== '' || missing.size > 0)
    faults.push(`no whole entry at ${JSON.stringify(rest.slice(0, 80))}`)
  return faults
}
