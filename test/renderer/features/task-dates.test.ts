import { CompletionContext } from '@codemirror/autocomplete'
import { EditorState, Text, type TransactionSpec } from '@codemirror/state'
import * as fc from 'fast-check'
import { afterEach, describe, expect, test, vi } from 'vitest'
import { openTasksOf } from '../../../src-main/core/derived/note-tasks.ts'
import { boundedMarkdown } from '../../../src-renderer/editor/bounded-markdown.ts'
import { chipsIn, labelOfChip } from '../../../src-renderer/editor/preview/task-chips.ts'
import {
  completeDate,
  dueDistanceMax,
} from '../../../src-renderer/features/tasks/dates/completion.ts'
import { followLine } from '../../../src-renderer/features/tasks/dates/task-lines.ts'
import { nextRows } from '../../../src-renderer/features/tasks/task-rows.ts'
import { difference } from '../../../src-renderer/session/difference.ts'
import { cases } from '../../support/volume.ts'

test.each([
  ['Pay 📅 2027-05-13', ['Overdue, Thu 13 May']],
  ['Pay [due:: 2027-05-14]', ['Today']],
  ['Pay (due 2028-01-03)', ['3 Jan 2028']],
  ['Pay due: 2027-05-21 2:00-3:00 pm', ['Fri 21 May 14:00–15:00']],
  ['Pay ⏰ 2027-05-15 09:00', ['Tomorrow 09:00']],
  ['Pay ⏰ 09:00 🔁 every day 📅 2027-05-21', ['09:00', 'Every day', 'Fri 21 May']],
  ['Pay ➕ 2027-05-10 🛫 2027-05-11 ⏳ 2027-05-12', ['Mon 10 May', 'Tue 11 May', 'Wed 12 May']],
  ['Pay [completion:: 2027-05-10] (cancelled:: 2027-05-11)', ['Mon 10 May', 'Tue 11 May']],
  ['Pay 📅 2027-02-30', []],
])('the chips of the open task “%s” say %j', (text, labels) => {
  vi.stubGlobal('navigator', { languages: ['en-GB'] })
  expect(chipsIn(text, true).map((chip) => labelOfChip(chip, '2027-05-14'))).toEqual(labels)
})

test('a done task is not overdue, and paper has neither “Today” nor “Overdue”', () => {
  const text = 'Pay 📅 2027-05-13 ✅ 2027-05-14'
  const labels = (isOpen: boolean, today: string | null) =>
    chipsIn(text, isOpen).map((chip) => labelOfChip(chip, today))
  expect(labels(false, '2027-05-14')).toEqual(['Thu 13 May', 'Today'])
  expect(labels(true, null)).toEqual(['13 May 2027', '14 May 2027'])
})

describe('completion', () => {
  afterEach(() => {
    vi.useRealTimers()
    vi.unstubAllGlobals()
  })

  /** Takes the first option at `‸`. Null: there is none. */
  async function completed(text: string): Promise<string | null> {
    vi.setSystemTime('2027-05-14T20:00')
    vi.stubGlobal('navigator', { language: 'en-GB' })
    const at = text.indexOf('‸')
    let state = EditorState.create({ doc: text.replace('‸', ''), extensions: boundedMarkdown() })
    const found = await completeDate(new CompletionContext(state, at, false))
    const option = found?.options[0]
    if (!found || typeof option?.apply !== 'function') return null
    const dispatch = (spec: TransactionSpec): void => {
      state = state.update(spec).state
    }
    option.apply({ state, dispatch } as never, option, found.from, at)
    return state.update(state.replaceSelection('‸')).newDoc.toString()
  }

  test.each([
    ['- [ ] Pay due: tomorrow 3pm‸ #home', '- [ ] Pay due: 2027-05-15 15:00‸ #home'],
    ['- [ ] Pay 📅 next friday 9am‸', '- [ ] Pay ⏰ 09:00 📅 2027-05-21‸'],
    ['- [ ] Pay [due:: sunday‸]', '- [ ] Pay [due:: 2027-05-16‸]'],
    ['- [ ] Pay due: monday at 2:30‸', '- [ ] Pay due: 2027-05-17 14:30‸'],
    ['- [ ] Pay due: every monday‸', '- [ ] Pay 🔁 every Monday due: 2027-05-17‸'],
    [
      '- [ ] Pay [due:: every 1st‸]',
      '- [ ] Pay [repeat:: every month on the 1st] [due:: 2027-06-01‸]',
    ],
    ['- [ ] Pay 🔁 every week 📅 15th‸', '- [ ] Pay 🔁 every week 📅 2027-05-15‸'],
    ['- [ ] Pay due: tom‸', '- [ ] Pay due: 2027-05-15‸'],
    ['- [ ] 交房租 due：‸', '- [ ] 交房租 due:2027-05-14‸'],
    ['- [ ] 备注：交房租due：tomorrow 3pm‸ #家', '- [ ] 备注：交房租due:2027-05-15 15:00‸ #家'],
    ['- [ ] Pay due： every monday‸', '- [ ] Pay 🔁 every Monday due: 2027-05-17‸'],
    ['- [ ] Pay [due：： sunday‸]', '- [ ] Pay [due:: 2027-05-16‸]'],
    ['- [ ] Pay due：2027-05-15‸', '- [ ] Pay due:2027-05-15‸'],
    ['- [ ] Pay due：soon due: sunday‸', '- [ ] Pay due：soon due: 2027-05-16‸'],
    ['- [ ] Pay due: 2027-05-15 due：friday‸', null],
    ['- [ ] Pay overdue：friday‸', null],
    ['- [ ] Pay `due：friday‸`', null],
    ['Pay due：friday‸', null],
    ['- [ ] Pay due: 2027-05-15‸', null],
    ['- [ ] Pay due: ‸2027-05-15', null],
    ['- [ ] Pay due: mon‸ey', null],
    ['- [ ] Pay overdue: friday‸', null],
    ['- [ ] Pay `due: friday‸`', null],
    ['Pay due: friday‸', null],
    ['```\n- [ ] Pay due: friday‸\n```', null],
  ])('%j becomes %j', async (text, expected) => {
    expect(await completed(text)).toBe(expected)
  })

  test('the sign counts up to a distance', async () => {
    const typed = (length: number) => completed(`- [ ] Pay ${'due: friday'.padEnd(length)}‸`)
    expect(await typed(dueDistanceMax)).not.toBeNull()
    expect(await typed(dueDistanceMax + 1)).toBeNull()
  })
})

