/**
 * Seeded notes and edits like people's: a small vocabulary, repeated lines, and changes of single digits and letters. Unique words
 * would hide the faults that matter. Every `random` returns a number in [0, 1).
 */

type Random = () => number

export interface HumanCase {
  readonly base: string
  readonly first: string
  readonly second: string
}

const things = ['milk', 'eggs', 'bread', 'tea', 'stamps', 'tickets', 'apples', 'soap']
const people = ['Ann', 'Ben', 'Mia', 'Tom']
const places = ['station', 'office', 'lake', 'market']
const days = ['Monday', 'Tuesday', 'Friday', 'Sunday']
const extras = ['today', 'again', 'soon', 'maybe', 'fresh', 'early', 'twice', 'also']
const states = ['draft', 'open', 'done', 'waiting']
const tags = ['home', 'work', 'health', 'travel', 'money']

/** A word or number, with the signs that stand inside numbers: `1.5`, `10:30`, `2026-03-04`. */
const wordPattern = /(?:[\p{L}\p{N}]|(?<=\p{N})[.,:/-](?=\p{N}))+/gu
const markerPattern = /^\s*(?:#+ |(?:[-*+]|\d+[.)]) (?:\[[ xX]\] )?)?/

export function humanNote(random: Random): string {
  const makers = [prose, prose, tasks, tasks, bullets, steps, diary, table]
  const blocks = times(1 + below(random, 3), () => pick(random, makers)(random))
  const heading = random() < 0.3 ? [`# ${pick(random, days)}`] : []
  const front = random() < 0.25 ? frontMatter(random) : ''
  return `${front}${[...heading, ...blocks].join('\n\n')}${random() < 0.8 ? '\n' : ''}`
}

/** The text after one edit. It always differs from `text`. */
export function humanEdit(text: string, random: Random): string {
  return editedAt(text, { line: random(), word: random() }, random)
}

/** One to three edits on each side: often at the same spot, and sometimes the same change on both. */
export function humanCase(random: Random, base: string = humanNote(random)): HumanCase {
  const shared = { line: random(), word: random() }
  const hasEqualChange = random() < 0.2
  const start = hasEqualChange ? editedAt(base, shared, random) : base
  const side = () => {
    let text = start
    const count = below(random, 3) + (hasEqualChange ? 0 : 1)
    for (let done = 0; done < count; done++) {
      const line = random() < 0.6 ? shared.line : random()
      const word = random() < 0.6 ? shared.word : random()
      text = editedAt(text, { line, word }, random)
    }
    return text
  }
  return { base, first: side(), second: side() }
}

/** The words and numbers of a text, without the numbering of its lists. Each Chinese or Japanese character is a word. */
export function wordsIn(text: string): string[] {
  const spaced = text.replace(/[\p{sc=Han}\p{sc=Hiragana}\p{sc=Katakana}]/gu, ' $& ')
  return spaced.replace(/^[ \t>]*\d+[.)](?=\s|$)/gm, '').match(wordPattern) ?? []
}

/** The words and numbers in `result` that stand in none of `texts`, apart from a list's numbering. */
export function inventedWords(result: string, texts: readonly string[]): string[] {
  const known = new Set(
    texts.flatMap((text) => [...wordsIn(text), ...(text.match(wordPattern) ?? [])]),
  )
  return wordsIn(result).filter((word) => !known.has(word))
}

function below(random: Random, bound: number): number {
  return Math.floor(random() * bound)
}

function pick<T>(random: Random, all: readonly T[]): T {
  return all[below(random, all.length)] as T
}

function times<T>(count: number, make: (at: number) => T): T[] {
  return Array.from({ length: count }, (_, at) => make(at))
}

function amount(random: Random): string {
  return pick(random, ['1', '2', '5', '6', '10', '12', '20', '1.5'])
}

function time(random: Random): string {
  return `${pick(random, ['8', '9', '10', '14'])}:${pick(random, ['00', '15', '30'])}`
}

function price(random: Random): string {
  return pick(random, ['3.50', '4.99', '12', '120', '1,200'])
}

function date(random: Random): string {
  return `2026-0${1 + below(random, 4)}-0${1 + below(random, 9)}`
}

function sentence(random: Random): string {
  return pick(random, [
    () => `Take ${amount(random)} mg.`,
    () => `Take ${amount(random)} mg at ${time(random)}.`,
    () => `We meet at ${time(random)} at the ${pick(random, places)}.`,
    () => `${pick(random, people)} paid $${price(random)} for the ${pick(random, things)}.`,
    () => `${pick(random, people)} comes on ${pick(random, days)}.`,
    () => `The rent is due on ${date(random)}.`,
    () => `Is the ${pick(random, places)} open on ${pick(random, days)}?`,
    () => 'It rains.',
  ])()
}

