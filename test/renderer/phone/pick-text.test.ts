import { expect, test } from 'vitest'
import { addError } from '../../../src-main/core/attachments/errors.ts'
import { fullText, leftOverText, reasonOf } from '../../../src-renderer/phone/picked/pick-text.ts'
import { errorText } from '../../../src-shared/i18n/fields.ts'

test.each([
  { kind: 'disk', failure: 'full' },
  { kind: 'disk', failure: 'io' },
  { kind: 'broken-off' },
])('the engine’s error %j does not ask for a kept file again', (error) => {
  const shown = errorText(addError('Lake.jpg', error))
  expect(shown).toMatch(/add it again/i)
  expect(reasonOf(shown)).not.toMatch(/again/)
})

test('any other error keeps its words', () => {
  const shown = errorText(addError('Film.mov', { kind: 'too-large' }))
  expect(reasonOf(shown)).toBe(shown)
})

test('one text has the cause, what is kept and what is not', () => {
  const waiting = [{ name: 'a.jpg' }, { name: 'b.jpg' }]
  expect(leftOverText({ problem: fullText, waiting, lost: [{ name: 'c.jpg' }] })).toBe(
    `${fullText} Kept on this phone, but not added yet: “a.jpg”, “b.jpg”. Don’t pick them again. Not saved: “c.jpg”. Pick it again.`,
  )
})
