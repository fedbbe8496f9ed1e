/** [H10] Choosing one side of a conflict changes only what was disputed. */
import { expect, test } from 'vitest'
import { withMerges } from '../../../../src-main/features/history/recorded-merges.ts'
import { withChoice } from '../../../../src-main/features/history/resolve-review.ts'
import { reviewsOf } from '../../../../src-main/features/history/reviews.ts'
import { advance } from '../../../../src-main/logic/edits/advance.ts'
import { noOffload } from '../../../../src-main/logic/scheduling/offload.ts'
import { historyOf } from '../../../../src-main/storage/history-files/note-history.ts'
import { diff } from '../../../../src-shared/merging/diff.ts'
import { Desk } from '../../../logic/edits/desk.ts'
import { Log, one, two } from '../../../logic/replicated/commands.ts'
import { expectedAtLeast, seedRange } from '../../../support/volume.ts'

type Texts = readonly [base: string, mine: string, theirs: string]

/** The merged text after `later`, and what each choice makes of it. */
async function outcomes([base, own, other]: Texts, later = (text: string) => text) {
  const log = new Log()
  Desk.create(log, '1009', base).settle()
  const desk = Desk.open(log, one)
  const theirs = Desk.open(log, two)
  theirs.edit(diff(base, other)).settle()
  desk.edit(diff(base, own))
  desk.document = advance(desk.document, log.note, [], Number.POSITIVE_INFINITY)
  desk.settle()
  const now = later(log.note.body)
  if (now !== log.note.body) desk.edit(diff(log.note.body, now))
  const history = await withMerges(historyOf(log.note, []), noOffload)
  const [review] = reviewsOf(history, desk.document)
  const choose = (as: 'mine' | 'theirs'): string => {
    const chosen = withChoice(history, desk.document, { review: '3', as }, desk.now)
    return chosen.ok ? chosen.value.text : now
  }
  const places = review?.kind === 'text' ? (review.places ?? []) : []
  return { now, places, mine: choose('mine'), theirs: choose('theirs') }
}

const cake = '- flour 200 g\n- sugar\n- eggs\n'
const more = cake.replace('200', '300')

test.each<[string, Texts, string]>([
  [
    'a moved item',
    [cake, '- flour 250 g\n- eggs\n- sugar\n', more],
    '- flour 300 g\n- eggs\n- sugar\n',
  ],
  [
    'a new item',
    [cake, '- flour 250 g\n- butter\n- sugar\n- eggs\n', more],
    '- flour 300 g\n- butter\n- sugar\n- eggs\n',
  ],
  [
    'the numbers of a list',
    [
      '1. flour 200 g\n2. sugar\n',
      '1. flour 250 g\n2. butter\n3. sugar\n',
      '1. flour 300 g\n2. sugar\n',
    ],
    '1. flour 300 g\n2. butter\n3. sugar\n',
  ],
  [
    'a new sentence',
    ['We meet on Monday.', 'We meet on Tuesday. Bring a coat.', 'We meet on Friday.'],
    'We meet on Friday. Bring a coat.',
  ],
  [
    'another cell of the row',
    [
      '| a | b |\n|---|---|\n| Ann | 12 |\n',
      '| a | b |\n|---|---|\n| Ann Lee | 15 |\n| Bob | 1 |\n',
      '| a | b |\n|---|---|\n| Ann | 20 |\n',
    ],
    '| a | b |\n|---|---|\n| Ann Lee | 20 |\n| Bob | 1 |\n',
  ],
  [
    'a new column',
    [
      '| Who | Paid |\n|---|---|\n| Ann | 12 |\n| Bob | 7 |\n',
      '| Who | City | Paid |\n|---|---|---|\n| Ann | Rome | 15 |\n| Bob | Oslo | 7 |\n',
      '| Who | Paid |\n|---|---|\n| Ann | 20 |\n| Bob | 7 |\n',
    ],
    '| Who | City | Paid |\n|---|---|---|\n| Ann | Rome | 20 |\n| Bob | Oslo | 7 |\n',
  ],
])('choosing the other side keeps %s', async (_, texts, theirs) => {
  expect(await outcomes(texts)).toMatchObject({ mine: texts[1], theirs })
})

const costs = (row: string) => `| What | Sum | Who |\n|---|---|---|\n${row}\n| Gas | 40 | Bob |\n`

