import { expect, test } from 'vitest'
import { joinFilters, splitFilters } from '../../../../src-shared/views/editing/notes-only.ts'

test.each([[undefined], [{ and: ['a', 'b'] }], [{ or: ['a'] }], [{ and: [{ not: ['a'] }] }]])(
  'the filters %j come back as they were, with and without attachments',
  (others) => {
    for (const isNotesOnly of [true, false])
      expect(splitFilters(joinFilters({ isNotesOnly, others }))).toEqual({ isNotesOnly, others })
  },
)

test('the notes-only filter is not extracted from an `or` group', () => {
  const others = { or: ['file.ext == "md"', 'a'] }
  expect(splitFilters(others)).toEqual({ isNotesOnly: false, others })
})
