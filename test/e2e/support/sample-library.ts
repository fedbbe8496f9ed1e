/** Notes to fill a device with. */
import type { SampleNote } from './test-device.ts'

const sourdough = `# Sourdough, the version that works

Three years of notes, boiled down. The secret is *time*, not technique: a **slow cold rise** forgives almost everything.

## The night before

- 100 g starter, fed in the morning and bubbling
- 350 g water, not warm, and 500 g flour: half strong white, the rest whatever is in the cupboard, though rye wants a little more water than you think
- 10 g salt, but only after the first half hour

> If it smells like yoghurt it is happy. If it smells like nail varnish, feed it twice and wait a day.

## Folding

1. Stretch and fold four times, every thirty minutes
2. Rest until it has grown by half
3. Into the basket, then the fridge for 12 to 18 hours

- [x] Ask Mira for her grandmother's rye
- [ ] Try the \`80 %\` one again in October

\`\`\`js
const hydration = (water, flour) => Math.round((water / flour) * 100)
hydration(350, 500) // 70
\`\`\`

More at [the bakery's own page](https://example.org/bread).
`

/** In the order of the list. */
export const someNotes: readonly SampleNote[] = [
  { body: sourdough, tags: ['kitchen', 'recipes'], pinned: true, age: 3 },
  {
    body: '# Reading list\n\n- The Peregrine, J. A. Baker\n- Seeing Like a State\n- A Pattern Language, again\n',
    tags: ['books'],
    pinned: true,
    age: 60 * 26,
  },
  {
    body: 'Call with Anouk about the lease\n\nShe can move the date to the 14th. Ask for the *written* version before Friday, and whether the cellar is part of it.',
    tags: ['flat'],
    age: 1,
  },
  {
    body: '# Garden, spring\n\nBroad beans in the north bed, under fleece. The quince wants pruning before the buds show.',
    tags: ['garden'],
    notebook: 'House',
    icon: '🌱',
    age: 42,
  },
  {
    body: '# Talk: what “saved” means\n\nOpen with the lost thesis. Then the three promises, each with the machine that keeps it.',
    tags: ['work', 'talks'],
    notebook: 'Work',
    age: 95,
  },
  {
    body: 'Packing for the coast\n\n- [ ] Good knife\n- [ ] Tide table\n- [x] Second jumper',
    age: 60 * 5,
  },
  {
    body: '# Omas Pflaumenkuchen\n\nHefe, keine Eier im Teig. Die Zwetschgen dicht an dicht, wie Schindeln.',
    tags: ['work'],
    age: 60 * 22,
  },
  {
    body: '# Letter to the council\n\nRegarding the lime trees on the north side of the square',
    tags: ['letters'],
    age: 60 * 30,
  },
  {
    body: 'Measurements\n\nAlcove 1,184 × 412. Ceiling slopes from 2,310 to 2,255.',
    tags: ['flat'],
    age: 60 * 49,
  },
  {
    body: '# Why the tests were slow\n\nNot the disk. Every one of them started its own clock.',
    tags: ['work'],
    age: 60 * 75,
  },
  {
    body: 'Wine from the evening at Jonas’\n\nThe orange one: Radikon, 2016. Not the other.',
    age: 60 * 24 * 6,
  },
  {
    body: '# Bicycle\n\nRear hub service due at 6,000 km. Chain: 11-speed, 116 links.',
    age: 60 * 24 * 9,
  },
  {
    body: '# Ideas for the small room\n\nA desk along the whole window. Nothing on the floor.',
    tags: ['flat'],
    age: 60 * 24 * 15,
  },
  {
    body: 'Lisbon, four days\n\nTram early, museum late. Book the tile place on the hill.',
    tags: ['travel'],
    age: 60 * 24 * 33,
  },
  {
    body: '# Phrases worth keeping\n\n“The map is not the territory, but it is on the table.”',
    tags: ['books'],
    age: 60 * 24 * 61,
  },
  { body: 'Old packing list', trashed: true, age: 60 * 24 * 3 },
  {
    body: '# Draft that went nowhere\n\nA beginning without a middle.',
    trashed: true,
    age: 60 * 24 * 12,
  },
]

export function manyNotes(number: number): readonly SampleNote[] {
  const topics = ['Meeting', 'Recipe', 'Letter', 'Idea', 'List', 'Plan', 'Note on']
  return Array.from({ length: number }, (_, at) => ({
    body: `# ${topics[at % topics.length]} ${at + 1}\n\nThe ${at + 1}. of many, with a few words to look at.`,
    tags: [`tag ${at % 12}`],
    age: at * 7,
  }))
}

/** More notebooks and tags than a sidebar has room for. */
export const manyNotebooks: readonly SampleNote[] = Array.from({ length: 40 }, (_, at) => ({
  body: `Minutes ${at + 1}`,
  notebook: `Project ${at + 1}`,
  tags: [`topic-${at + 1}`],
  age: at,
}))