test.each<[string, (sum: number, who: string) => string]>([
  ['a row', (sum, who) => costs(`| Rent | ${sum} | ${who} |`)],
  ['a header', (sum, who) => `| Rent | ${sum} | ${who} |\n|---|---|---|\n| a | b | c |\n`],
  ['a sentence', (sum, who) => `The rent of ${sum} is paid by ${who} today.\n`],
  ['an item', (sum, who) => `- Gas\n- The rent of ${sum} is paid by ${who} today\n`],
  ['a property', (sum, who) => `---\nrent: ${sum} is paid by ${who}\n---\nText\n`],
])('if the sides changed different parts of %s, a choice gives what it shows', async (_, note) => {
  const texts = [note(900, 'Ann'), note(950, 'Ann'), note(900, 'Dora')] as const
  const { places, mine, theirs } = await outcomes(texts)
  expect(places).toHaveLength(1)
  expect(places[0]).not.toHaveProperty('keepingMine')
  expect(places[0]).not.toHaveProperty('keepingTheirs')
  expect([mine, theirs]).toEqual([texts[1], texts[2]])
})

test('a cell that was edited after the merge stays in the chosen row', async () => {
  const rows = ['| Rent | 900 | Ann |', '| Rent | 950 | Ann |', '| Rent | 900 | Dora |'] as const
  const texts = [costs(rows[0]), costs(rows[1]), costs(rows[2])] as const
  expect(await outcomes(texts, (text) => text.replace('Rent', 'Flat'))).toMatchObject({
    mine: costs('| Flat | 950 | Ann |'),
    theirs: costs('| Flat | 900 | Dora |'),
  })
})

test('the review shows the result of a choice if that differs from what the side wrote', async () => {
  const texts = [cake, cake.replace('200', '250'), more] as const
  const { places } = await outcomes(texts, (text) => text.replace('250 g', '250 g, sifted'))
  expect(places).toMatchObject([
    { theirs: '- flour 300 g', keepingTheirs: '- flour 300 g, sifted' },
  ])
  expect((await outcomes(texts)).places[0]).not.toHaveProperty('keepingMine')
})

const meeting: Texts = ['We meet on Monday.', 'We meet on Tuesday.', 'We meet on Friday.']

test('words typed after the merge stay, whichever version they were typed in', async () => {
  expect(await outcomes(meeting, (text) => text.replace('Friday', '$& at the gate'))).toMatchObject(
    {
      mine: 'We meet on Tuesday at the gate.',
      theirs: 'We meet on Friday at the gate.',
    },
  )
})

test('a version whose disputed word was retyped stays beside the chosen one', async () => {
  const { mine } = await outcomes(meeting, (text) => text.replace('Friday', 'Sunday'))
  expect(mine).toBe('We meet on Sunday.\nWe meet on Tuesday.')
})

test('a version that was deleted by hand can still be chosen', async () => {
  expect(await outcomes(meeting, () => meeting[1])).toMatchObject({
    mine: meeting[1],
    theirs: meeting[2],
  })
})

const shapes: readonly ((lines: readonly string[]) => string)[] = [
  (lines) => lines.map((line) => `- ${line}\n`).join(''),
  (lines) => lines.map((line, at) => `${at + 1}. ${line}\n`).join(''),
  (lines) =>
    `- top\n${lines.map((line) => `  - [ ] ${line}\r\n`).join('')}`.replace('p\n', 'p\r\n'),
  (lines) => `${lines.map((line) => `The ${line} today.`).join(' ')}\n`,
  (lines) => lines.map((line) => `The ${line} today.\n`).join('\n'),
]

