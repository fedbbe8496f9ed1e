/** [M6] Live edits of a repeating task, which are committed one by one. */
import { expect, test } from 'vitest'
import { diff } from '../../../src-shared/merging/diff.ts'
import { check, postpone } from '../../shared/merging/repeating/routines.ts'
import { Log, one, two } from '../replicated/commands.ts'
import { Desk } from './desk.ts'

const base = '- [ ] Pills ⏰ 09:00 🔁 every day 📅 2027-03-01\n'
const write = (desk: Desk, text: string) => desk.edit(diff(desk.text, text))

const early = postpone(base, '22:11')
const agreed = postpone(base, '22:12')

function begun(body = base) {
  const log = new Log()
  Desk.create(log, '1009', body).settle()
  const [first, second, third] = [one, two, '1003'].map((client) => Desk.open(log, client))
  return { log, first, second, third }
}

test('equal checks of a task without a date give one done line', () => {
  const undated = '- [ ] Stretch 🔁 every day\n\nNotes\n'
  const { log, first, second } = begun(undated)
  write(first, check(undated)).settle()
  write(second, check(undated)).settle()
  expect(log.note).toMatchObject({ body: check(undated), conflicts: [] })
})

test('a pending conflict of two postponements ends when they agree', () => {
  const { log, first, second, third } = begun()
  write(first, early).settle()
  write(second, agreed).catchUp()
  write(third, check(check(base), 2)).settle()
  write(first, agreed).settle()
  second.settle()
  expect(log.note).toMatchObject({ body: check(check(agreed), 2), conflicts: [] })
})

test('a check between a postponement and its correction leaves no second line', () => {
  const { log, first, second, third } = begun()
  write(first, agreed).settle()
  write(second, early).send()
  write(second, agreed).catchUp()
  second.apply(second.send().slice(0, 1))
  write(third, check(base)).settle()
  second.settle()
  expect(log.note).toMatchObject({ body: check(agreed), conflicts: [] })
})

test('a committed conflict of two postponements stays when they agree', () => {
  const { log, first, second } = begun()
  write(first, early).settle()
  write(second, agreed).settle()
  write(first, agreed).settle()
  expect(log.note.body).toBe(agreed + agreed)
  expect(log.note.conflicts).toHaveLength(1)
})