describe('the picker’s line', () => {
  /** The index in `after` of a line of `before`, when the change arrives as a diff. */
  function followed(
    before: readonly string[],
    index: number,
    after: readonly string[],
  ): number | null {
    const state = EditorState.create({ doc: Text.of(before) })
    const now = Text.of(after)
    const line = followLine(
      state.doc.line(index + 1),
      state.doc,
      state.changes(difference(state.doc, now)),
      now,
    )
    return line && line.number - 1
  }

  const milk = '- [ ] Buy milk for Anna'
  const eggs = '- [ ] Buy eggs for Anna'
  const pills = (box: string, day: number) => `- [${box}] Pills 🔁 every day 📅 2027-03-0${day}`

  test.each([
    ['moved', [milk, eggs], 0, [eggs, milk], 1],
    ['reworded', [milk, eggs], 0, [`${milk} and Tom`, eggs], 0],
    ['one of two twins', [milk, milk], 1, ['Shop', milk, milk], 2],
    ['deleted beside a similar one', [milk, eggs], 0, [eggs], null],
    ['a twin of a deleted one', [milk, milk], 0, [milk], null],
    ['replaced', [milk], 0, ['- [ ] Call Tom'], null],
    ['checked and repeated', [pills(' ', 1)], 0, [pills(' ', 2), pills('x', 1)], null],
  ])('is followed or given up when it is %s', (_, before, index, after, expected) => {
    expect(followed(before, index, after)).toBe(expected)
  })

  test('is never another task, however lines are moved, repeated and deleted', async () => {
    const all = [
      milk,
      eggs,
      `${milk} 2`,
      `${milk} 3`,
      pills(' ', 1),
      pills(' ', 2),
      pills('x', 1),
      '',
    ]
    const before = fc.shuffledSubarray(all, { minLength: all.length })
    const after = fc.array(fc.constantFrom(...all), { minLength: 1 })
    await fc.assert(
      fc.property(before, after, fc.nat(all.length - 1), (old, fresh, index) => {
        const found = followed(old, index, fresh)
        if (found !== null) expect(fresh[found]).toBe(old[index])
        else expect(fresh.filter((line) => line === old[index])).not.toHaveLength(1)
      }),
      cases(500),
    )
  })
})

describe('the rows of Tasks', () => {
  const listed = (...days: number[]) =>
    openTasksOf(days.map((day) => `- [ ] Call due: 2027-05-0${day} 09:00`).join('\n')).map(
      (task) => ({ ...task, noteId: 'home', noteTitle: 'Home', ruleUnderstood: null }),
    )
  const before = nextRows(listed(1, 2), [], () => false)
  const [first, second] = before.map(({ id }) => id)

  test('a task that is postponed, on any device, keeps its row and stays open', () => {
    expect(nextRows(listed(2, 3), before, () => false)).toMatchObject([
      { id: second },
      { id: first, due: '2027-05-03', isListed: true },
    ])
  })

  test('a checked row stays beside its next occurrence', () => {
    expect(nextRows(listed(2, 3), before, (id) => id === first)).toMatchObject([
      { id: first, isListed: false },
      { id: second },
      { due: '2027-05-03' },
    ])
  })

  test('the rows of a long note stay while it is read again, and follow a tick and its undo', () => {
    const ticked = nextRows([], before, (id) => id === first, ['home'])
    expect(ticked).toMatchObject([
      { id: first, isListed: false },
      { id: second, isListed: true },
    ])
    expect(nextRows([], ticked, () => false, ['home'])).toEqual(before)
    expect(nextRows(listed(2), ticked, (id) => id === first)).toMatchObject(
      ticked.map(({ id, isListed }) => ({ id, isListed })),
    )
    expect(nextRows([], before, () => false, ['other'])).toEqual([])
  })

  test('no row is taken over if two tasks could be meant', () => {
    expect([first, second]).not.toContain(nextRows(listed(3), before, () => false)[0]?.id)
  })
})
