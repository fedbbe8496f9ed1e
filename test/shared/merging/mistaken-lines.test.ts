/** Lines that their words do not identify: nearly equal ones, equal ones and rewritten ones. `SEED` and `RUNS` choose the generated cases. */
import { expect, test } from 'vitest'
import { merge } from '../../../src-shared/merging/merge.ts'
import { seededRandom } from '../../support/seeded-random.ts'
import { seedRange } from '../../support/volume.ts'

const tasks = (...names: string[]) =>
  names.map((name) => (name.startsWith('[') ? `- ${name}\n` : `- [ ] ${name}\n`)).join('')
const table = (...rows: string[]) =>
  `| What | State |\n|---|---|\n${rows.map((row) => `| ${row} |\n`).join('')}`

/** The base, the two sides, and the words of each side that the conflict must hold. */
const listed = {
  'an item that only a short name tells from its neighbors': [
    tasks('Call Bob today', 'Call Ida today', 'Call Gus today'),
    tasks('Phone Gus today', 'Call Jo today'),
    tasks('Call Bob today', 'Call Ida today', '[x] Call Gus today'),
    'Phone Gus',
    '[x] Call Gus',
  ],
  'a row that only a number tells from its neighbors': [
    table('Read chapter 8 | open', 'Read chapter 12 | open', 'Read chapter 4 | open'),
    table('Skim 4 | open'),
    table('Read chapter 8 | open', 'Read chapter 12 | open', 'Read chapter 4 | done'),
    'Skim 4',
    '4 | done',
  ],
  'a rewritten sentence that is joined to the next': [
    'It rains. The dentist called. We stay at home.\n',
    'It rains. Nobody came, so we stay at home.\n',
    'It rains. A parcel arrived. We stay at home.\n',
    'Nobody came',
    'A parcel',
  ],
  'a rewritten sentence that is joined to the one before': [
    'It rains all day. The dentist called. We stay.\n',
    'It rains all day, and nobody came. We stay.\n',
    'It rains all day. A parcel arrived. We stay.\n',
    'nobody came',
    'A parcel',
  ],
  'a rewritten sentence that looks like an abbreviation': [
    'It rains. Dentist. We stay.\n',
    'It rains. Gym. We stay.\n',
    'It rains. Swimming. We stay.\n',
    'Gym',
    'Swimming',
  ],
  'a rewritten item that becomes a heading': [
    '- Trees\n  - oak\n- Dentist\n',
    '- Trees\n  - oak\n- Gym\n',
    '- Trees\n  - oak\n## Swimming\n',
    'Gym',
    'Swimming',
  ],
}

test.each(Object.entries(listed))('%s is listed', (_, [base, one, other, mine, theirs]) => {
  for (const [committed, ours, first, second] of [
    [one, other, mine, theirs],
    [other, one, theirs, mine],
  ]) {
    const { text, conflicts } = merge(base, committed, ours, null)
    expect(text).toContain(first)
    expect(text).toContain(second)
    const sides = conflicts.map((each) => [
      committed.slice(each.committed.from, each.committed.to),
      ours.slice(each.ours.from, each.ours.to),
    ])
    expect(sides).toEqual([[expect.stringContaining(first), expect.stringContaining(second)]])
  }
})

const clean = {
  'both delete an item, and each ticks a neighbor': [
    tasks('Call Bob', 'Dentist', 'Call Gus'),
    tasks('[x] Call Bob', 'Call Gus'),
    tasks('Call Bob', '[x] Call Gus'),
    tasks('[x] Call Bob', '[x] Call Gus'),
  ],
  'both delete a sentence, and each corrects a neighbor': [
    'It rians all day. The dentist called. We stay at hoem now.\n',
    'It rains all day. We stay at hoem now.\n',
    'It rians all day. We stay at home now.\n',
    'It rains all day. We stay at home now.\n',
  ],
  'one deletes an item and ticks its neighbor, and the other ticks the deleted one': [
    tasks('Read chapter 1', 'Read chapter 2', 'Read chapter 3'),
    tasks('[x] Read chapter 1', 'Read chapter 3'),
    tasks('Read chapter 1', '[x] Read chapter 2', 'Read chapter 3'),
    tasks('[x] Read chapter 1', '[x] Read chapter 2', 'Read chapter 3'),
  ],
}

test.each(Object.entries(clean))('%s: no conflict', (_, [base, one, other, text]) => {
  expect(merge(base, one, other, null)).toEqual({ text, conflicts: [] })
  expect(merge(base, other, one, null)).toEqual({ text, conflicts: [] })
})

interface Entry {
  readonly name: string
  readonly isDone?: boolean
}

const forms = {
  list: (all: readonly Entry[]) =>
    tasks(...all.map(({ name, isDone }) => (isDone ? `[x] ${name}` : name))),
  table: (all: readonly Entry[]) =>
    table(...all.map(({ name, isDone }) => `${name} | ${isDone ? 'done' : 'open'}`)),
}

test.each(Object.entries(forms))(
  'after one operation in a %s with equal entries, a tick is on its entry, or a conflict is listed',
  (_, write) => {
    const sorted = (text: string) => text.split('\n').sort()
    for (const seed of seedRange(150)) {
      const { below } = seededRandom(seed)
      const draw = (): Entry => ({ name: ['tea', 'tea', 'milk', 'figs'][below(4)] })
      const base = Array.from({ length: 3 + below(3) }, draw)
      const at = below(base.length)
      const rest = base.toSpliced(at, 1)
      const edited = [
        rest,
        rest.toSpliced(below(base.length), 0, base[at]),
        base.toSpliced(at, 0, draw()),
      ][below(3)]
      const target = base[below(base.length)]
      const tick = (all: readonly Entry[]) =>
        all.map((each) => (each === target ? { ...each, isDone: true } : each))
      const expected = tick(edited.includes(target) ? edited : [...edited, target])
      const { text, conflicts } = merge(write(base), write(edited), write(tick(base)), null)
      if (conflicts.length === 0)
        expect(sorted(text), `SEED=${seed}`).toEqual(sorted(write(expected)))
    }
  },
)
