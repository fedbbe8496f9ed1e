import * as fc from 'fast-check'
import { expect, test } from 'vitest'
import { checkTask } from '../../../src-main/features/tasks/task-changes.ts'
import {
  checkCardTask,
  embeddedTaskKey,
} from '../../../src-renderer/features/canvas/rendered-tasks.ts'
import { applyEdits } from '../../../src-shared/markdown/edits.ts'
import { nextDay } from '../../../src-shared/tasks/recurrence.ts'

const calendar = { today: '2027-03-01', nextDay }
const lines = fc.array(
  fc.constantFrom('- [ ] Milk', '- [x] Milk', '- [ ] 2 eggs 🥚', '> - [ ] Milk', '', 'Milk'),
)

/** A text before and after a tick, and the offset that rendering gives the box. */
const ticks = fc
  .tuple(lines, lines, fc.constantFrom('\n', '\r\n'))
  .map(([above, below, lineEnd]) => ({
    open: [...above, '- [ ] Milk', ...below].join(lineEnd),
    done: [...above, '- [x] Milk', ...below].join(lineEnd),
    at: [...above, '- '].join('\n').length,
  }))

test('[F31] a tick in a card changes only its box, also when it is repeated or taken back', async () => {
  await fc.assert(
    fc.property(ticks, ({ open, done, at }) => {
      expect(checkCardTask(open, at, true, calendar)).toBe(done)
      expect(checkCardTask(done, at, true, calendar)).toBe(done)
      expect(checkCardTask(done, at, false, calendar)).toBe(open)
      expect(checkCardTask(open, at + 1, true, calendar)).toBeNull()
    }),
  )
})

test('[F31] a tick in a note’s section changes only its box, though other sections are the same', async () => {
  await fc.assert(
    fc.property(ticks, ({ open, done, at }) => {
      const noteWith = (section: string) =>
        `---\na: 1\n---\n# Mon\n${open}\n# Tue\n${section}\n# Wed\n${open}`
      const text = noteWith(open)
      const anchor = { heading: 'Tue', block: null }
      const key = embeddedTaskKey({ note: 'a', text, anchor, source: `${open}\n` }, at)
      expect(applyEdits(text, checkTask(text, key, true, calendar).edits)).toBe(noteWith(done))
    }),
  )
})
