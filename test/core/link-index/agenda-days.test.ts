import { expect, test } from 'vitest'
import { openTasksOf } from '../../../src-main/core/derived/note-tasks.ts'
import { AgendaDays } from '../../../src-main/core/link-index/agenda-days.ts'

const dated = '- [ ] Call 📅 2027-01-14'

function factsOf(text) {
  if (typeof text !== 'string') return text
  const tasks = openTasksOf(text)
  return { tasks, hasOpenTasks: tasks.length > 0 }
}

test.for([
  [dated, `Words\n\n${dated.replace('Call', 'Call Mira')}\n- [ ] Undated`, false],
  [dated, dated.replace('14', '15'), true],
  [dated, dated.replace('[ ]', '[x]'), true],
  [dated, `${dated}\n${dated}`, true],
  ['- [ ] Call', '- [ ] Call ⏳ 2027-01-14', true],
  [dated, null, true],
])('from %j to %j, the days change: %s', ([before, after, expected]) => {
  const days = new AgendaDays()
  days.update('note', factsOf(before))
  days.takeChange()
  days.update('note', factsOf(after))
  expect([days.takeChange(), days.takeChange()]).toEqual([expected, false])
})
