/** Invariant: in a diary whose days repeat their tasks, each edit stays in its day and each new day stays whole. */
import { expect, test } from 'vitest'
import type { Random } from '../../../src-shared/basics/random.ts'
import { merge } from '../../../src-shared/merging/merge.ts'
import { seededRandom } from '../../support/seeded-random.ts'
import { seedRange } from '../../support/volume.ts'
import { pick, several } from './data/model.ts'

interface Day {
  title: string
  readonly tasks: string[]
}

type Edit = (day: Day, task: number) => void

const rewrite =
  (change: (line: string) => string): Edit =>
  ({ tasks }, at) => {
    tasks[at] = change(tasks[at] as string)
  }
const tick = rewrite((line) => line.replace('[ ]', '[x]'))
const edits: Readonly<Record<string, Edit>> = {
  'ticks a task': tick,
  'adds a task': rewrite((line) => `${line}\n- [ ] buy stamps`),
  'extends a task': rewrite((line) => `${line} twice`),
  'extends a title': (day) => {
    day.title += ' rainy'
  },
}

function diaryOf(random: Random, edit: Edit) {
  const form = pick(random, ['Day N', '## N May'])
  const isNewestFirst = random.below(2) === 0
  let count = 0
  const newDay = (): Day => ({
    title: form.replace('N', String(++count)),
    tasks: ['pills', 'walk', 'call Ann'].map((task) => `- [${pick(random, [...'  x'])}] ${task}`),
  })
  const base = several(random, 1, 4, newDay)
  const placed = (edit: Edit) => ({ edit, day: random.below(base.length), task: random.below(3) })
  const sideWith = (last: Edit) => ({
    edits: [...several(random, 0, 2, () => placed(tick)), placed(last)],
    days: several(random, 0, 2, newDay),
  })
  const one = sideWith(tick)
  const other = sideWith(edit)
  const write = (...sides: readonly (typeof one)[]) => {
    const olds = structuredClone(base)
    // Ticks come first, so that they find the same task whichever side is applied first.
    const all = sides.flatMap(({ edits }) => edits)
    all.sort((a, b) => Number(b.edit === tick) - Number(a.edit === tick))
    for (const { edit, day, task } of all) edit(olds[day] as Day, task)
    const news = sides.flatMap(({ days }) => days)
    const days = isNewestFirst ? [...news, ...olds] : [...olds, ...news]
    return `Log\n${days.map(({ title, tasks }) => `\n${title}\n${tasks.join('\n')}\n`).join('')}`
  }
  return {
    texts: [write(), write(one), write(other)] as const,
    results: [write(one, other), write(other, one)],
  }
}

test.each(Object.entries(edits))('both tick and add days, and one also %s', (_, edit) => {
  for (const seed of seedRange(100, 0)) {
    const { texts, results } = diaryOf(seededRandom(seed), edit)
    const [base, one, other] = texts
    expect(results, `seed ${seed}`).toContain(merge(base, one, other).text)
    expect(results, `seed ${seed}`).toContain(merge(base, other, one).text)
  }
})
