/** [I7] Saves of an old text that share words with a newer change. `SEED` and `RUNS` choose the generated cases. */
import { expect, test } from 'vitest'
import { Dice } from '../../sim/editing/dice.ts'
import { seedRange } from '../../support/volume.ts'
import { MirroredDesk, root } from './support/mirrored-desk.ts'

const path = `${root}/Trip.md`
const textOf = (lines: string) => `Trip\n\n${lines}\n`

/** The mirror writes each of the versions, and then another program saves. */
async function savedAfter([first, ...later]: string[], ...saves: string[]) {
  const device = await MirroredDesk.open()
  const id = await device.create(textOf(first))
  await device.choose(root)
  await device.settle()
  for (const lines of later) {
    await device.put(id, textOf(lines))
    await device.settle()
  }
  for (const lines of saves) {
    device.files.save(path, textOf(lines))
    await device.settle()
  }
  const { text } = device.note(id)
  expect(device.files.text(path)).toBe(text)
  return { text, conflicts: device.conflicts(id).join('\n') }
}

const monday = 'The flight is on Monday'
const tuesday = 'The flight is on Tuesday'
const taxi = 'Book a taxi on Tuesday'

test.for([
  ['a word', monday, tuesday, taxi],
  ['a number', 'The rent is 800', 'The rent is 850', 'The deposit is 850'],
  ['a date', 'Due on 2027-01-09', 'Due on 2027-02-14', 'Call Ann on 2027-02-14'],
  ['added words', 'Meet Ann', 'Meet Ann at the station', 'Buy flowers at the station'],
  ['a check', '- [ ] Pack', '- [x] Pack', '- [x] Book a room'],
  ['a sign', 'The balance is 50', 'The balance is -50', 'Yesterday -20'],
  ['an order', 'Ann pays Bob', 'Bob pays Ann', 'Next time Bob pays Ann'],
  ['characters', '航班在周一', '航班在周二', '周二订出租车'],
])('an old buffer whose new line shares %s keeps the change', async ([, old, changed, added]) => {
  for (const withAdded of [
    (line: string) => `${line}\n${added}`,
    (line: string) => `${line}\n\n${added}`,
    (line: string) => `${added}\n\nNotes\n\n${line}`,
  ]) {
    const start = (line: string) => withAdded(line).replace(added, '').trim()
    expect(await savedAfter([start(old), start(changed)], withAdded(old))).toEqual({
      text: textOf(withAdded(changed)),
      conflicts: '',
    })
  }
})

test.for([
  ['goes on in the same line', [monday, tuesday], `${monday}, taxi on Tuesday`, 'is on Tuesday'],
  [
    'has one of two changes',
    [`${monday}\n\nNotes`, `${tuesday}\n\nNotes\n\nAsk Ann for the keys`],
    `${monday}\n${taxi}\n\nNotes\n\nAsk Ann for the keys`,
    tuesday,
  ],
  ['has a similar new line', ['Notes', 'Notes\nCall Bob on Tuesday'], `Notes\n${taxi}`, 'Call Bob'],
  [
    'has the words of a new line in another one',
    ['Notes', 'Notes\nDentist on Tuesday'],
    'Notes\nTaxi to the Dentist on Tuesday at nine\nBack on Tuesday',
    'Dentist on Tuesday',
  ],
  [
    'checks an equal line',
    ['Mon\n- [ ] pill\nTue\n- [ ] pill', 'Mon\n- [x] pill\nTue\n- [ ] pill'],
    'Mon\n- [ ] pill\nTue\n- [x] pill',
    'Mon\n- [x] pill',
  ],
  [
    'lacks a change that was taken back',
    [monday, tuesday, monday],
    `${tuesday}\nBook a taxi on Monday`,
    monday,
  ],
  [
    'lacks two numbers that changed places',
    ['2 adults, 3 children', '3 adults, 2 children'],
    '2 adults, 3 children\nLast year: 3 adults, 2 children',
    '\n3 adults',
  ],
] as const)('an old buffer that %s loses nothing silently', async ([, versions, saved, kept]) => {
  const { text, conflicts } = await savedAfter([...versions], saved)
  expect(`${text}\n${conflicts}`).toContain(kept)
})

test.for([`${monday}\n${taxi}`, `${monday} at nine`, monday])(
  'a conflict holds one editor’s correction when a second one saves %j',
  async (saved) => {
    expect(await savedAfter([monday], tuesday, saved)).toEqual({
      text: textOf(saved),
      conflicts: expect.stringContaining(tuesday),
    })
  },
)

test('a word that is partly deleted and typed again lists no conflict', async () => {
  const saves = ['The flight is on Mon', `${monday} at nine`]
  expect(await savedAfter([monday], ...saves)).toEqual({ text: textOf(saves[1]), conflicts: '' })
})

test.for([
  `${tuesday}\n${taxi}`,
  `${tuesday} at nine`,
  'Our flight is on Tuesday',
  `${taxi}\n\n${tuesday}`,
])('an editor that has reloaded saves %j without a conflict', async (saved) => {
  expect(await savedAfter([monday, tuesday], saved)).toEqual({ text: textOf(saved), conflicts: '' })
})

test('whatever words they share, the lines of Quire and of an old buffer stand or are in a conflict', async () => {
  const values = ['Monday', 'Tuesday', '9', '10', '2027-01-09', 'the 9 of May', 'Ann']
  const topics = ['The flight is', 'Dinner is', 'Rent is due', 'Dentist', 'We leave', 'Pay Bob']
  for (const seed of seedRange(40)) {
    const dice = new Dice(seed)
    const free = [...topics]
    const newLine = () => `- ${free.splice(dice.below(free.length), 1)} on ${dice.pick(values)}`
    const old = [newLine(), newLine(), newLine()]
    const edited = (at: number) =>
      dice.chance(50)
        ? old.with(at, old[at].replace(/ on .*/, ` on ${dice.pick(values)}`))
        : old.toSpliced(dice.below(4), 0, newLine())
    const inQuire = edited(0)
    const saved = edited(2)
    const { text, conflicts } = await savedAfter(
      [old.join('\n'), inQuire.join('\n')],
      saved.join('\n'),
    )
    const label = JSON.stringify({ seed, old, inQuire, saved })
    for (const line of [...inQuire, ...saved].filter((each) => !old.includes(each)))
      expect.soft(`${text}\n${conflicts}`.split('\n'), label).toContain(line)
  }
})
