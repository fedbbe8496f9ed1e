import { expect, test } from 'vitest'
import { findPlace, placeIn, placeLengthMax } from '../../../src-renderer/phone/picked/place.ts'

test.each([
  ['stays in the same text', 'milk\n|eggs', 'milk\n|eggs'],
  ['moves with text above it', 'milk\n|eggs', 'Shopping\nmilk\n|eggs'],
  ['stays at the start', '|milk', '|tea\nmilk'],
  [
    'takes the nearest of equal lines',
    `${'milk\n'.repeat(20)}|milk\n`,
    `${'milk\n'.repeat(20)}|milk\ntea`,
  ],
  ['goes to the end if its text is gone', 'milk\n|eggs', 'tea\neggs|'],
])('a place %s', (_what, before, after) => {
  const place = placeIn(before.replace('|', ''), before.indexOf('|'))
  expect(findPlace(after.replace('|', ''), place)).toBe(after.indexOf('|'))
})

test('a place keeps only the text right before it', () => {
  const kept = 'a'.repeat(placeLengthMax)
  expect(placeIn(`b${kept}c`, placeLengthMax + 1).before).toBe(kept)
})
