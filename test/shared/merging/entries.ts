import type { Case } from './everyday.ts'

/** Both append, and both additions stand whole, in either order. */
function appended(name: string, base: string, one: string, other: string): Case {
  return {
    name,
    base,
    one: base + one,
    other: base + other,
    is: [base + one + other, base + other + one],
  }
}

const day = (date: string, pills: string, walk: string) =>
  `\n${date}\n- [${pills}] pills\n- [${walk}] walk\n`
const diary = `Log\n${day('2 May', ' ', ' ')}`

/** Diaries, recipes and checklists: entries that differ in their first line and share the rest. */
export const entries: readonly Case[] = [
  appended('two days with the same tasks', 'Log\n', day('3 May', 'x', ' '), day('4 May', ' ', 'x')),
  appended(
    'two days after a day with the same tasks',
    diary,
    day('3 May', 'x', ' '),
    day('4 May', ' ', 'x'),
  ),
  appended('two days in an empty note', '', '3 May\n- pills\n', '4 May\n- pills\n'),
  appended(
    'two days without a blank line',
    '2 May\n- pills\n',
    '3 May\n- pills\n',
    '4 May\n- pills\n',
  ),
  appended(
    'two days whose lists follow a blank line',
    'Log\n',
    '\n3 May\n\n- pills\n',
    '\n4 May\n\n- pills\n',
  ),
  appended(
    'two days that end with the same sentence',
    'Log\n',
    '\n3 May\nRain. Slept well.\n',
    '\n4 May\nSun. Slept well.\n',
  ),
  appended(
    'two days that end with the same paragraph',
    'Log\n',
    '\n**3 May**\n\nSlept well.\n',
    '\n**4 May**\n\nSlept well.\n',
  ),
  appended(
    'two days with the same subheading',
    '# Log\n',
    '\n3 May\n### Meals\n- soup\n',
    '\n4 May\n### Meals\n- soup\n',
  ),
  appended(
    'two days, one of them with a subheading',
    '# Log\n',
    '\n3 May\n### Meals\n- soup\n',
    '\n4 May\n### Sport\n- run\n',
  ),
  appended(
    'two days with the same table',
    'Log\n',
    '\n3 May\n\n| a | b |\n| - | - |\n| 1 | 2 |\n',
    '\n4 May\n\n| a | b |\n| - | - |\n| 1 | 2 |\n',
  ),
  appended(
    'two days with the same code',
    'Log\n',
    '\n3 May\n```\nmake\n```\n',
    '\n4 May\n```\nmake\n```\n',
  ),
  appended(
    'two days with the same quotation',
    'Log\n',
    '\n> 3 May\n> fine\n',
    '\n> 4 May\n> fine\n',
  ),
  appended('two days with CRLF', 'Log\r\n', '\r\n3 May\r\n- pills\r\n', '\r\n4 May\r\n- pills\r\n'),
  appended(
    'two days, each after a rule',
    'Log\n',
    '\n---\n\n3 May\n- pills\n',
    '\n---\n\n4 May\n- pills\n',
  ),
  appended(
    'two new lists that begin differently',
    'Log\n',
    '\n- 3 May\n- pills\n',
    '\n- 4 May\n- pills\n',
  ),
  appended(
    'two new lists after an old one',
    '- 2 May\n- pills\n',
    '\n- 3 May\n- pills\n',
    '\n- 4 May\n- pills\n',
  ),
  appended(
    'two days as items with the same sub-items',
    '- 2 May\n  - pills\n',
    '- 3 May\n  - pills\n',
    '- 4 May\n  - pills\n',
  ),
  appended(
    'two recipes with headings of one level',
    '# Recipes\n',
    '\n## Waffles\n## You need\n- eggs\n',
    '\n## Crêpes\n## You need\n- eggs\n',
  ),
  appended(
    'two pairs of days that share the second heading',
    '# Log\n',
    '\n## Ann\n- ran\n\n## Notes\n- fine\n',
    '\n## Bob\n- ran\n\n## Notes\n- fine\n',
  ),
  {
    name: 'two days under the same new heading',
    base: '# Log\n',
    one: '# Log\n\n## May\n\n3 May\n- pills\n',
    other: '# Log\n\n## May\n\n4 May\n- pills\n',
    is: [
      '# Log\n\n## May\n\n3 May\n- pills\n\n4 May\n- pills\n',
      '# Log\n\n## May\n\n4 May\n- pills\n\n3 May\n- pills\n',
    ],
  },
  {
    name: 'the same day is one entry',
    base: 'Log\n',
    one: `Log\n${day('3 May', 'x', ' ')}`,
    other: `Log\n${day('3 May', ' ', 'x')}`,
    is: [`Log\n${day('3 May', 'x', 'x')}`],
  },
  {
    name: 'the same item for the old list, and then two days',
    base: '- milk\n',
    one: '- milk\n- eggs\n\n3 May\n- eggs\n',
    other: '- milk\n- eggs\n\n4 May\n- eggs\n',
    is: [
      '- milk\n- eggs\n\n3 May\n- eggs\n\n4 May\n- eggs\n',
      '- milk\n- eggs\n\n4 May\n- eggs\n\n3 May\n- eggs\n',
    ],
  },
  {
    name: 'an item for the old list, and a day with the same item',
    base: '- milk\n- tea\n',
    one: '- milk\n- eggs\n- tea\n',
    other: '- milk\n- tea\n\n3 May\n- eggs\n',
    is: ['- milk\n- eggs\n- tea\n\n3 May\n- eggs\n'],
  },
  {
    name: 'two days at the top',
    base: diary,
    one: `Log\n${day('3 May', 'x', ' ')}${day('2 May', ' ', ' ')}`,
    other: `Log\n${day('4 May', ' ', 'x')}${day('2 May', ' ', ' ')}`,
    is: [
      `Log\n${day('3 May', 'x', ' ')}${day('4 May', ' ', 'x')}${day('2 May', ' ', ' ')}`,
      `Log\n${day('4 May', ' ', 'x')}${day('3 May', 'x', ' ')}${day('2 May', ' ', ' ')}`,
    ],
  },
  {
    name: 'one ticks in a day and adds the next, the other ticks in the same day',
    base: diary,
    one: `Log\n${day('2 May', 'x', ' ')}${day('3 May', ' ', ' ')}`,
    other: `Log\n${day('2 May', ' ', 'x')}`,
    is: [`Log\n${day('2 May', 'x', 'x')}${day('3 May', ' ', ' ')}`],
  },
  {
    name: 'one changes the title and deletes a day, the other ticks in the day before',
    base: diary + day('3 May', ' ', ' '),
    one: `Diary\n${day('2 May', ' ', ' ')}`,
    other: `Log\n${day('2 May', 'x', ' ')}${day('3 May', ' ', ' ')}`,
    is: [`Diary\n${day('2 May', 'x', ' ')}`],
  },
  {
    name: 'one deletes a day, the other ticks in it',
    base: diary + day('3 May', ' ', ' '),
    one: diary,
    other: diary + day('3 May', 'x', ' '),
    is: [`${diary}\n3 May\n- [x] pills\n`],
  },
  {
    name: 'both tick the same task and put a day with the unticked task above',
    base: diary,
    one: `Log\n${day('3 May', ' ', ' ')}${day('2 May', ' ', 'x')}`,
    other: `Log\n${day('4 May', ' ', ' ')}${day('2 May', ' ', 'x')}`,
    is: [
      `Log\n${day('3 May', ' ', ' ')}${day('4 May', ' ', ' ')}${day('2 May', ' ', 'x')}`,
      `Log\n${day('4 May', ' ', ' ')}${day('3 May', ' ', ' ')}${day('2 May', ' ', 'x')}`,
    ],
  },
  {
    name: 'one extends a task and puts a day with its old words above, the other ticks',
    base: diary,
    one: `Log\n${day('3 May', ' ', ' ')}\n2 May\n- [ ] pills\n- [ ] walk twice\n`,
    other: `Log\n${day('2 May', 'x', ' ')}`,
    is: [`Log\n${day('3 May', ' ', ' ')}\n2 May\n- [x] pills\n- [ ] walk twice\n`],
  },
  {
    name: 'the line between two lists comes back with an edited item, also if it was rewritten elsewhere',
    base: 'Ann\n- tea\n\nBob\n- milk\n\nThat is all.\n',
    one: 'Ann\n- tea\n\nThat is all.\n\nBob is away\n',
    other: 'Ann\n- tea\n\nBob\n- oat milk\n\nThat is all.\n',
    is: ['Ann\n- tea\n\nBob\n- oat milk\n\nThat is all.\n\nBob is away\n'],
  },
  {
    name: 'one puts the first word of an item and a new line above it, the other edits the item',
    base: 'Monday\n- call the bank about the loan\n',
    one: 'Monday\n- call\n\nTuesday\n- call the bank about the loan\n',
    other: 'Monday\n- call the bank about the new loan\n',
    is: ['Monday\n- call\n\nTuesday\n- call the bank about the new loan\n'],
  },
  {
    name: 'one continues a paragraph with a sentence that the other has in a new paragraph',
    base: 'Intro.\n',
    one: 'Intro. We stayed inside.\n',
    other: 'Intro.\n\nIt was cold. We stayed inside.\n',
    is: ['Intro. We stayed inside.\n\nIt was cold. We stayed inside.\n'],
  },
  {
    name: 'both add the same two sections, and fill the first differently',
    base: 'Log\n',
    one: 'Log\n\n## May\nwind\n\n## June\nsun\n',
    other: 'Log\n\n## May\nrain\n\n## June\nsun\n',
    is: [
      'Log\n\n## May\nwind\nrain\n\n## June\nsun\n',
      'Log\n\n## May\nrain\nwind\n\n## June\nsun\n',
    ],
  },
  {
    name: 'one adds a line of dots, one a line of words',
    base: 'We meet\n',
    one: 'We meet\nat noon\n',
    other: 'We meet\n...\n',
    is: ['We meet\nat noon\n...\n', 'We meet\n...\nat noon\n'],
  },
  {
    name: 'both add a line, on different sides of a renamed heading',
    base: '## Plan\n',
    one: '## Plan\nRain today\n',
    other: 'Rain today\n## Plan A\n',
    is: ['Rain today\n## Plan A\nRain today\n'],
  },
  {
    name: 'one rewords a task, one adds the new wording as a ticked task',
    base: '- [ ] call\n- [ ] mail\n',
    one: '- [ ] call\n- [x] call Ann\n- [ ] mail\n',
    other: '- [ ] call Ann\n- [ ] mail\n',
    is: ['- [ ] call Ann\n- [x] call Ann\n- [ ] mail\n'],
  },
  {
    name: 'one ticks a task, one adds it again',
    base: '- [ ] call\n- [ ] mail\n- [ ] pay\n',
    one: '- [ ] call\n- [ ] Call\n- [ ] mail\n- [ ] pay\n',
    other: '- [x] call\n- [ ] mail\n- [ ] pay\n',
    is: ['- [x] call\n- [ ] Call\n- [ ] mail\n- [ ] pay\n'],
  },
  {
    name: 'each makes a list of another line, and adds the same item to it',
    base: 'Ann came\nBob left\n\n## Later\n\nEve sang\nMax ran\n',
    one: '- Ann came\n- milk\nBob left\n\n## Later\n\nEve sang\nMax ran\n',
    other: 'Ann came\nBob left early\n\n## Later\n\n- Eve sang\n- milk\nMax ran\n',
    is: ['- Ann came\n- milk\nBob left early\n\n## Later\n\n- Eve sang\n- milk\nMax ran\n'],
  },
  {
    name: 'one moves an item and copies its sub-item, one edits the sub-item',
    base: '- May\n  - rain\nThe long line stays here.\nAnother long line stays too.\n',
    one: '- May\n  - rain today\nThe long line stays here.\nAnother long line stays too.\n',
    other:
      'The long line stays here.\nAnother long line stays too.\n- June\n  - rain\n- May\n  - rain\n',
    is: [
      'The long line stays here.\nAnother long line stays too.\n- June\n  - rain\n- May\n  - rain today\n',
    ],
  },
]
