import { expect, test } from 'vitest'
import { withTitleHeading } from '../../../../src-renderer/features/history/rendered-version.tsx'

test('a plain first line that is the title becomes a heading', () => {
  expect(withTitleHeading('Trip\nWe leave.', null)).toBe('# Trip\nWe leave.')
  expect(withTitleHeading('---\na: 1\n---\nTrip\nGo.', 'Trip')).toBe('---\na: 1\n---\n# Trip\nGo.')
})

test('headings, other blocks, and the first line of a note with another title stay', () => {
  for (const text of ['## Trip\nGo.', 'Trip\n===\nGo.', '- Trip\n- Go'])
    expect(withTitleHeading(text, null)).toBe(text)
  expect(withTitleHeading('We leave.', 'Trip')).toBe('We leave.')
})