function item(random: Random): string {
  return pick(random, [
    () => pick(random, things),
    () => `${amount(random)} ${pick(random, things)}`,
    () => `call ${pick(random, people)} at ${time(random)}`,
    () => `buy ${pick(random, things)} at the ${pick(random, places)}`,
    () => `pay ${pick(random, people)} $${price(random)}`,
  ])()
}

function prose(random: Random): string {
  return times(1 + below(random, 4), () => sentence(random)).join(random() < 0.7 ? ' ' : '\n')
}

function tasks(random: Random): string {
  const task = () => `- [${random() < 0.2 ? 'x' : ' '}] ${item(random)}`
  return times(2 + below(random, 4), task).join('\n')
}

function bullets(random: Random): string {
  const bullet = (at: number) => `${at > 0 && random() < 0.2 ? '  ' : ''}- ${item(random)}`
  return times(2 + below(random, 4), bullet).join('\n')
}

function steps(random: Random): string {
  return times(2 + below(random, 3), (at) => `${at + 1}. ${item(random)}`).join('\n')
}

/** Entries that repeat their lines. */
function diary(random: Random): string {
  const lines = `- take ${amount(random)} mg\n- ${item(random)}`
  return times(2 + below(random, 2), (at) => `## ${days[at]}\n${lines}`).join('\n\n')
}

function row(random: Random): string {
  return `| ${pick(random, things)} | ${amount(random)} | ${price(random)} |`
}

function table(random: Random): string {
  const rows = times(2 + below(random, 3), () => row(random))
  return ['| item | count | price |', '| --- | --- | --- |', ...rows].join('\n')
}

function frontMatter(random: Random): string {
  const lines = [
    `status: ${pick(random, states)}`,
    `dose: ${amount(random)}`,
    `due: ${date(random)}`,
    random() < 0.5 ? 'tags: [home, health]' : 'tags:\n  - home\n  - health',
  ].filter((_, at) => at === 0 || random() < 0.6)
  return `---\n${lines.join('\n')}\n---\n`
}

/** Where an edit happens: shares of the text's lines, and of that line's words. */
interface Spot {
  readonly line: number
  readonly word: number
}

function editedAt(text: string, spot: Spot, random: Random): string {
  const end = text.endsWith('\n') ? '\n' : ''
  const lines = text.slice(0, text.length - end.length).split('\n')
  const bodyFrom = lines[0] === '---' ? lines.indexOf('---', 1) + 1 : 0
  const editable = lines.flatMap((line, at) => {
    const isTableHead = /^\| -/.test(lines[at + 1] ?? '')
    return /[\p{L}\p{N}]/u.test(line) && !isTableHead && !line.endsWith(':') ? [at] : []
  })
  const at = editable[Math.floor(spot.line * editable.length)]
  // Some edits do not fit the line, and a property without a value takes none.
  for (let tries = 0; at !== undefined && tries < 50; tries++) {
    const edited =
      at < bodyFrom
        ? withPropertyEdit(lines, at, spot, random)
        : withBodyEdit(lines, at, bodyFrom, spot, random)
    const result = edited.join('\n') + end
    if (result !== text) return result
  }
  return `${text}${text === '' || end ? '' : '\n'}${sentence(random)}\n`
}

/** Keeps the front matter valid YAML. */
function withPropertyEdit(lines: string[], at: number, spot: Spot, random: Random): string[] {
  const line = lines[at] as string
  const unused = tags.filter((tag) => !lines.some((each) => each.includes(tag)))
  const tag = pick(random, unused.length > 0 ? unused : extras)
  const choice = random()
  if (line.startsWith('  - ')) {
    if (choice < 0.4) return lines.toSpliced(at + 1, 0, `  - ${tag}`)
    if (choice < 0.6 && lines[at + 1]?.startsWith('  - ')) return lines.toSpliced(at, 1)
    return lines.with(at, `  - ${tag}`)
  }
  if (line.endsWith(']') && choice < 0.5) return lines.with(at, line.replace(/\]$/, `, ${tag}]`))
  if (line.startsWith('status') && choice < 0.5)
    return lines.with(at, `status: ${pick(random, states)}`)
  if (choice > 0.9 && !lines.some((each) => each.startsWith('owner:')))
    return lines.toSpliced(at, 0, `owner: ${pick(random, people)}`)
  const from = line.indexOf(':') + 1
  return lines.with(
    at,
    withWord(line, from, spot, (word) => retyped(word, random)),
  )
}