test('no undisputed or later word is lost or doubled, and the rejected word goes', async () => {
  let conflicts = 0
  const seeds = [...seedRange(150), 1_405_011_438]
  for (const seed of seeds) {
    let state = (seed * 7_919) % 2_147_483_647
    const below = (count: number): number => {
      state = (state * 48_271) % 2_147_483_647
      return state % count
    }
    const word = (): string =>
      `q${Array.from({ length: 7 }, () => 'abcdefghijklmnoprstuvwxyz'[below(25)]).join('')}`
    const line = (): string => `${word()} ${word()} ${word()}`
    const base = Array.from({ length: 3 + below(4) }, line)
    const disputed = base[below(base.length)] as string
    const side = (own: string, mayMove: boolean): string[] => {
      const lines = base.map((each) => (each === disputed ? each.replace(/ \w+/, ` ${own}`) : each))
      if (mayMove) lines.splice(below(lines.length), 0, ...lines.splice(below(lines.length), 1))
      for (let left = below(3); left > 0; left--) lines.splice(below(lines.length + 1), 0, line())
      return lines
    }
    const own = word()
    const other = word()
    const mover = below(3)
    const shape = shapes[seed % shapes.length] as (typeof shapes)[number]
    const texts = [base, side(own, mover === 1), side(other, mover === 2)].map(shape)
    const typed = (text: string): string =>
      text.replace(/q\w{7}/g, (each) => (seed % 2 && below(5) === 0 ? `${each} ${word()}` : each))
    const result = await outcomes(texts as unknown as Texts, typed)
    // A line that was moved far and edited may count as a new line, which is no conflict.
    if (result.places.length === 0) continue
    conflicts++
    const wordsOf = (text: string): string[] => (text.match(/q\w{7}/g) ?? []).sort()
    for (const [text, rejected] of [
      [result.mine, other],
      [result.theirs, own],
    ] as const) {
      const story = JSON.stringify({ seed, texts, result }, null, 1)
      const expected = new Set(wordsOf(result.now).filter((each) => each !== rejected))
      expect.soft(wordsOf(text), story).toEqual([...expected])
      const numbers = text.match(/^\d+/gm) ?? []
      expect.soft(numbers.map(Number), story).toEqual(numbers.map((_, at) => at + 1))
    }
  }
  expect(conflicts).toBeGreaterThan(expectedAtLeast(2 / 3, seeds.length))
}, 120_000)

test.each(['Meeting at 10', 'Meeting at 10. Call Ann first.'])(
  'the line “%s” of the other side does not join the last line of the chosen one',
  async (line) => {
    const own = 'Ran 5 km\nLunch with Bo'
    const other = `${line}\nLunch with Bo`
    expect(await outcomes(['', own, other])).toMatchObject({
      mine: `${own}\n${line}`,
      theirs: `${other}\nRan 5 km`,
    })
  },
)

test('either choice in a conflict of order gives that side’s order and keeps the new line', async () => {
  const added = '- silver birch\n- oak\n- elm\n- ash\n- copper beech\n- horse chestnut\n'
  const moved = '- ash\n- silver birch\n- copper beech\n- horse chestnut\n- oak\n'
  const { mine, theirs } = await outcomes([added.replace('- elm\n', ''), added, moved])
  expect(mine).toBe(added)
  expect(theirs).toBe(moved.replace('- copper', '- elm\n- copper'))
})

test('a check and a changed rule are reviewed in the open line, and the done line stays', async () => {
  const open = (unit: string, day: number) => `- [ ] Pills 🔁 every ${unit} 📅 2027-03-0${day}\n`
  const done = (unit: string) => `- [x] Pills 🔁 every ${unit} 📅 2027-03-01 ✅ 2027-03-01\n`
  const texts = [open('day', 1), open('week', 1), open('day', 2) + done('day')] as const
  expect(await outcomes(texts)).toMatchObject({
    now: open('week', 2) + done('week'),
    mine: open('week', 1) + done('week'),
    theirs: open('day', 2) + done('week'),
  })
})

test('choosing the side that left a line alone brings it back, if the other side joined it', async () => {
  const own = 'Talk to Carl about it\nMilk\n'
  const other = 'Talk to Bob about it, Milk\n'
  expect(await outcomes(['Talk to Ann about it\nMilk\n', own, other])).toMatchObject({
    places: [{ mine: own.trim(), theirs: other.trim() }],
    mine: own,
    theirs: other,
  })
})

test('[M6] choosing a wording of a repeating task keeps its check and its next date', async () => {
  const open = (mg: number, day: number) => `- [ ] Take ${mg} mg 🔁 every day 📅 2027-03-0${day}\n`
  const done = '- [x] Take 15 mg 🔁 every day 📅 2027-03-01 ✅ 2027-03-01\n'
  expect(await outcomes([open(5, 1), open(50, 1), open(15, 2) + done])).toMatchObject({
    mine: open(50, 2) + done,
    theirs: open(15, 2) + done,
  })
  expect(await outcomes(['- Tea\n', `- Tea\n${open(5, 1)}`, `- Tea\n${open(5, 2)}`])).toMatchObject(
    {
      places: [{ mine: open(5, 1).trim(), theirs: open(5, 2).trim() }],
    },
  )
})

