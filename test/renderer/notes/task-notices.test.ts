import { expect, test } from 'vitest'
import { checkTask } from '../../../src-main/features/tasks/task-changes.ts'
import { checkNotice } from '../../../src-renderer/notes/task-notices.ts'
import { parseOnce } from '../../../src-shared/markdown/parse.ts'
import { keyedTasks } from '../../../src-shared/notes/task-keys.ts'
import { nextDay } from '../../../src-shared/tasks/recurrence.ts'

test.each([
  ['', /^Checked a task\.$/],
  [' 🔁 every week 📅 2027-03-01', /^Checked a task\. The next one is on .*8/],
  [' 🔁 every 8 hours', /^Checked a task\. It won’t repeat, because its rule isn’t understood\.$/],
])('the notice after a check of “Pills%s” says whether it repeats', (fields, notice) => {
  const text = `- [ ] Pills${fields}\n`
  const [{ key }] = keyedTasks(text, parseOnce())
  const change = checkTask(text, key, true, { today: '2027-03-01', nextDay })
  expect(checkNotice(true, change)).toMatch(notice)
})