function withBodyEdit(
  lines: string[],
  at: number,
  bodyFrom: number,
  spot: Spot,
  random: Random,
): string[] {
  const line = lines[at] as string
  const marker = markerPattern.exec(line)?.[0] ?? ''
  const isRow = line.startsWith('|')
  const word = (change: (word: string) => string) =>
    lines.with(at, withWord(line, marker.length, spot, change))
  const retype = () => word((old) => retyped(old, random))
  const replace = () => word((old) => replaced(old, random))
  const add = () => lines.toSpliced(at + below(random, 2), 0, lineLike(line, marker, random))
  return pick(random, [
    retype,
    retype,
    retype,
    replace,
    replace,
    () => word((old) => `${old} ${pick(random, extras)}`),
    () => word((old) => `${pick(random, extras)} ${old}`),
    () => word(() => ''),
    () => (isRow ? retype() : word((old) => `${old},`)),
    () => (isRow ? replace() : lines.with(at, repunctuated(line, random))),
    () => (marker === '' && !isRow ? lines.with(at, `${line} ${sentence(random)}`) : add()),
    add,
    add,
    () => lines.toSpliced(at, 1),
    () => lines.toSpliced(at, 0, line),
    () => moved(lines, at, bodyFrom, random),
    () =>
      lines.with(
        at,
        line.replace(/\[[ x]\]/, (box) => (box === '[ ]' ? '[x]' : '[ ]')),
      ),
  ])()
}

/** Changes the word at the spot, among those from `from` on. A word that becomes empty takes a space with it. */
function withWord(
  line: string,
  from: number,
  spot: Spot,
  change: (word: string) => string,
): string {
  const words = [...line.matchAll(wordPattern)].filter(({ index }) => index >= from)
  const found = words[Math.floor(spot.word * words.length)]
  if (found === undefined) return line
  const before = line.slice(0, found.index)
  const after = line.slice(found.index + found[0].length)
  const word = change(found[0])
  if (word !== '') return before + word + after
  if (words.length === 1) return line
  return after.startsWith(' ') ? before + after.slice(1) : before.trimEnd() + after
}

/** One digit or letter changed, inserted or removed. */
function retyped(word: string, random: Random): string {
  const characters = [...word]
  const positions = characters.flatMap((each, at) => (/[\p{L}\p{N}]/u.test(each) ? [at] : []))
  const at = pick(random, positions)
  const typed = pick(random, [...(/\d/.test(characters[at] as string) ? '01258' : 'aenst')])
  const choice = random()
  if (choice < 0.45) return characters.toSpliced(at + below(random, 2), 0, typed).join('')
  const canShrink = /^[\p{L}\p{N}]{2,}$/u.test(word)
  if (choice < 0.65 && canShrink) return characters.toSpliced(at, 1).join('')
  return characters.with(at, typed).join('')
}

function replaced(word: string, random: Random): string {
  if (/^\d+:/.test(word)) return time(random)
  if (/^\d+-/.test(word)) return date(random)
  if (/^\d/.test(word)) return amount(random)
  const kind = [things, people, places, days].find((words) => words.includes(word))
  return pick(random, kind ?? extras)
}

function repunctuated(line: string, random: Random): string {
  return line.replace(/[.!?]?$/, pick(random, ['.', '!', '?', '']))
}

function lineLike(line: string, marker: string, random: Random): string {
  if (line.startsWith('|')) return row(random)
  if (marker.trim() === '' || marker.startsWith('#')) return sentence(random)
  return marker.replace('[x]', '[ ]') + item(random)
}

/** A row moves within its table; any other line moves anywhere outside tables. */
function moved(lines: string[], at: number, bodyFrom: number, random: Random): string[] {
  const line = lines[at] as string
  const rest = lines.toSpliced(at, 1)
  const isRow = (position: number) => rest[position]?.startsWith('|') === true
  const targets = times(rest.length + 1, (to) => to).filter((to) => {
    if (to < bodyFrom) return false
    if (!line.startsWith('|')) return !isRow(to - 1)
    return isRow(to - 1) && !rest[to]?.startsWith('| -')
  })
  return targets.length === 0 ? lines : rest.toSpliced(pick(random, targets), 0, line)
}