test('[M6] choosing a next date of a repeating task keeps the check', async () => {
  const open = (day: number) => `- [ ] Rent 🔁 every week 📅 2027-03-0${day}\n`
  const done = (on: number) => `- [x] Rent 🔁 every week 📅 2027-03-01 ✅ 2027-03-0${on}\n`
  expect(await outcomes([open(1), open(5) + done(1), open(8) + done(2)])).toMatchObject({
    mine: open(5) + done(1),
    theirs: open(8) + done(1),
  })
})

test('[M6] a check and a new time make no conflict beside a task with the same words', async () => {
  const open = (time: string, day: number) =>
    `- [ ] Pills ⏰ ${time} 🔁 every day 📅 2027-03-0${day}\n`
  const done = (time: string) => `- [x] Pills ⏰ ${time} 🔁 every day 📅 2027-03-01 ✅ 2027-03-01\n`
  const note = (morning: string) => morning + open('21:00', 1)
  const checked = note(open('09:00', 2) + done('09:00'))
  const now = note(open('10:30', 2) + done('10:30'))
  const texts = [note(open('09:00', 1)), checked, note(open('10:30', 1))] as const
  expect(await outcomes(texts)).toEqual({ now, places: [], mine: now, theirs: now })
})

test('[M6] a dropped snooze is shown, and no choice takes back a check or reopens its day', async () => {
  const open = (day: number) => `- [ ] Pills ⏰ 09:00 🔁 every day 📅 2027-03-0${day}\n`
  const done = (day: number) => `${open(day).trim().replace('[ ]', '[x]')} ✅ 2027-03-0${day}\n`
  const snoozed = open(1).replace('⏰', '💤 2027-03-01 22:10 ⏰')
  const checked = open(3) + done(2)
  const note = (task: string, dose: number) => `${task}\n# Dose\n\nTake ${dose} mg\n`
  // I take the first check back and snooze that day, and they check the next one.
  const texts = [
    note(open(2) + done(1), 5),
    note(snoozed, 15),
    note(checked + done(1), 50),
  ] as const
  expect(await outcomes(texts)).toMatchObject({
    now: `${note(checked, 50)}Take 15 mg\n`,
    places: [{ mine: snoozed.trim() }, { mine: 'Take 15 mg', theirs: 'Take 50 mg' }],
    mine: note(checked, 15),
    theirs: note(checked, 50),
  })
})

test('either choice leaves one wording of a line that was moved and reworded whole', async () => {
  const note = (today: string, later: string) =>
    `## Today\n${today}- water plants\n## Later\n- pay rent\n${later}- book train\n`
  const texts = [note('- call Anna\n', ''), note('- write to Ben\n', ''), note('', '- call Anna\n')]
  expect(await outcomes(texts)).toMatchObject({
    mine: note('- write to Ben\n', ''),
    theirs: note('', '- write to Ben\n'),
  })
})

test.each<[string, Texts]>([
  [
    'days',
    [
      '5. April\n12. Mai: tea\n24. Juni\n',
      '5. April\n12. Mai: figs\n24. Juni\n',
      '5. April\n12. Mai: jam\n24. Juni\n',
    ],
  ],
  [
    'a day that both have changed',
    ['4. April\n7. Mai\n', '6. April\n7. Mai\n', '5. April\n7. Mai\n'],
  ],
  [
    'days of which two follow each other',
    [
      '5. April: tea\n6. Mai\n9. Mai\n',
      '5. April: figs\n6. Mai\n9. Mai\n',
      '5. April: jam\n6. Mai\n9. Mai\n',
    ],
  ],
  ['days that repeat', ['5. a\n5. tea\n6. b\n', '5. a\n5. figs\n6. b\n', '5. a\n5. jam\n6. b\n']],
  [
    'years',
    [
      '1998. tea\n1999. b\n2000. c\n',
      '1998. figs\n1999. b\n2000. c\n',
      '1998. jam\n1999. b\n2000. c\n',
    ],
  ],
  ['a true list', ['1. a\n2. tea\n3. b\n', '1. a\n2. figs\n3. b\n', '1. a\n2. jam\n3. b\n']],
])('[W4] a choice among %s gives that side’s numbers', async (_, texts) => {
  const { places, mine, theirs } = await outcomes(texts)
  expect(places).toHaveLength(1)
  expect([mine, theirs]).toEqual(texts.slice(1))
})
