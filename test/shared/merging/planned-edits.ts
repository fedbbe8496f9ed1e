/** Seeded notes in which every line has a planned fate, so that the right merge is known without merging. */
import type { Random } from '../../../src-shared/basics/random.ts'
import { pick, several } from './data/model.ts'

type Side = 'one' | 'other'

interface Line {
  /** Null: the version lacks the line. */
  readonly before: string | null
  readonly after: string | null
  readonly editor: Side | null
}

export interface PlannedCase {
  readonly base: string
  readonly one: string
  readonly other: string
  readonly expected: string
}

const vocabulary =
  `apple bridge candle dentist engine forest garden harbor island jacket kettle lemon market needle orange pillow
  quartz river saddle ticket umbrella violin window yogurt zebra attic butter cousin donkey elbow fabric guitar helmet insect jungle
  kitchen ladder museum napkin olive pepper rabbit salmon tunnel uncle velvet walnut acorn bishop cactus daisy eagle falcon glove honey
  ivory jewel koala lunch mango nurse otter piano queen radio sugar tulip voice wheat album bench cloud drum event flute grape hotel
  image judge knife lodge motor novel onion plum quilt robot sheep towel usher valve wagon yacht alarm brush crown diary essay fence
  ghost hammer index juice kayak llama mirror north opera porch rocket spoon train unity villa whale anchor bottle coffee desert`.split(
    /\s+/,
  )

const forms: readonly ((word: () => string) => string)[] = [
  (word) => `- ${word()}`,
  (word) => `- [ ] ${word()}`,
  (word) => word(),
  (word) => `${word()}! ${word()}.`,
  (word) => `![[${word()}]]`,
  (word) => `> ${word()}`,
]

const kept = (text: string): Line => ({ before: text, after: text, editor: null })
const sides = ['one', 'other'] as const

/** Each word is drawn once, so a reworded line has nothing in common with its original. */
function wordSource(random: Random): () => string {
  const left = [...vocabulary]
  return () => left.splice(random.below(left.length), 1)[0] as string
}

function textsOf(lines: readonly Line[], editors: readonly (Side | null)[]): string[] {
  return lines.flatMap((line) => (editors.includes(line.editor) ? line.after : line.before) ?? [])
}

function caseOf(random: Random, write: (editors: readonly Side[]) => string): PlannedCase {
  const lineEnd = pick(random, ['\n', '\n', '\r\n'])
  const end = pick(random, ['\n', '\n', ''])
  const version = (...editors: Side[]) => (write(editors) + end).replaceAll('\n', lineEnd)
  return {
    base: version(),
    one: version('one'),
    other: version('other'),
    expected: version(...sides),
  }
}

/** Changes of any form, with an unchanged line between them: a unique one, a repeated checklist, or only a blank line. */
export function editsApart(random: Random): PlannedCase {
  const word = wordSource(random)
  const text = () => pick(random, [...forms, () => `## ${word()}`, () => `${word()}  `])(word)
  const lines = several(random, 2, 5, (): readonly Line[] => {
    const editor = pick(random, sides)
    const change = (before: string | null, after: string | null) => ({ before, after, editor })
    const reword = () => change(text(), text())
    const anyChange = () =>
      pick(random, [
        reword,
        () => change(null, text()),
        () => change(text(), null),
        () => change(null, ''),
        () => change('', null),
        () => change('Take 5 mg', 'Take 50 mg'),
      ])()
    const onBothSides = () => ({ ...reword(), editor: editor === 'one' ? 'other' : 'one' }) as const
    const title = kept(`## ${word()}`)
    return pick(random, [
      () => [kept(text()), anyChange(), reword(), kept(text())],
      () => [title, anyChange(), kept(word())],
      () => [title, change('- [ ] pills', '- [x] pills'), kept('- [ ] walk'), kept('')],
      () => [reword(), kept(''), onBothSides(), kept(text())],
    ])()
  }).flat()
  return caseOf(random, (editors) => textsOf(lines, editors).join('\n'))
}

/** Sections in which neighboring lines are reworded, added and deleted. In half of the cases one side moves a section. */
export function editsSideBySide(random: Random): PlannedCase {
  const word = wordSource(random)
  const count = 2 + random.below(2)
  const from = random.below(count)
  const to = random.below(2) === 0 ? from : (from + 1 + random.below(count - 1)) % count
  const hasHeadings = random.below(3) > 0
  const sections = Array.from({ length: count }, () => {
    const form = pick(random, forms)
    const text = () => form(word)
    const editor = () => pick(random, sides)
    const oldLine = (before: string, reword: () => string): Line =>
      random.below(2) === 0 ? kept(before) : { before, after: reword(), editor: editor() }
    const reword = () => (random.below(6) === 0 ? pick(random, forms)(word) : text())
    const lines = several(random, 1, 3, () => oldLine(text(), reword))
    const extra = pick(random, [
      () => ({ before: null, after: text(), editor: editor() }),
      () => ({ before: text(), after: null, editor: editor() }),
    ])()
    lines.splice(random.below(lines.length + 1), 0, extra)
    const title = () => `## ${word()}`
    const framed = hasHeadings
      ? [oldLine(title(), title), ...lines]
      : [kept(text()), ...lines, kept(text())]
    // A side that moved a section and reworded it too would leave nothing to know it by.
    const all = framed.map((line) =>
      from !== to && line.editor === 'one' ? { ...line, editor: 'other' as const } : line,
    )
    return { lines: all, gap: pick(random, ['\n', '\n\n']) }
  })
  return caseOf(random, (editors) => {
    const texts = sections.map(({ lines, gap }) => textsOf(lines, editors).join(gap))
    if (editors.includes('one')) texts.splice(to, 0, ...texts.splice(from, 1))
    return texts.join('\n\n')
  })
}

/** `one` moves a line, and `other` rewords it whole. Some notes have that line twice. */
export function movedAndReworded(random: Random): Omit<PlannedCase, 'expected'> {
  const word = wordSource(random)
  const form = pick(random, [...forms, () => `1. ${word()} ${word()}`])
  const text = () => form(word)
  const gap = pick(random, ['\n', '\n', '\n\n'])
  const lead = pick(random, [() => `## ${word()}`, () => `\n${word()}:`, text])
  const sections = several(random, 1, 3, () => [lead(), ...several(random, 2, 4, text)])
  const lines = sections.flat()
  const movable = sections.flatMap((section) => section.slice(1))
  const line = pick(random, movable)
  const from = lines.indexOf(line)
  if (random.below(5) === 0) lines.push(`## ${word()}`, line)
  const moved = lines.toSpliced(from, 1).toSpliced(1 + random.below(lines.length - 1), 0, line)
  const textOf = (all: readonly string[]) => `${all.join(gap)}\n`
  return { base: textOf(lines), one: textOf(moved), other: textOf(lines.with(from, text())) }
}
