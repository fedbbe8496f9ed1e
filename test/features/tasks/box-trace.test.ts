/** `RUNS` and `SEED` try more. */
import { expect, test } from 'vitest'
import {
  type BoxTrace,
  boxesIn,
  removedBoxesMax,
  traceVersion,
} from '../../../src-main/features/tasks/box-trace.ts'
import { diff } from '../../../src-shared/merging/diff.ts'
import { replacing, splice } from '../../../src-shared/notes/replicated/splice.ts'
import { seededRandom } from '../../support/seeded-random.ts'
import { firstSeed, runCount } from '../../support/volume.ts'

/** For each box of the last text, the position of the text that checked it. Each is saved whole, as by another app. */
function timesAfter(...texts: string[]) {
  let trace: BoxTrace = { boxes: boxesIn(texts[0]), removed: [] }
  for (let at = 1; at < texts.length; at++)
    trace = traceVersion(trace, diff(texts[at - 1], texts[at]), texts[at], String(at))
  return trace.boxes.map(({ checkedAt }) => checkedAt && Number(checkedAt))
}

test.each([
  ['arrived checked', ['- [x] a', '- [x] a\n- [x] b'], [null, null]],
  ['checked again', ['- [ ] a', '- [x] a', '- [ ] a', '- [X] a'], [3]],
  ['unchecked', ['- [ ] a', '- [x] a', '- [ ] a'], [null]],
  ['cancelled', ['- [ ] a', '- [-] a'], [null]],
  ['in progress before', ['> 1. [/] a\r\n', '> 1. [x] a\r\n'], [1]],
  ['typed into the box', ['- [ ] a', '- [] a', '- [x] a', '- [xx] a', '- [x] a'], [4]],
  ['typed as checked', ['- []', '- [x]', '- [x] a'], [null]],
  ['reworded', ['- [ ] Call', '- [x] Call Mira', '  - [x] Call Ada'], [1]],
  ['copied', ['- [ ] a\n', '- [x] a\n', '- [x] a\ntext\n- [x] a\n'], [1, null]],
  ['cut and pasted', ['- [ ] a\nb\n', '- [x] a\nb\n', 'b\n', 'b\n- [x] a\n'], [1]],
  [
    'checked and sorted down',
    ['- [ ] a\n- [ ] b\n- [ ] c\n', '- [ ] b\n- [ ] c\n- [x] a\n'],
    [null, null, 1],
  ],
  ['swapped', ['- [x] a\n- [ ] b\n', '- [ ] b\n- [x] a\n'], [null, null]],
  ['pasted over an open task', ['- [ ] Call Mira\n', '- [x] Buy soap\n'], [null]],
])('a task that is %s', (_name, texts, times) => {
  expect(timesAfter(...texts)).toEqual(times)
})

test('a limited number of removed lines keep their times', () => {
  const lines = Array.from({ length: removedBoxesMax + 1 }, (_, at) => `- [x] ${at}\n`).join('')
  const times = timesAfter(lines.replaceAll('x', ' '), lines, '', lines)
  expect(times.filter((time) => time === 1)).toHaveLength(removedBoxesMax)
})

test('among repeated lines, each box has the time of its own last check', () => {
  for (let seed = firstSeed(); seed < firstSeed() + runCount(200); seed++) {
    const random = seededRandom(seed)
    const lines: { mark: string; words: string; time: string | null }[] = []
    const textOf = (some: typeof lines) =>
      some.map(({ mark, words }) => `- [${mark}] ${words}\n`).join('')
    let trace: BoxTrace = { boxes: [], removed: [] }
    let text = ''
    const edit = (from: number, length: number, insert: string, at: string) => {
      const changes = replacing(text.length, from, from + length, insert)
      text = splice(text, changes)
      trace = traceVersion(trace, changes, text, at)
    }
    for (let step = 0; step < 40; step++) {
      const at = random.below(lines.length + 1)
      const from = textOf(lines.slice(0, at)).length
      const line = lines[at]
      const action = random.below(6)
      if (line === undefined || action === 0) {
        // A checked line that equals a removed one would be that line, pasted again.
        const mark = trace.removed.length === 0 && random.below(3) === 0 ? 'x' : ' '
        const added = { mark, words: ['milk', 'eggs'][random.below(2)], time: null }
        lines.splice(at, 0, added)
        edit(from, 0, textOf([added]), `${step}`)
      } else if (action === 1) edit(from, textOf(lines.splice(at, 1)).length, '', `${step}`)
      else if (action === 2) {
        edit(from + 6, line.words.length, 'milk', `${step}`)
        line.words = 'milk'
      } else {
        line.mark = line.mark === 'x' ? ' ' : 'x'
        line.time = line.mark === 'x' ? `${step}` : null
        edit(from + 3, 1, line.mark, `${step}`)
      }
      expect(text).toBe(textOf(lines))
      expect(
        trace.boxes.map(({ checkedAt }) => checkedAt),
        `seed ${seed}`,
      ).toEqual(lines.map(({ time }) => time))
    }
  }
})
