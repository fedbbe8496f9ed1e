import { expect, test } from 'vitest'
import { openTasksOf, taskTextLengthMax } from '../../../src-main/core/derived/note-tasks.ts'
import { checkTask } from '../../../src-main/features/tasks/task-changes.ts'
import { applyEdits } from '../../../src-shared/markdown/edits.ts'
import { TextMemo } from '../../../src-shared/notes/text-memo.ts'
import { nextDay } from '../../../src-shared/tasks/recurrence.ts'

/** Ticks the nth open task of `listed` in the text as it is `now`. */
function tick(listed: string, nth: number, now = listed): string | null {
  const { key } = openTasksOf(listed)[nth]
  const change = checkTask(now, key, true, { today: '2027-03-01', nextDay })
  return change === null ? null : applyEdits(now, change.edits)
}

test('open tasks are listed with plain words and their due dates', () => {
  const text = [
    '- [ ] Call **Mira** due: 2026-05-01',
    '  1. [ ] Ask about [[Lease|the lease]] 📅 2026-05-02 soon',
    '> * [ ] Quoted [due:: 2026-05-03]',
    '',
    '- [ ] No such day due: 2026-02-30',
    '- [ ] overdue: 2026-05-01',
    '- [x] Done',
    '- [ ] ',
    '',
    '```\n- [ ] In code\n```',
  ].join('\r\n')
  expect(openTasksOf(text).map(({ text, due }) => [text, due])).toEqual([
    ['Call Mira', '2026-05-01'],
    ['Ask about the lease soon', '2026-05-02'],
    ['Quoted', '2026-05-03'],
    ['No such day due: 2026-02-30', null],
    ['overdue: 2026-05-01', null],
  ])
})

test('long task texts are cut at the limit', () => {
  const lengths = [0, 1].map(
    (more) => openTasksOf(`- [ ] ${'a'.repeat(taskTextLengthMax + more)}`)[0].text.length,
  )
  expect(lengths).toEqual([taskTextLengthMax, taskTextLengthMax])
})

test('a tick finds its task after lines were added and moved', () => {
  expect(tick('- [ ] Eggs\n- [ ] Milk\n', 1, 'Shop\n- [ ] Milk\n- [ ] Eggs\n')).toBe(
    'Shop\n- [x] Milk\n- [ ] Eggs\n',
  )
})

test('a tick of a task that is done changes nothing, and one of a reworded task fails', () => {
  expect(tick('- [ ] Milk\n', 0, '- [X] Milk\n')).toBe('- [X] Milk\n')
  expect(tick('- [ ] Milk\n', 0, '- [ ] Oat milk\n')).toBeNull()
})

test('of tasks with the same words the right one is ticked, or none', () => {
  const monday = '## Monday\n- [ ] Run\n'
  const friday = '## Friday\n- [ ] Run\n'
  const ticked = friday.replace('[ ]', '[x]')
  expect(tick(monday + friday, 1, `Week\n\n${monday}${friday}`)).toBe(`Week\n\n${monday}${ticked}`)
  expect(tick(monday + friday, 0, monday + ticked)).toBe(monday.replace('[ ]', '[x]') + ticked)
  expect(tick(monday + friday, 0, friday)).toBeNull()
  expect(tick(monday + friday, 0, friday + monday)).toBeNull()
})

test('equal tasks are told apart by their parents', () => {
  const ann = '- Ann\n  - [ ] pay\n'
  const bob = '- Bob\n  - [ ] pay\n'
  expect(tick(ann + bob, 0, `Trip\n\n${ann}${bob}`)).toContain('- Ann\n  - [x] pay')
  expect(tick(ann + bob, 0, bob + ann)).toBeNull()
})

test('a task with unique words has the key of earlier releases, under any parent', () => {
  const texts = ['- [ ] Milk\n', '# Shop\n- Ann\n  - [ ] Milk\n', '- Bob\n  - [ ] Milk\n']
  for (const text of texts) expect(openTasksOf(text)[0].key).toBe('af636e2042604d67')
})

test.each(
  [...' />?!🔥'].map((mark) => [mark, true]).concat([...'xX-'].map((mark) => [mark, false])),
)('a task marked [%s] is open in the agenda and in a search: %s', (mark, isOpen) => {
  const text = `- [${mark}] Wash`
  expect(openTasksOf(text)).toHaveLength(Number(isOpen))
  expect(new TextMemo().hasOpenTask(text)).toBe(isOpen)
})
